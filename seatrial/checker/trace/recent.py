"""Keep the traces that commands have printed in the user's cache, so that their ids open on this machine."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from seatrial.core.encoding import Json
from seatrial.support.atomic import write_atomically
from seatrial.support.cache import cache
from seatrial.support.trace_detection import has_trace

MAX_BYTES = 50 * 2**20
"""The limit on the total size of cached traces. The oldest are deleted first, and the newest never."""


def recent_file(identifier: str, *, is_fixed: bool = False) -> Path:
    """Return the path at which the trace with an id is cached. The file need not exist.

    The field ``fixed`` is not part of the id. A trace that has it (`is_fixed`) is cached under another name,
    so that neither of the two replaces the other.
    """
    suffix = ".fixed.json" if is_fixed else ".json"
    return cache() / "traces" / f"{identifier}{suffix}"


def recall(identifier: str, *, is_fixed: bool = False) -> Json:
    """Return the JSON of the cached trace with an id, or None if it is missing or damaged."""
    try:
        content = json.loads(recent_file(identifier, is_fixed=is_fixed).read_bytes())
    except (OSError, ValueError, RecursionError):
        return None
    return content if _is_whole(content) else None


def remember(report: Json) -> None:
    """Cache every complete trace that occurs anywhere in some JSON, so that it can be opened by its id.

    Old traces are deleted to make room. Without a writable cache, this does nothing.
    """
    with suppress(OSError):
        traces = {}
        for trace in _traces_in(report):
            file = recent_file(trace["id"], is_fixed=bool(trace.get("fixed")))
            traces[file] = trace
            earlier = recall(trace["id"])
            if earlier and not (earlier.get("defaults") or earlier.get("fixed") or trace.get("fixed")):
                # The id may also mean the story of an earlier release, so it must keep that story's warning.
                traces[file] = {key: value for key, value in trace.items() if key != "defaults"}
        for file, trace in traces.items():
            file.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(file, json.dumps(trace).encode())
        if traces:
            _prune([*traces])


def _is_whole(content: Json) -> bool:
    """Return whether some JSON is a trace with a step for each action. The trace of a link has no steps."""
    match content:
        case {"id": str(identifier), "parameters": dict(), "actions": [*actions], "steps": [*steps]}:
            has_fields = {"scenario", "mutant", "property", "finding"} <= content.keys()
            return has_fields and len(steps) == len(actions) and bool(re.fullmatch(r"ST-\w{10}", identifier))
    return False


def _traces_in(content: Json) -> Iterator[Json]:
    if _is_whole(content):
        yield content
        return
    if isinstance(content, dict):
        content = list(content.values())
    if isinstance(content, list | tuple):
        for item in content:
            yield from _traces_in(item)


def _prune(newest: list[Path]) -> None:
    files = {file: file.stat() for file in newest[0].parent.glob("ST-*.json")}
    excess = sum(status.st_size for status in files.values()) - MAX_BYTES
    for file in sorted(files, key=lambda file: files[file].st_mtime):
        if excess > 0 and file not in newest and has_trace(file.read_bytes()):
            file.unlink()
            excess -= files[file].st_size
