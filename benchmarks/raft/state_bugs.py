"""The twelve reports of `state_reports.md`, as mutants with scripts that show their harm.

`one_command.py` runs them. As in `public_bugs.py`, a script passes with the correct rules, and uses none of
the searches.
"""

from collections.abc import Hashable
from typing import Any

from public_bugs import Bug, commit, start
from server_bugs import diverge, lose_all

from seatrial import Cluster
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.disk.state import Write, common_length
from seatrial.model.raft.messages import AppendEntries, Payload, RequestPreVote
from seatrial.model.raft.state import Configuration, Log, Role, ServerId
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.model.raft.variants.sees_server import SeesServer

# ruff: noqa: ARG002  # an override keeps the arguments of its rule

# The half that was used during development


class HeartbeatSkipsTheDisk(AsyncWrites, SeesServer):
    """A follower answers a heartbeat at once, although earlier entries are still being written."""

    def index_to_confirm(self, matched: int, synced: int) -> int | None:
        message = self.server.message
        is_heartbeat = isinstance(message, AppendEntries) and not message.entries
        return matched if is_heartbeat else super().index_to_confirm(matched, synced)


def heartbeat_during_write(cluster: Cluster) -> None:
    cluster.elect("n1")
    cluster.hold_writes("n2")
    commit(cluster, "n1", "n2", "n3")
    cluster.elect("n3")
    cluster.replicate("n3", ["n2"])


class LastWrittenSurvivesOverwrite(AsyncWrites):
    """A follower reports its last written index, and does not lower it when a leader overwrites entries."""

    def synced_after_truncation(self, synced: int, kept: int) -> int:
        return synced

    def index_to_confirm(self, matched: int, synced: int) -> int | None:
        return min(matched, synced)


def synced_entry_is_overwritten(cluster: Cluster) -> None:
    diverge(cluster)
    cluster.heal()
    cluster.settle()


class FlushIgnoresTruncation(AsyncWrites):
    """A completed flush sets the flushed offset to where the log ended when it began."""

    def synced_after_write(self, synced: int, write: Write, pending: tuple[Write, ...], log: Log) -> int:
        return write.last_index


def pending_entry_is_overwritten(cluster: Cluster) -> None:
    cluster.elect("n1")
    cluster.hold_writes("n1")
    cluster.request("n1")
    cluster.elect("n2", voters=["n3"])
    commit(cluster, "n2", "n1")
    cluster.complete_write("n1")


class OverwrittenConfigurationStays(SingleChange, SeesServer):
    """The log caches the last configuration that it was given, even after that entry is overwritten."""

    def configuration(self, log: Log, commit_index: int) -> Configuration:
        return self._cached(log) or super().configuration(log, commit_index)

    def memory_after_step(self, after: Any) -> Hashable:
        return None if after.role == "down" else self._cached(after.log)

    def _cached(self, log: Log) -> Configuration | None:
        added = [entry.value for entry in log if entry not in self.server.log]
        return next((new for new in reversed(added) if isinstance(new, Configuration)), self.server.memory)


def change_is_overwritten(cluster: Cluster) -> None:
    start(cluster)
    cluster.remove("n2")
    cluster.elect("n2", voters=["n3"])
    commit(cluster, "n2", "n1", "n3")
    lose_all(cluster)
    cluster.elect("n1", voters=["n3"])
    cluster.request("n1")
    cluster.settle()
    assert cluster["n2"].log == cluster["n1"].log, "n1 does not replicate to the voter n2"


class ProposedTermIsSeparate(SeesServer):
    """AppendEntries is compared with the term of the last leader, and not with the proposed term.

    The model's current term is the proposed one, and the memory is the other.
    """

    def is_newer_term(self, term: int, current_term: int) -> bool:
        if isinstance(self.server.message, AppendEntries):
            return term != current_term and term >= (self.server.memory or 0)
        return super().is_newer_term(term, current_term)

    def memory_after_step(self, after: Any) -> Hashable:
        follows = isinstance(after.message, AppendEntries) and after.message.term == after.current_term
        return after.current_term if follows or after.role is Role.LEADER else self.server.memory


def candidate_hears_old_leader(cluster: Cluster) -> None:
    start(cluster)
    cluster.time_out("n3")
    cluster.replicate("n1", ["n3"])


class PreVoteWithoutLease(PreVote):
    """A follower grants a pre-vote without asking whether it has heard from a leader recently."""

    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        is_unchecked = isinstance(payload, RequestPreVote) and role is not Role.LEADER
        return not is_unchecked and super().ignores(payload, role, leader, current_term)


def follower_rejoins(cluster: Cluster) -> None:
    start(cluster)
    cluster.crash("n3")
    cluster.restart("n3")
    cluster.time_out("n3")
    cluster.settle()
    assert cluster["n1"].is_leader, "a healthy leader is deposed"


