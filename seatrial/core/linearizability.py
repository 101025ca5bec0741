"""Decide whether the operations of some clients are linearizable (Herlihy and Wing, 1990).

`explore` is the search, for models and for recorded histories. It extends an order one operation at a time.
Two orders that contain the same returned operations and lead to the same state differ only in
the pending operations that they have used. A pending operation is optional and has no deadline, so an order
that has used a superset of another's can do nothing that the other cannot, and is pruned.

Traces store the message of `explain_nonlinearizable`, which depends on the order of the search. Pruning does
not change it: the message is about an order with the fewest pending operations, no prefix of which is pruned.
"""

from collections.abc import Callable, Hashable, Iterator, Sequence
from heapq import heappop, heappush
from itertools import count
from math import inf
from typing import Any, NamedTuple, TypeVar

from seatrial.support.text import joined, say

State = TypeVar("State", bound=Hashable)

OperationId = tuple[Hashable, int]
"""A client, and the index of an operation among its calls."""


class Operation(NamedTuple):
    """One call in a history. `earlier` are the operations that returned before it."""

    id: OperationId
    method: str
    arguments: tuple[Any, ...]
    earlier: frozenset[OperationId]
    has_returned: bool
    result: Any

    def __str__(self) -> str:
        call = f"{self.method}({', '.join(map(repr, self.arguments))})"
        return f"{call} → {self.result!r}" if self.has_returned else call


class Span(NamedTuple):
    """The interval in which an operation ran. It precedes those that start at or after its `end`."""

    start: int
    end: float
    """Infinite if the operation is pending."""
    twin: int | None = None
    """For a pending operation, the index of an identical one that started earlier and is used first."""


class Prefix(NamedTuple):
    """The beginning of a linearization. Operations are given by their indices."""

    candidates: tuple[int, ...]
    """The returned operations that may come next. They determine which others are in the prefix."""
    state: Any
    horizon: float
    """The earliest end of a candidate. Only operations that start before it may come next."""
    started: int
    """The number of returned operations that start before the horizon."""
    used: int
    """The pending operations in the prefix, as a bit mask."""
    parent: "Prefix | None"
    last: int

    def order(self) -> list[int]:
        """Return the operations in the prefix."""
        order, prefix = [], self
        while prefix.parent is not None:
            order.append(prefix.last)
            prefix = prefix.parent
        return order[::-1]


class _Prefixes:
    """Builds the prefixes that respect the order in time, and prunes those that are redundant."""

    def __init__(self, spans: Sequence[Span], initial: Hashable) -> None:
        self._spans, self._ends = spans, [span.end for span in spans]
        by_start = sorted(range(len(spans)), key=lambda index: spans[index].start)
        self._returned = [index for index in by_start if spans[index].end < inf]
        pending = [index for index in by_start if spans[index].end == inf]
        self.bits = {index: 1 << bit for bit, index in enumerate(pending)}
        """The bit of each pending operation."""
        candidates, horizon, started = self._admit((), 0)
        self.empty = Prefix(candidates, initial, horizon, started, 0, None, -1)
        # The masks of the best prefixes, by candidates and state. None is a subset of another.
        self._least_used: dict[Hashable, tuple[int, ...]] = {(candidates, initial): (0,)}

    def _admit(self, candidates: tuple[int, ...], started: int) -> tuple[tuple[int, ...], float, int]:
        """Add the operations whose predecessors are all in the prefix."""
        ends, returned = self._ends, self._returned
        horizon = min(map(ends.__getitem__, candidates), default=inf)
        while started < len(returned) and self._spans[index := returned[started]].start < horizon:
            candidates, horizon, started = (*candidates, index), min(horizon, ends[index]), started + 1
        return candidates, horizon, started

    def usable(self, prefix: Prefix) -> Iterator[int]:
        """Yield the pending operations that may come next."""
        for index, bit in self.bits.items():
            start, _, twin = self._spans[index]
            if start >= prefix.horizon:
                return
            if not prefix.used & bit and (twin is None or prefix.used & self.bits[twin]):
                yield index

    def extend(self, prefix: Prefix, index: int, state: Hashable) -> Prefix | None:
        """Append an operation that leads to a state. Return None if a known prefix is at least as good."""
        candidates, _, horizon, started, used, _, _ = prefix
        if index in self.bits:
            used |= self.bits[index]
        else:
            position = candidates.index(index)
            others = candidates[:position] + candidates[position + 1 :]
            candidates, horizon, started = self._admit(others, started)
        masks = self._least_used.get((candidates, state), ())
        for mask in masks:
            if mask & used == mask:
                return None
        kept = [mask for mask in masks if mask & used != used] if masks else ()
        self._least_used[candidates, state] = (*kept, used)
        return Prefix(candidates, state, horizon, started, used, prefix, index)

    def is_superseded(self, prefix: Prefix) -> bool:
        """Return whether a better prefix has been found since this one."""
        return prefix.used != 0 and prefix.used not in self._least_used[prefix.candidates, prefix.state]


