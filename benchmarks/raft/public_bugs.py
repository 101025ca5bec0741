"""Twenty mutants of Raft from public bug reports, each with a script that shows its harm.

`one_command.py` runs them. Each subclasses only the variants whose rules it changes or reads, as a user
would. A report describes another program, so a mutant is the nearest change of the model's rules.

A script passes with the correct rules. With the mutant, it violates a property, or shows a stall by failing
its own assertion or an election. It uses none of the searches.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from attrs import evolve

from seatrial import Cluster, NotPossible
from seatrial.model.raft.messages import AppendEntries, Payload, PreVoteResponse, RequestPreVote, RequestVote
from seatrial.model.raft.quorum import VoteResult, majority
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Discarded, Snapshot
from seatrial.model.raft.state import Durable, Entry, Log, Role, ServerId, term_at
from seatrial.model.raft.store import Command, Session
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import EtcdCheckQuorum
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.model.raft.variants.reads import ReadIndex

# ruff: noqa: ARG002  # an override keeps the arguments of its rule


def commit(cluster: Cluster, leader: str, *followers: str) -> None:
    """Store a new value on a leader and some followers."""
    cluster.request(leader)
    cluster.replicate(leader, followers)


def start(cluster: Cluster) -> None:
    """Elect n1, and commit a value everywhere."""
    cluster.elect("n1")
    cluster.request("n1")
    cluster.settle()


def elect_any(cluster: Cluster, *names: str) -> None:
    """Give each server three turns to be elected."""
    for name in names * 3:
        with suppress(NotPossible):
            cluster.elect(name)
            return
        cluster.time_out(name)
        cluster.settle()
    raise AssertionError("no leader is elected")


# Elections


class PreVoteKeepsOldTerm(PreVote):
    """Pre-votes teach no server a term, and a grant carries the voter's own, so a candidate discards it."""

    def message_term(self, payload: Payload) -> int:
        return 0 if isinstance(payload, RequestPreVote | PreVoteResponse) else payload.term

    def pre_vote_response_term(self, asked: int, current_term: int, *, granted: bool) -> int:
        return current_term


def lagging_voter(cluster: Cluster) -> None:
    cluster.crash("n3")
    start(cluster)
    cluster.drop(to="n3")
    cluster.crash("n1")
    cluster.restart("n3")
    elect_any(cluster, "n2", "n3")


class PreVoteOverwritesVote(PreVote):
    """Granting a pre-vote changes votedFor."""

    def vote_after_pre_vote(self, voted_for: ServerId | None, candidate: ServerId) -> ServerId | None:
        return candidate


def pre_vote_after_vote(cluster: Cluster) -> None:
    cluster.elect("n1", ["n2"])
    cluster.elect("n3", ["n2"])


class PreVoteCountsAsVote(PreVote):
    """A candidate takes a late pre-vote for a vote."""

    def counts_pre_vote(self, response: PreVoteResponse, role: Role, current_term: int) -> bool:
        return role in {Role.PRE_CANDIDATE, Role.CANDIDATE} and response.term >= current_term


def late_pre_votes(cluster: Cluster) -> None:
    cluster.time_out("n1")
    cluster.time_out("n2")
    cluster.deliver(kind="RequestPreVote")
    cluster.deliver(kind="PreVoteResponse")


class LearnersPassQuorumCheck(CheckQuorum):
    """The quorum check counts every server that responds, even a learner."""

    def quorum_active(self, leader: ServerId, heard: frozenset[ServerId]) -> bool:
        return len(heard | {leader}) >= majority(len(self.servers))


def leader_with_learner(cluster: Cluster) -> None:
    start(cluster)
    cluster.demote("n3")
    cluster.settle()
    cluster.crash("n2")
    cluster.check_quorum("n1")


class RemovedLeaderCountsItself(CheckQuorum, SingleChange):
    """The quorum check counts the leader, even if that is no voter any more."""

    def quorum_active(self, leader: ServerId, heard: frozenset[ServerId]) -> bool:
        return len(heard.intersection(self.servers) - {leader}) + 1 >= majority(len(self.servers))


def leader_removes_itself(cluster: Cluster) -> None:
    start(cluster)
    cluster.remove("n1")
    cluster.crash("n2")
    cluster.check_quorum("n1")


class StaleLeaderGetsNoAnswer(EtcdCheckQuorum):
    """A server drops AppendEntries of an older term, while leases make the others ignore its campaigns."""

    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        is_stale = isinstance(payload, AppendEntries) and payload.term < current_term
        return is_stale or super().ignores(payload, role, leader, current_term)


def server_in_later_term(cluster: Cluster) -> None:
    start(cluster)
    cluster.time_out("n3")
    cluster.settle()
    assert cluster["n1"].term == cluster["n3"].term


# Membership


class LearnersRaiseVoteQuorum(SingleChange):
    """A candidate needs a majority of all members, although it asks only the voters."""

    def vote_result(self, granted: frozenset[ServerId], refused: frozenset[ServerId]) -> VoteResult:
        result = super().vote_result(granted, refused)
        is_short = len(granted) < majority(len({*self.servers, *self.current.learners}))
        return VoteResult.PENDING if result is VoteResult.WON and is_short else result


