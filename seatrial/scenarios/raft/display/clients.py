"""Format state machines, clients and reads for traces and diagrams."""

from collections.abc import Sequence
from typing import Any

from attrs import evolve

from seatrial.core.linearizability import Operation
from seatrial.core.process import Message
from seatrial.core.scenario import Fields, Figure
from seatrial.core.timeline import draw_operations
from seatrial.model.raft.service.clients import CLIENTS, Clients
from seatrial.model.raft.service.messages import (
    Heartbeat,
    HeartbeatResponse,
    LeaseGrant,
    LeaseRequest,
    ReadIndexRequest,
    ReadIndexResponse,
)
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.store import GET, PUT, Command
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import Identifier, Text, clauses, joined, say


class ServiceDescription(RaftDescription):
    """Adds the state machine, the reads and the clients to the description of plain Raft."""

    def process(self, identity: str) -> str:
        return say("clients") if identity == CLIENTS else super().process(identity)

    def summary(self, local: Any) -> str | None:
        if isinstance(local, Clients):
            return joined(
                "; ", (say("{} {}", str(item.id[0]), str(item)) for item in local.operations)
            ) or say("nothing yet")
        summary = super().summary(local)
        return clauses(summary, _store(local), _status(local)) if isinstance(local, Replica) else summary

    def fields(self, local: Any) -> Fields | None:
        if isinstance(local, Clients):
            return list(local.named().items())
        fields = super().fields(local)
        if not isinstance(local, Replica):
            return fields
        sessions = sorted(f"{session.client}.{session.serial}" for session in local.machine.sessions)
        more = {
            say("state machine"): _store(local),
            say("sessions"): sessions,
            say("proposed"): local.proposals,
            say("unconfirmed reads"): local.pending,
            say("confirmed reads"): local.confirmed,
            say("leases"): local.leases,
            say("promised"): local.promise,
        }
        return [*(fields or ()), *((name, value) for name, value in more.items() if value)]

    def figure(self, local: Any) -> Figure | None:
        figure = super().figure(local)
        if figure is None or not isinstance(local, Replica):
            return figure
        return evolve(figure, note=clauses(_store(local), _status(local)) or figure.note)

    def message(self, message: Message) -> str | None:  # noqa: PLR0911  # one return per message type
        match message.payload:
            case Heartbeat(term, context=context):
                return say("heartbeat {1}, term {0}", term, context)
            case HeartbeatResponse(term, context):
                return say("confirmed {1}, term {0}" if context else "refused, term {0}", term, context)
            case ReadIndexRequest(command):
                return say("read of {}", command.client)
            case ReadIndexResponse(command=command, index=index):
                return say("read of {} at {}", command.client, index)
            case LeaseRequest(term, number=number):
                return say("lease {1}?, term {0}", term, number)
            case LeaseGrant(term, number):
                return say("lease {1} granted, term {0}" if number else "refused, term {0}", term, number)
        return super().message(message)

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        if not isinstance(before, Replica) or not isinstance(after, Replica):
            return None
        receiver, sender, term = after.id, str(message.source), after.durable.current_term
        match message.payload:
            case Heartbeat(asked) | LeaseRequest(asked) if asked < term:
                return say("{} rejects {}, whose term is stale", receiver, sender)
            case Heartbeat():
                return say("{} confirms that {} leads", receiver, sender)
            case LeaseRequest():
                return say("{} promises {} not to vote for an election timeout", receiver, sender)
            case HeartbeatResponse() | LeaseGrant() if before.leads():
                return _describe_confirmation(before, after, sender)
        return super().delivery(message, before, after, sent)

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        if isinstance(after, Clients) and after.retries > before.retries:
            return say("a request is repeated")
        if isinstance(after, Replica) and after.leads() and len(after.durable.log) > len(before.durable.log):
            command = after.durable.log[-1].value
            if isinstance(command, Command) and any(entry.value == command for entry in before.durable.log):
                return say("{} stores {} again, for a retry", after.id, command)
        return super().milestone(identity, before, after)

    def explain_violation(
        self, prop: str, run: Sequence[tuple[Any, ...]], actions: Sequence[Any]
    ) -> str | None:
        if prop != "linearizable":
            return super().explain_violation(prop, run, actions)
        return _stale_read(next(local.operations for local in run[-1] if isinstance(local, Clients)))

    def timeline(self, run: Sequence[tuple[Any, ...]]) -> Sequence[str]:
        steps = [
            (step, local.operations)
            for step, state in enumerate(run)
            for local in state
            if isinstance(local, Clients)
        ]
        return draw_operations(steps) if steps and steps[-1][1] else ()


def _stale_read(operations: Sequence[Operation]) -> Text | None:
    """Describe a read that returned an older value, although the last write to its key had returned."""
    for read in (item for item in operations if item.method == GET and item.has_returned):
        writes = [
            item for item in operations if item.method != GET and item.arguments[0] == read.arguments[0]
        ]
        for last in (item for item in writes if item.method == PUT and item.id in read.earlier):
            others = [item for item in writes if item is not last]
            older = {"", *(item.arguments[1] for item in others if item.method == PUT)} - {last.arguments[1]}
            if read.result in older and all(item.id in last.earlier for item in others):
                value = Identifier(repr(read.result)) if read.result else say("an empty value")
                write = Identifier("=".join(last.arguments))
                return say("stale read: {} read {} after {} was acknowledged", read.id[0], value, write)
    return None


def _describe_confirmation(before: Replica, after: Replica, follower: str) -> Text:
    if not after.leads():
        return say("{} learns of term {} and steps down", after.id, after.durable.current_term)
    if before == after:
        return say("{} ignores the response from {}", after.id, follower)
    return say("{} counts the confirmation from {}", after.id, follower)


def _store(server: Replica) -> str:
    return " ".join(f"{key}={value}" for key, value in server.machine.store)


def _status(server: Replica) -> Text | None:
    if any(len(lease.acks) > 1 for lease in server.leases):
        return say("has a lease")
    return say("has promised {}", server.promise.leader) if server.promise else None
