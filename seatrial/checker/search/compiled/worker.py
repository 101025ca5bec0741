"""Workers: each takes its share of a batch through the kernels; threads work at once.

The kernels give the interpreter's lock away, so that threads run at once. A batch goes through three
phases, with a wait for all between them: each worker *expands* its rows; for each share of the buckets
of the visited set, the fingerprints that belong there are *admitted*, whoever found them; each worker
*builds* the rows of the new states that it found.
"""

from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from time import perf_counter
from typing import Any, TypeVar

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, Found, KeySet, Visited, resized
from seatrial.checker.search.compiled.kernels.expand import (
    COUNTERS,
    FOUND,
    LEFT,
    MISSED,
    STUCK,
    TOO_WIDE,
    Share,
)
from seatrial.checker.search.compiled.kernels.processor import LINE
from seatrial.checker.search.compiled.kernels.program import BUCKETS, MOST_PARTS, Program
from seatrial.checker.search.compiled.kernels.settle import Steps
from seatrial.checker.search.compiled.store.levels import Level

T = TypeVar("T")

ROWS = 1 << 16
"""Rows that a worker takes at a time, if their block has so many: between them, Python is at work."""

MISSING_ROOM = 1 << 14

KEYS_AT_ONCE = 1 << 10
"""For so many new keys there is room in a set, beyond those of one row, when a kernel begins."""

RECENT = 4
"""So many fingerprints of each bucket are remembered, in the processor's cache, as found a moment ago."""


class Worker:
    """The buffers of one worker, and what it met that the properties are to be held against."""

    def __init__(self, processes: int, views: int) -> None:
        self.counters: Array = np.zeros(COUNTERS + LINE, np.int64)  # no line is shared with another's
        self.missing: Array = np.zeros((MISSING_ROOM, 2), np.int64)
        self.watched, self.pairs, self.alls = KeySet(), KeySet(), KeySet(across=1 + processes)
        self._processes, self._views = processes, views
        self.recent: Array = np.zeros((BUCKETS, RECENT), np.uint64)
        self.taken: Array = np.zeros(0, np.int64)
        """How often each action was taken in the batch."""
        self.visits: Array = np.zeros(0, np.int64)
        """In how many rows of the share there is each local state."""
        self.which: Array = np.empty(0, np.int64)
        self.steps = Steps(*(np.empty(0, kind) for kind in (np.uint64, np.uint16, np.int64, np.int32)))
        self.fresh: Array = np.empty(0, np.bool_)
        """Which of the steps lead to new states."""
        self.forbidden: Array = np.empty((0, 2), np.int64)
        self._share = slice(0)
        self._make_room_for(ROWS)

    def _make_room_for(self, steps: int) -> None:
        """Let the buffers hold so many steps; what is in them is kept."""
        self.steps = Steps(*(resized(one, (steps,)) for one in self.steps))
        if len(self.forbidden):
            self.notice_forbidden()

    def notice_forbidden(self) -> None:
        """Let the worker write down every step, and what only a bound forbids."""
        self.forbidden = resized(self.forbidden, (len(self.steps.keys), 2))

    @property
    def found(self) -> int:
        return int(self.counters[FOUND])

    def begin(self, begin: int, end: int) -> None:
        """Take a share of a batch: the rows from `begin` to `end` of a block."""
        self._share, self.which = slice(begin, end), np.arange(begin, end)
        self.taken[:], self.visits[:], self.counters[:] = 0, 0, 0
        self.counters[LEFT], self.counters[STUCK] = end - begin, -1

    @property
    def is_at_first(self) -> bool:
        """Return whether no row of the share is expanded."""
        return bool(self.counters[LEFT] == len(self.which))

    @property
    def is_done(self) -> bool:
        """Return whether all rows of the share are expanded."""
        return not self.counters[LEFT]

    def expand(self, program: Program, rows: Array) -> None:
        """Take every action of the rows that are left; those that lack something are left again."""
        if self.is_done:
            return
        self.watched.make_room(KEYS_AT_ONCE + MOST_PARTS)
        self.taken = resized(self.taken, (len(program.actions),))
        early, is_first = self.found, self.is_at_first
        left, done = int(self.counters[LEFT]), 0
        self.counters[[LEFT, MISSED, TOO_WIDE]] = 0
        while True:
            share = Share(self.which, self.missing, self.forbidden, self.counters)
            done = kernels.expand(program, rows, share, done, left, self.steps, self.watched.arrays)
            if done == left:
                break
            self._make_room_for(2 * len(self.steps.keys))
        if not is_first:
            # These are not sifted: a step that was found before one of them may belong behind it.
            late = Steps(*(one[early : self.found].copy() for one in self.steps))
            kernels.interleave(self.steps, early, late, self.taken)
        elif not len(self.forbidden):  # a graph needs every step, and no counts
            self.counters[FOUND] = kernels.sift(self.steps, self.found, self.recent, self.taken)
            self.visits = np.zeros(len(program.dense), np.int64)
            kernels.tally(rows[self._share], self._processes, self.visits)

    def offered(self) -> Found:
        """Return what was found, for the visited set to mark what is new."""
        self.fresh = np.zeros(self.found, np.bool_)
        return self.steps.prints[: self.found], self.steps.buckets[: self.found], self.fresh

    def take(self, program: Program, rows: Array, keys: Array) -> None:
        """Choose steps that were found earlier, by their keys among the rows of a block."""
        while len(keys) > len(self.steps.keys):
            self._make_room_for(2 * len(self.steps.keys))
        self.steps.keys[: len(keys)] = keys
        self.fresh = np.ones(len(keys), np.bool_)
        kernels.actions_of(program, rows, self.steps.keys, len(keys), self.steps.aids)

    def build(
        self, program: Program, rows: Array, first: int, level: Level, into: int
    ) -> tuple[Array, Array]:
        """Write the rows of the new states into a level, from the row `into` on; return where each came from.

        `first` is the number of the state of the first of the rows that were expanded.
        """
        chosen = np.flatnonzero(self.fresh)
        done, new = 0, len(chosen)
        parents, ordinals = np.empty(new, np.uint32), np.empty(new, np.uint16)
        while done < new:
            block, at, count = level.stretch(into + done, new - done)
            self.pairs.make_room(KEYS_AT_ONCE + 2 * MOST_PARTS * self._processes)
            self.alls.make_room(KEYS_AT_ONCE + self._views)
            done += kernels.build(
                program, rows, self.steps, chosen[done : done + count], block[at:],
                parents[done:], ordinals[done:], first, self.pairs.arrays, self.alls.arrays,
            )  # fmt: skip
        return parents, ordinals


