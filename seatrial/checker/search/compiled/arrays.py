"""Arrays that grow, and hash tables in arrays: what the kernels read and fill."""

from collections.abc import Iterable, Sequence
from typing import Any, TypeVar

import numpy as np
import numpy.typing as npt

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.kernels.hashing import Keys
from seatrial.checker.search.compiled.kernels.processor import LINE
from seatrial.checker.search.compiled.kernels.program import BUCKETS

Array = npt.NDArray[Any]

T = TypeVar("T")

Found = tuple[Array, Array, Array]
"""What was found: fingerprints, their buckets, and as many times False, to mark those that are new."""

FIRST_KEYS = 1 << 12

FIRST_PLACES = 256
"""In each bucket of the visited set, to begin with."""

LARGE_PAGE = 1 << 21

FULLEST = 0.7
"""Beyond this share of places in use, the visited set grows: probing gets slow, and slower."""


class Growing:
    """A numpy array of rows of which the first `size` are in use; more room is made by doubling.

    `across` is the length of a row, or None for single numbers. Rows are written together, when the array is
    next looked at: one by one, they take longer than it takes to find out what is in them.
    """

    def __init__(self, dtype: npt.DTypeLike, across: int | None = None, fill: int = 0) -> None:
        self._fill = fill
        self._written = 0
        self._array: Array = np.full((64,) if across is None else (64, across), fill, dtype)
        self._new: list[Any] = []

    @property
    def size(self) -> int:
        return self._written + len(self._new)

    @property
    def array(self) -> Array:
        """All rows, and room for more."""
        if self._new:
            first, last = self._written, self.size
            self.reach(last)
            self._array[first:last] = self._new
            self._new = []
        return self._array

    def append(self, value: Any) -> int:
        """Append a row, and return its number."""
        self._new.append(value)
        return self._written + len(self._new) - 1

    def reach(self, size: int) -> None:
        """Let so many rows be in use; those without a value have what fills the array."""
        self._written = size
        if size > len(self._array):
            shape = (max(size, 2 * len(self._array)), *self._array.shape[1:])
            self._array = resized(self._array, shape, self._fill)

    def widen(self, across: int) -> None:
        """Give each row at least so many places."""
        had = self._array.shape[1]
        if across > had:
            self._array = resized(self.array, (len(self._array), max(across, 2 * had)), self._fill)


def resized(array: Array, shape: tuple[int, ...], fill: int = 0) -> Array:
    """Return an array of a shape that has room for another, with that in its first corner."""
    larger = np.full(shape, fill, array.dtype) if fill else np.zeros(shape, array.dtype)
    larger[tuple(map(slice, array.shape))] = array
    return larger


class KeyMap:
    """A hash table: 64-bit keys, 0 for a free place, and a value beside each."""

    def __init__(self, dtype: npt.DTypeLike) -> None:
        self.keys: Array = np.zeros(FIRST_KEYS, np.uint64)
        self.values: Array = np.zeros(FIRST_KEYS, dtype)
        self.used = 0

    def make_room(self, more: int) -> None:
        """Make sure that so many keys can be put in."""
        size = len(self.keys)
        while (self.used + more) * 2 > size:
            size *= 2
        if size > len(self.keys):
            there = self.keys != 0
            keys, values = self.keys[there], self.values[there]
            self.keys, self.values = np.zeros(size, np.uint64), np.zeros(size, values.dtype)
            kernels.put_in_map(self.keys, self.values, keys, values)

    def put(self, keys: Array, values: Array) -> None:
        """Put in keys that are not there yet."""
        self.make_room(len(keys))
        kernels.put_in_map(self.keys, self.values, keys, values)
        self.used += len(keys)


