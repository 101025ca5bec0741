"""Rules for reads that bypass the log: ReadIndex (§8; dissertation §6.4) and leases (dissertation §6.4.1).

The model has no clock. Instead, `LeaseReads.ends_before_promises` decides from the lease's duration and the
clock drift whether a follower's promise can run out while the leader still trusts its lease.
"""

from fractions import Fraction

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.state import Log, ServerId, term_at
from seatrial.model.raft.store import GET, Command
from seatrial.model.raft.variants.clients import Sessions

__all__ = ["LeaseReads", "ReadIndex"]


@frozen
class ReadIndex(Sessions):
    """Raft in which a leader serves a read after a round of heartbeats, and followers forward reads to it."""

    @rule(cites="Raft paper §8, Ongaro's dissertation §6.4")
    def bypasses_log(self, command: Command) -> bool:
        """A read is not appended to the log."""
        return command.method == GET

    @rule(cites="Ongaro's dissertation §6.2, §6.4")
    def known_leader(self, leader: ServerId) -> ServerId | None:
        """A server remembers the leader of its term, and forwards reads to it."""
        return leader

    @rule(cites="Raft paper §8; Ongaro's dissertation §6.4, step 1")
    def may_serve_reads(self, log: Log, commit_index: int, current_term: int) -> bool:
        """A leader serves no read before it has committed an entry of its own term."""
        return term_at(log, commit_index) == current_term

    @rule(cites="Ongaro's dissertation §6.4, step 3; etcd-io/raft (read_only.go: heartbeatCtx)")
    def read_context(self, command: Command, rounds: int) -> str:
        """The heartbeats for a read, even a retried one, carry a number that is new in this term."""
        return str(rounds)

    @rule(cites="Raft paper §5.1")
    def counts_heartbeat(self, response_term: int, current_term: int) -> bool:
        """A leader counts only the heartbeat responses of its own term."""
        return response_term == current_term

    @rule(cites="Raft paper §8; Ongaro's dissertation §6.4, step 3")
    def confirms_leader(self, acks: frozenset[ServerId]) -> bool:
        """A leader serves a read once a quorum has answered a heartbeat sent after the read arrived."""
        return self.is_replicated(acks)

    @rule(cites="Ongaro's dissertation §6.4; etcd#10589")
    def read_index_recipient(self, origin: ServerId, leader: ServerId) -> ServerId:
        """A confirmed read index goes to the server that received the read, even if that is a learner."""
        return origin

    @rule(cites="Ongaro's dissertation §6.4, step 4")
    def has_applied_read_index(self, applied: int, read_index: int) -> bool:
        """A server answers a read once its state machine has reached the read index."""
        return applied >= read_index

    @rule(cites="etcd-io/raft (sendHeartbeat)")
    def heartbeat_commit_index(self, commit_index: int, match_index: int) -> int:
        """A heartbeat has no consistency check, so its commit index stops where the logs match."""
        return min(commit_index, match_index)

    # `AsyncApply` has rules for these two. Without that feature, both indexes are equal.

    def index_given_to_a_read(self, applied_index: int, commit_index: int) -> int:
        """Return the index that a leader gives a read."""
        return commit_index

    def index_compared_with_a_read(self, applied_index: int, commit_index: int) -> int:
        """Return the index that a server compares with that of a read."""
        return applied_index


@frozen
class LeaseReads(ReadIndex):
    """Raft in which a leader serves reads at once while it has a lease. This relies on clocks."""

    @rule(cites="Ongaro's dissertation §6.4.1")
    def clock_drift(self) -> Fraction:
        """Assumption: no clock runs more than 1.1 times as fast as another, even across a pause."""
        return Fraction(11, 10)

    @rule(cites="Ongaro's dissertation §6.4.1, Figure 6.3")
    def lease_duration(self) -> Fraction:
        """To allow for drift, a lease lasts 10/11 of an election timeout, from when it is requested."""
        return Fraction(10, 11)

    @rule(cites="Ongaro's dissertation §4.2.3, §6.4.1")
    def withholds_vote(self, *, has_promised: bool) -> bool:
        """For an election timeout after granting a lease, a server neither votes nor starts an election."""
        return has_promised

    @rule(cites="Ongaro's dissertation §6.4.1, whose bound on elections must also hold across a restart")
    def promise_survives_crash(self) -> bool:
        """A server that restarts waits an election timeout before it votes, so its promise still holds."""
        return True

    def ends_before_promises(self) -> bool:
        """Return whether a lease on the slowest clock ends no later than a promise on the fastest."""
        return self.lease_duration() * self.clock_drift() <= 1
