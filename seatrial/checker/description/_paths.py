"""Find the values that a step of a Python model has changed, and name each by its path from the process.

These changes are only displayed, and a replay computes them again. Trace files store those of
`seatrial.checker.changes`, whose format is fixed. The states are compared as live objects, because a snapshot
has only a number where an object occurs for the second time.
"""

import json
from collections import deque
from collections.abc import Iterator
from functools import cached_property
from itertools import takewhile
from typing import Any

from attrs import astuple, evolve, frozen

from seatrial.checker.abridging import format_abridged
from seatrial.checker.changes import FieldChange
from seatrial.core.encoding import format_value
from seatrial.core.errors import ModelError
from seatrial.objects.predicates.footprint import describe_state, describe_step
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.snapshot import ATOMS, Freezer
from seatrial.objects.state.values import Constant, Object, Tuple, Unordered, Unset, get_fields
from seatrial.objects.system import State, value_of
from seatrial.support.text import Identifier, say, verbatim

MAX_PHRASE = 100
"""The most characters in which a message describes a whole field."""

_ABSENT = say("(absent)")


@frozen
class _Value:
    """A live value in a field of a process, and its `owners`: the objects from the field down to it."""

    live: Any
    owners: tuple[Any, ...] = ()

    @cached_property
    def snapshot(self) -> Any:
        """The value's snapshot, without the contents of its owners, to which a callback may refer."""
        if self.live is _ABSENT:
            return _ABSENT
        freezer = Freezer()
        freezer.mark_as_seen(takewhile(lambda owner: owner is not self.live, self.owners))
        return freezer.freeze(self.live)

    def part(self, live: Any) -> "_Value":
        return _Value(live, (*self.owners, self.live))


_Change = tuple[str, _Value, _Value]
"""A path, and the values that it leads to before and after the step."""


