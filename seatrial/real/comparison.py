"""Differential testing: compare each transition of a real Raft node with the model's.

Known differences between etcd and the paper are rules in `seatrial.model.raft.variants.etcd`. Any other
difference violates the `as_the_model` property.

Details that the paper leaves open are not compared: nextIndex (only an estimate), when a leader sends
entries, and heartbeats (a separate message type in etcd).
"""

from collections.abc import Iterable

from attrs import evolve

from seatrial.core.encoding import format_value
from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.text import Text, joined, say
from seatrial.model.raft import handlers
from seatrial.model.raft.events import ElectionTimeout
from seatrial.model.raft.messages import AppendEntries
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, Server, term_at
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.membership import Membership
from seatrial.real.operations import Compact, Read, SnapshotLost, Transfer, TransferTimeout
from seatrial.real.server import Beat, InstallSnapshot, RealServer, TimeoutNow, Torn, is_forced, is_heartbeat


@always(Shape.ONE, RealServer, cites="")
def as_the_model(server: RealServer) -> PropertyResult:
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
        return say("{} is not possible in the model", type(event).__name__)
    real, model = _comparable_state(after), _comparable_state(expected.local)
    if not isinstance(event, Receive) or not is_heartbeat(event.message):
        real["answer"], model["answer"] = _comparable_messages(sends), _comparable_messages(expected.sends)
    if rules.leader_remembered(before.id) is None:  # this variant does not track the leader
        real.pop("leader", None)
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


def _model_outcome(rules: Raft, server: Server, event: Event) -> Outcome | None:  # noqa: PLR0911  # one return per event type
    """Return the model's outcome for the event, or for its closest equivalent."""
    without_lease = Etcd(rules.servers, rules.batch)
    match event:
        case Beat() | Transfer() | TransferTimeout() | Read() | SnapshotLost():
            return Outcome(server) if server.leads() else None
        case Compact():
            return Outcome(server)
        case Receive(Message(payload=InstallSnapshot()) as message):
            return handlers.react(rules, server, Receive(_as_entries(message, server)))
        case Receive(Message(payload=TimeoutNow(term))):
            if term < server.durable.current_term or server.running().role is not Role.FOLLOWER:
                return Outcome(server)
            return handlers.react(without_lease, server, ElectionTimeout())
        case Receive(message) if is_forced(message):
            return handlers.react(without_lease, server, event)
    return handlers.react(rules, server, event)


def _as_entries(message: Message, server: Server) -> Message:
    """Convert a snapshot to an AppendEntries with the entries after the receiver's commit index."""
    snapshot = message.payload
    assert isinstance(snapshot, InstallSnapshot)
    last = len(snapshot.entries)
    before = min(last, server.running().commit_index)
    entries, term = snapshot.entries[before:], term_at(snapshot.entries, before) or 0
    return evolve(message, payload=AppendEntries(snapshot.term, before, term, entries, last))


def _comparable_state(server: Server) -> dict[str, object]:
    """Return the state fields to compare, keyed by display name."""
    durable, volatile = server.durable, server.volatile
    state: dict[str, object] = {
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


def _comparable_messages(messages: Iterable[Message]) -> frozenset[Text]:
    """Return the messages to compare, as text."""
    return frozenset(
        say("{} to {}", message.payload, message.destination)
        for message in messages
        if not isinstance(message.payload, AppendEntries | TimeoutNow | InstallSnapshot)
        and not is_heartbeat(message)
    )
