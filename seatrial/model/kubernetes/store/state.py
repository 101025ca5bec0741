"""The state of the abstract etcd cluster and its members."""

from operator import attrgetter

from attrs import Factory, frozen

from seatrial.core.process import ProcessId, replace
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.objects import Key, ProcessState, Value, describe_deletion
from seatrial.model.kubernetes.api.requests import Payload
from seatrial.support.text import say

ETCD = ProcessId("etcd")


@frozen(cache_hash=True)
class Waiting:
    """The client awaiting a write's response, with its API server and request number."""

    client: ProcessId
    via: ProcessId
    number: int


@frozen(cache_hash=True)
class Tail:
    """A write that a leader has accepted, and not committed yet."""

    key: Key
    value: Value | None
    waiting: Waiting | None

    def __str__(self) -> str:
        return say("{}, not committed", self.value or describe_deletion(self.key))


@frozen(cache_hash=True)
class Member:
    """An etcd member, with its committed `data` and at most one uncommitted write (`tail`).

    `term` is the latest term in which it led or replicated from a leader. `is_cut` is true while it is
    partitioned from its peers.
    """

    id: str
    is_up: bool = True
    is_cut: bool = False
    term: int = 0
    data: Data = Factory(Data)
    tail: Tail | None = None

    @property
    def position(self) -> tuple[int, int]:
        """The term and length of its log, for the comparison in §5.4.1 of the Raft paper."""
        return self.term, self.data.revision + (self.tail is not None)

    @property
    def data_on_disk(self) -> Data:
        """Its data with the uncommitted write applied."""
        return self.data if self.tail is None else self.data.put(self.tail.key, self.tail.value)

    def __str__(self) -> str:
        label = self.id if self.is_up else say("{} (dead)", self.id)
        text = say("{} of term {} at {}", label, self.term, self.data)
        return say("{}; beyond that {}", text, self.tail) if self.tail else text


@frozen(cache_hash=True)
class Store(ProcessState):
    """The etcd cluster. `leader` stays in place until it crashes or another member is elected.

    `unaware` holds stale leaders: partitioned members that were replaced but still act as the leader.
    """

    members: tuple[Member, ...]
    leader: str | None = None
    term: int = 0
    snapshot: Data | None = None
    unaware: frozenset[str] = frozenset()

    @property
    def latest(self) -> Data:
        """The latest data that any member has committed and applied."""
        return max([member.data for member in self.members], key=attrgetter("revision"))

    def member(self, name: str | None) -> Member | None:
        for member in self.members:
            if member.id == name:
                return member
        return None

    @property
    def leading(self) -> Member | None:
        """The current leader, if any."""
        return self.member(self.leader)

    @property
    def connected(self) -> tuple[Member, ...]:
        """The members that are running and not partitioned."""
        return tuple(member for member in self.members if member.is_up and not member.is_cut)

    @property
    def reachable_from_leader(self) -> int:
        """How many members the leader reaches, itself included."""
        leader = self.leading
        return 1 if leader is not None and leader.is_cut else len(self.connected)

    def with_member(self, changed: Member) -> "Store":
        return replace(
            self, members=tuple(changed if member.id == changed.id else member for member in self.members)
        )


@frozen(cache_hash=True)
class Events(Payload):
    """Watch events sent from etcd to an API server."""

    data: Data

    def __str__(self) -> str:
        return say("events up to revision {}", self.data.revision)


def store_of(members: tuple[str, ...], data: Data, dead: frozenset[str] = frozenset()) -> Store:
    """Return a cluster whose members all hold `data`, led by the first member not in `dead`."""
    states = tuple(Member(name, name not in dead, data=data) for name in members)
    leader = next((member.id for member in states if member.is_up), None)
    return Store(ETCD, states, leader)
