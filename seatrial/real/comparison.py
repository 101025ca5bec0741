"""Differential testing: compare each transition of a real Raft node with the model's.

Known differences between etcd and the paper are rules in `seatrial.model.raft.variants.etcd`. Any other
difference violates the `matches_model` property.

Details that the paper leaves open are not compared: nextIndex (only an estimate), when a leader sends
entries, and heartbeats (a separate message type in etcd).

`seatrial.real.extensions` adds snapshots, leadership transfer and reads.
"""

from collections.abc import Iterable

from seatrial.core.encoding import format_value
from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.raft import handlers
from seatrial.model.raft.messages import AppendEntries
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server
from seatrial.model.raft.variants.membership import Membership
from seatrial.real.server import Beat, InstallSnapshot, RealServer, TimeoutNow, Torn, is_heartbeat
from seatrial.support.text import Text, joined, say

Observation = dict[str, object]
"""The values to compare, keyed by display name."""


@always(Shape.ONE, RealServer, cites="")
def matches_model(server: RealServer) -> PropertyResult:
    """Every transition of a real server matches the model."""
    return (
        say("{} does not do what the model does: {}", server.id, server.differs_) if server.differs_ else None
    )


def difference_from_model(
    rules: Raft, before: RealServer, event: Event, after: Server, sends: Iterable[Message]
) -> Text | None:
    """Describe how a real server's next state or messages differ from the model's, or return None.

    The text becomes part of the server's state, so rewording it would invalidate checkpoints.
    """
    # Not comparable: the model has no mid-step crashes, and applies configurations before they are committed.
    if isinstance(event, Torn) or isinstance(rules, Membership):
        return None
    expected = _model_outcome(
        rules, Server(before.id, before.durable, before.volatile, before.history), event
    )
    if expected is None:
        return not_possible(event)
    real, model = comparable_answers(event, sends, expected.sends)
    real, model = comparable_state(after) | real, comparable_state(expected.local) | model
    if rules.known_leader(before.id) is None:  # this variant does not track the leader
        real.pop("leader", None)
    return describe_difference(real, model)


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
    differing = [name for name in real if real[name] != model.get(name)]
    if not differing:
        return None
    return joined(
        "; ",
        (
            say("{} is {}, the model's {}", name, format_value(real[name]), format_value(model.get(name)))
            for name in differing
        ),
    )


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
        state |= {
            "votes": volatile.votes_granted,
            "refusals": volatile.votes_refused,
            "leader": volatile.leader,
            "match indices": frozenset(
                say("{} {}", item.peer, item.match_index) for item in volatile.progress
            ),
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
