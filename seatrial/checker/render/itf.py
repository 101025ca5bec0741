"""Traces in the Informal Trace Format (Apalache, ADR 015), which other tools read; a lasso says its `loop`.

Each process is a variable, and so are the messages in flight. No time is written: a trace is the same on
every machine.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Any

from seatrial.checker.render import phrases
from seatrial.checker.render.itf_values import Encoder, has_duplicates
from seatrial.checker.trace.replay import Replay
from seatrial.core.encoding import Json, fields_of
from seatrial.core.process import Message
from seatrial.core.scenario import Description

MESSAGES = "messages"
ACTION = "mbt::actionTaken"


def trace_itf(again: Replay) -> Json:
    """Return a replayed trace as an ITF object."""
    trace, system = again.trace, again.system
    variables, description = _variables(system.processes), again.scenario.description
    states, world = [], system.initial()
    for number, action in enumerate([None, *again.run]):
        if action is not None:
            world = system.step(world, action)[0]  # type: ignore[index]  # it was replayed
        values = [*(_encode(local, description) for local in world.locals), _bag(world.messages, description)]
        meta: dict[str, Json] = {"index": number}
        state = {"#meta": meta, **dict(zip(variables, values, strict=True))}
        state[ACTION] = "init" if action is None else action.kind
        states.append(state)
    told: dict[str, Json] = {
        "#meta": {
            "format": "ITF",
            "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
            "source": trace.scenario,
            "status": _status(again),
            "description": f"{trace.id}: {_description(again)}",
        },
        "vars": [*variables, ACTION],
        "states": states,
    }
    return told if trace.loop is None or again.finding is None else {**told, "loop": trace.loop}


def _description(again: Replay) -> str:
    """Return what the run shows; or what the file says of it, and that it is not so."""
    trace, is_there = again.trace, again.finding is not None
    said = phrases.found(trace.finding, is_there=is_there)
    return said if is_there else f"{said}. {phrases.no_longer(trace.property, again.kind, again.why_gone)}"


def _status(again: Replay) -> str:
    """Return what the run shows, in the words of the format's tools: to see a witness violates nothing."""
    if again.undetermined:
        return "undetermined"
    return "ok" if again.finding is None or again.is_witness else "violation"


def _variables(processes: Sequence[str]) -> list[str]:
    """Name a variable for each process and one for the network. Only reserved names are changed."""
    taken = {*processes, ACTION}

    def unused(name: str) -> str:
        while name in taken:
            name += "_"
        taken.add(name)
        return name

    names = [
        unused(f"process_{name}") if name == ACTION or name.startswith("#") else str(name)
        for name in processes
    ]
    return [*names, unused(MESSAGES)]


def _encode(value: Any, description: Description, *, tags_records: bool = False) -> Json:
    """Encode a local state or a payload."""
    exported = description.export(value)
    return Encoder(has_lists=exported is not value, tags_records=tags_records).encode(exported)


def _bag(messages: Sequence[Message], description: Description) -> Json:
    """Return the messages in flight as a map to how many of each there are."""
    counts = Counter(messages)
    keys = [_message(message, description) for message in counts]
    if has_duplicates(keys):
        keys = [_message(message, description, tags_records=True) for message in counts]
    # Messages that are still alike differ in nothing that ITF can express, such as the aliases in them.
    totals = Counter[str]()
    for key, count in zip(keys, counts.values(), strict=True):
        totals[repr(key)] += count
    by_text = {repr(key): key for key in keys}
    return {"#map": [[by_text[text], Encoder().encode(count)] for text, count in totals.items()]}


def _message(message: Message, description: Description, *, tags_records: bool = False) -> Json:
    payload = _encode(message.payload, description, tags_records=tags_records)
    record = {"source": str(message.source), "destination": str(message.destination), "payload": payload}
    kind = type(description.export(message.payload))
    return record if fields_of(kind) is None else {**record, "kind": kind.__name__}
