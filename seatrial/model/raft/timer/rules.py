"""The rule for the election timer."""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.messages import AppendEntries, Payload, RequestVote
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.service.messages import Heartbeat
from seatrial.model.raft.snapshots.state import InstallSnapshot

__all__ = ["ElectionTimer"]

FROM_LEADER = (AppendEntries, InstallSnapshot, Heartbeat)
"""The messages with which a leader shows that it is alive."""


@frozen
class ElectionTimer(Raft):
    """Raft in which a rule decides which messages reset a server's election timer."""

    @rule(cites="Raft paper §5.2, Figure 2 (followers)")
    def resets_timer(self, payload: Payload, current_term: int, is_accepted: bool) -> bool:  # noqa: FBT001  # users' overrides take it by position
        """A server resets its election timer only if it hears from the current leader, or grants its vote.

        `current_term` is its term before the message. The message `is_accepted` if the server grants the vote
        or pre-vote, or if a message of the current leader gets any response but a rejection.
        """
        if isinstance(payload, RequestVote):
            return is_accepted
        return isinstance(payload, FROM_LEADER) and payload.term >= current_term
