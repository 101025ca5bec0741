"""The election rules of Figure 2 (§5.2): starting an election, counting votes and becoming leader."""

import pytest
from raft_helpers import (
    N1,
    N2,
    N3,
    THREE,
    after,
    after_receiving,
    candidate,
    commit_index_of,
    event_outcome,
    follower,
    leader,
    log_of,
    make_server_ids,
    play,
    reply_to,
    role_of,
    sent,
    server_in,
)

from seatrial.model.raft.events import ElectionTimeout
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.messages import (
    AppendEntries,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Progress, Role, Server, Volatile

GRANTED, REFUSED = RequestVoteResponse(1, vote_granted=True), RequestVoteResponse(1, vote_granted=False)
HEARTBEAT = AppendEntries(1, 0, 0, (), 0)

each_size = pytest.mark.parametrize("size", range(1, 8))


# Initial state


@each_size
def test_initial_state(size: int) -> None:
    """When servers start up, they begin as followers (§5.2), in term 0, without a vote (Figure 2)."""
    servers = raft_group(RaftBounds(servers=size)).initial_locals[:-1]
    initial = Durable(current_term=0, voted_for=None, log=()), Volatile(Role.FOLLOWER, commit_index=0)
    assert [Server(name, *initial) for name in make_server_ids(size)] == list(servers)


# Starting an election


@each_size
def test_requests_votes_from_all_others(size: int) -> None:
    """A candidate sends RequestVote to all other servers (Figure 2, candidates)."""
    group = make_server_ids(size)
    outgoing = sent(follower(N1), ElectionTimeout(), Raft(group))
    assert list(group[1:]) == [message.destination for message in outgoing]
    assert {N1} >= {message.source for message in outgoing}


@pytest.mark.parametrize("server", [follower(term=3, voted_for=N2), candidate(term=3)], ids=role_of)
def test_timeout_starts_an_election_in_a_new_term(server: Server) -> None:
    """A follower or candidate that times out increments its term and votes for itself (§5.2)."""
    new_candidate = after(server, ElectionTimeout())
    assert Durable(4, N1) == new_candidate.durable
    assert Volatile(Role.CANDIDATE, votes_granted=frozenset({N1})) == new_candidate.volatile


@pytest.mark.parametrize(
    ("log", "expected"),
    [
        ((), RequestVote(6, last_log_index=0, last_log_term=0)),
        ((1,), RequestVote(6, last_log_index=1, last_log_term=1)),
        ((1, 1, 4), RequestVote(6, last_log_index=3, last_log_term=4)),
    ],
    ids=str,
)
def test_request_includes_the_last_log_index_and_term(log: tuple[int, ...], expected: RequestVote) -> None:
    """The RPC includes information about the candidate's log (§5.4.1)."""
    assert {expected} == {message.payload for message in sent(follower(term=5, log=log), ElectionTimeout())}


def test_new_election_discards_earlier_votes() -> None:
    new_candidate = after(
        candidate(granted=[N1, N2], refused=[N3]), ElectionTimeout(), Raft(make_server_ids(5))
    )
    assert Volatile(Role.CANDIDATE, votes_granted=frozenset({N1})) == new_candidate.volatile


def test_new_election_preserves_the_commit_index() -> None:
    assert commit_index_of(after(follower(log=[1, 1], commit=2), ElectionTimeout())) == 2


def test_leader_does_not_time_out() -> None:
    assert event_outcome(leader(), ElectionTimeout()) is None


def test_single_server_elects_itself() -> None:
    outcome = event_outcome(follower(), ElectionTimeout(), Raft((N1,)))
    assert outcome is not None
    assert role_of(outcome.local) is Role.LEADER
    assert outcome.sends == ()


# Counting votes


@each_size
def test_majority_elects(size: int) -> None:
    """A candidate wins exactly when it has votes from a majority of the full cluster for its term (§5.2)."""
    group = make_server_ids(size)
    rules = Raft(group)
    server = after(follower(N1, term=0), ElectionTimeout(), rules)
    votes = 1
    for voter in group[1:]:
        assert (Role.LEADER if 2 * votes > size else Role.CANDIDATE) is role_of(server)
        server = after_receiving(server, GRANTED, voter, rules)
        votes += 1
    assert role_of(server) is Role.LEADER


def test_duplicate_vote_counts_once() -> None:
    rules = Raft(make_server_ids(5))
    server = candidate()
    for _ in range(3):
        server = after_receiving(server, GRANTED, N2, rules)
    assert candidate(granted=[N1, N2]) == server


@pytest.mark.parametrize("response", [GRANTED, REFUSED], ids=str)
@pytest.mark.parametrize("server", [candidate(term=2), follower(term=2), leader(term=2)], ids=role_of)
def test_vote_from_an_older_term_is_ignored(server: Server, response: RequestVoteResponse) -> None:
    assert server == after_receiving(server, response)


@pytest.mark.parametrize("response", [GRANTED, REFUSED], ids=str)
@pytest.mark.parametrize("server", [follower(voted_for=N1), leader()], ids=role_of)
def test_only_candidates_count_votes(server: Server, response: RequestVoteResponse) -> None:
    assert server == after_receiving(server, response)


def test_new_leader_initializes_progress() -> None:
    """For each server, nextIndex is initialized to leader last log index + 1, matchIndex to 0 (Figure 2)."""
    elected = after_receiving(candidate(term=1, log=[1, 1], commit=1), GRANTED)
    progress = frozenset(Progress(peer, next_index=3, match_index=0) for peer in (N2, N3))
    assert Volatile(Role.LEADER, commit_index=1, progress=progress) == elected.volatile
    assert Durable(1, N1, log_of(1, 1)) == elected.durable


def test_election_is_recorded_once_in_the_history() -> None:
    assert candidate().history.elected == ()
    assert after_receiving(candidate(), GRANTED).history.elected == (1,)
    assert after_receiving(after_receiving(candidate(), GRANTED), GRANTED, N3).history.elected == (1,)


@pytest.mark.parametrize(("size", "refusals"), [(2, 1), (3, 2), (4, 2), (5, 3), (6, 3), (7, 4)], ids=str)
def test_candidate_steps_down_once_it_cannot_win(size: int, refusals: int) -> None:
    """This follows etcd."""
    group = make_server_ids(size)
    server = candidate()
    for refused, voter in enumerate(group[1 : refusals + 1]):
        assert candidate(refused=group[1 : refused + 1]) == server
        server = after_receiving(server, REFUSED, voter, Raft(group))
    assert follower(voted_for=N1) == server


def test_defeated_candidate_keeps_its_vote() -> None:
    lost = after_receiving(after_receiving(candidate(), REFUSED, N2), REFUSED, N3)
    assert RequestVoteResponse(1, vote_granted=False) == reply_to(lost, RequestVote(1, 0, 0))


# Multi-server runs


@each_size
def test_election_succeeds_in_a_group_of_any_size(size: int) -> None:
    system = raft_group(RaftBounds(servers=size, terms=1))
    votes = [
        description
        for voter in make_server_ids(size)[1:]
        for description in (f"{voter} receives RequestVote(", f"n1 receives {GRANTED} from {voter}")
    ]
    state = play(system, "n1 times out", *votes)
    roles = [role_of(server_in(state, name)) for name in make_server_ids(size)]
    assert [Role.LEADER] + [Role.FOLLOWER] * (size - 1) == roles
    assert {1} == {server_in(state, name).durable.current_term for name in make_server_ids(size)}


def test_split_vote() -> None:
    """Votes could be split so that no candidate obtains a majority; when this happens, each candidate will
    start a new election by incrementing its term (§5.2).
    """
    system = raft_group(RaftBounds(terms=2))
    state = play(system, *(f"{name} times out" for name in THREE))
    while delivery := next((action for action in system.candidates(state) if action.kind == "deliver"), None):
        state = play(system, str(delivery), state=state)
    servers = [server_in(state, name) for name in THREE]
    assert [(1, name) for name in THREE] == [
        (server.durable.current_term, server.durable.voted_for) for server in servers
    ]
    assert {Role.FOLLOWER} == {role_of(server) for server in servers}
    state = play(system, "n2 times out", "n3 receives RequestVote(", "n2 receives", state=state)
    assert role_of(server_in(state, N2)) is Role.LEADER


def test_stale_leader_steps_down() -> None:
    """If a candidate or leader discovers that its term is out of date, it immediately reverts to follower
    state (§5.1).
    """
    system = raft_group(RaftBounds(terms=2))
    state = play(system, "n1 times out", "n2 receives RequestVote(", "n1 receives RequestVoteResponse")
    assert role_of(server_in(state, N1)) is Role.LEADER
    state = play(system, "n2 times out", "n1 receives RequestVote(", state=state)
    assert role_of(server_in(state, N1)) is Role.FOLLOWER
    assert server_in(state, N1).durable.voted_for == N2
