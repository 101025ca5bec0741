"""A worker process in a distributed search, and the query log that keeps ids consistent across nodes."""

from array import array
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

import numpy as np
from attrs import define, evolve, field, frozen

from seatrial.checker.search.checkpoint import CheckpointPart
from seatrial.checker.search.compiled.arrays import Array, add_new_keys
from seatrial.checker.search.compiled.expansion import Expansion
from seatrial.checker.search.compiled.fingerprints import HashPair
from seatrial.checker.search.compiled.kernels.program import BUCKETS, HALF, ORDINAL_BITS
from seatrial.checker.search.compiled.levels import CHUNK, Level
from seatrial.checker.search.compiled.monitor import Step
from seatrial.checker.search.compiled.store.candidates import Candidates
from seatrial.checker.search.compiled.store.disk import UNLIMITED_MEMORY, DiskStore
from seatrial.checker.search.compiled.store.memory import StateStore
from seatrial.checker.search.compiled.worker import ROWS
from seatrial.core.errors import WrongUsage
from seatrial.core.property import Property, PropertyKind
from seatrial.core.system import System

RECENT_CAPACITY = 256
"""Entries per bucket in the cache that avoids sending a fingerprint twice."""

NO_QUERY: Array = np.empty((0, 2), np.int64)

SyncQueries = Callable[[int, Array], Sequence[Array]]
"""The signature of `QueryLog.sync_queries`."""

Successors = tuple[Array, Array, Array]
"""Fingerprints, their buckets, and the keys of the steps that reach them."""


NO_SUCCESSORS: Successors = np.empty(0, np.uint64), np.empty(0, np.uint16), np.empty(0, np.int64)


class QueryLog:
    """A totally ordered log of the model queries, (local state, event), that assign new ids.

    Every node evaluates the whole log in order, so all assign the same ids and can exchange rows.
    """

    def __init__(self, batches: Iterable[Array] = ()) -> None:
        self._batches = [*batches]
        self._seen = {pair for batch in self._batches for pair in map(tuple, batch.tolist())}

    def sync_queries(self, known: int, missing: Array) -> Sequence[Array]:
        """Append the new queries in `missing`, and return all batches after the first `known`."""
        new = add_new_keys(map(tuple, missing.tolist()), self._seen)
        if new:
            self._batches.append(np.array(new, np.int64))
        return self._batches[known:]


@frozen
class Problem:
    """The system and the properties to check, and whether to use symmetry reduction."""

    system: System
    properties: Sequence[Property]
    symmetric: bool = False

    @classmethod
    def rebuild(
        cls,
        factory: Callable[[], tuple[System, Sequence[Property]]],
        kinds: Sequence[tuple[str, PropertyKind]],
        *,
        symmetric: bool,
    ) -> "Problem":
        """Recreate a problem on another machine, from the system and the properties that `factory` returns.

        `kinds` selects the properties by name, and gives the kind that each has in this search.
        """
        system, known = factory()
        by_name = {prop.name: prop for prop in known}
        return cls(system, [evolve(by_name[name], kind=kind) for name, kind in kinds], symmetric)


@define
class Ledger:
    """Counts of the states that a node handled in one level, by which the coordinator detects lost data."""

    sent: Array
    """The `_tally` of the successors for each owner, including this node."""
    received: Array = field(factory=lambda: np.zeros(2, np.uint64))
    expanded: int = 0
    visited: int = 0
    levels: int = 0
    """The levels for which the node has recorded predecessors, from which traces are built."""


@frozen
class NodeResult:
    """One node's results for a level, which the coordinator merges."""

    new_states: int
    transitions: int
    bounds_reached: int
    orbits: int
    taken: Array
    deadlocked_row: int | None
    combinations: int
    violated: frozenset[str]
    witnesses: Mapping[str, str]
    evaluated: frozenset[str]
    local_queries: Array
    """The (local state, event) pairs that this node evaluated without the shared log."""
    arguments: Sequence[int]
    """The journal of the node's `PropertyMonitor`, for the coordinator's checkpoint."""
    ledger: Ledger


class SyncedExpansion(Expansion):
    """An `Expansion` that calls the model in the order of the shared `QueryLog`, so that all ids agree."""

    shares_ids = True
    sync_queries: SyncQueries
    query_batches: list[Array]

    def _memoize(self, missing: Array) -> None:
        for batch in self.sync_queries(len(self.query_batches), missing):
            self._memoize_locally(batch)
            self.query_batches.append(batch)

    def _memoize_locally(self, missing: Array) -> None:
        """Evaluate queries without adding them to the shared log."""
        super()._memoize(missing)


