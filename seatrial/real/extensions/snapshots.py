"""Compare compaction, and the sending and installation of snapshots, with `EtcdSnapshots`."""

from collections.abc import Iterator
from typing import cast

from attrs import evolve

from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.model.raft.messages import AppendEntries, Payload
from seatrial.model.raft.snapshots import handlers
from seatrial.model.raft.snapshots import state as model
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Snapshot, SnapshotServer
from seatrial.model.raft.state import Log, Progress, ServerId
from seatrial.real.comparison import Observation, Transition, as_text, comparable_answers
from seatrial.real.extensions.base import Extension
from seatrial.real.operations import Compact, SnapshotLost
from seatrial.real.response import Response
from seatrial.real.server import Beat, InstallSnapshot, RealServer, is_heartbeat


class SnapshotComparison(Extension[Snapshots, SnapshotServer]):
    """Compares a real node's log compaction and snapshots with the model's.

    The library decides when to send to a peer. The model must agree on whether that requires a snapshot.
    """

    def owns(self, event: Event) -> bool:
        if isinstance(event, Receive):
            return isinstance(event.message.payload, InstallSnapshot)
        return isinstance(event, Compact | SnapshotLost)

    def project(self, server: RealServer, view: Response) -> SnapshotServer:
        snapshot = _metadata(server.durable.log[: server.compacted])
        return SnapshotServer(server.id, server.durable, server.volatile, server.history, snapshot)

    def predict(self, server: SnapshotServer, step: Transition) -> Outcome | None:
        match step.event:
            case Beat() | SnapshotLost():
                return Outcome(server) if server.leads() else None
            case Compact():
                return handlers.react(self.rules, server, model.Compact())
            case Receive(message) if self._drops(server, message):
                return Outcome(server)
            case Receive(message):
                return handlers.react(self.rules, server, Receive(_in_model(message)))
        return handlers.react(self.rules, server, step.event)

    def observe(
        self, step: Transition, actual: SnapshotServer, expected: Outcome
    ) -> tuple[Observation, Observation]:
        real, predicted = comparable_answers(step.event, step.sends, expected.sends)
        snapshots = (message for message in step.sends if isinstance(message.payload, InstallSnapshot))
        real |= {"snapshot": actual.snapshot, "snapshots sent": as_text(map(_in_model, snapshots))}
        predicted |= {
            "snapshot": expected.local.snapshot,
            "snapshots sent": as_text(self._snapshots_sent(expected.local, step.sends)),
        }
        return real, predicted

    def _drops(self, server: SnapshotServer, message: Message) -> bool:
        """Return whether the rules make a server ignore a message, given its role, leader and term.

        In the model, a snapshot also stands for a heartbeat. That of a real node does not, because real code
        sends heartbeats of its own.
        """
        volatile = server.volatile
        if volatile is None:
            return False
        payload = cast("Payload", _in_model(message).payload)
        return self.rules.ignores(payload, volatile.role, volatile.leader, server.durable.current_term)

    def _snapshots_sent(self, leader: SnapshotServer, sends: tuple[Message, ...]) -> Iterator[Message]:
        """Yield the snapshots that the model sends in place of a real leader's entries and snapshots."""
        for message in sends:
            progress = leader.progress_of(ServerId(message.destination))
            if progress is None or is_heartbeat(message):
                continue
            if isinstance(message.payload, AppendEntries):
                next_index = message.payload.prev_log_index + 1
            elif isinstance(message.payload, InstallSnapshot):
                next_index = progress.match_index + 1  # a snapshot does not reveal it, so assume the lowest
            else:
                continue
            volatile = evolve(leader.running(), progress=frozenset({Progress(progress.peer, next_index)}))
            outcome = handlers.react(
                self.rules, evolve(leader, volatile=volatile), model.SendSnapshot(progress.peer)
            )
            yield from outcome.sends if outcome else ()


def _metadata(entries: Log) -> Snapshot:
    return Snapshot(len(entries), entries[-1].term) if entries else Snapshot()


def _in_model(message: Message) -> Message:
    sent = message.payload
    if not isinstance(sent, InstallSnapshot):
        return message
    return evolve(message, payload=model.InstallSnapshot(sent.term, _metadata(sent.entries), sent.entries))
