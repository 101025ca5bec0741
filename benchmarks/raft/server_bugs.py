"""Twenty more public reports of bugs in Raft servers, as mutants with scripts that show their harm.

`one_command.py` runs them. The reports were chosen and summarized before their reader had seen the rules.
The ten whose names have the larger SHA-256 digests were kept aside while the searches were changed.

As in `public_bugs.py`, a script passes with the correct rules, and uses none of the searches.
"""

from contextlib import suppress
from hashlib import sha256

from attrs import evolve, frozen
from public_bugs import SPARE, Bug, commit, elect_any, start

from seatrial import Cluster, NotPossible
from seatrial.model.raft.messages import AppendEntriesResponse, Payload, PreVoteResponse, RequestPreVote
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import JointSnapshots, Snapshots, latest_configuration
from seatrial.model.raft.snapshots.state import InstallSnapshot, Snapshot
from seatrial.model.raft.state import Configuration, Durable, Log, Role, ServerId, Volatile
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.model.raft.variants.sees_server import SeesServer

# ruff: noqa: ARG002  # an override keeps the arguments of its rule

UNWRITTEN = {
    "hashicorp/raft#605": "A follower refuses the pre-vote of its own former leader. The harm lasts only "
    "because heartbeats keep resetting the follower's timer, and the model has no timers.",
    "camunda/camunda#57393": "A configuration stays in force after its entry is truncated. That needs a "
    "memory, as in `state_bugs.OverwrittenConfigurationStays`, which was added after this benchmark.",
}


def lose_all(cluster: Cluster) -> None:
    with suppress(NotPossible):
        cluster.drop()


def diverge(cluster: Cluster) -> None:
    """Leave n1 with an uncommitted entry of term 1, at an index at which n2 commits another in term 2."""
    start(cluster)
    cluster.request("n1")
    cluster.isolate("n1")
    cluster.elect("n2")
    commit(cluster, "n2", "n3")
    lose_all(cluster)


# Elections


class ForgetsVoteAtLeader(Raft):
    """A server forgets its vote whenever it learns of a leader, even within the term."""

    def vote_after_leader_contact(self, voted_for: ServerId | None) -> ServerId | None:
        return None


class OwnVoteNotRecorded(Raft):
    """A candidate counts its own vote without recording it, so it can vote for a rival."""

    def self_vote(self, candidate: ServerId) -> ServerId | None:
        return None


def two_candidates(cluster: Cluster) -> None:
    cluster.time_out("n1")
    cluster.time_out("n2")
    cluster.deliver("n1", "n2")
    cluster.deliver("n2", "n1", "RequestVote")
    cluster.settle()


@frozen
class ExtraVote:
    number: int


class CountsRepliesNotVoters(Raft):
    """A candidate counts a vote twice if the reply arrives twice."""

    def record_vote(self, votes: frozenset, voter: ServerId) -> frozenset:
        return votes | {ExtraVote(len(votes)) if voter in votes else voter}


def repeated_votes(cluster: Cluster) -> None:
    for candidate, voter in (("n1", "n2"), ("n3", "n4")):
        cluster.time_out(candidate)
        cluster.deliver(candidate, voter)
        cluster.duplicate(voter, candidate)
        cluster.deliver(voter, candidate)


class ComparesOnlyIndexes(Raft):
    """A voter compares only the last indexes of the logs, and not their last terms."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return last_log_index >= len(log)


def old_leader_campaigns(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.crash("n1")
    cluster.restart("n1")
    cluster.heal()
    for _ in range(2):
        cluster.time_out("n1")
        cluster.deliver("n1", "n3")
        cluster.deliver("n3", "n1")


class RefusalTeachesNoTerm(PreVote):
    """A refused pre-vote does not teach the candidate the voter's higher term."""

    def message_term(self, payload: Payload) -> int:
        return 0 if isinstance(payload, PreVoteResponse) else super().message_term(payload)


class CandidateIgnoresPreVotes(SeesServer, PreVote):
    """A candidate campaigns again without a pre-vote, and ignores pre-votes from its own term or earlier."""

    def campaign_role(self) -> Role:
        return Role.CANDIDATE if self.server.role is Role.CANDIDATE else super().campaign_role()

    def responds_to_pre_vote(self, request: RequestPreVote, current_term: int) -> bool:
        return self.server.role is not Role.CANDIDATE or request.term > current_term + 1


