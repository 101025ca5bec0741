"""Growable arrays and hash tables backed by NumPy, which the kernels read and write."""

from collections.abc import Iterable, Sequence
from typing import Any, TypeVar

import numpy as np
import numpy.typing as npt

from seatrial.checker.jit.primitives import WORDS_PER_LINE
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.kernels.hashing import QUEUED, KeySetArrays
from seatrial.checker.search.compiled.kernels.program import BUCKETS

Array = npt.NDArray[Any]

T = TypeVar("T")

FingerprintBatch = tuple[Array, Array, Array]
"""Fingerprints, their buckets, and an all-False array in which the new ones will be flagged."""

INITIAL_KEYS = 1 << 12
"""Initial slots of the other hash tables. They grow on demand, so the power of two is arbitrary."""

INITIAL_SLOTS = 256
"""Initial slots per bucket of the visited set."""

LARGE_PAGE = 1 << 21
"""Bytes in a huge page on x86-64, to which the visited set is aligned."""

MAX_LOAD = 0.7
"""The load factor above which the visited set grows, to keep probe sequences short."""


class GrowableArray:
    """An append-only array that doubles its capacity. The first `size` rows are in use.

    `columns` is the row length, or None for a one-dimensional array. Appends are buffered until `array` is
    next read, because writing single rows to NumPy is slow.
    """

    def __init__(self, dtype: npt.DTypeLike, columns: int | None = None, fill: int = 0) -> None:
        self._fill = fill
        self._written = 0
        self._array: Array = np.full((64,) if columns is None else (64, columns), fill, dtype)
        self._new: list[Any] = []

    @property
    def size(self) -> int:
        return self._written + len(self._new)

    @property
    def array(self) -> Array:
        """The backing array, including unused capacity."""
        if self._new:
            first, last = self._written, self.size
            self.resize(last)
            self._array[first:last] = self._new
            self._new = []
        return self._array

    def append(self, value: Any) -> int:
        """Append a row and return its index."""
        self._new.append(value)
        return self._written + len(self._new) - 1

    def append_all(self, values: list[Any]) -> None:
        """Append a few rows."""
        self._new += values

    def extend(self, cells: npt.ArrayLike) -> None:
        """Append many rows, given as an array or as one flat list."""
        rows, first = np.array(cells, self.array.dtype).reshape(-1, *self._array.shape[1:]), self._written
        self.resize(first + len(rows))
        self._array[first : self._written] = rows

    def resize(self, size: int) -> None:
        """Set the size. New rows contain the fill value."""
        self._written = size
        if size > len(self._array):
            shape = (max(size, 2 * len(self._array)), *self._array.shape[1:])
            self._array = resized(self._array, shape, self._fill)

    def widen(self, columns: int) -> None:
        """Ensure that rows have at least this many columns."""
        width = self._array.shape[1]
        if columns > width:
            self._array = resized(self.array, (len(self._array), max(columns, 2 * width)), self._fill)


def resized(array: Array, shape: tuple[int, ...], fill: int = 0) -> Array:
    """Return a copy of an array, padded with `fill` to a larger shape."""
    larger = np.full(shape, fill, array.dtype) if fill else np.zeros(shape, array.dtype)
    larger[tuple(map(slice, array.shape))] = array
    return larger


def mask_of(size: int, indexes: list[int] | Array) -> Array:
    """Return a Boolean array of length `size` that is true only at `indexes`."""
    mask = np.zeros(size, bool)
    mask[indexes] = True
    return mask


def sorted_distinct(keys: Array) -> Array:
    """Return the sorted distinct keys.

    `np.unique` is ten times slower on large arrays, and imports `numpy.ma`, which is slow too.
    """
    keys = np.sort(keys)
    return keys[np.concatenate([[True], keys[1:] != keys[:-1]])] if len(keys) else keys


class KeyMap:
    """A hash map with nonzero 64-bit keys."""

    def __init__(self, dtype: npt.DTypeLike) -> None:
        self.keys: Array = np.zeros(INITIAL_KEYS, np.uint64)
        self.values: Array = np.zeros(INITIAL_KEYS, dtype)
        self.used = 0

    def reserve(self, more: int) -> None:
        """Ensure capacity for `more` additional keys."""
        size = len(self.keys)
        while (self.used + more) * 2 > size:
            size *= 2
        if size > len(self.keys):
            occupied = self.keys != 0
            keys, values = self.keys[occupied], self.values[occupied]
            self.keys, self.values = np.zeros(size, np.uint64), np.zeros(size, values.dtype)
            kernels.put_in_map(self.keys, self.values, keys, values)

    def put(self, keys: Array, values: Array) -> None:
        """Insert keys that are not yet in the map."""
        self.reserve(len(keys))
        kernels.put_in_map(self.keys, self.values, keys, values)
        self.used += len(keys)


