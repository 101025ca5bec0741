"""The liveness of leadership transfer."""

from seatrial.core.liveness import Fairness, GoalResult, leads_to
from seatrial.model.raft.transfer.state import TransferServer
from seatrial.support.text import say

PATIENT = Fairness(
    "strong for each message delivery; weak for a leader's sends, and for its timeout of a transfer",
    weak=("send", "timeout-now", "abort-transfer"),
    strong=("deliver",),
)


def pending_transfer(servers: tuple[TransferServer, ...]) -> GoalResult:
    """Describe a transfer in progress, or return None if there is none."""
    for server in servers:
        if server.transferee is not None:
            return say("{} waits for {} to take over", server.id, server.transferee)
    return None


@leads_to(TransferServer, pending_transfer, fairness=PATIENT, cites="Ongaro's dissertation §3.10")
def a_transfer_ends(servers: tuple[TransferServer, ...]) -> GoalResult:
    """A transfer eventually completes or is abandoned, so that requests are accepted again."""
    return pending_transfer(servers)
