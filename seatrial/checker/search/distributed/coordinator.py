"""The coordinator of a distributed search. It searches locally until a level is worth distributing."""

from bisect import bisect_right
from collections.abc import Callable, Sequence
from itertools import accumulate, product
from logging import getLogger
from operator import sub
from time import monotonic
from typing import Any, TypeVar

import numpy as np
from attrs import evolve

from seatrial.checker.search.checkpoint import INTERVAL_FACTOR
from seatrial.checker.search.compiled.arrays import Array, add_new_keys, resized
from seatrial.checker.search.compiled.fingerprints import collision_probability
from seatrial.checker.search.compiled.levels import Level
from seatrial.checker.search.compiled.monitor import Step
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.store.disk import DiskStore
from seatrial.checker.search.compiled.store.memory import StateStore
from seatrial.checker.search.distributed.node import (
    NO_QUERY,
    NodeResult,
    Problem,
    QueryLog,
    SyncedExpansion,
    partition_by_owner,
)
from seatrial.checker.search.distributed.transport import NodeLostError, Transport
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result, Violation
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage

LOG = getLogger("seatrial")

T = TypeVar("T")

MIN_DISTRIBUTED_LEVEL = 20_000
"""Smaller levels do not repay the cost of starting the nodes and synchronizing them."""

BATCH_SIZE = 1 << 17
"""Rows that a node expands before it sends the successors to their owners."""

MAX_PENDING_CALLS = 3
"""Limits the memory used by successors in transit."""

MAX_IMBALANCE = 1.25
"""Rows are rebalanced when a node holds this multiple of the average."""

MAX_NODE_LOSSES = 3
"""How often a level is retried after losing a node."""