class _Guide:
    """Ranks prefixes so that a long history passes sooner. The lowest cost is first, and none is left out.

    A wrong choice may be refuted only much later. Depth-first search would try every permutation of the
    operations in between before it revised that choice, so each further permutation costs more.
    """

    def __init__(self) -> None:
        self._permutations: dict[tuple[int, ...], int] = {}

    def cost(self, prefix: Prefix, parent: Prefix, parent_cost: float) -> float:
        """Return the cost of a prefix that was just found."""
        if prefix.used != parent.used:
            return parent_cost + 1
        rank = self._permutations[prefix.candidates] = self._permutations.get(prefix.candidates, 0) + 1
        is_read = bool(prefix.state == parent.state)  # its result may not match again
        return rank - (prefix.started - len(prefix.candidates)) - is_read / 2


def explore(
    spans: Sequence[Span],
    initial: State,
    apply: Callable[[State, int], tuple[State, str | None]],
    *,
    is_guided: bool = False,
) -> Iterator[tuple[Prefix, dict[int, str]]]:
    """Yield each prefix, with the mismatch of each candidate that cannot follow it.

    The operations are linearizable if and only if a prefix has no candidates; it is the last one yielded.

    Args:
        spans: The operations. Where there is a choice, later ones in this sequence are tried first.
        initial: The first state of the specification.
        apply: As for `explain_nonlinearizable`, but given the index of the operation.
        is_guided: Search best first, as `_Guide` directs, instead of depth first. Pending operations are then
            tried in a second visit of a prefix, which is yielded again.
    """
    prefixes, guide, newest_first = _Prefixes(spans, initial), _Guide(), count(-1, -1)
    queue = [(0.0, 0, prefixes.empty, False)]
    while queue:
        cost, _, prefix, is_revisit = heappop(queue)
        if not prefix.candidates:
            yield prefix, {}
            return
        if prefixes.is_superseded(prefix):
            continue
        choices = [] if is_revisit else [*prefix.candidates]
        if is_revisit or not is_guided:
            choices += prefixes.usable(prefix)
        elif prefixes.bits:
            heappush(queue, (cost, next(newest_first), prefix, True))
        mismatches = {}
        for index in sorted(choices):
            state, mismatch = apply(prefix.state, index)
            if mismatch is None and (successor := prefixes.extend(prefix, index, state)):
                priority = guide.cost(successor, prefix, cost) if is_guided else 0
                heappush(queue, (priority, next(newest_first), successor, False))
            elif mismatch is not None and index not in prefixes.bits:
                mismatches[index] = mismatch
        yield prefix, mismatches


def _spans(operations: Sequence[Operation]) -> list[Span]:
    """Measure time by the number of operations that have returned. The sets of earlier ones are nested."""
    ends: dict[OperationId, int] = {}
    for earlier in sorted({operation.earlier for operation in operations}, key=len, reverse=True):
        ends.update(dict.fromkeys(earlier, len(earlier)))
    return [
        Span(
            len(operation.earlier), ends.get(operation.id, len(operations)) if operation.has_returned else inf
        )
        for operation in operations
    ]


def explain_nonlinearizable(
    operations: Sequence[Operation],
    initial: State,
    apply: Callable[[State, Operation], tuple[State, str | None]],
) -> str | None:
    """Search for a linearization. Return None if there is one, and otherwise the reason.

    `apply` runs an operation on a state of the specification. It returns the next state and, if the result
    contradicts the history, a phrase such as ``returns 1``.
    """
    obstacles = []
    for prefix, mismatches in explore(
        _spans(operations), initial, lambda state, i: apply(state, operations[i])
    ):
        if not prefix.candidates:
            return None
        if mismatches:
            obstacles.append((prefix, mismatches))
    prefix, mismatches = max(obstacles, key=lambda obstacle: _progress(obstacle[0]))
    order, stuck = [str(operations[index]) for index in prefix.order()], min(mismatches)
    after = say("after {}", joined(", ", order)) if order else say("at first")
    operation = operations[stuck]
    obstacle = say("{} saw {}, but {} it {}", operation.id[0], str(operation), after, mismatches[stuck])
    return say("no order of the operations explains their results: {}", obstacle)


def _progress(prefix: Prefix) -> tuple[int, int]:
    """Rank a prefix: more returned operations are better, and then fewer pending ones."""
    return prefix.started - len(prefix.candidates), -prefix.used.bit_count()
