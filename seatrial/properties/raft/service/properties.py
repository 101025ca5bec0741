"""Linearizability of the key-value service, and the situations that make it worth checking."""

from seatrial.core.linearizability import Operation, explain_nonlinearizable
from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.model.raft.service.clients import Clients
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.store import GET, PUT, Command, Pairs, execute
from seatrial.support.text import say

_EMPTY: Pairs = ()


def _on_one_store(pairs: Pairs, operation: Operation) -> tuple[Pairs, str | None]:
    """The specification: a single copy of the store, which executes each operation once."""
    after, result = execute(pairs, operation.method, *operation.arguments)
    return after, say(
        "returns {}", repr(result)
    ) if operation.has_returned and result != operation.result else None


@always(Shape.ONE, Clients, cites="Raft paper §8, Ongaro's dissertation §6.3")
def linearizable(clients: Clients) -> PropertyResult:
    """Operations appear to take effect one at a time, each between its call and its return."""
    return explain_nonlinearizable(clients.operations, _EMPTY, _on_one_store)


@sometimes(Shape.ONE, Clients, cites="Raft paper §8")
def write_observed(clients: Clients) -> PropertyResult:
    """An operation that began after a write had ended returns its value."""
    writes = {operation.id for operation in clients.operations if operation.method != GET}
    for operation in clients.operations:
        if operation.method != PUT and operation.result and operation.earlier & writes:
            return say("{} sees {}", operation.id[0], str(operation))
    return None


@sometimes(Shape.ONE, Replica, cites="Raft paper §8")
def retry_committed(server: Replica) -> PropertyResult:
    """A command is committed twice, because its client retried it."""
    values: list[object] = [entry.value for entry in server.durable.log[: server.machine.applied]]
    repeated = next(
        (value for value in values if isinstance(value, Command) and values.count(value) > 1), None
    )
    return None if repeated is None else say("{} has committed “{}” twice", server.id, repeated)


@sometimes(Shape.STEP, Replica, cites="Ongaro's dissertation §6.4")
def follower_serves_read(before: Replica, after: Replica) -> PropertyResult:
    """A server that has never led answers a read, with the index that it got from its leader."""
    has_answered = after.volatile is not None and before.confirmed - after.confirmed
    return (
        say("{} answers a read as a follower", after.id)
        if has_answered and not after.history.elected
        else None
    )


@sometimes(Shape.STEP, Replica, cites="Raft paper §8")
def deposed_leader_drops_read(before: Replica, after: Replica) -> PropertyResult:
    """A leader learns that it has been replaced before it can confirm a read."""
    is_dropped = before.pending and after.volatile is not None and not after.leads()
    return say("{} steps down, and does not answer a read", after.id) if is_dropped else None
