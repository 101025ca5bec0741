"""Fill the view of a protocol that derives from `SeesServer`."""

from typing import Any, TypeVar

from seatrial.core.process import Event, Receive, replace
from seatrial.model.raft._server_view import ServerView
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server, ServerId, Volatile
from seatrial.model.raft.variants.sees_server import SeesServer

Rules = TypeVar("Rules", bound=Raft)


def observing(rules: Rules, server: Server, event: Event, snapshot_index: int = 0) -> Rules:
    """Return the rules with `SeesServer.server` set to a view of this server and event.

    Other rules are returned unchanged. So are rules that already have a view, which the handler of a feature
    such as snapshots sets before it calls the basic handler.
    """
    if not isinstance(rules, SeesServer) or rules.view_ is not None:
        return rules
    return replace(rules, view_=_view_of(server, event, snapshot_index))


def _view_of(server: Server, event: Event, snapshot_index: int) -> ServerView:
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
        role=volatile.role if server.volatile else None,
        commit_index=volatile.commit_index,
        leader=volatile.leader or volatile.silent_leader_,
        votes=volatile.votes_granted,
        progress=volatile.progress,
        message=message,
        sender=sender,
    )
