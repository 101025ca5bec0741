"""Events that a Raft server handles, other than receiving a message."""

from attrs import frozen

from seatrial.model.raft.state import Configuration, ServerId, Value


@frozen(cache_hash=True)
class ElectionTimeout:
    """The election timeout elapses."""


@frozen(cache_hash=True)
class ClientRequest:
    """A client submits a value."""

    value: Value


@frozen(cache_hash=True)
class ChangeRequest:
    """An administrator requests a configuration change."""

    target: Configuration


@frozen(cache_hash=True)
class LeaveJoint:
    """The leader ends joint consensus by appending the new configuration."""


@frozen(cache_hash=True)
class SendAppendEntries:
    """The leader sends a peer its next entries, or a heartbeat if there are none."""

    peer: ServerId


@frozen(cache_hash=True)
class SendHeartbeat:
    """The leader sends a peer an empty AppendEntries."""

    peer: ServerId


@frozen(cache_hash=True)
class LeaderTimeout:
    """The minimum election timeout elapses without a message from the leader."""


@frozen(cache_hash=True)
class QuorumTimeout:
    """The leader runs CheckQuorum. `heard` holds the peers active during the last election timeout."""

    heard: frozenset[ServerId]


class Guard:
    """An event that can disable the step of another server. It is no step of the one that handles it."""

    __slots__ = ()


@frozen(cache_hash=True)
class DoesNotLead(Guard):
    """A guard on another server's timeout, enabled unless this server is a running leader."""


@frozen(cache_hash=True)
class IsDown(Guard):
    """A guard on another server's timeout, enabled if this server is down."""


@frozen(cache_hash=True)
class SharedTimeout:
    """The election timeouts of all running servers elapse simultaneously."""


@frozen(cache_hash=True)
class CompleteWrite:
    """The server's oldest pending write reaches its disk."""


@frozen(cache_hash=True)
class ApplyEntry:
    """The server applies its next entry. `applying` tells its inner handlers if that is etcd's change."""

    is_change: bool = False


@frozen(cache_hash=True)
class Crash:
    """The server stops and loses its volatile state."""


@frozen(cache_hash=True)
class Restart:
    """A crashed server restarts from its persistent state."""