class Crew:
    """The workers, each with a thread of its own; the last has the one that the search runs in."""

    def __init__(self, threads: int, processes: int, views: int) -> None:
        self.workers = [Worker(processes, views) for _ in range(threads)]
        self._helpers = [ThreadPoolExecutor(1) for _ in range(threads - 1)]
        self._speeds: Array = np.full(threads, 1 / threads)
        """Which part of the work each gets: processors differ, and others may use one, too."""

    @property
    def threads(self) -> int:
        return len(self.workers)

    def at_once(self, do: Callable[..., T], *of_each: Iterable[Any]) -> list[T]:
        """Return what a function returns for the first, second… of some things, one for each worker."""
        *others, mine = zip(*of_each, strict=True)
        waiting = [helper.submit(do, *one) for helper, one in zip(self._helpers, others, strict=True)]
        last = do(*mine)
        return [*(one.result() for one in waiting), last]

    def map(self, do: Callable[[Any], T], things: Sequence[Any]) -> list[T]:
        """Return what a function returns for each of any number of things."""
        done = self.at_once(lambda share: [*map(do, things[slice(*share)])], self.shares(0, len(things)))
        return [one for some in done for one in some]

    def shares(self, begin: int, end: int) -> list[tuple[int, int]]:
        """Cut a range into one for each worker, such that they are done at the same time."""
        cuts = begin + (np.cumsum(self._speeds[:-1]) * (end - begin)).astype(np.int64)
        return [*pairwise([begin, *cuts.tolist(), end])]

    def expand(self, program: Program, rows: Array) -> None:
        """Let each worker expand the rows that it has left."""
        left, began = np.array([worker.counters[LEFT] for worker in self.workers]), perf_counter()

        def expand(worker: Worker) -> float:
            worker.expand(program, rows)
            return perf_counter() - began

        is_whole = all(worker.is_at_first for worker in self.workers)
        speeds = left / self.at_once(expand, self.workers)
        if is_whole and left.sum() >= ROWS // 2:
            # A little is shared out evenly: who got nothing could not show that it is fast again.
            self._speeds = 0.6 * self._speeds + 0.38 * speeds / speeds.sum() + 0.02 / self.threads

    def admit(self, visited: Visited) -> None:
        """Put what the workers found into the visited set, and mark what is new as `fresh`."""
        visited.admit([worker.offered() for worker in self.workers], self.shares(0, BUCKETS), self.at_once)

    def close(self) -> None:
        """Let the threads go."""
        for helper in self._helpers:
            helper.shutdown()
