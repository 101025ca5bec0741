"""The compiled engine's breadth-first search loop, with limits, checkpoints and trace reconstruction.

It returns the same verdict, counts and trace as the reference search. States are numbered in the same order
for any number of workers, because duplicates in a batch are resolved by row and then by action.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from math import inf
from sys import maxsize
from time import monotonic
from typing import TYPE_CHECKING, Any

import numpy as np
from attrs import evolve

from seatrial.checker.search.budget import STOPPED, Budget, LimitReached, overtime, stop_reason
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.expansion import Expansion
from seatrial.checker.search.compiled.fingerprints import collision_probability
from seatrial.checker.search.compiled.kernels.program import FIRST, PART_EVENT
from seatrial.checker.search.compiled.levels import Level
from seatrial.checker.search.compiled.limits import MAX_LEVEL_SIZE
from seatrial.checker.search.compiled.monitor import Step
from seatrial.checker.search.compiled.store.memory import StateStore
from seatrial.checker.search.compiled.worker import MAX_MISSES, ROWS
from seatrial.checker.search.initial import enumerate_initial_states
from seatrial.checker.search.runs import take
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import (
    DEADLOCK,
    Limits,
    Progress,
    ProgressCallback,
    Result,
    Verdict,
    Violation,
    ignore_progress,
    not_started,
    verdict_of,
)
from seatrial.core.encoding import Json
from seatrial.core.process import batches_of
from seatrial.core.property import Property
from seatrial.core.system import Action, System
from seatrial.support.clock import clock
from seatrial.support.resources import defer_sigint, with_large_stack

if TYPE_CHECKING:
    from seatrial.checker.search.compiled.leaves.search import LeafSearch
    from seatrial.checker.search.compiled.resume import Baseline
    from seatrial.objects.leaves.large_sets import Field

ENGINE = "compiled"

INITIAL_WIDTH = 4
"""Rows start with this many message slots, and are widened on demand."""

BYTES_PER_STEP, MIN_ROWS = 2048, 4096
"""Memory is polled only between batches, so a batch gets one step per `BYTES_PER_STEP` of the limit."""

MAX_BATCH_CELLS = 1 << 26
"""The maximum number of row cells that one batch can produce. It keeps batches of wide states small."""

MIN_LOCAL_STATES = 1000
"""The leaf search takes over at ``MIN_LOCAL_STATES * (states / local states) ** 2`` local states."""

MAX_RESTARTED = 20_000
"""The leaf search starts from the beginning, so it does not take over after more states than this."""
MAX_RUNS_PER_REACTION = 0.75
"""The leaf search does not take over if the steps' own memo needs more runs per reaction than this."""

EARLY = 0.15
"""At this fraction of `MIN_LOCAL_STATES`, the leaf search takes over early if the model has a large set.

A set-valued field counts as large if it has had ``EARLY * MIN_LOCAL_STATES / 3`` different values.
"""
MAX_STATES_PER_LOCAL_STATE = 8
"""The leaf search takes over early only up to this ratio of global states to local states."""

MIN_BATCH_SECONDS = 0.05
"""Batches shrink as the deadline approaches, down to about this duration."""


def search(
    system: System,
    properties: Sequence[Property],
    limits: Limits = Limits(),
    on_progress: ProgressCallback = ignore_progress,
    until: str | None = None,
    *,
    symmetric: bool = False,
    workers: int = 1,
    store: StateStore | None = None,
) -> Result:
    """Explore every reachable state, or as many as the limits allow.

    If `until` names a witness, stop after the level that reaches it. `symmetric` enables symmetry reduction.
    If `store` holds a checkpoint, resume from it.
    """
    return Exploration(system, properties, limits, on_progress, until, symmetric, workers, store).run()


