"""The store on disk: rows and origins in files, and fingerprints, too; as many of these as may are in memory.

When the visited set may not grow any more, it stays as it is. What is not in it is among the candidates,
until the fingerprints that are in files only have been read past all of them.
"""

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from time import monotonic
from typing import Any

import numpy as np
import numpy.typing as npt

from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.store.candidates import Candidates
from seatrial.checker.search.compiled.store.levels import CHUNK, Level, Origins
from seatrial.checker.search.compiled.store.memory import NONE, Store
from seatrial.checker.search.compiled.worker import Crew
from seatrial.checker.search.folder import Part
from seatrial.checker.search.resources import resident_bytes
from seatrial.core.encoding import Json

ALL = 2**62
"""Bytes of memory that nothing comes up to: all fingerprints may be there."""

PIECE = 1 << 20
"""So many fingerprints are read at once."""

AT_ONCE = 1 << 17
"""So many numbers are written at once."""

MOST_ROWS = 1 << 26
"""When a file has so many numbers of rows, the next level begins another: what no level needs is deleted."""

FOR_VISITED, FOR_ROWS = 0.75, 0.05
"""Shares of the memory that may be used: until then the visited set grows; each of two levels keeps so much
of its rows. The rest is for candidates."""


class Log:
    """A column in a file of its own. Nothing in it is ever written over: what a mark speaks of stays.

    `kept` is its mark: how many numbers there are, and their sum, by which it is known that they are whole.
    """

    def __init__(self, folder: Part, name: str, dtype: npt.DTypeLike, kept: Iterable[int] = (0, 0)) -> None:
        self.name, self._path = name, folder.path / name
        self._folder, self._dtype = folder, np.dtype(dtype)
        self.size, self._total = kept
        self._written = self.size
        self._waiting: list[Array] = []
        with folder.writing():
            self._file = folder.open(name)
            if self._file.seek(0, os.SEEK_END) > self.size * self._dtype.itemsize:
                self._file.truncate(self.size * self._dtype.itemsize)
        if self._total != sum(_sum(some) for some in self.pieces(0)) % 2**64:
            raise folder.damaged(f"{name} is not what was written")

    def append(self, numbers: Array) -> None:
        """Take numbers behind the others, in an array that nobody changes any more."""
        self._waiting.append(numbers)
        self.size += len(numbers)
        if self.size - self._written > AT_ONCE:
            self._write()

    def _write(self) -> None:
        """Write what waits: a few large pieces take half the time of many small ones."""
        numbers = np.concatenate([np.empty(0, self._dtype), *self._waiting])
        rest = memoryview(numbers.data).cast("B") if len(numbers) else b""
        with self._folder.writing():
            while rest:
                rest = rest[self._file.write(rest) :]
        self._waiting, self._written = [], self.size
        self._total = (self._total + _sum(numbers)) % 2**64

    def read(self, begin: int, end: int) -> Array:
        """Return some of the numbers."""
        if end > self._written:
            self._write()
        found = np.fromfile(self._path, self._dtype, end - begin, offset=begin * self._dtype.itemsize)
        if len(found) < end - begin:
            raise self._folder.damaged(f"{self.name} is too short")
        return found

    def pieces(self, begin: int) -> Iterator[Array]:
        """Yield all numbers from a place on."""
        for at in range(begin, self.size, PIECE):
            yield self.read(at, min(self.size, at + PIECE))

    def sync(self) -> tuple[int, int]:
        """Let all reach the disk, and return the mark."""
        self._write()
        with self._folder.writing():
            os.fsync(self._file.fileno())
        return self.size, self._total

    def remove(self) -> None:
        """Delete the file."""
        self._file.close()
        self._path.unlink(missing_ok=True)


def _sum(numbers: Array) -> int:
    return int(numbers.sum(dtype=np.int64)) if len(numbers) else 0


