"""Bugs in Raft snapshots."""

from seatrial.core.process import replace
from seatrial.core.rule import mutant
from seatrial.model.raft.snapshots.rules import (
    JointSnapshots,
    Snapshots,
    UnbatchedSnapshots,
    latest_configuration,
)
from seatrial.model.raft.snapshots.state import Snapshot
from seatrial.model.raft.state import Log


@mutant("compact-uncommitted", cites="Raft paper §7")
class CompactUncommitted(Snapshots):
    """A snapshot covers the whole log. It includes entries that may never be committed."""

    def compaction_index(self, log: Log, commit_index: int) -> int:
        return len(log)


@mutant("stale-snapshot-installed", cites="Raft paper §7")
class StaleSnapshotInstalled(Snapshots):
    """A follower installs a delayed snapshot. Its state machine goes back to an earlier state."""

    def is_stale_snapshot(self, snapshot: Snapshot, commit_index: int) -> bool:
        return False


@mutant("snapshot-discards-matching-suffix", cites="Raft paper, Figure 13 (InstallSnapshot 6)")
class SnapshotDiscardsMatchingSuffix(Snapshots):
    """A snapshot always replaces the whole log. A follower loses entries that it has acknowledged."""

    def retained_entries(self, snapshot: Snapshot, log: Log) -> Log:
        return ()


@mutant("snapshot-keeps-conflicting-suffix", cites="Raft paper, Figure 13 (InstallSnapshot 7)")
class SnapshotKeepsConflictingSuffix(Snapshots):
    """A follower always keeps the entries after a snapshot. Stale entries then follow newer ones."""

    def retained_entries(self, snapshot: Snapshot, log: Log) -> Log:
        return log[snapshot.index :]


@mutant(
    "rejection-deletes-log",
    cites="Raft paper, Figure 2 (AppendEntries 2); the risk is described in openraft#511",
)
class RejectionDeletesLog(Snapshots):
    """A follower that rejects an append deletes its log. It loses entries that it has acknowledged."""

    def log_after_rejection(self, log: Log, prev_log_index: int) -> Log:
        return ()


@mutant("empty-append-instead-of-snapshot", cites="Raft paper §7; willemt/raft#118")
class EmptyAppendInsteadOfSnapshot(UnbatchedSnapshots):
    """A leader sends an empty AppendEntries instead of its snapshot. A follower that trusts the leader's
    commit index keeps a conflicting entry and commits it.
    """

    def needs_snapshot(self, next_index: int, snapshot: Snapshot) -> bool:
        return False


@mutant(
    "snapshot-drops-joint-config",
    cites="Raft paper, Figure 13 (InstallSnapshot 8); async-raft#133; the risk is described in etcd#11003",
)
class SnapshotDropsJointConfig(JointSnapshots):
    """A follower ignores the configuration in a snapshot. It misses the joint phase, and is elected by the
    old majority alone.
    """

    def restore_snapshot(self, snapshot: Snapshot, log: Log) -> Snapshot:
        return _with_configuration_of(log[: snapshot.index], snapshot)


@mutant("snapshot-keeps-stale-config", cites="Raft paper, Figure 13 (InstallSnapshot 8); openraft#1808")
class SnapshotKeepsStaleConfig(JointSnapshots):
    """A follower keeps a discarded configuration if its index is higher than that of the snapshot's. It is
    elected by a quorum that no longer exists.
    """

    def restore_snapshot(self, snapshot: Snapshot, log: Log) -> Snapshot:
        own = _with_configuration_of(log[: snapshot.index], snapshot)
        return own if own.configuration_index > snapshot.configuration_index else snapshot


@mutant("snapshot-takes-uncommitted-config", cites="Raft paper §7; canonical/raft#250")
class SnapshotTakesUncommittedConfig(JointSnapshots):
    """A snapshot records the server's current configuration. An uncommitted one cannot be rolled back."""

    def create_snapshot(self, log: Log, index: int) -> Snapshot:
        configuration, configuration_index = latest_configuration(log)
        return Snapshot(index, log[index - 1].term, configuration, min(configuration_index, index))


def _with_configuration_of(log: Log, snapshot: Snapshot) -> Snapshot:
    configuration, index = latest_configuration(log)
    return replace(snapshot, configuration=configuration, configuration_index=index)
