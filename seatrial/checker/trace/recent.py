"""Keep the traces that commands have printed in the user's cache, so that their ids open on this machine."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from seatrial.core.encoding import Json
from seatrial.support.atomic import has_trace, write_atomically
from seatrial.support.cache import cache

MAX_BYTES = 50 * 2**20
"""The size of the traces that are kept. The oldest are deleted first, and the newest never."""


def recent_file(identifier: str) -> Path:
    """Return the file in which a trace is kept, if it is."""
    return cache() / "traces" / f"{identifier}.json"


def remember(report: Json) -> None:
    """Keep each trace in the JSON of a report. Without a writable cache, do nothing."""
    with suppress(OSError):
        files = []
        for identifier, trace in dict(_traces_in(report)).items():
            files.append(recent_file(identifier))
            files[-1].parent.mkdir(parents=True, exist_ok=True)
            write_atomically(files[-1], json.dumps(trace).encode())
        if files:
            _prune(files)


def _traces_in(content: Json) -> Iterator[tuple[str, Json]]:
    if isinstance(content, dict):
        if {"actions", "scenario"} <= content.keys() and re.fullmatch(r"ST-\w{10}", str(content.get("id"))):
            yield content["id"], content
            return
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
