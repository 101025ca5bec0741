"""Find the values that a step of a Python model has changed, and name each by its path from the process.

These changes are only displayed, and a replay computes them again. Trace files store those of
`seatrial.checker.changes`, whose format is fixed. The states are compared as live objects, because a snapshot
has only a number where an object occurs for the second time.
"""

import json
from collections import deque
from collections.abc import Iterator
from typing import Any

from attrs import astuple

from seatrial.checker.abridging import format_abridged
from seatrial.checker.changes import FieldChange
from seatrial.core.encoding import format_value
from seatrial.objects.predicates.footprint import describe_state, describe_step
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.snapshot import ATOMS, Freezer
from seatrial.objects.state.values import Constant, Object, Tuple, Unordered, Unset, get_fields
from seatrial.objects.system import State, value_of
from seatrial.support.text import Identifier, say, verbatim

MAX_PHRASE = 100
"""The most characters in which a message describes a whole field."""

_ABSENT = say("(absent)")

_Change = tuple[str, Any, Any]
"""A path, and the values that it leads to before and after the step."""


def changes_by_path(before: State, after: State) -> tuple[FieldChange, ...]:
    """Return the differences between two states of a process, each named by a path such as ``log[2].term``.

    A container is reported whole if that is easier to read, for example if its items have moved.
    """
    return tuple(change for name, _ in after.shown_() for change in _changes_of(name, before, after))


def with_changed_parts(message: str, first: State, before: State, after: State) -> str:
    """Shorten a violation's message, by replacing each long field of a process with its changed parts.

    Only the generated phrases ``p.log is ...`` and ``p.log was ... and is ...`` are replaced. The former
    compares `after` with the process's `first` state in the run, and the latter compares it with `before`.
    """
    process = after.place_
    for name, _ in after.shown_():
        for whole, earlier, template in (
            (describe_state({process: after}, [(process, name)]), first, "{0}.{1} is {3}"),
            (describe_step(before, after, [(process, name)]), before, "{}.{} was {} and is {}"),
        ):
            if len(whole) > MAX_PHRASE and whole in message:
                parts = ", ".join(
                    template.format(*astuple(part)) for part in _changes_of(name, earlier, after)
                )
                message = message.replace(whole, parts or whole)
    return message


def _changes_of(name: str, before: State, after: State) -> Iterator[FieldChange]:
    if value_of(before, name) != value_of(after, name):
        whole = name, _live_value(before, name), _live_value(after, name)
        # If no part differs, the field shares other objects than before.
        for path, old, new in [*_differences(*whole, set())] or [whole]:
            yield FieldChange(after.place_, Identifier(path), *map(verbatim, _texts(old, new)))


def _live_value(state: State, name: str) -> Any:
    return get_fields(state.system_.thaw([state])[state.place_]).get(name, Unset.UNSET)


def _snapshot(value: object) -> Any:
    return value if value is _ABSENT else Freezer().freeze(value)


def _differences(path: str, old: Any, new: Any, visited: set[tuple[int, int]]) -> Iterator[_Change]:
    """Yield the parts in which two values differ. `visited` has the pairs that another path has led to."""
    before = _snapshot(old)
    after = _snapshot(new)
    if before == after or (id(old), id(new)) in visited:
        return
    if type(old) is not type(new) or not _differ_only_in_parts(old, new, before, after):
        yield path, old, new
        return
    visited.add((id(old), id(new)))
    old_parts = _parts(old)
    new_parts = _parts(new)
    for step in old_parts | new_parts:
        yield from _differences(
            path + step, old_parts.get(step, _ABSENT), new_parts.get(step, _ABSENT), visited
        )


def _differ_only_in_parts(old: Any, new: Any, before: Any, after: Any) -> bool:
    """Return whether to report a change item by item, instead of showing the whole value.

    `old` and `new` are values of one class, and `before` and `after` are their snapshots.
    """
    if Constant in {type(before), type(after)}:
        return False
    if isinstance(old, dict):
        # No line could show an entry that has moved, or tell two keys apart that look alike.
        keys = [*map(_subscript, new)]
        replayed = [key for key in dict.fromkeys([*map(_subscript, old), *keys]) if key in keys]
        is_in_order = replayed == keys or type(after) is Unordered
        return is_in_order and len({*map(_subscript, old)}) == len(old)
    if isinstance(old, list | tuple | deque):
        # If items have moved, or all are plain values, the whole sequence is easier to read.
        pairs = [*zip(map(_snapshot, old), map(_snapshot, new), strict=False)]
        kept = sum(item == other for item, other in pairs)
        has_records = not ATOMS.issuperset(type(item) for item, _ in pairs)
        if len(old) == len(new):
            return kept > 0 or has_records or hasattr(old, "_fields")
        return has_records and kept == len(pairs)
    return isinstance(before, Object) and (before.arguments, before.state) == (after.arguments, after.state)


def _parts(value: Any) -> dict[str, Any]:
    """Return the items and attributes of a value, keyed by path suffixes such as ``[0]`` and ``.term``."""
    parts = {}
    if isinstance(value, dict):
        parts = {_subscript(key): item for key, item in value.items()}
    elif isinstance(value, tuple) and hasattr(value, "_fields"):
        parts = {f".{name}": item for name, item in zip(value._fields, value, strict=True)}
    elif isinstance(value, list | tuple | deque):
        parts = {f"[{index}]": item for index, item in enumerate(value)}
    attributes = layout_of(type(value)).attributes(value)
    return parts | {f".{name}": item for name, item in attributes.items() if not name.startswith("__")}


def _subscript(key: object) -> str:
    return f"[{_literal(_snapshot(key))}]"


def _literal(key: Any) -> str:
    """Format the snapshot of a key, with quotes around strings, so that ``1`` and ``"1"`` differ."""
    if type(key) is Tuple:
        return f"({', '.join(map(_literal, key.items))})"
    return json.dumps(key, ensure_ascii=False) if type(key) is str else format_value(key)


def _texts(old: object, new: object) -> list[str]:
    """Format a value before and after a change, with the names of the classes if both would look alike."""
    texts = [text or '""' for text in format_abridged(_snapshot(old), _snapshot(new))]
    if texts[0] == texts[1]:
        return [f"{texts[0]} ({value.__class__.__name__})" for value in (old, new)]
    return texts
