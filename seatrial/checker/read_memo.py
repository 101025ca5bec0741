"""Skip a user's property in the states that differ from an earlier one only in fields that it does not read.

A property depends only on what it reads. If it has passed, and the fields that it has ever read are the same
in another state, it would read them again and pass there too. A failure is never memoized.
"""

from collections.abc import Callable, Hashable, Sequence
from typing import Any

from seatrial.core.field_reads import ReadTracking
from seatrial.core.guard import Failure

MAX_ENTRIES = 100_000
"""The entries at which a memo starts afresh, which bounds its memory."""

MAX_LOCALS = 1_000
"""The number of recent local states whose keys are kept. They outlive a test, so they must be few."""

Locals = tuple[Any, ...]


class ReadMemo:
    """The states, or the steps, in which one property has passed. It is also the property's `Footprint`.

    The fields that were read are listed in a fixed order, so a mask stands for a prefix of that list. Its
    lowest bit stands for the data that every view depends on.

    Args:
        tracking: Records the reads of a view, and names the inputs of each field.
        project: Returns the projection of a local state.
    """

    def __init__(self, tracking: ReadTracking, project: Callable[[Any], Hashable]) -> None:
        self._tracking = tracking
        self._project = project
        self._reads: set[str] = set()
        self._fields: list[str] = []
        self.used = 0
        self.clear()

    def clear(self) -> None:
        """Forget all results."""
        self._numbers: dict[Hashable, int] = {}
        self._passed: set[tuple[tuple[int | None, ...], ...]] = set()
        self._forget_locals()

    def _forget_locals(self) -> None:
        # Hashing a local state calls Python code. The list keeps each alive, so that its id is not reused.
        self._number_by_id: dict[int, int] = {}
        self._locals: list[Any] = []

    def has_passed(self, states: Sequence[Locals]) -> bool:
        """Return whether the property has passed in states that agree with these in the fields it reads."""
        if len(self._numbers) + len(self._passed) > MAX_ENTRIES:
            self.clear()
        return tuple(map(self._key, states)) in self._passed

    def watch(self, view: Any) -> None:
        """Start to record which fields the property reads from a new view."""
        self._tracking.watch(view, self._reads)

    def add(self, states: Sequence[Locals]) -> None:
        """Record that the property has passed on the watched views of these states."""
        if len(self._reads) > len(self._fields):  # the earlier keys lack the new fields
            self._fields += sorted(self._reads.difference(self._fields))
            self.clear()
        self._passed.add(tuple(map(self._key, states)))

    def mark_used(self) -> None:
        """Tell an engine that the latest result depends only on the fields that were read so far."""
        self.used = (2 << len(self._fields)) - 1

    def project(self, local_states: Sequence[Any], mask: int, /) -> list[Hashable]:
        """Return the data of each local state from which the fields of a mask are built."""
        fields = self._fields[: (mask >> 1).bit_length()]
        return [self._inputs(local, fields) for local in local_states]

    def _inputs(self, local: Any, fields: Sequence[str]) -> Hashable:
        return local if isinstance(local, Failure) else self._tracking.inputs(self._project(local), fields)

    def _key(self, state: Locals) -> tuple[int | None, ...]:
        """Return a key that two states share only if they agree in the fields that were read."""
        key = [*map(self._number_by_id.get, map(id, state))]
        while None in key:
            index = key.index(None)
            key[index] = self._number(state[index])
        return tuple(key)

    def _number(self, local: Any) -> int:
        """Intern the inputs of a local state. A number is much cheaper to hash and to compare."""
        if len(self._locals) >= MAX_LOCALS:
            self._forget_locals()
        number = self._numbers.setdefault(self._inputs(local, self._fields), len(self._numbers))
        self._number_by_id[id(local)] = number
        self._locals.append(local)
        return number
