"""Publicly reported bugs in applying entries, in the election timer and in backtracking, as mutants.

A model chose the reports and described each bug without seeing seatrial's rules. `TUNED` was known while
those rules were written, and `HELD_OUT` was not. `late_reports.md` has all twelve reports.
"""

from seatrial.model.raft.applying.rules import AsyncApply
from seatrial.model.raft.backtracking.rules import EtcdBacktracking, FastBacktracking
from seatrial.model.raft.messages import AppendEntries, Rejection, RequestPreVote, RequestVote
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Discarded
from seatrial.model.raft.timer.rules import ElectionTimer
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.model.raft.variants.sees_server import SeesServer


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

    def match_term(self, log, prev_log_index, prev_log_term):
        is_compacted = any(isinstance(entry, Discarded) for entry in log[prev_log_index:])
        return not is_compacted and super().match_term(log, prev_log_index, prev_log_term)

    def next_index_after_hint(self, rejection, log, next_index, match_index):
        return max(min(rejection.hint_index, next_index - 1), 1)


class RestartsFromCommitIndex(AsyncApply, Etcd):
    """A restart takes the commit index for the applied one (MartinKalema/horizontal-scaling-convex#145)."""

    def applied_after_restart(self, snapshot_index, commit_index):
        return commit_index


class ComparesSnapshotWithApplied(AsyncApply, Snapshots, SeesServer):
    """A follower accepts a snapshot between its applied index and its commit index (eBay/NuRaft#407)."""

    def is_stale_snapshot(self, snapshot, commit_index):
        return snapshot.index <= self.server.applied_index


class RejectionKeepsTimer(ElectionTimer):
    """Only an AppendEntries that passes the log check resets the timer (redpanda-data/redpanda#30817)."""

    def resets_timer(self, payload, current_term, is_accepted):
        return is_accepted and super().resets_timer(payload, current_term, is_accepted)


class PreVoteResetsTimer(ElectionTimer, PreVote):
    """Granting a pre-vote resets the timer (hashicorp/raft#609)."""

    def resets_timer(self, payload, current_term, is_accepted):
        if isinstance(payload, RequestPreVote):
            return is_accepted
        return super().resets_timer(payload, current_term, is_accepted)


class HintBecomesMatchIndex(EtcdBacktracking, SeesServer):
    """The leader stores its guess from a hint in matchIndex (microsoft/CCF#5325)."""

    def acknowledged_index(self, response, sent_up_to):
        if isinstance(response, Rejection):
            return self.hinted_index(response.hint_index, response.hint_term, self.server.log) - 1
        return super().acknowledged_index(response, sent_up_to)

    def match_index_after_ack(self, match_index, acknowledged):
        if isinstance(self.server.message, Rejection):
            return min(match_index or acknowledged, acknowledged)
        return super().match_index_after_ack(match_index, acknowledged)


class HintsCommitIndexAndRollsBack(FastBacktracking, SeesServer):
    """The hint is the commit index, and a follower drops all that a request overlaps (microsoft/CCF#2852)."""

    def hint(self, log, prev_log_index, prev_log_term):
        return self.server.commit_index + 1, 0

    def log_after_append(self, log, prev_log_index, entries):
        return log[:prev_log_index] + entries if entries else log


HELD_OUT = (
    RestartsFromCommitIndex,
    ComparesSnapshotWithApplied,
    RejectionKeepsTimer,
    PreVoteResetsTimer,
    HintBecomesMatchIndex,
    HintsCommitIndexAndRollsBack,
)
TUNED = (
    SnapshotOfHandedOverEntries,
    InstallsOlderSnapshot,
    StaleAppendResetsTimer,
    VoteKeepsTimer,
    EqualHintStepsBack,
)
