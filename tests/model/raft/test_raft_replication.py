"""The log replication rules of Figure 2 (§5.3), for leaders and followers."""

import pytest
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
    crashed,
    event_outcome,
    follower,
    leader,
    log_of,
    make_server_ids,
    play,
    progress_of,
    reply_to,
    role_of,
    sent,
    server_in,
)

from seatrial.model.raft.events import ClientRequest, SendAppendEntries
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.messages import AppendEntries, AppendEntriesResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, Server, Value

OK = AppendEntriesResponse(1, success=True, match_index=1)
REJECTED = AppendEntriesResponse(1, success=False)
REQUEST = ClientRequest(Value("v9"))

NON_LEADERS = [follower(), candidate(), crashed()]

each_size = pytest.mark.parametrize("size", range(1, 8))


# Client requests


def test_leader_appends_the_command() -> None:
    """The leader appends the command to its log with its current term (§5.3). Sending is a separate step."""
    outcome = event_outcome(leader(term=3, log=[1, 2]), REQUEST)
    assert outcome is not None
    assert (*log_of(1, 2), Entry(3, Value("v9"))) == outcome.local.durable.log
    assert outcome.sends == ()
    assert commit_index_of(outcome.local) == 0


@pytest.mark.parametrize(
    "server", [follower(), candidate(), crashed()], ids=["follower", "candidate", "down"]
)
def test_only_a_leader_accepts_requests(server: Server) -> None:
    assert event_outcome(server, REQUEST) is None


# Sending AppendEntries


@pytest.mark.parametrize(
    ("next_index", "expected"),
    [
        (1, append(1, term=4)),
        (2, append(1, term=4, after_index=1, after_term=1)),
        (3, append(4, term=4, after_index=2, after_term=1)),
        (4, append(term=4, after_index=3, after_term=4)),
    ],
    ids=str,
)
def test_append_entries(next_index: int, expected: AppendEntries) -> None:
    """If last log index >= nextIndex, send the entries starting at nextIndex (Figure 2, leaders).

    Otherwise send a heartbeat. Both carry the index and term of the preceding entry.
    """
    server = leader(term=4, log=[1, 1, 4], progress={N2: (next_index, 0)})
    (message,) = sent(server, SendAppendEntries(N2))
    assert (N1, N2, expected) == (message.source, message.destination, message.payload)
    assert server == after(server, SendAppendEntries(N2))


@pytest.mark.parametrize(("batch", "terms"), [(1, [1]), (2, [1, 1]), (3, [1, 1, 4]), (9, [1, 1, 4])])
def test_entries_are_limited_by_the_batch_size(batch: int, terms: list[int]) -> None:
    server = leader(term=4, log=[1, 1, 4], progress={N2: (1, 0)})
    (message,) = sent(server, SendAppendEntries(N2), Raft(THREE, batch))
    assert append(*terms, term=4) == message.payload


def test_each_follower_has_its_own_next_index() -> None:
    """The leader maintains a nextIndex for each follower (§5.3)."""
    server = leader(log=[1, 1], progress={N2: (2, 0), N3: (1, 0)})
    payloads = [sent(server, SendAppendEntries(peer))[0].payload for peer in (N2, N3)]
    assert [append(1, after_index=1, after_term=1), append(1)] == payloads


@pytest.mark.parametrize(
    "server", [follower(), candidate(), crashed()], ids=["follower", "candidate", "down"]
)
def test_only_a_leader_sends_entries(server: Server) -> None:
    assert event_outcome(server, SendAppendEntries(N2)) is None


def test_leader_does_not_send_to_itself() -> None:
    assert event_outcome(leader(), SendAppendEntries(N1)) is None


# Handling AppendEntries


def test_rejects_a_stale_leader() -> None:
    """Reply false if term < currentTerm (AppendEntries 1). The reply carries the newer term."""
    server = follower(term=3, voted_for=N3, log=[1], commit=1)
    stale = append(2, term=2, after_index=1, after_term=1, commit=2)
    assert AppendEntriesResponse(3, success=False) == reply_to(server, stale)
    assert server == after_receiving(server, stale)


@pytest.mark.parametrize(
    ("log", "index", "term"),
    [((), 1, 1), ((1,), 2, 1), ((1,), 1, 2), ((1, 2), 2, 1), ((1, 1, 2), 3, 3)],
    ids=str,
)
def test_rejects_a_log_mismatch(log: tuple[int, ...], index: int, term: int) -> None:
    """Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm
    (AppendEntries 2). Nothing is appended, deleted or committed.
    """
    server, mismatched = (
        follower(term=3, log=log),
        append(3, term=3, after_index=index, after_term=term, commit=9),
    )
    assert AppendEntriesResponse(3, success=False) == reply_to(server, mismatched)
    assert server == after_receiving(server, mismatched)