class Disk(Store):
    """The store in a folder. The whole program is to use no more than `memory` bytes."""

    keeps = True
    memory: int

    def __init__(self, folder: Part, memory: int) -> None:
        super().__init__()
        self.folder, self.memory = folder, memory
        self.kept: Any = folder.mark
        self._logs: dict[str, Log] = {}
        self._prints, self._buckets = self._log("prints", np.uint64), self._log("buckets", np.uint16)
        self._asked = self._log("questions", np.int64)
        self.origins = Origins(self._log("parents", np.uint32), self._log("ordinals", np.uint16))
        if self.kept is not None:
            self.origins.starts = [*self.kept["starts"]]
            for path in folder.path.glob("rows-*"):
                if path.name not in self.kept["logs"]:
                    path.unlink()  # the run was killed before it could
        self._rows = self._log(self.kept["levels"][-1]["name"] if self.kept else "rows-0", np.int32)
        self._over: list[Log] = []
        """Rows that no level needs any more, but the last mark still speaks of."""
        self._candidates: Candidates | None = None
        self._in_memory = 0
        self._see_to_room(0)
        self._fill()

    def _log(self, name: str, dtype: npt.DTypeLike) -> Log:
        if name not in self._logs:
            self._logs[name] = Log(
                self.folder, name, dtype, (self.kept or {"logs": {}})["logs"].get(name, (0, 0))
            )
        return self._logs[name]

    def _fill(self) -> None:
        """Put the fingerprints in files into the visited set, as many as it may have."""
        for prints, buckets in self._pieces(0):
            if not self._has_room(len(prints)):
                break
            self.visited.put(prints, buckets)
            self._in_memory += len(prints)
        if self.visited.states != self._in_memory:
            raise self.folder.damaged("a state is in it twice")

    def _pieces(self, begin: int) -> Iterator[tuple[Array, Array]]:
        return zip(self._prints.pieces(begin), self._buckets.pieces(begin), strict=True)

    def _has_room(self, more: int) -> bool:
        """Return whether the visited set may take more; from when it may not on, there are candidates."""
        if self._candidates is None and (needed := self.visited.bytes_for(more)):
            self._see_to_room(needed)
        return self._candidates is None

    def _see_to_room(self, more: int) -> None:
        """Let the visited set stay as it is from now on, if it may not have so many bytes more."""
        if resident_bytes() + more > FOR_VISITED * self.memory:
            self._candidates = Candidates()

    @property
    def states(self) -> int:
        return self._prints.size

    def begin(self, prints: Array, buckets: Array) -> None:
        super().begin(prints, buckets)
        self._admit(prints, buckets)

    def _admit(self, prints: Array, buckets: Array) -> None:
        self._prints.append(prints)
        self._buckets.append(buckets)

    def level(self, width: int) -> Level:
        if self._rows.size > MOST_ROWS:
            self._rows = self._log(f"rows-{len(self.origins.starts)}", np.int32)
        return Level(width, self._rows, self._most_blocks(width))

    def _most_blocks(self, width: int) -> int:
        return int(FOR_ROWS * self.memory) // (CHUNK * width * 4)

    def offer(self, crew: Crew, first: int) -> bool:
        if self._has_room(sum(worker.found for worker in crew.workers)):
            super().offer(crew, first)
            for worker in crew.workers:
                new = np.flatnonzero(worker.fresh)
                self._admit(worker.steps.prints[new], worker.steps.buckets[new])
            self._in_memory = self._prints.size
            return True
        assert self._candidates is not None
        for worker in crew.workers:
            found = worker.steps.prints, worker.steps.buckets, worker.steps.keys, worker.found
            self._candidates.offer(self.visited.table, found, first << 16)
        return False

    @property
    def is_full(self) -> bool:
        """Return whether the candidates would need more memory than there is."""
        if self._candidates is None or 2 * self._candidates.used < self._candidates.prints.size:
            return False
        return resident_bytes() + 4 * self._candidates.prints.nbytes > self.memory

    def settle(self) -> Array:
        if self._candidates is None or not self._candidates.used:
            return NONE
        for prints, buckets in self._pieces(self._in_memory):
            self._candidates.strike(prints, buckets)
        return self._candidates.settle(self._admit)

    # What a later run needs

    def asked(self, keys: Array) -> None:
        self._asked.append(np.concatenate([[len(keys)], keys]))

    def questions(self) -> Iterator[Array]:
        said, at = np.concatenate([np.empty(0, np.int64), *self._asked.pieces(0)]), 0
        while at < len(said):
            keys = said[at + 1 : at + 1 + int(said[at])]
            yield np.stack([keys >> 32, keys & 0xFFFFFFFF], axis=1)
            at += 1 + len(keys)

    def levels(self) -> list[Level]:
        return [
            Level.at(mark, self._log(mark["name"], np.int32), self._most_blocks(mark["width"]))
            for mark in self.kept["levels"]
        ]

    @property
    def is_due(self) -> bool:
        return self.folder.is_due

    def keep(self, levels: Sequence[Level], search: Mapping[str, Json], told: Mapping[str, Json]) -> None:
        """Write down how far the search is, with those levels that it still needs."""
        began = monotonic()
        for log in self._over:
            log.remove()
        marks = [level.mark() for level in levels]
        needed = {mark["name"] for mark in marks}
        over = [name for name in self._logs if name.startswith("rows-") and name not in needed]
        self._over = [self._logs.pop(name) for name in over]
        logs = {name: log.sync() for name, log in self._logs.items()}
        kept = {"logs": logs, "starts": [*self.origins.starts], "levels": marks}
        self.folder.write({**kept, "search": dict(search)}, told, began)
