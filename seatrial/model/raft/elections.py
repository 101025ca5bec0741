"""Event handlers for leader election (§5.2), including PreVote and CheckQuorum.

Handlers delegate every decision to `rules`, so that a subclass can override it.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from seatrial.core.process import Message, Outcome, replace
from seatrial.model.raft._lapses import record_skipped_pre_vote, record_wrong_grant
from seatrial.model.raft.events import ElectionTimeout, LeaderTimeout, QuorumTimeout
from seatrial.model.raft.messages import PreVoteResponse, RequestPreVote, RequestVote, RequestVoteResponse
from seatrial.model.raft.quorum import VoteResult
from seatrial.model.raft.replication import advance_commit, initial_heartbeats
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Progress, Role, Server, ServerId, Volatile
from seatrial.model.raft.variants.membership import configuration_of, initial_configuration
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote


def on_election_timeout(rules: Raft, server: Server, event: ElectionTimeout) -> Outcome | None:
    volatile = server.volatile
    if volatile is None or not rules.may_campaign(server.id, volatile.role):
        return None
    role = rules.campaign_role()
    if role is not Role.PRE_CANDIDATE:
        server = record_skipped_pre_vote(rules, server)
    return ON_TIMEOUT[role](rules, server)


def start_election(rules: Raft, server: Server, role: Role = Role.CANDIDATE) -> Outcome:
    """Start an election: increment the term, vote for self and send RequestVote."""
    durable = server.durable
    term = rules.campaign_term(durable.current_term)
    durable = replace(durable, current_term=term, voted_for=rules.self_vote(server.id))
    server = replace(server, durable=durable, volatile=_candidate_state(rules, server, role))
    return _request_votes(rules, server, RequestVote(term, *rules.last_entry_id(durable.log)))


def start_pre_vote(rules: PreVote, server: Server) -> Outcome:
    """Become a pre-candidate and request pre-votes."""
    durable = server.durable
    request = RequestPreVote(rules.campaign_term(durable.current_term), *rules.last_entry_id(durable.log))
    durable = replace(durable, current_term=rules.pre_candidate_term(durable.current_term))
    volatile = _candidate_state(rules, server, Role.PRE_CANDIDATE)
    return _request_votes(rules, replace(server, durable=durable, volatile=volatile), request)


def become_leader(rules: Raft, server: Server) -> Outcome:
    """Become leader of the current term and initialize nextIndex and matchIndex."""
    durable, volatile = server.durable, server.running()
    indexes = rules.initial_next_index(durable.log), rules.initial_match_index(durable.log)
    progress = frozenset(Progress(peer, *indexes) for peer in rules.replication_targets(server.id))
    log = durable.log + rules.entries_on_election(durable.current_term)
    elected = server.history.elected
    if not (server.leads() and durable.current_term in elected):  # the rules may let a leader win again
        elected = (*elected, durable.current_term)
    leader = replace(
        server,
        durable=replace(durable, log=log),
        volatile=replace(volatile.as_role(Role.LEADER), progress=progress),
        history=replace(server.history, elected=elected),
    )
    leader = advance_commit(rules, leader) if log != durable.log else leader
    return Outcome(leader, initial_heartbeats(rules, leader))


def on_request_vote(rules: Raft, server: Server, candidate: ServerId, request: RequestVote) -> Outcome:
    durable, volatile = server.durable, server.running()
    can_vote = rules.may_vote_given_leader(durable.voted_for, volatile.leader or volatile.silent_leader_)
    granted = rules.may_vote(server.id) and can_vote and rules.grants_vote(request, candidate, durable)
    if granted:
        durable = replace(durable, voted_for=rules.vote_after_grant(durable.voted_for, candidate))
    response = RequestVoteResponse(durable.current_term, granted)
    return Outcome(replace(server, durable=durable), (Message(server.id, candidate, response),))


def on_request_vote_response(
    rules: Raft, server: Server, voter: ServerId, response: RequestVoteResponse
) -> Outcome:
    if not rules.counts_vote(response, server.running().role, server.durable.current_term):
        return Outcome(server)
    return count_vote(rules, server, voter, granted=response.vote_granted)


def count_vote(rules: Raft, server: Server, voter: ServerId, *, granted: bool) -> Outcome:
    """Count a vote, and check whether the election is decided."""
    volatile = server.running()
    if not rules.is_first_response(voter, volatile.votes_refused if granted else volatile.votes_granted):
        return Outcome(server)
    if granted:
        volatile = replace(volatile, votes_granted=rules.record_vote(volatile.votes_granted, voter))
    else:
        volatile = replace(volatile, votes_refused=rules.record_vote(volatile.votes_refused, voter))
    return _resolve_election(rules, replace(server, volatile=volatile))


def adopt_newer_term(rules: Raft, server: Server, term: int) -> Server:
    """Adopt the term of a message, if it is newer than the server's own."""
    durable, volatile = server.durable, server.running()
    if not rules.is_newer_term(term, durable.current_term):
        return server
    voted_for = rules.vote_after_term_update(durable.voted_for)
    role = rules.role_after_term_update(volatile.role)
    return replace(
        server,
        durable=Durable(current_term=term, voted_for=voted_for, log=durable.log),
        volatile=replace(volatile.as_role(role), leader=None, silent_leader_=None),
    )


