"""Event handlers for log replication and commitment (§5.3), including configuration entries (§6).

Handlers delegate every decision to `rules`, so that a subclass can override it.
"""

from functools import lru_cache

from seatrial.core.process import Message, Outcome, replace
from seatrial.model.raft.events import (
    ApplyEntry,
    ChangeRequest,
    ClientRequest,
    CompleteWrite,
    LeaveJoint,
    SendAppendEntries,
    SendHeartbeat,
)
from seatrial.model.raft.messages import AppendEntries, AppendEntriesResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Committed,
    Configuration,
    Durable,
    Entry,
    History,
    Progress,
    Role,
    Server,
    ServerId,
)
from seatrial.model.raft.variants.etcd import applies_change, ends_with_change
from seatrial.model.raft.variants.membership import JointConsensus, Membership
from seatrial.support.caches import state_cache

# Equal records are usually one object, so that long logs are compared by identity.
_entry = lru_cache(2**16, typed=True)(Entry)
_committed = lru_cache(2**16, typed=True)(Committed)
_response = lru_cache(2**10, typed=True)(AppendEntriesResponse)
_message = lru_cache(2**10, typed=True)(Message)


def on_client_request(rules: Raft, server: Server, event: ClientRequest) -> Outcome | None:
    durable, volatile = server.durable, server.volatile
    if volatile is None or not rules.accepts_requests(volatile.role):
        return None
    entry = _entry(durable.current_term, event.value)
    log = rules.log_after_request(durable.log, entry)
    return Outcome(advance_commit(rules, replace(server, durable=replace(durable, log=log))))


def on_send_append_entries(rules: Raft, server: Server, event: SendAppendEntries) -> Outcome | None:
    progress = server.progress_of(event.peer)
    if progress is None:
        return None
    return _send(rules, server, progress, rules.entries_to_send(server.durable.log, progress.next_index))


def on_send_heartbeat(rules: Raft, server: Server, event: SendHeartbeat) -> Outcome | None:
    progress = server.progress_of(event.peer)
    return None if progress is None else _send(rules, server, progress, ())


def on_append_entries(rules: Raft, server: Server, leader: ServerId, append: AppendEntries) -> Outcome:
    if not rules.accepts_leader(append.term, server.durable.current_term):
        return respond(server, leader, success=not rules.rejects_stale_leader())
    server = follow_leader(rules, server, leader)
    durable, volatile = server.durable, server.running()
    if rules.skips_consistency_check(append.prev_log_index, volatile.commit_index):
        return respond(server, leader, success=True, match_index=volatile.commit_index)
    if not rules.match_term(durable.log, append.prev_log_index, append.prev_log_term):
        log = rules.log_after_rejection(durable.log, append.prev_log_index)
        return respond(replace(server, durable=replace(durable, log=log)), leader, success=False)
    log = rules.log_after_append(durable.log, append.prev_log_index, append.entries)
    commit_index = rules.follower_commit_index(
        volatile.commit_index, append.leader_commit, append.prev_log_index + len(append.entries)
    )
    server = replace(
        server, durable=replace(durable, log=log), volatile=replace(volatile, commit_index=commit_index)
    )
    match_index = rules.index_to_acknowledge(append.prev_log_index, append.entries, log)
    return respond(record_committed(server), leader, success=True, match_index=match_index)


def follow_leader(rules: Raft, server: Server, leader: ServerId) -> Server:
    """Recognize the sender of entries or of a snapshot as the leader of the current term."""
    durable, volatile = server.durable, server.running()
    role = rules.role_after_leader_contact(volatile.role)
    volatile = replace(volatile.as_role(role), leader=rules.known_leader(leader), silent_leader_=None)
    durable = replace(durable, voted_for=rules.vote_after_leader_contact(durable.voted_for))
    return replace(server, durable=durable, volatile=volatile)


def on_append_entries_response(
    rules: Raft, server: Server, follower: ServerId, response: AppendEntriesResponse
) -> Outcome:
    volatile = server.running()
    if not rules.counts_append(response, volatile.role, server.durable.current_term):
        return Outcome(server)
    before, log = server.progress_of(follower), server.durable.log
    if before is None:
        return Outcome(server)
    sent_up_to = before.next_index - 1 + len(rules.entries_to_send(log, before.next_index))
    acknowledged = rules.acknowledged_index(response, sent_up_to)
    if acknowledged is not None:
        match_index = rules.match_index_after_ack(before.match_index, acknowledged)
        after = Progress(follower, rules.next_index_after_ack(match_index), match_index)
    else:
        next_index = rules.next_index_after_rejection(before.next_index, before.match_index)
        after = Progress(follower, next_index, before.match_index)
    if after != before:
        volatile = replace(volatile, progress=volatile.progress - {before} | {after})
    return _commit_and_announce(rules, replace(server, volatile=volatile))


def on_complete_write(rules: Raft, server: Server, event: CompleteWrite) -> Outcome:
    """A leader's own copy may complete a quorum. `seatrial.model.raft.disk` has changed the disk."""
    return _commit_and_announce(rules, server) if server.leads() else Outcome(server)


def on_apply_entry(rules: Raft, server: Server, event: ApplyEntry) -> Outcome:
    """A leader adopts one of etcd's configurations. `seatrial.model.raft.applying` has applied the entry."""
    if not (server.leads() and event.is_change):
        return Outcome(server)
    adopted = advance_commit(rules, _track_members(rules, server))
    return Outcome(adopted, _announce_removal(rules, server, adopted))


def _commit_and_announce(rules: Raft, server: Server) -> Outcome:
    advanced = advance_commit(rules, server)
    if applies_change(server, advanced.running().commit_index):
        return Outcome(advanced, _announce_removal(rules, server, advanced))
    return Outcome(advanced)


