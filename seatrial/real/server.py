"""Convert between the driver's JSON and the model's states, messages and events.

Real nodes appear as `Server` values, so Raft's properties and trace renderers work on them unchanged. Data
that only the driver needs is kept in fields with a trailing underscore, which traces hide.
"""

import json
from collections.abc import Hashable, Iterable, Mapping

from attrs import evolve, field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import Event, Message, Receive
from seatrial.model.raft.events import (
    ChangeRequest,
    ClientRequest,
    Crash,
    ElectionTimeout,
    LeaderTimeout,
    QuorumTimeout,
    Restart,
)
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.service.messages import ReadIndexRequest, ReadIndexResponse
from seatrial.model.raft.state import (
    Committed,
    Configuration,
    Durable,
    Entry,
    History,
    Log,
    Progress,
    Role,
    Server,
    ServerId,
    Value,
    Volatile,
    term_at,
)
from seatrial.model.raft.variants.new_leader import NO_OP
from seatrial.real.operations import (
    Answered,
    Attempt,
    Compact,
    Read,
    SnapshotLost,
    Transfer,
    TransferTimeout,
    command_of,
    context_of,
    decode_change,
    encode_change,
)
from seatrial.real.response import Response
from seatrial.support.text import say

NO_MEMBERS = Configuration(frozenset())


@frozen(cache_hash=True)
class RealServer(Server):
    """The observable state of a real node.

    Attributes:
        panic: The panic message, if the node panicked.
        differs_: How its last transition differed from the model, if at all.
        state_: The driver's id for the node's complete internal state.
        members_: The active configuration while the node is up.
        answered: The reads completed in its last step.
        compacted: The last index in its snapshot. `durable.log` still includes those entries.
        transferee_: The target of the leadership transfer in progress, if any.
    """

    panic: str = ""
    differs_: str = ""
    state_: str = ""
    members_: Configuration = NO_MEMBERS
    answered: tuple[Answered, ...] = ()
    compacted: int = 0
    transferee_: ServerId | None = None


@frozen(cache_hash=True)
class RealMessage(Message):
    """A message from a real node. `wire_` is its JSON, which is passed to the driver on delivery.

    Only the model reads `match_index_`, the index that a successful response to AppendEntries omits. Messages
    are ordered by class and then by field, so a subclass or an earlier field would change shortest traces.
    """

    wire_: str = ""
    match_index_: int = field(default=0, repr=False, metadata={OMIT_DEFAULT: True})

    __str__ = Message.__str__


@frozen(cache_hash=True)
class TimeoutNow:
    """Makes the target of a leadership transfer start an election (dissertation §3.10)."""

    term: int

    def __str__(self) -> str:
        return say("TimeoutNow(term {})", self.term)


@frozen(cache_hash=True)
class InstallSnapshot:
    """A snapshot for a follower that needs entries the leader has compacted (§7)."""

    term: int
    entries: Log

    def __str__(self) -> str:
        index = len(self.entries)
        return say("InstallSnapshot(term {}, index {} of term {})", self.term, index, self.entries[-1].term)


@frozen(cache_hash=True)
class Beat:
    """The leader's heartbeat timer fires. Unlike the model, a real leader sends to all peers at once."""


@frozen(cache_hash=True)
class Torn:
    """An event interrupted by a crash ``before``, ``while`` or ``after`` its result is persisted."""

    event: Event
    moment: str


ROLES = {
    "follower": Role.FOLLOWER,
    "precandidate": Role.PRE_CANDIDATE,
    "candidate": Role.CANDIDATE,
    "leader": Role.LEADER,
}


def number_of(server: str) -> int:
    """Convert a server name such as ``n1`` to the driver's numeric id."""
    return int(server[1:])


def server_id(number: int | str) -> ServerId:
    """Convert the driver's numeric id to a server name."""
    return ServerId(f"n{number}")


def name_of(number: int | None) -> ServerId | None:
    """Convert an optional id to a server name. Id 0 means no server."""
    return server_id(number) if number else None


SIMPLE_EVENTS: Mapping[type, str] = {
    ElectionTimeout: "campaign",
    LeaderTimeout: "lease",
    Beat: "beat",
    TransferTimeout: "quorum",
    Compact: "compact",
    Crash: "crash",
    Restart: "restart",
}
"""Protocol names of the events that take no arguments."""


def encode_request(event: Event, members: Configuration) -> Response | None:  # noqa: PLR0911  # one return per event type
    """Encode an event as request fields, or return None if the protocol has no equivalent.

    `members` is the node's active configuration.
    """
    if type(event) in SIMPLE_EVENTS:
        return {"do": SIMPLE_EVENTS[type(event)]}
    match event:
        case ClientRequest(value):
            return {"do": "propose", "value": value}
        case QuorumTimeout(heard):
            return {"do": "quorum", "heard": sorted(map(number_of, heard))}
        case Transfer(to):
            return {"do": "transfer", "to": number_of(to)}
        case SnapshotLost(to):
            return {"do": "unsent", "to": number_of(to)}
        case ChangeRequest(target):
            return {"do": "change", "value": encode_change(target, members)}
        case Read() | Attempt():
            return {"do": "read" if isinstance(event, Read) else "ask", "value": context_of(event)}
        case Receive(RealMessage(wire_=wire)):
            return {"do": "receive", "message": json.loads(wire)}
        case Torn(inner, moment):
            request = encode_request(inner, members)
            return None if request is None else {**request, "crash": moment}
    return None


def decode_message(wire: Response, log: Log) -> Message:
    """Decode a message. `log` is the sender's log."""
    text = json.dumps(wire, sort_keys=True, separators=(",", ":"))
    return RealMessage(server_id(wire["from"]), server_id(wire["to"]), _decode_payload(wire, log), text)


