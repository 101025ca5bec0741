"""Test-only Raft mutants. Each overrides one rule and violates a property in a minimal cluster.

The shipped mutants are in `seatrial.model.raft.mutants`. Some here resemble those; others are artificial,
and violate a property that a realistic bug would violate only in a larger cluster.
"""

from collections.abc import Collection

from attrs import evolve

from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Entry, Log, Progress, Role, ServerId


class HalfVoteQuorum(Raft):
    """Half of the votes counts as a majority."""

    def vote_quorum(self) -> int:
        return len(self.servers) // 2


class NeverStepsDown(Raft):
    """A leader stays leader after adopting a newer term."""

    def role_after_term_update(self, role: Role) -> Role:
        return role


class SkipsOneEntry(Raft):
    """A leader skips one entry when replicating (off by one)."""

    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        return log[next_index : next_index + self.batch]


class VotesForAnyLog(Raft):
    """The election restriction is dropped."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return True


class LosesLog(Raft):
    """Log entries are acknowledged before they are persisted."""

    def persisted_state(self, durable: Durable) -> Durable:
        return evolve(durable, log=())


class LosesVote(Raft):
    """The vote is not persisted."""

    def persisted_state(self, durable: Durable) -> Durable:
        return evolve(durable, voted_for=None)


class LosesTerm(Raft):
    """The term is not persisted."""

    def persisted_state(self, durable: Durable) -> Durable:
        return evolve(durable, current_term=0)


class AdoptsAnyTerm(Raft):
    """A server adopts any different term, even an older one."""

    def is_newer_term(self, term: int, current_term: int) -> bool:
        return term != current_term


class AcceptsStaleLeader(Raft):
    """A follower accepts entries from a leader of an older term."""

    def accepts_leader(self, term: int, current_term: int) -> bool:
        return True


class CommitsOnHalf(Raft):
    """Half of the servers counts as a commit quorum."""

    def commit_quorum(self) -> int:
        return len(self.servers) // 2


class ReportsLogLength(Raft):
    """A follower acknowledges the length of its log."""

    def index_to_acknowledge(self, prev_log_index: int, entries: tuple[Entry, ...], log: Log) -> int:
        return len(log)


class AlwaysTruncates(Raft):
    """A follower truncates its log after the received entries, even without a conflict."""

    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        return log[:prev_log_index] + entries


class KeepsOnlyLatestEntry(Raft):
    """A leader replaces its log with the latest entry."""

    def log_after_request(self, log: Log, entry: Entry) -> Log:
        return (entry,)


class VotesTwice(Raft):
    """A server ignores that it has already voted in this term."""

    def vote_is_free(self, voted_for: ServerId | None, candidate: ServerId) -> bool:
        return True


class FreesVoteUnderLeader(Raft):
    """A server that recognises a leader forgets its vote, in the same term."""

    def vote_after_leader_contact(self, voted_for: ServerId | None) -> ServerId | None:
        return None


class CampaignsWithoutNewTerm(Raft):
    """A server starts an election without incrementing its term."""

    def campaign_term(self, current_term: int) -> int:
        return max(current_term, 1)


class FollowerCommitIndexRegresses(Raft):
    """A delayed message lowers a follower's commit index."""

    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        return min(leader_commit, last_new_index)


class LeaderCommitIndexRegresses(Raft):
    """A leader recomputes its commit index from zero, so the index can decrease."""

    def leader_commit_index(
        self, durable: Durable, commit_index: int, leader: ServerId, progress: Collection[Progress]
    ) -> int:
        return super().leader_commit_index(durable, 0, leader, progress)


class MatchIndexRegresses(Raft):
    """A leader overwrites the match index with the latest acknowledgement, even a stale one."""

    def match_index_after_ack(self, match_index: int, acknowledged: int) -> int:
        return acknowledged
