"""The article's statements about Raft, taken literally and expressed as properties.

Some are false on purpose: their counterexamples refute a claim. Traces store the function names, in which to
"stand" is to be a candidate.
"""

from collections.abc import Iterator

from seatrial.core.liveness import GoalResult, leads_to
from seatrial.core.property import PropertyResult, Shape, always, each_step
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Role, Server
from seatrial.properties.raft.liveness import RANDOM
from seatrial.support.text import say

Servers = tuple[Server, ...]


def _role(server: Server) -> Role | None:
    return None if server.volatile is None else server.volatile.role


def _leaders(servers: Servers) -> list[Server]:
    return [server for server in servers if server.leads()]


# Candidates


@always(Shape.ALL, Server, cites="the article, election 1")
def without_a_leader_all_are_candidates(servers: Servers) -> PropertyResult:
    """While there is no leader, every live server is a candidate."""
    followers = [server.id for server in servers if _role(server) is Role.FOLLOWER]
    if _leaders(servers) or not followers:
        return None
    return say("no server leads, and {} is a follower", followers[0])


@always(Shape.ONE, Server, cites="the article, election 1; Raft paper §5.2")
def a_candidate_stands_for_itself(server: Server) -> PropertyResult:
    """Every candidate has voted for itself."""
    if _role(server) is not Role.CANDIDATE or server.durable.voted_for == server.id:
        return None
    term = server.durable.current_term
    return say("{} is a candidate of term {}, and has not voted for itself", server.id, term)


@each_step(Server, cites="Raft paper §5.2, Figure 2")
def whoever_starts_follows(before: Server, after: Server) -> PropertyResult:
    """A server starts as a follower, whether or not there is a leader."""
    if before.volatile is not None or after.volatile is None or _role(after) is Role.FOLLOWER:
        return None
    return say("{} starts as a {}", after.id, _role(after))


@always(Shape.ALL, Server, cites="the article, election 5; Raft paper §5.2")
def nobody_stands_beside_a_leader(servers: Servers) -> PropertyResult:
    """While there is a leader, no other server is a candidate."""
    for leader in _leaders(servers)[:1]:
        for server in servers:
            if _role(server) is Role.CANDIDATE:
                return say(
                    "{} stands in term {}, while {} leads term {}",
                    server.id,
                    server.durable.current_term,
                    leader.id,
                    leader.durable.current_term,
                )
    return None


@always(Shape.ALL, Server, cites="the article, election 4; Raft paper §5.2")
def nobody_stands_who_has_won(servers: Servers) -> PropertyResult:
    """A candidate with the votes of a majority becomes the leader."""
    for server in servers:
        if _role(server) is Role.CANDIDATE and len(server.running().votes_granted) >= majority(len(servers)):
            votes = ", ".join(sorted(server.running().votes_granted))
            term = server.durable.current_term
            return say("{} has the votes of {} in term {} but is still a candidate", server.id, votes, term)
    return None


# Voting


@always(Shape.ALL, Server, cites="the article, election 3")
def votes_are_given_without_a_leader(servers: Servers) -> PropertyResult:
    """While there is a leader, no server has voted for another server in a later term."""
    for leader in _leaders(servers):
        for voter in servers:
            vote = voter.durable.voted_for
            term = voter.durable.current_term
            leader_term = leader.durable.current_term
            if term > leader_term and vote not in {None, voter.id}:
                template = "{} has voted for {} in term {}, and {} leads term {}"
                return say(template, voter.id, vote, term, leader.id, leader_term)
    return None


@each_step(Server, cites="the article, election 3; Ongaro's dissertation §4.2.3")
def nobody_in_a_lease_votes(before: Server, after: Server) -> PropertyResult:
    """A leader, or a server that recently heard from one, votes for no other server in a later term."""
    old_term = before.durable.current_term
    new_term = after.durable.current_term
    vote = after.durable.voted_for
    if before.volatile is None or new_term <= old_term or vote in {None, after.id}:
        return None
    if before.leads():
        return say("{} led term {}, and votes for {} in term {}", after.id, old_term, vote, new_term)
    if before.volatile.leader is None:
        return None
    template = "{} had just heard from the leader of term {}, and votes for {} in term {}"
    return say(template, after.id, old_term, vote, new_term)


@always(Shape.ALL, Server, cites="the article, election 3")
def without_a_leader_nobody_is_refused(servers: Servers) -> PropertyResult:
    """While there is no leader, no vote request is rejected."""
    if _leaders(servers):
        return None
    for server in servers:
        if server.volatile is not None and server.volatile.votes_refused:
            voter = min(server.volatile.votes_refused)
            return say("no server leads, and {} has refused {} its vote", voter, server.id)
    return None


@always(Shape.ONE, Server, cites="the article, election 3")
def nobody_votes_for_another(server: Server) -> PropertyResult:
    """Servers vote only for themselves."""
    vote = server.durable.voted_for
    term = server.durable.current_term
    return None if vote in {None, server.id} else say("{} votes for {} in term {}", server.id, vote, term)


def _log_rank(server: Server) -> tuple[int, int]:
    """Return the key by which elections compare logs: the last entry's term, then the length."""
    log = server.durable.log
    return (log[-1].term if log else 0), len(log)


def _open_elections(servers: Servers) -> Iterator[tuple[Server, int, Server]]:
    """Yield (candidate, term, voter) for every candidate and server.

    Terms that have had a leader are skipped, because it may have changed the logs since the vote.
    """
    for candidate in servers:
        term = candidate.durable.current_term
        if _role(candidate) is Role.CANDIDATE and all(
            term not in server.history.elected for server in servers
        ):
            yield from ((candidate, term, voter) for voter in servers)


