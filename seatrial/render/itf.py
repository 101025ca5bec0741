"""Render a trace in the Informal Trace Format (Apalache, ADR-015).

Each process is a variable, and so is the network. There is no timestamp, so the output is reproducible.
"""

from collections import Counter
from collections.abc import Sequence
from functools import cache, partial
from itertools import compress
from typing import Any

from seatrial.checker.trace.replay import Replay
from seatrial.core.encoding import Json, fields_of
from seatrial.core.process import Message
from seatrial.core.scenario import Description
from seatrial.objects.system import MAILBOX
from seatrial.render import phrases
from seatrial.render.itf_values import Encoder, has_duplicates

MESSAGES = "messages"
ACTION = "mbt::actionTaken"


def trace_itf(replayed: Replay) -> Json:
    """Return a replayed trace as an ITF object."""
    trace, system = replayed.trace, replayed.system
    shown = [process != MAILBOX for process in system.processes]  # it only repeats the messages
    variables, description = _variables([*compress(system.processes, shown)]), replayed.scenario.description
    states, global_state = [], system.initial()
    encode_local = cache(partial(_encode, description=description))  # a step changes few processes
    for index, action in enumerate([None, *replayed.run]):
        if action is not None:
            global_state = system.step(global_state, action)[0]  # type: ignore[index]  # it was replayed
        values = [
            *map(encode_local, compress(global_state.locals, shown)),
            _bag(global_state.messages, description),
        ]
        kind = "init" if action is None else action.kind
        states.append({"#meta": {"index": index}, **dict(zip(variables, values, strict=True)), ACTION: kind})
    loop = None if replayed.finding is None else trace.loop
    # By ADR-015, the states of a loop repeat exactly. Those of a lasso may differ in each round, as terms do.
    is_open = loop is not None and any(states[loop][name] != states[-1][name] for name in variables)
    document: dict[str, Json] = {
        "#meta": {
            "format": "ITF",
            "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
            "source": trace.scenario,
            "status": _status(replayed),
            "description": f"{trace.id}: {_description(replayed)}",
            **({"repeats-from": loop, "repeats-but-for": trace.returns} if is_open else {}),
        },
        "vars": [*variables, ACTION],
        "states": states,
    }
    return document if loop is None or is_open else {**document, "loop": loop}


def _description(replayed: Replay) -> str:
    """Return the violation message, with a notice if it no longer reproduces."""
    trace, reproduces = replayed.trace, replayed.finding is not None
    text = phrases.trace_message(trace.finding, reproduces=reproduces)
    return (
        text
        if reproduces
        else f"{text}. {phrases.current_outcome(trace.property, replayed.kind, replayed.why_gone)}"
    )


def _status(replayed: Replay) -> str:
    """Return the ITF status. Reaching a witness is ``ok``."""
    if replayed.undetermined:
        return "undetermined"
    return "ok" if replayed.finding is None or replayed.is_witness else "violation"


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
    """Encode the messages in flight as a map from message to count."""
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
