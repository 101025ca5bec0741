"""The property for which a new Raft leader appends a no-op."""

from seatrial.core.property import PropertyResult, each_step, replaceable
from seatrial.model.raft.state import Server
from seatrial.support.text import say


@replaceable
@each_step(Server, cites="Raft paper §5.4.2, §8; Ongaro's dissertation §6.4")
def new_leader_can_commit(before: Server, after: Server) -> PropertyResult:
    """A new leader with uncommitted entries has one of its own term, so it can commit without a client."""
    if before.leads() or not after.leads():
        return None
    uncommitted = after.durable.log[after.running().commit_index :]
    if not uncommitted or uncommitted[-1].term == after.durable.current_term:
        return None
    return say(
        "{} leads term {}, but cannot commit {} until a client writes",
        after.id,
        after.durable.current_term,
        uncommitted[-1],
    )
