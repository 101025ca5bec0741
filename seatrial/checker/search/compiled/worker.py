"""Worker threads that run the kernels in parallel, which is possible because kernels release the GIL.

A batch has three phases, separated by barriers. Each worker expands its range of rows. Then each inserts the
fingerprints of all workers into its own range of the visited set's buckets. Finally, each builds the rows of
the new states that it found.
"""

from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from time import perf_counter
from typing import Any, TypeVar

import numpy as np

from seatrial.checker.jit.primitives import WORDS_PER_LINE
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, FingerprintBatch, KeySet, Visited, resized
from seatrial.checker.search.compiled.kernels.deduplicate import StepBuffer
from seatrial.checker.search.compiled.kernels.expand import (
    COUNTERS,
    DEADLOCKED,
    FOUND,
    MISSED,
    REMAINING,
    TOO_WIDE,
    WorkItem,
)
from seatrial.checker.search.compiled.kernels.program import BUCKETS, MAX_PARTS, Program
from seatrial.checker.search.compiled.levels import Level

T = TypeVar("T")

ROWS = 1 << 16
"""The maximum number of rows per worker in a batch. Large batches amortize the Python overhead."""

MAX_MISSES = 1 << 14
"""The maximum number of missing reactions that a worker reports in one pass."""

SPARE_KEYS = 1 << 10
"""Spare capacity in each `KeySet` before a kernel call, in addition to one row's worst case."""

RECENT = 4
"""Entries per bucket in the cache of recent fingerprints, which should fit in the CPU cache."""


class Worker:
    """One thread's buffers, including its queues of property arguments."""

    def __init__(self, processes: int, views: int) -> None:
        self.counters: Array = np.zeros(COUNTERS + WORDS_PER_LINE, np.int64)  # padded against false sharing
        self.missing: Array = np.zeros((MAX_MISSES, 2), np.int64)
        self.watched, self.pairs, self.combinations = KeySet(), KeySet(), KeySet(columns=1 + processes)
        """The queued arguments of step, pairwise and global properties."""
        self._processes, self._views = processes, views
        self.recent: Array = np.zeros((BUCKETS, RECENT), np.uint64)
        self.taken: Array = np.zeros(0, np.int64)
        """How often each action was taken in the batch."""
        self.visits: Array = np.zeros(0, np.int64)
        """For each local state, the number of this worker's rows that contain it."""
        self.remaining: Array = np.empty(0, np.int64)
        self.steps = StepBuffer(*(np.empty(0, kind) for kind in (np.uint64, np.uint16, np.int64, np.int32)))
        self.fresh: Array = np.empty(0, np.bool_)
        """Which of the steps lead to new states."""
        self.pruned: Array = np.empty((0, 2), np.int64)
        self._span = slice(0)
        self._grow_buffers(ROWS)

    def _grow_buffers(self, steps: int) -> None:
        """Grow the step buffers, preserving their contents."""
        self.steps = StepBuffer(*(resized(array, (steps,)) for array in self.steps))
        if len(self.pruned):
            self.record_all_steps()

    def record_all_steps(self) -> None:
        """Record every step from now on, including duplicates and steps pruned by a bound."""
        self.pruned = resized(self.pruned, (len(self.steps.keys), 2))

    @property
    def found(self) -> int:
        return int(self.counters[FOUND])

    def begin(self, begin: int, end: int) -> None:
        """Reset the counters, and make rows `begin` to `end` of a block this worker's rows to expand."""
        self._span, self.remaining = slice(begin, end), np.arange(begin, end)
        self.taken[:], self.visits[:], self.counters[:] = 0, 0, 0
        self.counters[REMAINING], self.counters[DEADLOCKED] = end - begin, -1

    @property
    def is_unstarted(self) -> bool:
        """Whether none of this worker's rows has been expanded."""
        return bool(self.counters[REMAINING] == len(self.remaining))

    @property
    def is_done(self) -> bool:
        """Whether all of this worker's rows have been expanded."""
        return not self.counters[REMAINING]

    def expand(self, program: Program, rows: Array) -> None:
        """Append the steps from this worker's remaining rows to `steps`.

        A row that needs a missing reaction or more space remains, and the caller must call this again.
        """
        if self.is_done:
            return
        self.watched.reserve(SPARE_KEYS + MAX_PARTS)
        self.taken = resized(self.taken, (len(program.actions),))
        early, is_first = self.found, self.is_unstarted
        to_expand, done = int(self.counters[REMAINING]), 0
        self.counters[[REMAINING, MISSED, TOO_WIDE]] = 0
        while True:
            work = WorkItem(self.remaining, self.missing, self.pruned, self.counters)
            done = kernels.expand(program, rows, work, done, to_expand, self.steps, self.watched.arrays)
            if done == to_expand:
                break
            self._grow_buffers(2 * len(self.steps.keys))
        if not is_first:
            # Retried steps bypass the cache: one may precede, in key order, a duplicate found earlier.
            late = StepBuffer(*(array[early : self.found].copy() for array in self.steps))
            kernels.interleave(self.steps, early, late, self.taken)
        elif not len(self.pruned):  # a graph needs every step, and no counts
            self.counters[FOUND] = kernels.drop_recent(self.steps, self.found, self.recent, self.taken)
            self.visits = np.zeros(len(program.dense), np.int64)
            kernels.count_locals(rows[self._span], self._processes, self.visits)

    def expand_again(self, program: Program, rows: Array, begin: int, end: int) -> None:
        """Expand rows `begin` to `end` of a block, all of whose reactions are in the tables."""
        self.begin(begin, end)
        while not self.is_done:  # repeats only if a buffer was full
            self.expand(program, rows)

    def fingerprint_batch(self) -> FingerprintBatch:
        """Return the fingerprints and the buckets of this worker's steps, and a cleared `fresh` array.

        The visited set flags the steps to new states in that array.
        """
        self.fresh = np.zeros(self.found, np.bool_)
        return self.steps.fingerprints[: self.found], self.steps.buckets[: self.found], self.fresh

    def select_steps(self, program: Program, rows: Array, keys: Array) -> None:
        """Replace this worker's steps by those with the step keys `keys`, and mark all of them for `build`.

        The source rows in the keys are indices into the block `rows`.
        """
        while len(keys) > len(self.steps.keys):
            self._grow_buffers(2 * len(self.steps.keys))
        self.steps.keys[: len(keys)] = keys
        self.fresh = np.ones(len(keys), np.bool_)
        kernels.decode_actions(program, rows, self.steps.keys, len(keys), self.steps.action_ids)

    def build(
        self, program: Program, rows: Array, first: int, level: Level, into: int
    ) -> tuple[Array, Array]:
        """Write the new states into a level from row `into` on. Return their parents and action indices.

        `first` is the index of ``rows[0]`` in its own level.
        """
        chosen = np.flatnonzero(self.fresh)
        done, new = 0, len(chosen)
        parents, ordinals = np.empty(new, np.uint32), np.empty(new, np.uint16)
        while done < new:
            block, offset, count = level.span(into + done, new - done)
            self.pairs.reserve(SPARE_KEYS + 2 * MAX_PARTS * self._processes)
            self.combinations.reserve(SPARE_KEYS + self._views)
            done += kernels.build(
                program, rows, self.steps, chosen[done : done + count], block[offset:],
                parents[done:], ordinals[done:], first, self.pairs.arrays, self.combinations.arrays,
            )  # fmt: skip
        return parents, ordinals


