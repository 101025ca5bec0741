"""Format servers whose disks lag. An asterisk marks an entry that is only in memory."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.process import Message, replace
from seatrial.core.scenario import Fields, Figure
from seatrial.model.raft.disk.state import UP_TO_DATE, DiskServer
from seatrial.scenarios.raft.display.description import RaftDescription, format_log
from seatrial.support.text import clauses, say


class DiskDescription(RaftDescription):
    """Adds the disk of a server, unless it is up to date."""

    def summary(self, local: Any) -> str | None:
        summary = super().summary(local)
        return clauses(summary, say("on disk {}", format_log(local.disk.log))) if _lags(local) else summary

    def fields(self, local: Any) -> Fields | None:
        fields = super().fields(local)
        if isinstance(local, DiskServer) and local.disk != UP_TO_DATE:
            return [*(fields or ()), (say("disk"), local.disk)]
        return fields

    def figure(self, local: Any) -> Figure | None:
        figure = super().figure(local)
        if (
            figure is None
            or not _lags(local)
            or local.disk.log[: len(local.durable.log)] == local.durable.log
        ):
            return figure
        return replace(figure, note=clauses(say("* not on disk"), figure.note))

    def projection(self, value: Any) -> Any:
        projection = super().projection(value)
        if isinstance(value, DiskServer) and value.disk.writes:
            return projection, tuple(write.prev_index for write in value.disk.writes)
        return projection

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        text = super().delivery(message, before, after, sent)
        if text and _lags(after) and before.durable.log != after.durable.log:
            return clauses(text, say("so far only in memory"))
        return text

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        milestone = super().milestone(identity, before, after)
        if milestone is None and isinstance(after, DiskServer) and before.disk.writes:
            if after.volatile is None:
                return say("{} crashes and loses its pending writes", after.id)
            if len(after.disk.writes) < len(before.disk.writes):
                return say("the disk of {} now has {}", after.id, format_log(after.stored_log()))
        return milestone


def _lags(local: Any) -> bool:
    return isinstance(local, DiskServer) and local.stored_log() != local.durable.log
