"""Behaviour in which Ongaro's specification differs from `seatrial.model.raft`."""

import pytest
from attrs import evolve

from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.core.system import GlobalState, System
from seatrial.model.ongaro.events import (
    AdvanceCommitIndex,
    AppendEntry,
    BecomeLeader,
    ElectionTimeout,
    RemoveConflict,
    Restart,
    SendAppendEntries,
    SendRequestVote,
    UpdateTerm,
)
from seatrial.model.ongaro.group import REACTIONS, OngaroBounds, ongaro_group
from seatrial.model.ongaro.state import Server, Volatile, initial_volatile
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import Durable, Entry, Progress, Role, ServerId, Value

N1, N2, N3 = THREE = tuple(ServerId(f"n{number}") for number in (1, 2, 3))
V1, V2 = Value("v1"), Value("v2")
E2, E3 = Entry(2, V1), Entry(3, V2)


def server(
    *log: Entry,
    term: int = 3,
    role: Role = Role.FOLLOWER,
    commit: int = 0,
    voted_for: ServerId | None = None,
    granted: tuple[ServerId, ...] = (),
    matching: int = 0,
) -> Server:
    """Return a state of n1. `granted` is also its set of responses, and `matching` is n2's match index."""
    votes = frozenset(granted)
    progress = frozenset({Progress(N1, 1), Progress(N2, matching + 1, matching), Progress(N3, 1)})
    volatile = Volatile(progress, role, commit, votes_responded=votes, votes_granted=votes)
    return Server(N1, Durable(term, voted_for, log), volatile)


def append(*entries: Entry, prev: Entry | None = None, term: int = 3, commit: int = 0) -> Message:
    """Return an AppendEntries from n2 to n1. `prev` is the preceding entry, at index 1, if any."""
    previous = (1, prev.term) if prev else (0, 0)
    return Message(N2, N1, AppendEntries(term, *previous, entries, commit))


def react(before: Server, event: Event) -> Outcome | None:
    return REACTIONS[type(event)](before, event)


def after(before: Server, event: Event) -> Server:
    outcome = react(before, event)
    assert outcome is not None
    return outcome.local


def sends(before: Server, event: Event) -> list[tuple[str, object]]:
    outcome = react(before, event)
    assert outcome is not None
    return [(message.destination, message.payload) for message in outcome.sends]


def messages_after_each_action(
    system: System, local: Server, message: Message
) -> dict[str, tuple[Message, ...]]:
    """Map each action kind that handles `message` at n1 to the messages in flight afterwards."""
    state = GlobalState((local, *system.initial_locals[1:]), (message,))
    return {
        action.kind: successor.messages
        for action, successor, _ in system.actions(state)
        if action.message is not None
    }


SYSTEM = ongaro_group(OngaroBounds(terms=4, entries=2, in_flight=2, copies=2))


def test_new_candidate_does_not_vote_for_itself() -> None:
    candidate = after(server(voted_for=N1, granted=(N1, N2)), ElectionTimeout())
    assert (candidate.durable.current_term, candidate.durable.voted_for) == (4, None)
    assert (candidate.volatile.role, candidate.volatile.votes_granted) == (Role.CANDIDATE, frozenset())


def test_candidate_requests_its_own_vote() -> None:
    """A candidate sends RequestVote to itself until it has a response, and handles it like any other."""
    candidate = server(E2, role=Role.CANDIDATE)
    request = RequestVote(3, last_log_index=1, last_log_term=2)
    assert sends(candidate, SendRequestVote(N1)) == [(N1, request)]
    assert sends(candidate, Receive(Message(N1, N1, request))) == [
        (N1, RequestVoteResponse(3, vote_granted=True))
    ]
    assert react(server(role=Role.CANDIDATE, granted=(N1,)), SendRequestVote(N1)) is None


def test_candidate_may_vote_for_another() -> None:
    """A candidate that has not yet voted for itself may vote for another in the same term."""
    request = Receive(Message(N2, N1, RequestVote(3, 0, 0)))
    voter = after(server(role=Role.CANDIDATE), request)
    assert (voter.volatile.role, voter.durable.voted_for) == (Role.CANDIDATE, N2)
    assert sends(voter, Receive(Message(N1, N1, RequestVote(3, 0, 0)))) == [
        (N1, RequestVoteResponse(3, vote_granted=False))
    ]


def test_becoming_leader_is_a_separate_step() -> None:
    response = Message(N2, N1, RequestVoteResponse(3, vote_granted=True))
    elected = after(server(E2, role=Role.CANDIDATE, granted=(N1,)), Receive(response))
    assert elected.volatile.role is Role.CANDIDATE
    leader = after(elected, BecomeLeader())
    assert leader.volatile.progress == {Progress(peer, 2) for peer in THREE}
    assert leader.volatile.votes_granted == {N1, N2}
    assert react(server(role=Role.CANDIDATE, granted=(N1,)), BecomeLeader()) is None


def test_term_update_leaves_the_message_in_flight() -> None:
    """A message with a newer term can only update the term, be duplicated or be dropped."""
    message = append(E3, term=4)
    assert messages_after_each_action(SYSTEM, server(), message) == {
        "update-term": (message,),
        "duplicate": (message, message),
        "drop": (),
    }


