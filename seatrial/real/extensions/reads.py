"""Compare reads, their forwarding, and the heartbeats that confirm them with `EtcdReads`."""

import json
from collections.abc import Iterator

from attrs import evolve

from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.model.raft.etcd_extensions import EtcdReads
from seatrial.model.raft.messages import AppendEntries, AppendEntriesResponse
from seatrial.model.raft.service import handlers
from seatrial.model.raft.service.events import Confirm, Submit
from seatrial.model.raft.service.messages import (
    Heartbeat,
    HeartbeatResponse,
    ReadIndexRequest,
    ReadIndexResponse,
)
from seatrial.model.raft.service.reads import advance_reads
from seatrial.model.raft.service.state import ConfirmedRead, PendingRead, Replica
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.real.comparison import Observation, Transition, as_text, comparable_messages
from seatrial.real.extensions.base import Extension
from seatrial.real.operations import Attempt, Read, command_of, context_of
from seatrial.real.response import Response
from seatrial.real.server import Beat, RealMessage, RealServer, is_heartbeat, server_id


class ReadComparison(Extension[EtcdReads, Replica]):
    """Compares a real node's handling of reads and heartbeats with the model `EtcdReads`.

    The model sends each heartbeat in a step of its own, whereas the library sends to all peers at once. So
    the model's steps for all peers are compared with the library's one.
    """

    def owns(self, event: Event) -> bool:
        if isinstance(event, Receive):
            message = event.message
            return is_heartbeat(message) or isinstance(message.payload, ReadIndexRequest | ReadIndexResponse)
        return isinstance(event, Read | Attempt)

    def project(self, server: RealServer, view: Response) -> Replica:
        reading = view.get("reading", {})
        released, queue = reading.get("released", 0), reading.get("queue", ())
        queued = (
            PendingRead(
                command_of(read["value"]),
                server_id(read["from"]),
                read["index"],
                _label(read["context"]),
                frozenset(map(server_id, read.get("acks", ()))),
            )
            for read in queue
        )
        postponed = (
            PendingRead(command_of(read["value"]), server_id(read["from"]))
            for read in reading.get("postponed", ())
        )
        return Replica(
            server.id,
            server.durable,
            server.volatile,
            server.history,
            pending=(*queued, *postponed),
            rounds=released + len(queue),
        )

    def predict(self, server: Replica, step: Transition) -> Outcome | None:
        match step.event:
            case Beat():
                return Outcome(server) if server.leads() else None
            case Read() | Attempt() as read:
                outcome = handlers.react(self.rules, server, Submit(command_of(context_of(read))))
            case Receive(message):
                outcome = self._receive(server, _in_model(message, step.response.get("received", "")))
            case event:
                outcome = handlers.react(self.rules, server, event)
        return outcome and evolve(outcome, local=self._with_queue(server, outcome.local))

    def _receive(self, server: Replica, message: Message) -> Outcome | None:
        rules, volatile, term = self.rules, server.running(), server.durable.current_term
        match message.payload:
            case Heartbeat(old) if old < term and isinstance(rules, CheckQuorum):
                # `EtcdPreVote` answers a stale leader in the same way, whichever message it sent.
                message = evolve(message, payload=AppendEntries(old, 0, 0, (), 0))
            case HeartbeatResponse(current, context) if (
                current == term and not rules.counts_for_earlier_reads()
            ):
                return self._count_for_one(server, ServerId(message.source), context)
            case ReadIndexRequest() if volatile.leader and rules.forwards_read():
                return Outcome(server, (evolve(message, destination=volatile.leader),))
            case ReadIndexResponse(current) if current == term and not rules.accepts_read_index(
                volatile.role
            ):
                return Outcome(server)
        return handlers.react(rules, server, Receive(message))

    def _count_for_one(self, server: Replica, follower: ServerId, context: str) -> Outcome:
        """Count a heartbeat response only for the pending read with the same `context`.

        If that completes a quorum, the earlier reads are confirmed too.
        """
        contexts = [read.context for read in server.pending if read.index is not None]
        if context not in contexts:
            return Outcome(server)
        last = contexts.index(context)
        acks = server.pending[last].acks | {follower}
        first = 0 if self.rules.confirms_leader(acks) else last
        pending = tuple(
            evolve(read, acks=acks) if first <= index <= last else read
            for index, read in enumerate(server.pending)
        )
        return advance_reads(self.rules, evolve(server, pending=pending))

    def _with_queue(self, before: Replica, after: Replica) -> Replica:
        """Return `after` with its pending reads adjusted as etcd's library would.

        Depending on the rules, a non-leader keeps its postponed reads, and duplicates are removed.
        """
        if after.volatile is not None and not after.leads() and self.rules.keeps_postponed_reads():
            return evolve(after, pending=tuple(read for read in before.pending if read.index is None))
        if not self.rules.deduplicates_pending_reads():
            return after
        pending: list[PendingRead] = []
        for read in after.pending:
            if read.index is None or all(read.command != earlier.command for earlier in pending):
                pending.append(read)
        return evolve(after, pending=tuple(pending))

    def observe(
        self, step: Transition, actual: Replica, expected: Outcome
    ) -> tuple[Observation, Observation]:
        after: Replica = expected.local
        contexts = step.response.get("contexts") or [""] * len(step.sends)
        sends = tuple(map(_in_model, step.sends, contexts))
        heartbeats = tuple(self._heartbeats(step, after))
        # The library also sends heartbeats that the model leaves out: for earlier reads, and repeated ones.
        earlier = {read.context for read in after.pending[:-1]}
        peers = {message.destination for message in heartbeats}
        latest = (
            message
            for message in sends
            if isinstance(message.payload, Heartbeat)
            and message.payload.context not in earlier
            and message.destination in peers
        )
        real: Observation = {
            "answer": comparable_messages(
                Message(message.source, message.destination, message.payload)
                for message in sends
                if not isinstance(message.payload, Heartbeat)
            ),
            "heartbeats": as_text(latest),
            "unconfirmed reads": _with_contexts(actual.pending),
            "confirmed reads": frozenset(
                ConfirmedRead(command_of(read["value"]), read["index"])
                for read in step.response.get("reads", ())
            ),
        }
        model: Observation = {
            "answer": comparable_messages(expected.sends),
            "heartbeats": as_text(heartbeats),
            "unconfirmed reads": _with_contexts(after.pending),
            "confirmed reads": after.confirmed,
        }
        if "acked" in step.response["view"].get("reading", {}):  # the library counts its rounds
            real["rounds"], model["rounds"] = actual.rounds, after.rounds
        return real, model

    def _heartbeats(self, step: Transition, after: Replica) -> Iterator[Message]:
        """Yield the model's heartbeats, if its queue has a new read or the heartbeat timer has fired."""
        queued = step.ask(step.before, "look")["view"].get("reading", {}).get("queue", ())
        if isinstance(step.event, Beat) or len(after.pending) > len(queued):
            for peer in self.rules.replication_targets(after.id):
                outcome = handlers.react(self.rules, after, Confirm(peer))
                yield from outcome.sends if outcome else ()