class WorkerPool:
    """One worker per thread. The last worker runs on the calling thread."""

    def __init__(self, threads: int, processes: int, views: int) -> None:
        self.workers = [Worker(processes, views) for _ in range(threads)]
        self._executors = [ThreadPoolExecutor(1) for _ in range(threads - 1)]
        self._fractions: Array = np.full(threads, 1 / threads)
        """Each worker's fraction of the work. It adapts, because cores differ in speed and load."""

    @property
    def threads(self) -> int:
        return len(self.workers)

    def parallel_map(self, function: Callable[..., T], *iterables: Iterable[Any]) -> list[T]:
        """Like the built-in `map`, in parallel, with exactly one item per worker."""
        *others, own = zip(*iterables, strict=True)
        futures = [
            executor.submit(function, *args) for executor, args in zip(self._executors, others, strict=True)
        ]
        last = function(*own)
        return [*(future.result() for future in futures), last]

    def map(self, function: Callable[[Any], T], items: Sequence[Any]) -> list[T]:
        """Apply a function to any number of items in parallel."""
        done = self.parallel_map(
            lambda span: [*map(function, items[slice(*span)])], self.split_range(0, len(items))
        )
        return [result for chunk in done for result in chunk]

    def split_range(self, begin: int, end: int) -> list[tuple[int, int]]:
        """Split a range among the workers in proportion to their speeds."""
        cuts = begin + (np.cumsum(self._fractions[:-1]) * (end - begin)).astype(np.int64)
        return [*pairwise([begin, *cuts.tolist(), end])]

    def expand(self, program: Program, rows: Array) -> None:
        """Expand each worker's remaining rows, and update the speed estimates."""
        remaining, started = np.array([worker.counters[REMAINING] for worker in self.workers]), perf_counter()

        def expand(worker: Worker) -> float:
            worker.expand(program, rows)
            return perf_counter() - started

        is_first_pass = all(worker.is_unstarted for worker in self.workers)
        speeds = remaining / self.parallel_map(expand, self.workers)
        if is_first_pass and remaining.sum() >= ROWS // 2:
            # A moving average, so that one slow batch moves little work. The weights only need to sum to 1.
            # The constant term leaves every worker enough work to measure its speed again.
            self._fractions = 0.6 * self._fractions + 0.38 * speeds / speeds.sum() + 0.02 / self.threads

    def insert_successors(self, visited: Visited) -> None:
        """Insert the workers' successors into the visited set, and flag the new ones in `Worker.fresh`."""
        visited.insert_batches(
            [worker.fingerprint_batch() for worker in self.workers],
            self.split_range(0, BUCKETS),
            self.parallel_map,
        )

    def close(self) -> None:
        """Shut down the threads."""
        for executor in self._executors:
            executor.shutdown()
