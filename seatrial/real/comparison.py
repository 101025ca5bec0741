"""Differential testing: compare each transition of a real Raft node with the model's.

Any difference violates `matches_model`, unless Figure 2 of the paper leaves it open. The rules of `Etcd`
describe one library, so they leave open only nextIndex, heartbeats and when a leader sends which entries.

`seatrial.real.extensions` adds snapshots, leadership transfer and reads.
"""

from collections.abc import Callable, Iterable

from attrs import evolve, frozen

from seatrial.core.encoding import format_value
from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.raft import handlers
from seatrial.model.raft.messages import AppendEntries, PreVoteResponse, RequestPreVote, RequestVoteResponse
from seatrial.model.raft.replication import advance_commit
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, Server, term_at
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.real.response import Response
from seatrial.real.server import (
    Beat,
    InstallSnapshot,
    RealMessage,
    RealServer,
    TimeoutNow,
    Torn,
    is_heartbeat,
    omits_index,
)
from seatrial.support.text import Text, joined, say

Observation = dict[str, object]
"""The values to compare, keyed by display name."""


@always(Shape.ONE, RealServer, cites="")
def matches_model(server: RealServer) -> PropertyResult:
    """Every transition of a real server matches the model."""
    return (
        say("{} does not do what the model does: {}", server.id, server.differs_) if server.differs_ else None
    )


@frozen
class Transition:
    """A step of a real node, with the driver's `response`.

    ``ask(server, event)`` sends the driver a further request, such as ``look``, from a given state.
    """

    before: RealServer
    event: Event
    after: RealServer
    sends: tuple[Message, ...]
    response: Response
    ask: Callable[[RealServer, str], Response]


def compare_with_model(rules: Raft, step: Transition) -> RealServer:
    """Return the state after a step, with any difference from the model in `differs_`.

    The text becomes part of the server's state, so rewording it would invalidate checkpoints.
    """
    match step.event:  # the model cannot read these messages, and their sender has been reported
        case Receive(Message(payload=AppendEntries(prev_log_index=index))) if index < 0:
            return step.after
        case Receive(Message(payload=RequestPreVote() | PreVoteResponse())) if not isinstance(rules, PreVote):
            return step.after
    if isinstance(rules, Etcd):
        after = step.after
        difference = difference_from_model(rules, step.before, step.event, after, step.sends)
    else:
        expected = _paper_outcome(rules, step)
        after = step.after if expected is None else _with_votes(step.after, expected.local)
        difference = _difference(rules, step.event, after, step.sends, expected)
    return evolve(after, differs_=difference or _impossible_append(step) or "")


def difference_from_model(
    rules: Raft, before: RealServer, event: Event, after: Server, sends: Iterable[Message]
) -> Text | None:
    """Describe how a step differs from the model's, even where Figure 2 leaves a choice, or return None."""
    if not is_comparable(rules, event):
        return None
    return _difference(rules, event, after, sends, _model_outcome(rules, before, event))


def is_comparable(rules: Raft, event: Event) -> bool:
    """Return whether a real node's step can be compared with the model's.

    A crash within a step cannot, because the model has none. Nor can any step under rules with membership
    changes, because the model applies a configuration before it is committed.
    """
    return not (isinstance(event, Torn) or isinstance(rules, Membership))


def _difference(
    rules: Raft, event: Event, after: Server, sends: Iterable[Message], expected: Outcome | None
) -> Text | None:
    if expected is None:
        return not_possible(event)
    real, model = comparable_answers(event, sends, expected.sends)
    real = comparable_state(after) | real
    if rules.known_leader(after.id) is None:  # this variant does not track the leader
        real.pop("leader", None)
    return describe_difference(real, comparable_state(expected.local) | model)


def with_match_index(rules: Raft, step: Transition) -> tuple[Message, ...]:
    """Return a step's messages, with `match_index_` filled in where an acknowledgement omits its index.

    Figure 2's response to AppendEntries has no index, but the model needs one to handle it.
    """
    event = step.event.event if isinstance(step.event, Torn) else step.event
    append = event.message.payload if isinstance(event, Receive) else None
    if not (isinstance(append, AppendEntries) and any(map(omits_index, step.sends))):
        return step.sends
    index = rules.index_to_acknowledge(append.prev_log_index, append.entries, step.after.durable.log)
    return tuple(_recording(message, index) for message in step.sends)


def _recording(message: Message, index: int) -> Message:
    is_success = omits_index(message) and getattr(message.payload, "success", False)
    return evolve(message, match_index_=index) if isinstance(message, RealMessage) and is_success else message


def _paper_outcome(rules: Raft, step: Transition) -> Outcome | None:
    """Return the model's outcome, without the parts that Figure 2 lacks and the node does not report."""
    event = step.event
    volatile = step.after.volatile
    match event:
        case Receive(Message(payload=RequestVoteResponse(term, False) | PreVoteResponse(term, False))):
            is_current = term == step.before.durable.current_term
            is_waiting = volatile is not None and volatile.role in {Role.CANDIDATE, Role.PRE_CANDIDATE}
            if is_current and is_waiting and not step.after.running().votes_refused:
                return Outcome(step.before)
        case Receive(RealMessage() as message) if message.match_index_:
            event = Receive(_acknowledging(message, message.match_index_))
    outcome = _model_outcome(rules, step.before, event)
    if outcome is None:  # a node may ignore an event instead of refusing it
        return None if step.sends else Outcome(step.before)
    local = advance_commit(rules, outcome.local) if outcome.local.leads() else outcome.local
    if _postpones_commit(step, local):
        postponed = replace(local.running(), commit_index=step.after.running().commit_index)
        local = replace(local, volatile=postponed)
    if any(map(omits_index, step.sends)):
        return Outcome(local, tuple(_acknowledging(message, 0) for message in outcome.sends))
    return Outcome(local, outcome.sends)


