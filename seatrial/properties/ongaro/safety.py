"""Safety and reachability properties for Ongaro's TLA+ specification of Raft.

The dissertation states them with history variables. The port omits those, so these versions use only current
state. Unlike in `seatrial.model.raft`, the commit index can decrease without a restart.
"""

from functools import cache

from attrs import evolve

from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.model.ongaro.state import Server, Volatile
from seatrial.model.raft.state import Durable, Log, Role, ServerId
from seatrial.properties.raft import safety as raft_safety
from seatrial.properties.raft import steps as raft_steps
from seatrial.support.text import say


def _leadership_and_log(server: Server) -> Server:
    """Project a server onto its term, log, commit index and whether it is leader."""
    role = Role.LEADER if server.leads() else Role.FOLLOWER
    return _server(
        server.id, server.durable.current_term, server.durable.log, role, server.volatile.commit_index
    )


@cache
def _server(name: ServerId, term: int, log: Log, role: Role, commit_index: int) -> Server:
    return Server(name, Durable(current_term=term, log=log), Volatile(frozenset(), role, commit_index))


@always(Shape.PAIR, Server, cites="Raft paper, Figure 3, §5.2", projection=_leadership_and_log)
def election_safety(a: Server, b: Server) -> PropertyResult:
    """No two servers lead the same term at the same time."""
    if a.id == b.id or not a.leads() or not b.leads():
        return None
    term = a.durable.current_term
    return say("{} and {} both lead term {}", a.id, b.id, term) if term == b.durable.current_term else None


# These two read only ids, terms, logs and leadership, which both models expose under the same names.
log_matching = evolve(raft_safety.log_matching, of=Server)
leader_append_only = evolve(raft_steps.leader_append_only, of=Server)


@always(Shape.ONE, Server, cites="Raft paper, Figure 2 (state: commitIndex)")
def commit_index_within_log(server: Server) -> PropertyResult:
    """A server's commit index is not beyond the end of its log."""
    commit_index, last = server.volatile.commit_index, len(server.durable.log)
    if commit_index <= last:
        return None
    return say("{} has commit index {}, and its log ends at index {}", server.id, commit_index, last)


@always(
    Shape.PAIR,
    Server,
    cites="Raft paper, Figure 3, §5.4.3",
    projection=_leadership_and_log,
    include_self=True,
)
def state_machine_safety(a: Server, b: Server) -> PropertyResult:
    """Two servers have the same entry at every index that both know to be committed."""
    for index, (entry_a, entry_b) in enumerate(zip(_committed(a), _committed(b), strict=False), start=1):
        if entry_a != entry_b:
            return say(
                "at index {}, {} has committed {} and {} has committed {}",
                index,
                a.id,
                entry_a,
                b.id,
                entry_b,
            )
    return None


@always(
    Shape.PAIR, Server, cites="Raft paper, Figure 3, §5.4", projection=_leadership_and_log, include_self=True
)
def leader_completeness(a: Server, b: Server) -> PropertyResult:
    """A leader's log has every entry that a server of its term, or an older one, knows to be committed.

    The paper requires an entry in leaders of terms above the one in which it was committed. That term is not
    recorded, but it is at most `a`'s current term. If it equals the leader's term, that leader committed the
    entry itself. A leader with an older term than `a` may already be deposed, so it is exempt.
    """
    if not b.leads() or b.durable.current_term < a.durable.current_term:
        return None
    log = b.durable.log
    for index, entry in enumerate(_committed(a), start=1):
        if index > len(log) or log[index - 1] != entry:
            return say(
                "{} leads term {} without {} at index {}, which {}, in term {}, knows to be committed",
                *(b.id, b.durable.current_term, entry, index, a.id, a.durable.current_term),
            )
    return None


@sometimes(Shape.ONE, Server, cites="Raft paper §5.2")
def leader_elected(server: Server) -> PropertyResult:
    """A leader is elected."""
    return say("{} leads term {}", server.id, server.durable.current_term) if server.leads() else None


@sometimes(Shape.ONE, Server, cites="Raft paper §5.3")
def entry_committed(server: Server) -> PropertyResult:
    """An entry is committed."""
    committed = _committed(server)
    return say("{} knows {} to be committed", server.id, committed[0]) if committed else None


@sometimes(Shape.STEP, Server, cites="Raft paper §5.3, Figure 7")
def entry_removed(before: Server, after: Server) -> PropertyResult:
    """An entry that conflicts with a leader's is removed."""
    if len(after.durable.log) >= len(before.durable.log):
        return None
    return say("{} removes {} at index {}", after.id, before.durable.log[-1], len(before.durable.log))


@sometimes(Shape.STEP, Server, cites="ongardie/raft.tla, HandleAppendEntriesRequest")
def commit_index_goes_back(before: Server, after: Server) -> PropertyResult:
    """A server's commit index decreases, by a restart or by a message."""
    old, new = before.volatile.commit_index, after.volatile.commit_index
    return say("{} lowers its commit index from {} to {}", after.id, old, new) if new < old else None


def _committed(server: Server) -> tuple[object, ...]:
    return server.durable.log[: server.volatile.commit_index]