class SearchNode(SyncedExpansion):
    """Holds a contiguous range of each level and one partition of the visited set.

    For each level, the coordinator calls `start_level` (or `export_rows` and `import_rows` to rebalance),
    `expand` and `submit`, `deduplicate`, and `finish_level`. With a `directory`, the node can write
    checkpoints and resume from them.
    """

    def __init__(
        self,
        index: int,
        nodes: int,
        problem: Problem,
        sync_queries: SyncQueries,
        directory: CheckpointPart | None = None,
    ) -> None:
        store = StateStore() if directory is None else DiskStore(directory, UNLIMITED_MEMORY)
        super().__init__(problem.system, problem.properties, store, 1, symmetric=problem.symmetric)
        self.sync_queries, self.query_batches, self._directory = sync_queries, [], directory
        self._index, self._nodes, self._offset = index, nodes, 0
        self.pool.workers[0].recent = np.zeros((BUCKETS, RECENT_CAPACITY), np.uint64)
        self._pending = Candidates()
        self._ledger = Ledger(np.zeros((nodes, 2), np.uint64))
        self._own: list[Successors] = []
        self._local_queries = [NO_QUERY]
        self._expanding = self._newest = Level(len(self.system.processes))

    def prepare(self, aliases: Mapping[HashPair, HashPair], digest: str) -> None:
        """Build the same tables as the coordinator, and load this node's rows from its checkpoint, if any.

        `aliases` are the coordinator's `ValueHasher.aliases`. Raises WrongUsage if the ids do not match
        `digest`.
        """
        self.tables.hasher.add_aliases(aliases)
        self.tables.row_of(self.system.initial())
        self.compare(digest)
        self.predecessors.has_root = False
        if isinstance(self.store, DiskStore) and self.store.saved:
            self._newest = self.store.restore_level(self.store.saved["levels"][-1], self.tables)

    def compare(self, digest: str) -> None:
        """Catch up with the query log, and raise WrongUsage unless `Tables.ids_digest` equals `digest`."""
        self._memoize(NO_QUERY)
        if self.tables.ids_digest() != digest:
            raise WrongUsage(
                "invalid --cluster: the model behaves differently on a node. Use the same seatrial, Python "
                "and model on all machines, and make sure that the model is deterministic"
            )

    def _memoize(self, missing: Array) -> None:
        is_local = np.array([self.tables.needs_no_new_ids(*pair) for pair in missing.tolist()], np.bool_)
        if not is_local.all() or not len(is_local):
            super()._memoize(missing[~is_local])
        if is_local.any():
            self._local_queries.append(missing[is_local])
            self._memoize_locally(missing[is_local])

    def begin(self, rows: Array, fingerprints: Array, buckets: Array) -> tuple[int, int]:
        """Load the initial rows and visited fingerprints, and return how many of each the node holds."""
        self.store.begin(fingerprints, buckets)
        self._newest = self.store.level(rows.shape[1])
        _append(self._newest, rows)
        return self._newest.size, self.store.states

    def save_checkpoint(self) -> Any:
        """Write a checkpoint, and return the record to resume from."""
        assert self._directory is not None
        self.store.save_checkpoint([self._newest], {}, {})
        return self._directory.resume_point

    def export_rows(self, begin: int, end: int) -> Array:
        """Return a range of the newest level's rows."""
        blocks = self._newest.blocks(begin)
        return np.concatenate(
            [rows[max(0, begin - offset) : end - offset] for offset, rows, _ in blocks if offset < end]
        )

    def import_rows(self, begin: int, *chunks: Array) -> None:
        """Replace this node's rows after rebalancing, then call `start_level`."""
        self._newest = Level(max((rows.shape[1] for rows in chunks), default=self._newest.width))
        for rows in chunks:
            _append(self._newest, rows)
        self.start_level(begin)

    def start_level(self, begin: int) -> None:
        """Prepare to expand this node's rows, which start at index `begin` of the whole level."""
        self._memoize(NO_QUERY)
        self.monitor.journal = array("i") if self.store.is_persistent else None
        self._offset, self._expanding = begin, self._newest
        self._ledger = Ledger(np.zeros((self._nodes, 2), np.uint64))
        self._newest = self._level(self._expanding.width)
        self.transitions, self.bounds_reached, self.orbits, self.deadlocked_row = 0, 0, 0, None
        self.taken = np.zeros(0, np.int64)
        self.visits = np.zeros(0, np.int64)
        self._local_queries = [NO_QUERY]

    def expand(self, begin: int, end: int) -> list[Successors]:
        """Expand this node's rows `begin` to `end`, and return the successors to send to each node.

        A successor goes to the node that owns its fingerprint. This node's own entry is empty, because it
        keeps those successors for its next `submit`.
        """
        partitions = [[NO_SUCCESSORS] * self._nodes]
        end = min(end, self._expanding.size)
        assert CHUNK % ROWS == 0, "a batch is within one block"
        for offset in range(begin, end, ROWS):
            first = offset // CHUNK * CHUNK
            self._expand(
                self._expanding, self._newest, first, offset - first, min(end, offset + ROWS) - first
            )
            (worker,) = self.pool.workers
            keys = worker.steps.keys[: worker.found] + ((self._offset + first) << ORDINAL_BITS)
            successors = partition_by_owner(
                worker.steps.fingerprints, worker.steps.buckets, keys, self._nodes
            )
            self._ledger.expanded += min(ROWS, end - offset)
            self._ledger.sent += [_tally(fingerprints) for fingerprints, _, _ in successors]
            self._own.append(successors[self._index])
            successors[self._index] = NO_SUCCESSORS
            partitions.append(successors)
            self._add_statistics(first)
            self.monitor.check_queued(self.pool.workers)
        return [concatenate_successors(successors) for successors in zip(*partitions, strict=True)]

    def submit(self, *successors: Successors) -> None:
        """Add successors that this node owns to the pending table, unless they are visited."""
        for fingerprints, buckets, keys in (*self._own, *successors):
            self._pending.submit(self.store.visited.table, (fingerprints, buckets, keys, len(keys)))
            self._ledger.received += _tally(fingerprints)
        self._own = []

    def deduplicate(self, offsets: Sequence[int]) -> list[Array]:
        """Mark the pending states as visited, and return their step keys, in one array for each source node.

        `offsets` has the index in the level of each node's first row.
        """
        keys = self._pending.deduplicate(self.store.begin)
        boundaries = np.array(offsets[1:], np.uint64) << np.uint64(ORDINAL_BITS)
        return np.split(keys, np.searchsorted(keys, boundaries))

    def finish_level(self, *keys: Array) -> NodeResult:
        """Build the new states that this node's steps discovered, and return its results for the level.

        `keys` has an array of step keys from each node's `deduplicate`.
        """
        own_keys = np.sort(np.concatenate(keys)) - np.uint64(self._offset << ORDINAL_BITS)
        self.build(self._expanding, self._newest, own_keys)
        return NodeResult(
            self._newest.size,
            self.transitions,
            self.bounds_reached,
            self.orbits,
            self.action_counts(),
            None if self.deadlocked_row is None else self._offset + self.deadlocked_row,
            self.monitor.combinations,
            frozenset(self.monitor.violated),
            self.monitor.witnesses,
            frozenset(self.inspector.evaluated),
            np.concatenate(self._local_queries),
            self.monitor.journal or (),
            evolve(self._ledger, visited=self.store.states, levels=len(self.predecessors.starts)),
        )

    def first_violation(self) -> Step | None:
        """Return the first violating step from this node's rows."""
        origin = partial(self.predecessors.of, len(self.predecessors.starts) - 1)
        step = self.monitor.first_violation(self._expanding, self._newest, origin)
        return None if step is None else (self._offset + step[0], step[1])

    def origin(self, level: int, index: int) -> Step:
        """Return the parent's index on this node and the action index for a state discovered here."""
        return self.predecessors.of(level, index)


