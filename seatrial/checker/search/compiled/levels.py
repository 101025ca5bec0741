"""Storage for breadth-first levels, and the predecessor links from which traces are reconstructed."""

from bisect import bisect_right
from collections.abc import Iterator
from typing import Any, Protocol

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, resized
from seatrial.checker.search.compiled.kernels.program import STORED_ORDINAL_BITS

CHUNK = 1 << 17
"""Rows in one block of memory."""


class Column(Protocol):
    """An append-only sequence of integers."""

    name: str
    size: int

    def append(self, values: Array) -> None: ...

    def read(self, begin: int, end: int) -> Array: ...


class MemoryColumn:
    """An append-only sequence of integers, held in memory as a list of arrays."""

    name = ""

    def __init__(self) -> None:
        self.size = 0
        self._starts: list[int] = []
        self._blocks: list[Array] = []

    def append(self, values: Array) -> None:
        """Append an array, which the caller must not modify afterwards."""
        if len(values):
            self._starts.append(self.size)
            self._blocks.append(values)
            self.size += len(values)

    def read(self, begin: int, end: int) -> Array:
        """Return a range of items, which must have been appended in one call."""
        block = bisect_right(self._starts, begin) - 1
        return self._blocks[block][begin - self._starts[block] : end - self._starts[block]]


Location = tuple[int, int]
"""A block's offset in a column and its row width. The width is 0 if the block had been freed."""


class Level:
    """The encoded states at one depth, in discovery order, stored in blocks of rows.

    With a `column`, at most `max_blocks` full blocks stay in memory. The rest spill to the column, and are
    read back one at a time.
    """

    def __init__(self, width: int, column: Column | None = None, max_blocks: int = 0) -> None:
        self.width = width
        self.size = 0
        self.column, self._max_blocks = column, max_blocks
        self._blocks: list[Array] = []
        self._spilled: list[Location] = []
        """The leading blocks, which exist only in the column."""
        self._cached: tuple[int, Array] | None = None
        """The index and the rows of the block that was read last."""
        self._saved: tuple[int, list[Location]] = 0, []
        """The size and the block locations at the last `save`."""

    def reserve(self, more: int) -> int:
        """Append `more` uninitialized rows, and return the index of the first."""
        first = self.size
        self.size += more
        while self.size > CHUNK * len(self._blocks):
            self._blocks.append(np.empty((CHUNK, self.width), np.int32))
        return first

    def span(self, first: int, count: int) -> tuple[Array, int, int]:
        """Return the block of row `first`, that row's offset in it, and how many of `count` rows fit."""
        offset = first % CHUNK
        return self._blocks[first // CHUNK], offset, min(count, CHUNK - offset)

    def blocks(self, begin: int = 0) -> Iterator[tuple[int, Array, int]]:
        """Yield (first row index, rows, rows in use) for each block from the one with row `begin`.

        A freed block has no rows in use.
        """
        for first in range(begin // CHUNK * CHUNK, self.size, CHUNK):
            block = self.block(first)
            yield first, block, min(len(block), self.size - first)

    def block(self, first: int) -> Array:
        """Return the block that starts at row `first`."""
        index = first // CHUNK
        if index >= len(self._spilled):
            return self._blocks[index]
        if self._cached is None or self._cached[0] != index:
            self._cached = index, self._from_column(index)
        return self._cached[1]

    def free(self, first: int) -> None:
        """Release the block that starts at row `first`."""
        self._blocks[first // CHUNK] = np.empty((0, self.width), np.int32)

    def widen(self, width: int, parallel_map: Any = map) -> None:
        """Pad every row to `width`. `parallel_map` is `map` or a parallel equivalent."""

        def wider(index: int) -> Array:
            old, used = self._blocks[index], self.size - index * CHUNK
            new = np.empty((len(old), width), np.int32)  # untouched pages take no memory
            new[:used] = -1
            new[:used, : old.shape[1]] = old[:used]
            return new

        self._blocks = [*parallel_map(wider, range(len(self._blocks)))]
        self.width, self._cached = width, None

    # Spilling and checkpoints

    def spill(self) -> None:
        """Move full blocks beyond the in-memory limit to the column, if there is one."""
        for index in range(len(self._spilled), self.size // CHUNK - self._max_blocks if self.column else 0):
            self._spilled.append(self._to_column(index))
            self.free(index * CHUNK)

    def _to_column(self, index: int) -> Location:
        assert self.column is not None
        begin, rows = self.column.size, self._blocks[index][: self.size - index * CHUNK]
        self.column.append(rows.reshape(-1))
        return begin, self.width if len(rows) else 0

    def _from_column(self, index: int) -> Array:
        assert self.column is not None
        begin, width = self._spilled[index]
        rows = min(CHUNK, self.size - index * CHUNK) if width else 0
        block = self.column.read(begin, begin + rows * width).reshape(rows, width)
        return block if width == self.width else resized(block, (rows, self.width), -1)

    def save(self) -> dict[str, Any]:
        """Write all rows that were not freed to the column, and return a record for `restore`."""
        if self._saved[0] != self.size:
            # Full blocks keep their earlier location, so little is written twice.
            known = self._saved[1][: self._saved[0] // CHUNK]
            known += self._spilled[len(known) :]
            rest = [self._to_column(index) for index in range(len(known), len(self._blocks))]
            self._saved = self.size, known + rest
        name = self.column.name if self.column else ""
        return {"name": name, "width": self.width, "size": self.size, "blocks": self._saved[1]}

    @classmethod
    def restore(cls, record: dict[str, Any], column: Column, max_blocks: int) -> "Level":
        """Restore a level from a record that `save` returned."""
        level = cls(record["width"], column, max_blocks)
        level.size, level._spilled = record["size"], [*map(tuple, record["blocks"])]
        level._blocks = [np.empty((0, level.width), np.int32) for _ in level._spilled]
        if level._spilled and level.size % CHUNK:
            # Load the last, partial block, because more rows may be appended to it.
            level._blocks[-1] = resized(level._from_column(len(level._spilled) - 1), (CHUNK, level.width))
            level._spilled.pop()
        return level


class PredecessorLog:
    """The parent and the action that discovered each state except the initial one, in six bytes.

    A state is identified by its depth and its index in that level. An action is identified by its *ordinal*,
    its index among the parent's candidate actions.
    """

    def __init__(self, parents: Column, ordinals: Column) -> None:
        self.starts = [0]
        """The offset of each level in the columns."""
        self._parents, self._ordinals = parents, ordinals
        self.has_root = True
        """Whether level 0 is the initial state alone; see `STORED_ORDINAL_BITS`."""

    def begin_level(self) -> None:
        """Start a new level, to which the entries of later `append` calls belong."""
        self.starts.append(self._parents.size)

    def append(self, parents: Array, ordinals: Array) -> None:
        """Record the predecessors of the next states in the current level."""
        self._parents.append(parents)
        self._ordinals.append(ordinals)

    def of(self, depth: int, index: int) -> tuple[int, int]:
        """Return the parent's index and the action's ordinal for state `index` of the level at `depth`."""
        offset = self.starts[depth] + index
        parent, ordinal = (int(log.read(offset, offset + 1)[0]) for log in (self._parents, self._ordinals))
        if depth == 1 and self.has_root:
            return 0, parent << STORED_ORDINAL_BITS | ordinal
        return parent, ordinal

    def path(self, depth: int, index: int) -> list[int]:
        """Return the action ordinals that lead from the initial state to this one."""
        ordinals = []
        for level in range(depth, 0, -1):
            index, ordinal = self.of(level, index)
            ordinals.append(ordinal)
        return ordinals[::-1]
