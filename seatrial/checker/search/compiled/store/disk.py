"""The store on disk: rows and origins in files, and fingerprints, too; as many of these as may are in memory.

When the visited set may not grow any more, it stays as it is. What is not in it is among the candidates,
until the fingerprints that are in files only have been read past all of them.
"""

import os
import re
from array import array
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain
from time import monotonic
from typing import Any

import numpy as np
import numpy.typing as npt

from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.fingerprints import Numbers
from seatrial.checker.search.compiled.kernels.program import BUCKETS, NO_MESSAGE
from seatrial.checker.search.compiled.limits import MOST_CANDIDATES, check_width
from seatrial.checker.search.compiled.store.candidates import Candidates
from seatrial.checker.search.compiled.store.levels import CHUNK, Level, Origins
from seatrial.checker.search.compiled.store.memory import NONE, Store
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.watch import Watch
from seatrial.checker.search.compiled.worker import Crew
from seatrial.checker.search.folder import Part
from seatrial.checker.search.records import StoreMark
from seatrial.core.encoding import Json
from seatrial.core.platform import resident_bytes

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

ROWS_FILE = re.compile("rows-[0-9]{1,19}")


class Log:
    """A column in a file of its own. Nothing in it is ever written over: what a mark speaks of stays.

    `kept` is its mark: how many numbers there are, and their sum, by which it is known that they are whole.
    The file is open only during a read or a write, since Windows cannot delete an open file.
    """

    def __init__(self, folder: Part, name: str, dtype: npt.DTypeLike, kept: Iterable[int] = (0, 0)) -> None:
        self.name, self._path = name, folder.path / name
        self._folder, self._dtype = folder, np.dtype(dtype)
        self.size, self._total = kept
        self._written = self.size
        self._waiting: list[Array] = []
        if self._total != sum(_sum(some) for some in self.pieces(0)) % 2**64:
            raise folder.damaged(f"{name} is not what was written")

    def append(self, numbers: Array) -> None:
        """Take numbers behind the others, in an array that nobody changes any more."""
        self._waiting.append(numbers)
        self.size += len(numbers)
        if self.size - self._written > AT_ONCE:
            self._write()

    def _write(self, *, sync: bool = False) -> None:
        """Write what waits: a few large pieces take half the time of many small ones."""
        numbers = np.concatenate([np.empty(0, self._dtype), *self._waiting])
        with self._folder.writing(), self._path.open("ab") as file:
            if file.tell() > self._written * self._dtype.itemsize:  # a killed run wrote beyond its mark
                file.truncate(self._written * self._dtype.itemsize)
            file.write(numbers.data)
            if sync:
                file.flush()
                os.fsync(file.fileno())
        self._waiting, self._written = [], self.size
        self._total = (self._total + _sum(numbers)) % 2**64

    def read(self, begin: int, end: int) -> Array:
        """Return some of the numbers."""
        if end > self.size:
            raise self._folder.damaged(f"{self.name} is too short")
        if end > self._written:
            self._write()
        found = np.empty(0, self._dtype)
        try:
            with suppress(FileNotFoundError):
                found = np.fromfile(self._path, self._dtype, end - begin, offset=begin * self._dtype.itemsize)
        except OSError as error:
            raise self._folder.damaged(f"{self.name} cannot be read ({error.strerror})") from error
        if len(found) < end - begin:
            raise self._folder.damaged(f"{self.name} is too short")
        return found

    def starts_like(self, other: "Log", count: int) -> bool:
        """Return whether the first `count` numbers of both logs are equal."""
        ranges = ((at, min(count, at + PIECE)) for at in range(0, count, PIECE))
        return all(np.array_equal(self.read(*span), other.read(*span)) for span in ranges)

    def pieces(self, begin: int) -> Iterator[Array]:
        """Yield all numbers from a place on."""
        for at in range(begin, self.size, PIECE):
            yield self.read(at, min(self.size, at + PIECE))

    def sync(self) -> tuple[int, int]:
        """Let all reach the disk, and return the mark."""
        self._write(sync=True)
        return self.size, self._total


def _sum(numbers: Array) -> int:
    return int(numbers.sum(dtype=np.int64)) if len(numbers) else 0


