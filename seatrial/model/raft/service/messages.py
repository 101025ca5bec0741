"""The messages of ReadIndex and of leases (dissertation §6.4)."""

from attrs import frozen

from seatrial.model.raft.store import Command
from seatrial.support.text import say


@frozen(cache_hash=True)
class Heartbeat:
    """A leader asks a follower to confirm that it still leads. The response repeats `context`."""

    term: int
    leader_commit: int
    context: str

    def __str__(self) -> str:
        return say(
            "Heartbeat(term {}, commit index {}, context {})", self.term, self.leader_commit, self.context
        )


@frozen(cache_hash=True)
class HeartbeatResponse:
    term: int
    context: str

    def __str__(self) -> str:
        return say("HeartbeatResponse(term {}, context {})", self.term, self.context)


@frozen(cache_hash=True)
class ReadIndexRequest:
    """A follower forwards a read to its leader. As in etcd, it has no term, and so is never stale."""

    command: Command

    def __str__(self) -> str:
        return say("ReadIndex(for {})", self.command.client)


@frozen(cache_hash=True)
class ReadIndexResponse:
    """The index up to which a follower must apply its log before it answers a read."""

    term: int
    command: Command
    index: int

    def __str__(self) -> str:
        return say("ReadIndexResponse(term {}, for {}, index {})", self.term, self.command.client, self.index)


@frozen(cache_hash=True)
class LeaseRequest:
    """A heartbeat that also asks the follower for a promise."""

    term: int
    leader_commit: int
    number: int

    def __str__(self) -> str:
        return say(
            "LeaseRequest(term {}, commit index {}, lease {})", self.term, self.leader_commit, self.number
        )


@frozen(cache_hash=True)
class LeaseGrant:
    term: int
    number: int

    def __str__(self) -> str:
        return say("LeaseGrant(term {}, lease {})", self.term, self.number)