def _resolve_election(rules: Raft, server: Server) -> Outcome:
    volatile = server.running()
    match rules.vote_result(volatile.votes_granted, volatile.votes_refused):
        case VoteResult.WON:
            return ON_VICTORY.get(volatile.role, become_leader)(rules, server)
        case VoteResult.LOST:
            return Outcome(replace(server, volatile=volatile.as_role(Role.FOLLOWER)))
        case VoteResult.PENDING:
            return Outcome(server)


def _candidate_state(rules: Raft, server: Server, role: Role) -> Volatile:
    volatile = server.running()
    votes = rules.initial_votes(server.id, volatile.votes_granted)
    return volatile.reset(role, votes)


def _request_votes(rules: Raft, server: Server, request: RequestVote | RequestPreVote) -> Outcome:
    outcome = _resolve_election(rules, server)
    requests = tuple(Message(server.id, peer, request) for peer in rules.vote_request_targets(server.id))
    return Outcome(outcome.local, requests + outcome.sends)


# PreVote and CheckQuorum


def on_leader_timeout(rules: CheckQuorum, server: Server, event: LeaderTimeout) -> Outcome | None:
    volatile = server.volatile
    if volatile is None or volatile.leader is None:
        return None
    last_leader = rules.leader_after_timeout(volatile.leader)
    return Outcome(replace(server, volatile=replace(volatile, leader=None, silent_leader_=last_leader)))


def on_quorum_timeout(rules: CheckQuorum, server: Server, event: QuorumTimeout) -> Outcome | None:
    if not server.leads():
        return None
    if rules.quorum_active(server.id, event.heard):
        return Outcome(_record_false_quorum(rules, server, event.heard | {server.id}))
    durable = replace(server.durable, voted_for=rules.vote_after_quorum_loss(server.durable.voted_for))
    return Outcome(replace(server, durable=durable, volatile=server.running().as_role(Role.FOLLOWER)))


def _record_false_quorum(rules: Raft, leader: Server, active: frozenset[ServerId]) -> Server:
    """Record a wrongly passed quorum check. Recording every check would add states to a correct protocol.

    This calls no rule: `rules` only supplies the initial voters.
    """
    configuration = configuration_of(leader, initial_configuration(rules))
    if configuration.has_quorum(active) or leader.history.false_quorum_:
        return leader
    return replace(leader, history=replace(leader.history, false_quorum_=active))


def _end_pre_vote(rules: Raft, server: Server) -> Outcome:
    if server.running().votes_granted <= {server.id}:
        server = record_skipped_pre_vote(rules, server)
    return start_election(rules, server)


def on_request_pre_vote(
    rules: PreVote, server: Server, candidate: ServerId, request: RequestPreVote
) -> Outcome:
    durable, history = server.durable, server.history
    if not rules.responds_to_pre_vote(request, durable.current_term):
        return Outcome(server)
    leader = server.running().leader or server.running().silent_leader_
    can_vote = request.term > durable.current_term or rules.may_vote_given_leader(durable.voted_for, leader)
    granted = rules.may_vote(server.id) and can_vote and rules.grants_pre_vote(request, candidate, durable)
    if granted:
        voted_for = rules.vote_after_pre_vote(durable.voted_for, candidate)
        server = replace(server, durable=replace(durable, voted_for=voted_for))
        if server.leads():
            terms = (*history.pre_votes_as_leader, durable.current_term)
            server = replace(server, history=replace(history, pre_votes_as_leader=terms))
        server = record_wrong_grant(rules, server, candidate, request)
    term = rules.pre_vote_response_term(request.term, durable.current_term, granted=granted)
    response = PreVoteResponse(term, granted)
    return Outcome(server, (Message(server.id, candidate, response),))


def on_pre_vote_response(
    rules: PreVote, server: Server, voter: ServerId, response: PreVoteResponse
) -> Outcome:
    if not rules.counts_pre_vote(response, server.running().role, server.durable.current_term):
        return Outcome(server)
    return count_vote(rules, server, voter, granted=response.vote_granted)


Transition = Callable[[Any, Server], Outcome]

ON_TIMEOUT: dict[Role, Transition] = {
    **{role: partial(start_election, role=role) for role in (Role.FOLLOWER, Role.LEADER)},
    Role.CANDIDATE: start_election,
    Role.PRE_CANDIDATE: start_pre_vote,
}
"""The transition after an election timeout, keyed by the role to enter."""

ON_VICTORY: dict[Role, Transition] = {Role.CANDIDATE: become_leader, Role.PRE_CANDIDATE: _end_pre_vote}
"""The transition after winning a round of votes, keyed by the current role. Any other role becomes leader."""
