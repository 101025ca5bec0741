"""Rules for a state machine that lags behind the commit index."""

from collections.abc import Sequence
from typing import Self

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.state import ConfChange, Log
from seatrial.model.raft.variants.etcd import EtcdMembership

__all__ = ["AsyncApply"]


@frozen
class AsyncApply(Raft):
    """Raft in which a server applies each committed entry in a later step.

    In each rule, `applied_index` is the last index that the server believes to be applied.
    """

    @rule(cites="Raft paper §5.3, Figure 2 (all servers)")
    def indexes_to_apply(self, applied_index: int, commit_index: int, log: Log) -> Sequence[int]:
        """A server applies the entry after the last applied one, once it is committed.

        An answer with several indexes applies them in one step. The last one becomes the applied index.
        """
        return [applied_index + 1] if applied_index < commit_index else []

    @rule(cites="Raft paper §7, Figure 12")
    def index_for_snapshot(self, applied_index: int, commit_index: int) -> int:
        """A snapshot is a copy of the state machine, so it covers only the applied entries."""
        return applied_index

    @rule(cites="Raft paper, Figure 13 (InstallSnapshot 8)")
    def applied_after_snapshot(self, snapshot_index: int, applied_index: int) -> int:
        """A server that loads a leader's snapshot goes on applying after the snapshot's last index."""
        return snapshot_index

    @rule(cites="Raft paper, Figure 2 (state: lastApplied); Ongaro's dissertation §5.1")
    def applied_after_restart(self, snapshot_index: int, commit_index: int) -> int:
        """A server that restarts has only its snapshot, if any, and applies all later entries again."""
        return snapshot_index

    @rule(cites="Ongaro's dissertation §6.4, step 2")
    def read_index(self, applied_index: int, commit_index: int) -> int:
        """The index of a read is the leader's commit index, since another server may have applied that."""
        return commit_index

    @rule(cites="Ongaro's dissertation §6.4, step 4")
    def index_for_reads(self, applied_index: int, commit_index: int) -> int:
        """A server compares the index of a read with its applied index, not with its commit index."""
        return applied_index

    @rule(cites="etcd-io/raft (hup: hasUnappliedConfChanges); tikv/raft-rs#221")
    def may_campaign_before_applying(self, unapplied: Log, is_transfer: bool) -> bool:  # noqa: FBT001  # users' overrides take it by position
        """No election begins while one of etcd's configurations is committed but not applied.

        `unapplied` has the committed entries after the applied index.
        """
        return not any(isinstance(entry.value, ConfChange) for entry in unapplied)

    def index_given_to_a_read(self, applied_index: int, commit_index: int) -> int:
        """Replace the choice of `ReadIndex` with the rule."""
        return self.read_index(applied_index, commit_index)

    def index_compared_with_a_read(self, applied_index: int, commit_index: int) -> int:
        """Replace the choice of `ReadIndex` with the rule."""
        return self.index_for_reads(applied_index, commit_index)

    def applied_within(self, commit_index: int) -> int:
        """Return the applied index of the server whose step is running, but at most `commit_index`."""
        return commit_index if self.applied_ is None else min(self.applied_, commit_index)


@frozen
class AsyncApplySnapshots(AsyncApply, Snapshots):
    """Snapshots of a state machine that lags."""

    @rule(cites="Raft paper §7")
    def compaction_index(self, log: Log, commit_index: int) -> int:
        """A snapshot covers only the committed entries that `index_for_snapshot` allows."""
        index = self.index_for_snapshot(self.applied_within(commit_index), commit_index)
        return super().compaction_index(log, index)


@frozen
class AsyncApplyMembership(AsyncApply, EtcdMembership):
    """etcd's membership, in which each rule relies on the applied index in place of the commit index."""

    @rule(cites="etcd-io/raft (applyConfChange)")
    def with_active_configuration(self, log: Log, commit_index: int) -> Self:
        """A configuration takes effect in the step that applies it."""
        return super().with_active_configuration(log, self.applied_within(commit_index))

    @rule(cites="etcd-io/raft (stepLeader: pendingConfIndex)")
    def is_configuration_committed(self, log: Log, commit_index: int) -> bool:
        """No change begins before the latest configuration in the log is applied."""
        return super().is_configuration_committed(log, self.applied_within(commit_index))

    @rule(cites="etcd-io/raft (becomeLeader: pendingConfIndex)")
    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        """A leader changes the configuration only after all entries of earlier terms are applied."""
        return super().has_committed_in_term(log, self.applied_within(commit_index), current_term)