@pytest.mark.parametrize(
    ("log", "message", "expected"),
    [
        ((1,), append(3, term=3), (3,)),
        ((1, 1, 1), append(3, term=3), (3,)),
        ((1, 2, 2, 2), append(3, term=3, after_index=1, after_term=1), (1, 3)),
        ((1, 2, 2), append(2, 3, term=3, after_index=1, after_term=1), (1, 2, 3)),
        ((1, 1, 2), append(1, 3, 3, term=3, after_index=1, after_term=1), (1, 1, 3, 3)),
    ],
    ids=str,
)
def test_conflicting_entries_are_deleted(
    log: tuple[int, ...], message: AppendEntries, expected: tuple[int, ...]
) -> None:
    """If an existing entry conflicts with a new one (same index but different terms), delete the existing
    entry and all that follow it (AppendEntries 3).
    """
    server = after_receiving(follower(term=3, log=log), message)
    assert log_of(*expected) == server.durable.log


@pytest.mark.parametrize(
    ("log", "message", "expected"),
    [
        ((), append(1), (1,)),
        ((1,), append(1, after_index=1, after_term=1), (1, 1)),
        ((1,), append(1, 1, 1), (1, 1, 1)),
        ((1, 1), append(1), (1, 1)),
        ((1, 1, 1), append(1, after_index=1, after_term=1), (1, 1, 1)),
        ((1, 1), append(), (1, 1)),
        ((1, 1), append(after_index=1, after_term=1), (1, 1)),
    ],
    ids=str,
)
def test_new_entries_are_appended(
    log: tuple[int, ...], message: AppendEntries, expected: tuple[int, ...]
) -> None:
    """Append any new entries not already in the log (AppendEntries 4).

    Entries that do not conflict are preserved, so a delayed message never truncates the log.
    """
    server = after_receiving(follower(log=log), message)
    assert log_of(*expected) == server.durable.log


@pytest.mark.parametrize(
    ("log", "message", "match_index"),
    [
        ((), append(), 0),
        ((), append(1), 1),
        ((1, 1, 1), append(1), 1),
        ((1, 1, 1), append(after_index=2, after_term=1), 2),
        ((1,), append(1, 1, after_index=1, after_term=1), 3),
    ],
    ids=str,
)
def test_acknowledges_only_the_verified_prefix(
    log: tuple[int, ...], message: AppendEntries, match_index: int
) -> None:
    """The rest of the follower's log may come from another leader."""
    assert AppendEntriesResponse(1, success=True, match_index=match_index) == reply_to(
        follower(log=log), message
    )


def test_newer_term_and_entries_are_adopted_in_one_step() -> None:
    server = after_receiving(follower(term=1, voted_for=N3, log=[1]), append(2, term=2))
    assert follower(term=2, log=[2]) == server


def test_duplicate_message_changes_nothing() -> None:
    """Raft RPCs are idempotent, so this causes no harm (§5.5)."""
    message = append(1, 1, commit=1)
    server = after_receiving(follower(), message)
    assert server == after_receiving(server, message)
    assert reply_to(follower(), message) == reply_to(server, message)


# Handling responses


def test_acknowledgement() -> None:
    """If successful: update nextIndex and matchIndex for follower (Figure 2, leaders)."""
    server = after_receiving(
        leader(term=2, log=[1, 1, 2]), AppendEntriesResponse(2, success=True, match_index=2)
    )
    assert progress_of(server, N2) == (3, 2)
    assert progress_of(server, N3) == (4, 0)


@pytest.mark.parametrize(
    ("before", "expected"),
    [((3, 0), (2, 0)), ((2, 0), (1, 0)), ((1, 0), (1, 0)), ((3, 2), (3, 2)), ((4, 2), (3, 2))],
)
def test_rejection_decrements_next_index(before: tuple[int, int], expected: tuple[int, int]) -> None:
    """After a rejection, the leader decrements nextIndex (§5.3), but keeps it above matchIndex."""
    server = leader(term=1, log=[1, 1, 1], progress={N2: before})
    assert expected == progress_of(after_receiving(server, REJECTED), N2)


def test_late_acknowledgement_does_not_lower_match_index() -> None:
    """A follower's matchIndex increases monotonically (Figure 2)."""
    server = leader(log=[1, 1], commit=2, progress={N2: (3, 2)})
    assert (
        server.volatile
        == after_receiving(server, AppendEntriesResponse(1, success=True, match_index=1)).volatile
    )


