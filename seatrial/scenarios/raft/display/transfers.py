"""Format servers and messages during a leadership transfer."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.process import Message, replace
from seatrial.core.scenario import Fields, Figure
from seatrial.model.raft.transfer.state import TimeoutNow, TransferServer, TransferVote
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import Text, clauses, say


class TransferDescription(RaftDescription):
    """Adds a leader's transfer in progress, TimeoutNow and the flag of RequestVote."""

    def summary(self, local: Any) -> str | None:
        summary, transfer = super().summary(local), _format_transfer(local)
        return clauses(summary, transfer) if transfer else summary

    def fields(self, local: Any) -> Fields | None:
        fields, transfer = super().fields(local), _format_transfer(local)
        return [*fields, (say("transfer"), transfer)] if fields and transfer else fields

    def figure(self, local: Any) -> Figure | None:
        figure, transfer = super().figure(local), _format_transfer(local)
        return replace(figure, note=transfer) if figure and transfer else figure

    def projection(self, value: Any) -> Any:
        if isinstance(value, TransferServer):
            return super().projection(value), value.transferee is None, value.timeout_now_sent
        return super().projection(value)

    def message(self, message: Message) -> str | None:
        match message.payload:
            case TimeoutNow(term):
                return say("TimeoutNow, term {}", term)
            case TransferVote(term):
                return say("RequestVote for a transfer, term {}", term)
            case _:
                return super().message(message)

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        match message.payload:
            case TimeoutNow():
                template = (
                    "{} starts an election at the request of {}" if sent else "{} ignores TimeoutNow from {}"
                )
                return say(template, after.id, str(message.source))
            case TransferVote() if not sent:
                return say("{} ignores the RequestVote of {}", after.id, str(message.source))
            case _:
                return super().delivery(message, before, after, sent)

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        if isinstance(after, TransferServer) and after.timeout_now_sent and not before.timeout_now_sent:
            return say("{} sends TimeoutNow to {}", after.id, after.transferee)
        return super().milestone(identity, before, after)


def _format_transfer(local: Any) -> Text | None:
    if not isinstance(local, TransferServer) or local.transferee is None:
        return None
    return say("sent TimeoutNow to {}" if local.timeout_now_sent else "handing over to {}", local.transferee)


TRANSFER_DESCRIPTION = TransferDescription()
