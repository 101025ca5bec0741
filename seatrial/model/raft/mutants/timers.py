"""Bugs that reset the election timer too often, so that the servers which could win never campaign."""

from seatrial.core.rule import mutant
from seatrial.model.raft.messages import AppendEntries, Payload, RequestVote
from seatrial.model.raft.timer.rules import ElectionTimer

# ruff: noqa: FBT001  # an override keeps the arguments of its rule


@mutant("refused-vote-resets-timer", cites="Raft paper, Figure 2 (followers); dotNext#89")
class RefusedVoteResetsTimer(ElectionTimer):
    """Every RequestVote resets the election timer. A server that cannot win keeps the others waiting."""

    def resets_timer(self, payload: Payload, current_term: int, is_accepted: bool) -> bool:
        return isinstance(payload, RequestVote) or super().resets_timer(payload, current_term, is_accepted)


@mutant("stale-append-resets-timer", cites="Raft paper, Figure 2 (followers); miniraft-cpp#28, zatt#3")
class StaleAppendResetsTimer(ElectionTimer):
    """Every AppendEntries resets the election timer. A leader of an old term keeps the others waiting."""

    def resets_timer(self, payload: Payload, current_term: int, is_accepted: bool) -> bool:
        return isinstance(payload, AppendEntries) or super().resets_timer(payload, current_term, is_accepted)
