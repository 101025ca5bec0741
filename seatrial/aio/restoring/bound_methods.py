"""Find collections that are reachable only through a bound method, as in ``remember = {}.setdefault``.

Such a collection is called *hidden*, and it is restored like any other global. If another object also refers
to the collection, the collection belongs to that holder, which may be the test or a fake in
``shared_globals``. The search for cells does not follow the method then.
"""

import gc
from collections import OrderedDict, defaultdict, deque
from collections.abc import Collection, MappingView
from types import BuiltinMethodType, FunctionType, MappingProxyType, MethodWrapperType, ModuleType
from typing import Any

COLLECTIONS = (OrderedDict, dict, list, set, deque, bytearray)
METHODS = (BuiltinMethodType, MethodWrapperType)
_ACCESSORS = (*METHODS, MappingView, MappingProxyType)

_PART_DEPTH = 4
"""The number of references within which one object counts as a part of another."""

_examined: dict[int, Any] = {}
"""Maps the id of each examined collection to one of its methods, which keeps the id from being reused."""

_hidden: set[int] = set()
"""The ids of the hidden collections. Each is examined only once, because a cell would count as its holder."""


def is_method_of_collection(value: Any) -> bool:
    """Return whether a value is a built-in method that is bound to a mutable collection."""
    return type(value) in METHODS and issubclass(type(value.__self__), COLLECTIONS)


def unwrapped(value: Any) -> object:
    """Return the collection behind a bound method if that collection is hidden, and otherwise the value."""
    is_hiding = is_method_of_collection(value) and id(value.__self__) in _hidden
    return value.__self__ if is_hiding else value


def hidden_collections(methods: list[Any], exempt: Collection[object]) -> set[int]:
    """Return the ids of the hidden collections to which `methods` are bound, except parts of `exempt`."""
    if new := [method for method in methods if id(method.__self__) not in _examined]:
        _examine(new)
    hidden = {id(method.__self__) for method in methods} & _hidden
    return hidden - _part_ids(exempt) if hidden else hidden


def _examine(methods: list[Any]) -> None:
    """Mark a method's collection as hidden if only methods, views and its own parts refer to it."""
    _examined.update((id(method.__self__), method) for method in methods)
    candidates = tuple(method.__self__ for method in methods)
    holders = defaultdict[int, set[int]](set)
    for holder in gc.get_referrers(*candidates):  # this searches all objects, so it is called only once
        if holder is not candidates and not issubclass(type(holder), _ACCESSORS):
            for item in gc.get_referents(holder):
                holders[id(item)].add(id(holder))
    _hidden.update(id(item) for item in candidates if holders[id(item)] <= _part_ids([item]))


def _part_ids(values: Collection[object]) -> set[int]:
    """Return the ids of the values, and of the data that they reach within `_PART_DEPTH` references."""
    found = set(map(id, values))
    level = [value for value in values if not issubclass(type(value), FunctionType | ModuleType)]
    for _ in range(_PART_DEPTH):
        new = {id(item): item for item in gc.get_referents(*level) if id(item) not in found}
        found.update(new)
        level = [
            item for item in new.values() if not issubclass(type(item), type | FunctionType | ModuleType)
        ]
    return found
