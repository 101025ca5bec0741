"""Assemble the actions of the specification's ``Next`` relation into a bounded `System`."""

from collections.abc import Callable, Iterator

from attrs import field, frozen
from attrs.validators import ge, in_, le

from seatrial.core.network import Network
from seatrial.core.process import Bound, Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, ActionKind, MessageAction, System
from seatrial.model.ongaro.events import (
    AdvanceCommitIndex,
    AppendEntry,
    BecomeLeader,
    ClientRequest,
    Drop,
    DropStaleResponse,
    Duplicate,
    ElectionTimeout,
    RemoveConflict,
    Restart,
    ReturnToFollower,
    SendAppendEntries,
    SendRequestVote,
    UpdateTerm,
)
from seatrial.model.ongaro.handlers import HANDLERS
from seatrial.model.ongaro.state import Server, new_server
from seatrial.model.ongaro.transitions import TRANSITIONS
from seatrial.model.raft.messages import AppendEntries, AppendEntriesResponse, Payload, RequestVoteResponse
from seatrial.model.raft.state import ServerId, Value
from seatrial.support.text import say

REACTIONS = {**TRANSITIONS, **HANDLERS}


@frozen
class OngaroBounds:
    """The cluster size and the equivalent of TLC's CONSTRAINT. Steps beyond a bound are pruned.

    Attributes:
        servers: Cluster size.
        terms: Highest term. Terms start at 1.
        entries: Maximum log length.
        values: Number of distinct client values. Each can be submitted repeatedly.
        in_flight: Maximum number of messages in flight, including copies.
        copies: Maximum number of copies of one message.
        restarts: 1 to allow restarts, 0 to forbid them.
    """

    servers: int = field(default=3, validator=[ge(1), le(7)])
    terms: int = field(default=2, validator=ge(1))
    entries: int = field(default=1, validator=ge(0))
    values: int = field(default=1, validator=ge(0))
    in_flight: int = field(default=1, validator=ge(0))
    copies: int = field(default=1, validator=ge(1))
    restarts: int = field(default=1, validator=in_((0, 1)))


def ongaro_group(bounds: OngaroBounds) -> System:
    """Build the specification's system with the given bounds."""
    servers = tuple(ServerId(f"n{number}") for number in range(1, bounds.servers + 1))
    values = tuple(Value(f"v{number}") for number in range(1, bounds.values + 1))

    return System(
        processes=servers,
        initial_locals=tuple(new_server(server, servers) for server in servers),
        react=_react,
        kinds=tuple(_kinds(servers, values, bounds)),
        network=Network(bag=True, capacity=bounds.in_flight, copies=bounds.copies),
        bounds=(
            Bound("terms", bounds.terms, Server, lambda server: int(server.durable.current_term)),
            Bound("entries", bounds.entries, Server, lambda server: len(server.durable.log)),
        ),
        symmetries=(servers, values),
        trusts_symmetry=True,
    )


def _react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
    return REACTIONS[type(event)](local, event)


def _kinds(
    servers: tuple[ServerId, ...], values: tuple[Value, ...], bounds: OngaroBounds
) -> Iterator[ActionKind]:
    """Yield the action kinds, faults last. Duplication is omitted if the bounds allow no second copy."""
    yield ActionKind("receive", "a message is handled, and leaves the network", for_message=_receive)
    yield ActionKind(
        "update-term", "a server adopts a newer term; the message stays", for_message=_update_term
    )
    yield ActionKind(
        "return-to-follower",
        "a candidate recognises the leader of its term; the message stays",
        for_message=_return_to_follower,
    )
    yield ActionKind(
        "remove-conflict",
        "a follower removes its last entry; the message stays",
        for_message=_remove_conflict,
    )
    yield ActionKind(
        "append-entry", "a follower appends an entry; the message stays", for_message=_append_entry
    )
    yield ActionKind("drop-stale", "a response from an older term is ignored", for_message=_drop_stale)
    yield ActionKind("become-leader", "a candidate becomes the leader", tuple(map(_become_leader, servers)))
    yield ActionKind(
        "advance-commit", "a leader computes its commit index", tuple(map(_advance_commit, servers))
    )
    yield ActionKind(
        "send",
        "a leader sends AppendEntries to one peer",
        tuple(_send(leader, peer) for leader in servers for peer in servers if leader != peer),
    )
    yield ActionKind(
        "ask-vote",
        "a candidate sends RequestVote to one server, perhaps itself",
        tuple(_ask_vote(candidate, peer) for candidate in servers for peer in servers),
    )
    yield ActionKind(
        "request",
        "a leader appends a client's value to its log",
        tuple(_request(server, value) for value in values for server in servers),
    )
    yield ActionKind("time-out", "a server starts an election", tuple(map(_time_out, servers)))
    if bounds.restarts:
        yield ActionKind("restart", "a server restarts", tuple(map(_restart, servers)), fault=True)
    if bounds.copies > 1 and bounds.in_flight > 1:
        yield ActionKind("duplicate", "the network duplicates a message", for_message=_duplicate, fault=True)
    yield ActionKind("drop", "the network drops a message", for_message=_drop, fault=True)


