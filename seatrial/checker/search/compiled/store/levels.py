"""The levels of a breadth-first search: the rows of two of them, and where every state came from."""

from bisect import bisect_right
from collections.abc import Iterator
from typing import Any, Protocol

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, resized

CHUNK = 1 << 17
"""Rows in one block of memory."""


class Column(Protocol):
    """Numbers, one behind the other; more are appended."""

    name: str
    size: int

    def append(self, numbers: Array) -> None: ...

    def read(self, begin: int, end: int) -> Array: ...


class InMemory:
    """A column in memory."""

    name = ""

    def __init__(self) -> None:
        self.size = 0
        self._starts: list[int] = []
        self._blocks: list[Array] = []

    def append(self, numbers: Array) -> None:
        """Keep numbers, in an array that nobody changes any more."""
        if len(numbers):
            self._starts.append(self.size)
            self._blocks.append(numbers)
            self.size += len(numbers)

    def read(self, begin: int, end: int) -> Array:
        """Return some numbers; they must have been appended together."""
        block = bisect_right(self._starts, begin) - 1
        return self._blocks[block][begin - self._starts[block] : end - self._starts[block]]


Place = tuple[int, int]
"""Of a block in a column: where it begins there, and how wide its rows are (0: it was freed before)."""


class Level:
    """The rows of one level, in the order of discovery, in blocks.

    With a `column`, no more than `most` blocks that are full stay in memory. The others go there, and come
    back one at a time.
    """

    def __init__(self, width: int, column: Column | None = None, most: int = 0) -> None:
        self.width = width
        self.size = 0
        self.column, self._most = column, most
        self._blocks: list[Array] = []
        self._kept: list[Place] = []
        """The first blocks: those that are in the column only."""
        self._read: tuple[int, Array] | None = None
        """The number of the block that was read last, and its rows."""
        self._marked: tuple[int, list[Place]] = 0, []

    def reserve(self, more: int) -> int:
        """Make room for so many rows at the end, and return the number of the first of them."""
        first = self.size
        self.size += more
        while self.size > CHUNK * len(self._blocks):
            self._blocks.append(np.empty((CHUNK, self.width), np.int32))
        return first

    def stretch(self, first: int, most: int) -> tuple[Array, int, int]:
        """Return the block in which a row is, its place there, and how many follow there, up to `most`."""
        at = first % CHUNK
        return self._blocks[first // CHUNK], at, min(most, CHUNK - at)

    def blocks(self, begin: int = 0) -> Iterator[tuple[int, Array, int]]:
        """Yield each block from that of a row on: the number of its first row, the rows, how many are used.

        Of a block that was freed, none is.
        """
        for first in range(begin // CHUNK * CHUNK, self.size, CHUNK):
            block = self.block(first)
            yield first, block, min(len(block), self.size - first)

    def block(self, first: int) -> Array:
        """Return the block whose first row has this number in the level."""
        number = first // CHUNK
        if number >= len(self._kept):
            return self._blocks[number]
        if self._read is None or self._read[0] != number:
            self._read = number, self._from_column(number)
        return self._read[1]

    def free(self, first: int) -> None:
        """Give back the memory of a block that is not needed any more."""
        self._blocks[first // CHUNK] = np.empty((0, self.width), np.int32)

    def widen(self, width: int, for_each: Any = map) -> None:
        """Make every row so wide; `for_each` is as `map`, perhaps with several threads."""

        def wider(number: int) -> Array:
            old, used = self._blocks[number], self.size - number * CHUNK
            new = np.empty((len(old), width), np.int32)  # what is not written to takes no memory
            new[:used] = -1
            new[:used, : old.shape[1]] = old[:used]
            return new

        self._blocks = [*for_each(wider, range(len(self._blocks)))]
        self.width, self._read = width, None

    # Levels that are not only in memory

    def put_away(self) -> None:
        """Give full blocks to the column, if there is one, and more of them than may stay."""
        for number in range(len(self._kept), self.size // CHUNK - self._most if self.column else 0):
            self._kept.append(self._to_column(number))
            self.free(number * CHUNK)

    def _to_column(self, number: int) -> Place:
        assert self.column is not None
        begin, rows = self.column.size, self._blocks[number][: self.size - number * CHUNK]
        self.column.append(rows.reshape(-1))
        return begin, self.width if len(rows) else 0

    def _from_column(self, number: int) -> Array:
        assert self.column is not None
        begin, width = self._kept[number]
        rows = min(CHUNK, self.size - number * CHUNK) if width else 0
        block = self.column.read(begin, begin + rows * width).reshape(rows, width)
        return block if width == self.width else resized(block, (rows, self.width), -1)

    def mark(self) -> dict[str, Any]:
        """Put all rows that were not freed into the column, and return what finds them there again."""
        if self._marked[0] != self.size:
            # What is in there twice is little: blocks that are full are marked as they were before.
            known = self._marked[1][: self._marked[0] // CHUNK]
            known += self._kept[len(known) :]
            rest = [self._to_column(number) for number in range(len(known), len(self._blocks))]
            self._marked = self.size, known + rest
        name = self.column.name if self.column else ""
        return {"name": name, "width": self.width, "size": self.size, "blocks": self._marked[1]}

    @classmethod
    def at(cls, mark: dict[str, Any], column: Column, most: int) -> "Level":
        """Return the level as it was at a mark."""
        level = cls(mark["width"], column, most)
        level.size, level._kept = mark["size"], [*map(tuple, mark["blocks"])]
        level._blocks = [np.empty((0, level.width), np.int32) for _ in level._kept]
        if level._kept and level.size % CHUNK:
            # Others may come behind the last rows: this block is not full.
            level._blocks[-1] = resized(level._from_column(len(level._kept) - 1), (CHUNK, level.width))
            level._kept.pop()
        return level


class Origins:
    """For every state but the first: where in the level before it was found from, and by which action.

    A state is told by its depth and its place in that level; an action by its place among the candidates of
    the state it is taken in. Six bytes a state.
    """

    def __init__(self, parents: Column, ordinals: Column) -> None:
        self.starts = [0]
        """For each level, how many of the origins are of levels before it."""
        self._parents, self._ordinals = parents, ordinals

    def begin_level(self) -> None:
        """Take what is appended from now on for the states of the next level."""
        self.starts.append(self._parents.size)

    def append(self, parents: Array, ordinals: Array) -> None:
        """Keep where the next states of a level came from."""
        self._parents.append(parents)
        self._ordinals.append(ordinals)

    def of(self, depth: int, place: int) -> tuple[int, int]:
        """Return where a state came from: its place in the level before, and the place of an action."""
        at = self.starts[depth] + place
        return int(self._parents.read(at, at + 1)[0]), int(self._ordinals.read(at, at + 1)[0])

    def path(self, depth: int, place: int) -> list[int]:
        """Return the places of the actions that lead from the first state to this one."""
        ordinals = []
        for at in range(depth, 0, -1):
            place, ordinal = self.of(at, place)
            ordinals.append(ordinal)
        return ordinals[::-1]