def _decode_payload(wire: Response, log: Log) -> Hashable:  # noqa: C901, PLR0911  # one return per message type
    term, index, log_term = wire["term"], wire.get("index") or 0, wire.get("logTerm") or 0
    granted, commit = not wire.get("reject", False), wire.get("commit") or 0
    match wire["type"]:
        case "MsgVote":
            return RequestVote(term, index, log_term)
        case "MsgVoteResp":
            return RequestVoteResponse(term, granted)
        case "MsgPreVote":
            return RequestPreVote(term, index, log_term)
        case "MsgPreVoteResp":
            return PreVoteResponse(term, granted)
        case "MsgApp":
            return AppendEntries(term, index, log_term, decode_log(wire.get("entries") or ()), commit)
        case "MsgAppResp":
            return AppendEntriesResponse(term, granted, index if granted else 0)
        case "MsgHeartbeat":  # its commit index is capped at the follower's match index
            return AppendEntries(term, commit, term_at(log, max(commit, 0)) or 0, (), commit)
        case "MsgHeartbeatResp":
            return AppendEntriesResponse(term, success=True, match_index=0)
        case "MsgTimeoutNow":
            return TimeoutNow(term)
        case "MsgSnap":
            return InstallSnapshot(term, decode_log(wire["snapshot"]))
        case "MsgReadIndex":
            return ReadIndexRequest(command_of(wire["entries"][0]["value"]))
        case "MsgReadIndexResp":
            return ReadIndexResponse(term, command_of(wire["entries"][0]["value"]), index)
    raise ValueError(f"unsupported message type {wire['type']}")


def is_heartbeat(message: Message) -> bool:
    """Return whether this is an etcd heartbeat or heartbeat response, which basic Raft lacks."""
    return isinstance(message, RealMessage) and '"type":"MsgHeartbeat' in message.wire_


def omits_index(message: Message) -> bool:
    """Return whether this response to AppendEntries lacks an index, as it does in Figure 2."""
    wire = json.loads(message.wire_) if isinstance(message, RealMessage) else {}
    return wire.get("type") == "MsgAppResp" and wire.get("index") is None


def is_forced(message: Message) -> bool:
    """Return whether this vote request is part of a leadership transfer, and so overrides leases."""
    return isinstance(message, RealMessage) and '"force":true' in message.wire_


def decode_log(entries: Iterable[Response]) -> Log:
    """Decode log entries. An empty value is a leader's no-op."""
    return tuple(
        Entry(
            entry["term"],
            decode_change(entry["change"]) if entry.get("change") else Value(entry["value"]) or NO_OP,
        )
        for entry in entries
    )


def decode_server(before: Server, response: Response, event: Event = None) -> RealServer:
    """Decode a node's state after `event` and update its history variables."""
    view = response["view"]
    log, term = decode_log(view["log"]), view["term"]
    volatile = _decode_volatile(view) if view["up"] else None
    durable = Durable(term, name_of(view["vote"]), log, 0 if view["up"] else view["commit"])
    history = before.history
    was_leader = before.leads() and before.durable.current_term == term
    if volatile is not None and volatile.role is Role.LEADER and not was_leader:
        history = evolve(history, elected=(*history.elected, term))
    if volatile is not None:
        new = _new_commits(history, term, enumerate(log[: volatile.commit_index], start=1))
    elif isinstance(event, Torn):
        # Applied entries count as committed even if nothing was saved. The saved term may be stale, too.
        applied = decode_log(response.get("applied", ()))
        message = event.event.message if isinstance(event.event, Receive) else None
        message_term = getattr(message and message.payload, "term", 0)
        term = max(term, message_term, *(entry.term for entry in applied))
        new = _new_commits(history, term, enumerate(applied, start=before.running().commit_index + 1))
    else:
        new = ()
    if new:
        history = evolve(history, committed=(*history.committed, *new))
    return RealServer(
        before.id,
        durable,
        volatile,
        history,
        state_=response["state"],
        members_=_decode_members(view.get("members", {})),
        compacted=view.get("compact", 0),
        transferee_=name_of(view.get("target", 0)),
        answered=tuple(_decode_read(read, view["commit"]) for read in response.get("reads", ())),
    )


def _decode_members(members: Response) -> Configuration:
    names = ("voters", "outgoing", "learners")
    return Configuration(*(frozenset(map(server_id, members.get(name) or ())) for name in names))


def _decode_read(read: Response, applied: int) -> Answered:
    """Decode a read, which the application serves once its index has been applied."""
    number, committed, *_ = map(int, read["value"].split())
    return Answered(number, committed, max(read["index"], applied))


def _new_commits(history: History, term: int, entries: Iterable[tuple[int, Entry]]) -> tuple[Committed, ...]:
    """Return commit records for the (index, entry) pairs that are not yet in `history`."""
    recorded = {(commit.index, commit.entry) for commit in history.committed}
    return tuple(Committed(index, entry, term) for index, entry in entries if (index, entry) not in recorded)


def _decode_volatile(view: Response) -> Volatile:
    role = ROLES[view["role"]]
    votes = (view.get("votes") or {}) if role in {Role.CANDIDATE, Role.PRE_CANDIDATE} else {}
    granted = frozenset(server_id(peer) for peer, vote in votes.items() if vote is True)
    refused = frozenset(server_id(peer) for peer, vote in votes.items() if vote is False)
    peers = view.get("peers") or ()
    progress = (Progress(server_id(peer["id"]), peer.get("next") or 0, peer["match"]) for peer in peers)
    leader = name_of(view.get("lead")) if role is Role.FOLLOWER else None
    active, expired = (leader, None) if view.get("lease", True) else (None, leader)
    return Volatile(role, view["commit"], granted, refused, frozenset(progress), active, expired)