@always(Shape.ALL, Server, cites="the article, election 3; Raft paper §5.4.1")
def nobody_votes_for_less_than_it_has(servers: Servers) -> PropertyResult:
    """No server votes for a candidate whose log is less up to date than its own."""
    for candidate, term, voter in _open_elections(servers):
        has_voted = (voter.durable.current_term, voter.durable.voted_for) == (term, candidate.id)
        if has_voted and _log_rank(voter) > _log_rank(candidate):
            template = "{} votes for {} in term {}, whose log is behind its own"
            return say(template, voter.id, candidate.id, term)
    return None


@always(Shape.ALL, Server, cites="the article, election 3; Raft paper, Figure 2 (RequestVote)")
def a_refusal_has_a_reason(servers: Servers) -> PropertyResult:
    """A server rejects a candidate only if it has voted for another in that term, is in a later term, or has
    a more up-to-date log.
    """
    for candidate, term, voter in _open_elections(servers):
        may_vote = voter.durable.current_term <= term and voter.durable.voted_for in {None, candidate.id}
        has_refused = voter.id in candidate.running().votes_refused
        if has_refused and may_vote and _log_rank(voter) <= _log_rank(candidate):
            template = "{} refuses {} its vote in term {}, and has no reason to"
            return say(template, voter.id, candidate.id, term)
    return None


# Leaders


@always(Shape.PAIR, Server, cites="the article, election 4")
def one_leader_at_a_time(a: Server, b: Server) -> PropertyResult:
    """No two servers lead at the same time."""
    if a.id == b.id or not a.leads() or not b.leads():
        return None
    return say(
        "{} leads term {} and {} leads term {} at the same time",
        a.id,
        a.durable.current_term,
        b.id,
        b.durable.current_term,
    )


@always(Shape.ALL, Server, cites="the article, election 4; Raft paper §5.2")
def a_leader_had_a_majority(servers: Servers) -> PropertyResult:
    """For every leader, a majority has voted for it in its term or moved to a later term."""
    for leader in _leaders(servers):
        term = leader.durable.current_term
        supporters = [
            server.id
            for server in servers
            if server.durable.current_term > term
            or (server.durable.current_term == term and server.durable.voted_for == leader.id)
        ]
        if not supporters:
            return say("{} leads term {} with no vote at all", leader.id, term)
        if len(supporters) < majority(len(servers)):
            return say("{} leads term {} with the votes of {} only", leader.id, term, ", ".join(supporters))
    return None


@each_step(Server, cites="Raft paper §5.1, Figure 2 (all servers)")
def a_leader_gives_way(before: Server, after: Server) -> PropertyResult:
    """A leader that learns of a later term steps down."""
    old_term = before.durable.current_term
    new_term = after.durable.current_term
    if not before.leads() or not after.leads() or new_term <= old_term:
        return None
    return say("{} led term {} and remains leader in term {}", after.id, old_term, new_term)


def _elected_last(servers: Servers) -> Server | None:
    """Return the server elected in the highest term, if any."""
    elected = [server for server in servers if server.history.elected]
    return max(elected, key=lambda server: server.history.elected[-1], default=None)


def leader_has_failed(servers: Servers) -> GoalResult:
    """Return a message if the most recently elected leader is down."""
    latest = _elected_last(servers)
    if latest is None or latest.volatile is not None:
        return None
    return say("{}, elected in term {}, has failed", latest.id, latest.history.elected[-1])


@leads_to(Server, leader_has_failed, fairness=RANDOM, cites="the article, election 6; Raft paper §5.6")
def a_failed_leader_is_replaced(servers: Servers) -> GoalResult:
    """After the leader fails, a server eventually becomes leader in a later term."""
    latest = _elected_last(servers)
    return None if latest is None or latest.leads() else say("no server leads a later term")


# Log replication


@always(Shape.ALL, Server, cites="the article, replication 1-3; Raft paper §5.3")
def a_leader_has_what_is_of_its_term(servers: Servers) -> PropertyResult:
    """A leader has every entry of its own term that any server has, at the same index."""
    for leader in _leaders(servers):
        term = leader.durable.current_term
        leader_log = leader.durable.log
        for server in servers:
            for index, entry in enumerate(server.durable.log):
                if entry.term == term and leader_log[index : index + 1] != (entry,):
                    template = "{} has {}, and {}, which leads term {}, does not"
                    return say(template, server.id, entry, leader.id, term)
    return None


@always(Shape.ALL, Server, cites="the article, replication 4")
def committed_on_majority_of_followers(servers: Servers) -> PropertyResult:
    """Every entry that a leader commits is on (N/2) + 1 other servers."""
    needed = majority(len(servers))
    for leader in _leaders(servers):
        for committed in leader.history.committed:
            offset = committed.index - 1
            holders = [
                server.id
                for server in servers
                if server.id != leader.id and server.durable.log[offset : offset + 1] == (committed.entry,)
            ]
            if committed.term == leader.durable.current_term and len(holders) < needed:
                template = "{} has committed {}, and of the followers {} {}: {}, not {}"
                verb = "have it" if len(holders) > 1 else "has it"
                return say(
                    template, leader.id, committed.entry, holders or "nobody", verb, len(holders), needed
                )
    return None


@always(Shape.ONE, Server, cites="the article, replication 4; Raft paper §5.4.2")
def only_its_own_leader_commits(server: Server) -> PropertyResult:
    """An entry that the leader of its term did not commit is never committed."""
    late = (committed for committed in server.history.committed if committed.term > committed.entry.term)
    return next((say("{} knows of {}", server.id, committed) for committed in late), None)
