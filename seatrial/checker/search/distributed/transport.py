"""The interface between a distributed search and the framework that runs its nodes."""

from collections.abc import Sequence
from typing import Any, Protocol

from seatrial.checker.search.compiled.arrays import Array
from seatrial.core.encoding import Json


class NodeLostError(Exception):
    """A node or its data was lost. The coordinator recovers by restarting all nodes."""


class Transport(Protocol):
    """Starts search nodes and calls their methods. Any contact with a node may raise `NodeLostError`."""

    nodes: int

    def open(self, nodes: int | None) -> None:
        """Set the number of nodes. None selects one per free core."""

    def start(self, query_batches: Sequence[Array], directories: Sequence[tuple[str, Json]]) -> None:
        """Start new nodes and a new `QueryLog` that holds `query_batches`, replacing any earlier ones.

        `directories` has each node's checkpoint directory and resume point, or is empty without a checkpoint.
        """

    def sync_queries(self, known: int, missing: Array) -> Sequence[Array]:
        """Call `QueryLog.sync_queries` on the shared log."""

    def call(self, node: int, method: str, *args: Any, parts: int = 0) -> Any:
        """Queue a method call and return a future, or one future for each of the result's `parts`.

        A node runs its calls in order. A future passed as an argument is resolved directly between nodes.
        An error stays in the call's futures, and later calls still run. So the caller must `get` each future,
        or pass it to another call, which then fails with the same error.
        """

    def get(self, futures: list[Any]) -> list[Any]:
        """Wait for futures and return their values."""

    def close(self) -> None:
        """Stop the nodes."""
