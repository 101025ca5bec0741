"""The events that cluster processes handle, in addition to `seatrial.core.process.Receive`."""

from attrs import frozen

from seatrial.core.process import Message, ProcessId
from seatrial.model.kubernetes.api.objects import NodeName, Role
from seatrial.model.kubernetes.api.requests import Request


@frozen(cache_hash=True)
class Crash:
    """A process crashes. `with_host` is true if its whole host failed."""

    with_host: bool = False


@frozen(cache_hash=True)
class Restart:
    """A crashed process restarts."""


# etcd


@frozen(cache_hash=True)
class Transact:
    """An API server sends a client's request to an etcd member (None: any running member)."""

    message: Message
    member: str | None = None


@frozen(cache_hash=True)
class Show:
    """The API server `via` reads from etcd on behalf of `reader`.

    The read is linearizable if `is_quorum`, and otherwise serializable (possibly stale). The response
    includes the etcd revision if `tells_revision`.
    """

    reader: ProcessId
    role: Role
    node: NodeName | None
    via: ProcessId
    member: str | None = None
    is_quorum: bool = True
    session: int = 0
    tells_revision: bool = False


@frozen(cache_hash=True)
class Feed:
    """etcd sends watch events to an API server."""

    apiserver: ProcessId
    member: str | None = None


@frozen(cache_hash=True)
class CrashMember:
    """An etcd member crashes."""

    member: str


@frozen(cache_hash=True)
class RestartMember:
    """A crashed member restarts from the data on its disk."""

    member: str


@frozen(cache_hash=True)
class CutMember:
    """A member is partitioned from its peers. API servers can still reach it."""

    member: str


@frozen(cache_hash=True)
class HealMember:
    """A partitioned member reconnects to its peers."""

    member: str


@frozen(cache_hash=True)
class Replicate:
    """The leader brings a member up to date."""

    member: str


@frozen(cache_hash=True)
class Elect:
    """A member is elected after the previous leader crashed or was partitioned."""

    member: str


@frozen(cache_hash=True)
class Save:
    """An operator saves a snapshot of a member's data."""

    member: str


@frozen(cache_hash=True)
class Restore:
    """An operator restores every member from the snapshot."""


# API server


@frozen(cache_hash=True)
class Admit:
    """The API server authorizes a request."""

    message: Message


@frozen(cache_hash=True)
class TurnAway:
    """The API server rejects an unauthorized request."""

    message: Message


@frozen(cache_hash=True)
class Serve:
    """The API server passes a list request to etcd."""


@frozen(cache_hash=True)
class ServeCached:
    """The API server serves a list request from its watch cache."""

    reader: ProcessId
    role: Role
    node: NodeName | None
    session: int = 0


@frozen(cache_hash=True)
class Watch:
    """The API server requests watch events from etcd."""


@frozen(cache_hash=True)
class StandBy:
    """Guard: enabled if etcd may be restored while the process is in its current state."""


@frozen(cache_hash=True)
class Stop:
    """An operator stops an API server that has no watch events in flight."""


@frozen(cache_hash=True)
class Hang:
    """An API server stops responding, but its port stays open."""


@frozen(cache_hash=True)
class Probe:
    """A load balancer's health check. `answers` records whether the API server is really responsive."""

    apiserver: ProcessId
    passed: bool
    answers: bool


# Clients


@frozen(cache_hash=True)
class BeginList:
    """A client starts a list request, at most one at a time. `session` is its restart count."""

    is_cached: bool = False
    session: int = 0


@frozen(cache_hash=True)
class LoseContact:
    """A client detects that no API server is reachable."""


@frozen(cache_hash=True)
class Submit:
    """A user sends a request. Requests are numbered consecutively from 1."""

    number: int
    request: Request
    via: ProcessId


@frozen(cache_hash=True)
class GiveUp:
    """A user's request times out."""


@frozen(cache_hash=True)
class Forward:
    """The load balancer forwards a request to an API server."""

    message: Message


# kubelet


@frozen(cache_hash=True)
class StartContainer:
    """A container has started. `number` is its index in the pod's sandbox."""

    pod: str
    number: int


@frozen(cache_hash=True)
class RestartContainer:
    """A kubelet restarts a failed container."""

    pod: str
    number: int


@frozen(cache_hash=True)
class FailContainer:
    """A container fails."""

    pod: str
    number: int


@frozen(cache_hash=True)
class EndSandbox:
    """A pod sandbox finishes terminating."""

    pod: str


@frozen(cache_hash=True)
class StartStaticPod:
    """A kubelet starts a static pod from a local manifest."""

    pod: str


@frozen(cache_hash=True)
class Renew:
    """A kubelet renews its node's lease."""
