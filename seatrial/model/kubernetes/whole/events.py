"""The further events of a whole cluster. A member or an API server is named by its host."""

from attrs import frozen

from seatrial.core.process import Event, Message
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.requests import Request
from seatrial.model.kubernetes.events import Show
from seatrial.model.raft.state import Durable, Log


@frozen(cache_hash=True)
class IfPossible:
    """An event that has no effect, instead of disabling its action, if the process does not accept it."""

    event: Event


# Writes


@frozen(cache_hash=True)
class Lead:
    """A leader offers to append requests."""


@frozen(cache_hash=True)
class Append:
    """A leader appends the requests that the members can forward to it."""

    leader: str
    term: int


@frozen(cache_hash=True)
class ApplyLog:
    """A member applies its committed entries. Its Raft server fills them in."""

    member: str
    entries: Log = ()


@frozen(cache_hash=True)
class Abandon:
    """The requests that a member cannot get committed time out."""

    member: str


@frozen(cache_hash=True)
class Disconnect:
    """An API server has stopped, so it answers none of its requests."""

    host: str


@frozen(cache_hash=True)
class Stuck:
    """Guard: a request cannot reach its API server, or that reaches no member."""

    message: Message


@frozen(cache_hash=True)
class AnyDown:
    """Guard: one of these members is down."""

    members: tuple[str, ...]


# Health


@frozen(cache_hash=True)
class MissLeader:
    """A member's election timeout elapses, because it hears no leader."""

    member: str


@frozen(cache_hash=True)
class Campaign:
    """A member asks for pre-votes. The `expired` members lose their lease, or their leadership."""

    member: str
    expired: frozenset[str]


@frozen(cache_hash=True)
class MissQuorum:
    """A leader runs CheckQuorum, and steps down."""

    member: str


@frozen(cache_hash=True)
class CheckHealth:
    """The load balancer checks an API server, with the result `passed`. The store fills in the rest."""

    host: str
    passed: bool
    uses_readyz: bool
    is_linked: bool = False
    is_ready: bool = False


@frozen(cache_hash=True)
class CheckStore:
    """Ask whether requests through an API server's member succeed. The answer is a `StoreHealth`."""

    host: str


@frozen(cache_hash=True)
class StoreHealth:
    """Guard: an API server is down, or its member is not serving."""

    is_serving: bool


@frozen(cache_hash=True)
class WatchStore:
    """An API server's watch brings its cache up to date, or ends because its members have no leader."""

    host: str
    ends: bool = False


@frozen(cache_hash=True)
class SetCache:
    """An API server replaces its cache, or drops it."""

    data: Data | None


@frozen(cache_hash=True)
class HasCache:
    """Guard: an API server has a cache."""


@frozen(cache_hash=True)
class IsDown:
    """Guard: an API server is down, or the load balancer's pool is empty."""


# Clients


@frozen(cache_hash=True)
class BeginRead:
    """A client starts a list, and passes it on with its restart count."""

    show: Show


@frozen(cache_hash=True)
class CanRead:
    """Guard: a client is running, and has no list under way."""


@frozen(cache_hash=True)
class FailRead:
    """A user's read gets no result."""


@frozen(cache_hash=True)
class Lost:
    """A client notices that a request or a response is lost."""

    payload: object


@frozen(cache_hash=True)
class Leads:
    """Guard: a component acts as the leader."""


@frozen(cache_hash=True)
class Order:
    """A user sends a request through the load balancer, under its next number."""

    request: Request


@frozen(cache_hash=True)
class Forget:
    """A user no longer expects an object to exist, because someone deletes it."""

    name: str


@frozen(cache_hash=True)
class SwitchRuntime:
    """A node's container runtime stops or starts. Its containers go on."""

    is_up: bool


# Maintenance


@frozen(cache_hash=True)
class ChangeMembers:
    """An operator asks the leader to add a voter, or to remove any member."""

    leader: str
    member: str
    adds: bool


@frozen(cache_hash=True)
class AddLearner:
    """An operator asks the leader to add a member that has no vote."""

    leader: str
    member: str


@frozen(cache_hash=True)
class Promote:
    """An operator asks the leader to give a learner a vote."""

    leader: str
    member: str


MemberChange = ChangeMembers | AddLearner | Promote


@frozen(cache_hash=True)
class Join:
    """An added member starts with a copy of another's state, whose Raft server fills in the last fields."""

    member: str
    source: str
    durable: Durable | None = None
    configured_at: int = 0


@frozen(cache_hash=True)
class Retire:
    """A member exits, because it was removed."""

    member: str


@frozen(cache_hash=True)
class HasBackup:
    """Guard: a snapshot has been saved."""


@frozen(cache_hash=True)
class RestoreBackup:
    """The members whose hosts are up become a new cluster. The store fills in the last fields."""

    bumps_revision: bool
    voters: frozenset[str] = frozenset()
    data: Data | None = None
    revived: frozenset[int] = frozenset()
    """The UIDs of the pods that were deleted since the backup."""
