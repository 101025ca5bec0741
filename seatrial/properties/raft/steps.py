"""Safety properties of a Raft server's transitions, such as monotonic terms and one vote per term.

Each function compares a server before and after a step, and returns a violation message or None.
"""

from seatrial.core.property import PropertyResult, each_step
from seatrial.model.raft.state import Server
from seatrial.support.text import say


@each_step(Server, cites="Raft paper, Figure 3, §5.3")
def leader_append_only(before: Server, after: Server) -> PropertyResult:
    """A leader never overwrites or deletes entries in its log; it only appends new entries."""
    if not before.leads() or not after.leads() or before.durable.current_term != after.durable.current_term:
        return None
    prefix = after.durable.log[: len(before.durable.log)]
    if prefix == before.durable.log:
        return None
    return say("{}, leader of term {}, did not keep its log", after.id, after.durable.current_term)


@each_step(Server, cites="Raft paper §5.2, Figure 2 (state: votedFor)")
def one_vote_per_term(before: Server, after: Server) -> PropertyResult:
    """A server votes for at most one candidate in a term, and remembers it across crashes."""
    voted_for, term = before.durable.voted_for, before.durable.current_term
    if voted_for is None or after.durable.current_term > term:
        return None
    if after.durable.current_term < term:
        return say("{} forgot term {}, in which it had voted for {}", after.id, term, voted_for)
    if after.durable.voted_for is None:
        return say("{} forgot that it had voted for {} in term {}", after.id, voted_for, term)
    if after.durable.voted_for != voted_for:
        return say(
            "in term {}, {} voted for {} and then for {}", term, after.id, voted_for, after.durable.voted_for
        )
    return None


@each_step(Server, cites="Raft paper §5.1, Figure 2 (state: currentTerm)")
def term_never_goes_back(before: Server, after: Server) -> PropertyResult:
    """A server's current term increases monotonically, even across crashes."""
    if after.durable.current_term >= before.durable.current_term:
        return None
    return say(
        "{} went back from term {} to {}", after.id, before.durable.current_term, after.durable.current_term
    )


@each_step(Server, cites="Raft paper, Figure 2 (state: commitIndex)")
def commit_index_never_goes_back(before: Server, after: Server) -> PropertyResult:
    """A server's commit index increases monotonically between crashes."""
    if before.volatile is None or after.volatile is None:
        return None
    if after.volatile.commit_index >= before.volatile.commit_index:
        return None
    return say(
        "{} lowered its commit index from {} to {}",
        after.id,
        before.volatile.commit_index,
        after.volatile.commit_index,
    )


@each_step(Server, cites="Raft paper, Figure 2 (state: matchIndex)")
def match_index_never_goes_back(before: Server, after: Server) -> PropertyResult:
    """A leader's match index of a follower increases monotonically within a term."""
    if not before.leads() or not after.leads() or before.durable.current_term != after.durable.current_term:
        return None
    for old in before.running().progress:
        new = after.progress_of(old.peer)
        if new is not None and new.match_index < old.match_index:
            return say(
                "{} lowered its match index of {} from {} to {}",
                after.id,
                old.peer,
                old.match_index,
                new.match_index,
            )
    return None