def test_step_down_keeps_votes_and_indexes() -> None:
    """A leader that adopts a newer term keeps the variables that only candidates and leaders read."""
    leader = server(role=Role.LEADER, voted_for=N1, granted=(N1, N2), matching=1)
    follower = after(leader, UpdateTerm(4))
    assert follower.volatile == evolve(leader.volatile, role=Role.FOLLOWER)
    assert follower.durable == Durable(4)


def test_restart_resets_votes_and_indexes() -> None:
    """A restart preserves the term, the vote and the log."""
    before = server(E2, role=Role.LEADER, voted_for=N1, granted=(N1, N2), matching=1, commit=1)
    assert after(before, Restart()) == evolve(before, volatile=initial_volatile(THREE))


@pytest.mark.parametrize(
    ("local", "message", "kind"),
    [
        (server(role=Role.CANDIDATE), append(E3), "return-to-follower"),
        (server(E2), append(E3), "remove-conflict"),
        (server(E2, E2), append(E3), "remove-conflict"),
        (server(), append(E3), "append-entry"),
        (server(E2), append(E3, prev=E2), "append-entry"),
        (server(E3), append(E3), "receive"),
        (server(E3), append(), "receive"),
        (server(), append(E3, prev=E2), "receive"),
        (server(term=4, role=Role.LEADER), append(E3), "receive"),
    ],
    ids=[
        "candidate",
        "conflict",
        "conflict before the end",
        "first entry",
        "next entry",
        "already appended",
        "heartbeat",
        "gap",
        "stale term",
    ],
)
def test_exactly_one_action_handles_append_entries(local: Server, message: Message, kind: str) -> None:
    """The message is consumed only when the server replies."""
    in_flight = messages_after_each_action(SYSTEM, local, message)
    assert set(in_flight) - {"duplicate", "drop"} == {kind}
    replies = [
        payload
        for payload in (pending.payload for pending in in_flight[kind])
        if not isinstance(payload, AppendEntries)
    ]
    assert (message in in_flight[kind]) == (kind != "receive")
    assert len(replies) == (kind == "receive")


def test_conflict_removes_one_entry() -> None:
    """If the logs conflict at index 1, the last entry is removed first, although it is at index 2."""
    assert after(server(E2, E2), RemoveConflict(append(E3))).durable.log == (E2,)


def test_appending_does_not_commit() -> None:
    """Appending an entry and adopting the message's commit index are separate steps."""
    message = append(E3, commit=1)
    longer = after(server(), AppendEntry(message))
    assert (longer.durable.log, longer.volatile.commit_index) == ((E3,), 0)
    assert after(longer, Receive(message)).volatile.commit_index == 1


def test_follower_commit_index_can_decrease() -> None:
    assert after(server(E3, commit=1), Receive(append(E3, commit=0))).volatile.commit_index == 0


def test_leader_commit_index_can_decrease() -> None:
    """A delayed response lowers the match index, and then the commit index."""
    leader = server(E3, E3, role=Role.LEADER, matching=2, commit=2)
    late = Receive(Message(N2, N1, AppendEntriesResponse(3, success=True, match_index=1)))
    behind = after(leader, late)
    assert behind.volatile.progress_of(N2) == Progress(N2, 2, 1)
    assert after(behind, AdvanceCommitIndex()).volatile.commit_index == 1


def test_entries_of_older_terms_are_not_committed() -> None:
    """Only entries of the leader's term are committed by counting replicas; older ones follow (§5.4.2)."""
    assert after(server(E2, role=Role.LEADER, matching=1), AdvanceCommitIndex()).volatile.commit_index == 0
    assert (
        after(server(E2, E3, role=Role.LEADER, matching=2), AdvanceCommitIndex()).volatile.commit_index == 2
    )


def test_sent_commit_index_is_capped_at_the_last_entry_sent() -> None:
    leader = server(E3, E3, role=Role.LEADER, commit=2)
    assert sends(leader, SendAppendEntries(N3)) == [(N3, AppendEntries(3, 0, 0, (E3,), 1))]


def test_follower_records_late_responses() -> None:
    """A follower records votes and acknowledgements of its term, although it never reads them."""
    vote = Receive(Message(N2, N1, RequestVoteResponse(3, vote_granted=True)))
    assert after(server(), vote).volatile.votes_granted == {N2}
    acknowledged = Receive(Message(N2, N1, AppendEntriesResponse(3, success=True, match_index=1)))
    assert after(server(), acknowledged).volatile.progress_of(N2).match_index == 1


def test_rejection_decrements_next_index_but_not_below_one() -> None:
    rejection = Receive(Message(N2, N1, AppendEntriesResponse(3, success=False)))
    decremented = after(server(E3, role=Role.LEADER, matching=1), rejection)
    assert decremented.volatile.progress_of(N2) == Progress(N2, 1, 1)
    assert after(decremented, rejection).volatile.progress_of(N2) == Progress(N2, 1, 1)