class Coordinator(SyncedExpansion, Exploration):
    """A search that delegates large levels to nodes and combines their results."""

    def __init__(
        self,
        problem: Problem,
        limits: Limits,
        on_progress: ProgressCallback,
        transport: Transport,
        *,
        until: str | None = None,
        store: StateStore | None = None,
    ) -> None:
        arguments = problem.system, problem.properties, limits, on_progress, until, problem.symmetric
        Exploration.__init__(self, *arguments, workers=1, store=store)
        self.sync_queries, self.query_batches = QueryLog().sync_queries, []
        self._transport, self._is_distributed = transport, False
        self._initial: list[tuple[Array, Array, Array]] = []
        """Each node's initial rows, fingerprints and buckets."""
        self._records: list[Json] = []
        """Each node's latest checkpoint record, which supersedes its initial data."""
        self._split_depth = self._saved_depth = 0
        """The depths at which the search was distributed, and at which the nodes last saved."""
        self._node_depth = -1
        """The depth that the nodes have reached, or -1 if they are not running."""
        self._balanced_offsets: list[list[int]] = []
        self._found_offsets: list[list[int]] = []
        """Each node's row offset in each level, then the level's size: after rebalancing, and as found."""
        self._combinations = 0
        self._repeated, self._to_repeat = set[tuple[int, int]](), list[Array]()
        """Model queries that nodes evaluated locally: those repeated here, and those still to repeat."""
        self._due = 0.0
        """The earliest time for the nodes' next checkpoint."""

    def run(self) -> Result:
        try:
            return super().run()
        finally:
            self._transport.close()

    @property
    def states(self) -> int:
        return super().states + sum(offsets[-1] for offsets in self._found_offsets[1:])

    def _advance(self, level: Level, next_level: Level, done: int) -> None:
        if not self._is_distributed:
            # Nodes cannot stop within a level, where a rebuild may have to be compared.
            if done or level.size < MIN_DISTRIBUTED_LEVEL or (self.baseline and self.baseline.done):
                super()._advance(level, next_level, done)
                return
            self._distribute(level)
        if self.store.is_due and monotonic() >= self._due:
            self._save_checkpoint(level, next_level, 0)
        reports = self._on_nodes(self.depth, lambda: self._compute_level(can_stop=True))
        self._merge_reports(reports)
        next_level.size = self._found_offsets[-1][-1]
        if not next_level.size or self.monitor.violated:
            self._on_nodes(self.depth + 1, lambda: self._on_all("compare", self.tables.ids_digest()))

    def _distribute(self, level: Level) -> None:
        """Partition a level and the visited set among the nodes."""
        self._transport.open(None)
        self._is_distributed = True
        nodes, table = self._transport.nodes, self.store.visited.table
        buckets = np.nonzero(table)[0].astype(np.uint16)
        visited = partition_by_owner(table[table != 0], buckets, buckets, nodes)
        rows = np.array_split(np.concatenate([rows[:used] for _, rows, used in level.blocks()]), nodes)
        self._initial = [(chunk, *owned[:2]) for chunk, owned in zip(rows, visited, strict=True)]
        self._split_depth = self._saved_depth = self.depth
        self._found_offsets = [[0, *accumulate(map(len, rows))]]

    def _on_nodes(self, depth: int, operation: Callable[[], T]) -> T:
        """Compute levels on the nodes until they are at `depth`, and then return ``operation()``.

        If a node is lost, all nodes restart from their last saved level, and this is tried again. Raises
        WrongUsage after more than `MAX_NODE_LOSSES` losses.
        """
        for _ in range(MAX_NODE_LOSSES + 1):
            try:
                if self._node_depth < 0:
                    self._start()
                while self._node_depth < depth:
                    self._compute_level()
                return operation()
            except NodeLostError as error:
                self._node_depth = -1
                cause = str(error)  # a log record that held the exception would keep the search's tables
                LOG.warning("a node of the cluster was lost (%s): resuming from the last saved level", cause)
        raise WrongUsage(
            f"the cluster has lost nodes {MAX_NODE_LOSSES + 1} times in one level. "
            "Check that the machines stay up and have enough memory"
        )

    def _on_all(self, method: str, *args: Any) -> list[Any]:
        """Call a method on every node, and return the results."""
        return self._transport.get(
            [self._transport.call(node, method, *args) for node in range(self._transport.nodes)]
        )

    def _start(self) -> None:
        """Start the nodes from their last checkpoint, or from their initial data."""
        directories: list[tuple[str, Json]] = []
        if isinstance(self.store, DiskStore):
            path = self.store.checkpoint.path.resolve()
            records = self._records or [None] * self._transport.nodes
            directories = [(str(path / f"node-{node}"), record) for node, record in enumerate(records)]
        self._transport.start(self.query_batches, directories)
        self.sync_queries = self._transport.sync_queries
        self._on_all("prepare", self.tables.hasher.aliases, self.tables.ids_digest())
        initial = [] if self._records else self._initial
        loading = [self._transport.call(node, "begin", *data) for node, data in enumerate(initial)]
        # A checkpoint may follow at once, and would make a loss permanent.
        if self._transport.get(loading) != [(len(rows), len(visited)) for rows, visited, _ in initial]:
            raise NodeLostError("the initial states of the nodes do not add up")
        self._node_depth = self._saved_depth
        del (
            self._found_offsets[self._node_depth - self._split_depth + 1 :],
            self._balanced_offsets[self._node_depth - self._split_depth :],
        )

    def _compute_level(self, *, can_stop: bool = False) -> list[NodeResult]:
        """Compute the next level on the nodes, and return their reports. Limits apply only if `can_stop`."""
        call, get, nodes = self._transport.call, self._transport.get, range(self._transport.nodes)
        balanced = self._rebalance()
        in_flight, partitions = list[list[Any]](), list[list[Any]]()

        def forward() -> None:
            in_flight.append([call(node, "submit", *[parts[node] for parts in partitions]) for node in nodes])

        sizes = np.diff(balanced)
        for begin in range(0, sizes.max(), BATCH_SIZE):
            if can_stop and self._limit_reached(max(0, balanced[-1] - begin * len(nodes)), 0):
                sizes = np.minimum(sizes, begin)
                break
            expanded = [call(node, "expand", begin, begin + BATCH_SIZE, parts=len(nodes)) for node in nodes]
            forward()  # overlap the transfer of the previous batch with the expansion of this one
            partitions = expanded
            if len(in_flight) > MAX_PENDING_CALLS:
                get(in_flight.pop(0))
        forward()
        self._memoize(NO_QUERY)  # while the nodes work
        self._repeat_queries()
        for futures in in_flight:
            get(futures)
        new_keys = [call(node, "deduplicate", balanced[:-1], parts=len(nodes)) for node in nodes]
        reports: list[NodeResult] = get(
            [call(node, "finish_level", *[keys[node] for keys in new_keys]) for node in nodes]
        )
        self._reconcile(reports, sizes)
        self._memoize(NO_QUERY)
        self._balanced_offsets.append(balanced)
        self._found_offsets.append([0, *accumulate(report.new_states for report in reports)])
        self._node_depth += 1
        return reports

    def _reconcile(self, reports: Sequence[NodeResult], sizes: Array) -> None:
        """Raise NodeLostError if the nodes' counts show that a state was dropped or duplicated.

        `sizes` has the number of rows that each node should have expanded.
        """
        ledgers = [report.ledger for report in reports]
        known = self.states + sum(report.new_states for report in reports)
        for subject, expected, actual in (
            ("expanded", sizes, [ledger.expanded for ledger in ledgers]),
            ("received", sum(ledger.sent for ledger in ledgers), [ledger.received for ledger in ledgers]),
            ("earlier", 1, len({ledger.levels for ledger in ledgers})),
            ("visited", known, sum(ledger.visited for ledger in ledgers)),
        ):
            if not np.array_equal(expected, actual):
                raise NodeLostError(f"the {subject} states of level {self._node_depth} do not add up")

    def _rebalance(self) -> list[int]:
        """Start the newest level on every node, first moving rows between nodes if one has too many.

        Return the index in the level of each node's first row, followed by the size of the level.
        """
        call, get, nodes = self._transport.call, self._transport.get, self._transport.nodes
        found = self._found_offsets[-1]
        total = found[-1]
        is_even = (
            max(map(sub, found[1:], found)) <= MAX_IMBALANCE * total / nodes + MIN_DISTRIBUTED_LEVEL // nodes
        )
        if is_even:
            get([call(node, "start_level", begin) for node, begin in enumerate(found[:-1])])
            return found
        balanced = [total * node // nodes for node in range(nodes + 1)]
        transfers: list[list[Any]] = [[] for _ in range(nodes)]
        for sender, receiver in product(range(nodes), repeat=2):
            first = max(found[sender], balanced[receiver])
            last = min(found[sender + 1], balanced[receiver + 1])
            if first < last:
                transfers[receiver].append(
                    call(sender, "export_rows", first - found[sender], last - found[sender])
                )
        get([call(node, "import_rows", balanced[node], *chunks) for node, chunks in enumerate(transfers)])
        return balanced

    def _merge_reports(self, reports: Sequence[NodeResult]) -> None:
        """Merge the nodes' reports into the search's totals."""
        for report in reports:
            self.transitions += report.transitions
            self.bounds_reached |= report.bounds_reached
            self.orbits += report.orbits
            taken = resized(report.taken, (max(len(report.taken), len(self.taken)),))
            taken[: len(self.taken)] += self.taken
            self.taken = taken
            if self.deadlocked_row is None:
                self.deadlocked_row = report.deadlocked_row
            self.monitor.violated |= report.violated
            self.monitor.witnesses = {**report.witnesses, **self.monitor.witnesses}
            self.inspector.evaluated |= report.evaluated
            self._to_repeat.append(report.local_queries)
            if self.monitor.journal is not None:
                self.monitor.journal.extend(report.arguments)
        self._combinations = sum(report.combinations for report in reports)

    def _repeat_queries(self) -> None:
        """Evaluate in this process the reactions that nodes have evaluated only for themselves.

        Calls of rules are counted here for the report, which would otherwise miss those.
        """
        while self._to_repeat:
            new = add_new_keys(map(tuple, self._to_repeat.pop().tolist()), self._repeated)
            if new:
                self._memoize_locally(np.array(new, np.int64))

    # Trace reconstruction

    def _first_violation(self, level: Level, next_level: Level) -> Step | None:
        if not self._is_distributed:
            return super()._first_violation(level, next_level)
        if not self.monitor.violated:
            return None
        steps = self._on_nodes(self.depth + 1, lambda: self._on_all("first_violation"))
        return next((step for step in steps if step is not None), None)

    def _path(self, depth: int, index: int) -> list[int]:
        if not self._is_distributed or depth <= self._split_depth:
            return super()._path(depth, index)
        transport, level = self._transport, depth - self._split_depth

        def origin() -> tuple[int, int]:
            found = self._found_offsets[level]
            node = bisect_right(found, index) - 1
            ((parent, action),) = transport.get([transport.call(node, "origin", level, index - found[node])])
            return self._balanced_offsets[level - 1][node] + parent, action

        parent, action = self._on_nodes(self.depth + 1, origin)
        return [*self._path(depth - 1, parent), action]

    # Checkpoints

    def _save_checkpoint(self, level: Level, next_level: Level, done: int) -> None:
        if self._is_distributed and self.store.is_persistent and not self.monitor.violated:
            self._repeat_queries()
            # The empty level that ends a search does not count towards its depth.
            self._records = self._on_nodes(self.depth if level.size else self.depth + 1, self._save_nodes)
            self._saved_depth = self.depth
        super()._save_checkpoint(level, next_level, done)

    def _save_nodes(self) -> list[Json]:
        """Checkpoint every node, and return their records.

        The next checkpoint is scheduled so that saving takes only a small share of the time.
        """
        started = monotonic()
        records = self._on_all("save_checkpoint")
        self._due = monotonic() + INTERVAL_FACTOR * (monotonic() - started)
        return records

    def _level_sizes(self) -> list[Json]:
        return [*super()._level_sizes(), *(offsets[-1] for offsets in self._found_offsets[1:])]

    def _snapshot(self) -> dict[str, Json]:
        shared: Json = [
            self._split_depth,
            self._found_offsets,
            self._balanced_offsets,
            self._records,
            self._combinations,
        ]
        return {**super()._snapshot(), "shared": shared if self._records else None}

    def _resume(self) -> tuple[Level, Level, int]:
        level, next_level, done = super()._resume()
        self.query_batches = [*self.store.queries()]
        self.sync_queries = QueryLog(self.query_batches).sync_queries
        shared = self.store.saved and self.store.saved["search"].get("shared")
        if shared:
            (
                self._split_depth,
                self._found_offsets,
                self._balanced_offsets,
                self._records,
                self._combinations,
            ) = shared
            self._check_partitions(level)
            self._saved_depth = self.depth
            if level.size:
                self._transport.open(len(self._records))
                self._is_distributed = True
        return level, next_level, done

    def _check_partitions(self, level: Level) -> None:
        """Raise WrongUsage unless the stored offsets match the nodes' rows: kernels do no bounds checking."""
        assert isinstance(self.store, DiskStore)
        sizes = [stored["size"] for record in self._records for stored in record["levels"][-1:]]
        found, balanced = self._found_offsets, self._balanced_offsets
        if (
            {len(offsets) for offsets in (*found, *balanced)} != {len(self._records) + 1}
            or found[-1:] != [[0, *accumulate(sizes)]]
            or sum(sizes) != level.size
            or (level.size and not len(found) - 1 == len(balanced) == self.depth - self._split_depth)
        ):
            raise self.store.checkpoint.damaged("the partitions of the nodes do not match")

    def _result(self, violation: Violation | None) -> Result:
        result = super()._result(violation)
        if not self._is_distributed:
            return result
        self._repeat_queries()
        risk = collision_probability(self.states, self.transitions, self._combinations)
        return evolve(result, workers=self._transport.nodes, collision_probability=risk)
