"""The rules in which etcd's Raft library differs from the variants for leadership transfer and reads.

`seatrial.real.extensions` applies these rules when it compares the library with those variants. No scenario
of the model uses them. The rules for snapshots are in `seatrial.model.raft.snapshots`.
"""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.state import Role, ServerId
from seatrial.model.raft.store import Command
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.model.raft.variants.reads import ReadIndex


@frozen
class EtcdTransfer(Transfer, Etcd):
    """Leadership transfer as in etcd's Raft library."""

    @rule(cites="etcd-io/raft (stepLeader: MsgTransferLeader)")
    def replaces_transfer(self) -> bool:
        """A request with another target replaces the transfer in progress."""
        return True

    @rule(cites="etcd-io/raft (tickHeartbeat: abortLeaderTransfer)")
    def quorum_check_ends_transfer(self) -> bool:
        """The election timeout that triggers CheckQuorum also aborts a transfer."""
        return True


@frozen
class EtcdPreVoteTransfer(EtcdTransfer, EtcdPreVote):
    """Leadership transfer with PreVote and CheckQuorum, as the etcd server configures it."""


@frozen
class EtcdReads(ReadIndex, Etcd):
    """ReadIndex as in etcd's Raft library, from v3.7 on."""

    @rule(cites="etcd-io/raft (stepFollower: MsgReadIndex)")
    def forwards_read(self) -> bool:
        """A follower that receives a forwarded read forwards it again, if it knows a leader."""
        return True

    @rule(cites="etcd-io/raft (stepFollower: MsgReadIndexResp)")
    def accepts_read_index(self, role: Role) -> bool:
        """Only a follower accepts a read index from another server."""
        return role is Role.FOLLOWER

    @rule(cites="etcd-io/raft (pendingReadIndexMessages)")
    def keeps_postponed_reads(self) -> bool:
        """A leader that steps down keeps the reads that have no index yet, in case it leads again."""
        return True

    @rule(cites="etcd-io/raft (read_only.go: addRequest)")
    def deduplicates_pending_reads(self) -> bool:
        """A leader queues every copy of a read."""
        return False

    @rule(cites="etcd-io/raft (read_only.go: recvAck)")
    def counts_for_earlier_reads(self) -> bool:
        """A heartbeat response counts for the read that it names, and for all earlier ones."""
        return True


@frozen
class EtcdReadsByContext(EtcdReads):
    """ReadIndex in etcd's Raft library up to v3.6. It is safe only if no request context is used twice."""

    @rule(cites="etcd#20418; etcd-io/raft v3.6 (sendMsgReadIndexResponse)")
    def read_context(self, command: Command, rounds: int) -> str:
        """The heartbeats for a read carry its request context."""
        return f"{command.client}.{command.serial}"

    @rule(cites="etcd-io/raft v3.6 (read_only.go: addRequest)")
    def deduplicates_pending_reads(self) -> bool:
        """A leader does not queue a copy of a read that is still in its queue."""
        return True

    @rule(cites="etcd-io/raft v3.6 (read_only.go: recvAck, advance)")
    def counts_for_earlier_reads(self) -> bool:
        """A heartbeat response counts only for the read that it names. Its quorum releases earlier reads."""
        return False


@frozen
class EtcdLeaseReads(EtcdReads):
    """The library's option ReadOnlyLeaseBased, which leaves it to CheckQuorum to depose a leader in time."""

    @rule(cites="etcd-io/raft (sendMsgReadIndexResponse: ReadOnlyLeaseBased)")
    def confirms_leader(self, acks: frozenset[ServerId]) -> bool:
        """A leader serves a read without a round of heartbeats."""
        return True
