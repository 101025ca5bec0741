"""Dispatch the events of a server with a state machine. Those of plain Raft go to its own handlers."""

from collections.abc import Callable
from typing import Any

from seatrial.core.process import Event, Outcome, Receive, replace
from seatrial.model.raft import handlers
from seatrial.model.raft._observing import observed
from seatrial.model.raft.elections import adopt_newer_term
from seatrial.model.raft.events import ElectionTimeout, SendAppendEntries
from seatrial.model.raft.messages import RequestVote
from seatrial.model.raft.service import commands, leases, reads
from seatrial.model.raft.service.events import (
    Confirm,
    LeaseExpires,
    LeaseHasExpired,
    PromiseExpires,
    Reply,
    StartLease,
    Submit,
)
from seatrial.model.raft.service.messages import (
    Heartbeat,
    HeartbeatResponse,
    LeaseGrant,
    LeaseRequest,
    ReadIndexRequest,
    ReadIndexResponse,
)
from seatrial.model.raft.service.state import Machine, Replica
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex


def react(rules: Sessions, server: Replica, event: Event) -> Outcome | None:
    """Handle an event in a cluster that has only this extension, and sends no empty AppendEntries."""
    if isinstance(event, SendAppendEntries):
        progress = server.progress_of(event.peer)
        if progress is None or progress.next_index > len(server.durable.log):
            return None
    return observed(_step, rules, server, event)


def _step(rules: Sessions, server: Replica, event: Event) -> Outcome | None:
    return after_step(rules, dispatch(rules, server, event))


def dispatch(rules: Sessions, server: Replica, event: Event) -> Outcome | None:
    """Handle an event, and release the reads that it has confirmed."""
    handler = HANDLERS.get(type(event), handlers.react)
    outcome = handler(handlers.active_rules(rules, server), server, event)
    if outcome is None or not isinstance(rules, ReadIndex) or not outcome.local.leads():
        return outcome
    released = reads.advance_reads(handlers.active_rules(rules, outcome.local), outcome.local)
    return Outcome(released.local, outcome.sends + released.sends, outcome.passes)


def after_step(rules: Sessions, outcome: Outcome | None) -> Outcome | None:
    """Apply the entries that a step has committed, and discard what a crash or a change of role loses."""
    if outcome is None:
        return None
    after: Replica = outcome.local
    if after.volatile is None:
        promise = after.promise if isinstance(rules, LeaseReads) and rules.promise_survives_crash() else None
        after = replace(
            after, machine=Machine(), proposals=frozenset(), confirmed=frozenset(), promise=promise
        )
    else:
        after = commands.apply_committed(rules, after)
    if not after.leads():
        after = replace(after, pending=(), rounds=0, leases=())
    return replace(outcome, local=after)


def on_submit(rules: Sessions, server: Replica, event: Submit) -> Outcome | None:
    if server.volatile is None:
        return None
    if rules.bypasses_log(event.command):
        return reads.on_read(server, event.command)
    return commands.propose(rules, server, event.command)


def on_reply(rules: Sessions, server: Replica, event: Reply) -> Outcome | None:
    if isinstance(rules, ReadIndex) and rules.bypasses_log(event.command):
        return reads.answer(rules, server, event.command)
    return commands.reply(server, event.command)


def on_confirm(rules: ReadIndex, server: Replica, event: Confirm) -> Outcome | None:
    if isinstance(rules, LeaseReads):
        return leases.request_lease(rules, server, event.peer)
    return reads.send_heartbeat(rules, server, event.peer)


def on_election_timeout(rules: Sessions, server: Replica, event: ElectionTimeout) -> Outcome | None:
    return None if _withholds_vote(rules, server) else handlers.react(rules, server, event)


def on_receive(rules: Sessions, server: Replica, event: Receive) -> Outcome | None:
    payload: Any = event.message.payload
    if server.volatile is None:
        return None
    if isinstance(payload, RequestVote) and _withholds_vote(rules, server):
        return Outcome(server)
    if type(payload) not in RECEIVERS:
        return handlers.react(rules, server, event)
    adopted = server
    if not isinstance(payload, ReadIndexRequest):
        volatile = server.volatile
        if rules.ignores(payload, volatile.role, volatile.leader, server.durable.current_term):
            return Outcome(server)
        adopted = adopt_newer_term(rules, server, rules.message_term(payload))  # type: ignore[assignment]  # it keeps the class
    return RECEIVERS[type(payload)](rules, adopted, ServerId(event.message.source), payload)


def _withholds_vote(rules: Sessions, server: Replica) -> bool:
    return isinstance(rules, LeaseReads) and rules.withholds_vote(has_promised=server.promise is not None)


HANDLERS: dict[type[Event], Callable[[Any, Replica, Any], Outcome | None]] = {
    Submit: on_submit,
    Reply: on_reply,
    Confirm: on_confirm,
    ElectionTimeout: on_election_timeout,
    Receive: on_receive,
    StartLease: leases.on_start_lease,
    LeaseExpires: leases.on_lease_expires,
    PromiseExpires: leases.on_promise_expires,
    LeaseHasExpired: leases.on_lease_has_expired,
}

RECEIVERS: dict[type, Callable[[Any, Replica, ServerId, Any], Outcome]] = {
    Heartbeat: reads.on_heartbeat,
    HeartbeatResponse: reads.on_heartbeat_response,
    ReadIndexRequest: reads.on_read_index_request,
    ReadIndexResponse: reads.on_read_index_response,
    LeaseRequest: leases.on_lease_request,
    LeaseGrant: leases.on_lease_grant,
}
