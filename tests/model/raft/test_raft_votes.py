"""The voting and term rules of Figure 2 (§5.1, §5.2, §5.4.1)."""

import pytest
from attrs import evolve
from raft_helpers import N1, N2, N3, THREE, after_receiving, candidate, follower, leader, reply_to, role_of
from raft_mutants import FreesVoteUnderLeader

from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Payload,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, Server, ServerId

HEARTBEAT = AppendEntries(1, 0, 0, (), 0)


# Handling RequestVote


def test_rejects_an_older_term() -> None:
    """Reply false if term < currentTerm (RequestVote 1). The reply carries the voter's term."""
    voter, request = follower(term=3, voted_for=N3), RequestVote(2, 9, 2)
    assert RequestVoteResponse(3, vote_granted=False) == reply_to(voter, request)
    assert voter == after_receiving(voter, request)


def test_grants_and_records_its_first_vote() -> None:
    """If votedFor is null, grant the vote (RequestVote 2)."""
    voter, request = follower(term=3), RequestVote(3, 0, 0)
    assert RequestVoteResponse(3, vote_granted=True) == reply_to(voter, request)
    assert follower(term=3, voted_for=N2) == after_receiving(voter, request)


def test_grants_its_vote_again_to_the_same_candidate() -> None:
    """If votedFor is candidateId, grant the vote (RequestVote 2): a request may arrive twice."""
    voter, request = follower(term=3, voted_for=N2), RequestVote(3, 0, 0)
    assert RequestVoteResponse(3, vote_granted=True) == reply_to(voter, request)
    assert voter == after_receiving(voter, request)


@pytest.mark.parametrize(
    "voter", [follower(term=3, voted_for=N3), candidate(term=3), leader(term=3)], ids=role_of
)
def test_votes_once_in_a_term(voter: Server) -> None:
    """Each server will vote for at most one candidate in a given term, first-come-first-served (§5.2)."""
    request = RequestVote(3, 9, 3)
    assert RequestVoteResponse(3, vote_granted=False) == reply_to(voter, request)
    assert voter == after_receiving(voter, request)


@pytest.mark.parametrize(
    ("voter_log", "last_index", "last_term", "granted"),
    [
        ((), 0, 0, True),
        ((), 1, 1, True),
        ((1,), 0, 0, False),
        ((1,), 1, 1, True),
        ((1,), 2, 1, True),
        ((1, 1), 1, 1, False),
        ((1, 1), 1, 2, True),
        ((1, 1, 1), 1, 2, True),
        ((1, 2), 2, 1, False),
        ((1, 2), 9, 1, False),
        ((1, 2), 2, 2, True),
        ((1, 2, 2), 2, 2, False),
        ((1, 2), 1, 3, True),
    ],
)
def test_log_is_up_to_date(
    voter_log: tuple[int, ...], last_index: int, last_term: int, *, granted: bool
) -> None:
    """If the logs have last entries with different terms, then the log with the later term is more up to
    date. If the logs end with the same term, then whichever log is longer is more up to date (§5.4.1).
    """
    request = RequestVote(4, last_index, last_term)
    assert RequestVoteResponse(4, granted) == reply_to(follower(term=4, log=voter_log), request)


def test_stale_log_is_rejected_but_newer_term_is_adopted() -> None:
    voter = follower(term=3, voted_for=N3, log=[1, 2])
    assert RequestVoteResponse(4, vote_granted=False) == reply_to(voter, RequestVote(4, 1, 1))
    assert follower(term=4, log=[1, 2]) == after_receiving(voter, RequestVote(4, 1, 1))


def test_newer_term_resets_the_vote() -> None:
    voter = follower(term=3, voted_for=N3)
    assert follower(term=4, voted_for=N2) == after_receiving(voter, RequestVote(4, 0, 0))


# Discovering a leader or a newer term


@pytest.mark.parametrize("server", [follower(voted_for=N3), candidate()], ids=role_of)
def test_candidate_steps_down_for_a_leader(server: Server) -> None:
    """If AppendEntries RPC received from new leader: convert to follower (Figure 2, candidates).

    The server keeps the vote that it cast in this term.
    """
    assert follower(voted_for=server.durable.voted_for) == after_receiving(server, HEARTBEAT)


def test_candidate_steps_down_despite_a_log_mismatch() -> None:
    server, mismatched = candidate(), AppendEntries(1, 7, 1, (), 0)
    assert role_of(after_receiving(server, mismatched)) is Role.FOLLOWER
    assert AppendEntriesResponse(1, success=False) == reply_to(server, mismatched)


def test_candidate_rejects_a_stale_leader() -> None:
    """If the term in the RPC is smaller than the candidate's current term, then the candidate rejects the
    RPC and continues in candidate state (§5.2).
    """
    server = candidate(term=2, granted=[N1])
    assert server == after_receiving(server, HEARTBEAT)
    assert AppendEntriesResponse(2, success=False) == reply_to(server, HEARTBEAT)


@pytest.mark.parametrize(
    "payload",
    [
        RequestVote(5, 0, 0),
        RequestVoteResponse(5, vote_granted=False),
        RequestVoteResponse(5, vote_granted=True),
        AppendEntries(5, 7, 5, (), 0),
        AppendEntriesResponse(5, success=False),
        AppendEntriesResponse(5, success=True, match_index=1),
    ],
    ids=str,
)
@pytest.mark.parametrize(
    "server",
    [
        follower(term=4, voted_for=N3, log=[1, 4], commit=1),
        candidate(term=4, log=[1, 4], commit=1),
        leader(term=4, log=[1, 4], commit=1),
    ],
    ids=role_of,
)
def test_newer_term(server: Server, payload: Payload) -> None:
    """If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower.

    See Figure 2, all servers. The log and the commit index are preserved.
    """
    expected = evolve(follower(term=5, log=[1, 4], commit=1), history=server.history)
    assert expected == after_receiving(server, payload)


def test_equal_term_does_not_depose_a_leader() -> None:
    assert leader(term=4) == after_receiving(leader(term=4), RequestVoteResponse(4, vote_granted=True))


# Handlers honour overridden voting rules


def test_overridden_rule_can_keep_the_vote_in_a_new_term() -> None:
    class KeepsVote(Raft):
        def vote_after_term_update(self, voted_for: ServerId | None) -> ServerId | None:
            return voted_for

    voter = after_receiving(follower(term=1, voted_for=N3), RequestVote(2, 0, 0), N2, KeepsVote(THREE))
    assert follower(term=2, voted_for=N3) == voter


@pytest.mark.parametrize(
    "message", [HEARTBEAT, AppendEntries(1, 7, 1, (), 0)], ids=["matching log", "mismatched log"]
)
def test_overridden_rule_can_reset_the_vote_on_append_entries(message: AppendEntries) -> None:
    server = after_receiving(follower(voted_for=N3), message, N2, FreesVoteUnderLeader(THREE))
    assert follower() == server
