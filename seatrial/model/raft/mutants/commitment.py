"""Bugs in committing Raft log entries."""

from collections.abc import Collection

from seatrial.core.rule import mutant
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Entry, Progress, ServerId, last_index
from seatrial.model.raft.variants.new_leader import NoOp


@mutant("commit-quorum-half", cites="Raft paper §5.3; the risk is described in akka-raft#42")
class CommitQuorumHalf(Raft):
    """Half of the replicas counts as a majority. A later leader lacks committed entries."""

    def commit_quorum(self) -> int:
        return len(self.servers) // 2


@mutant("commit-index-regress", cites="Raft paper, Figure 2 (AppendEntries 5); PySyncObj#166, raft.tla#19")
class CommitIndexRegress(Raft):
    """A follower copies the commit index from every message. A delayed message decreases it."""

    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        return min(leader_commit, last_new_index)


@mutant(
    "commit-without-min",
    cites="Raft paper, Figure 2 (AppendEntries 5); copycat#265, scylladb#9965; "
    "the risk is described in etcd#1203",
)
class CommitWithoutMin(Raft):
    """A follower's commit index goes beyond the entries known to match. It applies conflicting ones."""

    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        return max(commit_index, leader_commit)


@mutant(
    "commit-old-term-by-count",
    cites="Raft paper §5.4.2, Figure 8; logcabin#44, PySyncObj#169, canonical/raft#220",
)
class CommitOldTermByCount(Raft):
    """A leader commits an entry of an older term by counting replicas. A later leader overwrites it."""

    def is_committed_by_counting(self, entry: Entry, current_term: int) -> bool:
        return True


@mutant("stop-commit-scan-at-old-term", cites="Raft paper §5.4.2, Figure 2 (leaders); raftos PR#30")
class StopCommitScanAtOldTerm(Raft):
    """A leader's scan for entries to commit stops at one of an older term. Later ones never commit."""

    def leader_commit_index(
        self, durable: Durable, commit_index: int, leader: ServerId, progress: Collection[Progress]
    ) -> int:
        for index in range(commit_index + 1, last_index(durable.log) + 1):
            if not self.is_committed_by_counting(durable.log[index - 1], durable.current_term):
                break
            if self.is_replicated(self.replicas(index, leader, progress)):
                commit_index = index
        return commit_index


@mutant("no-op-omitted", cites="Raft paper §8; Ongaro's dissertation §6.4")
class NoOpOmitted(NoOp):
    """A new leader appends no no-op. The entries of earlier terms stay uncommitted until a client writes."""

    def entries_on_election(self, term: int) -> tuple[Entry, ...]:
        return ()
