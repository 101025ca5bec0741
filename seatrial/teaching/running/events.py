"""Describe the steps of a timed run that are worth a line on the page."""

from seatrial.core.faults import Cut, Heal, OneWay
from seatrial.core.system import Action, GlobalState
from seatrial.model.raft.messages import RequestVote, RequestVoteResponse
from seatrial.model.raft.state import Role, Server
from seatrial.support.text import say
from seatrial.teaching.running.timers import servers_in


def describe_event(before: GlobalState, action: Action, after: GlobalState) -> str | None:
    """Return a sentence for a step, or None if it is routine."""
    _, event = action.parts[0]
    if isinstance(event, Cut | Heal) and not isinstance(event.link, OneWay):
        template = "{} cannot reach {}" if isinstance(event, Cut) else "{} can reach {} again"
        return say(template, *sorted(event.link))
    for old, new in zip(servers_in(before), servers_in(after), strict=True):
        if change := _describe_change(old, new):
            return change
    if _is_split(after) and not _is_split(before):
        return say("the vote is split: no candidate has a majority, so all wait for their timers")
    is_routine = action.message is not None or action.kind in {"send", "heartbeat", "quorum", "confirm"}
    return None if is_routine else str(action)


def _describe_change(old: Server, new: Server) -> str | None:
    if old.volatile is None or new.volatile is None:
        return None
    term = new.durable.current_term
    if new.leads() and not old.leads():
        return say("{} wins the election of term {}", new.id, term)
    if new.volatile.role is Role.CANDIDATE and term > old.durable.current_term:
        return say("{} times out and asks for votes in term {}", new.id, term)
    if new.volatile.role is Role.FOLLOWER and old.volatile.role is not Role.FOLLOWER:
        return say("{} becomes a follower in term {}", new.id, term)
    if new.leads() and new.volatile.commit_index > old.volatile.commit_index:
        return say("{} commits its log up to index {}", new.id, new.volatile.commit_index)
    return None


def _is_split(state: GlobalState) -> bool:
    """Return whether the latest term has several candidates, no leader, and no vote on its way."""
    servers = servers_in(state)
    term = max(server.durable.current_term for server in servers)
    latest = [server for server in servers if server.durable.current_term == term]
    roles = [server.volatile.role for server in latest if server.volatile]
    is_voting = any(isinstance(item.payload, RequestVote | RequestVoteResponse) for item in state.messages)
    return roles.count(Role.CANDIDATE) > 1 and Role.LEADER not in roles and not is_voting
