"""Invariants and witnesses of snapshots.

The properties of basic Raft also apply. They read a snapshot's data as the log prefix that it replaces.
"""

from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.model.raft.snapshots.state import SnapshotServer
from seatrial.model.raft.snapshots.storage import data_of
from seatrial.model.raft.state import Configuration
from seatrial.support.text import say


@always(Shape.ONE, SnapshotServer, cites="Raft paper §7")
def snapshot_is_committed(server: SnapshotServer) -> PropertyResult:
    """A snapshot contains only committed entries."""
    committed = {(commit.index, commit.entry) for commit in server.history.committed}
    for index, entry in enumerate(data_of(server), start=1):
        if (index, entry) not in committed:
            return say(
                "the snapshot of {} has {} at index {}, which it does not know to be committed",
                server.id,
                entry,
                index,
            )
    return None


@always(Shape.ONE, SnapshotServer, cites="Raft paper §5.3, Figure 13 (InstallSnapshot 7)")
def log_continues_snapshot(server: SnapshotServer) -> PropertyResult:
    """No entry after a snapshot has an older term than the snapshot's last entry."""
    snapshot = server.snapshot
    for index, entry in enumerate(server.durable.log[snapshot.index :], start=snapshot.index + 1):
        if entry.term < snapshot.term:
            return say(
                "{} has {} at index {}, after a snapshot of term {}", server.id, entry, index, snapshot.term
            )
    return None


@always(Shape.ONE, SnapshotServer, cites="Raft paper §7")
def snapshot_has_its_configuration(server: SnapshotServer) -> PropertyResult:
    """A snapshot records the latest configuration among the entries that it replaces."""
    configurations = [entry.value for entry in data_of(server) if isinstance(entry.value, Configuration)]
    expected, actual = configurations[-1] if configurations else None, server.snapshot.configuration
    if expected == actual:
        return None
    initial = say("the initial configuration")
    return say(
        "the snapshot of {} records {} instead of {}", server.id, actual or initial, expected or initial
    )


def is_install(before: SnapshotServer, after: SnapshotServer) -> bool:
    """Return whether a step installs a leader's snapshot. Compaction never changes the commit index."""
    return before.snapshot != after.snapshot and before.running().commit_index != after.running().commit_index


@sometimes(Shape.STEP, SnapshotServer, cites="Raft paper §7, Figure 13")
def snapshot_installed(before: SnapshotServer, after: SnapshotServer) -> PropertyResult:
    """A follower installs a leader's snapshot."""
    return say("{} installs a {}", after.id, after.snapshot) if is_install(before, after) else None


@sometimes(Shape.STEP, SnapshotServer, cites="Raft paper, Figure 13 (InstallSnapshot 7)")
def snapshot_replaces_conflict(before: SnapshotServer, after: SnapshotServer) -> PropertyResult:
    """A snapshot replaces an entry that conflicts with it."""
    for index, (old, new) in enumerate(zip(before.durable.log, data_of(after), strict=False), start=1):
        if old != new:
            return say("{} discards {} at index {} for a snapshot", after.id, old, index)
    return None


@sometimes(Shape.STEP, SnapshotServer, cites="Raft paper, Figure 13 (InstallSnapshot 6)")
def snapshot_keeps_suffix(before: SnapshotServer, after: SnapshotServer) -> PropertyResult:
    """A follower installs a snapshot and keeps the entries that follow it."""
    suffix = after.durable.log[after.snapshot.index :]
    if not suffix or not is_install(before, after):
        return None
    return say("{} installs a snapshot and keeps {}", after.id, suffix)


@sometimes(Shape.STEP, SnapshotServer, cites="Raft paper §7")
def restart_from_snapshot(before: SnapshotServer, after: SnapshotServer) -> PropertyResult:
    """A server restarts from its snapshot."""
    if before.volatile is not None or after.volatile is None or not after.snapshot.index:
        return None
    return say("{} restarts from a {}", after.id, after.snapshot)


@sometimes(Shape.STEP, SnapshotServer, cites="Raft paper §5.4.1, §7")
def elected_with_snapshot(before: SnapshotServer, after: SnapshotServer) -> PropertyResult:
    """A server is elected although its whole log is compacted."""
    if before.leads() or not after.leads() or not 0 < after.snapshot.index == len(after.durable.log):
        return None
    return say("{} wins term {} with only a {}", after.id, after.durable.current_term, after.snapshot)


@sometimes(Shape.STEP, SnapshotServer, cites="Raft paper, Figure 13 (InstallSnapshot 8)")
def configuration_installed(before: SnapshotServer, after: SnapshotServer) -> PropertyResult:
    """A follower learns a configuration from a snapshot."""
    configuration = after.snapshot.configuration
    if configuration is None or not is_install(before, after):
        return None
    if any(entry.value == configuration for entry in before.durable.log):
        return None
    return say("{} installs a {}", after.id, after.snapshot)


SNAPSHOT_PROPERTIES = (
    snapshot_is_committed,
    log_continues_snapshot,
    snapshot_installed,
    snapshot_replaces_conflict,
    snapshot_keeps_suffix,
    restart_from_snapshot,
    elected_with_snapshot,
)
CONFIGURATION_PROPERTIES = (snapshot_has_its_configuration, configuration_installed)