def with_heartbeat_type(message: Message, context: str) -> Message:
    """Give a heartbeat or its response the type that it has in the variant. Other messages are unchanged."""
    match message.payload:
        case AppendEntries(term, leader_commit=commit_index) if is_heartbeat(message):
            return evolve(message, payload=Heartbeat(term, commit_index, _label(context)))
        case AppendEntriesResponse(term) if is_heartbeat(message):
            return evolve(message, payload=HeartbeatResponse(term, _label(context)))
    return message


def _in_model(message: Message, context: str) -> Message:
    """Convert a real message to the model's. A forwarded read's source is the server that was asked."""
    if isinstance(message, RealMessage) and isinstance(message.payload, ReadIndexRequest):
        return evolve(message, source=server_id(json.loads(message.wire_)["from"]))
    return with_heartbeat_type(message, context)


def _label(context: str) -> str:
    """Convert a heartbeat's context, which is a position such as ``#2`` or a request context."""
    if not context or context.startswith("#"):
        return context.removeprefix("#")
    command = command_of(context)
    return f"{command.client}.{command.serial}"


def _with_contexts(reads: tuple[PendingRead, ...]) -> tuple[object, ...]:
    """Pair each read with the fields that its text omits, so that a difference in them is visible."""
    return tuple((read, read.origin, read.context) for read in reads)
