"""Undo the side effects of reading an object, so that it can be compared with an unread copy.

Reading a `cached_property` stores its result, and looking up a key in a `defaultdict` adds an entry.
"""

import gc
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator
from functools import cached_property
from typing import Any

from seatrial.objects.inspection.origin import is_process, is_user_class
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import Freezer


def _walk(values: Iterable[Any]) -> Iterator[Any]:
    """Yield the objects in some values, each before its parts."""
    pending, seen = list(values), dict[int, Any]()
    while pending:
        value = pending.pop()
        if (
            id(value) in seen
            or id(value) in SCOPE.get().constants
            or is_process(value)
            or isinstance(value, type)
        ):
            continue
        seen[id(value)] = value
        yield value
        if is_user_class(type(value)) or isinstance(value, dict | list | tuple | set | frozenset | deque):
            pending += gc.get_referents(value)


def clear_cached_properties(values: Iterable[Any]) -> None:
    """Delete the stored result of each ``cached_property``."""
    for value in _walk(values):
        for name in list(getattr(value, "__dict__", ())):
            if isinstance(getattr(type(value), name, None), cached_property):
                del vars(value)[name]


def clear_default_entries(values: Iterable[Any]) -> None:
    """Delete each entry of a defaultdict that has the default value."""
    for value in reversed(list(_walk(values))):
        if isinstance(value, defaultdict) and value and value.default_factory:
            default = Freezer().freeze(value.default_factory())
            for key, item in list(dict.items(value)):
                if Freezer().freeze(item) == default:
                    dict.pop(value, key)