def _tally(fingerprints: Array) -> Array:
    """Return the number of fingerprints and their sum, which tells batches of the same size apart."""
    return np.array([len(fingerprints), fingerprints.sum()], np.uint64)


def _append(level: Level, rows: Array) -> None:
    """Append rows to a level that is at least as wide."""
    offset, done = level.reserve(len(rows)), 0
    while done < len(rows):
        block, begin, count = level.span(offset + done, len(rows) - done)
        block[begin : begin + count, : rows.shape[1]] = rows[done : done + count]
        block[begin : begin + count, rows.shape[1] :] = -1
        done += count


def concatenate_successors(successors: Iterable[Successors]) -> Successors:
    fingerprints, buckets, keys = zip(*successors, strict=True)
    return np.concatenate(fingerprints), np.concatenate(buckets), np.concatenate(keys)


def partition_by_owner(fingerprints: Array, buckets: Array, keys: Array, nodes: int) -> list[Successors]:
    """Split successors by the node that owns their fingerprint."""
    # Use the middle bits: the low ones select the slot, and symmetry reduction biases the high ones to 0.
    owners = (fingerprints[: len(keys)] >> HALF & np.uint64(0xFFFF)) * np.uint64(nodes) >> np.uint64(16)
    chosen = (np.flatnonzero(owners == node) for node in range(nodes))
    return [(fingerprints[indices], buckets[indices], keys[indices]) for indices in chosen]
