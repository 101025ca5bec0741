"""From one level towards the next: rows are expanded, and those of new states built."""

from collections.abc import Callable, Sequence
from functools import partial

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, resized
from seatrial.checker.search.compiled.kernels.expand import (
    BOUNDS,
    MISSED,
    ORBITS,
    STUCK,
    TOO_WIDE,
)
from seatrial.checker.search.compiled.kernels.settle import Steps
from seatrial.checker.search.compiled.limits import check_width
from seatrial.checker.search.compiled.store.levels import CHUNK, Level
from seatrial.checker.search.compiled.store.memory import Store
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.watch import Watch
from seatrial.checker.search.compiled.worker import Crew, Worker
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.resources import held_back
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Property
from seatrial.core.system import Action, ActionKind, System

STEPS_A_ROW = 8
"""How much a row leads to, at first: so that a search stops soon after a limit on states."""


class Expansion:
    """The tables of a system, the workers, the store, and the sum of what they met."""

    def __init__(
        self, system: System, properties: Sequence[Property], store: Store, workers: int, *, symmetric: bool
    ) -> None:
        self.system, self.store = system, store
        self._properties, self._renamings = properties, renamings(system, symmetric=symmetric)
        self.reset()
        self.crew = Crew(workers, len(system.processes), len(self.tables.views))
        self.transitions, self.bounds, self.orbits = 0, 0, 0
        self.taken: Array = np.zeros(0, np.int64)
        self.visits: Array = np.zeros(0, np.int64)
        """In how many of the states that were expanded there is each local state."""
        self.steps_a_row = STEPS_A_ROW
        self.stuck: int | None = None

    def reset(self) -> None:
        """Start with empty tables, before any row is expanded."""
        self.origins = self.store.origins
        self.inspector = Inspector(self._properties, refuses=True)
        self.tables = Tables(self.system, self._properties, self._renamings)
        self.watch = Watch(self.tables, self.inspector)
        self.store.attach(self.tables, self.watch)

    def _call_model(self, function: Callable[[], None]) -> None:
        """Call a function that runs the model or its properties. A search overrides this to limit it."""
        function()

    def _level(self, width: int) -> Level:
        """Return the level that is to be found next."""
        self.origins.begin_level()
        return self.store.level(width)

    def _expand(self, level: Level, after: Level, first: int, begin: int, end: int) -> None:
        """Take every action of the rows from `begin` to `end` of the block that begins with row `first`."""
        workers = self.crew.workers
        for worker, share in zip(workers, self.crew.shares(begin, end), strict=True):
            worker.begin(*share)
        while not all(worker.is_done for worker in workers):
            self._take_steps(level, after, first)
        # Not what is left of them after sifting: that depends on the shares, and so on the clock.
        steps = sum(int(worker.taken.sum()) for worker in workers)
        self.steps_a_row = max(self.steps_a_row, steps // (end - begin))

    def _count(self, first: int) -> None:
        """Add up what the workers met in a batch of the block that begins with row `first`."""
        self.taken = resized(self.taken, (len(self.tables.actions),))
        self.visits = resized(self.visits, (len(self.tables.locals),))
        rests = np.bitwise_count(self.tables.rests()).sum(axis=1, dtype=np.int64)
        for worker in self.crew.workers:
            taken, visits = worker.taken[: len(self.taken)], worker.visits[: len(self.visits)]
            self.taken[: len(taken)] += taken
            self.visits[: len(visits)] += visits
            self.transitions += int(taken.sum() + rests[: len(visits)] @ visits)
            self.bounds |= int(worker.counters[BOUNDS])
            self.orbits += int(worker.counters[ORBITS])
            if worker.counters[STUCK] >= 0 and self.stuck is None:
                self.stuck = first + int(worker.counters[STUCK])

    def counted(self) -> Array:
        """Return how often each action was taken, those included that change nothing."""
        rests = self.tables.rests()[: len(self.visits)].view(np.uint8)
        counted = resized(self.taken, (len(self.tables.actions),))
        some = self.visits @ np.unpackbits(rests, axis=1, bitorder="little")
        counted[: len(some)] += some[: len(counted)]
        return counted

    def _take_steps(self, level: Level, after: Level, first: int) -> None:
        """Let the workers expand until they are done or lack something, and fill in what they lack."""
        self.crew.expand(self.tables.program, level.block(first))
        missing = [worker.missing[: worker.counters[MISSED]] for worker in self.crew.workers]
        if any(map(len, missing)):
            self._call_model(partial(self._learn, np.concatenate(missing)))
        widest = max(int(worker.counters[TOO_WIDE]) for worker in self.crew.workers)
        if widest:
            room = self._room_for(widest + 2)
            for one in (level, after):
                one.widen(len(self.system.processes) + room, self.crew.map)

    def _room_for(self, messages: int) -> int:
        """Return for how many messages a row gets room: for so many, if the network has it."""
        capacity = self.system.network.capacity
        room = messages if capacity is None else min(messages, max(1, capacity))
        check_width(self.system, room)
        return room

    def _learn(self, missing: Array) -> None:
        """Ask the model for reactions that are missing: pairs of a local state and an event."""
        self.store.asked(self.tables.fill(missing))

    def _settle(self, level: Level, after: Level) -> None:
        """Build what is new of all that was offered and is not built."""
        with held_back():
            self.build(level, after, self.store.settle())

    def build(self, level: Level, after: Level, keys: Array) -> None:
        """Build the rows that steps lead to, by their keys in a level: row << 16 | place, ascending."""
        done, workers = 0, self.crew.workers
        while done < len(keys):
            first = (int(keys[done]) >> 16) // CHUNK * CHUNK
            upto = int(np.searchsorted(keys, np.uint64(first + CHUNK << 16)))
            steps = keys[done:upto].view(np.int64) - (first << 16)
            for worker, share in zip(workers, np.array_split(steps, len(workers)), strict=True):
                worker.take(self.tables.program, level.block(first), share)
            self._build(level, after, first)
            done = upto
        self._call_model(partial(self.watch.look, workers))

    def _build(self, level: Level, after: Level, first: int) -> None:
        """Build the rows of what the workers chose: each worker's behind those of the one before it."""
        program, rows = self.tables.program, level.block(first)
        size = after.size

        def build(worker: Worker, at: int) -> tuple[Array, Array]:
            return worker.build(program, rows, first, after, at)

        try:
            into = [after.reserve(int(np.count_nonzero(worker.fresh))) for worker in self.crew.workers]
            built = self.crew.at_once(build, self.crew.workers, into)
        except MemoryError:
            after.size = size  # the reserved rows are uninitialized
            raise
        for parents, ordinals in built:
            self.origins.append(parents, ordinals)
        after.put_away()


def compile_others() -> None:
    """Compile what most searches need after `expand`, which takes longer: call it, with next to nothing."""
    one = ProcessId("one")
    kind = ActionKind("go", "it goes on", (Action("go", ((one, "go"),)),))
    system = System((one,), (0,), lambda *_: Outcome(1), (kind,))
    tables, worker, level = Tables(system, (), renamings(system, symmetric=False)), Worker(1, 0), Level(1)
    rows = tables.row_of(system.initial(), 1)[None]
    kernels.sift(worker.steps, 0, worker.recent, worker.taken)
    kernels.tally(rows, 0, worker.visits)
    tables.fill(np.zeros((1, 2), np.int64))
    worker.fresh = np.ones(1, np.bool_)  # the first action of the first row
    worker.build(tables.program, rows, 0, level, level.reserve(1))
    kernels.interleave(worker.steps, 0, Steps(*(array[:0] for array in worker.steps)), worker.taken)
    kernels.rehash(worker.recent, worker.recent, 0, 0)
