"""A state store backed by files, for checkpoints and for searches that exceed memory.

Rows, predecessors and fingerprints are appended to files. At the memory limit, the in-memory visited set
stops growing. Successors that are not in it then stay pending until a sequential scan has compared them with
the fingerprints that exist only on disk.

A row takes 4 bytes for each process, and for each message of the state that has the most in flight. Only the
rows of the current and the next level are kept. Liveness checking cannot use files for its transitions.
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

from seatrial.checker.search.checkpoint import CheckpointPart
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.fingerprints import HashPair
from seatrial.checker.search.compiled.kernels.program import BUCKETS, NO_MESSAGE, ORDINAL_BITS
from seatrial.checker.search.compiled.levels import CHUNK, Level, PredecessorLog
from seatrial.checker.search.compiled.limits import MAX_CANDIDATES, check_width
from seatrial.checker.search.compiled.monitor import PropertyMonitor
from seatrial.checker.search.compiled.store.candidates import Candidates
from seatrial.checker.search.compiled.store.memory import NO_KEYS, StateStore
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.worker import WorkerPool
from seatrial.checker.search.records import StoreRecord
from seatrial.core.encoding import Json
from seatrial.support.platform import resident_bytes

UNLIMITED_MEMORY = 2**62
"""A memory limit that is never reached, so that the store does not spill."""

CHUNK_SIZE = 1 << 20
"""Items per read."""

BATCH_SIZE = 1 << 17
"""Items buffered before a write."""

MAX_FILE_ITEMS = 1 << 26
"""Once a rows file has this many items, the next level starts a new file, so that old ones can be deleted."""

VISITED_FRACTION, ROWS_FRACTION = 0.75, 0.05
"""Fractions of the memory limit: the usage at which the visited set stops growing, and the rows that each of
two levels may hold in memory. The remainder is for pending states."""

ROWS_FILE = re.compile("rows-([0-9]{1,19})")


class Log:
    """An append-only file of integers. Data covered by a checkpoint is never overwritten.

    `saved` is the item count and checksum from a checkpoint. The file is open only during a read or a write,
    since Windows cannot delete an open file.
    """

    def __init__(
        self, directory: CheckpointPart, name: str, dtype: npt.DTypeLike, saved: Iterable[int] = (0, 0)
    ) -> None:
        self.name, self._path = name, directory.path / name
        self._directory, self._dtype = directory, np.dtype(dtype)
        self.size, self._checksum = saved
        self._written = self.size
        self._buffer: list[Array] = []
        if self._checksum != sum(_sum(chunk) for chunk in self.chunks(0)) % 2**64:
            raise directory.damaged(f"{name} has the wrong checksum")

    def append(self, values: Array) -> None:
        """Append an array, which the caller must not modify afterwards."""
        self._buffer.append(values)
        self.size += len(values)
        if self.size - self._written > BATCH_SIZE:
            self._write()

    def _write(self, *, sync: bool = False) -> None:
        """Flush the buffer in one write, which is faster than many small ones."""
        values = np.concatenate([np.empty(0, self._dtype), *self._buffer])
        with self._directory.writing(), self._path.open("ab") as file:
            if file.tell() > self._written * self._dtype.itemsize:  # left over from a killed run
                file.truncate(self._written * self._dtype.itemsize)
            file.write(values.data)
            if sync:
                file.flush()
                os.fsync(file.fileno())
        self._buffer, self._written = [], self.size
        self._checksum = (self._checksum + _sum(values)) % 2**64

    def read(self, begin: int, end: int) -> Array:
        """Return the items from `begin` to `end`."""
        if end > self.size:
            raise self._directory.damaged(f"{self.name} is too short")
        if end > self._written:
            self._write()
        values = np.empty(0, self._dtype)
        try:
            with suppress(FileNotFoundError):
                values = np.fromfile(
                    self._path, self._dtype, end - begin, offset=begin * self._dtype.itemsize
                )
        except OSError as error:
            raise self._directory.damaged(f"{self.name} cannot be read ({error.strerror})") from error
        if len(values) < end - begin:
            raise self._directory.damaged(f"{self.name} is too short")
        return values

    def has_same_prefix(self, other: "Log", count: int) -> bool:
        """Return whether the first `count` items of both columns are equal."""
        ranges = ((offset, min(count, offset + CHUNK_SIZE)) for offset in range(0, count, CHUNK_SIZE))
        return all(np.array_equal(self.read(*span), other.read(*span)) for span in ranges)

    def chunks(self, begin: int) -> Iterator[Array]:
        """Yield the items from `begin` on, in chunks."""
        for offset in range(begin, self.size, CHUNK_SIZE):
            yield self.read(offset, min(self.size, offset + CHUNK_SIZE))

    def sync(self) -> tuple[int, int]:
        """Flush to disk, and return the item count and checksum."""
        self._write(sync=True)
        return self.size, self._checksum


def _sum(values: Array) -> int:
    return int(values.sum(dtype=np.int64))


class DiskStore(StateStore):
    """A state store in a directory. It aims to keep the whole process within `memory` bytes."""

    is_persistent = True
    memory: int

    def __init__(self, directory: CheckpointPart, memory: int) -> None:
        self.checkpoint, self.memory = directory, memory
        self.load()

    def load(self) -> None:
        """Load the checkpoint without changing any file. Raises WrongUsage if a file is damaged."""
        super().__init__()
        directory = self.checkpoint
        self.saved: Any = (
            None if directory.resume_point is None else directory.parse(directory.resume_point, StoreRecord)
        )
        self._columns: dict[str, Log] = {}
        # The file names are part of the checkpoint format.
        self._fingerprints = self._column("prints", np.uint64)
        self._buckets = self._column("buckets", np.uint16)
        self._queries = self._column("questions", np.int64)
        self._hashes = self._column("numbers", np.uint64)
        self._arguments = self._column("arguments", np.int32)
        self._journals: list[tuple[Log, array[int]]] = []
        self.parents = self._column("parents", np.uint32)
        self.predecessors = PredecessorLog(self.parents, self._column("ordinals", np.uint16))
        if self.saved is not None:
            self.predecessors.starts = [*self.saved["starts"]]
            names = [level["name"] for level in self.saved["levels"]]
            if not names or not all(map(ROWS_FILE.fullmatch, names)):
                raise directory.damaged("a level has an invalid file name")
            if self._fingerprints.size != self._buckets.size:
                raise directory.damaged("prints and buckets differ in length")
        self._rows = self._column(self.saved["levels"][-1]["name"] if self.saved else "rows-0", np.int32)
        self._pending: Candidates | None = None
        self._in_memory = 0
        self._freeze_if_full(0)
        self._load_visited()

    def _column(self, name: str, dtype: npt.DTypeLike) -> Log:
        if name not in self._columns:
            self._columns[name] = Log(
                self.checkpoint, name, dtype, (self.saved or {"logs": {}})["logs"].get(name, (0, 0))
            )
        return self._columns[name]

    def _load_visited(self) -> None:
        """Load as many stored fingerprints into the visited set as memory allows."""
        for fingerprints, buckets in self._chunks(0):
            if not self._has_capacity(len(fingerprints)):
                break
            self.visited.put(fingerprints, buckets)
            self._in_memory += len(fingerprints)
        if self.visited.states != self._in_memory:
            raise self.checkpoint.damaged("it contains a duplicate state")

    def _chunks(self, begin: int) -> Iterator[tuple[Array, Array]]:
        for fingerprints, buckets in zip(
            self._fingerprints.chunks(begin), self._buckets.chunks(begin), strict=True
        ):
            if buckets.max() >= BUCKETS:  # kernels do no bounds checking
                raise self.checkpoint.damaged("a bucket is out of range")
            yield fingerprints, buckets

    def _has_capacity(self, more: int) -> bool:
        """Return whether the visited set can take `more` states. Once it cannot, it never grows again."""
        if self._pending is None and (needed := self.visited.bytes_for(more)):
            self._freeze_if_full(needed)
        return self._pending is None

    def _freeze_if_full(self, more: int) -> None:
        """Stop growing the in-memory visited set if `more` bytes would exceed its share of the limit.

        From then on, successors wait in the pending table until `deduplicate`.
        """
        if resident_bytes() + more > VISITED_FRACTION * self.memory:
            self._pending = Candidates()

    @property
    def states(self) -> int:
        return self._fingerprints.size

    def begin(self, fingerprints: Array, buckets: Array) -> None:
        super().begin(fingerprints, buckets)
        self._append_visited(fingerprints, buckets)

    def _append_visited(self, fingerprints: Array, buckets: Array) -> None:
        self._fingerprints.append(fingerprints)
        self._buckets.append(buckets)

    def level(self, width: int) -> Level:
        if self._rows.size > MAX_FILE_ITEMS:
            self._rows = self._column(f"rows-{len(self.predecessors.starts)}", np.int32)
        return Level(width, self._rows, self._max_blocks(width))

    def _max_blocks(self, width: int) -> int:
        return int(ROWS_FRACTION * self.memory) // (CHUNK * width * 4)

    def submit(self, pool: WorkerPool, first: int) -> bool:
        if self._has_capacity(sum(worker.found for worker in pool.workers)):
            super().submit(pool, first)
            for worker in pool.workers:
                new = np.flatnonzero(worker.fresh)
                self._append_visited(worker.steps.fingerprints[new], worker.steps.buckets[new])
            self._in_memory = self._fingerprints.size
            return True
        assert self._pending is not None
        for worker in pool.workers:
            found = worker.steps.fingerprints, worker.steps.buckets, worker.steps.keys, worker.found
            self._pending.submit(self.visited.table, found, first << ORDINAL_BITS)
        return False

    @property
    def is_full(self) -> bool:
        """Whether growing the pending table would exceed the memory limit."""
        if self._pending is None or 2 * self._pending.used < self._pending.fingerprints.size:
            return False
        return resident_bytes() + 4 * self._pending.fingerprints.nbytes > self.memory

    def deduplicate(self) -> Array:
        if self._pending is None or not self._pending.used:
            return NO_KEYS
        for fingerprints, buckets in self._chunks(self._in_memory):
            self._pending.discard(fingerprints, buckets)
        return self._pending.deduplicate(self._append_visited)

    # Checkpoints

    def record_queries(self, keys: Array) -> None:
        self._queries.append(np.concatenate([[len(keys)], keys]))

    def queries(self) -> Iterator[Array]:
        stored = self._queries.read(0, self._queries.size)
        offset = 0
        while offset < len(stored):
            if not 0 < stored[offset] < len(stored) - offset:
                raise self.checkpoint.damaged("questions has an invalid length")
            keys = stored[offset + 1 : offset + 1 + int(stored[offset])]
            yield np.stack([keys >> 32, keys & 0xFFFFFFFF], axis=1)
            offset += 1 + len(keys)

    def attach(self, tables: Tables, monitor: PropertyMonitor) -> None:
        tables.hasher.journal, monitor.journal = array("Q"), array("i")
        self._journals = [(self._hashes, tables.hasher.journal), (self._arguments, monitor.journal)]

    def checksum(self) -> tuple[int, int]:
        """Return the number and the sum of the fingerprints, neither of which depends on their order."""
        return self._fingerprints.sync()

    def stored_hashes(self) -> list[HashPair]:
        """Return the hashes of the stored search's values in order of discovery, for `ValueHasher.adopt`."""
        values = self._hashes.read(0, self._hashes.size).tolist()
        return [*zip(values[::2], values[1::2], strict=False)]

    def arguments(self) -> Iterator[int]:
        """Yield the stored record of the properties' arguments, as integers for `PropertyMonitor.replay`."""
        return chain.from_iterable(chunk.tolist() for chunk in self._arguments.chunks(0))

    def restore_level(self, record: Any, tables: Tables, done: int = 0) -> Level:
        """Return a stored level, of which the first `done` rows are no longer needed.

        Raises WrongUsage unless every row is a well-formed state: kernels do no bounds checking.
        """
        processes, width = len(tables.system.processes), record["width"]
        widths = [stored for _, stored in record["blocks"]]
        if (
            not processes < width <= processes + MAX_CANDIDATES
            or len(widths) != -(-record["size"] // CHUNK)
            or max(widths, default=0) > width
            or not all(widths[done // CHUNK :])
        ):
            raise self.checkpoint.damaged(f"a level in {record['name']} has an invalid shape")
        check_width(tables.system, width - processes)
        level = Level.restore(record, self._column(record["name"], np.int32), self._max_blocks(width))
        if not all(_are_states(block[:used], tables) for _, block, used in level.blocks() if used):
            raise self.checkpoint.damaged(f"{record['name']} has a row that is not a state")
        return level

    @property
    def is_due(self) -> bool:
        return self.checkpoint.is_due

    def save_checkpoint(
        self, levels: Sequence[Level], search: Mapping[str, Json], progress: Mapping[str, Json]
    ) -> None:
        started = monotonic()
        for column, journal in self._journals:
            column.append(np.array(journal, journal.typecode))
            del journal[:]
        records = [level.save() for level in levels]
        needed = {self._rows.name, *(record["name"] for record in records)}
        self._columns = {
            name: column
            for name, column in self._columns.items()
            if name in needed or not ROWS_FILE.fullmatch(name)
        }
        # The previous checkpoint must stay valid until it is replaced.
        needed.update(self.checkpoint.resume_point["logs"] if self.checkpoint.resume_point else ())
        newest = int(self._rows.name.removeprefix("rows-"))
        for path in [*self.checkpoint.path.iterdir()]:
            if (
                (match := ROWS_FILE.fullmatch(path.name))
                and int(match[1]) < newest
                and path.name not in needed
            ):
                with suppress(OSError):  # the next checkpoint tries again
                    path.unlink()
        logs = {name: column.sync() for name, column in self._columns.items()}
        saved = {"logs": logs, "starts": [*self.predecessors.starts], "levels": records}
        self.checkpoint.write({**saved, "search": dict(search)}, progress, started)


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