def election_with_learner(cluster: Cluster) -> None:
    start(cluster)
    cluster.add_learner("n4")
    cluster.settle()
    cluster.crash("n1")
    elect_any(cluster, "n2", "n3")


class LearnersGetNoEntries(SingleChange):
    """A leader has no replicator for a learner."""

    def replication_targets(self, leader: ServerId) -> tuple[ServerId, ...]:
        return tuple(peer for peer in self.servers if peer != leader)


def new_learner(cluster: Cluster) -> None:
    start(cluster)
    cluster.add_learner("n4")
    cluster.settle()
    assert len(cluster["n4"].log) == len(cluster["n1"].log)


class VoterRefusesStrangers(JointConsensus):
    """A server refuses its vote to a candidate that its own configuration does not list."""

    def grants_vote(self, request: RequestVote, candidate: ServerId, durable: Durable) -> bool:
        return candidate in self.servers and super().grants_vote(request, candidate, durable)


def voter_missed_the_change(cluster: Cluster) -> None:
    start(cluster)
    cluster.crash("n2")
    cluster.change_configuration(["n1", "n2", "n4"])
    cluster.settle()
    cluster.crash("n1", "n3")
    cluster.restart("n2")
    elect_any(cluster, "n4", "n2")


class JointCommitIgnoresOldVoters(JointConsensus):
    """During a joint change, a majority of the new voters commits an entry."""

    def is_replicated(self, holders: frozenset[ServerId]) -> bool:
        return len(holders & self.current.voters) >= majority(len(self.current.voters))


def shrink_alone(cluster: Cluster) -> None:
    start(cluster)
    cluster.change_configuration(["n1"])
    cluster.elect("n2", ["n3"])


# Snapshots


class SnapshotSentOneLate(Snapshots):
    """A leader sends no snapshot to a follower that needs just its last entry."""

    def needs_snapshot(self, next_index: int, snapshot: Snapshot) -> bool:
        return next_index < snapshot.index


def follower_one_behind(cluster: Cluster) -> None:
    start(cluster)
    commit(cluster, "n1", "n2")
    cluster.compact("n1")
    cluster.settle()
    assert len(cluster["n3"].log) == len(cluster["n1"].log)


class SnapshotTakesLaterTerm(Snapshots):
    """A snapshot is labelled with the term of a later entry than its last."""

    def create_snapshot(self, log: Log, index: int) -> Snapshot:
        return evolve(super().create_snapshot(log, index), term=log[-1].term)


def compact_below_new_term(cluster: Cluster) -> None:
    start(cluster)
    cluster.elect("n2")
    cluster.request("n2")
    cluster.compact("n2")
    cluster.settle()
    assert cluster["n3"].commit_index == 2


class FirstEntriesFollowSnapshot(Snapshots):
    """A follower stores a repeated AppendEntries with prevLogIndex 0 after its snapshot."""

    def skips_consistency_check(self, prev_log_index: int, commit_index: int) -> bool:
        return 0 < prev_log_index < commit_index

    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        compacted = sum(isinstance(entry, Discarded) for entry in log)
        return super().log_after_append(log, prev_log_index or compacted, entries)


def first_entry_again(cluster: Cluster) -> None:
    cluster.elect("n1")
    cluster.request("n1")
    cluster.replicate("n1", ["n2"])
    cluster.send("n1", ["n3"])
    cluster.duplicate("n1", "n3")
    cluster.compact("n3")
    cluster.deliver("n1", "n3")
    cluster.request("n1")
    cluster.settle()


class SnapshotOmitsConfiguration(Snapshots):
    """A snapshot has the configuration from before the changes that it covers."""

    def create_snapshot(self, log: Log, index: int) -> Snapshot:
        return Snapshot(index, log[index - 1].term)


def compact_a_change(cluster: Cluster) -> None:
    start(cluster)
    cluster.remove("n3")
    cluster.settle()
    cluster.compact("n1")


# Clients


class HeartbeatCommitsTooMuch(ReadIndex):
    """A heartbeat carries the leader's whole commit index, whatever the follower has."""

    def heartbeat_commit_index(self, commit_index: int, match_index: int) -> int:
        return commit_index


def heartbeat_to_old_leader(cluster: Cluster) -> None:
    cluster.elect("n1")
    cluster.elect("n2", ["n3"])
    cluster.replicate("n2", ["n3"])
    cluster.read("n2")
    cluster.take("confirm", "n2", "n1")
    cluster.deliver("n2", "n1")


class ReadsWithoutNoOp(ReadIndex):
    """A new leader appends no entry, so it cannot learn its commit index until a client writes."""

    def entries_on_election(self, term: int) -> tuple[Entry, ...]:
        return ()


def read_after_election(cluster: Cluster) -> None:
    start(cluster)
    cluster.elect("n2")
    read = cluster.read("n2")
    cluster.settle()
    assert read.result is not None


class ReadGuardChecksLaterIndex(ReadIndex):
    """The guard of a new leader looks at a later index than the one with which it answers."""

    def may_serve_reads(self, log: Log, commit_index: int, current_term: int) -> bool:
        return term_at(log, len(log)) == current_term


