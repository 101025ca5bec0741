"""Fifteen correct variants of Raft's rules, each after a real implementation. `one_command.py` runs them."""

from collections.abc import Collection

from seatrial.model.raft.messages import Payload, PreVoteResponse, RequestVote
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Snapshot
from seatrial.model.raft.state import Configuration, Durable, Entry, Log, Progress, Role, ServerId, term_at
from seatrial.model.raft.store import Command
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.model.raft.variants.reads import ReadIndex

# ruff: noqa: ARG002  # an override keeps the arguments of its rule


class CommitsTheMedian(Raft):
    """etcd-io/raft, quorum/majority.go: the commit index is the median of the match indexes."""

    def leader_commit_index(
        self, durable: Durable, commit_index: int, leader: ServerId, progress: Collection[Progress]
    ) -> int:
        matches = sorted([len(durable.log), *(peer.match_index for peer in progress)], reverse=True)
        index = matches[len(self.servers) // 2]
        return (
            max(index, commit_index) if term_at(durable.log, index) == durable.current_term else commit_index
        )


class SendsAllEntries(Raft):
    """goraft/raft, peer.go: AppendEntries has everything after the follower's last entry, up to a limit."""

    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        return log[next_index - 1 :]


class CountsOnlyThisRound(PreVote):
    """etcd-io/raft, raft.go: a granted pre-vote has the term that was asked for."""

    def counts_pre_vote(self, response: PreVoteResponse, role: Role, current_term: int) -> bool:
        is_old_grant = response.vote_granted and response.term != current_term + 1
        return not is_old_grant and super().counts_pre_vote(response, role, current_term)


class OnlyPreVotesRespectLease(PreVote):
    """RedisLabs/raft#88: a server with a leader refuses pre-votes, but handles real votes."""

    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        return not isinstance(payload, RequestVote) and super().ignores(payload, role, leader, current_term)


class QuorumCheckWithoutLease(CheckQuorum):
    """valkey-io/valkey#3916: a leader without a quorum steps down. That needs no lease."""

    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        return False


class RefusesRiskyRemoval(SingleChange):
    """etcd-io/etcd, with strict-reconfig-check: a leader refuses a removal that it finds too risky."""

    def is_valid_change(self, current: Configuration, target: Configuration) -> bool:
        is_risky = len(target.voters) < min(len(current.voters), 3)
        return not is_risky and super().is_valid_change(current, target)


class JoinsAsLearner(SingleChange):
    """camunda/camunda#58905: a server joins without a vote, and is promoted by a second change."""

    def is_valid_change(self, current: Configuration, target: Configuration) -> bool:
        return target.voters <= current.voters | current.learners and super().is_valid_change(current, target)


class JointWaitsForOwnTerm(JointConsensus):
    """hashicorp/raft, raft.go: no change begins before the leader has committed an entry of its term."""

    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        return term_at(log, commit_index) == current_term


class KeepsTrailingEntry(Snapshots):
    """hashicorp/raft, with TrailingLogs: compaction spares the latest entries."""

    def compaction_index(self, log: Log, commit_index: int) -> int:
        return max(super().compaction_index(log, commit_index) - 1, 0)


class SkipsKnownSnapshot(Snapshots):
    """etcd-io/raft, raft.go: a follower that has a snapshot's last entry only commits it."""

    def saves_snapshot(self, snapshot: Snapshot, log: Log) -> bool:
        return term_at(log, snapshot.index) != snapshot.term


class ReadsThroughTheLog(ReadIndex):
    """tidwall/summitdb#5: a consistent read takes a new log index."""

    def bypasses_log(self, command: Command) -> bool:
        return False


class OnlyLeaderReads(ReadIndex):
    """hashicorp/raft#603: only a leader verifies a read, and a follower refuses it."""

    def known_leader(self, leader: ServerId) -> ServerId | None:
        return None


class HeartbeatWithoutCommit(ReadIndex):
    """hashicorp/raft, replication.go: a heartbeat has no commit index."""

    def heartbeat_commit_index(self, commit_index: int, match_index: int) -> int:
        return 0


class RefusesTransfers(Transfer):
    """hashicorp/raft, before protocol version 3: a leader refuses to hand over."""

    def may_transfer_to(self, leader: ServerId, target: ServerId) -> bool:
        return False


class CommitsWhatWasAcknowledged(Snapshots):
    """etcd-io/raft#138: a leader cuts the commit index that it sends at the follower's match index."""

    def commit_index_to_send(self, commit_index: int, match_index: int) -> int:
        return min(commit_index, match_index)


VARIANTS = (
    CommitsTheMedian,
    SendsAllEntries,
    CountsOnlyThisRound,
    OnlyPreVotesRespectLease,
    QuorumCheckWithoutLease,
    RefusesRiskyRemoval,
    JoinsAsLearner,
    JointWaitsForOwnTerm,
    KeepsTrailingEntry,
    SkipsKnownSnapshot,
    CommitsWhatWasAcknowledged,
    ReadsThroughTheLog,
    OnlyLeaderReads,
    HeartbeatWithoutCommit,
    RefusesTransfers,
)