def test_late_rejection_does_not_change_progress() -> None:
    server = leader(log=[1, 1], commit=2, progress={N2: (3, 2)})
    assert server.volatile == after_receiving(server, REJECTED).volatile


@pytest.mark.parametrize("response", [OK, REJECTED], ids=str)
@pytest.mark.parametrize(
    "server", [leader(term=2, log=[1, 2]), candidate(term=2), follower(term=2)], ids=role_of
)
def test_response_from_an_older_term_is_ignored(server: Server, response: AppendEntriesResponse) -> None:
    """The follower's log may have changed since it responded."""
    assert server == after_receiving(server, response)


@pytest.mark.parametrize("response", [OK, REJECTED], ids=str)
@pytest.mark.parametrize("server", [candidate(log=[1]), follower(log=[1])], ids=role_of)
def test_non_leader_ignores_responses(server: Server, response: AppendEntriesResponse) -> None:
    assert server == after_receiving(server, response)


# Figure 7


TERM_8_LEADER_LOG = (1, 1, 1, 4, 4, 5, 5, 6, 6, 6)


@pytest.mark.parametrize("batch", [1, 4])
@pytest.mark.parametrize(
    "log",
    [
        pytest.param((1, 1, 1, 4, 4, 5, 5, 6, 6), id="a"),
        pytest.param((1, 1, 1, 4), id="b"),
        pytest.param((1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6), id="c"),
        pytest.param((1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7), id="d"),
        pytest.param((1, 1, 1, 4, 4, 4, 4), id="e"),
        pytest.param((1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3), id="f"),
    ],
)
def test_figure_7(log: tuple[int, ...], batch: int) -> None:
    """Each of the follower logs (a-f) of Figure 7 converges to the leader's once it appends an entry."""
    rules = Raft(THREE, batch)
    new_leader = after(leader(term=8, log=TERM_8_LEADER_LOG), REQUEST, rules)
    server = follower(N2, term=7, log=log)
    exchanges = 0
    while progress_of(new_leader, N2) != (12, 11):
        (message,) = sent(new_leader, SendAppendEntries(N2), rules)
        assert isinstance(message.payload, AppendEntries)
        response = reply_to(server, message.payload, N1, rules)
        server = after_receiving(server, message.payload, N1, rules)
        new_leader = after_receiving(new_leader, response, N2, rules)
        exchanges += 1
        assert exchanges < 20, "every exchange must move nextIndex"
    assert new_leader.durable.log == server.durable.log
    assert commit_index_of(new_leader) == 11


# Multi-server runs


@each_size
def test_entry_is_replicated_and_committed_in_a_group_of_any_size(size: int) -> None:
    group = make_server_ids(size)
    system = raft_group(RaftBounds(servers=size, terms=1))
    steps = ["n1 times out"]
    for peer in group[1:]:
        steps += [
            f"{peer} receives RequestVote(",
            f"n1 receives RequestVoteResponse(term 1, granted) from {peer}",
        ]
    steps += ["a client asks n1 to store v1"]
    for _ in ("the entry", "the commit index"):
        for peer in group[1:]:
            steps += [f"n1 sends AppendEntries to {peer}", f"{peer} receives AppendEntries("]
            steps += [f"n1 receives AppendEntriesResponse(term 1, success up to index 1) from {peer}"]
    state = play(system, *steps)
    for name in group:
        server = server_in(state, name)
        assert (Entry(1, Value("v1")),) == server.durable.log
        assert commit_index_of(server) == 1
    assert state.messages == ()


def test_uncommitted_entry_can_be_overwritten() -> None:
    """The leader handles inconsistencies by forcing the followers' logs to duplicate its own (§5.3)."""
    system = raft_group(RaftBounds(terms=2, requests=2))
    elected = ["n2 receives RequestVote(", "n1 receives RequestVoteResponse(term 1, granted)"]
    state = play(system, "n1 times out", *elected, "a client asks n1 to store v1")
    later = ["n3 receives RequestVote(term 2", "n2 receives RequestVoteResponse(term 2, granted)"]
    state = play(system, "n2 times out", *later, state=state)
    state = play(system, "a client asks n2 to store v2", "n2 sends AppendEntries to n1", state=state)
    assert [Value("v1")] == [entry.value for entry in server_in(state, N1).durable.log]
    state = play(system, "n1 receives AppendEntries(", state=state)
    assert [Value("v2")] == [entry.value for entry in server_in(state, N1).durable.log]