def _acknowledging(message: Message, index: int) -> Message:
    has_index = hasattr(message.payload, "match_index")
    return replace(message, payload=replace(message.payload, match_index=index)) if has_index else message


def _with_votes(after: RealServer, expected: Server) -> RealServer:
    """Return `after` with the model's set of granted votes, if the real node reports none.

    The model can then check that the node wins only with enough votes.
    """
    real = after.volatile
    if real is None or real.votes_granted or not expected.volatile or expected.volatile.role is not real.role:
        return after
    return replace(after, volatile=replace(real, votes_granted=expected.volatile.votes_granted))


def _postpones_commit(step: Transition, expected: Server) -> bool:
    """Return whether a real leader commits less than the model, but catches up on its next heartbeats.

    Figure 2 allows that, since a leader may commit any replicated index N of its current term.
    """
    server = step.after
    if not (step.before.leads() and server.leads() and expected.leads()):
        return False
    previous = step.before.running().commit_index
    index = server.running().commit_index
    due = expected.running().commit_index
    is_allowed = index == previous or term_at(server.durable.log, index) == server.durable.current_term
    if not (is_allowed and previous <= index < due):
        return False
    while index < due:
        response = step.ask(server, "beat")
        if "view" not in response or response["view"]["commit"] <= index:
            return False
        index = response["view"]["commit"]
        server = replace(server, state_=response["state"])
    return index == due


def _impossible_append(step: Transition) -> Text | None:
    """Describe a sent AppendEntries that does not match its sender's role, term, log or commit index.

    Returns None if the step sent no such message.
    """
    durable = step.after.durable
    for sent in (message.payload for message in step.sends):
        if isinstance(sent, AppendEntries) and not (
            step.after.leads()
            and sent.term == durable.current_term
            and 0 <= sent.leader_commit <= step.after.running().commit_index
            and sent.prev_log_index >= 0
            and sent.prev_log_term == term_at(durable.log, sent.prev_log_index)
            and sent.entries == durable.log[sent.prev_log_index : sent.prev_log_index + len(sent.entries)]
        ):
            return say("{} is not possible in the model", sent)
    return None


def _model_outcome(rules: Raft, server: Server, event: Event) -> Outcome | None:
    if isinstance(event, Beat):
        return Outcome(server) if server.leads() else None
    if isinstance(event, Receive) and type(event.message.payload) not in handlers.RECEIVERS:
        return None
    return handlers.react(rules, server, event)


def not_possible(event: Event) -> Text:
    """Describe an event that a real server handled although it is disabled in the model."""
    return say("{} is not possible in the model", type(event).__name__)


def describe_difference(real: Observation, model: Observation) -> Text | None:
    """Describe the values of `real` that differ in `model`, or return None."""
    differences = [
        say("{} is {}, the model's {}", name, format_value(value), format_value(model.get(name)))
        for name, value in real.items()
        if value != model.get(name)
    ]
    return joined("; ", differences) if differences else None


def comparable_state(server: Server) -> Observation:
    """Return the state fields to compare."""
    durable, volatile = server.durable, server.volatile
    state: Observation = {
        "term": durable.current_term,
        "vote": durable.voted_for,
        "log": durable.log,
        "commit index": durable.commit_index_ if volatile is None else volatile.commit_index,
        "role": None if volatile is None else volatile.role,
    }
    if volatile is not None:
        peers = (item for item in volatile.progress if server.leads() and item.peer != server.id)
        state |= {
            "votes": volatile.votes_granted,
            "refusals": volatile.votes_refused,
            "leader": volatile.leader,
            "match indices": frozenset(say("{} {}", item.peer, item.match_index) for item in peers),
        }
    return state


def comparable_answers(
    event: Event, real: Iterable[Message], model: Iterable[Message]
) -> tuple[Observation, Observation]:
    """Return the messages to compare for an event: the real server's, then the model's."""
    if isinstance(event, Receive) and is_heartbeat(event.message):
        return {}, {}
    return {"answer": comparable_messages(real)}, {"answer": comparable_messages(model)}


def comparable_messages(messages: Iterable[Message]) -> frozenset[Text]:
    """Return the messages as text, except those that a leader sends at a time of its own choice."""
    return as_text(
        message
        for message in messages
        if not isinstance(message.payload, AppendEntries | TimeoutNow | InstallSnapshot)
        and not is_heartbeat(message)
    )


def as_text(messages: Iterable[Message]) -> frozenset[Text]:
    """Return the payload and destination of each message, as text."""
    return frozenset(say("{} to {}", message.payload, message.destination) for message in messages)
