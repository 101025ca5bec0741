"""Find a trace by its cited id, or a run of a course by its name."""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path

from seatrial.checker.trace.recent import recall
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, closest_match
from seatrial.core.view import warn_without_raising
from seatrial.stored.names import current_property
from seatrial.support.files import read_input

TRACES = "seatrial-traces"
"""The default directory for traces saved by failing tests."""

SHIPPED = Path(__file__).parents[2] / "traces"
"""The built-in traces, of mutants, article claims and course lessons."""

RETIRED = SHIPPED / "retired.jsonl"
"""Traces outside the gallery, one per line, whose ids are in the docs or may have been cited."""

CLAIM_EVIDENCE, QUESTION_EVIDENCE = SHIPPED / "claims.jsonl", SHIPPED / "questions.jsonl"
"""The other traces that ``seatrial claims`` and ``seatrial ask`` name, one per line."""


def is_trace_id(text: str) -> bool:
    """Return whether a text looks like a trace id, ``ST-`` and letters or digits, even if mistyped."""
    return re.fullmatch(r"ST-[A-Z0-9]{1,20}", text.strip(), re.IGNORECASE) is not None


@cache
def named_traces() -> Mapping[str, Path]:
    """Return the files of the built-in course traces by name, such as ``figure-7``.

    ``figure-8`` is another name for ``figure-8-d``, one of that figure's two endings.
    """
    files = {file.stem: file for file in sorted(SHIPPED.glob("course/*.json"))}
    return {**files, "figure-8": files["figure-8-d"]}


def is_trace_name(text: str) -> bool:
    """Return whether an argument names a run of a course, such as ``figure-7``."""
    return text in named_traces()


def find_trace(identifier: str) -> Json:
    """Return the JSON of the trace with an id or a name. Raises WrongUsage if there is none."""
    if is_trace_name(identifier):
        return json.loads(read_input(named_traces()[identifier]))
    wanted = identifier.strip().upper()
    known_ids = [*_shipped_files()]
    for content in _candidates(wanted):
        if isinstance(content, dict) and isinstance(content.get("id"), str):
            if content["id"] == wanted:
                return content
            known_ids.append(content["id"])
    hint = "".join(f" (did you mean {near}?)" for near in closest_match(wanted, known_ids, cutoff=0.8)[:1])
    raise WrongUsage(
        f"the trace {wanted} is neither built in nor in {TRACES}/{hint}, and no recent command printed "
        "it; give the path of its file, or run the command in its citation"
    )


def find_cited_trace(identifier: str) -> Json:
    """Return the JSON of the trace that a user names, as `find_trace` does.

    Two traces that differ only in the field ``fixed`` share an id. If both are known, this warns and
    returns the one that has the field, since a check of the other assumes a larger limit.
    """
    found = find_trace(identifier)
    if is_trace_name(identifier) or found.get("fixed"):
        return found
    for content in _candidates(found["id"]):
        match content:
            case {"id": other, "fixed": [str(name), *_]} if other == found["id"]:
                message = (
                    f"two traces have the id {other}, and this opens the one that was recorded with an "
                    f"explicit {name}; to open the other, give the path of its file"
                )
                warn_without_raising(message, 2)
                return content
    return found


def is_shipped(identifier: str) -> bool:
    """Return whether a trace is built in, so that its id opens anywhere."""
    return identifier in _shipped_files()


@cache
def search_results() -> frozenset[tuple[str, str]]:
    """Return the id and the property of each built-in trace that a search found, rather than a script."""
    files = (*SHIPPED.glob("zoo/*.json"), *SHIPPED.glob("claims/*.json"), CLAIM_EVIDENCE, QUESTION_EVIDENCE)
    return frozenset(
        (content["id"], current_property(content["property"]))
        for file in files
        for content in traces_in(file)
    )


def traces_in(file: Path) -> list[Json]:
    """Return the JSON of the traces in a ``.json`` or ``.jsonl`` file."""
    data = read_input(file)
    return [*map(json.loads, data.splitlines() if file.suffix == ".jsonl" else [data])]


@cache
def _shipped_files() -> Mapping[str, Path]:
    """Map the id of each built-in trace to the first file that contains it.

    The ids are found by a regular expression, because parsing all files would take much longer.
    """
    files: dict[str, Path] = {}
    for file in (*sorted(SHIPPED.glob("*/**/*.json")), CLAIM_EVIDENCE, QUESTION_EVIDENCE, RETIRED):
        for identifier in re.findall(rb'"id": ?"(ST-\w{10})"', file.read_bytes()):
            files.setdefault(identifier.decode(), file)
    return files


def _candidates(identifier: str) -> Iterator[Json]:
    """Yield JSON that may be the trace with an id: from the built-in files, local files, and the cache."""
    if is_shipped(identifier):
        yield from traces_in(_shipped_files()[identifier])
    for file in (Path(f"{identifier}.json"), Path(TRACES, f"{identifier}.json")):
        with suppress(OSError, ValueError, RecursionError):
            yield json.loads(read_input(file))
    yield recall(identifier)
    yield recall(identifier, is_fixed=True)
