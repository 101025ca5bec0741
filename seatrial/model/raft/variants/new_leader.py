"""Variants in which a new leader immediately appends a no-op or sends heartbeats.

A leader cannot commit entries from older terms by counting replicas (§5.4.2). `NoOp` commits them indirectly
by appending an empty entry in the new term (§8, dissertation §6.4).

The base `Raft` class sends the first heartbeats in later steps, which keeps fewer messages in flight and does
not affect safety. It does affect liveness, because followers can time out in the meantime.
`ImmediateHeartbeat` sends them upon election, as in Figure 2.
"""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, ServerId, Value
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.model.raft.variants.pre_vote import PreVote

__all__ = ["ImmediateHeartbeat", "NoOp"]

NO_OP = Value("no-op")
"""The value of a no-op entry. No-op entries are still distinct, because each term has at most one."""


@frozen
class NoOp(Raft):
    """Raft in which a new leader appends a no-op."""

    @rule(cites="Raft paper §8, Ongaro's dissertation §6.4")
    def entries_on_election(self, term: int) -> tuple[Entry, ...]:
        """A new leader appends a no-op: an entry of its own term without a command."""
        return (Entry(term, NO_OP),)


@frozen
class NoOpChange(NoOp, SingleChange):
    """Single-server changes with no-ops, so that a change need not wait for a client request."""


@frozen
class ImmediateHeartbeat(Raft):
    """Raft in which a new leader sends its first heartbeats at once."""

    @rule(cites="Raft paper §5.2, Figure 2 (leaders: upon election)")
    def initial_heartbeat_targets(self, leader: ServerId) -> tuple[ServerId, ...]:
        """Upon election, a leader sends a heartbeat to each of the others."""
        return self.replication_targets(leader)


@frozen
class ImmediateHeartbeatPreVote(ImmediateHeartbeat, PreVote):
    """PreVote and CheckQuorum, with heartbeats upon election."""


@frozen
class ImmediateHeartbeatChange(ImmediateHeartbeatPreVote, NoOpChange):
    """Single-server changes and PreVote, with a no-op and heartbeats upon election."""
