"""Format servers with snapshots: "leader of term 2, log [2:v2], commit 1, snapshot [1:v1]"."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.process import Message, replace
from seatrial.core.scenario import Box, Fields, Figure
from seatrial.model.raft.messages import AppendEntriesResponse
from seatrial.model.raft.snapshots.rules import latest_configuration
from seatrial.model.raft.snapshots.state import InstallSnapshot, SnapshotServer
from seatrial.model.raft.snapshots.storage import data_of
from seatrial.properties.raft.snapshots.properties import is_install
from seatrial.scenarios.raft.display.description import RaftDescription, format_log
from seatrial.support.text import Text, clauses, say


class SnapshotDescription(RaftDescription):
    """Formats Raft servers with their snapshot apart from the log, for traces and diagrams.

    In a figure, the compacted entries keep their columns.
    """

    def summary(self, local: Any) -> str | None:
        if not _has_snapshot(local):
            return super().summary(local)
        return clauses(super().summary(_without_prefix(local)), say("snapshot {}", _format_snapshot(local)))

    def fields(self, local: Any) -> Fields | None:
        if not _has_snapshot(local):
            return super().fields(local)
        fields = list(super().fields(_without_prefix(local)) or ())
        index = [name for name, _ in fields].index("log")
        return [*fields[:index], (say("snapshot"), _format_snapshot(local)), *fields[index:]]

    def figure(self, local: Any) -> Figure | None:
        figure = super().figure(local)
        if figure is None or not _has_snapshot(local):
            return figure
        index = local.snapshot.index
        compacted = tuple(
            Box(say("[{}]", box.text), box.epoch, is_final=True) for box in figure.boxes[:index]
        )
        note = clauses(say("snapshot to {}", index), figure.note)
        return replace(figure, note=note, boxes=compacted + figure.boxes[index:])

    def projection(self, value: Any) -> Any:
        match value:
            case SnapshotServer(snapshot=snapshot):
                return super().projection(value), snapshot.index
            case Message(payload=InstallSnapshot(term, snapshot)):
                return "snapshot", term, snapshot.index
            case _:
                return super().projection(value)

    def message(self, message: Message) -> str | None:
        if isinstance(request := message.payload, InstallSnapshot):
            return say("snapshot to {}, term {}", request.snapshot.index, request.term)
        return super().message(message)

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        if not isinstance(message.payload, InstallSnapshot):
            return super().delivery(message, before, after, sent)
        if any(
            isinstance(reply.payload, AppendEntriesResponse) and not reply.payload.success for reply in sent
        ):
            return say("{} rejects {}, whose term is stale", after.id, str(message.source))
        if (
            before.snapshot == after.snapshot
            and before.running().commit_index == after.running().commit_index
        ):
            return say("{} ignores a snapshot that it does not need", after.id)
        log = after.durable.log
        lost = [old.value for index, old in enumerate(before.durable.log) if log[index : index + 1] != (old,)]
        template = (
            "{} installs the snapshot of {} and discards {}" if lost else "{} installs the snapshot of {}"
        )
        return say(template, after.id, str(message.source), lost)

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        if isinstance(after, SnapshotServer) and before.snapshot != after.snapshot:
            if is_install(before, after):
                return say("{} installs a snapshot to {}", after.id, after.snapshot.index)
            return say("{} takes a snapshot to {}", after.id, after.snapshot.index)
        return super().milestone(identity, before, after)


def _has_snapshot(local: Any) -> bool:
    return isinstance(local, SnapshotServer) and local.snapshot.index > 0


def _without_prefix(server: SnapshotServer) -> SnapshotServer:
    return replace(server, durable=replace(server.durable, log=server.durable.log[server.snapshot.index :]))


def _format_snapshot(server: SnapshotServer) -> Text:
    """Format a snapshot's entries. Add its recorded configuration if that differs from the one in them."""
    data, recorded = data_of(server), server.snapshot.configuration
    if latest_configuration(data)[0] == recorded:
        return format_log(data)
    return say("{} with {}", format_log(data), recorded or say("the initial configuration"))


SNAPSHOT_DESCRIPTION = SnapshotDescription()
