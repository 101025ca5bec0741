"""Leader leases, CheckQuorum, PreVote and the no-op entry of a new leader."""

import pytest
from attrs import evolve
from raft_helpers import (
    N1,
    N2,
    N3,
    THREE,
    after,
    after_receiving,
    candidate,
    entry,
    event_outcome,
    follower,
    leader,
    receive,
    reply_to,
    role_of,
    sent,
)

from seatrial.checker.search.reference import search
from seatrial.checker.search.verdict import Verdict
from seatrial.model.raft.events import ElectionTimeout, LeaderTimeout, QuorumTimeout
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.messages import (
    AppendEntries,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.mutants.leases import PrevoteDeadlock
from seatrial.model.raft.state import Durable, Entry, History, Role, Server, ServerId, Volatile
from seatrial.model.raft.variants.new_leader import NO_OP, NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.properties.raft import pre_vote
from seatrial.properties.raft.pre_vote import (
    leader_deposed,
    leader_grants_no_pre_vote,
    pre_candidate_keeps_its_term,
    term_begins_with_a_candidate,
)

CHECK_QUORUM, PRE_VOTE = CheckQuorum(THREE), PreVote(THREE)
HEARTBEAT = AppendEntries(1, 0, 0, (), 0)


def in_lease(server: Server, of: ServerId = N2) -> Server:
    return evolve(server, volatile=evolve(server.running(), leader=of))


def pre_candidate(
    *,
    term: int = 1,
    voted_for: ServerId | None = None,
    log: tuple[int, ...] = (),
    granted: tuple[ServerId, ...] = (N1,),
) -> Server:
    server = follower(term=term, voted_for=voted_for, log=log)
    return evolve(server, volatile=Volatile(Role.PRE_CANDIDATE, votes_granted=frozenset(granted)))


# Leases


def test_follower_records_its_leader_only_with_check_quorum() -> None:
    assert after_receiving(follower(), HEARTBEAT, N2, CHECK_QUORUM).running().leader == N2
    assert after_receiving(follower(), HEARTBEAT, N2).running().leader is None


@pytest.mark.parametrize("event", [LeaderTimeout(), ElectionTimeout()], ids=str)
def test_timeout_ends_a_lease(event: object) -> None:
    assert after(in_lease(follower()), event, CHECK_QUORUM).running().leader is None


def test_lease_timeout_is_disabled_without_a_lease() -> None:
    assert event_outcome(follower(), LeaderTimeout(), CHECK_QUORUM) is None


@pytest.mark.parametrize("server", [in_lease(follower()), leader()], ids=["follower", "leader"])
@pytest.mark.parametrize(
    "request_", [RequestVote(2, 0, 0), RequestPreVote(2, 0, 0)], ids=["vote", "pre-vote"]
)
def test_vote_requests_are_ignored_during_a_lease(
    server: Server, request_: RequestVote | RequestPreVote
) -> None:
    """The server neither replies nor adopts the newer term."""
    assert server == after_receiving(server, request_, N3, PRE_VOTE)
    assert sent(server, receive(request_, N3), PRE_VOTE) == ()


def test_newer_leader_is_accepted_during_a_lease() -> None:
    server = after_receiving(in_lease(follower()), AppendEntries(2, 0, 0, (), 0), N3, CHECK_QUORUM)
    assert (server.durable.current_term, server.running().leader) == (2, N3)


def test_newer_term_ends_a_lease() -> None:
    server = after_receiving(
        in_lease(follower()), RequestVoteResponse(2, vote_granted=False), N3, CHECK_QUORUM
    )
    assert server.running().leader is None


# CheckQuorum


@pytest.mark.parametrize(
    ("responders", "role"),
    [((), Role.FOLLOWER), ((N2,), Role.LEADER), ((N2, N3), Role.LEADER)],
    ids=["no peers", "one peer", "both peers"],
)
def test_leader_steps_down_without_a_quorum(responders: tuple[ServerId, ...], role: Role) -> None:
    """A leader steps down if no majority responds within an election timeout (dissertation, §6.2).

    It keeps its term and its vote.
    """
    checked = after(leader(), QuorumTimeout(frozenset(responders)), CHECK_QUORUM)
    assert (role, Durable(1, N1)) == (role_of(checked), checked.durable)


def test_only_a_leader_checks_its_quorum() -> None:
    assert event_outcome(follower(), QuorumTimeout(frozenset()), CHECK_QUORUM) is None


# Requesting pre-votes


def test_pre_candidate_keeps_its_term_and_vote() -> None:
    """A pre-candidate neither increments its term nor votes (dissertation, §9.6)."""
    server = after(follower(term=3, voted_for=N2), ElectionTimeout(), PRE_VOTE)
    assert Durable(3, N2) == server.durable
    assert Volatile(Role.PRE_CANDIDATE, votes_granted=frozenset({N1})) == server.volatile


def test_pre_vote_request_carries_the_next_term_and_last_log_entry() -> None:
    outgoing = sent(follower(term=3, log=[1, 2]), ElectionTimeout(), PRE_VOTE)
    assert [(N2, RequestPreVote(4, 2, 2)), (N3, RequestPreVote(4, 2, 2))] == [
        (message.destination, message.payload) for message in outgoing
    ]


def test_majority_of_pre_votes_starts_an_election() -> None:
    outcome = event_outcome(pre_candidate(), receive(PreVoteResponse(2, vote_granted=True)), PRE_VOTE)
    assert outcome is not None
    assert Durable(2, N1) == outcome.local.durable
    assert role_of(outcome.local) is Role.CANDIDATE
    assert {RequestVote(2, 0, 0)} == {message.payload for message in outcome.sends}


@pytest.mark.parametrize(
    ("response", "counted"),
    [
        (PreVoteResponse(2, vote_granted=True), True),
        (PreVoteResponse(1, vote_granted=True), True),
        (PreVoteResponse(0, vote_granted=True), False),
        (PreVoteResponse(1, vote_granted=False), True),
        (PreVoteResponse(0, vote_granted=False), False),
    ],
    ids=str,
)
def test_which_pre_votes_count(response: PreVoteResponse, *, counted: bool) -> None:
    """Grants for the next term or an earlier round count (etcd#8288), as do current-term rejections."""
    assert counted == PRE_VOTE.counts_pre_vote(response, Role.PRE_CANDIDATE, 1)
    assert not PRE_VOTE.counts_pre_vote(response, Role.CANDIDATE, 1)


def test_pre_candidate_adopts_the_newer_term_of_a_rejection() -> None:
    server = after_receiving(pre_candidate(), PreVoteResponse(5, vote_granted=False), N2, PRE_VOTE)
    assert (5, Role.FOLLOWER) == (server.durable.current_term, role_of(server))


def test_single_server_becomes_leader_in_one_step() -> None:
    assert role_of(after(follower(), ElectionTimeout(), PreVote((N1,)))) is Role.LEADER


# Granting pre-votes


def test_granting_a_pre_vote_changes_no_state() -> None:
    server = follower(term=1, voted_for=N3)
    assert PreVoteResponse(2, vote_granted=True) == reply_to(server, RequestPreVote(2, 0, 0), N2, PRE_VOTE)
    assert server == after_receiving(server, RequestPreVote(2, 0, 0), N2, PRE_VOTE)


@pytest.mark.parametrize(
    ("server", "granted"),
    [
        (follower(term=1), True),
        (follower(term=2), True),
        (follower(term=2, voted_for=N2), True),
        (follower(term=2, voted_for=N3), False),
        (follower(term=3), False),
        (follower(term=1, log=[1]), False),
        (candidate(term=1), True),
    ],
    ids=["older", "same", "same vote", "another vote", "newer", "longer log", "candidate"],
)
def test_pre_vote_is_granted_if_a_vote_could_be(server: Server, *, granted: bool) -> None:
    response = reply_to(server, RequestPreVote(2, 0, 0), N2, PRE_VOTE)
    assert granted == response.vote_granted  # type: ignore[union-attr]  # a PreVoteResponse
    assert (2 if granted else server.durable.current_term) == response.term


def test_stale_pre_vote_request_is_rejected_with_the_newer_term() -> None:
    """Dropping the request silently can deadlock the group (etcd#8501)."""
    assert PreVoteResponse(7, vote_granted=False) == reply_to(
        follower(term=7), RequestPreVote(2, 0, 0), N2, PRE_VOTE
    )
    assert sent(follower(term=7), receive(RequestPreVote(2, 0, 0)), PrevoteDeadlock(THREE)) == ()


# Properties of pre-votes


class AdoptsRequestedTerm(PreVote):
    """A server adopts the term of a pre-vote request."""

    def message_term(self, payload: object) -> int:
        return payload.term  # type: ignore[attr-defined, no-any-return]  # a message


class IgnoresLease(PreVote):
    """A leader handles pre-vote requests like any other server."""

    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        return False


class IncrementsTerm(PreVote):
    """A pre-candidate increments its term."""

    def pre_candidate_term(self, current_term: int) -> int:
        return current_term + 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "prop", "steps"),
    [
        (AdoptsRequestedTerm, term_begins_with_a_candidate, 2),
        (IgnoresLease, leader_grants_no_pre_vote, 7),
        (IncrementsTerm, pre_candidate_keeps_its_term, 1),
    ],
    ids=lambda value: getattr(value, "name", ""),
)
def test_each_property_kills_a_mutant_and_holds_for_the_correct_protocol(
    protocol: type[PreVote], prop: pre_vote.PropertyResult, steps: int
) -> None:
    bounds = RaftBounds(servers=2, terms=1, entries=0, requests=0, in_flight=2)
    result = search(raft_group(bounds, protocol), [prop])  # type: ignore[list-item]  # a property
    assert result.violation is not None
    assert steps == len(result.violation.actions)
    assert search(raft_group(bounds, PreVote), [prop]).verdict is Verdict.HOLDS  # type: ignore[list-item]  # a property


