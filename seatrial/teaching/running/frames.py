"""Describe a stretch of a timed run to ``running.js``."""

from typing import Any

from seatrial.core.process import Message
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import Server
from seatrial.support.text import say
from seatrial.teaching.running.timeline import Moment, Pending, Timeline
from seatrial.teaching.story_page import text_pair


def encode_stretch(timeline: Timeline, start: int, end: int) -> dict[str, Any]:
    """Return the frames between two times. They refer to server states, messages and events by number."""
    indexes = range(timeline.index_at(start), timeline.index_at(end) + 1)
    moments = {timeline.moments[index].time: timeline.moments[index] for index in indexes}
    servers: dict[Server, int] = {}
    messages: dict[Message, int] = {}
    frames = [
        {
            "time": time,
            "servers": [servers.setdefault(server, len(servers)) for server in moment.servers],
            "timers": dict(_timer(item) for item in moment.pending if item.entry.action.kind == "time-out"),
            "flights": [
                [messages.setdefault(message, len(messages)), item.start, item.due]
                for item in moment.pending
                if (message := item.entry.action.message)
            ],
            "cuts": sorted(map(sorted, moment.cuts)),
            "events": moment.notable,
            "violations": {item.prop.name: text_pair(item.message) for item in moment.violations},
        }
        for time, moment in moments.items()
    ]
    notable = sorted({index for moment in moments.values() for index in moment.notable})
    return {
        "end": end,
        "frames": frames,
        "servers": [_encode_server(server) for server in servers],
        "messages": [_encode_message(message) for message in messages],
        "events": {
            index: text_pair(_event(timeline.moments[index - 1], timeline.moments[index]))
            for index in notable
        },
    }


def _timer(item: Pending) -> tuple[str, int]:
    server, _ = item.entry.action.parts[-1]
    return server, item.due


def _encode_server(server: Server) -> dict[str, Any]:
    volatile = server.volatile
    vote = server.durable.voted_for
    return {
        "name": server.id,
        "role": text_pair(say(str(volatile.role)) if volatile else say("down")),
        "term": server.durable.current_term,
        "vote": text_pair(say("voted for {}", vote) if vote else ""),
        "votes": len(volatile.votes_granted) if volatile else 0,
        "commit": volatile.commit_index if volatile else 0,
        "log": [entry.term for entry in server.durable.log],
    }


def _encode_message(message: Message) -> dict[str, Any]:
    match message.payload:
        case RequestVote():
            look = ("vote", "?")
        case RequestVoteResponse(vote_granted=granted):
            look = ("vote reply", "✓" if granted else "✕")
        case AppendEntries(entries=entries):
            look = ("append", f"+{len(entries)}" if entries else "♥")
        case AppendEntriesResponse(success=success):
            look = ("append reply", "✓" if success else "✕")
        case _:
            raise TypeError(f"cannot draw {message}")
    return {"ends": [message.source, message.destination], "look": look, "text": text_pair(str(message))}


def _event(before: Moment, after: Moment) -> str:
    assert after.action is not None, "only steps are notable"
    if after.action.kind in {"cut", "heal"}:
        (link,) = before.cuts ^ after.cuts
        return say("{} cannot reach {}" if link in after.cuts else "{} can reach {} again", *sorted(link))
    for old, new in zip(before.servers, after.servers, strict=True):
        if old == new or old.volatile is None or new.volatile is None:
            continue
        term = new.durable.current_term
        if new.leads() and not old.leads():
            return say("{} wins the election of term {}", new.id, term)
        if after.action.kind == "time-out":
            return say("{} times out and asks for votes in term {}", new.id, term)
        if new.volatile.role is not old.volatile.role:
            return say("{} becomes a follower in term {}", new.id, term)
        if new.volatile.commit_index > old.volatile.commit_index:
            return say("{} commits its log up to index {}", new.id, new.volatile.commit_index)
    return str(after.action)
