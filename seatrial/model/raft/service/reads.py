"""Event handlers for ReadIndex (dissertation §6.4)."""

from typing import cast

from seatrial.core.process import Message, Outcome, replace
from seatrial.model.raft.replication import follow_leader, record_committed
from seatrial.model.raft.service.events import Return
from seatrial.model.raft.service.messages import (
    Heartbeat,
    HeartbeatResponse,
    ReadIndexRequest,
    ReadIndexResponse,
)
from seatrial.model.raft.service.state import ConfirmedRead, PendingRead, Replica
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.store import Command, execute
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex


def on_read(server: Replica, command: Command) -> Outcome | None:
    """Queue a client's read or, at a follower, forward it. A server that knows no leader refuses it."""
    if server.leads():
        return Outcome(replace(server, pending=(*server.pending, PendingRead(command, server.id))))
    leader = server.running().leader or server.running().silent_leader_
    return (
        None if leader is None else Outcome(server, (Message(server.id, leader, ReadIndexRequest(command)),))
    )


def on_read_index_request(
    rules: ReadIndex, server: Replica, follower: ServerId, request: ReadIndexRequest
) -> Outcome:
    """Queue a forwarded read. A former leader drops it, and the client retries."""
    pending = (*server.pending, PendingRead(request.command, follower)) if server.leads() else ()
    return Outcome(replace(server, pending=pending))


def on_read_index_response(
    rules: ReadIndex, server: Replica, leader: ServerId, response: ReadIndexResponse
) -> Outcome:
    """Accept a read index. It was valid after the read began, so its term does not matter."""
    return Outcome(
        replace(server, confirmed=server.confirmed | {ConfirmedRead(response.command, response.index)})
    )


def commit_index_for(rules: ReadIndex, leader: Replica, peer: ServerId) -> int:
    progress = leader.progress_of(peer)
    return rules.heartbeat_commit_index(
        leader.running().commit_index, progress.match_index if progress else 0
    )


def send_heartbeat(rules: ReadIndex, server: Replica, peer: ServerId) -> Outcome | None:
    """Ask a peer to confirm the latest read, and with it all earlier ones."""
    latest = server.pending[-1] if server.pending else None
    if latest is None or latest.index is None or peer in latest.acks or server.progress_of(peer) is None:
        return None
    heartbeat = Heartbeat(server.durable.current_term, commit_index_for(rules, server, peer), latest.context)
    return Outcome(server, (Message(server.id, peer, heartbeat),))


def follow(rules: ReadIndex, server: Replica, leader: ServerId, leader_commit: int) -> Replica:
    """Recognize the sender of a heartbeat as the leader, and adopt its commit index."""
    follower = follow_leader(rules, server, leader)
    volatile = follower.running()
    commit_index = rules.follower_commit_index(volatile.commit_index, leader_commit, len(server.durable.log))
    follower = replace(follower, volatile=replace(volatile, commit_index=commit_index))
    return cast("Replica", record_committed(follower))


def on_heartbeat(rules: ReadIndex, server: Replica, leader: ServerId, heartbeat: Heartbeat) -> Outcome:
    """Respond with the server's own term, which deposes a stale leader."""
    term = server.durable.current_term
    if rules.accepts_leader(heartbeat.term, term):
        server = follow(rules, server, leader, heartbeat.leader_commit)
        return Outcome(server, (Message(server.id, leader, HeartbeatResponse(term, heartbeat.context)),))
    return Outcome(server, (Message(server.id, leader, HeartbeatResponse(term, "")),))


def on_heartbeat_response(
    rules: ReadIndex, server: Replica, follower: ServerId, response: HeartbeatResponse
) -> Outcome:
    """Count a response for the read with its context, and for all earlier ones."""
    contexts = [read.context for read in server.pending if read.index is not None]
    if response.context not in contexts or not rules.counts_heartbeat(
        response.term, server.durable.current_term
    ):
        return Outcome(server)
    count = contexts.index(response.context) + 1
    acknowledged = (replace(read, acks=read.acks | {follower}) for read in server.pending[:count])
    return Outcome(replace(server, pending=(*acknowledged, *server.pending[count:])))


def advance_reads(rules: ReadIndex, server: Replica) -> Outcome:
    """Give each new read its index, and release the reads that are confirmed."""
    durable, commit_index = server.durable, server.running().commit_index
    if not rules.may_serve_reads(durable.log, commit_index, durable.current_term):
        return Outcome(server)
    uses_leases = isinstance(rules, LeaseReads)
    has_lease = any(rules.confirms_leader(lease.acks) for lease in server.leases)
    rounds, confirmed, pending, sends = server.rounds, set(server.confirmed), [], []
    for queued in server.pending:
        read = queued
        if read.index is None and (has_lease or not uses_leases):
            rounds += not uses_leases
            context = rules.read_context(read.command, rounds)
            index = rules.index_given_to_a_read(server.applied_index(), commit_index)
            read = PendingRead(read.command, read.origin, index, context, frozenset({server.id}))
        if read.index is None or not (has_lease or rules.confirms_leader(read.acks)):
            pending.append(read)
            continue
        recipient = ServerId(rules.read_index_recipient(read.origin, server.id))
        if recipient != read.origin:
            continue  # the client waits at the origin, so no other server can answer it
        if recipient == server.id:
            confirmed.add(ConfirmedRead(read.command, read.index))
        else:
            response = ReadIndexResponse(durable.current_term, read.command, read.index)
            sends.append(Message(server.id, recipient, response))
    return Outcome(
        replace(server, rounds=rounds, pending=tuple(pending), confirmed=frozenset(confirmed)), tuple(sends)
    )


def answer(rules: ReadIndex, server: Replica, command: Command) -> Outcome | None:
    """Answer a read from the state machine, if any of its copies allows that."""
    copies = {read for read in server.confirmed if read.command == command}
    reached = rules.index_compared_with_a_read(server.machine.applied, server.commit_index())
    if not any(rules.has_applied_read_index(reached, read.index) for read in copies):
        return None
    _, result = execute(server.machine.store, command.method, command.key)
    return Outcome(replace(server, confirmed=server.confirmed - copies), passes=Return(command, result))
