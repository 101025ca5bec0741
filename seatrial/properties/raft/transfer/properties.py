"""Invariants and witnesses of leadership transfer."""

from seatrial.core.property import PropertyResult, Shape, always, each_step, sometimes
from seatrial.model.raft.state import Role
from seatrial.model.raft.transfer.state import TransferServer
from seatrial.support.text import say


@always(Shape.PAIR, TransferServer, cites="Ongaro's dissertation §3.10")
def transferee_is_up_to_date(leader: TransferServer, target: TransferServer) -> PropertyResult:
    """From TimeoutNow until the transfer ends, its target has the leader's whole log.

    A target in a later term is exempt, because another leader may have overwritten its entries.
    """
    if not leader.timeout_now_sent or leader.transferee != target.id:
        return None
    if target.durable.current_term > leader.durable.current_term:
        return None
    for index, entry in enumerate(leader.durable.log, start=1):
        if target.durable.log[index - 1 : index] != (entry,):
            return say(
                "{} sent TimeoutNow to {}, which lacks {} at index {}", leader.id, target.id, entry, index
            )
    return None


@always(Shape.ONE, TransferServer, cites="Ongaro's dissertation §3.10, §4.2.3")
def transfer_needs_no_pre_vote(server: TransferServer) -> PropertyResult:
    """Without faults or delays, leadership passes on directly, and no server has to ask for pre-votes."""
    if server.volatile is None or server.volatile.role is not Role.PRE_CANDIDATE:
        return None
    return say(
        "the transfer has failed: {} asks for pre-votes in term {}", server.id, server.durable.current_term
    )


@each_step(TransferServer, cites="Ongaro's dissertation §3.10; canonical/raft#203")
def transfer_survives_heartbeats(before: TransferServer, after: TransferServer) -> PropertyResult:
    """Once the target of a transfer campaigns, no message from the old leader makes it a follower again."""
    was_campaigning = before.volatile and before.volatile.role in {Role.PRE_CANDIDATE, Role.CANDIDATE}
    leader = after.volatile and after.volatile.leader
    if not was_campaigning or leader is None or after.durable.current_term != before.durable.current_term:
        return None
    return say("the transfer has failed: {} follows {} again", after.id, leader)


@sometimes(Shape.PAIR, TransferServer, cites="Ongaro's dissertation §3.10")
def leadership_transferred(old: TransferServer, new: TransferServer) -> PropertyResult:
    """The target of a transfer is elected, even before the old leader steps down."""
    if not old.timeout_now_sent or old.transferee != new.id or not new.leads():
        return None
    if new.durable.current_term <= old.durable.current_term:
        return None
    return say("{} handed over to {}, which leads term {}", old.id, new.id, new.durable.current_term)


@sometimes(Shape.PAIR, TransferServer, cites="Ongaro's dissertation §3.10 (step 2)")
def transferred_with_entries(old: TransferServer, new: TransferServer) -> PropertyResult:
    """A transfer succeeds although its target first had to receive entries."""
    return leadership_transferred(old, new) if old.durable.log else None


@sometimes(Shape.STEP, TransferServer, cites="Ongaro's dissertation §4.2.3")
def lease_overridden(before: TransferServer, after: TransferServer) -> PropertyResult:
    """A follower votes for another server although its leader's lease has not expired."""
    leader, vote = before.volatile and before.volatile.leader, after.durable.voted_for
    if leader is None or vote in {None, after.id, leader}:
        return None
    if after.durable.current_term == before.durable.current_term:
        return None
    return say("{} votes for {} during the lease of {}", after.id, vote, leader)


@sometimes(Shape.STEP, TransferServer, cites="Ongaro's dissertation §3.10")
def transfer_aborted(before: TransferServer, after: TransferServer) -> PropertyResult:
    """A leader gives up a transfer and keeps leading."""
    if before.transferee is None or after.transferee is not None or not after.leads():
        return None
    return say("{} gives up its transfer to {}", after.id, before.transferee)
