"""Leadership transfer (dissertation §3.10) and its exemption from leases (§4.2.3)."""

import pytest
from attrs import evolve
from raft_helpers import N1, N2, N3, THREE, append, candidate, follower, leader, role_of

from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.model.raft.events import ClientRequest, Crash, QuorumTimeout
from seatrial.model.raft.messages import AppendEntriesResponse, RequestVote, RequestVoteResponse
from seatrial.model.raft.state import Role, Server, ServerId, Value
from seatrial.model.raft.transfer.handlers import react
from seatrial.model.raft.transfer.rules import PreVoteTransfer
from seatrial.model.raft.transfer.state import (
    SendTimeoutNow,
    TimeoutNow,
    TransferRequest,
    TransferServer,
    TransferTimeout,
    TransferVote,
)

RULES = PreVoteTransfer(THREE)
REQUEST = ClientRequest(Value("v9"))


def converted(server: Server, transferee: ServerId | None = None) -> TransferServer:
    return TransferServer(server.id, server.durable, server.volatile, server.history, transferee)


def step(server: TransferServer, event: Event) -> Outcome:
    outcome = react(RULES, server, event)
    assert outcome is not None, f"{server.id} does not accept {event}"
    return outcome


def receive(payload: object, source: ServerId = N2) -> Receive:
    return Receive(Message(source, N1, payload))


def in_lease() -> TransferServer:
    """Return a follower of n3 with one entry."""
    server: TransferServer = step(converted(follower()), receive(append(1), N3)).local
    return server


def test_only_a_leader_starts_a_transfer_and_only_to_another_voter() -> None:
    assert N2 == step(converted(leader()), TransferRequest(N2)).local.transferee
    assert react(RULES, converted(follower()), TransferRequest(N2)) is None
    assert react(RULES, converted(leader(), N3), TransferRequest(N2)) is None
    for target in (N1, ServerId("n4")):
        assert react(RULES, converted(leader()), TransferRequest(target)) is None


def test_leader_accepts_no_requests_until_it_gives_up() -> None:
    """Step 1, and the abort after an election timeout."""
    server = converted(leader(), N2)
    assert react(RULES, server, REQUEST) is None
    server = step(server, TransferTimeout()).local
    assert 1 == len(step(server, REQUEST).local.durable.log)
    assert react(RULES, server, TransferTimeout()) is None


def test_timeout_now_waits_for_the_target_and_is_sent_once() -> None:
    """Steps 2 and 3."""
    server = converted(leader(log=(1,), progress={N3: (2, 1)}), N2)
    assert react(RULES, server, SendTimeoutNow(N2)) is None
    assert react(RULES, server, SendTimeoutNow(N3)) is None
    server = step(server, receive(AppendEntriesResponse(1, success=True, match_index=1))).local
    outcome = step(server, SendTimeoutNow(N2))
    assert (Message(N1, N2, TimeoutNow(1)),) == outcome.sends
    assert react(RULES, outcome.local, SendTimeoutNow(N2)) is None


def test_target_starts_an_election_without_a_pre_vote() -> None:
    outcome = step(in_lease(), receive(TimeoutNow(1), N3))
    assert (Role.CANDIDATE, 2) == (role_of(outcome.local), outcome.local.durable.current_term)
    assert tuple(Message(N1, peer, TransferVote(2, 1, 1)) for peer in (N2, N3)) == outcome.sends


@pytest.mark.parametrize("server", [follower(term=2), candidate(term=1), leader(term=2)])
def test_stale_or_duplicated_timeout_now_is_ignored(server: Server) -> None:
    assert Outcome(converted(server)) == step(converted(server), receive(TimeoutNow(1)))


def test_crashed_server_receives_nothing() -> None:
    assert react(RULES, converted(evolve(follower(), volatile=None)), receive(TimeoutNow(1))) is None


@pytest.mark.parametrize("server", [in_lease(), converted(leader(log=(1,)), N2)])
def test_only_a_transfer_overrides_a_lease(server: TransferServer) -> None:
    """§4.2.3."""
    assert Outcome(server) == step(server, receive(RequestVote(2, 1, 1)))
    (reply,) = step(server, receive(TransferVote(2, 1, 1))).sends
    assert RequestVoteResponse(2, vote_granted=True) == reply.payload


def test_election_restriction_applies_to_a_transfer() -> None:
    """§5.4.1."""
    (reply,) = step(in_lease(), receive(TransferVote(2, 0, 0))).sends
    assert RequestVoteResponse(2, vote_granted=False) == reply.payload


@pytest.mark.parametrize("event", [Crash(), QuorumTimeout(frozenset()), receive(TransferVote(2, 0, 0))])
def test_transfer_ends_with_the_leadership(event: Event) -> None:
    server = step(step(converted(leader(), N2), SendTimeoutNow(N2)).local, event).local
    assert (False, None, False) == (server.leads(), server.transferee, server.timeout_now_sent)
