"""Queue the changes that the `inner` handler makes to a log, and hold back its acknowledgements."""

from seatrial.core.process import Event, Message, Outcome, replace
from seatrial.model.raft._observing import Handler
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.disk.state import (
    UP_TO_DATE,
    Disk,
    DiskServer,
    HeldAck,
    Write,
    common_length,
    disk_of,
    with_disk,
)
from seatrial.model.raft.events import CompleteWrite, Crash
from seatrial.model.raft.handlers import active_rules
from seatrial.model.raft.messages import AppendEntriesResponse
from seatrial.model.raft.replication import respond
from seatrial.model.raft.snapshots.storage import snapshot_of, visible_log
from seatrial.model.raft.state import Configuration, ServerId


def react(rules: AsyncWrites, server: DiskServer, event: Event, inner: Handler) -> Outcome | None:
    """Handle an event at a server whose disk may lag. Return None if the event is disabled."""
    match event:
        case Crash():
            return _on_crash(rules, server, inner)
        case CompleteWrite():
            return _on_complete_write(rules, server, inner)
    disk = disk_of(server)
    outcome = inner(replace(rules, synced_=disk.synced), server, event)
    if outcome is None or (outcome.local is server and not outcome.sends):
        return outcome
    rules = active_rules(rules, server)
    queued = _queue(rules, disk, server, outcome.local)
    if queued is None:
        return None
    if outcome.local.durable.current_term != server.durable.current_term:
        queued = replace(queued, held=None)
    return _hold_acknowledgements(rules, outcome, queued)


def _queue(rules: AsyncWrites, disk: Disk, before: DiskServer, after: DiskServer) -> Disk | None:
    """Return the disk with a write for a step's change to the log, or None if the step must wait for it."""
    old, new = before.durable.log, after.durable.log
    if snapshot_of(before) != snapshot_of(after):
        if disk.writes:
            return None
        return disk if old == new else replace(disk, log=new, synced=len(new))
    if old == new:
        return disk
    kept = common_length(old, new)
    write = Write(after.durable.current_term, kept, new[kept:])
    if kept < len(old):
        # Only a faulty server truncates twice in a term. Without waiting, its queue could grow without end.
        if disk.writes and disk.writes[-1].term == write.term:
            return None
        disk = replace(disk, synced=rules.synced_after_truncation(disk.synced, kept))
    return replace(disk, writes=(*disk.writes, write))


def _hold_acknowledgements(rules: AsyncWrites, outcome: Outcome, disk: Disk) -> Outcome:
    """Replace each acknowledgement with what the rules confirm now, and remember the rest."""
    sends: list[Message] = []
    for message in outcome.sends:
        response = message.payload
        if not isinstance(response, AppendEntriesResponse) or not response.success:
            sends.append(message)
            continue
        leader, matched = ServerId(message.destination), response.match_index
        confirmed = rules.index_to_confirm(matched, disk.synced)
        if confirmed is not None:
            sends += respond(outcome.local, leader, success=True, match_index=confirmed).sends
        if (confirmed or 0) < matched and (disk.held is None or disk.held.index < matched):
            disk = replace(disk, held=HeldAck(leader, matched))
    return Outcome(with_disk(outcome.local, disk), tuple(sends), outcome.passes)


def _on_complete_write(rules: AsyncWrites, server: DiskServer, inner: Handler) -> Outcome | None:
    disk = server.disk
    if not disk.writes:
        return None
    write, pending = disk.writes[0], disk.writes[1:]
    active = active_rules(rules, server)
    synced = active.synced_after_write(disk.synced, write, pending, visible_log(server))
    outcome = inner(replace(rules, synced_=synced), server, CompleteWrite())
    assert outcome is not None, "only a running server has pending writes"
    if disk.held:
        owed = respond(server, disk.held.leader, success=True, match_index=disk.held.index)
        outcome = replace(outcome, sends=outcome.sends + owed.sends)
    stored = disk.log[: write.prev_index] + write.entries
    return _hold_acknowledgements(active, outcome, Disk(stored, synced, pending))


def _on_crash(rules: AsyncWrites, server: DiskServer, inner: Handler) -> Outcome | None:
    stored, history = server.stored_log(), server.history
    lost = (entry.value for write in server.disk.writes for entry in write.entries)
    if history.committed and any(isinstance(value, Configuration) for value in lost):
        history = replace(history, committed_with_lost_change_=history.committed[-1].index)
    left = replace(server, durable=replace(server.durable, log=stored), history=history, disk=UP_TO_DATE)
    outcome = inner(rules, left, Crash())
    if outcome is None or not (durable := outcome.local.durable).commit_index_:
        return outcome
    intact = common_length(stored, server.durable.log)
    saved = active_rules(rules, server).recoverable_commit_index(durable.commit_index_, intact)
    return Outcome(replace(outcome.local, durable=replace(durable, commit_index_=saved)))
