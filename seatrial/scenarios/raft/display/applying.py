"""Format servers whose state machines lag."""

from typing import Any

from seatrial.core.process import replace
from seatrial.core.scenario import Fields, Figure
from seatrial.model.raft.applying.state import applied_of, is_lagging
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import Text, clauses, say


class ApplyingDescription(RaftDescription):
    """Adds the applied index of a running server, unless it has applied exactly the committed entries."""

    def summary(self, local: Any) -> str | None:
        summary = super().summary(local)
        return clauses(summary, lag) if (lag := _lag(local)) else summary

    def fields(self, local: Any) -> Fields | None:
        fields = super().fields(local)
        return [*(fields or ()), (say("state machine"), local.applied)] if _lag(local) else fields

    def figure(self, local: Any) -> Figure | None:
        figure = super().figure(local)
        return replace(figure, note=clauses(lag, figure.note)) if figure and (lag := _lag(local)) else figure

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        milestone = super().milestone(identity, before, after)
        if milestone is None and _lag(before) and after.volatile is not None:
            entries = applied_of(after).entries[len(applied_of(before).entries) :]
            return say("{} applies {}", after.id, [entry.value for entry in entries]) if entries else None
        return milestone


def _lag(local: Any) -> Text | None:
    return say("applied {}", local.applied.index) if is_lagging(local) else None
