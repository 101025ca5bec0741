"""The events and parameters of leadership transfer, snapshots and reads on real nodes.

This module also converts membership changes to and from the notation of etcd's library.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import permutations, starmap

from attrs import evolve, frozen

from seatrial.core.faults import ENVIRONMENT, Environment, Spend
from seatrial.core.parameter import Parameter
from seatrial.core.process import Event, Outcome, Passed
from seatrial.core.system import Action, ActionKind
from seatrial.model.raft.state import Configuration, Server, ServerId, Value
from seatrial.model.raft.store import GET, Command
from seatrial.support.text import say

OPERATIONS = (
    Parameter("torn", "1 also allows crashes within a step: before, while or after saving", 0, maximum=1),
    Parameter("transfers", "leadership transfer requests", 0),
    Parameter("compactions", "log compactions", 0),
    Parameter("reads", "client reads", 0),
    Parameter(
        "lease-reads", "1 serves reads from the leader's lease, 0 confirms leadership first", 0, maximum=1
    ),
)
"""Parameters that need optional parts of the driver protocol."""

STEP_DOWN = Parameter("step-down", "1 makes a removed leader step down, 0 lets it keep leading", 0, maximum=1)

BUDGETS = ("transfers", "compactions", "reads")


@frozen(cache_hash=True)
class Requests(Environment):
    """The environment process's state, extended with a counter for each operation."""

    transfers: int = 0
    compactions: int = 0
    reads: int = 0


class Change(Value):
    """The value of a configuration entry: ``+n4`` adds a voter, ``~n4`` a learner, ``-n3`` removes."""

    __slots__ = ()


SIGNS = {"v": "+", "r": "-", "l": "~"}
"""Display signs for the library's prefixes: voter, removal and learner."""


def decode_change(change: str) -> Change:
    """Convert the library's ``v4 r3`` to ``+n4 -n3``. ``leave``, which ends joint consensus, is kept."""
    if change == "leave":
        return Change(change)
    return Change(" ".join(f"{SIGNS[part[0]]}n{part[1:]}" for part in change.split()))


def apply_change(current: Configuration, change: Change) -> Configuration:
    """Return the configuration after a change. A change of several servers begins joint consensus."""
    if change == "leave":
        return evolve(current, outgoing=frozenset())
    signs = {ServerId(part[1:]): part[0] for part in change.split()}
    voters = {server for server, sign in signs.items() if sign == SIGNS["v"]}
    learners = {server for server, sign in signs.items() if sign == SIGNS["l"]}
    return Configuration(
        voters=current.voters.difference(signs) | voters,
        outgoing=current.voters if len(signs) > 1 else frozenset(),
        learners=current.learners.difference(signs) | learners,
    )


def encode_change(target: Configuration, current: Configuration) -> str:
    """Return the change from `current` to `target` in the library's notation."""
    removed = (current.voters | current.learners) - target.voters - target.learners
    steps = {"v": target.voters - current.voters, "l": target.learners - current.learners, "r": removed}
    return " ".join(f"{kind}{server[1:]}" for kind, servers in steps.items() for server in sorted(servers))


@frozen(cache_hash=True)
class Transfer:
    """An administrator requests a leadership transfer."""

    to: ServerId


@frozen(cache_hash=True)
class TransferTimeout:
    """A leader aborts a leadership transfer after an election timeout."""


@frozen(cache_hash=True)
class SnapshotLost:
    """A leader is notified that sending a snapshot failed."""

    to: ServerId


@frozen(cache_hash=True)
class Compact:
    """A server replaces its applied entries with a snapshot (§7)."""


@frozen(cache_hash=True)
class Read:
    """A client read, addressed to the server `at`.

    Within one step, the event passes through every server to collect the highest `committed` index. A
    linearizable read must observe at least that index.
    """

    at: ServerId
    number: int = 0
    committed: int = 0