class Disk(Store):
    """The store in a folder. The whole program is to use no more than `memory` bytes."""

    keeps = True
    memory: int

    def __init__(self, folder: Part, memory: int) -> None:
        self.folder, self.memory = folder, memory
        self.load()

    def load(self) -> None:
        """Start from the directory's mark, without changing any file. Raises WrongUsage if one is damaged."""
        super().__init__()
        folder = self.folder
        self.kept: Any = None if folder.mark is None else folder.parse(folder.mark, StoreMark)
        self._logs: dict[str, Log] = {}
        self._prints, self._buckets = self._log("prints", np.uint64), self._log("buckets", np.uint16)
        self._asked = self._log("questions", np.int64)
        self._numbers, self._arguments = self._log("numbers", np.uint64), self._log("arguments", np.int32)
        self._journals: list[tuple[Log, array[int]]] = []
        self.parents = self._log("parents", np.uint32)
        self.origins = Origins(self.parents, self._log("ordinals", np.uint16))
        if self.kept is not None:
            self.origins.starts = [*self.kept["starts"]]
            names = [level["name"] for level in self.kept["levels"]]
            if not names or not all(map(ROWS_FILE.fullmatch, names)):
                raise folder.damaged("a level has an invalid file name")
            if self._prints.size != self._buckets.size:
                raise folder.damaged("prints and buckets differ in length")
        self._rows = self._log(self.kept["levels"][-1]["name"] if self.kept else "rows-0", np.int32)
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
        for prints, buckets in zip(self._prints.pieces(begin), self._buckets.pieces(begin), strict=True):
            if buckets.max() >= BUCKETS:  # the kernels check no index
                raise self.folder.damaged("a bucket is out of range")
            yield prints, buckets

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
            if not 0 < said[at] < len(said) - at:
                raise self.folder.damaged("questions has an invalid length")
            keys = said[at + 1 : at + 1 + int(said[at])]
            yield np.stack([keys >> 32, keys & 0xFFFFFFFF], axis=1)
            at += 1 + len(keys)

    def attach(self, tables: Tables, watch: Watch) -> None:
        tables.numbered.journal, watch.journal = array("Q"), array("i")
        self._journals = [(self._numbers, tables.numbered.journal), (self._arguments, watch.journal)]

    def checksum(self) -> tuple[int, int]:
        """Return the number and the sum of the fingerprints, neither of which depends on their order."""
        return self._prints.sync()

    def numbers(self) -> list[Numbers]:
        """Return the stored journal of `Numbered`."""
        numbers = self._numbers.read(0, self._numbers.size).tolist()
        return [*zip(numbers[::2], numbers[1::2], strict=False)]

    def arguments(self) -> Iterator[int]:
        """Yield the stored journal of `Watch`."""
        return chain.from_iterable(piece.tolist() for piece in self._arguments.pieces(0))

    def restore_level(self, mark: Any, tables: Tables, done: int = 0) -> Level:
        """Return a stored level, of which the first `done` rows are no longer needed.

        Raises WrongUsage unless every row is a well-formed state: the kernels check no index.
        """
        processes, width = len(tables.system.processes), mark["width"]
        widths = [stored for _, stored in mark["blocks"]]
        if (
            not processes < width <= processes + MOST_CANDIDATES
            or len(widths) != -(-mark["size"] // CHUNK)
            or max(widths, default=0) > width
            or not all(widths[done // CHUNK :])
        ):
            raise self.folder.damaged(f"a level in {mark['name']} has an invalid shape")
        check_width(tables.system, width - processes)
        level = Level.at(mark, self._log(mark["name"], np.int32), self._most_blocks(width))
        if not all(_are_states(block[:used], tables) for _, block, used in level.blocks() if used):
            raise self.folder.damaged(f"{mark['name']} has a row that is not a state")
        return level

    @property
    def is_due(self) -> bool:
        return self.folder.is_due

    def keep(self, levels: Sequence[Level], search: Mapping[str, Json], told: Mapping[str, Json]) -> None:
        """Write down how far the search is, with those levels that it still needs."""
        began = monotonic()
        for log, journal in self._journals:
            log.append(np.array(journal, journal.typecode))
            del journal[:]
        marks = [level.mark() for level in levels]
        needed = {self._rows.name, *(mark["name"] for mark in marks)}
        self._logs = {
            name: log for name, log in self._logs.items() if name in needed or not ROWS_FILE.fullmatch(name)
        }
        needed.update(self.folder.mark["logs"] if self.folder.mark else ())  # valid until it is replaced
        for path in [*self.folder.path.iterdir()]:
            if ROWS_FILE.fullmatch(path.name) and path.name not in needed:
                with suppress(OSError):  # the next checkpoint tries again
                    path.unlink()
        logs = {name: log.sync() for name, log in self._logs.items()}
        kept = {"logs": logs, "starts": [*self.origins.starts], "levels": marks}
        self.folder.write({**kept, "search": dict(search)}, told, began)


def _are_states(rows: Array, tables: Tables) -> bool:
    """Return whether each row has known local states, then known messages in order, then padding."""
    processes, network, known = len(tables.system.processes), tables.system.network, len(tables.messages)
    local_states, messages = rows[:, :processes], rows[:, processes:]
    if local_states.min() < 0 or local_states.max() >= len(tables.locals):
        return False
    if messages.min() < NO_MESSAGE or messages.max() >= known:
        return False
    if network.capacity is not None and (messages[:, network.capacity :] != NO_MESSAGE).any():
        return False
    ranks = np.append(tables.program.rank[:known], known)[messages]  # padding comes last
    return bool(((np.diff(ranks) >= (0 if network.bag else 1)) | (messages[:, 1:] == NO_MESSAGE)).all())
