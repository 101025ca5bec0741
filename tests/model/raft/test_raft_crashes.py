"""Crashes and restarts (§5.1, Figure 2): persistent state, volatile state and messages to crashed servers."""

import pytest
from attrs import evolve
from raft_helpers import (
    N1,
    N2,
    N3,
    action_by_prefix,
    after,
    after_receiving,
    candidate,
    commit_index_of,
    crashed,
    event_outcome,
    follower,
    leader,
    make_server_ids,
    play,
    receive,
    reply_to,
    role_of,
    server_in,
)

from seatrial.core.process import Event
from seatrial.model.raft.events import ClientRequest, Crash, ElectionTimeout, Restart, SendAppendEntries
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Payload,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import Role, Server, Value, Volatile

RUNNING = [
    follower(term=3, voted_for=N2, log=[1, 2], commit=1),
    candidate(term=3, log=[1, 2], commit=1, granted=[N1, N2], refused=[N3]),
    leader(term=3, log=[1, 2], commit=1, progress={N2: (3, 2)}),
]
PAYLOADS: list[Payload] = [
    RequestVote(9, 9, 9),
    RequestVoteResponse(9, vote_granted=True),
    AppendEntries(9, 0, 0, (), 0),
    AppendEntriesResponse(9, success=True, match_index=9),
]

each_running = pytest.mark.parametrize("server", RUNNING, ids=role_of)


# Crash


@each_running
def test_crash_loses_only_volatile_state(server: Server) -> None:
    """The term, vote and log are persistent (Figure 2)."""
    outcome = event_outcome(server, Crash())
    assert outcome is not None
    assert evolve(server, volatile=None) == outcome.local
    assert outcome.sends == ()


def test_crashed_server_cannot_crash_again() -> None:
    assert event_outcome(crashed(), Crash()) is None


@pytest.mark.parametrize(
    "event",
    [ElectionTimeout(), ClientRequest(Value("v1")), SendAppendEntries(N2), *map(receive, PAYLOADS)],
    ids=lambda event: type(getattr(event, "message", event)).__name__,
)
def test_crashed_server_handles_no_events(event: Event) -> None:
    assert event_outcome(crashed(), event) is None


@each_running
def test_history_survives_a_crash_and_restart(server: Server) -> None:
    assert server.history == after(after(server, Crash()), Restart()).history


# Restart


@each_running
def test_restarts_from_persistent_state(server: Server) -> None:
    """A server restarts as a follower with its term, vote and log, and with commitIndex 0 (Figure 2)."""
    restarted = after(after(server, Crash()), Restart())
    assert server.durable == restarted.durable
    assert Volatile(Role.FOLLOWER, commit_index=0) == restarted.volatile


@each_running
def test_running_server_cannot_restart(server: Server) -> None:
    assert event_outcome(server, Restart()) is None


@each_running
def test_restarted_server_does_not_vote_twice_in_a_term(server: Server) -> None:
    restarted = after(after(server, Crash()), Restart())
    other_candidate = N3 if server.durable.voted_for != N3 else N2
    assert RequestVoteResponse(3, vote_granted=False) == reply_to(
        restarted, RequestVote(3, 9, 3), other_candidate
    )


def test_restarted_candidate_ignores_late_votes() -> None:
    restarted = after(after(candidate(), Crash()), Restart())
    assert restarted == after_receiving(restarted, RequestVoteResponse(1, vote_granted=True))


def test_restarted_server_relearns_the_commit_index() -> None:
    """The history does not record the entries a second time."""
    heartbeat = AppendEntries(1, 2, 1, (), 2)
    server = after_receiving(follower(log=[1, 1]), heartbeat)
    restarted = after(after(server, Crash()), Restart())
    assert commit_index_of(restarted) == 0
    assert server == after_receiving(restarted, heartbeat)


# Multi-server runs


def test_message_to_a_crashed_server_can_arrive_after_restart() -> None:
    system = raft_group(RaftBounds(terms=1, crashes=1))
    state = play(system, "n1 times out", "n2 crashes")
    delivery = action_by_prefix(system, state, "n2 receives RequestVote(")
    assert system.step(state, delivery) is None
    state = play(system, "n2 restarts", str(delivery), state=state)
    assert server_in(state, N2).durable.voted_for == N1


def test_leader_restarts_as_a_follower_in_the_same_term() -> None:
    system = raft_group(RaftBounds(terms=1, crashes=1))
    elected = ("n1 times out", "n2 receives RequestVote(", "n1 receives RequestVoteResponse")
    state = play(system, *elected, "n1 crashes", "n1 restarts")
    server = server_in(state, N1)
    assert (role_of(server), server.durable.current_term, server.durable.voted_for) == (Role.FOLLOWER, 1, N1)


def test_committed_entry_survives_a_leader_crash() -> None:
    """An entry stored on a majority is in the log of the next leader (§5.4.1)."""
    system = raft_group(RaftBounds(terms=2, crashes=1))
    state = play(
        system,
        *("n1 times out", "n2 receives RequestVote(", "n3 receives RequestVote("),
        "n1 receives RequestVoteResponse",
        *("a client asks n1 to store v1", "n1 sends AppendEntries to n2", "n2 receives AppendEntries("),
        *("n1 receives AppendEntriesResponse", "n1 crashes"),
    )
    assert [Value("v1")] == [record.entry.value for record in server_in(state, N1).history.committed]
    stale_election = play(system, "n3 times out", "n2 receives RequestVote(", state=state)
    assert "n3 receives RequestVoteResponse(term 2, refused) from n2" in map(
        str, system.candidates(stale_election)
    )
    state = play(system, "n2 times out", "n3 receives RequestVote(", "n2 receives", state=state)
    assert role_of(server_in(state, N2)) is Role.LEADER
    assert [Value("v1")] == [entry.value for entry in server_in(state, N2).durable.log]


@pytest.mark.parametrize("size", range(1, 8))
def test_last_servers_can_start_crashed(size: int) -> None:
    for down in range(size + 1):
        system = raft_group(RaftBounds(servers=size, down=down))
        servers = [server_in(system.initial(), name) for name in make_server_ids(size)]
        assert [True] * (size - down) + [False] * down == [server.volatile is not None for server in servers]


def test_initially_crashed_server_restarts_only_with_a_crash_budget() -> None:
    for crashes, may_restart in ((0, False), (1, True)):
        system = raft_group(RaftBounds(servers=2, down=1, crashes=crashes))
        enabled = [str(action) for action, _, _ in system.actions(system.initial())]
        assert may_restart == ("n2 restarts" in enabled)


def test_remaining_majority_elects_and_commits() -> None:
    """A group is available as long as any majority of its servers is up (§5.1)."""
    system = raft_group(RaftBounds(down=1, terms=1))
    state = play(
        system,
        *("n1 times out", "n2 receives RequestVote(", "n1 receives RequestVoteResponse"),
        *("a client asks n1", "n1 sends AppendEntries to n2", "n2 receives AppendEntries(", "n1 receives"),
    )
    assert commit_index_of(server_in(state, N1)) == 1