def candidate_with_shorter_log(cluster: Cluster) -> None:
    start(cluster)
    cluster.request("n1")
    cluster.time_out("n2")
    cluster.deliver("n2", "n3")
    cluster.deliver("n3", "n2")
    lose_all(cluster)
    cluster.crash("n1", "n3")
    cluster.restart("n1")
    elect_any(cluster, "n1", "n2")


class LeaderIgnoresTermOfReply(CheckQuorum):
    """A leader ignores a higher term in the reply to an append.

    In the report, the other server's campaigns do not depose the leader either. Here, leases see to that.
    """

    def message_term(self, payload: Payload) -> int:
        return 0 if isinstance(payload, AppendEntriesResponse) else super().message_term(payload)


def isolated_server_returns(cluster: Cluster) -> None:
    start(cluster)
    cluster.time_out("n3")
    cluster.request("n1")
    cluster.settle()
    assert cluster["n1"].term == cluster["n3"].term, "n3 never rejoins"


# Logs and restarts


class CommitsUpToOwnLog(SeesServer):
    """A follower caps the leader's commit index at the end of its own log, not at the last new entry."""

    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        append = self.server.message
        log = self.log_after_append(self.server.log, append.prev_log_index, append.entries)
        return max(commit_index, min(leader_commit, len(log)))


