"""Sort the members of a set in an order that is the same in every run of Python.

Consecutive runs meet the same members again and again, so results are cached by the ids of the members, if
those are known to be immutable.
"""

from collections.abc import Callable, Hashable, Iterable, Sequence
from enum import Enum
from functools import cached_property
from types import FunctionType, NoneType
from typing import Any, TypeVar

from seatrial.objects.inspection.origin import is_process
from seatrial.support.cleanup import on_finish

T = TypeVar("T")

LOOP_WORK = 20
"""Starting a loop over a set takes as long as visiting so many numbers or strings."""

RECORD_WORK = 4
"""Visiting any other member, such as a tuple, takes as long as visiting so many numbers or strings."""

MAX_KEYS = 1 << 16
MAX_RESULTS = 1 << 12

_SORTABLE = frozenset({int, str, tuple})
_SCALARS = frozenset({bool, int, str, NoneType})

_keys: dict[int, tuple[Any, tuple[str, Any]]] = {}
"""Some immutable values with their sort keys, by the id of the value."""

_results: dict[Hashable, tuple[Any, tuple[Any, ...]]] = {}
"""The results of `memoized`, each with the items whose ids are in its key."""

on_finish(_keys.clear)
on_finish(_results.clear)


class Sorted:
    """Values of any types in a deterministic order; see `sort_key`. `memoized` can share an instance.

    Attributes:
        items: The sorted values. Do not change this list.
        work: The work of a loop over them; see `seatrial.objects.runtime.budget`.
    """

    def __init__(self, values: Sequence[Any]) -> None:
        items = self.items = _sorted(values)
        self.work = (
            LOOP_WORK + len(items) * (1 if type(items[0]) in {int, str} else RECORD_WORK) if items else 0
        )

    @cached_property
    def content(self) -> frozenset[Any]:
        return frozenset(self.items)

    @cached_property
    def ties(self) -> tuple[tuple[int, int, int], ...]:
        """How many of the tuples or records agree in each field, since ties make order matter.

        There is a triple for each field: the number of items, the index of the field, and the number of
        distinct values in that field.
        """
        records = [parts for _, parts in map(_key_of, self.items) if type(parts) is tuple]
        fields = zip(*records, strict=False)
        return tuple((len(self.items), index, len({*values})) for index, values in enumerate(fields))


def _sorted(values: Sequence[Any]) -> list[Any]:
    parts = values
    while (types := {*map(type, parts)}) <= _SORTABLE:
        if tuple not in types:  # so Python's own order agrees with `sort_key`, unless it fails
            try:
                return sorted(values)
            except TypeError:
                break
        parts = [item for part in parts if type(part) is tuple for item in part]
    return sorted(values, key=_key_of) if len(values) > 1 else [*values]


def sort_key(value: Any, depth: int = 8) -> tuple[str, Any]:
    """Return a sort key for any value that does not depend on addresses or on the hash seed."""
    kind = type(value)
    if kind is int or kind is str:
        return kind.__name__, value
    if isinstance(value, type | FunctionType):
        return "name", value.__qualname__
    if is_process(value):
        return "process", getattr(value, "name_", "")
    if isinstance(value, frozenset | set):
        return "set", tuple(sorted([sort_key(item, depth - 1) for item in frozenset(value)]))
    parts = None if isinstance(value, Enum) else _parts(value)
    if parts is None:
        return "text", repr(value) if kind is not object else ""
    return f"<{kind.__qualname__}", tuple([sort_key(part, depth - 1) for part in parts if depth > 0])


def _parts(value: Any) -> Iterable[Any] | None:
    if isinstance(value, tuple | list):
        return value
    names = getattr(value, "__match_args__", None) or sorted(getattr(value, "__dict__", ()))
    return [getattr(value, name, None) for name in names] or None


def remembered_key(value: Any) -> tuple[str, Any]:
    """Return the `sort_key` of an immutable value, and cache it by the value's id."""
    known = _keys.get(id(value))
    if known is None:
        if len(_keys) >= MAX_KEYS:
            _keys.clear()
        known = _keys[id(value)] = value, sort_key(value)
    return known[1]


def _key_of(value: Any) -> tuple[str, Any]:
    if known := _keys.get(id(value)):
        return known[1]
    return remembered_key(value) if _is_immutable(value) else sort_key(value)


def _is_immutable(value: Any) -> bool:
    """Return whether a value is a scalar, was passed to `remembered_key`, or is a tuple of such values."""
    if id(value) in _keys or type(value) in _SCALARS:
        return True
    return type(value) is tuple and (_SCALARS.issuperset(map(type, value)) or all(map(_is_immutable, value)))


def memoized(function: Callable[[Sequence[Any]], T], items: Sequence[Any], context: Hashable = None) -> T:
    """Return ``function(items)``, cached by the ids of the items if all are known to be immutable.

    `context` is any other value on which the result depends.
    """
    key = function, context, *map(id, items)
    if known := _results.get(key):
        return known[0]  # type: ignore[no-any-return]
    result = function(items)
    if all(map(_keys.__contains__, key[2:])) or all(map(_is_immutable, items)):
        if len(_results) >= MAX_RESULTS:
            _results.clear()
        _results[key] = result, tuple(items)
    return result