def test_violation_messages() -> None:
    server = evolve(leader(), history=History(pre_votes_as_leader=(1,)))
    assert leader_grants_no_pre_vote(server) == "n1 led term 1 and granted a pre-vote"
    assert pre_candidate_keeps_its_term(follower(term=1), pre_candidate(term=2)) == (
        "n1 went from term 1 to 2 as a pre-candidate"
    )
    assert pre_candidate_keeps_its_term(follower(term=1), pre_candidate(term=1, voted_for=N1)) == (
        "n1 voted for itself as a pre-candidate"
    )
    assert pre_candidate_keeps_its_term(pre_candidate(), pre_candidate(voted_for=N2)) is None
    assert term_begins_with_a_candidate((follower(term=2), follower(N2, term=2, voted_for=N3))) == (
        "n1 is in term 2, in which no server holds its own vote"
    )
    assert term_begins_with_a_candidate((follower(term=1), candidate(N2, term=2))) is None
    assert term_begins_with_a_candidate((follower(term=0),)) is None


def test_leader_unseated() -> None:
    """A leader that learns of a newer term is unseated; one that steps down in its term is not."""
    assert leader_deposed(leader(), follower(term=2)) == "n1 led term 1, and follows in term 2"
    assert leader_deposed(leader(), follower(term=1)) is None
    assert leader_deposed(leader(), evolve(leader(), volatile=None)) is None
    assert leader_deposed(follower(), follower(term=2)) is None


# The no-op entry


def test_new_leader_appends_a_no_op() -> None:
    """The entry has the leader's term, and replication starts with it."""
    elected = after_receiving(
        candidate(term=2, log=[1]), RequestVoteResponse(2, vote_granted=True), N2, NoOp(THREE)
    )
    assert (entry(1, 1), Entry(2, NO_OP)) == elected.durable.log
    progress = elected.progress_of(N3)
    assert progress is not None
    assert progress.next_index == 2


def test_single_server_commits_its_no_op_immediately() -> None:
    server = after(follower(term=1, log=[1]), ElectionTimeout(), NoOp((N1,)))
    assert server.running().commit_index == 2
