"""Distinguish a fixed bug from a rename when a trace no longer replays.

Both make a step impossible. After a rename, however, a regression test with that trace would pass without
testing anything, so unknown actions and messages are reported as errors.
"""

import sys
from collections.abc import Mapping, Sequence
from enum import Enum
from typing import Any

from seatrial.checker.search.reference import search
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import canonical, encode_action
from seatrial.core.encoding import Json, encode, fields_of
from seatrial.core.errors import WrongUsage, suggest_name
from seatrial.core.process import Message
from seatrial.core.property import Property, PropertyKind, Shape
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.stored.history import history_of

SEARCH_LIMITS = Limits(states=10_000)
"""The limit of the search that checks whether the model ever sends a message."""


def check_known(scenario: Scenario, system: System, actions: Sequence[Mapping[str, Any]]) -> None:
    """Raise WrongUsage if a trace contains an action or a message shape that the model does not have."""
    kinds = {kind.name: kind for kind in system.kinds}
    static = {canonical(encode_action(action)) for kind in system.kinds for action in kind.static}
    unmatched: dict[str, str] = {}
    for number, encoded in enumerate(actions, start=1):
        kind, message = encoded.get("kind"), encoded.get("message")
        if not isinstance(kind, str) or kind not in kinds:
            known = ", ".join(kinds)
            raise WrongUsage(f"step {number} has an unknown kind: {kind!r}; the model has {known}")
        base = {name: part for name, part in encoded.items() if name != "choices"}
        prefix = f"step {number} is not enabled ({kind})"
        if message:
            try:
                payload = history_of(scenario).stored_payload(message)
            except WrongUsage as error:
                raise WrongUsage(f"{prefix}: {error}") from error
            if _shape(payload) is not None and not _is_record(payload):
                unknown = f"{prefix}: the model sends no message like this one: {canonical(message)}"
                unmatched.setdefault(canonical(_shape(payload)), unknown)
        elif kinds[kind].for_message is None and canonical(base) not in static:
            raise WrongUsage(f"{prefix}: {_describe_missing(system, encoded)}")
    if unmatched:
        _discard_sent(unmatched, scenario, system)
    for unknown in unmatched.values():
        raise WrongUsage(unknown)


def _describe_missing(system: System, encoded: Mapping[str, Any]) -> str:
    """Return a phrase for an unknown action in a trace, naming its missing process or method if possible."""
    match encoded.get("parts"):
        case [*parts] if all(isinstance(part, list) and len(part) == 2 for part in parts):
            for process, _ in parts:
                if process not in system.processes:
                    return f"there is no process {process} ({suggest_name(str(process), system.processes)})"
            for _, event in parts:
                call = event.get("event", event) if isinstance(event, dict) else None  # unwrap a Shared event
                if isinstance(call, dict) and "method" in call:
                    at = f" at {call['at']!r}" if call.get("at") else ""
                    return f"no process has the step {call['method']}{at}"
    details = canonical({name: part for name, part in encoded.items() if name != "kind"})
    return f"there is no such action: {details}"


def _is_record(value: Json) -> bool:
    """Return whether an encoded record, and each nested one, matches the fields of a loaded class."""
    if not isinstance(value, dict) or "type" not in value:
        return False
    candidates = (getattr(module, "__dict__", {}).get(value["type"]) for module in [*sys.modules.values()])
    return any(_matches_class(value, kind) for kind in candidates if isinstance(kind, type)) and all(
        _is_record(part) for part in value.values() if isinstance(part, dict) and "type" in part
    )


def _matches_class(value: dict[str, Json], kind: type) -> bool:
    if issubclass(kind, Enum):
        return value in map(encode, kind)
    fields = fields_of(kind)
    return fields is not None and value.keys() - {"type", "type_"} == {*fields} - {"type"}


def _discard_sent(unmatched: dict[str, str], scenario: Scenario, system: System) -> None:
    """Search the model, removing from `unmatched` each message shape that it sends."""

    def check(message: Message) -> str | None:
        unmatched.pop(canonical(_shape(history_of(scenario).stored_payload(encode(message)))), None)
        return None if unmatched else "all are sent"

    search(
        system, [Property("sent", "", "", PropertyKind.ALWAYS, Shape.MESSAGE, object, check)], SEARCH_LIMITS
    )


def _shape(payload: Json) -> Json:
    """Return a payload's structure and strings, with all other values replaced by None."""
    if isinstance(payload, dict):
        return {name: _shape(value) for name, value in payload.items()}
    if isinstance(payload, list):
        return [*map(_shape, payload)]
    return payload if isinstance(payload, str) else None
