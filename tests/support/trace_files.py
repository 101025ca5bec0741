"""Trace files to damage and to change, with an id that is made here anew."""

import json
from base64 import b32encode
from hashlib import sha256
from pathlib import Path
from typing import Any

import narratives

Content = dict[str, Any]


def trace_of(scenario: str, mutant: str, stated: str | None = None, *, deadlock: bool = False) -> Content:
    """Return the trace, as JSON, of the violation that a mutant causes."""
    found = narratives.trace_of(scenario, mutant, stated, deadlock=deadlock)
    content: Content = json.loads(json.dumps(found.as_json()))
    return content


VOTES: Content = json.loads((narratives.TRACES / "zoo" / "vote-twice.json").read_text(encoding="utf-8"))
"""Six steps: n1 is elected by n2; n3 stands, and n1 votes for it."""

FORKS = trace_of("dining:scenario", "dining:Grabs", "no-fork-is-snatched")
"""Two steps: p1 takes f1, and p2 takes it, too."""

STUCK = trace_of("dining:scenario", "dining:LeftFirst", deadlock=True)
"""Two steps: each takes the left fork."""


def write(path: Path, content: object) -> Path:
    """Write a trace file as it is, right or wrong."""
    path.write_text(json.dumps(content), encoding="utf-8")
    return path


def changed(trace: Content, **fields: object) -> Content:
    """Return a trace with other fields, and with the id that they make."""
    content = {**trace, **fields}
    return {**content, "id": id_of(content)}


def act(kind: str, *parts: tuple[str, dict[str, Any]]) -> dict[str, Any]:
    """Return an action without a message, as JSON."""
    return {"kind": kind, "parts": [list(part) for part in parts]}


def id_of(trace: Content) -> str:
    """Return ``ST-`` and the first 10 characters of base32(sha256(canonical JSON of what is replayed))."""
    replayed = {name: trace[name] for name in ("scenario", "parameters", "mutant", "actions")}
    if isinstance(replayed["mutant"], str):
        replayed["mutant"] = replayed["mutant"].removeprefix("seatrial.")
    return "ST-" + b32encode(sha256(canonical(replayed).encode("utf-8")).digest()).decode("ascii")[:10]


def canonical(value: object) -> str:
    """Return JSON with its keys in order, and no space."""
    if isinstance(value, dict):
        members = (f"{canonical(key)}:{canonical(value[key])}" for key in sorted(value))
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(canonical, value)) + "]"
    return json.dumps(value, ensure_ascii=False)
