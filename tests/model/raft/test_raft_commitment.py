"""The commitment rules of Figure 2 (§5.3, §5.4.2): when a leader commits, and how followers learn of it."""

import pytest
from raft_helpers import (
    N1,
    N2,
    N3,
    after,
    after_receiving,
    append,
    commit_index_of,
    entry,
    follower,
    leader,
    make_server_ids,
    sent,
)

from seatrial.model.raft.events import ClientRequest, SendAppendEntries
from seatrial.model.raft.messages import AppendEntries, AppendEntriesResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Value

OK = AppendEntriesResponse(1, success=True, match_index=1)
REQUEST = ClientRequest(Value("v9"))

each_size = pytest.mark.parametrize("size", range(1, 8))


# Leaders


@each_size
def test_committed_on_a_majority(size: int) -> None:
    """An entry is committed exactly when the leader that created it has stored it on a majority (§5.3)."""
    group = make_server_ids(size)
    rules = Raft(group)
    server = after(leader(group=group), REQUEST, rules)
    holders = 1
    for peer in group[1:]:
        assert (1 if 2 * holders > size else 0) == commit_index_of(server)
        server = after_receiving(server, OK, peer, rules)
        holders += 1
    assert commit_index_of(server) == 1


def test_duplicate_acknowledgement_counts_once() -> None:
    group = make_server_ids(5)
    server = leader(log=[1], group=group)
    for _ in range(3):
        server = after_receiving(server, OK, N2, Raft(group))
    assert commit_index_of(server) == 0


@pytest.mark.parametrize(
    ("acknowledged", "expected"), [((1, 0), 1), ((2, 1), 2), ((3, 1), 3), ((1, 3), 3), ((0, 0), 0)]
)
def test_commits_the_largest_index_on_a_majority(acknowledged: tuple[int, int], expected: int) -> None:
    """If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term ==
    currentTerm: set commitIndex = N (Figure 2, leaders).
    """
    server = leader(log=[1, 1, 1])
    for peer, match_index in zip((N2, N3), acknowledged, strict=True):
        server = after_receiving(
            server, AppendEntriesResponse(1, success=True, match_index=match_index), peer
        )
    assert expected == commit_index_of(server)


def test_commit_includes_all_preceding_entries() -> None:
    """Committing an entry also commits all preceding entries, including those of previous leaders (§5.3).

    The history records each entry with the term in which it was committed.
    """
    server = after_receiving(
        leader(term=4, log=[1, 2, 4]), AppendEntriesResponse(4, success=True, match_index=3)
    )
    assert commit_index_of(server) == 3
    assert [(record.index, record.entry.term, record.term) for record in server.history.committed] == [
        (1, 1, 4),
        (2, 2, 4),
        (3, 4, 4),
    ]


def test_figure_8() -> None:
    """Raft never commits log entries from previous terms by counting replicas. Only log entries from the
    leader's current term are committed by counting replicas (§5.4.2): Figure 8, (c) and (e).
    """
    group = make_server_ids(5)
    rules = Raft(group)
    s1 = leader(term=4, log=[1, 2], commit=1, group=group)
    for peer in (N2, N3):
        s1 = after_receiving(s1, AppendEntriesResponse(4, success=True, match_index=2), peer, rules)
    assert commit_index_of(s1) == 1  # (c): the entry of term 2 is on a majority, and not committed
    s1 = after(s1, REQUEST, rules)
    for peer in (N2, N3):
        s1 = after_receiving(s1, AppendEntriesResponse(4, success=True, match_index=3), peer, rules)
    assert commit_index_of(s1) == 3  # (e): committing an entry of term 4 commits all earlier ones


def test_leader_commit_index_never_decreases() -> None:
    server = leader(term=4, log=[1, 2], commit=2)
    assert commit_index_of(after(server, REQUEST)) == 2
    assert (
        commit_index_of(after_receiving(server, AppendEntriesResponse(4, success=True, match_index=1))) == 2
    )


def test_single_server_commits_immediately() -> None:
    server = after(leader(term=2, log=[1], group=(N1,)), REQUEST, Raft((N1,)))
    assert commit_index_of(server) == 2
    assert [record.index for record in server.history.committed] == [1, 2]


def test_leader_of_two_does_not_commit_alone() -> None:
    server = after(leader(group=(N1, N2)), REQUEST, Raft((N1, N2)))
    assert commit_index_of(server) == 0


# Followers


def test_append_entries_carries_the_commit_index() -> None:
    """The leader keeps track of the highest index it knows to be committed, and it includes that index in
    future AppendEntries RPCs so that the other servers eventually find out (§5.3).
    """
    server = after_receiving(leader(log=[1]), OK)
    (message,) = sent(server, SendAppendEntries(N3))
    assert append(after_index=1, after_term=1, commit=1) == message.payload


@pytest.mark.parametrize(
    ("commit", "message", "expected"),
    [
        (0, append(after_index=2, after_term=1, commit=1), 1),
        (0, append(after_index=2, after_term=1, commit=2), 2),
        (0, append(after_index=2, after_term=1, commit=9), 2),
        (0, append(after_index=1, after_term=1, commit=3), 1),
        (0, append(1, commit=3), 1),
        (0, append(1, after_index=2, after_term=1, commit=3), 3),
        (0, append(1, 1, after_index=1, after_term=1, commit=9), 3),
        (2, append(after_index=3, after_term=1, commit=1), 2),
        (2, append(after_index=1, after_term=1, commit=3), 2),
    ],
    ids=str,
)
def test_follower_commit_index(commit: int, message: AppendEntries, expected: int) -> None:
    """If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).

    See AppendEntries 5 in Figure 2. Entries after those in the message may come from another leader.
    """
    assert expected == commit_index_of(after_receiving(follower(log=[1, 1, 1], commit=commit), message))


def test_follower_applies_each_committed_entry_once() -> None:
    """Once a follower learns that a log entry is committed, it applies the entry, in log order (§5.3)."""
    server = after_receiving(follower(log=[1, 1]), append(after_index=2, after_term=1, commit=2))
    assert [(1, entry(1, 1), 1), (2, entry(1, 2), 1)] == [
        (record.index, record.entry, record.term) for record in server.history.committed
    ]
    assert server == after_receiving(server, append(after_index=2, after_term=1, commit=2))
