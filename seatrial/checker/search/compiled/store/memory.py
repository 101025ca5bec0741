"""The state store interface and its in-memory implementation.

The search expands a batch of rows and submits the successors. The store deduplicates them, and the search
builds the rows of the new ones. Steps are identified by keys, ``row << 24 | action index``, whose order is
the discovery order however they were submitted. The in-memory store deduplicates immediately. Others may
defer that until the end of the level.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, Visited
from seatrial.checker.search.compiled.levels import Level, MemoryColumn, PredecessorLog
from seatrial.checker.search.compiled.monitor import PropertyMonitor
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.worker import WorkerPool
from seatrial.core.encoding import Json

NO_KEYS: Array = np.empty(0, np.uint64)


class StateStore:
    """Holds the visited set, the levels and the predecessor links in memory."""

    is_persistent = False
    """Whether the store can write checkpoints."""
    memory: int | None = None
    """The memory limit for the whole process in bytes, if the store enforces one."""
    saved: Any = None
    """The checkpoint record to resume from, or None for a new search."""

    def __init__(self) -> None:
        self.visited = Visited()
        self.predecessors = PredecessorLog(MemoryColumn(), MemoryColumn())

    @property
    def is_full(self) -> bool:
        """Whether `deduplicate` must be called before more successors are submitted."""
        return False

    @property
    def is_due(self) -> bool:
        """Whether it is time for a checkpoint."""
        return False

    @property
    def states(self) -> int:
        """The number of visited states, excluding pending ones."""
        return self.visited.states

    def begin(self, fingerprints: Array, buckets: Array) -> None:
        """Add states to the visited set, given their fingerprints and buckets."""
        self.visited.put(fingerprints, buckets)

    def level(self, width: int) -> Level:
        """Return an empty level."""
        return Level(width)

    def submit(self, pool: WorkerPool, first: int) -> bool:
        """Accept the workers' successors for the block that starts at row `first`.

        Returns True if the new ones are now flagged in `Worker.fresh`, or False if they await `deduplicate`.
        """
        del first  # needed only when deduplication is deferred
        pool.insert_successors(self.visited)
        return True

    def deduplicate(self) -> Array:
        """Resolve the successors that `submit` has deferred. Return the sorted step keys of the new ones.

        The in-memory store defers nothing, so its result is empty.
        """
        return NO_KEYS

    def record_queries(self, keys: Array) -> None:
        """Record a batch of (local state, event) pairs on which the model was called, for a checkpoint.

        `keys` is the result of `Tables.fill`. The in-memory store records nothing.
        """

    def queries(self) -> Iterable[Array]:
        """Return the recorded batches of queries, in the form that `Tables.fill` takes."""
        return ()

    def attach(self, tables: Tables, monitor: PropertyMonitor) -> None:
        """Start recording the hashes of `tables` and the arguments of `monitor`, for verifying a checkpoint.

        The in-memory store records nothing.
        """

    def save_checkpoint(
        self, levels: Sequence[Level], search: Mapping[str, Json], progress: Mapping[str, Json]
    ) -> None:
        """Write a checkpoint with the `levels` that are still needed. The in-memory store writes nothing.

        `search` has the counters to resume from, and `progress` is the summary for ``seatrial status``.
        """
