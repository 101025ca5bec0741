"""Liveness properties of Raft and their fairness assumptions.

Raft makes progress only under timing assumptions (§5.6). The scenario restricts when timeouts can fire
(`seatrial.model.raft.timing`), and each property's fairness specifies which actions must eventually happen. A
property function returns None if its goal holds, and otherwise a message explaining why it does not.
"""

from seatrial.core.liveness import (
    Fairness,
    GoalResult,
    always_eventually,
    eventually,
    eventually_always,
    leads_to,
)
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.state import (
    Configuration,
    Log,
    Role,
    Server,
    ServerId,
    format_servers,
    last_index,
    term_at,
)
from seatrial.properties.raft import projections
from seatrial.support.text import say

DELIVERED = Fairness(
    "strong for each message delivery; weak for a leader's sends to each peer; none for other actions, "
    "including timeouts",
    weak=("send",),
    strong=("deliver",),
)

TIMELY = Fairness(
    "strong for each message delivery; weak for a leader's sends to each peer, and for timeouts, lease "
    "expiries and quorum checks, which wait for deliverable messages; none for requests, crashes, restarts, "
    "losses and cuts",
    weak=("send", "time-out", "lease", "quorum"),
    strong=("deliver",),
)

RANDOM = Fairness(
    "strong for each message delivery, and for timeouts, lease expiries and quorum checks, because "
    "timeouts are randomized; weak for a leader's sends to each peer; none for requests, changes, "
    "crashes, restarts, losses and cuts",
    weak=("send",),
    strong=("deliver", "time-out", "lease", "quorum"),
)
"""Every deliverable message disables timeouts, so weak fairness alone would not force them to fire."""


@eventually(Server, fairness=TIMELY, cites="Raft paper §5.2, §5.6", projection=projections.term_and_role)
def a_leader_is_elected(servers: tuple[Server, ...]) -> GoalResult:
    """A leader is eventually elected."""
    return None if any(server.leads() for server in servers) else "no server leads"


@eventually_always(Server, fairness=TIMELY, cites="Raft paper §5.6", projection=projections.term_and_role)
def a_leader_stays(servers: tuple[Server, ...]) -> GoalResult:
    """Eventually there is always a leader, with a majority in its term.

    This implies a stable leader: a successor must first move a majority to a newer term.
    """
    terms = [server.durable.current_term for server in servers if server.volatile is not None]
    for leader in servers:
        if leader.leads() and is_quorum(terms.count(leader.durable.current_term), len(servers)):
            return None
    return "no server leads a term that a majority is in"


@always_eventually(
    Server, fairness=RANDOM, cites="Raft paper §5.4, §5.6, §6", projection=projections.role_and_log
)
def a_majority_elects(servers: tuple[Server, ...]) -> GoalResult:
    """There is a leader infinitely often, provided that a majority of the voters are up.

    The voters are taken from the most up-to-date log among the running servers.
    """
    up = [server for server in servers if server.volatile is not None]
    if not up or any(server.leads() for server in up):
        return None
    logs = (server.durable.log for server in up)
    latest = max(logs, key=lambda log: (term_at(log, last_index(log)), last_index(log)))
    voters = _voters(latest, servers)
    live_voters = sorted({server.id for server in up} & voters)
    if not is_quorum(len(live_voters), len(voters)):
        return None
    return say("{} are up, a majority of {}, but nobody leads", live_voters, format_servers(voters))


@eventually(Server, fairness=RANDOM, cites="Raft paper §5.2, §5.6", projection=projections.term_and_role)
def latest_term_gets_a_leader(servers: tuple[Server, ...]) -> GoalResult:
    """A server eventually leads the latest term."""
    latest = max(server.durable.current_term for server in servers)
    has_leader = any(server.leads() and server.durable.current_term == latest for server in servers)
    return None if has_leader else say("no server leads the latest term")


def _voters(log: Log, servers: tuple[Server, ...]) -> frozenset[ServerId]:
    """Return the voters of the latest configuration in `log`, or all servers if it has none."""
    configurations = [entry.value for entry in log if isinstance(entry.value, Configuration)]
    return configurations[-1].voters if configurations else frozenset(server.id for server in servers)


def uncommitted_entry(servers: tuple[Server, ...]) -> GoalResult:
    """Describe an uncommitted entry from a leader's own term, or return None if there is none."""
    for server in servers:
        if server.volatile is not None and server.leads():
            for index in range(server.volatile.commit_index + 1, len(server.durable.log) + 1):
                entry = server.durable.log[index - 1]
                if entry.term == server.durable.current_term:
                    return say(
                        "{}, leader of term {}, waits for {} to be committed", server.id, entry.term, entry
                    )
    return None


@leads_to(
    Server, uncommitted_entry, fairness=DELIVERED, cites="Raft paper §5.3", projection=projections.leader_log
)
def leader_commits_its_entries(servers: tuple[Server, ...]) -> GoalResult:
    """An entry that a leader appends in its own term is eventually committed, unless it stops leading."""
    return uncommitted_entry(servers)


def candidate_beside_leader(servers: tuple[Server, ...]) -> GoalResult:
    """Describe a candidate whose term already has a leader, or return None if there is none."""
    for server in servers:
        if server.volatile is not None and server.volatile.role is Role.CANDIDATE:
            term = server.durable.current_term
            leader = next(
                (peer for peer in servers if peer.leads() and peer.durable.current_term == term), None
            )
            if leader is not None:
                return say("{} is a candidate in term {}, which {} leads", server.id, term, leader.id)
    return None


@leads_to(
    Server,
    candidate_beside_leader,
    fairness=DELIVERED,
    cites="Raft paper §5.2",
    projection=projections.term_and_role,
)
def candidates_follow(servers: tuple[Server, ...]) -> GoalResult:
    """A candidate eventually follows the leader of its term, or one of the two enters another term."""
    return candidate_beside_leader(servers)
