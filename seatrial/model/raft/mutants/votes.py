"""Bugs in granting and counting Raft votes."""

from attrs import frozen

from seatrial.core.rule import mutant
from seatrial.model.raft.messages import RequestVoteResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Log, Role, ServerId, last_index, term_at
from seatrial.support.text import say

__all__ = ["VoteTwice"]


@mutant("quorum-half", cites="Raft paper §5.2")
class QuorumHalf(Raft):
    """Half of the votes counts as a majority. Two candidates win the same term."""

    def vote_quorum(self) -> int:
        return len(self.servers) // 2


@mutant("vote-twice", cites="Raft paper §5.2, Figure 2 (RequestVote 2)")
class VoteTwice(Raft):
    """A server ignores that it has already voted in this term. Two candidates win with its vote."""

    def vote_is_free(self, voted_for: ServerId | None, candidate: ServerId) -> bool:
        return True


@mutant("no-stepdown-on-higher-term", cites="Raft paper §5.1, Figure 2 (all servers)")
class NoStepdownOnHigherTerm(Raft):
    """A server that adopts a newer term keeps its role. A stale leader leads a term that it did not win."""

    def role_after_term_update(self, role: Role) -> Role:
        return role


@mutant("stale-term-vote-counted", cites="Raft paper §5.2; xraft#33, akka-raft#46, little-raft#44")
class StaleTermVoteCounted(Raft):
    """A candidate ignores the term of a response. It wins with votes of an earlier election."""

    def counts_vote(self, response: RequestVoteResponse, role: Role, current_term: int) -> bool:
        return role is Role.CANDIDATE


@mutant(
    "vote-cleared-on-same-term-stepdown", cites="Raft paper §5.2, Figure 2 (state: votedFor); akka-raft#56"
)
class VoteClearedOnSameTermStepdown(Raft):
    """A server clears its vote on discovering the leader of its term. It then votes a second time."""

    def vote_after_leader_contact(self, voted_for: ServerId | None) -> ServerId | None:
        return None


@frozen(cache_hash=True)
class Again:
    """A duplicate vote, numbered so that the set of votes grows as a counter would."""

    voter: ServerId
    number: int

    def __str__(self) -> str:
        return say("{} again", self.voter)


@mutant("duplicate-votes-counted", cites="Raft paper §5.2; akka-raft#45")
class DuplicateVotesCounted(Raft):
    """A vote that arrives twice counts twice. In a group of four, a duplicate replaces a missing vote."""

    def record_vote(self, votes: frozenset[ServerId], voter: ServerId) -> frozenset[ServerId]:
        return votes | {Again(voter, len(votes)) if voter in votes else voter}  # type: ignore[return-value]  # the injected bug


@mutant("no-log-check-in-vote", cites="Raft paper §5.4.1")
class NoLogCheckInVote(Raft):
    """A server votes without comparing the logs. A leader lacks committed entries."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return True


@mutant("compare-last-term-only", cites="Raft paper §5.4.1")
class CompareLastTermOnly(Raft):
    """Voters compare the last terms of two logs, not their lengths. A leader lacks committed entries."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return last_log_term >= (term_at(log, last_index(log)) or 0)


@mutant("compare-length-only", cites="Raft paper §5.4.1; simpleRaft#10")
class CompareLengthOnly(Raft):
    """The longer log wins, whatever its last term. A leader lacks committed entries."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return last_log_index >= last_index(log)


@mutant("candidate-ignores-same-term-append", cites="Raft paper §5.2, Figure 2 (candidates); influxdb#1663")
class CandidateIgnoresSameTermAppend(Raft):
    """A candidate ignores the leader of its own term. It never becomes a follower."""

    def role_after_leader_contact(self, role: Role) -> Role:
        return role
