"""Sample trace files and helpers to edit them, with an independent implementation of the trace id."""

import json
from base64 import b32encode
from hashlib import sha256
from pathlib import Path
from typing import Any

import narratives

from seatrial.checker.check import check
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Limits

TraceJson = dict[str, Any]


def trace_of(
    scenario: str, mutant: str, property_name: str | None = None, *, deadlock: bool = False
) -> TraceJson:
    """Return a mutant's counterexample as JSON. The reference engine compiles nothing during collection."""
    report = check(
        scenario,
        mutant=mutant,
        property=property_name,
        limits=Limits(deadlock=deadlock),
        engine=Engine(REFERENCE),
    )
    assert report.trace is not None
    content: TraceJson = json.loads(json.dumps(report.trace.as_json()))
    return content


VOTE_TWICE_TRACE: TraceJson = json.loads(
    (narratives.TRACES / "zoo" / "vote-twice.json").read_text(encoding="utf-8")
)
"""Six steps: n2 elects n1, then n3 becomes a candidate and n1 votes for it."""

STOLEN_FORK_TRACE = trace_of("dining:scenario", "dining:Grabs", "no-fork-is-snatched")
"""Two steps: p1 takes f1, then p2 also takes it."""

DEADLOCK_TRACE = trace_of("dining:scenario", "dining:LeftFirst", deadlock=True)
"""Two steps: each philosopher takes the left fork."""


def write(path: Path, content: object) -> Path:
    """Write `content` as JSON without validating it."""
    path.write_text(json.dumps(content), encoding="utf-8")
    return path


def edited_trace(trace: TraceJson, **fields: object) -> TraceJson:
    """Return a copy of a trace with some fields replaced and its id recomputed."""
    content = {**trace, **fields}
    return {**content, "id": id_of(content)}


def action_json(kind: str, *parts: tuple[str, dict[str, Any]]) -> dict[str, Any]:
    """Return an action without a message, as JSON."""
    return {"kind": kind, "parts": [list(part) for part in parts]}


def id_of(trace: TraceJson) -> str:
    """Return ``ST-`` plus the first 10 characters of base32(sha256(canonical JSON of the replay inputs))."""
    replayed = {name: trace[name] for name in ("scenario", "parameters", "mutant", "actions")}
    if isinstance(replayed["mutant"], str):
        replayed["mutant"] = replayed["mutant"].removeprefix("seatrial.")
    return "ST-" + b32encode(sha256(canonical(replayed).encode("utf-8")).digest()).decode("ascii")[:10]


def canonical(value: object) -> str:
    """Return JSON with sorted keys and no whitespace."""
    if isinstance(value, dict):
        members = (f"{canonical(key)}:{canonical(value[key])}" for key in sorted(value))
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(canonical, value)) + "]"
    return json.dumps(value, ensure_ascii=False)
