"""Recognize a collection that has no variable of its own, as in ``remember = {}.setdefault``."""

import gc
from collections import OrderedDict, deque
from collections.abc import Container, MappingView
from functools import lru_cache
from types import BuiltinMethodType, MappingProxyType, MethodWrapperType
from typing import Any

COLLECTIONS = (OrderedDict, dict, list, set, deque, bytearray)
_METHODS = (BuiltinMethodType, MethodWrapperType)
_ACCESSORS = (*_METHODS, MappingView, MappingProxyType)

_hidden: dict[int, object] = {}
"""The collections that were recognized, by their ids. Their cells refer to them too from then on."""


def is_method_of_collection(value: Any) -> bool:
    """Return whether a value is a built-in method that is bound to a mutable collection."""
    return type(value) in _METHODS and issubclass(type(value.__self__), COLLECTIONS)


def hidden_in(value: Any, seen: Container[int] = ()) -> list[object]:
    """Return the collection that a method hides, if there is one and its id is not in `seen`."""
    if is_method_of_collection(value) and id(value.__self__) not in seen and _hides_collection(value):
        return [value.__self__]
    return []


@lru_cache(maxsize=1024)  # each answer takes a search of all objects
def _hides_collection(method: Any) -> bool:
    """Return whether only methods and views refer to the collection of a method.

    Any other collection belongs to its holder, which may be the test or a fake in ``shared_globals``.
    """
    if all(issubclass(type(holder), _ACCESSORS) for holder in gc.get_referrers(method.__self__)):
        _hidden[id(method.__self__)] = method.__self__
    return id(method.__self__) in _hidden
