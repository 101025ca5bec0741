"""The compiled search: breadth first over rows, level by level, batch by batch.

It gives what the reference search gives: the verdict, the counts, and the same trace. The order is
kept at every turn: states are numbered in the order in which the reference search would find them,
whatever the number of workers, because within a batch the first to find a state is the first in the
order of rows and actions.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from math import inf
from sys import maxsize
from time import monotonic
from typing import TYPE_CHECKING

import numpy as np
from attrs import evolve

from seatrial.checker.search.budget import (
    STOPPED,
    Budget,
    LimitReached,
    clock,
    overtime,
    stop_reason,
)
from seatrial.checker.search.compiled.expansion import Expansion
from seatrial.checker.search.compiled.fingerprints import collision_probability
from seatrial.checker.search.compiled.limits import MOST_IN_LEVEL
from seatrial.checker.search.compiled.store.levels import Level
from seatrial.checker.search.compiled.store.memory import Store
from seatrial.checker.search.compiled.watch import Step
from seatrial.checker.search.compiled.worker import ROWS
from seatrial.checker.search.resources import held_back, with_large_stack
from seatrial.checker.search.runs import take
from seatrial.checker.search.verdict import (
    DEADLOCK,
    Limits,
    Progress,
    Result,
    Tell,
    Verdict,
    Violation,
    not_started,
    untold,
    verdict_of,
)
from seatrial.core.encoding import Json
from seatrial.core.property import Property
from seatrial.core.system import Action, System

if TYPE_CHECKING:
    from seatrial.checker.search.compiled.store.resume import Baseline

ENGINE = "compiled"

FIRST_WIDTH = 4
"""Messages in a row to begin with; rows get wider as states have more of them."""

BYTES_A_STEP, FEWEST_ROWS = 2048, 4096
"""A batch has one step for so many bytes of a limit of memory, which is looked at between batches only."""

MAX_BATCH_CELLS = 1 << 26
"""The most numbers in the rows that one batch can produce; it keeps batches of very wide states small."""

MIN_BATCH_SECONDS = 0.05
"""Batches shrink as the deadline approaches, down to about this duration."""


def search(
    system: System,
    properties: Sequence[Property],
    limits: Limits = Limits(),
    tell: Tell = untold,
    until: str | None = None,
    *,
    symmetric: bool = False,
    workers: int = 1,
    store: Store | None = None,
) -> Result:
    """Explore every reachable state, or as many as the limits allow.

    With `until`, the search also ends with the level in which that witness is reached. With
    `symmetric`, states that differ in the names of interchangeable ids only count as one. A search whose
    `store` was kept goes on from there.
    """
    return Exploration(system, properties, limits, tell, until, symmetric, workers, store).run()


class Exploration(Expansion):
    """One search, and what it knows in the end. With `keeps_rows`, that is all states, in `levels`."""

    keeps_rows = False
    has_nodes = False
    baseline: "Baseline | None" = None
    """The stored search that this one is rebuilding, until it has caught up."""

    def __init__(  # noqa: PLR0917  # what `search` is called with
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits,
        tell: Tell,
        until: str | None,
        symmetric: bool,  # noqa: FBT001  # private
        workers: int,
        store: Store | None = None,
    ) -> None:
        self.began, self.seconds_before = monotonic(), 0.0
        self.symmetric, self.is_closed = symmetric, False
        super().__init__(system, properties, store or Store(), workers, symmetric=symmetric)
        self.limits, self.tell, self.until = limits, tell, until
        # A store on disk manages its own memory: only the machine's capacity stops that search.
        self._spills = self.store.memory is not None and limits.memory is None
        self.budget = Budget(
            evolve(limits, memory=maxsize) if self._spills else limits, has_checkpoint=self.store.keeps
        )
        self._rows_per_second = inf
        self.levels: list[Level] = []
        self.depth = 0
        self.stopped_by: str | None = None
        self.interrupted = False

    @property
    def states(self) -> int:
        """How many states were visited."""
        return self.store.states

    @with_large_stack
    def run(self) -> Result:
        violation = None
        try:
            level, after, done = self.budget.call(self._resume if self.store.kept else self._begin)
        except LimitReached as error:
            return not_started(str(error), ENGINE)
        try:
            if self.watch.violated:
                violation = self.inspector.violation_of(self.system, ())
            while level.size and not violation and not self._is_over(level, after, done):
                self._advance(level, after, done)
                violation = self._violation(level, after)
                self.depth += bool(after.size)
                if self.keeps_rows:
                    self.levels.append(level)
                level, after, done = after, self._level(after.width), 0
            self._is_over(level, after, done)
        except KeyboardInterrupt:
            self.stopped_by, self.interrupted = "the search was interrupted", True
            with suppress(*STOPPED):
                self._settle(level, after)
            if violation is None and (self.watch.violated or self.stuck is not None):
                violation = self._violation(level, after)
        except STOPPED as error:
            # The tables may be half updated, so no checkpoint is written: the previous one stays valid.
            self.stopped_by = stop_reason(error)
            violation = violation or self._salvage(level, after)
        finally:
            self.crew.close()
        if self.baseline:
            self.baseline.check_properties()
        return self._result(violation)

    def _call_model(self, function: Callable[[], None]) -> None:
        self.budget.call(function)

    def _salvage(self, level: Level, after: Level) -> Violation | None:
        """Return a violation that was found before a limit interrupted its level, if that is quick."""
        if self.watch.violated or self.stuck is not None:
            with suppress(LimitReached), overtime():
                return Budget(self.limits).call(partial(self._violation, level, after))
        return None

    def _begin(self) -> tuple[Level, Level, int]:
        """Return the first level, the next one, and how many rows of the first are expanded."""
        first = self.system.initial()
        width = len(first.locals) + self._room_for(FIRST_WIDTH)
        level = self.store.level(width)
        block, at, _ = level.stretch(level.reserve(1), 1)
        block[at] = self.tables.row_of(first, width)
        self.store.begin(*self.tables.prints_of(block[at : at + 1]))
        # The states that the canonical ones stand for are all reachable if the first is like its images.
        self.is_closed = self.symmetric and self.tables.is_symmetric(first)
        self.watch.look_at_first(first)
        return level, self._level(width), 0

    def _resume(self) -> tuple[Level, Level, int]:
        """Return what `_begin` does, as it was when the search was kept."""
        from seatrial.checker.search.compiled.store.resume import resume  # noqa: PLC0415  # seldom needed

        restored = resume(self)
        if restored is None:
            return self._begin()
        self.is_closed = self.symmetric and self.tables.is_symmetric(self.system.initial())
        return restored

    def _compare_with_baseline(self, level: Level, after: Level, done: int) -> None:
        """Check a rebuild against the stored search, and replace that once the rebuild has caught up."""
        if self.baseline and not self.watch.violated and self.baseline.is_reached(level, done):
            self._settle(level, after)
            self.baseline.finish()
            self.baseline = None
            self._keep(level, after, done)

    def digest(self) -> str:
        """Return a text that must be unchanged for a stored search to be trusted."""
        faults = self.tables.faults_digest() if self.limits.deadlock else ""
        return self.tables.behaviour_digest() + faults + ("+rows" if self.keeps_rows else "")

    def _keep(self, level: Level, after: Level, done: int) -> None:
        """Let the store write down how far the search is; what violates a property is soon found again."""
        if not self.store.keeps or self.watch.violated:
            return
        search = self._known()
        told: dict[str, Json] = {
            "transitions": self.transitions,
            "seconds": search["seconds"],
            "left": level.size - done,
            "levels": self._sizes(),
        }
        self.store.keep([*self.levels, level, after], {**search, "done": done}, told)

    def _sizes(self) -> list[Json]:
        """Return how many states there are in each level so far."""
        return [1, *np.diff([*self.origins.starts[1:], self.store.states - 1]).tolist()]

    def _known(self) -> dict[str, Json]:
        """Return what `_resume` needs to know, besides what the store has."""
        numbered = self.tables.numbered
        return {
            "digest": self.digest(),
            "vocabulary": [] if numbered.aliases else sorted(numbered.vocabulary(self.system.initial_locals)),
            "counts": [self.transitions, self.depth, self.bounds, self.orbits, self.stuck],
            "taken": self.counted().tolist(),
            "seconds": self.seconds_before + monotonic() - self.began,
            "witnesses": dict(self.watch.witnesses),
            "asked": sorted(self.inspector.asked),
        }

    def _is_over(self, level: Level, after: Level, done: int) -> bool:
        """Return whether the search ends between two levels, though there are more."""
        if self.stopped_by is None:
            self._compare_with_baseline(level, after, done)
            if self.until in self.watch.witnesses:
                self.stopped_by = f"{self.until} was reached"
            elif not self.watch.violated:
                self.stopped_by = Limits(depth=self.limits.depth).reached(0, self.depth)
            if self.stopped_by or not level.size:
                self._keep(level, after, done)
        return self.stopped_by is not None

    def _advance(self, level: Level, after: Level, done: int) -> None:
        """Find the next level from the rows of one that are not `done`; stop in it if a limit is reached."""
        is_settled = True
        for first, _, used in level.blocks(done):
            begin = max(0, done - first)
            while begin < used:
                self._compare_with_baseline(level, after, first + begin)
                is_over = self._limit_reached(level.size - first - begin, after.size)
                is_kept = is_over or self.store.is_due
                if is_kept or self.store.is_full:
                    self._settle(level, after)
                if is_kept:
                    self._keep(level, after, first + begin)
                if is_over:
                    return
                end, began = min(used, begin + self._batch()), clock.now()
                if self.baseline and self.baseline.depth == self.depth:
                    end = min(end, self.baseline.done - first)
                with held_back():
                    self._expand(level, after, first, begin, end)
                    is_settled = self.store.offer(self.crew, first)
                    if is_settled:
                        self._build(level, after, first)
                    self._count(first)
                    self._call_model(partial(self.watch.look, self.crew.workers))
                elapsed = clock.now() - began
                self._rows_per_second = (end - begin) / elapsed if elapsed > 0 else inf
                begin = end
            # The first step that is violated is in the batch in which it is first taken, or none is.
            if is_settled and not self.watch.bad_steps and not self.keeps_rows:
                level.free(first)
        self._settle(level, after)

    def _batch(self) -> int:
        in_time = self._rows_per_second * max(MIN_BATCH_SECONDS, self.budget.seconds_left / 2)
        cells = min(MAX_BATCH_CELLS, self.budget.memory // 64)  # at 4 bytes each, a sixteenth of the limit
        in_memory = cells // (self.steps_a_row * (len(self.system.processes) + FIRST_WIDTH))
        rows = max(1, int(min(ROWS * len(self.crew.workers), in_time, in_memory)))
        if memory := self.limits.memory or self.store.memory:
            rows = min(rows, max(FEWEST_ROWS, memory // BYTES_A_STEP // self.steps_a_row))
        if self.limits.states is not None:
            rows = min(rows, max(1, (self.limits.states - self.states) // self.steps_a_row))
        return rows

    def _limit_reached(self, frontier: int, found: int) -> bool:
        seconds, states = monotonic() - self.began, self.states
        self.tell(Progress(states, self.transitions, self.depth, frontier, seconds))
        soon = self.store.visited.bytes_for(min(frontier, self._batch()) * self.steps_a_row)
        self.stopped_by = self.budget.reached(states, self.depth, 0 if self._spills else soon)
        if self.stopped_by is None and found >= MOST_IN_LEVEL:
            self.stopped_by = f"the engine's own limit of {MOST_IN_LEVEL:,} states in one level"
        return self.stopped_by is not None

    def _violation(self, level: Level, after: Level) -> Violation | None:
        """Return the first violation that a level shows, by the model's word; None if there is none."""
        if self.stuck is not None and self.limits.deadlock:
            self.watch.violated.add(DEADLOCK)
            return Violation(
                DEADLOCK, "no action is enabled", self._actions(self._path(self.depth, self.stuck))
            )
        step = self._first_bad(level, after)
        if step is None:
            return None
        world, place = step
        path = [*self._path(self.depth, world), place]
        return self.inspector.violation_of(self.system, self._actions(path))

    def _first_bad(self, level: Level, after: Level) -> Step | None:
        return self.watch.first_bad(level, after, partial(self.origins.of, self.depth + 1))

    def _path(self, depth: int, place: int) -> list[int]:
        """Return the places of the actions that lead from the first state to one, told by depth and place."""
        return self.origins.path(depth, place)

    def _actions(self, places: Sequence[int]) -> tuple[Action, ...]:
        """Return the actions that these places among the candidates stand for, one state after another."""
        world, actions = self.system.initial(), []
        for place in places:
            action, world = take(self.system, world, place)
            actions.append(action)
        return tuple(actions)

    def _result(self, violation: Violation | None) -> Result:
        verdict = verdict_of(violation, self.stopped_by)
        return Result(
            verdict=verdict,
            engine=ENGINE,
            states=self.states,
            transitions=self.transitions,
            depth=self.depth,
            seconds=self.seconds_before + monotonic() - self.began,
            violation=violation,
            violated=tuple(sorted(self.watch.violated)),
            bounds_reached=self.tables.bounds_in(self.bounds),
            witnesses=self.watch.witnesses,
            stopped_by=self.stopped_by,
            interrupted=self.interrupted,
            workers=self.crew.threads,
            stands_for=self.orbits if self.is_closed and verdict is Verdict.HOLDS else None,
            collision_probability=collision_probability(
                self.states, self.transitions, self.watch.combinations
            ),
            taken=self._taken_kinds(),
            asked=frozenset(self.inspector.asked),
        )

    def _taken_kinds(self) -> Counter[str]:
        """Return how many steps were taken of each kind of action."""
        kinds = Counter(dict.fromkeys((action.kind for action in self.tables.actions), 0))
        for action, count in zip(self.tables.actions, self.counted().tolist(), strict=False):
            kinds[action.kind] += count
        return kinds
