"""Shrink a failing run until no step can be removed.

This is delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002),
with one addition. Removing a step often changes the counters in later messages, so that their deliveries no
longer exist. Such a step is replaced by a similar one: the same kind of message on the same link. Only a
breadth-first search guarantees the shortest run.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from seatrial.checker.fuzzing.chunks import chunks_to_remove
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.table import Move, Table
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.core.property import Property
from seatrial.core.system import Action, System
from seatrial.support.shrinking import begin_attempt, until_interrupted

MAX_PAIRWISE = 50
"""Removing pairs of steps takes cubic time, so it is tried only on runs up to this length."""

MAX_SEARCH_STEPS = 20_000
"""The effort of each search for a shorter ending. It is not a time, so that every machine agrees."""


def shrink(
    system: System, prop: Property, violation: Violation, others: Sequence[Property] = ()
) -> Violation:
    """Return a failing run from which no step can be removed, or the best so far at a limit or Ctrl-C.

    Args:
        system: The system that was run.
        prop: The property that `violation` violates.
        violation: The failing run.
        others: Properties that the shorter run may violate instead.
    """
    if not violation.actions:
        return violation
    properties = (
        [other for other in others if other == prop or not other.is_witness] if prop in others else [prop]
    )
    shrinker = _Shrinker(system, properties, violation)
    with suppress(LimitReached), until_interrupted():
        Budget().call(shrinker.run)
    return shrinker.result


class _Shrinker:
    def __init__(self, system: System, properties: Sequence[Property], violation: Violation) -> None:
        self.result, self._system, self._properties = violation, system, properties
        self._best: list[Move] = []

    def run(self) -> None:
        self._table = Table(self._system, self._properties)
        self._execution = Execution(self._table)
        self._snapshots = [self._execution.snapshot()]
        moves = [self._table.move_of(action) for action in self.result.actions]
        self._best = [*moves, moves[-1]]  # longer than the original, so that the original is accepted
        is_failing = self._improves(0, moves, substitute=False)
        assert is_failing, "the run to be shrunk does not fail"
        passes = (
            self._remove_chunks,
            self._remove_participants,
            self._remove_pairs,
            self._move_steps,
            self._search_endings,
        )
        while any(shrink_pass() for shrink_pass in passes):
            pass

    def _remove_chunks(self) -> bool:
        """Remove runs of adjacent steps, down to single steps. Return whether the run became shorter."""
        length = len(self._best)
        for start, size in chunks_to_remove(lambda: len(self._best)):
            rest = self._best[start + size :]
            if not self._improves(start, rest) and size == 1:
                self._improves(start, rest, substitute=False)
        return len(self._best) < length

    def _remove_participants(self) -> bool:
        """Remove all steps of one process or of one kind, before or after some point."""
        best = self._best
        groups = [{move for move in best if move.kind == kind} for kind in range(len(self._table.static))]
        groups += [
            {move for move in best if process in dict(move.parts)}
            for process in range(len(self._table.owned))
        ]
        for group in groups:
            indexes = [index for index, move in enumerate(best) if move in group]
            for index in indexes[:: 1 + len(indexes) // 10]:  # at most ten points, to bound the replays
                early = [move for move in best[: index + 1] if move not in group]
                late = [move for move in best[index:] if move not in group]
                if self._improves(0, [*early, *best[index + 1 :]]) or self._improves(index, late):
                    return True
        return False

    def _remove_pairs(self) -> bool:
        """Remove two steps that cancel out, such as a crash and a restart."""
        best = self._best
        return len(best) <= MAX_PAIRWISE and any(
            self._improves(first, [*best[first + 1 : second], *best[second + 1 :]])
            for second in reversed(range(len(best)))
            for first in reversed(range(second - 1))
        )

    def _move_steps(self) -> bool:
        """Move one step to another position, which may make others unnecessary."""
        best = self._best
        return len(best) <= MAX_PAIRWISE and any(
            self._improves(early, [best[late], *best[early:late], *best[late + 1 :]])
            or self._improves(early, [*best[early + 1 : late + 1], best[early], *best[late + 1 :]])
            for late in reversed(range(len(best)))
            for early in reversed(range(late))
        )

    def _search_endings(self) -> bool:
        """Search breadth-first from the initial state and from later ones, using steps like the run's own."""
        signatures = set(map(_signature, self._best))
        length = len(self._best)
        return any(self._search(start, signatures) for start in sorted({0, length // 3, 2 * length // 3}))

    def _search(self, start: int, signatures: set[tuple[object, ...]]) -> bool:
        execution, level, seen = self._execution, [self._snapshots[start]], set()
        last_step = execution.steps + MAX_SEARCH_STEPS
        for snapshot in level:
            if snapshot.depth + 1 >= len(self._best) or execution.steps > last_step:
                break
            execution.restore(snapshot)
            for move in [move for move in execution.all_candidates() if _signature(move) in signatures]:
                execution.restore(snapshot)
                if execution.take(move) is None:
                    continue
                if execution.is_violated:
                    return self._improves(start, execution.moves()[start:], substitute=False)
                key = execution.nodes, frozenset(execution.in_flight.items())
                if key not in seen:
                    seen.add(key)
                    level.append(execution.snapshot())
        return False

    def _improves(self, start: int, moves: Sequence[Move], *, substitute: bool = True) -> bool:
        """Replay `moves` after the best run's first `start` steps, and accept the result if it fails sooner.

        A disabled move is skipped, unless `substitute` finds a similar one.
        """
        begin_attempt(len(self.result.actions))
        execution = self._execution
        execution.restore(self._snapshots[start])
        snapshots = self._snapshots[: start + 1]
        for move in moves:
            if execution.depth + 1 >= len(self._best):
                break
            if execution.take(move) is None and not (
                substitute
                and any(execution.take(other) is not None for other in similar_moves(execution, move))
            ):
                continue
            snapshots.append(execution.snapshot())
            if execution.is_violated:
                self._best, self._snapshots, self.result = execution.moves(), snapshots, execution.violation()
                return True
        return False


def similar_moves(execution: Execution, move: Move) -> Iterator[Move]:
    """Yield the moves with the same signature, those of the newest messages first."""
    signature = _signature(move)
    return (other for other in reversed(execution.candidates(move.kind)) if _signature(other) == signature)


def _signature(move: Move) -> tuple[object, ...]:
    """Identify a move apart from the values in its events and its message."""
    packet = move.packet
    if packet is None:
        return move.kind, *[process for process, _ in move.parts]
    payload = getattr(packet.value, "payload", None)
    return move.kind, packet.source, packet.destination, type(payload), getattr(payload, "method", None)


def replayed(system: System, inspector: Inspector, actions: Sequence[Action]) -> Violation | None:
    """Replay actions, skipping disabled and out-of-bounds ones. Return the first violation, if any."""
    state, run = system.initial(), []
    for action in actions:
        result = system.step(state, action)
        if result is None or result[1]:
            continue
        run.append(action)
        before, state = state, result[0]
        for observation in (*inspector.of_step(before, state), *inspector.of_state(state)):
            if observation.is_violation:
                return Violation(observation.prop.name, observation.message, tuple(run))
    return None