# The half that was kept aside


class LeaderCountsItsMemory(AsyncWrites):
    """A leader takes the last index in its memory for its own match index."""

    def counts_own_entry(self, index: int, synced: int) -> bool:
        return True


def leader_disk_stalls(cluster: Cluster) -> None:
    cluster.elect("n1")
    cluster.hold_writes("n1")
    commit(cluster, "n1", "n2")


class AcknowledgesBeforeFlush(AsyncWrites):
    """A follower acknowledges entries as soon as it has appended them."""

    def index_to_confirm(self, matched: int, synced: int) -> int | None:
        return matched


def follower_disk_stalls(cluster: Cluster) -> None:
    cluster.elect("n1")
    cluster.hold_writes("n2")
    commit(cluster, "n1", "n2")


class FlushComparesLengths(AsyncWrites):
    """A completed flush notices a truncation only if the log is now shorter than what it flushed."""

    def synced_after_write(self, synced: int, write: Write, pending: tuple[Write, ...], log: Log) -> int:
        return synced if len(log) < write.last_index else write.last_index


class RollsBackOneConfiguration(JointConsensus, SeesServer):
    """The log caches the indexes of its last two configurations, and a truncation rolls back only one."""

    def memory_after_step(self, after: Any) -> Hashable:
        last, previous = self.server.memory or (0, 0)
        kept = 0 if self.server.role == "down" else common_length(self.server.log, after.log)
        if kept < last:
            last, previous = (0, 0) if self.server.role == "down" else (previous, 0)
        for index, entry in enumerate(after.log[kept:], kept + 1):
            if isinstance(entry.value, Configuration):
                last, previous = index, last
        return last, previous

    def configuration(self, log: Log, commit_index: int) -> Configuration:
        last, _ = self.server.memory or (0, 0)
        if last and not isinstance(self.server.log[last - 1].value, Configuration):
            raise TypeError("the cached index names no configuration")
        return super().configuration(log, commit_index)


class LeaderHasNoLease(PreVote):
    """Followers refuse votes and pre-votes during their lease, but the leader grants both."""

    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        return leader is not None


class ConflictKeepsCandidate(SeesServer):
    """A candidate that hears from the leader of its term stays a candidate if their logs conflict."""

    def role_after_leader_contact(self, role: Role) -> Role:
        append = self.server.message
        is_append = isinstance(append, AppendEntries)
        if is_append and not self.match_term(self.server.log, append.prev_log_index, append.prev_log_term):
            return role
        return Role.FOLLOWER


def lagging_candidate_hears_leader(cluster: Cluster) -> None:
    cluster.elect("n1")
    commit(cluster, "n1", "n2")
    cluster.time_out("n3")
    lose_all(cluster)
    cluster.elect("n2", voters=["n1"])
    lose_all(cluster)
    cluster.send("n2", ["n3"])
    cluster.deliver("n2", "n3")
    assert cluster["n3"].role == "follower", "n3 will time out, and depose n2"


DISKS = "+async-writes"
LEASES = "+pre-vote+check-quorum"

TUNING = (
    Bug("cloud-software-foundation/c5#263", HeartbeatSkipsTheDisk, heartbeat_during_write, DISKS),
    Bug("rabbitmq/ra#637", LastWrittenSurvivesOverwrite, synced_entry_is_overwritten, DISKS),
    Bug("redpanda-data/redpanda#3114", FlushIgnoresTruncation, pending_entry_is_overwritten, DISKS),
    Bug("andrewjstone/rafter#34", OverwrittenConfigurationStays, change_is_overwritten, "+single-change"),
    Bug("vesoft-inc/nebula#685", ProposedTermIsSeparate, candidate_hears_old_leader),
    Bug("sofastack/sofa-jraft#15", PreVoteWithoutLease, follower_rejoins, LEASES),
)

HELD_OUT = (
    Bug("deventlab/d-engine#329", LeaderCountsItsMemory, leader_disk_stalls, DISKS),
    Bug("camunda/camunda#4160", AcknowledgesBeforeFlush, follower_disk_stalls, DISKS),
    Bug("redpanda-data/redpanda#16105", FlushComparesLengths, pending_entry_is_overwritten, DISKS),
    Bug("baidu/braft#365", LeaderHasNoLease, follower_rejoins, LEASES),
    Bug("deventlab/d-engine#340", ConflictKeepsCandidate, lagging_candidate_hears_leader),
)

WITHOUT_SCRIPT = (RollsBackOneConfiguration,)
"""scylladb/scylladb#30936, which was kept aside too, and counts as a bug although no script shows its harm.

It needs a truncation of two configurations. A leader appends the second only when the first is committed, and
a follower that truncates at the first conflict never loses a committed entry.
"""

BUGS = (*TUNING, *HELD_OUT)
