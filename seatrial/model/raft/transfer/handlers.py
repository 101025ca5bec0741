"""Event handlers for leadership transfer. Other events go to the handlers of basic Raft."""

from typing import cast

from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.model.raft import handlers
from seatrial.model.raft._observing import Handler, observed
from seatrial.model.raft.elections import (
    adopt_newer_term,
    on_election_timeout,
    on_request_vote,
    start_election,
)
from seatrial.model.raft.events import ApplyEntry, ChangeRequest, ClientRequest, ElectionTimeout, LeaveJoint
from seatrial.model.raft.messages import Payload, RequestVote
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.service.events import Submit
from seatrial.model.raft.state import Server, ServerId
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.transfer.state import (
    SendTimeoutNow,
    TimeoutNow,
    TransferRequest,
    TransferServer,
    TransferTimeout,
    TransferVote,
)
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import applies_change


def react(rules: Transfer, server: TransferServer, event: Event) -> Outcome | None:
    """Handle an event in a cluster that has only this extension. Return None if the event is disabled."""
    return observed(_step, rules, server, event)


def _step(rules: Transfer, server: TransferServer, event: Event) -> Outcome | None:
    return after_step(dispatch(rules, server, event))


def after_step(outcome: Outcome | None) -> Outcome | None:
    """End the transfer of a server that no longer leads."""
    if outcome is None or outcome.local.leads():
        return outcome
    return replace(outcome, local=_end_transfer(outcome.local))


def dispatch(
    rules: Transfer, server: TransferServer, event: Event, inner: Handler = handlers.react
) -> Outcome | None:
    """Handle an event of a transfer, and pass any other to `inner`."""
    rules = handlers.active_rules(rules, server)
    if server.transferee and _appends(rules, event) and not rules.accepts_requests_during_transfer():
        return None
    match event:
        case TransferRequest(target):
            return on_transfer_request(rules, server, target)
        case SendTimeoutNow(peer):
            return on_send_timeout_now(rules, server, peer)
        case TransferTimeout():
            return on_transfer_timeout(rules, server)
        case Receive(Message(source, _, TimeoutNow() | TransferVote() as payload)):
            return on_receive(rules, server, ServerId(source), payload)
        case _:
            return _after_change(rules, server, event, inner(rules, server, event))


def _after_change(
    rules: Raft, before: TransferServer, event: Event, outcome: Outcome | None
) -> Outcome | None:
    """End a transfer if the leader applies a change that takes the target's vote, as etcd does."""
    if before.transferee is None or outcome is None or not outcome.local.leads():
        return outcome
    after = outcome.local
    has_applied = isinstance(event, ApplyEntry) or applies_change(before, after.running().commit_index)
    if has_applied and before.transferee not in handlers.active_rules(rules, after).servers:
        return replace(outcome, local=_end_transfer(after))
    return outcome


def _appends(rules: Raft, event: Event) -> bool:
    """Return whether an event asks a leader to append an entry."""
    if isinstance(event, Submit) and isinstance(rules, Sessions):
        return not rules.bypasses_log(event.command)
    return isinstance(event, ClientRequest | ChangeRequest | LeaveJoint)


def on_transfer_request(rules: Transfer, server: TransferServer, target: ServerId) -> Outcome | None:
    if not server.leads() or server.transferee is not None or not rules.may_transfer_to(server.id, target):
        return None
    return Outcome(replace(server, transferee=target))


def on_send_timeout_now(rules: Transfer, server: TransferServer, peer: ServerId) -> Outcome | None:
    progress = server.progress_of(peer)
    if progress is None or server.transferee != peer or server.timeout_now_sent:
        return None
    if not rules.is_caught_up(progress.match_index, server.durable.log):
        return None
    message = Message(server.id, peer, TimeoutNow(server.durable.current_term))
    return Outcome(replace(server, timeout_now_sent=True), (message,))


def on_transfer_timeout(rules: Transfer, server: TransferServer) -> Outcome | None:
    if server.transferee is None or not rules.abandons_transfer():
        return None
    return Outcome(_end_transfer(server))


def on_receive(
    rules: Transfer, server: Server, sender: ServerId, payload: TimeoutNow | TransferVote
) -> Outcome | None:
    volatile = server.volatile
    if volatile is None:
        return None
    if rules.ignores(cast("Payload", payload), volatile.role, volatile.leader, server.durable.current_term):
        return Outcome(server)
    server = adopt_newer_term(rules, server, rules.message_term(cast("Payload", payload)))
    if isinstance(payload, TransferVote):
        return on_request_vote(rules, server, sender, payload)
    return on_timeout_now(rules, server, payload)


def on_timeout_now(rules: Transfer, server: Server, request: TimeoutNow) -> Outcome | None:
    role, current_term = server.running().role, server.durable.current_term
    if not rules.accepts_timeout_now(request.term, current_term, role) or not rules.may_campaign(
        server.id, role
    ):
        return Outcome(server)
    if not rules.skips_pre_vote():
        return on_election_timeout(rules, server, ElectionTimeout())
    outcome = start_election(rules, server)
    return Outcome(outcome.local, tuple(map(_flagged, outcome.sends)))


def _flagged(message: Message) -> Message:
    """Mark a RequestVote as part of a transfer."""
    request = message.payload
    if not isinstance(request, RequestVote):
        return message
    return replace(message, payload=TransferVote(request.term, request.last_log_index, request.last_log_term))


def _end_transfer(server: TransferServer) -> TransferServer:
    return replace(server, transferee=None, timeout_now_sent=False)