class KeySet:
    """A set of 64-bit keys that the kernels fill, and those that came since it was last looked at.

    `across` is the number of integers that are kept beside each key.
    """

    def __init__(self, across: int = 0) -> None:
        self.table: Array = np.zeros(FIRST_KEYS, np.uint64)
        self.pending: Array = np.zeros(1, np.uint64)
        self.rows: Array = np.zeros((1, across), np.int32)
        self.state: Array = np.zeros(2, np.int64)  # keys, pending

    def make_room(self, more: int) -> None:
        """Make sure that so many keys can be put in, on top of those that were not looked at yet."""
        used, waiting = self.state.tolist()
        if len(self.pending) < waiting + more:
            room = max(waiting + more, 2 * len(self.pending))
            self.pending = resized(self.pending, (room,))
            if self.rows.shape[1]:
                self.rows = resized(self.rows, (room, self.rows.shape[1]))
        more, size = len(self.pending) - waiting, len(self.table)
        while (used + more) * 2 > size:
            size *= 2
        if size > len(self.table):
            old, self.table = self.table, np.zeros(size, np.uint64)
            if used:
                kernels.put_keys(self.table, old[old != 0])

    @property
    def arrays(self) -> Keys:
        """The set as a kernel takes it, until more room is made."""
        return Keys(self.table, self.pending, self.rows, self.state)

    def take(self) -> tuple[Array, Array]:
        """Return the keys that came since the last time, and what was kept beside them."""
        count = int(self.state[1])
        self.state[1] = 0
        return self.pending[:count].copy(), self.rows[:count].copy()


def empty_buckets(places: int) -> Array:
    """Return a table of fingerprints with so many places in each bucket.

    It begins where a large page of the memory does, and so each line is one of the processor's.
    """
    assert places % LINE == 0, "a whole line is read at once"
    memory = np.zeros(BUCKETS * places + LARGE_PAGE // 8, np.uint64)
    begin = -memory.ctypes.data % LARGE_PAGE // 8
    return memory[begin : begin + BUCKETS * places].reshape(BUCKETS, places)


class Visited:
    """The visited set: each bucket is a hash table of fingerprints, and 0 marks a free place.

    What tells a state is its fingerprint and its bucket, which do not depend on each other: so two states are
    taken for one as seldom as with 76 bits, and a place in the table has 64.
    """

    def __init__(self) -> None:
        self.table: Array = empty_buckets(FIRST_PLACES)
        self.states = 0

    @property
    def growth(self) -> int:
        """How many times as large the table gets next: while it is small, time is dearer than memory."""
        return 4 if self.table.shape[1] == FIRST_PLACES else 2

    def bytes_for(self, more: int) -> int:
        """Return how much memory it takes, beside what it has, if so many fingerprints are offered."""
        return self.growth * self.table.nbytes if self.states + more > FULLEST * self.table.size else 0

    def put(self, prints: Array, buckets: Array) -> Array:
        """Put in fingerprints, and return which are new: the first of a state that was not there."""
        new: Array = np.zeros(len(prints), np.bool_)
        self.admit([(prints, buckets, new)])
        return new

    def admit(
        self,
        finders: Sequence[Found],
        shares: Sequence[tuple[int, int]] = ((0, BUCKETS),),
        at_once: Any = map,
    ) -> None:
        """Put in what was found, in this order, and mark what is new; each thread has a share of buckets."""

        def put(share: tuple[int, int]) -> bool:
            return all(kernels.admit(self.table, *share, *found) for found in finders)

        def move(share: tuple[int, int]) -> None:
            kernels.rehash(self.table, larger, *share)

        offered = sum(len(fresh) for *_, fresh in finders)
        while self.bytes_for(offered) or not all(at_once(put, shares)):
            larger = empty_buckets(self.growth * self.table.shape[1])
            list(at_once(move, shares))
            self.table = larger
        self.states += sum(int(np.count_nonzero(fresh)) for *_, fresh in finders)


def both(key: int) -> tuple[int, int]:
    """Return the two numbers that a key of the kernels is made of."""
    return (key - 1) >> 32, (key - 1) & 0xFFFFFFFF


def unknown_in(keys: Iterable[T], known: set[T]) -> list[T]:
    """Return those of some keys that are not known yet; they are from now on."""
    fresh = [key for key in keys if key not in known]
    known.update(fresh)
    return fresh