def _local_action(server: ServerId, kind: str, event: Event, description: str) -> Action:
    return Action(kind, ((server, event),), description=description)


def _become_leader(server: ServerId) -> Action:
    return _local_action(server, "become-leader", BecomeLeader(), say("{} becomes the leader", server))


def _advance_commit(server: ServerId) -> Action:
    return _local_action(
        server, "advance-commit", AdvanceCommitIndex(), say("{} computes its commit index", server)
    )


def _send(leader: ServerId, peer: ServerId) -> Action:
    return _local_action(
        leader, "send", SendAppendEntries(peer), say("{} sends AppendEntries to {}", leader, peer)
    )


def _ask_vote(candidate: ServerId, peer: ServerId) -> Action:
    recipient = "itself" if peer == candidate else peer
    return _local_action(
        candidate, "ask-vote", SendRequestVote(peer), say("{} sends RequestVote to {}", candidate, recipient)
    )


def _request(server: ServerId, value: Value) -> Action:
    return _local_action(
        server, "request", ClientRequest(value), say("a client asks {} to store {}", server, value)
    )


def _time_out(server: ServerId) -> Action:
    return _local_action(
        server, "time-out", ElectionTimeout(), say("{} times out and becomes a candidate", server)
    )


def _restart(server: ServerId) -> Action:
    return _local_action(server, "restart", Restart(), say("{} restarts", server))


def _message_action(
    kind: str,
    event: Callable[[Message], Event],
    template: str,
    *,
    payloads: tuple[type, ...] = (object,),
    consumes: bool = True,
) -> MessageAction:
    """Return a function that maps a message with one of these payload types to an action at its receiver."""

    def make_action(message: Message) -> Action | None:
        if not isinstance(message.payload, payloads):
            return None
        parts = ((message.destination, event(message)),)
        description = say(template, message.destination, message.payload, message.source, message)
        return Action(kind, parts, message, consumes, description)

    return make_action


def _message_term(message: Message) -> int:
    payload: Payload = message.payload  # type: ignore[assignment]  # always a Raft RPC
    return payload.term


_receive = _message_action("receive", Receive, "{} receives {} from {}")
_update_term = _message_action(
    "update-term",
    lambda message: UpdateTerm(_message_term(message)),
    "{} adopts the term of {} from {}",
    consumes=False,
)
_return_to_follower = _message_action(
    "return-to-follower",
    lambda message: ReturnToFollower(_message_term(message)),
    "{} becomes a follower at {} from {}",
    payloads=(AppendEntries,),
    consumes=False,
)
_remove_conflict = _message_action(
    "remove-conflict",
    RemoveConflict,
    "{} removes its last entry at {} from {}",
    payloads=(AppendEntries,),
    consumes=False,
)
_append_entry = _message_action(
    "append-entry",
    AppendEntry,
    "{} appends the entry of {} from {}",
    payloads=(AppendEntries,),
    consumes=False,
)
_drop_stale = _message_action(
    "drop-stale",
    lambda message: DropStaleResponse(_message_term(message)),
    "{} ignores the late {} from {}",
    payloads=(RequestVoteResponse, AppendEntriesResponse),
)
_duplicate = _message_action("duplicate", Duplicate, "duplicated: {3}", consumes=False)
_drop = _message_action("drop", lambda _: Drop(), "lost: {3}")
