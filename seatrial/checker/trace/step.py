"""Describe the steps of a run as text: the action, the changed fields and the sent messages.

``seatrial cite`` compares changes and messages with stored traces exactly, so their format is fixed.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from types import NoneType
from typing import Any, get_args

import attrs
from attrs import frozen

from seatrial.checker.search.runs import states_of
from seatrial.core.encoding import Opaque, format_value
from seatrial.core.faults import Environment
from seatrial.core.system import Action, System


@frozen
class FieldChange:
    """A field of a process that a step changed, with its value before and after, as text.

    `field` is dotted where records nest: ``disk.size``, or ``members[db1].size`` in a tuple of records with
    ids.
    """

    process: str
    field: str
    before: str
    after: str

    def __str__(self) -> str:
        return f"{self.process}: {self.field} {self.before} → {self.after}"


@frozen
class Step:
    """One step of a trace: the action's description (`sentence`), its changes and the messages it sent."""

    sentence: str
    changes: tuple[FieldChange, ...]
    sent: tuple[str, ...] = ()


def steps_of(system: System, run: Sequence[Action]) -> tuple[Step, ...]:
    """Return the steps of a run, each action of which must be enabled."""
    steps = []
    for action, (before, after) in zip(run, pairwise(states_of(system, run)), strict=True):
        locals_ = zip(system.processes, before.locals, after.locals, strict=True)
        changed = [
            change
            for process, old, new in locals_
            if not (action.starts and isinstance(new, Environment))  # it always starts without faults
            for change in changes(process, old, new)
        ]
        remaining = Counter(before.messages)
        if action.message is not None and action.consumes:
            remaining[action.message] -= 1
        sent = (Counter(after.messages) - remaining).elements()
        steps.append(Step(str(action), tuple(changed), tuple(map(str, sent))))
    return tuple(steps)


def changes(process: str, before: object, after: object) -> tuple[FieldChange, ...]:
    """Return the fields in which two local states of a process differ."""
    return tuple(FieldChange(process, *changed) for changed in _changes((), before, after))


def _changes(
    path: tuple[str, ...], before: Any, after: Any, *, as_unit: bool = False
) -> Iterator[tuple[str, str, str]]:
    """Yield (field, before, after). With `as_unit`, show a record as one value if its text differs."""
    if before == after:
        return
    names = _record_ids(before)
    if isinstance(before, Opaque):
        yield from _opaque_changes(path, before, after)
    elif as_unit and format_value(before) != format_value(after):
        yield ".".join(path), format_value(before), format_value(after)
    elif type(before) is type(after) and attrs.has(type(before)):
        for field in attrs.fields(type(before)):
            if field.eq and not field.name.endswith("_"):  # a trailing underscore marks an internal field
                old, new = getattr(before, field.name), getattr(after, field.name)
                # An optional record in a list item is replaced rather than modified.
                is_optional = "[" in "".join(path) and NoneType in get_args(field.type)
                yield from _changes((*path, field.name), old, new, as_unit=is_optional)
    elif names and names == _record_ids(after):
        for name, old, new in zip(names, before, after, strict=True):
            yield from _changes((*path[:-1], f"{''.join(path[-1:])}[{name}]"), old, new)
    elif isinstance(before, frozenset) and isinstance(after, frozenset) and before - after and after - before:
        # Show only the replaced members.
        yield ".".join(path), format_value(before - after), format_value(after - before)
    else:
        yield ".".join(path), format_value(before), format_value(after)


def _opaque_changes(path: tuple[str, ...], before: Opaque, after: Any) -> Iterator[tuple[str, str, str]]:
    """Compare two opaque values part by part if they have the same parts, and otherwise as a whole."""
    parts, new_parts = before.named(), after.named() if isinstance(after, Opaque) else {}
    if parts and parts.keys() == new_parts.keys():
        for name, old in parts.items():
            yield from _changes((*path, name), old, new_parts[name])
    else:
        yield ".".join(path), format_value(before), format_value(after)


def _record_ids(value: object) -> tuple[str, ...]:
    """Return the ids of a tuple of records with distinct ids, or an empty tuple for any other value."""
    if not isinstance(value, tuple) or not all(
        attrs.has(type(item)) and hasattr(item, "id") for item in value
    ):
        return ()
    names = tuple(str(item.id) for item in value)
    return names if len(set(names)) == len(names) else ()
