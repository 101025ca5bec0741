"""The message handlers of the TLA+ specification.

A handler returns None if its guard is false or a different branch applies.
"""

from collections.abc import Callable
from typing import Any

from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.model.ongaro.events import (
    AppendEntry,
    Drop,
    DropStaleResponse,
    Duplicate,
    RemoveConflict,
    ReturnToFollower,
    UpdateTerm,
)
from seatrial.model.ongaro.state import Server, last_term
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Payload,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import Durable, Log, Progress, Role, ServerId, last_index, term_at

# Branches that leave the message in flight


def update_term(server: Server, event: UpdateTerm) -> Outcome | None:
    if event.term <= server.durable.current_term:
        return None
    durable = Durable(current_term=event.term, log=server.durable.log)
    return Outcome(replace(server, durable=durable, volatile=replace(server.volatile, role=Role.FOLLOWER)))


def return_to_follower(server: Server, event: ReturnToFollower) -> Outcome | None:
    if server.volatile.role is not Role.CANDIDATE or event.term != server.durable.current_term:
        return None
    return Outcome(replace(server, volatile=replace(server.volatile, role=Role.FOLLOWER)))


def remove_conflict(server: Server, event: RemoveConflict) -> Outcome | None:
    append: AppendEntries = event.message.payload  # type: ignore[assignment]  # the action filters by type
    if not _accepts(server, append) or not append.entries:
        return None
    if term_at(server.durable.log, append.prev_log_index + 1) in {None, append.entries[0].term}:
        return None
    return _with_log(server, server.durable.log[:-1])


def append_entry(server: Server, event: AppendEntry) -> Outcome | None:
    append: AppendEntries = event.message.payload  # type: ignore[assignment]  # the action filters by type
    if not _accepts(server, append) or not append.entries:
        return None
    if last_index(server.durable.log) != append.prev_log_index:
        return None
    return _with_log(server, (*server.durable.log, append.entries[0]))


# Branches that consume the message


def receive(server: Server, event: Receive) -> Outcome | None:
    payload: Payload = event.message.payload  # type: ignore[assignment]  # always a Raft RPC
    if payload.term > server.durable.current_term:
        return None
    return RECEIVERS[type(payload)](server, ServerId(event.message.source), payload)


def answer_request_vote(server: Server, candidate: ServerId, request: RequestVote) -> Outcome | None:
    durable = server.durable
    own_log = (last_term(durable.log), last_index(durable.log))
    granted = (
        request.term == durable.current_term
        and (request.last_log_term, request.last_log_index) >= own_log
        and durable.voted_for in {None, candidate}
    )
    response = RequestVoteResponse(durable.current_term, granted)
    if granted:
        server = replace(server, durable=replace(durable, voted_for=candidate))
    return Outcome(server, (Message(server.id, candidate, response),))


def count_vote(server: Server, voter: ServerId, response: RequestVoteResponse) -> Outcome | None:
    volatile = server.volatile
    if response.term != server.durable.current_term:
        return None
    granted = volatile.votes_granted | {voter} if response.vote_granted else volatile.votes_granted
    volatile = replace(volatile, votes_responded=volatile.votes_responded | {voter}, votes_granted=granted)
    return Outcome(replace(server, volatile=volatile))


def answer_append_entries(server: Server, leader: ServerId, append: AppendEntries) -> Outcome | None:
    durable, volatile = server.durable, server.volatile
    if append.term < durable.current_term:
        return _reject(server, leader)
    if volatile.role is not Role.FOLLOWER:
        return None
    if not _log_matches(durable.log, append):
        return _reject(server, leader)
    if append.entries and term_at(durable.log, append.prev_log_index + 1) != append.entries[0].term:
        return None
    match_index = append.prev_log_index + len(append.entries)
    response = AppendEntriesResponse(durable.current_term, success=True, match_index=match_index)
    volatile = replace(volatile, commit_index=append.leader_commit)
    return Outcome(replace(server, volatile=volatile), (Message(server.id, leader, response),))


def count_append(server: Server, follower: ServerId, response: AppendEntriesResponse) -> Outcome | None:
    volatile = server.volatile
    if response.term != server.durable.current_term:
        return None
    before = volatile.progress_of(follower)
    if response.success:
        after = Progress(follower, response.match_index + 1, response.match_index)
    else:
        after = Progress(follower, max(before.next_index - 1, 1), before.match_index)
    volatile = replace(volatile, progress=volatile.progress - {before} | {after})
    return Outcome(replace(server, volatile=volatile))


def drop_stale_response(server: Server, event: DropStaleResponse) -> Outcome | None:
    return Outcome(server) if event.term < server.durable.current_term else None


# Network faults


def duplicate(server: Server, event: Duplicate) -> Outcome | None:
    return Outcome(server, (event.message,))


def drop(server: Server, event: Drop) -> Outcome | None:
    return Outcome(server)


def _with_log(server: Server, log: Log) -> Outcome:
    return Outcome(replace(server, durable=replace(server.durable, log=log)))


def _log_matches(log: Log, append: AppendEntries) -> bool:
    return term_at(log, append.prev_log_index) == append.prev_log_term


def _accepts(server: Server, append: AppendEntries) -> bool:
    """Return whether the specification's ``accept request`` branch applies."""
    return (
        append.term == server.durable.current_term
        and server.volatile.role is Role.FOLLOWER
        and _log_matches(server.durable.log, append)
    )


def _reject(server: Server, leader: ServerId) -> Outcome:
    response = AppendEntriesResponse(server.durable.current_term, success=False)
    return Outcome(server, (Message(server.id, leader, response),))


HANDLERS: dict[type[Event], Callable[[Server, Any], Outcome | None]] = {
    Receive: receive,
    UpdateTerm: update_term,
    ReturnToFollower: return_to_follower,
    RemoveConflict: remove_conflict,
    AppendEntry: append_entry,
    DropStaleResponse: drop_stale_response,
    Duplicate: duplicate,
    Drop: drop,
}

RECEIVERS: dict[type[Payload], Callable[[Server, ServerId, Any], Outcome | None]] = {
    RequestVote: answer_request_vote,
    RequestVoteResponse: count_vote,
    AppendEntries: answer_append_entries,
    AppendEntriesResponse: count_append,
}
