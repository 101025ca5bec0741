"""Dispatch a Raft server's events and messages to their handlers, and handle crashes and restarts."""

from collections.abc import Callable
from typing import Any

from seatrial.core.process import Event, Outcome, Receive, replace
from seatrial.model.raft._misconfiguration import (
    as_misconfigured,
    begin_misconfiguration,
    end_misconfiguration,
)
from seatrial.model.raft._observing import Handler, observed
from seatrial.model.raft.elections import (
    adopt_newer_term,
    on_election_timeout,
    on_leader_timeout,
    on_pre_vote_response,
    on_quorum_timeout,
    on_request_pre_vote,
    on_request_vote,
    on_request_vote_response,
)
from seatrial.model.raft.events import (
    ApplyEntry,
    ChangeRequest,
    ClientRequest,
    CompleteWrite,
    Crash,
    DoesNotLead,
    ElectionTimeout,
    IsDown,
    LeaderTimeout,
    LeaveJoint,
    QuorumTimeout,
    Restart,
    SendAppendEntries,
    SendHeartbeat,
    SharedTimeout,
)
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Payload,
    PreVoteResponse,
    Rejection,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.replication import (
    on_append_entries,
    on_append_entries_response,
    on_apply_entry,
    on_change_request,
    on_client_request,
    on_complete_write,
    on_leave_joint,
    on_send_append_entries,
    on_send_heartbeat,
    record_committed,
)
from seatrial.model.raft.rules import Raft, Rules
from seatrial.model.raft.state import Server, ServerId


def react(rules: Raft, server: Server, event: Event) -> Outcome | None:
    """Handle an event under the server's current configuration. Return None if the event is disabled."""
    return observed(_dispatch, rules, server, event)


def _dispatch(rules: Raft, server: Server, event: Event) -> Outcome | None:
    outcome = HANDLERS[type(event)](active_rules(rules, server), server, event)
    return outcome and end_misconfiguration(rules, outcome)


def active_rules(rules: Rules, server: Server) -> Rules:
    """Return the rules under a server's current configuration."""
    commit_index = 0 if server.volatile is None else server.volatile.commit_index
    return as_misconfigured(rules.with_active_configuration(server.durable.log, commit_index), server)


def on_crash(rules: Raft, server: Server, event: Crash) -> Outcome | None:
    if server.volatile is None:
        return None
    saved = rules.persisted_commit_index(server.volatile.commit_index)
    durable = replace(server.durable, commit_index_=saved)
    return Outcome(replace(server, durable=rules.persisted_state(durable), volatile=None))


def on_restart(rules: Raft, server: Server, event: Restart) -> Outcome | None:
    if server.volatile is not None:
        return None
    durable, volatile = server.durable, rules.after_restart()
    if volatile.commit_index:  # a changed rule may commit these, which a leader might overwrite unnoticed
        server = record_committed(replace(server, volatile=volatile))
    if durable.commit_index_:
        volatile = replace(volatile, commit_index=durable.commit_index_)
        durable = replace(durable, commit_index_=0)
    volatile = begin_misconfiguration(rules, durable.log, volatile)
    return Outcome(replace(server, durable=durable, volatile=volatile))


def on_receive(rules: Raft, server: Server, event: Receive) -> Outcome | None:
    if server.volatile is None:
        return None
    payload: Payload = event.message.payload  # type: ignore[assignment]  # always a Raft RPC
    volatile, current_term = server.volatile, server.durable.current_term
    if rules.ignores(payload, volatile.role, volatile.leader, current_term):
        return Outcome(server)
    server = adopt_newer_term(rules, server, rules.message_term(payload))
    sender = ServerId(event.message.source)
    return RECEIVERS[type(payload)](rules, server, sender, payload)


def on_shared_timeout(rules: Raft, server: Server, event: SharedTimeout) -> Outcome | None:
    return (
        Outcome(server) if server.volatile is None else on_election_timeout(rules, server, ElectionTimeout())
    )


# Guards on another server's timeout. They can disable the step, but never change state.


def on_does_not_lead(rules: Raft, server: Server, event: DoesNotLead) -> Outcome | None:
    return None if server.leads() else Outcome(server)


def on_is_down(rules: Raft, server: Server, event: IsDown) -> Outcome | None:
    return Outcome(server) if server.volatile is None else None


Receiver = Callable[[Any, Server, ServerId, Any], Outcome]

HANDLERS: dict[type[Event], Handler] = {
    ElectionTimeout: on_election_timeout,
    ClientRequest: on_client_request,
    ChangeRequest: on_change_request,
    LeaveJoint: on_leave_joint,
    SendAppendEntries: on_send_append_entries,
    SendHeartbeat: on_send_heartbeat,
    LeaderTimeout: on_leader_timeout,
    QuorumTimeout: on_quorum_timeout,
    SharedTimeout: on_shared_timeout,
    DoesNotLead: on_does_not_lead,
    IsDown: on_is_down,
    Receive: on_receive,
    CompleteWrite: on_complete_write,
    ApplyEntry: on_apply_entry,
    Crash: on_crash,
    Restart: on_restart,
}

RECEIVERS: dict[type[Payload], Receiver] = {
    RequestVote: on_request_vote,
    RequestVoteResponse: on_request_vote_response,
    AppendEntries: on_append_entries,
    AppendEntriesResponse: on_append_entries_response,
    RequestPreVote: on_request_pre_vote,
    PreVoteResponse: on_pre_vote_response,
    Rejection: on_append_entries_response,
}