def append_ends_before_conflict(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.elect("n3", voters=["n2"])
    commit(cluster, "n3", "n2")
    lose_all(cluster)
    cluster.heal()
    cluster.send("n3", ["n1"])
    cluster.deliver("n3", "n1")
    cluster.duplicate("n1", "n3")  # so the leader backs up one entry too far
    cluster.settle()


class TermAndVoteInMemory(Raft):
    """A restart keeps the log and the commit index, but resets the term and the vote."""

    def persisted_state(self, durable: Durable) -> Durable:
        return evolve(durable, current_term=0, voted_for=None)

    def persisted_commit_index(self, commit_index: int) -> int:
        return commit_index


class AppliesWholeLogAtRestart(SeesServer):
    """A server that restarts applies its whole log, committed or not."""

    def after_restart(self) -> Volatile:
        return Volatile(commit_index=len(self.server.log))


def old_leader_restarts(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.crash("n1")
    cluster.restart("n1")
    cluster.heal()
    cluster.settle()


# Membership


class ChangesBeforeOwnCommit(SingleChange):
    """A leader accepts a change of members before it has committed an entry of its own term."""

    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        return True


def competing_changes(cluster: Cluster) -> None:
    cluster.elect("n1")
    with suppress(NotPossible):
        cluster.remove("n2", leader="n1")
        cluster.elect("n2", voters=["n3", "n4"])
        cluster.remove("n1", leader="n2")
        cluster.replicate("n2", ["n3"])
        cluster.crash("n1")
        cluster.restart("n1")
        cluster.time_out("n1")
        lose_all(cluster)
        cluster.elect("n1", voters=["n4"])


class NonVotersInQuorum(SingleChange):
    """Non-voters count in quorums."""

    def has_quorum(self, agreeing: frozenset[ServerId]) -> bool:
        members = self.current.voters | self.current.learners
        return is_quorum(len(agreeing & members), len(members))


def voter_and_learner_down(cluster: Cluster) -> None:
    start(cluster)
    cluster.add_learner("n4")
    cluster.settle()
    cluster.crash("n3", "n4")
    cluster.request("n1")
    cluster.settle()
    assert cluster["n1"].commit_index == len(cluster["n1"].log), "two of three voters cannot commit"


class OneCounterForJoint(JointConsensus):
    """In a joint configuration, one counter over the servers of both halves replaces the two majorities."""

    def has_quorum(self, agreeing: frozenset[ServerId]) -> bool:
        return is_quorum(len(agreeing.intersection(self.servers)), len(self.servers))


def grow_without_old_voters(cluster: Cluster) -> None:
    start(cluster)
    cluster.change_configuration(voters=["n1", "n4", "n5"])
    cluster.replicate("n1", ["n4", "n5"])
    cluster.elect("n2", voters=["n3"])


# Snapshots


class SnapshotDeletesLaterEntries(Snapshots):
    """A snapshot that covers only a prefix of a follower's log deletes the entries after it."""

    def retained_entries(self, snapshot: Snapshot, log: Log) -> Log:
        return ()


def snapshot_of_a_prefix(cluster: Cluster) -> None:
    cluster.elect("n1")
    commit(cluster, "n1", "n2")
    cluster.send("n1", ["n3"])
    cluster.deliver("n1", "n3")
    cluster.compact("n1")
    cluster.take("n1 sends its snapshot to n3")  # it is delayed
    cluster.deliver("n3", "n1")
    cluster.request("n1")
    cluster.send("n1", ["n3"])
    cluster.deliver("n1", "n3", "AppendEntries")
    cluster.deliver("n3", "n1")
    cluster.crash("n3")
    cluster.restart("n3")
    cluster.deliver("n1", "n3")


class KeepsConflictAtSnapshot(Snapshots):
    """A follower whose log reaches past a snapshot keeps that log, even if it conflicts at the last index."""

    def retained_entries(self, snapshot: Snapshot, log: Log) -> Log:
        return log[snapshot.index :]

    def restore_snapshot(self, snapshot: Snapshot, log: Log) -> Snapshot:
        return evolve(snapshot, term=log[snapshot.index - 1].term) if len(log) > snapshot.index else snapshot


def snapshot_meets_longer_log(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.request("n1")
    cluster.compact("n2")
    cluster.request("n2")
    cluster.heal()
    cluster.settle()
    assert cluster["n1"].log == cluster["n2"].log, "n1 rejects every append"


class OwnEntriesOutrankSnapshot(JointSnapshots):
    """After a leader's snapshot, a follower uses a configuration from its own earlier entries."""

    def restore_snapshot(self, snapshot: Snapshot, log: Log) -> Snapshot:
        configuration, index = latest_configuration(log[: snapshot.index])
        return evolve(snapshot, configuration=configuration, configuration_index=index) if index else snapshot


def snapshot_after_missed_change(cluster: Cluster) -> None:
    start(cluster)
    cluster.change_configuration(voters=["n1", "n2", "n3"])
    cluster.settle()
    cluster.isolate("n3")
    cluster.change_configuration(voters=["n1", "n3", "n4"])
    cluster.settle()
    lose_all(cluster)
    cluster.compact("n1")
    cluster.heal()
    cluster.settle()
    commit(cluster, "n1", "n4")
    with suppress(NotPossible):
        cluster.elect("n3", voters=["n2"])


# Reads


class ReadsWithoutQuorum(ReadIndex):
    """A leader serves a read as soon as it has applied the read index, before any quorum confirms it."""

    def confirms_leader(self, acks: frozenset[ServerId]) -> bool:
        return True


def read_at_deposed_leader(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.settle()
    cluster.read("n1")
    cluster.settle()


class ReadRoundCommits(ReadIndex):
    """A follower takes the leader's commit index from the message that confirms a read, without a check."""

    def heartbeat_commit_index(self, commit_index: int, match_index: int) -> int:
        return commit_index


def read_round_reaches_old_leader(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.heal()
    cluster.read("n2")
    cluster.take("n2 asks n1 to confirm that it leads")
    cluster.deliver("n2", "n1")


# Three earlier reports, which need a view or a rule for a rejection or a restart


class OldSnapshotUnanswered(SeesServer, Snapshots):
    """A follower never answers a snapshot that is behind its commit index."""

    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        is_current = isinstance(payload, InstallSnapshot) and payload.term == current_term
        is_old = is_current and payload.snapshot.index < self.server.commit_index
        return is_old or super().ignores(payload, role, leader, current_term)


def repeated_rejection(cluster: Cluster) -> None:
    start(cluster)
    cluster.compact("n2")
    cluster.request()
    cluster.settle()
    commit(cluster, "n1", "n2")
    cluster.elect("n2")
    cluster.send("n2", ["n3"])
    cluster.deliver("n2", "n3")
    for _ in range(2):
        cluster.duplicate("n3", "n2", "AppendEntriesResponse")
    cluster.request("n2")
    cluster.settle()
    assert cluster["n2"].log == cluster["n3"].log, "n3 never catches up"


class PurgedEntryIsAConflict(Snapshots):
    """A follower takes a compacted entry for a conflict, and deletes its log from there on."""

    def skips_consistency_check(self, prev_log_index: int, commit_index: int) -> bool:
        return False

    def log_after_rejection(self, log: Log, prev_log_index: int) -> Log:
        return log[: prev_log_index - 1]


def late_append_below_snapshot(cluster: Cluster) -> None:
    cluster.elect("n1")
    commit(cluster, "n1", "n2")
    cluster.request("n1")
    cluster.send("n1", ["n2"])
    cluster.duplicate("n1", "n2")  # a copy is delayed
    cluster.deliver("n2", "n1")
    cluster.request("n1")
    cluster.send("n1", ["n2"])
    cluster.take("n2 receives AppendEntries(term 1, v3")
    cluster.deliver("n2", "n1")
    cluster.compact("n2")  # up to index 2
    cluster.deliver("n1", "n2")


class RestartsWithFirstMembers(SingleChange):
    """A server that restarts takes its members from its configuration file."""

    def configuration_after_restart(self, logged: Configuration) -> Configuration:
        return self.initial


def restart_after_growth(cluster: Cluster) -> None:
    start(cluster)
    for name in ("n4", "n5"):
        cluster.add_voter(name)
        cluster.settle()
    commit(cluster, "n1", "n4", "n5")
    cluster.crash("n2")
    cluster.restart("n2")
    with suppress(NotPossible):
        cluster.elect("n2", voters=["n3"])


FIVE = {"servers": 5, "members": 3}

BUGS = (
    Bug("camunda/camunda#5356", ForgetsVoteAtLeader, start),
    Bug("vesoft-inc/nebula#3415", OwnVoteNotRecorded, two_candidates),
    Bug("butaneprotocol/oracles#18", CountsRepliesNotVoters, repeated_votes, "", {"servers": 4}),
    Bug("sile/noraft#22", ComparesOnlyIndexes, old_leader_campaigns),
    Bug("databendlabs/openraft#1796", RefusalTeachesNoTerm, candidate_with_shorter_log, "+pre-vote"),
    Bug("rabbitmq/ra#439", CandidateIgnoresPreVotes, candidate_with_shorter_log, "+pre-vote"),
    Bug("matrixarkai/TemporalStore#116", LeaderIgnoresTermOfReply, isolated_server_returns, "+check-quorum"),
    Bug("lerna-stack/akka-entity-replication#165", CommitsUpToOwnLog, append_ends_before_conflict),
    Bug("bakwc/PySyncObj#202", TermAndVoteInMemory, old_leader_restarts),
    Bug("goraft/raft#69", AppliesWholeLogAtRestart, old_leader_restarts),
    Bug(
        "AxonIQ/axon-server-se#120",
        ChangesBeforeOwnCommit,
        competing_changes,
        "+single-change",
        {"servers": 4, "members": 4},
    ),
    Bug("rabbitmq/ra#427", NonVotersInQuorum, voter_and_learner_down, "+single-change+learners", SPARE),
    Bug("async-raft/async-raft#62", OneCounterForJoint, grow_without_old_voters, "+joint", FIVE),
    Bug("camunda/camunda#6092", SnapshotDeletesLaterEntries, snapshot_of_a_prefix, "+snapshots"),
    Bug("hashicorp/raft#704", KeepsConflictAtSnapshot, snapshot_meets_longer_log, "+snapshots"),
    Bug(
        "scylladb/scylladb#9551",
        OwnEntriesOutrankSnapshot,
        snapshot_after_missed_change,
        "+snapshots+joint",
        {"servers": 4, "members": 2},
    ),
    Bug("deventlab/d-engine#381", ReadsWithoutQuorum, read_at_deposed_leader, "+read-index"),
    Bug("scylladb/scylladb#10578", ReadRoundCommits, read_round_reaches_old_leader, "+read-index"),
)

EARLIER = (
    Bug("rabbitmq/ra#508", OldSnapshotUnanswered, repeated_rejection, "+snapshots"),
    Bug("databendlabs/openraft#511", PurgedEntryIsAConflict, late_append_below_snapshot, "+snapshots"),
    Bug("deventlab/d-engine#431", RestartsWithFirstMembers, restart_after_growth, "+single-change", FIVE),
)

REPORTS = sorted([*UNWRITTEN, *(bug.report for bug in BUGS)], key=lambda name: sha256(name.encode()).digest())
TUNING = tuple(bug for bug in BUGS if REPORTS.index(bug.report) < len(REPORTS) // 2)
HELD_OUT = tuple(bug for bug in BUGS if bug not in TUNING)
