"""The state that a server needs to serve clients. All of it is volatile, except for a promise."""

from attrs import frozen

from seatrial.model.raft.state import Server, ServerId, format_servers
from seatrial.model.raft.store import Command, Pairs, Session
from seatrial.support.text import say


@frozen(cache_hash=True)
class Machine:
    """The state machine after the first `applied` entries of the log."""

    applied: int = 0
    store: Pairs = ()
    sessions: frozenset[Session] = frozenset()


@frozen(cache_hash=True)
class Proposal:
    """A command that this server appended at `index`, and its `result` once it is applied there."""

    command: Command
    index: int
    result: str | None = None

    def __str__(self) -> str:
        return (
            say("{} at {}", self.command, self.index)
            if self.result is None
            else say("{} → “{}”", self.command, self.result)
        )


@frozen(cache_hash=True)
class PendingRead:
    """A read, received from `origin`, for which a leader has yet to confirm that it still leads.

    `index` is None until the leader can choose one. `acks` are the servers that have confirmed it.
    """

    command: Command
    origin: ServerId
    index: int | None = None
    context: str = ""
    acks: frozenset[ServerId] = frozenset()

    def __str__(self) -> str:
        if self.index is None:
            return say("read of {}, postponed", self.command.client)
        return say(
            "read of {} at {}, acknowledged by {}", self.command.client, self.index, format_servers(self.acks)
        )


@frozen(cache_hash=True)
class ConfirmedRead:
    """A read that may be answered once the entries up to `index` are applied."""

    command: Command
    index: int

    def __str__(self) -> str:
        return say("read of {} at {}", self.command.client, self.index)


@frozen(cache_hash=True)
class Lease:
    """A lease, which runs from when the leader asked for it, and the servers that have granted it."""

    number: int
    acks: frozenset[ServerId]

    def __str__(self) -> str:
        return say("lease {}, granted by {}", self.number, format_servers(self.acks))


@frozen(cache_hash=True)
class Promise:
    """A follower's promise to elect nobody for an election timeout, for a lease of the leader of a term."""

    leader: ServerId
    term: int
    number: int

    def __str__(self) -> str:
        return say("lease {} of {} in term {}", self.number, self.leader, self.term)


@frozen(cache_hash=True)
class Replica(Server):
    """A server with a state machine.

    Attributes:
        pending: A leader's unconfirmed reads, oldest first.
        rounds: How many reads or leases it has asked its followers to confirm in this term.
        leases: Its leases that have not expired, oldest first.
    """

    machine: Machine = Machine()
    proposals: frozenset[Proposal] = frozenset()
    pending: tuple[PendingRead, ...] = ()
    confirmed: frozenset[ConfirmedRead] = frozenset()
    rounds: int = 0
    leases: tuple[Lease, ...] = ()
    promise: Promise | None = None