class KeySet:
    """A set of 64-bit keys that kernels fill, with a queue of the keys added since the last `drain`.

    Kernels cannot call Python, so they use such sets to report each new argument of a property once. Each
    queued key carries a payload of `columns` integers.
    """

    def __init__(self, columns: int = 0) -> None:
        self.table: Array = np.zeros(INITIAL_KEYS, np.uint64)
        self.pending: Array = np.zeros(1, np.uint64)
        self.rows: Array = np.zeros((1, columns), np.int32)
        self.sizes: Array = np.zeros(2, np.int64)  # indexed by TOTAL and QUEUED

    def reserve(self, more: int) -> None:
        """Ensure capacity for `more` additional keys, in both the set and the queue."""
        used, queued = self.sizes.tolist()
        if len(self.pending) < queued + more:
            capacity = max(queued + more, 2 * len(self.pending))
            self.pending = resized(self.pending, (capacity,))
            if self.rows.shape[1]:
                self.rows = resized(self.rows, (capacity, self.rows.shape[1]))
        more, size = len(self.pending) - queued, len(self.table)
        while (used + more) * 2 > size:
            size *= 2
        if size > len(self.table):
            old, self.table = self.table, np.zeros(size, np.uint64)
            if used:
                kernels.put_keys(self.table, old[old != 0])

    @property
    def arrays(self) -> KeySetArrays:
        """The set as a kernel argument, valid until the next `reserve`."""
        return KeySetArrays(self.table, self.pending, self.rows, self.sizes)

    def drain(self) -> tuple[Array, Array]:
        """Empty the queue, and return its keys and their payloads."""
        count = int(self.sizes[QUEUED])
        self.sizes[QUEUED] = 0
        return self.pending[:count].copy(), self.rows[:count].copy()


def empty_buckets(slots: int) -> Array:
    """Return an empty fingerprint table, aligned to a huge page and therefore to cache lines."""
    assert slots % WORDS_PER_LINE == 0, "a whole line is read at once"
    memory = np.zeros(BUCKETS * slots + LARGE_PAGE // 8, np.uint64)
    begin = -memory.ctypes.data % LARGE_PAGE // 8
    return memory[begin : begin + BUCKETS * slots].reshape(BUCKETS, slots)


class Visited:
    """The visited set: one hash table of fingerprints per bucket.

    The bucket comes from an independent hash, so states are identified by 76 bits while a slot stores only
    64.
    """

    def __init__(self) -> None:
        self.table: Array = empty_buckets(INITIAL_SLOTS)
        self.states = 0

    @property
    def growth(self) -> int:
        """The factor by which the table will next grow. It is larger for a small table, to save time."""
        return 4 if self.table.shape[1] == INITIAL_SLOTS else 2

    def bytes_for(self, more: int) -> int:
        """Return the additional memory that inserting `more` fingerprints could allocate."""
        return self.growth * self.table.nbytes if self.states + more > MAX_LOAD * self.table.size else 0

    def put(self, fingerprints: Array, buckets: Array) -> Array:
        """Insert fingerprints, and return a mask of the first occurrence of each new one."""
        new: Array = np.zeros(len(fingerprints), np.bool_)
        self.insert_batches([(fingerprints, buckets, new)])
        return new

    def insert_batches(
        self,
        batches: Sequence[FingerprintBatch],
        bucket_ranges: Sequence[tuple[int, int]] = ((0, BUCKETS),),
        parallel_map: Any = map,
    ) -> None:
        """Insert batches of fingerprints in order, and flag the first occurrence of each new one.

        The table grows as needed. `parallel_map` runs one task for each of the `bucket_ranges`, so that no
        two threads write to the same bucket.
        """

        def put(bucket_range: tuple[int, int]) -> bool:
            return all(kernels.insert_visited(self.table, *bucket_range, *batch) for batch in batches)

        def move(bucket_range: tuple[int, int]) -> None:
            kernels.rehash(self.table, larger, *bucket_range)

        count = sum(len(fresh) for *_, fresh in batches)
        # One bucket can fill up before the table reaches `MAX_LOAD`. Inserting again keeps the earlier flags.
        while self.bytes_for(count) or not all(parallel_map(put, bucket_ranges)):
            larger = empty_buckets(self.growth * self.table.shape[1])
            list(parallel_map(move, bucket_ranges))
            self.table = larger
        self.states += sum(int(np.count_nonzero(fresh)) for *_, fresh in batches)


def unpack_key(key: int) -> tuple[int, int]:
    """Return the two 32-bit integers, high and low, that `kernels.hashing.pack_key` packed into a key."""
    return (key - 1) >> 32, (key - 1) & 0xFFFFFFFF


def add_new_keys(keys: Iterable[T], known: set[T]) -> list[T]:
    """Add keys to `known`, and return those that were not in it."""
    fresh = [key for key in keys if key not in known]
    known.update(fresh)
    return fresh
