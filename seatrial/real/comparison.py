"""Differential testing: compare each transition of a real Raft node with the model's.

Any difference violates `matches_model`, unless Figure 2 of the paper leaves it open. The rules of `Etcd`
describe one library, so they leave open only nextIndex, heartbeats and when a leader sends which entries.

`seatrial.real.extensions` adds snapshots, leadership transfer and reads.
"""

from collections.abc import Callable, Collection, Iterable

from attrs import evolve, frozen

from seatrial.core.encoding import format_value
from seatrial.core.process import Event, Message, Outcome, Receive, replace
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.raft import handlers
from seatrial.model.raft.messages import AppendEntries, PreVoteResponse, RequestPreVote, RequestVoteResponse
from seatrial.model.raft.replication import advance_commit
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, Server, ServerId, term_at
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.real.response import Response
from seatrial.real.server import Beat, InstallSnapshot, RealServer, TimeoutNow, is_heartbeat, omits_index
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
    """A step of a real node, with the driver's `response`. `ask` tries an event, such as ``look``."""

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
    is_exact = isinstance(rules, Etcd)
    expected = _model_outcome(rules, step.before, step.event) if is_exact else _paper_outcome(rules, step)
    if expected is None:
        return evolve(step.after, differs_=not_possible(step.event))
    after = step.after if is_exact else _with_votes(step.after, expected.local)
    ignored = ["leader"] if rules.known_leader(after.id) is None else []
    if not is_exact and _commits_by_next_heartbeat(step, expected.local):
        ignored.append("commit index")
    answers = comparable_answers(step.event, step.sends, expected.sends)
    difference = describe_difference(after, expected.local, answers, ignored) or _impossible_append(step)
    return evolve(after, differs_=difference or "")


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
        case Receive(message) if omits_index(message):  # the leader remembers which entries it sent
            progress = step.after.progress_of(ServerId(message.source))
            index = min(progress.match_index, len(step.before.durable.log)) if progress else 0
            event = Receive(_acknowledging(message, index))
    outcome = _model_outcome(rules, step.before, event)
    if outcome is None:  # a node may ignore an event instead of refusing it
        return None if step.sends else Outcome(step.before)
    local = advance_commit(rules, outcome.local) if outcome.local.leads() else outcome.local
    if any(map(omits_index, step.sends)):
        return Outcome(local, tuple(_acknowledging(message, 0) for message in outcome.sends))
    return Outcome(local, outcome.sends)


def _acknowledging(message: Message, index: int) -> Message:
    has_index = hasattr(message.payload, "match_index")
    return replace(message, payload=replace(message.payload, match_index=index)) if has_index else message


def _with_votes(after: RealServer, expected: Server) -> RealServer:
    """Let the model count the votes of a node that reports none, to check when it wins."""
    real = after.volatile
    if real is None or real.votes_granted or not expected.volatile or expected.volatile.role is not real.role:
        return after
    return replace(after, volatile=replace(real, votes_granted=expected.volatile.votes_granted))


def _commits_by_next_heartbeat(step: Transition, expected: Server) -> bool:
    """Return whether a leader only postpones a commit. Figure 2 does not say when it takes place."""
    if not (step.before.leads() and step.after.leads() and expected.leads()):
        return False
    due = expected.running().commit_index
    is_late = step.before.running().commit_index == step.after.running().commit_index < due
    return is_late and step.ask(step.after, "beat").get("view", {}).get("commit") == due


def _impossible_append(step: Transition) -> Text | None:
    """Describe an AppendEntries that is not made of a leader's term, log and commit index."""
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


def describe_difference(
    actual: Server, expected: Server, details: tuple[Observation, Observation], ignored: Collection[str] = ()
) -> Text | None:
    """Describe how the states and the `details` of a real server and the model differ, or return None."""
    real = comparable_state(actual) | details[0]
    model = comparable_state(expected) | details[1]
    differences = [
        say("{} is {}, the model's {}", name, format_value(value), format_value(model.get(name)))
        for name, value in real.items()
        if value != model.get(name) and name not in ignored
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
