"""Rules for log compaction and InstallSnapshot.

A log keeps its indexes after compaction, with `Discarded` placeholders in place of the compacted entries. The
placeholders carry the snapshot's last term and its configuration, so the rules for elections, the consistency
check and membership apply unchanged.
"""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.state import Discarded, Snapshot
from seatrial.model.raft.state import Configuration, Entry, Log, term_at
from seatrial.model.raft.store import Session
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.membership import JointConsensus

__all__ = ["SessionSnapshots", "Snapshots", "UnbatchedSnapshots"]


def latest_configuration(log: Log) -> tuple[Configuration | None, int]:
    """Return the last configuration in a log and its index, or ``(None, 0)`` if there is none."""
    for index in range(len(log), 0, -1):
        if isinstance(value := log[index - 1].value, Configuration):
            return value, index
    return None, 0


@frozen
class Snapshots(Raft):
    """Raft in which each server compacts its log independently."""

    # Compaction

    @rule(cites="Raft paper §7")
    def compaction_index(self, log: Log, commit_index: int) -> int:
        """A snapshot covers only committed entries."""
        return min(commit_index, len(log))

    @rule(cites="Raft paper §7, Figure 12")
    def create_snapshot(self, log: Log, index: int) -> Snapshot:
        """A snapshot records the index and term of its last entry, and the configuration as of that entry."""
        return Snapshot(index, log[index - 1].term, *latest_configuration(log[:index]))

    @rule(cites="Raft paper §7, Figure 13 (InstallSnapshot 8)")
    def commit_index_after_snapshot(self, snapshot: Snapshot, commit_index: int) -> int:
        """A server that loads a snapshot, from a leader or after a restart, treats it as committed."""
        return max(commit_index, snapshot.index)

    # The leader's side

    @rule(cites="Raft paper §7")
    def needs_snapshot(self, next_index: int, snapshot: Snapshot) -> bool:
        """A leader sends its snapshot if it has discarded the next entry that a follower needs."""
        return next_index <= snapshot.index

    @rule(cites="Raft paper §5.3, §7")
    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        """A leader sends at most one batch of entries, starting at nextIndex, unless it discarded them."""
        return _unless_discarded(super().entries_to_send(log, next_index))

    # The follower's side

    @rule(cites="Raft paper §7; etcd-io/raft (handleAppendEntries: m.Index < committed)")
    def skips_consistency_check(self, prev_log_index: int, commit_index: int) -> bool:
        """A follower acknowledges its commit index instead of checking entries that it may have discarded."""
        return prev_log_index < commit_index

    @rule(cites="Raft paper §7; etcd-io/raft (restore)")
    def is_stale_snapshot(self, snapshot: Snapshot, commit_index: int) -> bool:
        """A follower ignores a snapshot that does not reach beyond its commit index."""
        return snapshot.index <= commit_index

    @rule(cites="Raft paper, Figure 13 (InstallSnapshot 5); etcd differs: see `EtcdSnapshots`")
    def saves_snapshot(self, snapshot: Snapshot, log: Log) -> bool:
        """A follower saves a newer snapshot, even if its log has all the entries that it covers."""
        return True

    @rule(cites="Raft paper §7, Figure 13 (InstallSnapshot 6 and 7)")
    def retained_entries(self, snapshot: Snapshot, log: Log) -> Log:
        """A follower keeps the entries after a snapshot if its log has the snapshot's last entry."""
        return log[snapshot.index :] if term_at(log, snapshot.index) == snapshot.term else ()

    @rule(cites="Raft paper §7, Figure 13 (InstallSnapshot 8)")
    def restore_snapshot(self, snapshot: Snapshot, log: Log) -> Snapshot:
        """A follower loads a snapshot's configuration in place of those in the entries that it discards."""
        return snapshot


def _unless_discarded(entries: tuple[Entry, ...]) -> tuple[Entry, ...]:
    return () if entries and isinstance(entries[0], Discarded) else entries


@frozen
class JointSnapshots(Snapshots, JointConsensus):
    """Snapshots with membership changes by joint consensus."""


@frozen
class SessionSnapshots(Snapshots, Sessions):
    """Snapshots of a state machine with client sessions."""

    @rule(cites="Ongaro's dissertation §5.1, §6.3")
    def sessions_in_snapshot(self, sessions: frozenset[Session]) -> frozenset[Session]:
        """The sessions are part of the state machine, so a snapshot includes them."""
        return sessions


@frozen
class UnbatchedSnapshots(Snapshots):
    """Snapshots in an implementation whose AppendEntries always reach the end of the leader's log.

    Its followers can adopt the leader's commit index as it is. That shortcut is safe only while every
    AppendEntries is complete.
    """

    @rule(cites="Raft paper §5.3, §7")
    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        """A leader sends all entries from nextIndex on, unless it discarded them."""
        return _unless_discarded(log[next_index - 1 :])

    @rule(cites="Raft paper, Figure 2 (AppendEntries 5), simplified")
    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        """A follower adopts the leader's commit index, because it has just received the rest of the log."""
        return max(commit_index, leader_commit)


@frozen
class EtcdSnapshots(Snapshots, Etcd):
    """Snapshots as in etcd's Raft library."""

    @rule(cites="etcd-io/raft (restore: matchTerm)")
    def saves_snapshot(self, snapshot: Snapshot, log: Log) -> bool:
        """A follower whose log has a snapshot's last entry only advances its commit index."""
        return term_at(log, snapshot.index) != snapshot.term
