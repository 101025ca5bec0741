"""etcd as a state machine on top of the Raft model, in place of the abstract store of `etcd`.

A log entry such as ``v7`` stands for a batch of requests. One process, `ReplicatedStore`, holds the batches
by number and each member's applied data. As in etcd, a request's preconditions are evaluated when it is
applied, so all members reach the same result. `seatrial.model.kubernetes.whole.writes` has the handlers.
"""

from functools import cached_property

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import Message
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.raft.state import Entry, ServerId, Value
from seatrial.model.raft.variants.new_leader import NO_OP
from seatrial.support.text import say


@frozen(cache_hash=True)
class Proposal:
    """A request in the memory of the member that received it.

    Attributes:
        batch: The number of its batch, or 0 until a leader has appended it.
        term: The term of that leader.
        is_awaited: Whether its API server still waits for the result.
    """

    message: Message
    member: str
    batch: int = 0
    term: int = 0
    is_awaited: bool = True

    def __str__(self) -> str:
        return say("{} on {}", self.message.payload, self.member)


@frozen(cache_hash=True)
class ReplicatedStore(Store):
    """The requests given to etcd, and the data of its members. Member i is the Raft server ``n{i + 1}``.

    Attributes:
        leader: The member that appended the latest batch.
        queued: The requests that their members have not answered yet.
        batches: The requests that were appended. The entry ``v1`` stands for the first batch.
        applied: For each member, the index of the last log entry applied to its data.
        failover: History variable: the revision at which requests first went to a different leader.
        founders: The members of the initial configuration.
        vacant: The hosts whose member must join before it can run, each with the log index of its removal.
        former: The members before each restore. Those that were down still have their data.
        strays: History variable: the requests that reached a leader without a link to their member.
        disowned: History variable: the UIDs of pods that a restore or an operator's force took from a node.
        learners_: The members that have no vote, and that API servers therefore cannot use.
    """

    queued: tuple[Proposal, ...] = ()
    # It grows with the run, so hashing or printing it in each step would make long runs quadratic.
    batches: tuple[tuple[Message, ...], ...] = field(default=(), hash=False, repr=False)
    applied: tuple[int, ...] = ()
    failover: int | None = None
    founders: frozenset[str] = frozenset()
    vacant: frozenset[tuple[str, int]] = frozenset()
    former: frozenset[frozenset[str]] = frozenset()
    strays: tuple[Proposal, ...] = ()
    disowned: frozenset[int] = frozenset()
    learners_: frozenset[str] = field(default=frozenset(), repr=False, metadata={OMIT_DEFAULT: True})

    @cached_property
    def hosts(self) -> tuple[str, ...]:
        """The hosts that have a member, or may get one."""
        return tuple([member.id for member in self.members])

    @cached_property
    def latest(self) -> Data:
        return super().latest

    def index_of(self, host: str) -> int:
        return self.hosts.index(host)

    def is_vacant(self, host: str) -> bool:
        return host in dict(self.vacant)

    def requests_in(self, entry: Entry) -> tuple[Message, ...]:
        """Return the requests that a log entry stands for."""
        number = batch_of(entry)
        return self.batches[number - 1] if number else ()


def batch_of(entry: Entry) -> int:
    """Return the number of an entry's batch, or 0 for a no-op or a configuration."""
    if not isinstance(entry.value, Value) or entry.value == NO_OP:
        return 0
    return int(entry.value.removeprefix("v"))


def server_of(member: int) -> ServerId:
    return ServerId(f"n{member + 1}")