def _announce_removal(rules: Raft, before: Server, after: Server) -> tuple[Message, ...]:
    """Return a leader's last messages to the peers that it has removed, or to all if it has removed itself.

    etcd broadcasts a commit before it applies it. Those peers would otherwise keep the old configuration.
    """
    messages: list[Message] = []
    for progress in sorted(before.running().progress, key=lambda progress: progress.peer):
        if after.progress_of(progress.peer) is None:
            entries = rules.entries_to_send(after.durable.log, progress.next_index)
            messages += _send(rules, after, progress, entries).sends
    return tuple(messages)


def _send(rules: Raft, server: Server, progress: Progress, entries: tuple[Entry, ...]) -> Outcome:
    durable = server.durable
    prev_log_index, prev_log_term = rules.prev_entry_id(durable.log, progress.next_index)
    payload = AppendEntries(
        term=durable.current_term,
        prev_log_index=prev_log_index,
        prev_log_term=prev_log_term,
        entries=entries,
        leader_commit=rules.commit_index_to_send(server.running().commit_index, progress.match_index),
    )
    return Outcome(server, (Message(server.id, progress.peer, payload),))


def initial_heartbeats(rules: Raft, server: Server) -> tuple[Message, ...]:
    """Return the heartbeats that a leader sends in the step in which it is elected."""
    peers = filter(None, map(server.progress_of, rules.initial_heartbeat_targets(server.id)))
    return tuple(message for progress in peers for message in _send(rules, server, progress, ()).sends)


def advance_commit(rules: Raft, server: Server) -> Server:
    """Recompute a leader's commit index. It steps down if that completes its removal."""
    durable, volatile = server.durable, server.running()
    committed = max(volatile.commit_index, 0)  # a mutated rule may have made it negative
    commit_index = rules.leader_commit_index(durable, committed, server.id, volatile.progress)
    volatile = replace(volatile, commit_index=commit_index)
    if commit_index > committed and applies_change(server, commit_index):
        if not ends_with_change(durable.log[:commit_index]):
            server = replace(server, history=replace(server.history, committed_with_change_=commit_index))
        rules = rules.with_active_configuration(durable.log, commit_index)
        server = _track_members(rules, replace(server, volatile=volatile))
        if not rules.must_step_down(server.id, durable.log, commit_index):
            return advance_commit(rules, server)  # a smaller quorum may have later entries already
    if rules.must_step_down(server.id, durable.log, commit_index):
        volatile = volatile.as_role(Role.FOLLOWER)
    return record_committed(replace(server, volatile=volatile))


def record_committed(server: Server) -> Server:
    """Add newly committed entries to the server's history variables."""
    commit_index = server.running().commit_index
    if not commit_index:
        return server
    history = _with_commits(server.history, server.durable, commit_index)
    return server if history is None else replace(server, history=history)


@state_cache(2**12)
def _with_commits(history: History, durable: Durable, commit_index: int) -> History | None:
    """Return `history` with the entries up to `commit_index`, or None if it has them all."""
    known = len(history.committed) if history.commits_only.is_prefix_of(durable.log) else 0
    recorded = {(committed.index, committed.entry) for committed in history.committed[known:]}
    new = tuple(
        _committed(index, entry, durable.current_term)
        for index, entry in enumerate(durable.log[known:commit_index], start=known + 1)
        if (index, entry) not in recorded
    )
    return replace(history, committed=(*history.committed, *new)) if new else None


def respond(server: Server, leader: ServerId, *, success: bool, match_index: int = 0) -> Outcome:
    """Send the leader an AppendEntries response."""
    response = _response(server.durable.current_term, success, match_index)
    return Outcome(server, (_message(server.id, leader, response),))


# Membership changes


def on_change_request(rules: Membership, server: Server, event: ChangeRequest) -> Outcome | None:
    durable, volatile = server.durable, server.volatile
    if volatile is None or not rules.accepts_requests(volatile.role):
        return None
    commit_index = volatile.commit_index
    if not (
        rules.is_configuration_committed(durable.log, commit_index)
        and rules.has_committed_in_term(durable.log, commit_index, durable.current_term)
        and rules.is_outside_joint(rules.current)
        and rules.is_valid_change(rules.current, event.target)
    ):
        return None
    return _append_configuration(rules, server, rules.next_configuration(rules.current, event.target))


def on_leave_joint(rules: JointConsensus, server: Server, event: LeaveJoint) -> Outcome | None:
    if not server.leads() or not rules.current.outgoing:
        return None
    if rules.must_stay_joint(server.durable.log, server.running().commit_index, server.durable.current_term):
        return None
    return _append_configuration(rules, server, rules.leave_joint(rules.current))


def _append_configuration(rules: Membership, server: Server, configuration: Configuration) -> Outcome:
    """Append a configuration. If it takes effect immediately, start tracking its members."""
    durable = server.durable
    value = rules.logged_as(configuration.voters, configuration.outgoing, configuration.learners)
    entry = Entry(durable.current_term, value)
    log = rules.log_after_request(durable.log, entry)
    rules = rules.with_active_configuration(log, server.running().commit_index)
    server = replace(_track_members(rules, server), durable=replace(durable, log=log))
    return Outcome(advance_commit(rules, server))


def _track_members(rules: Raft, server: Server) -> Server:
    """Make a leader track exactly the members of its configuration."""
    log = server.durable.log
    volatile = server.running()
    tracked = {progress.peer: progress for progress in volatile.progress}
    new = Progress(server.id, rules.initial_next_index(log), rules.initial_match_index(log))
    progress = frozenset(
        tracked.get(peer, replace(new, peer=peer)) for peer in rules.replication_targets(server.id)
    )
    return replace(server, volatile=replace(volatile, progress=progress))