def changes_by_path(before: State, after: State) -> tuple[FieldChange, ...]:
    """Return the differences between two states of a process, each named by a path such as ``log[2].term``.

    A container is reported whole if that is easier to read, for example if all its items have moved.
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


def _changes_of(name: str, before: State, after: State) -> list[FieldChange]:
    old_snapshot = value_of(before, name)
    new_snapshot = value_of(after, name)
    if old_snapshot == new_snapshot:
        return []
    whole = name, _live_value(before, name), _live_value(after, name)
    try:
        # If no part differs, the field shares other objects than before.
        differences = [*_differences(*whole, set())] or [whole]
        lines = [(path, _texts(old, new)) for path, old, new in differences]
    except ModelError:  # for example, a callback that is stored both in its object and outside it
        lines = [(name, [*format_abridged(old_snapshot, new_snapshot)])]
    return [FieldChange(after.place_, Identifier(path), *map(verbatim, texts)) for path, texts in lines]


def _live_value(state: State, name: str) -> _Value:
    return _Value(get_fields(state.system_.thaw([state])[state.place_]).get(name, Unset.UNSET))


def _differences(path: str, old: _Value, new: _Value, visited: set[tuple[int, int]]) -> Iterator[_Change]:
    """Yield the parts in which two values differ. `visited` has the pairs that another path has led to."""
    pair = id(old.live), id(new.live)
    if old.snapshot == new.snapshot or pair in visited:
        return
    if type(old.live) is not type(new.live) or not _differ_only_in_parts(old, new):
        yield path, old, new
        return
    visited.add(pair)
    old_parts = _parts(old)
    new_parts = _parts(new)
    for step in old_parts | new_parts:
        old_part = old.part(old_parts.get(step, _ABSENT))
        new_part = new.part(new_parts.get(step, _ABSENT))
        yield from _differences(path + step, old_part, new_part, visited)


def _differ_only_in_parts(old: _Value, new: _Value) -> bool:
    """Return whether to report a change between two values of one class item by item, instead of whole."""
    before = old.snapshot
    after = new.snapshot
    if Constant in {type(before), type(after)}:
        return False
    if isinstance(old.live, dict):
        return _keys_suit_paths(old, new)
    if isinstance(old.live, list | tuple | deque):
        return hasattr(old.live, "_fields") or _indexes_suit_paths(old, new)
    if not (isinstance(before, Object) and isinstance(after, Object)):
        return False
    # Only the attributes have paths. The members of a set, for example, have none.
    return evolve(before, attributes=(), order=()) == evolve(after, attributes=(), order=())


def _keys_suit_paths(old: _Value, new: _Value) -> bool:
    """Return whether paths can describe a change to a dict.

    Different keys must print differently. They must also keep their order, except in an `UnorderedDict`.
    """
    old_keys = [old.part(key).snapshot for key in old.live]
    new_keys = [new.part(key).snapshot for key in new.live]
    old_names = [*map(_literal, old_keys)]
    new_names = [*map(_literal, new_keys)]
    if len({*old_names}) < len(old_names) or len({*new_names}) < len(new_names):
        return False
    key_by_name = dict(zip(old_names, old_keys, strict=True))
    for name, key in zip(new_names, new_keys, strict=True):
        if key_by_name.setdefault(name, key) != key:
            return False
    return type(new.snapshot) is Unordered or new_names == [name for name in key_by_name if name in new_names]


def _indexes_suit_paths(old: _Value, new: _Value) -> bool:
    """Return whether a change to a sequence is easier to read item by item than whole.

    A sequence of the same length needs an unchanged item, or else a record among its old items and no item
    that has moved. One of another length must have changed only at its end, and keep a record. Any value
    whose snapshot is not one of `ATOMS` counts as a record.
    """
    pairs = [
        (old.part(item).snapshot, new.part(other).snapshot)
        for item, other in zip(old.live, new.live, strict=False)
    ]
    kept = sum(item == other for item, other in pairs)
    has_records = not ATOMS.issuperset(type(item) for item, _ in pairs)
    if len(old.live) != len(new.live):
        return has_records and kept == len(pairs)
    # A window that slides, such as a full deque, would look like a change to every item.
    has_moved = not {item for item, _ in pairs}.isdisjoint(other for _, other in pairs)
    return kept > 0 or (has_records and not has_moved)


def _parts(value: _Value) -> dict[str, Any]:
    """Return the items and attributes of a value, keyed by path suffixes such as ``[0]`` and ``.term``.

    An attribute that is not part of the state is left out, such as a socket that ``__reduce__`` omits.
    """
    live = value.live
    parts = {}
    if isinstance(live, dict):
        parts = {f"[{_literal(value.part(key).snapshot)}]": item for key, item in live.items()}
    elif isinstance(live, tuple) and hasattr(live, "_fields"):
        parts = {f".{name}": item for name, item in zip(live._fields, live, strict=True)}
    elif isinstance(live, list | tuple | deque):
        parts = {f"[{index}]": item for index, item in enumerate(live)}
    recorded = dict(value.snapshot.attributes) if isinstance(value.snapshot, Object) else {}
    for name, item in layout_of(type(live)).attributes(live).items():
        if not name.startswith("__") and (name in recorded or "__dict__" in recorded):
            parts[f".{name}"] = item
    return parts


def _literal(key: Any) -> str:
    """Format the snapshot of a key, with quotes around strings, so that ``1`` and ``"1"`` differ."""
    if type(key) is Tuple:
        return f"({', '.join(map(_literal, key.items))})"
    return json.dumps(key, ensure_ascii=False) if type(key) is str else format_value(key)


def _texts(old: _Value, new: _Value) -> list[str]:
    """Format a value before and after a change, with the names of the classes if both would look alike."""
    texts = [text or '""' for text in format_abridged(old.snapshot, new.snapshot)]
    if texts[0] == texts[1]:
        return [f"{texts[0]} ({value.live.__class__.__name__})" for value in (old, new)]
    return texts
