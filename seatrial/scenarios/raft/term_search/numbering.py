"""The integer ids that stand for values in the search. Each kind has a type, so that mypy tells them apart.

Integers hash quickly, and a set of them has the same order in every process, so trace ids are stable.
"""

from collections.abc import Callable
from functools import cache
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


def memoized(function: F) -> F:
    """Apply `functools.cache`, but keep the function's signature visible to mypy."""
    return cast("F", cache(function))
