"""What was found and is not settled yet, where a store does not settle at once."""

from collections.abc import Callable

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import FIRST_PLACES, FULLEST, Array, empty_buckets
from seatrial.checker.search.compiled.kernels.processor import LINE
from seatrial.checker.search.compiled.kernels.program import BUCKETS

OLD = np.uint64(2**64 - 1)
"""The key of what turned out to be visited."""

AT_ONCE = 64
"""So many buckets of the candidates are looked at together."""

NOTHING: Array = np.zeros((BUCKETS, LINE), np.uint64)
"""The table of a visited set in which nothing is."""

Offered = tuple[Array, Array, Array, int]
"""Fingerprints, their buckets, the keys of the steps that lead there, and how many they are."""


class Candidates:
    """What was found and is not settled: of each fingerprint the least key that it was offered with."""

    def __init__(self) -> None:
        self._make_room(FIRST_PLACES)

    def _make_room(self, places: int) -> None:
        self.used = 0
        self.prints: Array = empty_buckets(places)
        self.firsts: Array = np.empty_like(self.prints)

    def offer(self, visited: Array, found: Offered, base: int = 0) -> None:
        """Take steps, by their keys plus `base`, unless they lead to what is in the table `visited`."""
        most = self.used + found[-1]
        while most > FULLEST * self.prints.size or not self._put(visited, found, base):
            old = [self._those(begin) for begin in range(0, BUCKETS, AT_ONCE)]
            self._make_room(2 * self.prints.shape[1])
            assert all(self._put(NOTHING, those) for those in old), "there is twice the room"

    def _put(self, visited: Array, found: Offered, base: int = 0) -> bool:
        new = int(kernels.offer(visited, self.prints, self.firsts, *found, base))
        self.used += new if new >= 0 else -1 - new
        return new >= 0

    def strike(self, prints: Array, buckets: Array) -> None:
        """Take out what turns out to be visited."""
        kernels.strike(self.prints, self.firsts, prints, buckets, OLD)

    def settle(self, admit: Callable[[Array, Array], None]) -> Array:
        """Let what is left be admitted, in pieces, and return its keys, ascending. Then none is left."""
        keys, new = self.firsts.reshape(-1), 0
        for begin in range(0, BUCKETS, AT_ONCE):
            prints, buckets, firsts, count = self._those(begin)
            admit(prints, buckets)
            keys[new : new + count] = firsts  # where all has been read
            new += count
        keys[:new].sort()
        places = self.prints.shape[1]
        self._make_room(places if self.used * 8 > self.prints.size else max(places // 2, FIRST_PLACES))
        return keys[:new]

    def _those(self, begin: int) -> Offered:
        """Return the candidates of some buckets that were not struck out."""
        prints, firsts = (table[begin : begin + AT_ONCE] for table in (self.prints, self.firsts))
        left = (prints != 0) & (firsts != OLD)
        numbers = np.arange(begin, begin + AT_ONCE, dtype=np.uint16)
        count = np.count_nonzero(left, axis=1)
        return prints[left], np.repeat(numbers, count), firsts[left].view(np.int64), int(count.sum())
