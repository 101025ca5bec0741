"""Compute the next breadth-first level: generate successors, then build the rows of the new states."""

from collections.abc import Callable, Sequence
from functools import partial

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, resized
from seatrial.checker.search.compiled.kernels.deduplicate import StepBuffer
from seatrial.checker.search.compiled.kernels.expand import (
    BOUNDS,
    DEADLOCKED,
    MISSED,
    ORBITS,
    TOO_MANY,
    TOO_WIDE,
)
from seatrial.checker.search.compiled.kernels.program import ORDINAL_BITS
from seatrial.checker.search.compiled.levels import CHUNK, Level
from seatrial.checker.search.compiled.limits import check_candidates, check_width
from seatrial.checker.search.compiled.monitor import PropertyMonitor
from seatrial.checker.search.compiled.store.memory import StateStore
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.worker import Worker, WorkerPool
from seatrial.checker.search.inspection import Inspector
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Property
from seatrial.core.system import Action, ActionKind, System
from seatrial.support.resources import defer_sigint

STEPS_PER_ROW = 8
"""Initial estimate of steps per state. It sizes batches so that a state limit is not overshot by much."""


class Expansion:
    """Computes the successors of a breadth-first level, for both local and distributed searches.

    It owns the tables, the worker threads, the state store and the statistics. A subclass supplies the loop
    over levels, for a local search or for a node of a distributed one.
    """

    keeps_rows = False
    """Whether expanded levels stay in `levels`, as the state graph for liveness requires."""
    shares_ids = False
    """Whether this is part of a cluster, whose processes must all number local states and events alike."""

    def __init__(
        self,
        system: System,
        properties: Sequence[Property],
        store: StateStore,
        workers: int,
        *,
        symmetric: bool,
    ) -> None:
        self.system = system
        self.store = store
        self._properties, self._renamings = properties, renamings(system, symmetric=symmetric)
        self.reset()
        self.pool = WorkerPool(workers, len(system.processes), len(self.tables.views))
        self.transitions, self.bounds_reached, self.orbits = 0, 0, 0
        """Transitions taken, the mask of bounds reached, and the state count without symmetry reduction."""
        self.taken: Array = np.zeros(0, np.int64)
        """How often each action was taken, excluding known self-loops."""
        self.visits: Array = np.zeros(0, np.int64)
        """For each local state, the number of expanded states that contain it."""
        self.levels: list[Level] = []
        self.depth = 0
        self.seconds_before = 0.0
        self.branching = STEPS_PER_ROW
        self.deadlocked_row: int | None = None
        """The index in its level of the first deadlocked state."""

    @property
    def states(self) -> int:
        """The number of visited states."""
        return self.store.states

    def reset(self) -> None:
        """Replace the tables and the property monitor with empty ones, before any row is expanded."""
        self.predecessors = self.store.predecessors
        self.inspector = Inspector(self._properties, raise_model_errors=True, has_messages=False)
        # Checkpoints and the nodes of a cluster exchange ids, which depend on the order of the parts.
        reorders = not (self.store.is_persistent or self.shares_ids)
        self.tables = Tables(self.system, self._properties, self._renamings, reorders=reorders)
        self.monitor = PropertyMonitor(self.tables, self.inspector)
        self.store.attach(self.tables, self.monitor)

    def _call_model(self, function: Callable[[], None]) -> None:
        """Call a function that runs the model or its properties. A search overrides this to limit it."""
        function()

    def _level(self, width: int) -> Level:
        """Begin the next level in the predecessor log, and return an empty `Level` of this width."""
        self.predecessors.begin_level()
        return self.store.level(width)

    def _expand(self, level: Level, next_level: Level, first: int, begin: int, end: int) -> None:
        """Generate the steps from rows `begin` to `end` of the block that starts at row `first` of `level`.

        The steps stay in the workers' buffers, and no successor is built yet. `next_level` is changed only if
        the rows of both levels must be widened.
        """
        workers = self.pool.workers
        for worker, portion in zip(workers, self.pool.split_range(begin, end), strict=True):
            worker.begin(*portion)
        while not all(worker.is_done for worker in workers):
            self._take_steps(level, next_level, first)
        if self.inspector.has_transitions:
            self._call_model(partial(self._check_transitions, level.block(first), begin, end))
        # Count steps before deduplication, whose result depends on the partition and hence on timing.
        steps = sum(int(worker.taken.sum()) for worker in workers)
        if self.store.states > 1 or not self.tables.starts:  # initial states say nothing about later steps
            self.branching = max(self.branching, steps // (end - begin))

    def _check_transitions(self, rows: Array, begin: int, end: int) -> None:
        """Evaluate the `Shape.TRANSITION` properties on every step from rows `begin` to `end` of a block.

        The rows are expanded a second time, because the search itself builds only the successors that are
        new.
        """
        processes = len(self.system.processes)
        worker = Worker(processes, len(self.tables.views))
        worker.record_all_steps()
        worker.expand_again(self.tables.program, rows, begin, end)
        worker.fresh = np.ones(worker.found, np.bool_)
        targets = Level(rows.shape[1])
        sources, _ = worker.build(self.tables.program, rows, 0, targets, targets.reserve(worker.found))
        for first, block, used in targets.blocks():
            before = rows[sources[first : first + used], :processes]
            self.monitor.check_transitions(np.hstack([before, block[:used, :processes]]))

    def _add_statistics(self, first: int) -> None:
        """Accumulate the workers' statistics for a batch in the block that starts at row `first`."""
        self.taken = resized(self.taken, (len(self.tables.actions),))
        self.visits = resized(self.visits, (len(self.tables.locals),))
        self_loops = np.bitwise_count(self.tables.self_loops()).sum(axis=1, dtype=np.int64)
        for worker in self.pool.workers:
            taken, visits = worker.taken[: len(self.taken)], worker.visits[: len(self.visits)]
            self.taken[: len(taken)] += taken
            self.visits[: len(visits)] += visits
            self.transitions += int(taken.sum() + self_loops[: len(visits)] @ visits)
            self.bounds_reached |= int(worker.counters[BOUNDS])
            self.orbits += int(worker.counters[ORBITS])
            if worker.counters[DEADLOCKED] >= 0 and self.deadlocked_row is None:
                self.deadlocked_row = first + int(worker.counters[DEADLOCKED])

    def action_counts(self) -> Array:
        """Return the number of transitions for each action id, including self-loops."""
        self_loops = self.tables.self_loops()[: len(self.visits)].view(np.uint8)
        counts = resized(self.taken, (len(self.tables.actions),))
        loop_counts = self.visits @ np.unpackbits(self_loops, axis=1, bitorder="little")
        counts[: len(loop_counts)] += loop_counts[: len(counts)]
        return counts

    def _take_steps(self, level: Level, next_level: Level, first: int) -> None:
        """Run the workers once, then fill table misses and widen the rows as needed."""
        self.pool.expand(self.tables.program, level.block(first))
        missing = [worker.missing[: worker.counters[MISSED]] for worker in self.pool.workers]
        if any(map(len, missing)):
            self._call_model(partial(self._memoize, np.concatenate(missing)))
        check_candidates(max(int(worker.counters[TOO_MANY]) for worker in self.pool.workers))
        widest = max(int(worker.counters[TOO_WIDE]) for worker in self.pool.workers)
        if widest:
            slots = self._message_slots(widest + 2)
            for narrow in (level, next_level):
                narrow.widen(len(self.system.processes) + slots, self.pool.map)

    def _message_slots(self, messages: int) -> int:
        """Return the number of message slots to allocate per row, capped by the network's capacity."""
        capacity = self.system.network.capacity
        slots = messages if capacity is None else min(messages, max(1, capacity))
        check_width(self.system, slots)
        return slots

    def _memoize(self, missing: Array) -> None:
        """Call the model for each (local state id, event id) row of `missing`, and store the reactions."""
        self.store.record_queries(self.tables.fill(missing))

    def _flush_pending(self, level: Level, next_level: Level) -> None:
        """Finish any deduplication that the store has deferred, and add the new states to `next_level`."""
        with defer_sigint():
            self.build(level, next_level, self.store.deduplicate())

    def build(self, level: Level, next_level: Level, keys: Array) -> None:
        """Append the target states of some steps from `level` to `next_level`, and check the properties.

        `keys` are the step keys, in ascending order; see `kernels.program.ORDINAL_BITS`.
        """
        done, workers = 0, self.pool.workers
        while done < len(keys):
            first = (int(keys[done]) >> ORDINAL_BITS) // CHUNK * CHUNK
            end = int(np.searchsorted(keys, np.uint64((first + CHUNK) << ORDINAL_BITS)))
            steps = keys[done:end].view(np.int64) - (first << ORDINAL_BITS)
            for worker, portion in zip(workers, np.array_split(steps, len(workers)), strict=True):
                worker.select_steps(self.tables.program, level.block(first), portion)
            self._build(level, next_level, first)
            done = end
        self._call_model(partial(self.monitor.check_queued, workers))

    def _build(self, level: Level, next_level: Level, first: int) -> None:
        """Append the targets of the workers' `fresh` steps to `next_level`, and record their predecessors.

        The steps start in the block at row `first` of `level`.
        """
        program, rows = self.tables.program, level.block(first)
        size = next_level.size

        def build(worker: Worker, offset: int) -> tuple[Array, Array]:
            return worker.build(program, rows, first, next_level, offset)

        try:
            offsets = [
                next_level.reserve(int(np.count_nonzero(worker.fresh))) for worker in self.pool.workers
            ]
            built = self.pool.parallel_map(build, self.pool.workers, offsets)
        except MemoryError:
            next_level.size = size  # the reserved rows are uninitialized
            raise
        for parents, ordinals in built:
            self.predecessors.append(parents, ordinals)
        next_level.spill()


def compile_others() -> None:
    """Compile the common kernels other than `expand`, by calling them on trivial input."""
    process = ProcessId("process")
    kind = ActionKind("tick", "tick", (Action("tick", ((process, "tick"),)),))
    system = System((process,), (0,), lambda *_: Outcome(1), (kind,))
    tables, worker, level = Tables(system, (), renamings(system, symmetric=False)), Worker(1, 0), Level(1)
    rows = tables.row_of(system.initial(), 1)[None]
    kernels.drop_recent(worker.steps, 0, worker.recent, worker.taken)
    kernels.count_locals(rows, 0, worker.visits)
    tables.fill(np.zeros((1, 2), np.int64))
    worker.fresh = np.ones(1, np.bool_)  # the first action of the first row
    worker.build(tables.program, rows, 0, level, level.reserve(1))
    kernels.interleave(worker.steps, 0, StepBuffer(*(array[:0] for array in worker.steps)), worker.taken)
    kernels.rehash(worker.recent, worker.recent, 0, 0)
