"""Format the rejections that carry a hint."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.process import Message
from seatrial.model.raft.messages import Rejection
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import say


class HintDescription(RaftDescription):
    """Adds the hint to a rejection, and the index at which the leader resumes."""

    def message(self, message: Message) -> str | None:
        if isinstance(rejection := message.payload, Rejection):
            return say(
                "refused, hint {1} of term {2}, term {0}",
                rejection.term,
                rejection.hint_index,
                rejection.hint_term,
            )
        return super().message(message)

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        if isinstance(message.payload, Rejection) and (progress := after.progress_of(message.source)):
            return say(
                "{} reads the hint of {}, and resumes at index {}",
                after.id,
                progress.peer,
                progress.next_index,
            )
        return super().delivery(message, before, after, sent)
