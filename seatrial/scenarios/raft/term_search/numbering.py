"""The integer ids that stand for values in the search. Each kind has a type, so that mypy tells them apart.

Integers hash quickly, and a set of them has the same order in every process, so trace ids are stable.
That order decides the order of exploration. It depends on when each value was first numbered, and on how each
set was built, so a change to either can change counts and traces.
"""

from collections.abc import Callable
from functools import cache, cached_property
from types import MethodType
from typing import Any, NewType, TypeVar, cast

LocalId = NewType("LocalId", int)
EventId = NewType("EventId", int)
FactId = NewType("FactId", int)
PartId = NewType("PartId", int)
NodeId = NewType("NodeId", int)

Locals = frozenset[LocalId]
Events = frozenset[EventId]
Facts = frozenset[FactId]

V = TypeVar("V")
N = TypeVar("N", bound=int)
F = TypeVar("F", bound=Callable[..., Any])


class Numbering(dict[V, N]):
    """Interns values: ``numbering[value]`` is the value's integer id, and ``numbering.of[id]`` the value.

    A value gets the next id, from 0, when it is first looked up.
    """

    def __init__(self) -> None:
        self.of: dict[N, V] = {}

    def __missing__(self, value: V) -> N:
        number = cast("N", len(self.of))
        self[value] = number
        self.of[number] = value
        return number


def memoized(method: F) -> F:
    """Cache a method's results, with one cache for each instance, and keep its signature for mypy.

    The cache then ends with its search, and its keys need not include the instance.
    """
    return cast("F", cached_property(lambda self: cache(MethodType(method, self))))
