"""Event handlers for log compaction and InstallSnapshot. Other events go to the `inner` handler."""

from functools import partial
from typing import cast

from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.model.raft import handlers
from seatrial.model.raft._observing import Handler, observed, view_of
from seatrial.model.raft._server_view import ServerView
from seatrial.model.raft.elections import adopt_newer_term
from seatrial.model.raft.events import Restart, SendAppendEntries, SendHeartbeat
from seatrial.model.raft.messages import AppendEntries, Payload
from seatrial.model.raft.replication import follow_leader, respond
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import (
    Compact,
    InstallSnapshot,
    SendSnapshot,
    Snapshot,
    SnapshotServer,
)
from seatrial.model.raft.snapshots.storage import data_of, restored, visible, with_snapshot
from seatrial.model.raft.state import ServerId


def react(
    rules: Snapshots, server: SnapshotServer, event: Event, inner: Handler = handlers.react
) -> Outcome | None:
    """Handle an event without access to compacted entries. Return None if the event is disabled."""
    return observed(partial(_step, inner), rules, server, event, visible_view)


def _step(inner: Handler, rules: Snapshots, server: SnapshotServer, event: Event) -> Outcome | None:
    received = None
    if isinstance(event, Receive) and isinstance(request := event.message.payload, InstallSnapshot):
        received = request.data
    outcome = _dispatch(rules, visible(server), _without_data(event), inner)
    if outcome is None:
        return None
    snapshot = outcome.local.snapshot
    data = received if received and snapshot != server.snapshot else server.durable.log[: snapshot.index]
    after = restored(outcome.local, data, server.history.committed)
    return replace(outcome, local=after, sends=tuple(_with_data(message, after) for message in outcome.sends))


def visible_view(server: SnapshotServer, event: Event) -> ServerView:
    """Like `view_of`, but without compacted entries and the data of a snapshot."""
    return view_of(visible(server), _without_data(event), server.snapshot.index)


def _without_data(event: Event) -> Event:
    if isinstance(event, Receive) and isinstance(request := event.message.payload, InstallSnapshot):
        return Receive(replace(event.message, payload=replace(request, data=())))
    return event


def _with_data(message: Message, sender: SnapshotServer) -> Message:
    if not isinstance(message.payload, InstallSnapshot):
        return message
    return replace(message, payload=replace(message.payload, data=data_of(sender)))


def _dispatch(rules: Snapshots, server: SnapshotServer, event: Event, inner: Handler) -> Outcome | None:
    rules = handlers.active_rules(rules, server)
    match event:
        case Compact():
            return on_compact(rules, server)
        case SendSnapshot(peer):
            return on_send_snapshot(rules, server, peer)
        case SendAppendEntries(peer) | SendHeartbeat(peer) if _needs_snapshot(rules, server, peer):
            return None
        case Receive(Message(source, _, InstallSnapshot() as request)):
            return on_install_snapshot(rules, server, ServerId(source), request)
        case Restart():
            outcome = inner(rules, server, event)
            return outcome and Outcome(_commit_snapshot(rules, outcome.local, server.snapshot))
        case _:
            return inner(rules, server, event)


def on_compact(rules: Snapshots, server: SnapshotServer) -> Outcome | None:
    if server.volatile is None:
        return None
    log = server.durable.log
    index = rules.compaction_index(log, server.volatile.commit_index)
    if index <= max(server.snapshot.index, 0):  # a mutated rule may have made it negative
        return None
    return Outcome(with_snapshot(server, rules.create_snapshot(log, index), log[index:]))


def on_send_snapshot(rules: Snapshots, server: SnapshotServer, peer: ServerId) -> Outcome | None:
    if not _needs_snapshot(rules, server, peer):
        return None
    request = InstallSnapshot(server.durable.current_term, server.snapshot)
    return Outcome(server, (Message(server.id, peer, request),))


def on_install_snapshot(
    rules: Snapshots, server: SnapshotServer, leader: ServerId, request: InstallSnapshot
) -> Outcome | None:
    volatile = server.volatile
    if volatile is None:
        return None
    if _is_ignored(rules, server, request):
        return Outcome(server)
    server = cast(
        "SnapshotServer", adopt_newer_term(rules, server, rules.message_term(cast("Payload", request)))
    )
    if not rules.accepts_leader(request.term, server.durable.current_term):
        return respond(server, leader, success=not rules.rejects_stale_leader())
    server, snapshot = cast("SnapshotServer", follow_leader(rules, server, leader)), request.snapshot
    if not rules.is_stale_snapshot(snapshot, volatile.commit_index):
        log = server.durable.log
        if rules.saves_snapshot(snapshot, log):
            suffix = rules.retained_entries(snapshot, log)
            server = with_snapshot(server, rules.restore_snapshot(snapshot, log), suffix)
        # The state machine is reset to the snapshot, whatever it had applied.
        server = replace(server, volatile=replace(server.running(), commit_index=0))
        server = _commit_snapshot(rules, server, snapshot)
    return respond(server, leader, success=True, match_index=server.running().commit_index)


def _is_ignored(rules: Snapshots, server: SnapshotServer, request: InstallSnapshot) -> bool:
    """A server that needs a snapshot is sent nothing else, so a stale one also stands for a heartbeat.

    etcd drops a stale snapshot, but may answer the same leader's heartbeat and so depose it.
    """
    volatile = server.running()
    term = server.durable.current_term
    payloads = [cast("Payload", request)]
    if request.term < term:
        payloads.append(
            AppendEntries(request.term, prev_log_index=0, prev_log_term=0, entries=(), leader_commit=0)
        )
    return all(rules.ignores(payload, volatile.role, volatile.leader, term) for payload in payloads)


def _needs_snapshot(rules: Snapshots, server: SnapshotServer, peer: ServerId) -> bool:
    progress = server.progress_of(peer)
    return progress is not None and rules.needs_snapshot(progress.next_index, server.snapshot)


def _commit_snapshot(rules: Snapshots, server: SnapshotServer, snapshot: Snapshot) -> SnapshotServer:
    volatile = server.running()
    commit_index = rules.commit_index_after_snapshot(snapshot, volatile.commit_index)
    return replace(server, volatile=replace(volatile, commit_index=commit_index))
