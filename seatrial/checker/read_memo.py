"""Skip a user's property in the states that differ from an earlier one only in fields that it does not read.

A property depends only on what it reads. If it has passed, and the fields that it has ever read are the same
in another state, it would read them again and pass there too. A failure is never memoized.
"""

from collections.abc import Callable, Hashable, Sequence
from functools import lru_cache
from typing import Any

from seatrial.core.field_reads import ReadTracking
from seatrial.core.property import PROJECTION_CACHE_SIZE

MAX_ENTRIES = 100_000
"""The entries at which a memo starts afresh, which bounds its memory."""

Locals = tuple[Any, ...]


class ReadMemo:
    """The states, or the steps, in which one property has passed.

    Args:
        tracking: Records the reads of a view, and names the inputs of each field.
        project: Returns the projection of a local state.
    """

    def __init__(self, tracking: ReadTracking, project: Callable[[Any], Hashable]) -> None:
        self._tracking = tracking
        self._project = project
        self._reads: set[str] = set()
        self._number_of_local = lru_cache(PROJECTION_CACHE_SIZE)(lambda local: self._number(project(local)))
        self.clear()

    def clear(self) -> None:
        """Forget all results."""
        self._fields = sorted(self._reads)
        self._numbers: dict[Hashable, int] = {}
        self._keys: dict[tuple[int, ...], int] = {}
        self._passed: set[tuple[int, ...]] = set()
        self._number_of_local.cache_clear()

    def has_passed(self, states: Sequence[Locals]) -> bool:
        """Return whether the property has passed in states that agree with these in the fields it reads."""
        if len(self._keys) + len(self._passed) > MAX_ENTRIES:
            self.clear()
        return bool(self._passed) and tuple(map(self._key, states)) in self._passed

    def watch(self, view: Any) -> None:
        """Start to record which fields the property reads from a new view."""
        self._tracking.watch(view, self._reads)

    def add(self, states: Sequence[Locals]) -> None:
        """Record that the property has passed on the watched views of these states."""
        if len(self._reads) > len(self._fields):  # the earlier keys lack the new fields
            self.clear()
        self._passed.add(tuple(map(self._key, states)))

    def _key(self, state: Locals) -> int:
        """Return a number that two states share only if they agree in the fields that were read."""
        projections = tuple(map(self._number_of_local, state))
        if projections not in self._keys:
            inputs = self._tracking.inputs(tuple(map(self._project, state)), self._fields)
            self._keys[projections] = self._number(projections if inputs is None else inputs)
        return self._keys[projections]

    def _number(self, value: Hashable) -> int:
        """Intern a value. A number is much cheaper to hash and to compare."""
        return self._numbers.setdefault(value, len(self._numbers))
