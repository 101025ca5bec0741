"""Rules in which etcd's Raft library differs from the paper."""

from attrs import evolve
from raft_helpers import (
    N1,
    N2,
    N3,
    THREE,
    after,
    after_receiving,
    append,
    candidate,
    commit_index_of,
    follower,
    receive,
    reply_to,
    sent,
)

from seatrial.model.raft.events import Crash, LeaderTimeout, Restart
from seatrial.model.raft.messages import (
    AppendEntriesResponse,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.model.raft.variants.pre_vote import PreVote

ETCD, PAPER = Etcd(THREE), Raft(THREE)


def test_follower_with_a_known_leader_grants_no_new_vote() -> None:
    server = after_receiving(follower(), append(), N3, ETCD)
    request = RequestVote(1, 0, 0)
    assert RequestVoteResponse(1, vote_granted=False) == reply_to(server, request, N2, ETCD)
    assert RequestVoteResponse(1, vote_granted=True) == reply_to(server, request, N2, PAPER)
    voted = evolve(server, durable=evolve(server.durable, voted_for=N2))
    assert RequestVoteResponse(1, vote_granted=True) == reply_to(voted, request, N2, ETCD)


def test_stale_messages_are_ignored() -> None:
    """In the paper, the server replies with a rejection."""
    assert () == sent(follower(term=2), receive(append(1)), ETCD)
    assert AppendEntriesResponse(2, success=False) == reply_to(follower(term=2), append(1), N2, PAPER)


def test_committed_entries_are_acknowledged_with_the_commit_index() -> None:
    server = follower(log=(1, 1), commit=2)
    assert AppendEntriesResponse(1, success=True, match_index=2) == reply_to(server, append(1), N2, ETCD)
    assert AppendEntriesResponse(1, success=True, match_index=1) == reply_to(server, append(1), N2, PAPER)


def test_commit_index_survives_a_crash() -> None:
    """In the paper, it restarts at 0."""
    server = follower(log=(1, 1), commit=2)
    for rules, index in ((ETCD, 2), (PAPER, 0)):
        restarted = after(after(server, Crash(), rules), Restart(), rules)
        assert index == commit_index_of(restarted)
        assert 0 == restarted.durable.commit_index_


def test_only_the_first_vote_response_counts() -> None:
    """A voter cannot change its response within an election (etcd's RecordVote)."""
    granted = RequestVoteResponse(1, vote_granted=True)
    refused = candidate(N1, refused=[N2])
    assert refused == after_receiving(refused, granted, N2, PAPER)
    pending = candidate(N1, granted=[N1, N2], refused=[])
    five = Raft((*THREE, *"45"))  # type: ignore[arg-type]  # the names do not matter
    assert pending == after_receiving(pending, evolve(granted, vote_granted=False), N2, five)


PREVOTE = EtcdPreVote(THREE)


def test_leader_is_remembered_after_its_lease_expires() -> None:
    """After the timeout, a server grants votes in newer terms, but still not in its current term."""
    server = after(after_receiving(follower(), append(), N3, PREVOTE), LeaderTimeout(), PREVOTE)
    assert RequestVoteResponse(1, vote_granted=False) == reply_to(server, RequestVote(1, 0, 0), N2, PREVOTE)
    assert RequestVoteResponse(2, vote_granted=True) == reply_to(server, RequestVote(2, 0, 0), N2, PREVOTE)
    assert RequestVoteResponse(1, vote_granted=True) == reply_to(
        server, RequestVote(1, 0, 0), N2, PreVote(THREE)
    )


def test_stale_leader_is_sent_the_newer_term() -> None:
    """With PreVote, stale AppendEntries and pre-vote requests get a reply. Stale vote requests do not."""
    newer = follower(term=2)
    assert AppendEntriesResponse(2, success=True) == reply_to(newer, append(1), N2, PREVOTE)
    assert PreVoteResponse(2, vote_granted=False) == reply_to(newer, RequestPreVote(1, 0, 0), N2, PREVOTE)
    assert () == sent(newer, receive(RequestVote(1, 0, 0)), PREVOTE)
