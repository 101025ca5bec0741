"""Say where a message resets a server's election timer."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.process import Message, replace
from seatrial.core.scenario import Fields, Figure
from seatrial.model.raft.timer.state import TimerServer
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import clauses, say


class TimerDescription(RaftDescription):
    """Marks a server whose last step has reset its election timer."""

    def fields(self, local: Any) -> Fields | None:
        fields = super().fields(local)
        return [*(fields or ()), (say("election timer"), say("just reset"))] if _is_reset(local) else fields

    def figure(self, local: Any) -> Figure | None:
        figure = super().figure(local)
        if figure is None or not _is_reset(local):
            return figure
        return replace(figure, note=clauses(figure.note, say("timer reset")))

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        text = super().delivery(message, before, after, sent)
        return say("{}, and resets its election timer", text) if text and _is_reset(after) else text


def _is_reset(local: Any) -> bool:
    return isinstance(local, TimerServer) and local.has_reset_timer
