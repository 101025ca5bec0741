"""The actions of the TLA+ specification that are not triggered by a message.

Each function returns None if the action's guard is false.
"""

from collections.abc import Callable
from typing import Any

from seatrial.core.process import Event, Message, Outcome, replace
from seatrial.model.ongaro.events import (
    AdvanceCommitIndex,
    BecomeLeader,
    ClientRequest,
    ElectionTimeout,
    Restart,
    SendAppendEntries,
    SendRequestVote,
)
from seatrial.model.ongaro.state import Server, Volatile, initial_progress, initial_volatile, last_term
from seatrial.model.raft.messages import AppendEntries, RequestVote
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.state import Durable, Entry, Role, ServerId, last_index, term_at


def restart(server: Server, event: Restart) -> Outcome | None:
    return Outcome(replace(server, volatile=initial_volatile(server.volatile.servers())))


def time_out(server: Server, event: ElectionTimeout) -> Outcome | None:
    if server.leads():
        return None
    durable = Durable(current_term=server.durable.current_term + 1, log=server.durable.log)
    no_votes: frozenset[ServerId] = frozenset()
    volatile = replace(server.volatile, role=Role.CANDIDATE, votes_responded=no_votes, votes_granted=no_votes)
    return Outcome(replace(server, durable=durable, volatile=volatile))


def send_request_vote(server: Server, event: SendRequestVote) -> Outcome | None:
    durable, volatile = server.durable, server.volatile
    if volatile.role is not Role.CANDIDATE or event.peer in volatile.votes_responded:
        return None
    request = RequestVote(durable.current_term, last_index(durable.log), last_term(durable.log))
    return Outcome(server, (Message(server.id, event.peer, request),))


def send_append_entries(server: Server, event: SendAppendEntries) -> Outcome | None:
    if event.peer == server.id or not server.leads():
        return None
    log = server.durable.log
    next_index = server.volatile.progress_of(event.peer).next_index
    prev_log_term = term_at(log, next_index - 1)
    assert prev_log_term is not None, "a leader's next index is at most one past the end of its log"
    last_entry = min(last_index(log), next_index)
    append = AppendEntries(
        term=server.durable.current_term,
        prev_log_index=next_index - 1,
        prev_log_term=prev_log_term,
        entries=log[next_index - 1 : last_entry],
        leader_commit=min(server.volatile.commit_index, last_entry),
    )
    return Outcome(server, (Message(server.id, event.peer, append),))


def become_leader(server: Server, event: BecomeLeader) -> Outcome | None:
    volatile = server.volatile
    if volatile.role is not Role.CANDIDATE or not _has_quorum(volatile, len(volatile.votes_granted)):
        return None
    progress = initial_progress(volatile.servers(), last_index(server.durable.log) + 1)
    return Outcome(replace(server, volatile=replace(volatile, role=Role.LEADER, progress=progress)))


def client_request(server: Server, event: ClientRequest) -> Outcome | None:
    if not server.leads():
        return None
    entry = Entry(server.durable.current_term, event.value)
    return Outcome(replace(server, durable=replace(server.durable, log=(*server.durable.log, entry))))


def advance_commit_index(server: Server, event: AdvanceCommitIndex) -> Outcome | None:
    durable, volatile = server.durable, server.volatile
    if not server.leads():
        return None
    indexes = range(1, last_index(durable.log) + 1)
    agreed = max(
        (index for index in indexes if _has_quorum(volatile, _count_replicas(server, index))), default=0
    )
    # Index 0 has term 0, and terms start at 1, so this also covers the case of no agreed entry.
    if term_at(durable.log, agreed) != durable.current_term:
        return Outcome(server)
    return Outcome(replace(server, volatile=replace(volatile, commit_index=agreed)))


def _has_quorum(volatile: Volatile, count: int) -> bool:
    return is_quorum(count, len(volatile.servers()))


def _count_replicas(server: Server, index: int) -> int:
    """Count the servers whose logs match up to `index`, including the leader."""
    matching = {progress.peer for progress in server.volatile.progress if progress.match_index >= index}
    return len(matching | {server.id})


TRANSITIONS: dict[type[Event], Callable[[Server, Any], Outcome | None]] = {
    Restart: restart,
    ElectionTimeout: time_out,
    SendRequestVote: send_request_vote,
    SendAppendEntries: send_append_entries,
    BecomeLeader: become_leader,
    ClientRequest: client_request,
    AdvanceCommitIndex: advance_commit_index,
}