def read_at_new_leader(cluster: Cluster) -> None:
    start(cluster)
    cluster.request("n1")
    cluster.send("n1", ["n2"])
    cluster.deliver("n1", "n2")
    cluster.deliver("n2", "n1")
    cluster.elect("n2", ["n3"])
    cluster.read("n2")
    with suppress(NotPossible):
        cluster.take("confirm", "n2", "n3")
        cluster.deliver("n2", "n3")
        cluster.deliver("n3", "n2")
        cluster.take("reply", "n2")


class RetryCacheExpires(Sessions):
    """The record of a command expires once its client has sent two more."""

    def is_duplicate(self, command: Command, session: Session | None) -> bool:
        return session is not None and session.serial - 2 < command.serial <= session.serial


def very_late_retry(cluster: Cluster) -> None:
    cluster.elect("n1")
    first = cluster.request("n1")
    cluster.settle()
    for _ in range(2):
        cluster.request("n1")
        cluster.settle()
    cluster.retry(first)
    cluster.settle()


# Transfer, and basic Raft


class TransferMissesLastEntry(Transfer):
    """A leader sends TimeoutNow while its latest write is still on the way to the target."""

    def is_caught_up(self, match_index: int, log: Log) -> bool:
        return match_index >= len(log) - 1


def transfer_during_write(cluster: Cluster) -> None:
    start(cluster)
    commit(cluster, "n1", "n2")
    cluster.transfer("n3")
    with suppress(NotPossible):
        cluster.take("timeout-now")


class AcceptsEntriesPastTheEnd(Raft):
    """A follower does not reject entries that start beyond the end of its log."""

    def match_term(self, log: Log, prev_log_index: int, prev_log_term: int) -> bool:
        return prev_log_index > len(log) or super().match_term(log, prev_log_index, prev_log_term)


def follower_far_behind(cluster: Cluster) -> None:
    cluster.elect("n1")
    commit(cluster, "n1", "n2")
    cluster.elect("n2")
    commit(cluster, "n2", "n3")


class Bug(NamedTuple):
    """A report, its mutant, and the script that shows the harm on a cluster with some features."""

    report: str
    mutant: type
    script: Callable[[Cluster], None]
    features: str = ""
    parameters: Mapping[str, Any] = {}


SPARE = {"servers": 4, "members": 3}

BUGS = (
    Bug("canonical/raft#279", PreVoteKeepsOldTerm, lagging_voter, "+pre-vote"),
    Bug("apache/ratis#161", PreVoteOverwritesVote, pre_vote_after_vote, "+pre-vote"),
    Bug(
        "hashicorp/raft#308",
        LearnersPassQuorumCheck,
        leader_with_learner,
        "+check-quorum+single-change+learners",
    ),
    Bug("canonical/raft#196", PreVoteCountsAsVote, late_pre_votes, "+pre-vote"),
    Bug("etcd-io/etcd#5468", StaleLeaderGetsNoAnswer, server_in_later_term, "+etcd+check-quorum"),
    Bug(
        "apache/kafka#16211", RemovedLeaderCountsItself, leader_removes_itself, "+check-quorum+single-change"
    ),
    Bug("sofastack/sofa-jraft#385", LearnersGetNoEntries, new_learner, "+single-change+learners", SPARE),
    Bug(
        "camunda/camunda#57387",
        LearnersRaiseVoteQuorum,
        election_with_learner,
        "+single-change+learners",
        SPARE,
    ),
    Bug("camunda/camunda#57386", VoterRefusesStrangers, voter_missed_the_change, "+joint", SPARE),
    Bug("camunda/camunda#57387", JointCommitIgnoresOldVoters, shrink_alone, "+joint"),
    Bug(
        "OpenAtomFoundation/pikiwidb-raft#385",
        SnapshotOmitsConfiguration,
        compact_a_change,
        "+snapshots+single-change",
    ),
    Bug("RedisLabs/raft#47", SnapshotSentOneLate, follower_one_behind, "+snapshots"),
    Bug("RedisLabs/raft#49", FirstEntriesFollowSnapshot, first_entry_again, "+snapshots"),
    Bug("deventlab/d-engine#418", SnapshotTakesLaterTerm, compact_below_new_term, "+snapshots"),
    Bug("RedisLabs/redisraft#22", ReadsWithoutNoOp, read_after_election, "+read-index"),
    Bug("camunda/camunda#30354", HeartbeatCommitsTooMuch, heartbeat_to_old_leader, "+read-index"),
    Bug("apache/ratis#915", RetryCacheExpires, very_late_retry, "+sessions"),
    Bug("tikv/tikv#9239", ReadGuardChecksLaterIndex, read_at_new_leader, "+read-index"),
    Bug("ktoso/akka-raft#32", AcceptsEntriesPastTheEnd, follower_far_behind),
    Bug("redpanda-data/redpanda#2606", TransferMissesLastEntry, transfer_during_write, "+transfer"),
)

TUNING = BUGS[0::2]
HELD_OUT = BUGS[1::2]
"""No search ran on these until the searches were finished."""
