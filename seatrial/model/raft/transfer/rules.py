"""Rules for leadership transfer."""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.messages import Payload
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Log, Role, ServerId, last_index
from seatrial.model.raft.transfer.state import TransferVote
from seatrial.model.raft.variants.pre_vote import PreVote

__all__ = ["PreVoteTransfer", "Transfer"]


@frozen
class Transfer(Raft):
    """Raft with leadership transfer. List it before a variant with leases, whose `ignores` it relaxes."""

    @rule(cites="Ongaro's dissertation §3.10")
    def may_transfer_to(self, leader: ServerId, target: ServerId) -> bool:
        """A leader can hand over to any other voter."""
        return target != leader and target in self.servers

    @rule(cites="Ongaro's dissertation §3.10 (step 1)")
    def accepts_requests_during_transfer(self) -> bool:
        """A leader accepts no requests during a transfer."""
        return False

    @rule(cites="Ongaro's dissertation §3.10 (steps 2 and 3)")
    def is_caught_up(self, match_index: int, log: Log) -> bool:
        """A leader sends TimeoutNow only after the target has acknowledged its whole log."""
        return match_index == last_index(log)

    @rule(cites="Ongaro's dissertation §3.10")
    def abandons_transfer(self) -> bool:
        """A leader gives up a transfer that has not completed within an election timeout."""
        return True

    @rule(cites="Raft paper §5.1, Ongaro's dissertation §3.10; etcd-io/raft (stepFollower: MsgTimeoutNow)")
    def accepts_timeout_now(self, term: int, current_term: int, role: Role) -> bool:
        """Only a follower acts on TimeoutNow, and only if it is from the current term."""
        return role is Role.FOLLOWER and term == current_term

    @rule(cites="Ongaro's dissertation §3.10 (step 3); etcd-io/raft (stepFollower: MsgTimeoutNow)")
    def skips_pre_vote(self) -> bool:
        """The target of a transfer becomes a candidate at once, without a pre-vote."""
        return True

    @rule(cites="Ongaro's dissertation §4.2.3; etcd-io/raft (Step: campaignTransfer)")
    def overrides_lease(self) -> bool:
        """A server processes the RequestVote of a transfer even during a lease."""
        return True

    @rule(cites="Ongaro's dissertation §4.2.3")
    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        """A server ignores the same messages as without transfers, except those that override a lease."""
        if isinstance(payload, TransferVote) and payload.term > current_term and self.overrides_lease():
            return False
        return super().ignores(payload, role, leader, current_term)


@frozen
class PreVoteTransfer(Transfer, PreVote):
    """Leadership transfer with PreVote and CheckQuorum."""
