"""Find a trace by its cited id."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, nearest
from seatrial.core.files import read_text

SHIPPED = Path(__file__).parents[2] / "traces"
"""The traces of the zoo, the claims and the course."""

RETIRED = SHIPPED / "retired.jsonl"
"""Traces that have left the gallery, one per line. Their ids may have been cited."""


def is_trace_id(text: str) -> bool:
    """Return whether an argument is meant as an id, even a mistyped one."""
    return re.fullmatch(r"ST-[A-Z0-9]{1,20}", text.strip(), re.IGNORECASE) is not None


def find_trace(identifier: str) -> Json:
    """Return the JSON of the trace with an id. Raises WrongUsage if there is none."""
    wanted, seen = identifier.strip().upper(), []
    for content in _candidates(wanted):
        if isinstance(content, dict) and isinstance(content.get("id"), str):
            if content["id"] == wanted:
                return content
            seen.append(content["id"])
    hint = "".join(f" (did you mean {near}?)" for near in nearest(wanted, seen, cutoff=0.8)[:1])
    raise WrongUsage(
        f"the trace {wanted} is neither built in nor in seatrial-traces/{hint}; give the path of its file, "
        "or run the command in its citation"
    )


def _candidates(identifier: str) -> Iterator[Json]:
    for file in sorted(SHIPPED.glob("*/*.json")):
        yield json.loads(read_text(file))
    yield from map(json.loads, read_text(RETIRED).splitlines())
    for directory in (".", "seatrial-traces"):
        with suppress(OSError, ValueError, RecursionError):
            yield json.loads(read_text(Path(directory, f"{identifier}.json")))
