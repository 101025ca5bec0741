"""Fill the view of a protocol that derives from `SeesServer`, and update its memory."""

from collections.abc import Callable
from typing import Any

from seatrial.core.process import Event, Outcome, Receive, replace
from seatrial.model.raft._server_view import NO_MEMORY, ServerView
from seatrial.model.raft.events import Guard
from seatrial.model.raft.memory import has_memory, next_memory
from seatrial.model.raft.state import Server, ServerId, Volatile
from seatrial.model.raft.variants.sees_server import SeesServer

Handler = Callable[[Any, Any, Any], Outcome | None]
"""Takes the rules, a server and an event."""


def view_of(server: Server, event: Event, snapshot_index: int = 0) -> ServerView:
    """Return the view of a server that handles an event."""
    message: Any = None
    sender = None
    if isinstance(event, Receive):
        message = event.message.payload
        sender = ServerId(event.message.source)
    durable = server.durable
    volatile = server.volatile or Volatile(commit_index=durable.commit_index_)
    return ServerView(
        id=server.id,
        current_term=durable.current_term,
        voted_for=durable.voted_for,
        log=durable.log,
        snapshot_index=snapshot_index,
        synced_index=server.synced_index(),
        applied_index=server.applied_index(),
        role=volatile.role if server.volatile else "down",
        commit_index=volatile.commit_index,
        leader=volatile.leader or volatile.silent_leader_,
        votes=volatile.votes_granted,
        progress=volatile.progress,
        message=message,
        sender=sender,
        memory_=server.memory,
    )


def observed(
    handler: Handler, rules: Any, server: Server, event: Event, view: Callable[..., ServerView] = view_of
) -> Outcome | None:
    """Call a handler with `SeesServer.server` set to a view of this server, and then update its memory.

    The handler of a feature such as snapshots calls those of others. Only the outermost call has an effect,
    so that the view and the memory cover a whole step.
    """
    if not isinstance(rules, SeesServer) or rules.view_ is not None:
        return handler(rules, server, event)
    if not has_memory(type(rules)):
        return handler(replace(rules, view_=replace(view(server, event), memory_=NO_MEMORY)), server, event)
    rules = replace(rules, view_=view(server, event))
    outcome = handler(rules, server, event)
    if outcome is None or isinstance(event, Guard):
        return outcome
    if server.volatile is None and outcome.local.volatile is None:
        return outcome
    memory = next_memory(rules, view(outcome.local, event))
    return replace(outcome, local=replace(outcome.local, memory=memory))