@frozen(cache_hash=True)
class Attempt:
    """The event in which a leader or follower asks the library for the read index of a `Read`.

    Equal attempts have the same request context. A retry with a fresh context has a higher `serial`.
    """

    number: int
    committed: int
    serial: int = 1


def context_of(read: Read | Attempt) -> str:
    """Return the request context of a read, which the library hands back with the read index."""
    context = f"{read.number} {read.committed}"
    return f"{context} {read.serial}" if isinstance(read, Attempt) else context


def command_of(context: str) -> Command:
    """Convert a request context to a command of the model. Read 1 comes from the client c1."""
    number, _, *serial = context.split()
    return Command(f"c{number}", int(serial[0]) if serial else 1, GET, "x")


@frozen(cache_hash=True)
class Answered:
    """A completed read. Index `committed` was committed when it began, and it observed index `seen`."""

    number: int
    committed: int
    seen: int

    def __str__(self) -> str:
        template = "read {} began when index {} was committed, and sees the log up to index {}"
        return say(template, self.number, self.committed, self.seen)


def number_read(environment: Environment, event: Event) -> Outcome | None:
    """Assign the next sequence number to a read, in the environment process."""
    if not isinstance(event, Read) or not isinstance(environment, Requests):
        return None
    number = environment.reads + 1
    return Outcome(evolve(environment, reads=number), passes=evolve(event, number=number))


def observe_commit(server: Server, read: Read) -> Read:
    """Return the read with `committed` raised to the highest index that `server` has ever committed."""
    highest = max((commit.index for commit in server.history.committed), default=0)
    return evolve(read, committed=max(read.committed, highest))


def operation_kinds(
    servers: Sequence[ServerId], parameters: Mapping[str, int], *, check_quorum: bool
) -> Iterator[ActionKind]:
    """Yield the action kinds of the operations that have a nonzero budget."""
    if parameters.get("transfers"):
        pairs = tuple(starmap(_transfer, permutations(servers, 2)))
        yield ActionKind("transfer", "an administrator requests a leadership transfer", pairs)
        if not check_quorum:  # otherwise the quorum check also aborts transfers
            timeouts = tuple(map(_transfer_timeout, servers))
            yield ActionKind("transfer-time-out", "a leadership transfer times out", timeouts)
    if parameters.get("compactions"):
        yield ActionKind(
            "compact", "a server compacts its log into a snapshot", tuple(map(_compact, servers))
        )
        if parameters["losses"]:
            pairs = tuple(starmap(_snapshot_lost, permutations(servers, 2)))
            yield ActionKind("snapshot-lost", "a leader hears that its snapshot did not arrive", pairs)
    if parameters.get("reads"):
        yield ActionKind(
            "read", "a client asks a leader to read", tuple(_read(server, servers) for server in servers)
        )


def _transfer_timeout(server: ServerId) -> Action:
    description = say("{} aborts its leadership transfer after a timeout", server)
    return Action("transfer-time-out", ((server, TransferTimeout()),), description=description)


def _transfer(leader: ServerId, to: ServerId) -> Action:
    parts = ((leader, Transfer(to)), (ENVIRONMENT, Spend("transfers")))
    return Action("transfer", parts, description=say("an administrator asks {} to let {} lead", leader, to))


def _compact(server: ServerId) -> Action:
    parts = ((server, Compact()), (ENVIRONMENT, Spend("compactions")))
    return Action("compact", parts, description=say("{} compacts its log into a snapshot", server))


def _snapshot_lost(leader: ServerId, to: ServerId) -> Action:
    description = say("{} hears that its snapshot did not reach {}", leader, to)
    return Action("snapshot-lost", ((leader, SnapshotLost(to)),), description=description)


def _read(leader: ServerId, servers: Sequence[ServerId]) -> Action:
    others = tuple((server, Passed()) for server in servers if server != leader)
    parts = ((ENVIRONMENT, Read(leader)), *others, (leader, Passed()))
    return Action("read", parts, description=say("a client asks {} to read", leader))