class Exploration(Expansion):
    """One breadth-first search with the compiled engine, which `run` carries out.

    See `search` for the arguments. With `keeps_rows`, all visited states remain available in `levels`.
    """

    baseline: "Baseline | None" = None
    """The stored search that this one is rebuilding, until it has caught up."""
    _large_sets: "list[Field] | None" = None
    leaves: "LeafSearch | None" = None
    """The leaf search, if it has taken over and produced the result."""

    def __init__(  # noqa: PLR0917  # mirrors `search`
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits,
        on_progress: ProgressCallback,
        until: str | None,
        symmetric: bool,  # noqa: FBT001  # private
        workers: int,
        store: StateStore | None = None,
    ) -> None:
        self.started = monotonic()
        is_local = store is None and not self.shares_ids
        self._source: Any = getattr(next(iter(system.initial_locals), None), "system_", None)
        """The system of objects, if this is a Python model."""
        is_plain = self._source is not None and batches_of(system.react) is not None
        self.may_use_leaves = is_local and is_plain and not symmetric
        self.symmetric = symmetric
        super().__init__(system, properties, store or StateStore(), workers, symmetric=symmetric)
        self.limits, self.on_progress, self.until = limits, on_progress, until
        # A store on disk manages its own memory: only the machine's capacity stops that search.
        self._spills = self.store.memory is not None and limits.memory is None
        self.budget = Budget(
            evolve(limits, memory=maxsize) if self._spills else limits,
            has_checkpoint=self.store.is_persistent,
        )
        self._rows_per_second = inf
        self.stop: Stop | None = None

    @with_large_stack
    def run(self) -> Result:  # noqa: C901  # one clause for each way in which a search ends
        """Search level by level until the frontier is empty, a property is violated or a limit is reached.

        Return the result, which is INCOMPLETE after Ctrl-C unless a violation was already found.
        """
        violation = None
        try:
            if self.budget.call(self._starts_with_many_local_states) and (result := self._search_by_leaves()):
                return result
            self.budget.call(partial(enumerate_initial_states, self.system, self.budget, self.on_progress))
            level, next_level, done = self.budget.call(self._resume if self.store.saved else self._begin)
        except LimitReached as error:
            return not_started(error.stop, ENGINE)
        except KeyboardInterrupt:
            return not_started(CTRL_C, ENGINE)
        try:
            if self.monitor.violated:
                violation = self.inspector.violation_of(self.system, ())
            while level.size and not violation and not self._should_stop(level, next_level, done):
                if self._has_many_local_states() and (result := self._search_by_leaves()):
                    return result
                self._advance(level, next_level, done)
                violation = self._violation(level, next_level)
                self.depth += bool(next_level.size)
                if self.keeps_rows:
                    self.levels.append(level)
                level, next_level, done = next_level, self._level(next_level.width), 0
            self._should_stop(level, next_level, done)
        except KeyboardInterrupt:
            self.stop = CTRL_C
            with suppress(*STOPPED):
                self._flush_pending(level, next_level)
            if violation is None and (self.monitor.violated or self.deadlocked_row is not None):
                violation = self._violation(level, next_level)
        except STOPPED as error:
            # The tables may be half updated, so no checkpoint is written: the previous one stays valid.
            self.stop = stop_reason(error)
            violation = violation or self._salvage(level, next_level)
        finally:
            self.pool.close()
        if self.baseline:
            self.baseline.check_properties()
        return self._result(violation)

    def _starts_with_many_local_states(self) -> bool:
        """Return whether the initial states alone have enough local states to use the leaf search."""
        if (
            not self.may_use_leaves
            or self.system.start_kind is None
            or self.limits.reached(MIN_LOCAL_STATES, 1)
        ):
            return False
        return bool(self._source.starts.are_combinations(MIN_LOCAL_STATES))

    def _has_many_local_states(self) -> bool:
        """Return whether the leaf search should take over, because few states share a local state."""
        count = len(self.tables.locals)
        is_early = self.may_use_leaves and self.states <= MAX_RESTARTED
        if is_early and self._large_sets is None and count >= EARLY * MIN_LOCAL_STATES:
            from seatrial.objects.leaves.large_sets import large_sets  # noqa: PLC0415  # rarely needed

            self._large_sets = large_sets(self.tables.locals, EARLY * MIN_LOCAL_STATES / 3)
            if self._large_sets and self.states <= MAX_STATES_PER_LOCAL_STATE * count:
                return True
        if not is_early or count < MIN_LOCAL_STATES * max(1, self.states / count) ** 2:
            return False
        path = self._source.reactions.fast_path()
        self.may_use_leaves = path is not None and path.runs <= MAX_RUNS_PER_REACTION * self.tables.reactions
        return self.may_use_leaves

    def _search_by_leaves(self) -> Result | None:
        """Search again from the start with `LeafSearch`. Return its result, or None if it gives up."""
        self.may_use_leaves = False
        from seatrial.checker.search.compiled.leaves.search import LeafSearch  # noqa: PLC0415  # rarely needed
        from seatrial.objects.leaves.columns import UnsupportedError  # noqa: PLC0415
        from seatrial.objects.leaves.large_sets import UnsuitableSetError  # noqa: PLC0415

        try:
            leaves = LeafSearch(
                self.system,
                self._source,
                self.tables.properties,
                large_sets=self._large_sets or (),
                limits=self.limits,
                budget=self.budget,
                on_progress=self.on_progress,
            )
            result = leaves.run(self.until, self.started)
        except UnsuitableSetError:
            self._large_sets = []
            return self._search_by_leaves()
        except UnsupportedError:
            return None
        self.leaves = leaves
        return result

    def _call_model(self, function: Callable[[], None]) -> None:
        self.budget.call(function)

    def _salvage(self, level: Level, next_level: Level) -> Violation | None:
        """Return the counterexample for a violation that was found before a limit interrupted its level.

        Return None if there was none, or if a brief extension of the deadline does not suffice to build it.
        """
        if self.monitor.violated or self.deadlocked_row is not None:
            with suppress(LimitReached), overtime():
                return Budget(self.limits).call(partial(self._violation, level, next_level))
        return None

    def _begin(self) -> tuple[Level, Level, int]:
        """Start a new search. Return the initial state's level, an empty next level, and 0 rows done."""
        first = self.system.initial()
        width = len(first.locals) + self._message_slots(max(INITIAL_WIDTH, len(first.messages)))
        level = self.store.level(width)
        block, offset, _ = level.span(level.reserve(1), 1)
        block[offset] = self.tables.row_of(first, width)
        self.store.begin(*self.tables.fingerprint_rows(block[offset : offset + 1]))
        self.monitor.check_initial(first)
        if self.system.kinds and self.system.kinds[0].prepare and not self.limits.reached(1, 0):
            self._tabulate_starts(block[offset, : len(first.locals)])
        return level, self._level(width), 0

    def _tabulate_starts(self, placeholder: Array) -> None:
        """Memoize the reactions that lead from the `placeholder` row to each of several initial states.

        The kernels would request them too, but would scan all initial states for each batch of requests, with
        Ctrl-C deferred.
        """

        def distinct_events(actions: range, part: int) -> Array:
            program = self.tables.program
            events = program.parts[program.actions[actions.start : actions.stop, FIRST] + part, PART_EVENT]
            return np.extract(np.diff(events, prepend=-1), events)

        def memoize(events: Array, part: int) -> None:
            self._memoize(np.stack([np.full(len(events), placeholder[part], np.int64), events], axis=1))

        memoize(distinct_events(range(1), 0), 0)
        starts = self.tables.starts
        for part in range(len(placeholder)):
            events = distinct_events(starts, part)
            for done in range(0, len(events), MAX_MISSES):
                self.on_progress(Progress(len(starts), 0, 0, len(starts) - done, monotonic() - self.started))
                memoize(events[done : done + MAX_MISSES], part)

    def _resume(self) -> tuple[Level, Level, int]:
        """Like `_begin`, but restored from the checkpoint."""
        from seatrial.checker.search.compiled.resume import resume  # noqa: PLC0415  # rarely needed

        restored, self.baseline = resume(self, self.digest)
        return restored or self._begin()

    def _compare_with_baseline(self, level: Level, next_level: Level, done: int) -> None:
        """Once a rebuild has caught up with the stored search, compare them and replace the checkpoint."""
        if self.baseline and not self.monitor.violated and self.baseline.is_reached(level, done):
            self._flush_pending(level, next_level)
            self.baseline.finish()
            self.baseline = None
            self._save_checkpoint(level, next_level, done)

    def digest(self) -> str:
        """Return a digest of the model's behaviour so far, which a resumed search must reproduce."""
        # Faults do not count as progress, so deadlock detection depends on which actions are faults.
        faults = self.tables.fault_actions_digest() if self.limits.deadlock else ""
        return self.tables.behaviour_digest() + faults + ("+rows" if self.keeps_rows else "")

    def _save_checkpoint(self, level: Level, next_level: Level, done: int) -> None:
        """Write a checkpoint, unless there is a violation: resuming from the previous one finds it again."""
        if not self.store.is_persistent or self.monitor.violated:
            return
        search = self._snapshot()
        progress: dict[str, Json] = {
            "transitions": self.transitions,
            "seconds": search["seconds"],
            "left": level.size - done,
            "levels": self._level_sizes(),
        }
        self.store.save_checkpoint([*self.levels, level, next_level], {**search, "done": done}, progress)

    def _level_sizes(self) -> list[Json]:
        """Return the number of states in each level so far."""
        return [1, *np.diff([*self.predecessors.starts[1:], self.store.states - 1]).tolist()]

    def _snapshot(self) -> dict[str, Json]:
        """Return the search state that a checkpoint needs besides the store; see `records.SearchRecord`."""
        hasher = self.tables.hasher
        return {
            "digest": self.digest(),
            "vocabulary": [] if hasher.aliases else sorted(hasher.vocabulary(self.system.initial_locals)),
            "counts": [self.transitions, self.depth, self.bounds_reached, self.orbits, self.deadlocked_row],
            "taken": self.action_counts().tolist(),
            "seconds": self.seconds_before + monotonic() - self.started,
            "witnesses": dict(self.monitor.witnesses),
            "asked": sorted(self.inspector.evaluated),
        }

    def _should_stop(self, level: Level, next_level: Level, done: int) -> bool:
        """Return whether the search must stop before this level, and set `stop` if so.

        It must at the depth limit, at the witness `until`, or if `stop` is already set. For the first two,
        and for an empty level, a final checkpoint is written.
        """
        if self.stop is None:
            self._compare_with_baseline(level, next_level, done)
            if self.until in self.monitor.witnesses:
                self.stop = Stop(StopReason.OTHER, f"{self.until} was reached")
            elif not self.monitor.violated:
                self.stop = Limits(depth=self.limits.depth).reached(0, self.depth)
            if self.stop or not level.size:
                self._save_checkpoint(level, next_level, done)
        return self.stop is not None

    def _advance(self, level: Level, next_level: Level, done: int) -> None:  # noqa: C901
        """Expand a level from row `done` on, stopping early if a limit is reached."""
        is_deduplicated, is_start = True, self.depth == 0 and self.system.start_kind is not None
        check_queued = partial(self.monitor.check_queued, self.pool.workers)
        for first, _, used in level.blocks(done):
            begin = max(0, done - first)
            while begin < used:
                self._compare_with_baseline(level, next_level, first + begin)
                should_stop = self._limit_reached(level.size - first - begin, next_level.size)
                should_save = should_stop or self.store.is_due
                if should_save or self.store.is_full:
                    self._flush_pending(level, next_level)
                if should_save:
                    self._save_checkpoint(level, next_level, first + begin)
                if should_stop:
                    return
                end, started = min(used, begin + self._batch_size()), clock.now()
                if self.baseline and self.baseline.depth == self.depth:
                    end = min(end, self.baseline.done - first)
                with defer_sigint():
                    self._expand(level, next_level, first, begin, end)
                    is_deduplicated = self.store.submit(self.pool, first)
                    if is_deduplicated:
                        self._build(level, next_level, first)
                    self._add_statistics(first)
                    if not is_start:
                        self._call_model(check_queued)
                if is_start:  # one batch has all initial states, which may be too many to keep Ctrl-C waiting
                    self._call_model(check_queued)
                elapsed = clock.now() - started
                self._rows_per_second = (end - begin) / elapsed if elapsed > 0 else inf
                begin = end
            # A step violation is detected in the batch that first takes it, so earlier rows can be freed.
            if is_deduplicated and not self.monitor.bad_steps and not self.keeps_rows:
                level.free(first)
        self._flush_pending(level, next_level)

    def _batch_size(self) -> int:
        """Return how many rows to expand next, so that a batch does not overshoot any limit by much."""
        in_time = self._rows_per_second * max(MIN_BATCH_SECONDS, self.budget.seconds_left / 2)
        cells = min(MAX_BATCH_CELLS, self.budget.memory // 64)  # at 4 bytes each, a sixteenth of the limit
        in_memory = cells // (self.branching * (len(self.system.processes) + INITIAL_WIDTH))
        rows = max(1, int(min(ROWS * len(self.pool.workers), in_time, in_memory)))
        if memory := self.limits.memory or self.store.memory:
            rows = min(rows, max(MIN_ROWS, memory // BYTES_PER_STEP // self.branching))
        if self.limits.states is not None:
            rows = min(rows, max(1, (self.limits.states - self.states) // self.branching))
        return rows

    def _limit_reached(self, frontier: int, next_level_size: int) -> bool:
        """Report progress, and return whether a limit forbids another batch. `stop` is set to that limit."""
        seconds, states = monotonic() - self.started, self.states
        self.on_progress(Progress(states, self.transitions, self.depth, frontier, seconds))
        growth = self.store.visited.bytes_for(min(frontier, self._batch_size()) * self.branching)
        self.stop = self.budget.reached(states, self.depth, 0 if self._spills else growth)
        if self.stop is None and next_level_size >= MAX_LEVEL_SIZE:
            self.stop = Stop(
                StopReason.OTHER, f"the engine's own limit of {MAX_LEVEL_SIZE:,} states in one level"
            )
        return self.stop is not None

    def _violation(self, level: Level, next_level: Level) -> Violation | None:
        """Return the first violation in a level, confirmed by replaying it on the model, or None."""
        if self.deadlocked_row is not None and self.limits.deadlock:
            self.monitor.violated.add(DEADLOCK)
            return Violation(
                DEADLOCK, "no action is enabled", self._actions(self._path(self.depth, self.deadlocked_row))
            )
        step = self._first_violation(level, next_level)
        if step is None:
            return None
        source, index = step
        path = [*self._path(self.depth, source), index]
        return self.inspector.violation_of(self.system, self._actions(path))

    def _first_violation(self, level: Level, next_level: Level) -> Step | None:
        return self.monitor.first_violation(level, next_level, partial(self.predecessors.of, self.depth + 1))

    def _path(self, depth: int, index: int) -> list[int]:
        """Return the action indices that lead from the initial state to state `index` at `depth`."""
        return self.predecessors.path(depth, index)

    def _actions(self, indices: Sequence[int]) -> tuple[Action, ...]:
        """Convert a path of action indices to actions by replaying it."""
        state, actions = self.system.initial(), []
        for index in indices:
            action, state = take(self.system, state, index)
            actions.append(action)
        return tuple(actions)

    def _result(self, violation: Violation | None) -> Result:
        verdict = verdict_of(violation, self.stop)
        unreduced_states = None
        # If the initial state is symmetric, every renaming of a reachable state is reachable.
        if verdict is Verdict.HOLDS and self.symmetric and self.tables.is_symmetric(self.system.initial()):
            unreduced_states = self.orbits
        return Result(
            verdict=verdict,
            engine=ENGINE,
            states=self.states,
            transitions=self.transitions,
            depth=self.depth,
            seconds=self.seconds_before + monotonic() - self.started,
            violation=violation,
            violated=tuple(sorted(self.monitor.violated)),
            bounds_reached=self.tables.bounds_in(self.bounds_reached),
            witnesses=self.monitor.witnesses,
            stop=self.stop,
            workers=self.pool.threads,
            unreduced_states=unreduced_states,
            collision_probability=collision_probability(
                self.states, self.transitions, self.monitor.combinations
            ),
            taken=self._taken_kinds(),
            evaluated=frozenset(self.inspector.evaluated),
        )

    def _taken_kinds(self) -> Counter[str]:
        """Return how many steps were taken of each kind of action."""
        kinds = Counter[str]()
        for action, count in zip(self.tables.actions, self.action_counts().tolist(), strict=True):
            kinds[action.kind] += count
        return kinds
