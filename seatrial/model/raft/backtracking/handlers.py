"""Add a hint to the rejections of the `inner` handler, and let a leader follow it."""

from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.model.raft._observing import Handler
from seatrial.model.raft.backtracking.rules import FastBacktracking
from seatrial.model.raft.handlers import active_rules
from seatrial.model.raft.layer import Depth, Layer
from seatrial.model.raft.messages import AppendEntries, AppendEntriesResponse, Rejection
from seatrial.model.raft.state import Server, ServerId


def react(rules: FastBacktracking, server: Server, event: Event, inner: Handler) -> Outcome | None:
    """Handle an event at a server that sends and follows hints. Return None if the event is disabled."""
    outcome = inner(rules, server, event)
    if outcome is None or not isinstance(event, Receive):
        return outcome
    payload, rules = event.message.payload, active_rules(rules, server)
    if isinstance(payload, AppendEntries):
        sends = (_with_hint(rules, outcome.local, payload, message) for message in outcome.sends)
        return replace(outcome, sends=tuple(sends))
    if isinstance(payload, Rejection):
        follower = ServerId(event.message.source)
        return replace(outcome, local=_follow_hint(rules, server, outcome.local, follower, payload))
    return outcome


def _with_hint(rules: FastBacktracking, follower: Server, request: AppendEntries, reply: Message) -> Message:
    """Add a hint to a rejection. That of a stale leader only tells it the newer term."""
    if reply.payload != AppendEntriesResponse(request.term, success=False):
        return reply
    index, term = rules.hint(follower.durable.log, request.prev_log_index, request.prev_log_term)
    rejection = Rejection(
        request.term, success=False, prev_log_index=request.prev_log_index, hint_index=index, hint_term=term
    )
    return replace(reply, payload=rejection)


def _follow_hint(
    rules: FastBacktracking, before: Server, after: Server, follower: ServerId, rejection: Rejection
) -> Server:
    """Return a leader whose nextIndex follows the hint, in place of the step back that it has just taken."""
    old, new = before.progress_of(follower), after.progress_of(follower)
    if old is None or new is None:
        return after
    volatile, durable = after.running(), after.durable
    if rules.ignores(rejection, volatile.role, volatile.leader, durable.current_term):
        return after
    if not rules.counts_append(rejection, volatile.role, durable.current_term):
        return after
    next_index = rules.next_index_after_hint(rejection, durable.log, old.next_index, new.match_index)
    progress = volatile.progress - {new} | {replace(new, next_index=next_index)}
    return replace(after, volatile=replace(volatile, progress=progress))


LAYER = Layer(Depth.BACKTRACKING, react)
