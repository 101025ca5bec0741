"""Reachability properties (witnesses) of Raft, which guard against safety holding vacuously.

Each function returns a description if the situation has been reached, and None otherwise.
"""

from seatrial.core.property import PropertyResult, Shape, sometimes
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Configuration, Server
from seatrial.properties.raft import projections
from seatrial.support.text import say


@sometimes(Shape.ONE, Server, cites="Raft paper §5.2")
def leader_elected(server: Server) -> PropertyResult:
    """A leader is elected."""
    return say("{} leads term {}", server.id, server.durable.current_term) if server.leads() else None


@sometimes(Shape.PAIR, Server, cites="Raft paper §5.2", projection=projections.elections)
def leader_replaced(a: Server, b: Server) -> PropertyResult:
    """A leader is replaced by another in a later term."""
    if a.id == b.id or not a.history.elected or not b.history.elected:
        return None
    earlier, later = a.history.elected[0], b.history.elected[-1]
    if earlier >= later:
        return None
    return say("{} was elected in term {}, and {} in term {}", a.id, earlier, b.id, later)


@sometimes(Shape.ONE, Server, cites="Raft paper §5.3")
def entry_committed(server: Server) -> PropertyResult:
    """An entry is committed."""
    if not server.history.committed:
        return None
    return say("{} knows of {}", server.id, server.history.committed[0])


@sometimes(Shape.STEP, Server, cites="Raft paper §5.3, Figures 7 and 8")
def entry_overwritten(before: Server, after: Server) -> PropertyResult:
    """An entry that conflicts with a leader's is overwritten."""
    if before.volatile is None or after.volatile is None:
        return None
    if after.durable.log[: len(before.durable.log)] == before.durable.log:
        return None
    for index, (old, new) in enumerate(zip(before.durable.log, after.durable.log, strict=False), start=1):
        if old != new:
            return say("{} overwrites {} with {} at index {}", after.id, old, new, index)
    return None


@sometimes(Shape.ALL, Server, cites="Raft paper §5.2", projection=projections.vote)
def split_vote(servers: tuple[Server, ...]) -> PropertyResult:
    """All servers have voted in one term, and no candidate has a majority."""
    terms = {server.durable.current_term for server in servers}
    votes = [server.durable.voted_for for server in servers]
    if len(terms) > 1 or None in votes:
        return None
    max_votes = max(votes.count(candidate) for candidate in votes)
    if max_votes >= majority(len(servers)):
        return None
    return say(
        "all {} servers voted in term {}, and no candidate got more than {}",
        len(servers),
        terms.pop(),
        max_votes,
    )


@sometimes(Shape.ONE, Server, cites="Raft paper §6, Ongaro's dissertation §4.1")
def configuration_changed(server: Server) -> PropertyResult:
    """A configuration change completes."""
    for committed in projections.commits(server).history.committed:
        configuration = committed.entry.value
        if isinstance(configuration, Configuration) and not configuration.outgoing:
            return say("{} knows of {}", server.id, committed)
    return None


@sometimes(Shape.STEP, Server, cites="Ongaro's dissertation §6.2; etcd documentation, Failure modes")
def leader_steps_down(before: Server, after: Server) -> PropertyResult:
    """A leader that cannot reach a majority steps down."""
    if not before.leads() or after.volatile is None or after.leads():
        return None
    old_term, new_term = before.durable.current_term, after.durable.current_term
    return (
        say("{} led term {}, hears from no majority, and steps down", after.id, old_term)
        if new_term == old_term
        else None
    )
