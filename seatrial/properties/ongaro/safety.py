"""Properties of Ongaro's specification of Raft, each about one state, as it keeps no history.

The dissertation proves them with history variables, which the model leaves out. Unlike in
`seatrial.model.raft`, a commit index can decrease without a restart: that is a witness below.
"""

from functools import cache

from attrs import evolve

from seatrial.core.property import Finding, Shape, always, sometimes
from seatrial.core.text import say
from seatrial.model.ongaro.state import Server, Volatile
from seatrial.model.raft.state import Durable, Log, Role, ServerId
from seatrial.properties.raft import safety as raft_safety
from seatrial.properties.raft import steps as raft_steps


def _leading_and_committed(server: Server) -> Server:
    """See the term, the log, the commit index, and whether the server leads."""
    role = Role.LEADER if server.leads() else Role.FOLLOWER
    return _server(
        server.id, server.durable.current_term, server.durable.log, role, server.volatile.commit_index
    )


@cache
def _server(name: ServerId, term: int, log: Log, role: Role, commit_index: int) -> Server:
    return Server(name, Durable(current_term=term, log=log), Volatile(frozenset(), role, commit_index))


@always(Shape.PAIR, Server, cites="Figure 3, §5.2", sees=_leading_and_committed)
def election_safety(a: Server, b: Server) -> Finding:
    """No two servers lead the same term at the same time."""
    if a.id == b.id or not a.leads() or not b.leads():
        return None
    term = a.durable.current_term
    return say("{} and {} both lead term {}", a.id, b.id, term) if term == b.durable.current_term else None


# These two look at ids, terms, logs and who leads, which both models have under the same names.
log_matching = evolve(raft_safety.log_matching, of=Server)
leader_append_only = evolve(raft_steps.leader_append_only, of=Server)


@always(Shape.ONE, Server, cites="Figure 2 (state: commitIndex)")
def commit_index_within_log(server: Server) -> Finding:
    """A server's commit index is not beyond the end of its log."""
    commit_index, last = server.volatile.commit_index, len(server.durable.log)
    if commit_index <= last:
        return None
    return say("{} has commit index {}, and its log ends at index {}", server.id, commit_index, last)


@always(Shape.PAIR, Server, cites="Figure 3, §5.4.3", sees=_leading_and_committed, itself=True)
def state_machine_safety(a: Server, b: Server) -> Finding:
    """Two servers have the same entry at every index that both know to be committed."""
    for index, (mine, other) in enumerate(zip(_committed(a), _committed(b), strict=False), start=1):
        if mine != other:
            return say(
                "at index {}, {} has committed {} and {} has committed {}", index, a.id, mine, b.id, other
            )
    return None


@always(Shape.PAIR, Server, cites="Figure 3, §5.4", sees=_leading_and_committed, itself=True)
def leader_completeness(a: Server, b: Server) -> Finding:
    """A leader's log has every entry that a server of its term, or an older one, knows to be committed.

    An entry is owed to the leaders of terms higher than the one *in which it was committed*. No state
    tells that term, but it is at most the current term of whoever knows; if it is the leader's own
    term, the leader itself has committed the entry. A leader of an older term than `a`'s may
    have been deposed before, and is owed nothing.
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


@sometimes(Shape.ONE, Server, cites="§5.2")
def leader_elected(server: Server) -> Finding:
    """A leader is elected."""
    return say("{} leads term {}", server.id, server.durable.current_term) if server.leads() else None


@sometimes(Shape.ONE, Server, cites="§5.3")
def entry_committed(server: Server) -> Finding:
    """An entry is committed."""
    committed = _committed(server)
    return say("{} knows {} to be committed", server.id, committed[0]) if committed else None


@sometimes(Shape.STEP, Server, cites="§5.3, Figure 7")
def entry_removed(before: Server, after: Server) -> Finding:
    """An entry that conflicts with a leader's is removed."""
    if len(after.durable.log) >= len(before.durable.log):
        return None
    return say("{} removes {} at index {}", after.id, before.durable.log[-1], len(before.durable.log))


@sometimes(Shape.STEP, Server, cites="ongardie/raft.tla, HandleAppendEntriesRequest")
def commit_index_goes_back(before: Server, after: Server) -> Finding:
    """A server's commit index decreases, by a restart or by a message."""
    old, new = before.volatile.commit_index, after.volatile.commit_index
    return say("{} lowers its commit index from {} to {}", after.id, old, new) if new < old else None


def _committed(server: Server) -> tuple[object, ...]:
    return server.durable.log[: server.volatile.commit_index]
