"""Raft's safety invariants: those in Figure 3 of the paper, plus durability of committed entries.

Each function returns a violation message, or None if the invariant holds. Leader Append-Only constrains
transitions, so it is in `seatrial.properties.raft.steps`.
"""

from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Log, Server, term_at
from seatrial.properties.raft import projections
from seatrial.support.text import say

__all__ = ["election_safety"]


@always(
    Shape.PAIR,
    Server,
    cites="Raft paper, Figure 3, §5.2",
    projection=projections.elections,
    include_self=True,
)
def election_safety(a: Server, b: Server) -> PropertyResult:
    """At most one leader can be elected in a given term.

    This also detects a stale leader that keeps its role in a term that another server won.
    """
    for index, term in enumerate(a.history.elected):
        if term in (b.history.elected if a.id != b.id else a.history.elected[:index]):
            if a.id == b.id:
                return say("{} was twice elected in term {}", a.id, term)
            return say("{} and {} were both elected in term {}", a.id, b.id, term)
    term = b.durable.current_term
    if a.id != b.id and a.leads() and b.leads() and a.durable.current_term == term:
        return say("{} and {} both lead term {}", a.id, b.id, term)
    return None


@always(Shape.PAIR, Server, cites="Raft paper, Figure 3, §5.3", projection=projections.log)
def log_matching(a: Server, b: Server) -> PropertyResult:
    """If two logs contain an entry with the same index and term, then the logs are identical in all
    entries up through the given index.
    """
    if a.id == b.id:
        return None
    log_a, log_b = a.durable.log, b.durable.log
    for index in range(min(len(log_a), len(log_b)), 0, -1):
        if term_at(log_a, index) == term_at(log_b, index):
            if log_a[:index] == log_b[:index]:
                return None
            mismatch = next(i for i in range(index) if log_a[i] != log_b[i])
            return say(
                "the logs of {} and {} both have an entry of term {} at index {}, but at index {} {} has {} "
                "and {} has {}",
                a.id,
                b.id,
                term_at(log_a, index),
                index,
                mismatch + 1,
                a.id,
                log_a[mismatch],
                b.id,
                log_b[mismatch],
            )
    return None


@always(
    Shape.PAIR,
    Server,
    cites="Raft paper, Figure 3, §5.4",
    projection=projections.leader_log_and_commits,
    include_self=True,
)
def leader_completeness(a: Server, b: Server) -> PropertyResult:
    """If a log entry is committed in a given term, then that entry will be present in the logs of the
    leaders for all higher-numbered terms.

    The given term is the one in which the entry was committed, not created. A stale leader of a term
    between the two need not have the entry.
    """
    if not b.leads() or a.history.is_prefix_of(b.durable.log):
        return None
    for committed in a.history.committed:
        if committed.term < b.durable.current_term and not has_entry(
            b.durable.log, committed.index, committed.entry
        ):
            return say(
                "{} leads term {} without {} (as {} knows)", b.id, b.durable.current_term, committed, a.id
            )
    return None


@always(
    Shape.PAIR,
    Server,
    cites="Raft paper, Figure 3, §5.4.3",
    projection=projections.commits,
    include_self=True,
)
def state_machine_safety(a: Server, b: Server) -> PropertyResult:
    """If a server has applied a log entry at a given index, no other server will ever apply a different
    log entry for the same index.

    This includes the same server after a restart. The model treats committed entries as applied.
    """
    if a.history.is_prefix_of(b.history.committed_log or ()):
        return None
    if b.history.is_prefix_of(a.history.committed_log or ()):
        return None
    for commit_a in a.history.committed:
        for commit_b in b.history.committed:
            if commit_a.index == commit_b.index and commit_a.entry != commit_b.entry:
                return say(
                    "at index {}, {} applied {} and {} applied {}",
                    commit_a.index,
                    a.id,
                    commit_a.entry,
                    b.id,
                    commit_b.entry,
                )
    return None


@always(Shape.ALL, Server, cites="Raft paper §5.3, §5.4", projection=projections.stored_log_and_commits)
def committed_on_majority(servers: tuple[Server, ...]) -> PropertyResult:
    """A committed entry is on the disks of a majority."""
    for server in servers:
        if sum(server.history.is_prefix_of(peer.stored_log()) for peer in servers) >= majority(len(servers)):
            continue
        for committed in server.history.committed:
            holders = [
                peer.id for peer in servers if has_entry(peer.stored_log(), committed.index, committed.entry)
            ]
            if len(holders) < majority(len(servers)):
                where = "the disk of {} only" if holders else "no disk"
                return say(f"{{}} (as {{}} knows), is on {where}", committed, server.id, holders)
    return None


def has_entry(log: Log, index: int, entry: object) -> bool:
    """Return whether a log has an entry at an index."""
    return index <= len(log) and log[index - 1] == entry
