"""Delayed duplicate detection, for a visited set that is partly on disk or on other machines.

Looking up each successor in such a set would need a disk seek or a network round trip. So successors are
collected in a hash table, and are compared with the visited set in bulk. Each keeps the smallest key of the
steps that reach it. The new states therefore come out in the same order as with immediate lookups.
"""

from collections.abc import Callable

import numpy as np

from seatrial.checker.jit.primitives import WORDS_PER_LINE
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import INITIAL_SLOTS, MAX_LOAD, Array, empty_buckets
from seatrial.checker.search.compiled.kernels.program import BUCKETS

DUPLICATE = np.uint64(2**64 - 1)
"""Replaces the step key of a pending state that turns out to be a duplicate."""

BATCH_SIZE = 64
"""Buckets per chunk."""

EMPTY_TABLE: Array = np.zeros((BUCKETS, WORDS_PER_LINE), np.uint64)

CandidateBatch = tuple[Array, Array, Array, int]
"""Fingerprints, their buckets, the keys of the steps that reach them, and their count."""


class Candidates:
    """Successors that await deduplication, each with the smallest key of a step that reaches it."""

    def __init__(self) -> None:
        self._allocate(INITIAL_SLOTS)

    def _allocate(self, slots: int) -> None:
        self.used = 0
        self.fingerprints: Array = empty_buckets(slots)
        self.min_keys: Array = np.empty_like(self.fingerprints)

    def submit(self, visited: Array, batch: CandidateBatch, base: int = 0) -> None:
        """Add the successors that are not in `visited`, offsetting their keys by `base`."""
        needed = self.used + batch[-1]
        while needed > MAX_LOAD * self.fingerprints.size or not self._put(visited, batch, base):
            old = [self._chunk(begin) for begin in range(0, BUCKETS, BATCH_SIZE)]
            self._allocate(2 * self.fingerprints.shape[1])
            all_fit = all(self._put(EMPTY_TABLE, chunk) for chunk in old)
            assert all_fit, "the capacity has doubled"

    def _put(self, visited: Array, batch: CandidateBatch, base: int = 0) -> bool:
        new = int(kernels.add_pending(visited, self.fingerprints, self.min_keys, *batch, base))
        self.used += new if new >= 0 else -1 - new
        return new >= 0

    def discard(self, fingerprints: Array, buckets: Array) -> None:
        """Discard states that are known to be visited."""
        kernels.discard_pending(self.fingerprints, self.min_keys, fingerprints, buckets, DUPLICATE)

    def deduplicate(self, on_new: Callable[[Array, Array], None]) -> Array:
        """Empty the table, and return the sorted step keys of the states that were not discarded.

        `on_new` receives the fingerprints and the buckets of those states, in chunks.
        """
        keys, new = self.min_keys.reshape(-1), 0
        for begin in range(0, BUCKETS, BATCH_SIZE):
            fingerprints, buckets, min_keys, count = self._chunk(begin)
            on_new(fingerprints, buckets)
            keys[new : new + count] = min_keys  # reuses memory that has already been read
            new += count
        keys[:new].sort()
        slots = self.fingerprints.shape[1]
        # Halve a table that was at most an eighth full, which leaves room for the same load again.
        self._allocate(slots if self.used * 8 > self.fingerprints.size else max(slots // 2, INITIAL_SLOTS))
        return keys[:new]

    def _chunk(self, begin: int) -> CandidateBatch:
        """Return the remaining states in the chunk of buckets that starts at `begin`."""
        fingerprints, min_keys = (
            table[begin : begin + BATCH_SIZE] for table in (self.fingerprints, self.min_keys)
        )
        is_new = (fingerprints != 0) & (min_keys != DUPLICATE)
        buckets = np.arange(begin, begin + BATCH_SIZE, dtype=np.uint16)
        count = np.count_nonzero(is_new, axis=1)
        return (
            fingerprints[is_new],
            np.repeat(buckets, count),
            min_keys[is_new].view(np.int64),
            int(count.sum()),
        )
