"""Ask the rules whether the message that the `inner` handler has taken resets the election timer."""

from functools import partial
from typing import Any

from seatrial.core.process import Event, Outcome, Receive, replace
from seatrial.model.raft import handlers
from seatrial.model.raft._lapses import with_lapse
from seatrial.model.raft._observing import Handler, observed
from seatrial.model.raft.events import Guard
from seatrial.model.raft.layer import Depth, Layer
from seatrial.model.raft.messages import (
    AppendEntriesResponse,
    PreVoteResponse,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import Lapse
from seatrial.model.raft.timer.rules import FROM_LEADER, ElectionTimer
from seatrial.model.raft.timer.state import TimerServer


def react(rules: ElectionTimer, server: TimerServer, event: Event, inner: Handler) -> Outcome | None:
    """Handle an event at a server that has an election timer. Return None if the event is disabled."""
    outcome = inner(rules, server, event)
    if outcome is None or isinstance(event, Guard):
        return outcome
    after, resets = outcome.local, False
    # A leader has no election timer, and a forwarded read has no term.
    if isinstance(event, Receive) and not after.leads() and hasattr(event.message.payload, "term"):
        payload: Any = event.message.payload
        term = server.durable.current_term
        replies = [
            message.payload for message in outcome.sends if message.destination == event.message.source
        ]
        is_from_leader = isinstance(payload, FROM_LEADER) and payload.term >= term and bool(replies)
        is_accepted = not any(map(_is_rejection, replies)) if is_from_leader else any(map(_is_grant, replies))
        resets = bool(handlers.active_rules(rules, server).resets_timer(payload, term, is_accepted))
        if not resets and (is_from_leader or (is_accepted and isinstance(payload, RequestVote))):
            after = with_lapse(after, Lapse.KEPT_TIMER)
    return replace(outcome, local=replace(after, has_reset_timer=resets))


def react_alone(rules: ElectionTimer, server: TimerServer, event: Event) -> Outcome | None:
    """Handle an event in a cluster that has only this extension."""
    return observed(partial(react, inner=handlers.react), rules, server, event)


def _is_rejection(reply: object) -> bool:
    return isinstance(reply, AppendEntriesResponse) and not reply.success


def _is_grant(reply: object) -> bool:
    return isinstance(reply, RequestVoteResponse | PreVoteResponse) and reply.vote_granted


LAYER = Layer(Depth.TIMER, react)
