"""Publicly reported bugs in applying entries, in the election timer and in backtracking, as mutants.

A model chose the reports and described each bug without seeing seatrial's rules. `TUNED` was known while
those rules were written, and `HELD_OUT` was not. `late_reports.md` has all twelve reports.
"""

from seatrial.model.raft.applying.rules import AsyncApply
from seatrial.model.raft.backtracking.rules import FastBacktracking
from seatrial.model.raft.messages import AppendEntries, RequestVote
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.timer.rules import ElectionTimer

# ruff: noqa: ANN, ARG002  # written like a user's mutants


class SnapshotOfHandedOverEntries(AsyncApply):
    """A snapshot is labelled with the entries handed to the state machine (etcd-io/etcd#8091)."""

    def index_for_snapshot(self, applied_index, commit_index):
        return commit_index


class InstallsOlderSnapshot(AsyncApply, Snapshots):
    """An old snapshot replaces the state machine, but not the applied index (databendlabs/openraft#543)."""

    def is_stale_snapshot(self, snapshot, commit_index):
        return False

    def applied_after_snapshot(self, snapshot_index, applied_index):
        return max(snapshot_index, applied_index)


class StaleAppendResetsTimer(ElectionTimer):
    """An AppendEntries of an old term resets the timer (resetius/miniraft-cpp#28)."""

    def resets_timer(self, payload, current_term, is_accepted):
        return isinstance(payload, AppendEntries) or super().resets_timer(payload, current_term, is_accepted)


class VoteKeepsTimer(ElectionTimer):
    """A server that grants its vote keeps its old deadline (baidu/braft#465)."""

    def resets_timer(self, payload, current_term, is_accepted):
        is_vote = isinstance(payload, RequestVote)
        return not is_vote and super().resets_timer(payload, current_term, is_accepted)


class EqualHintStepsBack(FastBacktracking, Snapshots):
    """A late hint that equals nextIndex lowers it below the follower's snapshot (ClickHouse/NuRaft#102)."""

    def hint(self, log, prev_log_index, prev_log_term):
        return len(log) + 1, 0

    def skips_consistency_check(self, prev_log_index, commit_index):
        return False

    def next_index_after_hint(self, rejection, log, next_index, match_index):
        return max(min(rejection.hint_index, next_index - 1), 1)


TUNED = (
    SnapshotOfHandedOverEntries,
    InstallsOlderSnapshot,
    StaleAppendResetsTimer,
    VoteKeepsTimer,
    EqualHintStepsBack,
)
