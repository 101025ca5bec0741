"""Recognize a collection that has no variable of its own, as in ``remember = {}.setdefault``.

A collection with a holder belongs to that holder, which may be the test or a fake in ``shared_globals``.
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
"""A method of each collection that was examined, by the id of the collection, which it keeps in use."""

_hidden: set[int] = set()
"""The ids of those without a holder. Only the first examination tells, because a cell is a holder too."""


def is_method_of_collection(value: Any) -> bool:
    """Return whether a value is a built-in method that is bound to a mutable collection."""
    return type(value) in METHODS and issubclass(type(value.__self__), COLLECTIONS)


def is_hidden(collection: object) -> bool:
    """Return whether a collection is known to have no holder. A fixture may have made it as a fake."""
    return id(collection) in _hidden


def unwrapped(value: Any) -> object:
    """Return the collection that a method is known to hide, or else the value itself."""
    is_hiding = is_method_of_collection(value) and is_hidden(value.__self__)
    return value.__self__ if is_hiding else value


def hidden_collections(methods: list[Any], exempt: Collection[object]) -> set[int]:
    """Return the ids of the collections that some methods hide, except the parts of exempt objects."""
    if new := [method for method in methods if id(method.__self__) not in _examined]:
        _examine(new)
    hidden = {id(method.__self__) for method in methods} & _hidden
    return hidden - _part_ids(exempt) if hidden else hidden


def _examine(methods: list[Any]) -> None:
    """Note the collections to which only methods, views and their own parts refer."""
    _examined.update((id(method.__self__), method) for method in methods)
    candidates = tuple(method.__self__ for method in methods)
    holders = defaultdict[int, set[int]](set)
    for holder in gc.get_referrers(*candidates):  # this searches all objects, so it is called only once
        if holder is not candidates and not issubclass(type(holder), _ACCESSORS):
            for item in gc.get_referents(holder):
                holders[id(item)].add(id(holder))
    _hidden.update(id(item) for item in candidates if holders[id(item)] <= _part_ids([item]))


def _part_ids(values: Collection[object]) -> set[int]:
    """Return the ids of some objects and of the data in them."""
    found = set(map(id, values))
    level = [value for value in values if not issubclass(type(value), FunctionType | ModuleType)]
    for _ in range(_PART_DEPTH):
        new = {id(item): item for item in gc.get_referents(*level) if id(item) not in found}
        found.update(new)
        level = [
            item for item in new.values() if not issubclass(type(item), type | FunctionType | ModuleType)
        ]
    return found
