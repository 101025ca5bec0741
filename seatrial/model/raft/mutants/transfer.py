"""Bugs in Raft leadership transfer."""

from seatrial.core.rule import mutant
from seatrial.model.raft.state import Log
from seatrial.model.raft.transfer.rules import PreVoteTransfer


@mutant("transfer-before-catch-up", cites="Ongaro's dissertation §3.10 (step 2)")
class TransferBeforeCatchUp(PreVoteTransfer):
    """A leader sends TimeoutNow to a target that lacks entries. The target deposes it and cannot win."""

    def is_caught_up(self, match_index: int, log: Log) -> bool:
        return True


@mutant("request-during-transfer", cites="Ongaro's dissertation §3.10 (step 1)")
class RequestDuringTransfer(PreVoteTransfer):
    """A leader accepts requests during a transfer. The target falls behind again and loses its election."""

    def accepts_requests_during_transfer(self) -> bool:
        return True


@mutant("lease-blocks-transfer", cites="Ongaro's dissertation §4.2.3")
class LeaseBlocksTransfer(PreVoteTransfer):
    """Leases also apply to the election of a transfer. The target gets no votes, but deposes the leader."""

    def overrides_lease(self) -> bool:
        return False


@mutant("transfer-with-prevote", cites="Ongaro's dissertation §3.10, §9.6; canonical/raft#203")
class TransferWithPrevote(PreVoteTransfer):
    """The target of a transfer asks for pre-votes. Its term stays, so a heartbeat cancels its campaign."""

    def skips_pre_vote(self) -> bool:
        return False


@mutant("transfer-never-abandoned", cites="Ongaro's dissertation §3.10; openraft#1747, openraft#2088")
class TransferNeverAbandoned(PreVoteTransfer):
    """A leader never gives up a transfer. If the target does not take over, it refuses requests forever."""

    def abandons_transfer(self) -> bool:
        return False
