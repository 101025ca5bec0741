"""Apply entries in steps of their own, and give the `inner` handler rules that know the applied index."""

from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.core.system import Action, ActionKind
from seatrial.model.raft._observing import Handler
from seatrial.model.raft.applying.rules import AsyncApply
from seatrial.model.raft.applying.state import Applied, ApplyingServer, applied_of, with_applied
from seatrial.model.raft.events import ApplyEntry, ElectionTimeout, Restart
from seatrial.model.raft.group import RaftBounds, servers_of
from seatrial.model.raft.handlers import active_rules
from seatrial.model.raft.layer import Depth, Layer
from seatrial.model.raft.snapshots.storage import snapshot_of, visible_log
from seatrial.model.raft.state import ConfChange, Log
from seatrial.model.raft.transfer.state import TimeoutNow
from seatrial.support.text import say


def react(rules: AsyncApply, server: ApplyingServer, event: Event, inner: Handler) -> Outcome | None:
    """Handle an event at a server whose state machine may lag. Return None if the event is disabled."""
    applied = applied_of(server)
    rules = replace(rules, applied_=applied.index)
    match event:
        case ApplyEntry():
            return _on_apply(rules, server, inner)
        case ElectionTimeout() if not _may_campaign(rules, server, is_transfer=False):
            return None
        case Receive(Message(payload=TimeoutNow())) if not _may_campaign(rules, server, is_transfer=True):
            return Outcome(server)
    outcome = inner(rules, server, event)
    if outcome is None or outcome.local is server:
        return outcome
    after = with_applied(outcome.local, _applied_after(rules, server, outcome.local, event))
    return replace(outcome, local=_record_old_quorum(server, after))


def _unapplied(server: ApplyingServer) -> Log:
    return visible_log(server)[server.applied_index() : server.commit_index()]


def _may_campaign(rules: AsyncApply, server: ApplyingServer, *, is_transfer: bool) -> bool:
    return server.volatile is None or active_rules(rules, server).may_campaign_before_applying(
        _unapplied(server), is_transfer
    )


def _on_apply(rules: AsyncApply, server: ApplyingServer, inner: Handler) -> Outcome | None:
    if server.volatile is None:
        return None
    applied, log = applied_of(server), server.durable.log
    active = active_rules(rules, server)
    indexes = active.indexes_to_apply(applied.index, server.commit_index(), visible_log(server))
    if not indexes or not all(snapshot_of(server).index < index <= len(log) for index in indexes):
        return None
    entries = tuple(log[index - 1] for index in indexes)
    applied = Applied(indexes[-1], applied.entries + entries)
    event = ApplyEntry(is_change=any(isinstance(entry.value, ConfChange) for entry in entries))
    outcome = inner(replace(rules, applied_=applied.index), replace(server, applied=applied), event)
    return outcome and replace(outcome, local=with_applied(outcome.local, applied))


def _applied_after(rules: AsyncApply, before: ApplyingServer, after: ApplyingServer, event: Event) -> Applied:
    """Return the state machine after a step that applies no entry. It may load a snapshot, or be lost."""
    if after.volatile is None:
        return Applied()
    applied, snapshot = applied_of(before), snapshot_of(after)
    data = after.durable.log[: snapshot.index]
    if isinstance(event, Restart):
        index = active_rules(rules, after).applied_after_restart(snapshot.index, after.commit_index())
        return Applied(index, data)
    if isinstance(event, Receive) and snapshot != snapshot_of(before):
        return Applied(active_rules(rules, after).applied_after_snapshot(snapshot.index, applied.index), data)
    return applied


def _record_old_quorum(before: ApplyingServer, after: ApplyingServer) -> ApplyingServer:
    """Record that a leader has committed by the voters from before a change that it has yet to apply."""
    has_committed = after.leads() and after.commit_index() > before.commit_index()
    if not has_committed or not any(isinstance(entry.value, ConfChange) for entry in _unapplied(after)):
        return after
    return replace(after, history=replace(after.history, committed_with_change_=after.commit_index()))


def _kinds(bounds: RaftBounds) -> list[ActionKind]:
    """Return the actions that apply an entry. If messages are faster than timeouts, then so are they."""
    actions = tuple(
        Action("apply", ((server, ApplyEntry()),), description=say("{} applies its next entry", server))
        for server in servers_of(bounds)
    )
    is_urgent = bounds.timing.outlasts_broadcast
    return [ActionKind("apply", "a server applies its next committed entry", actions, urgent=is_urgent)]


LAYER = Layer(Depth.APPLYING, react, _kinds)
