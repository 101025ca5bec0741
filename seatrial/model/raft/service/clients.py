"""The clients, as one process that records their operations for the linearizability check."""

from collections.abc import Mapping
from typing import Any

from attrs import frozen

from seatrial.core.encoding import Opaque
from seatrial.core.linearizability import Operation
from seatrial.core.process import Event, Outcome, ProcessId, replace
from seatrial.model.raft.service.events import Call, Retry, Return
from seatrial.model.raft.store import GET, Command

CLIENTS = ProcessId("clients")


@frozen(cache_hash=True)
class Clients(Opaque):
    """The operations so far, by client and then in order, and the number of `retries`.

    `names` are the clients that are shown even before their first operation.
    """

    names: tuple[str, ...]
    operations: tuple[Operation, ...] = ()
    retries: int = 0

    def named(self) -> Mapping[str, str]:
        """Return the operations of each client, as text."""
        return {
            name: "; ".join(str(operation) for operation in self.operations if operation.id[0] == name)
            or "none"
            for name in (*self.names, *(str(operation.id[0]) for operation in self.operations))
        }

    def __str__(self) -> str:
        return "{" + ", ".join(f"{client}: {operations}" for client, operations in self.named().items()) + "}"


def _client_order(operation: Operation) -> tuple[int, Any]:
    """Sort w10 after w9. The linearizability check tries this order first, and it is usually right."""
    return len(str(operation.id[0])), operation.id


def react(clients: Clients, event: Event) -> Outcome | None:
    """A client has one operation at a time, and ignores any reply but the first."""
    command: Command = event.command
    own = [operation for operation in clients.operations if operation.id[0] == command.client]
    called = own[command.serial - 1] if command.serial <= len(own) else None
    arguments = (command.key,) if command.method == GET else (command.key, command.value)
    if isinstance(event, Call):
        if len(own) != command.serial - 1 or not all(operation.has_returned for operation in own):
            return None
        returned = frozenset(operation.id for operation in clients.operations if operation.has_returned)
        new = Operation(
            (command.client, len(own)), command.method, arguments, returned, has_returned=False, result=None
        )
        return Outcome(
            replace(clients, operations=tuple(sorted((*clients.operations, new), key=_client_order)))
        )
    if called is None or (called.method, called.arguments) != (command.method, arguments):
        return None
    if isinstance(event, Retry):
        return (
            Outcome(replace(clients, retries=clients.retries + 1))
            if event.is_late == called.has_returned
            else None
        )
    assert isinstance(event, Return)
    ended = called._replace(has_returned=True, result=event.result)
    operations = tuple(ended if operation is called else operation for operation in clients.operations)
    return None if called.has_returned else Outcome(replace(clients, operations=operations))
