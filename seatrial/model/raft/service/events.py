"""The events of clients and of the servers that serve them, other than receiving a message."""

from attrs import frozen

from seatrial.model.raft.events import Guard
from seatrial.model.raft.service.state import Promise
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.store import Command


@frozen(cache_hash=True)
class Call:
    """A client begins its next operation."""

    command: Command


@frozen(cache_hash=True)
class Retry:
    """A client's request is sent again or, if it `is_late`, a copy arrives after the operation has ended."""

    command: Command
    is_late: bool


@frozen(cache_hash=True)
class Return:
    """A client receives the result of its operation."""

    command: Command
    result: str


@frozen(cache_hash=True)
class Submit:
    """A server receives a client's request."""

    command: Command


@frozen(cache_hash=True)
class Reply:
    """A server sends the result of a command. It passes on a `Return`."""

    command: Command


@frozen(cache_hash=True)
class Confirm:
    """A leader sends a peer the heartbeat for its latest read, or the request for its latest lease."""

    peer: ServerId


@frozen(cache_hash=True)
class StartLease:
    """A leader starts the clock of a new lease."""


@frozen(cache_hash=True)
class LeaseExpires:
    """A leader's oldest lease runs out, by its own clock."""


@frozen(cache_hash=True)
class PromiseExpires:
    """A follower's promise to `leader` runs out, by its own clock. It passes on a `LeaseHasExpired`."""

    leader: ServerId


@frozen(cache_hash=True)
class LeaseHasExpired(Guard):
    """A guard on a follower's timeout that stands for the clocks. It changes nothing at the leader."""

    promise: Promise
