"""The state of a Raft cluster, as users' properties and scripts see it."""

from collections.abc import Hashable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from functools import cache, lru_cache
from typing import Any, ClassVar, Literal, Self, TypeVar, cast, get_args

from attrs import astuple, fields_dict, frozen

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.faults import Environment
from seatrial.core.field_reads import ReadTracking, Watchable, watch_fields
from seatrial.core.process import replace
from seatrial.core.view import (
    Items,
    Label,
    Links,
    NetworkView,
    Part,
    as_member,
    compared_once_read,
    hash_states,
    hashed_by_name,
    name_of,
    read_slot,
    reference_to,
)
from seatrial.model.raft.applying.state import Applied, is_lagging
from seatrial.model.raft.disk.state import UP_TO_DATE, Disk, DiskServer
from seatrial.model.raft.service.clients import Clients
from seatrial.model.raft.snapshots.state import Snapshot
from seatrial.model.raft.state import Configuration, Entry, adopted_configuration
from seatrial.model.raft.store import GET

__all__ = ["RaftView"]

RoleName = Literal["follower", "pre-candidate", "candidate", "leader", "down"]

ServerViewT = TypeVar("ServerViewT", bound="ServerView")

_Progress = tuple[tuple[str, int, int], ...]
"""The name, nextIndex and matchIndex of each peer of a leader."""


class _Role(Label):
    __slots__ = ()
    noun, values = "role", get_args(RoleName)


class _Names(Items[str]):
    """The names of some servers. Comparisons ignore the order, take servers too, and refuse unknown names."""

    __slots__ = ()

    _servers: ClassVar[tuple[str, ...]] = ()
    """The names of all servers of the cluster; see `_names_among`."""

    def __eq__(self, other: object) -> bool:
        if isinstance(other, _Names):
            return sorted(self) == sorted(other)
        if isinstance(other, tuple | list | AbstractSet):
            return sorted(self) == sorted(map(self._name, other))
        return super().__eq__(other)

    def __hash__(self) -> int:
        return hash(tuple(sorted(self)))

    def __contains__(self, server: object) -> bool:
        return super().__contains__(self._name(server))

    def __reduce__(self) -> tuple[Any, ...]:
        return _restore_names, (self._servers, tuple(self))

    def _name(self, server: object) -> str:
        name = name_of(server)
        if not isinstance(name, str):
            raise WrongUsage(f"{name!r} is not the name of a server; pass one such as 'n1'")
        if self._servers and name not in self._servers:
            raise unknown_name("server", name, self._servers, owner="the cluster")
        return name


@cache
def _names_among(servers: tuple[str, ...]) -> type[_Names]:
    """Return the class for the names in a cluster that has these servers."""
    return type(_Names.__name__, (_Names,), {"__slots__": (), "_servers": servers})


def _restore_names(servers: tuple[str, ...], names: tuple[str, ...]) -> _Names:
    return _names_among(servers)(map(reference_to, names))


_NOBODY = _Names()


@frozen
class ReadView(Part):
    """A client's read.

    Attributes:
        client: The name of the client, such as ``"r1"``.
        number: Its position among that client's operations, from 1.
        result: The value, ``""`` if nothing was written, or None until a server answers.
    """

    _identified_by: ClassVar[tuple[str, ...]] = ("client", "number")

    client: str
    number: int
    result: str | None


class _Reads(Items[ReadView]):
    __slots__ = ()


@frozen(repr=False, eq=False)
class EntryView:
    """A log entry. It also equals its value, so ``"v1" in server.committed`` works.

    Attributes:
        term: The term in which a leader received it.
        value: A client's value, such as ``"v1"``, or the text of a no-op or a configuration.
    """

    term: int
    value: str

    def __eq__(self, other: object) -> bool:
        if isinstance(other, EntryView):
            return self.term == other.term and self.value == other.value
        if isinstance(other, str) and other != repr(self):
            return self.value == other
        if isinstance(other, str | int | tuple | list | Entry):
            raise WrongUsage(f"the entry {self!r} is compared with {other!r}; compare its .term or .value")
        return NotImplemented

    def __hash__(self) -> int:
        return hash(self.value)

    def __repr__(self) -> str:
        return f"{self.term}:{self.value}"


@frozen
class _Lag:
    """The disk of a server, if it is not up to date."""

    disk: tuple[EntryView, ...]
    synced_index: int
    pending_writes: int


@frozen
class _Applied:
    """The state machine of a server, if it does not have exactly the committed entries."""

    index: int
    entries: tuple[EntryView, ...]


class _WithProgress(Part, Watchable):
    """Keeps the progress outside the fields of attrs, so that ``astuple`` and ``asdict`` leave it out."""

    __slots__ = ("_progress",)

    _progress: _Progress


@as_member
@hashed_by_name
@compared_once_read("_progress")
@frozen(repr=False, cache_hash=True)
class ServerView(_WithProgress):
    """A Raft server. One that is down has what is on its disk, and the commit index 0.

    Attributes:
        name: ``"n1"``, ``"n2"`` and so on.
        role: ``"follower"``, ``"pre-candidate"``, ``"candidate"``, ``"leader"`` or ``"down"``.
        term: Its current term.
        vote: The server that it has voted for in that term, if any.
        log: Its entries, including those in a snapshot. The entry at index 1 is ``log[0]``.
        commit_index: The highest index that it knows to be committed.
        voters: The voters of the latest configuration in its log, in order. With etcd's rules, only an
            applied one counts.
        outgoing: During a joint change, the voters of the old configuration.
        learners: The members that receive the log but do not vote.
        snapshot_index: The last index that its snapshot covers, or 0.
        transferee: The server to which it is handing over its leadership, if any.
        memory: The value that a mutant keeps for it, if any.
        has_reset_timer: With the feature ``election-timer``, whether its last step has reset its timer.
    """

    name: str
    role: RoleName
    term: int
    vote: str | None
    log: tuple[EntryView, ...]
    commit_index: int
    voters: tuple[str, ...] = _NOBODY
    outgoing: tuple[str, ...] = _NOBODY
    learners: tuple[str, ...] = _NOBODY
    snapshot_index: int = 0
    transferee: str | None = None
    memory: Any = None
    lag_: _Lag | None = None
    applied_: _Applied | None = None
    has_reset_timer: bool = False

    @property
    def applied(self) -> tuple[EntryView, ...]:
        """The entries in its state machine. Without the feature ``async-apply``, they are `committed`."""
        return self.applied_.entries if self.applied_ else self.committed

    @property
    def applied_index(self) -> int:
        """The last index that it believes to be applied."""
        return self.applied_.index if self.applied_ else self.commit_index

    @property
    def disk(self) -> tuple[EntryView, ...]:
        """The entries that a crash would leave. Without the feature ``async-writes``, that is `log`."""
        return self.lag_.disk if self.lag_ else self.log

    @property
    def synced_index(self) -> int:
        """The last index that it believes to be on its disk."""
        return self.lag_.synced_index if self.lag_ else len(self.log)

    @property
    def pending_writes(self) -> int:
        """The number of changes to its log that have not reached its disk."""
        return self.lag_.pending_writes if self.lag_ else 0

    @property
    def next_index(self) -> Mapping[str, int]:
        """By peer, the index of the next entry that a leader will send. It is empty for other roles."""
        return {reference_to(peer): index for peer, index, _ in self._read_progress()}

    @property
    def match_index(self) -> Mapping[str, int]:
        """By peer, the highest index that a leader knows to be replicated. It is empty for other roles."""
        return {reference_to(peer): index for peer, _, index in self._read_progress()}

    def _read_progress(self) -> _Progress:
        progress: _Progress | None = read_slot(self, "_progress")
        if progress is None and self.is_leader:
            raise WrongUsage("this view has no next_index or match_index; take one from the cluster again")
        return progress or ()

    def __reduce__(self) -> tuple[Any, ...]:
        return _restore_server, (astuple(self, recurse=False), getattr(self, "_progress", None))

    @property
    def is_up(self) -> bool:
        """Whether it is running."""
        return str.__ne__(self.role, "down")

    @property
    def is_leader(self) -> bool:
        """Whether it acts as a leader, even if a later term has another."""
        return str.__eq__(self.role, "leader")

    @property
    def committed(self) -> tuple[EntryView, ...]:
        """The entries up to its commit index."""
        return self.log[: self.commit_index]

    def __repr__(self) -> str:
        vote = f", voted for {self.vote}" if self.vote else ""
        log = f"log {[*self.log]}, commit {self.commit_index}"
        if self.lag_:
            log += f", disk {[*self.disk]}"
        if self.applied_:
            log += f", applied {self.applied_index}"
        return f"<{self.name}: {self.role}, term {self.term}{vote}, {log}>"


def with_progress(view: ServerViewT, progress: _Progress | None) -> ServerViewT:
    """Add a leader's progress to a new view."""
    object.__setattr__(view, "_progress", progress)  # the record is frozen
    return view


def _restore_server(fields: tuple[Any, ...], progress: _Progress | None) -> ServerView:
    return with_progress(ServerView(*fields), progress)


@frozen
class _Server:
    """The projection of a server. Results are memoized by it, so its hash covers the server's state."""

    view: ServerView
    progress: _Progress

    def __hash__(self) -> int:
        return hash((hash_states([self.view]), self.progress, *[entry.term for entry in self.view.log]))


@frozen
class _Cuts:
    """The projection of the environment."""

    links: tuple[tuple[str, ...], ...] = Links()
    directions: tuple[tuple[str, ...], ...] = Items()


@compared_once_read("_messages")
@frozen(repr=False)
class RaftView(NetworkView):
    """A Raft cluster. ``view["n1"]`` is a server.

    Attributes:
        servers: Every server, up or down, including any outside the configuration.
        cut_links: The links that are cut in both directions, each as its two ends in order.
        reads: The reads that clients have begun.
        one_way_cuts: The directions that `cut_one_way` has blocked, each as its source and destination.
    """

    _initial_voters: ClassVar[int | None] = None
    """The number of servers in the first configuration, or None for all."""

    _is_immutable: ClassVar[bool] = True

    # A property may name servers that only a larger cluster has.
    _choices: ClassVar = {"role": _Role.values, "leader": [f"n{number}" for number in range(1, 100)]}

    servers: tuple[ServerView, ...]
    cut_links: tuple[tuple[str, ...], ...] = Links()
    reads: tuple[ReadView, ...] = _Reads()
    one_way_cuts: tuple[tuple[str, ...], ...] = Items()

    @property
    def leaders(self) -> tuple[ServerView, ...]:
        """The servers that act as leaders. One that was replaced may not know it yet."""
        return Items([server for server in self.servers if server.is_leader])

    @property
    def leader(self) -> ServerView | None:
        """The one of the `leaders` with the highest term, if any."""
        return max(self.leaders, key=lambda server: server.term, default=None)

    @property
    def voters(self) -> tuple[str, ...]:
        """The voters according to the `leader` or, without one, to the most up-to-date log."""
        return self._best_informed().voters

    @property
    def outgoing(self) -> tuple[str, ...]:
        """During a joint change, the old voters, according to the same server as `voters`."""
        return self._best_informed().outgoing

    @property
    def learners(self) -> tuple[str, ...]:
        """The learners, according to the same server as `voters`."""
        return self._best_informed().learners

    def _best_informed(self) -> ServerView:
        return self.leader or max(
            self.servers, key=lambda server: (last_entry_id(server), server.commit_index)
        )

    @property
    def quorum(self) -> int:
        """The size of a majority of `voters`. A joint change also needs a majority of `outgoing`."""
        return len(self.voters) // 2 + 1

    @staticmethod
    def project(local: Any) -> Hashable:
        if isinstance(local, Environment):
            links = Links(sorted(Items(sorted(map(str, link))) for link in local.two_way_cuts))
            return _Cuts(links, Items(Items(map(str, ends)) for ends in local.one_way_cuts))
        if isinstance(local, Clients):
            reads = (item for item in local.operations if item.method == GET)
            return _Reads(ReadView(str(read.id[0]), read.id[1] + 1, read.result) for read in reads)
        if not hasattr(local, "durable"):
            return None
        return _Server(server_view(local), _progress_of(local))

    @classmethod
    def of(cls, processes: Sequence[str], parts: Sequence[Any]) -> Self:
        projections = [part for part in parts if type(part) is _Server]
        views = [part.view for part in projections]
        everyone = tuple(view.name for view in views)
        names = _names_among(everyone)
        initial = everyone[: cls._initial_voters]
        servers = Items(
            replace(
                view,
                voters=names(map(reference_to, view.voters or initial)),
                outgoing=names(map(reference_to, view.outgoing)),
                learners=names(map(reference_to, view.learners)),
            )
            for view in views
        )
        for server, projection in zip(servers, projections, strict=True):
            with_progress(server, projection.progress)
        cuts = next((part for part in parts if type(part) is _Cuts), _Cuts())
        reads = next((part for part in parts if type(part) is _Reads), _Reads())
        return cls(servers, cuts.links, reads=reads, one_way_cuts=cuts.directions)

    def members(self) -> Mapping[str, ServerView]:
        return {server.name: server for server in self.servers}

    def __hash__(self) -> int:
        return hash((hash_states(self.servers), self.cut_links, self.reads, self.one_way_cuts))

    def __getitem__(self, name: str) -> ServerView:
        return super().__getitem__(name)  # type: ignore[no-any-return]

    def __repr__(self) -> str:
        links = [*map("-".join, self.cut_links), *map("→".join, self.one_way_cuts)]
        cuts = f", cut: {' '.join(links)}" if links else ""
        return f"<Raft {', '.join(map(repr, self.servers))}{cuts}>"


_SERVER_FIELDS = (*(name for name in fields_dict(ServerView) if name != "name"), "_progress")


def _watch(view: RaftView, reads: set[str]) -> None:
    for server in view.servers:
        watch_fields(server, _SERVER_FIELDS, reads)


def _inputs(part: Any, names: Sequence[str]) -> Hashable:
    if type(part) is not _Server:
        return part  # type: ignore[no-any-return]
    values = (part.progress if name == "_progress" else getattr(part.view, name) for name in names)
    return part.view.name, *values


_READ_TRACKING = RaftView._read_tracking = ReadTracking(_watch, _inputs)  # noqa: SLF001  # it needs the class


@cache
def view_with_members(count: int) -> type[RaftView]:
    """Return the view of a cluster whose first configuration has only the first `count` servers."""

    def reduce(view: RaftView) -> tuple[Any, ...]:  # pickle cannot find this class by its name
        return _restore_view, (count, view.servers, view.cut_links, view.reads, view.one_way_cuts)

    members = {"_initial_voters": count, "_read_tracking": _READ_TRACKING, "__reduce__": reduce}
    return type(RaftView.__name__, (RaftView,), {"__slots__": (), **members})


def _restore_view(count: int, *fields: Any) -> RaftView:
    return view_with_members(count)(*fields)


def last_entry_id(server: ServerView) -> tuple[int, int]:
    """Return the term and index of a server's last entry. A greater pair means a more up-to-date log."""
    return server.log[-1].term if server.log else 0, len(server.log)


def server_view(server: Any) -> ServerView:
    """Return the view of a server of any Raft model: they have the same names for these fields.

    It has no voters if its log has no configuration. `RaftView.of` then fills in the initial ones.
    """
    durable, volatile = server.durable, server.volatile
    _, adopted = adopted_configuration(server)
    latest = adopted or Configuration(frozenset())
    snapshot = getattr(server, "snapshot", None)
    transferee = getattr(server, "transferee", None)
    return ServerView(
        name=str.__str__(server.id),
        role=cast("RoleName", _Role("down" if volatile is None else volatile.role.value)),
        term=durable.current_term,
        vote=durable.voted_for and str.__str__(durable.voted_for),
        log=Items([_entry_view(entry.term, entry.value) for entry in durable.log]),
        commit_index=0 if volatile is None else volatile.commit_index,
        voters=_Names(sorted(map(str, latest.voters))),
        outgoing=_Names(sorted(map(str, latest.outgoing))),
        learners=_Names(sorted(map(str, latest.learners))),
        snapshot_index=snapshot.index if isinstance(snapshot, Snapshot) else 0,
        transferee=transferee and str(transferee),
        memory=getattr(server, "memory", None),
        lag_=_lag_of(server.disk) if isinstance(server, DiskServer) and server.disk != UP_TO_DATE else None,
        applied_=_applied_of(server.applied) if is_lagging(server) else None,
        has_reset_timer=getattr(server, "has_reset_timer", False),
    )


def _applied_of(applied: Applied) -> _Applied:
    return _Applied(applied.index, Items([_entry_view(entry.term, entry.value) for entry in applied.entries]))


def _lag_of(disk: Disk) -> _Lag:
    return _Lag(
        Items([_entry_view(entry.term, entry.value) for entry in disk.log]), disk.synced, len(disk.writes)
    )


def _progress_of(server: Any) -> _Progress:
    volatile = server.volatile
    peers = getattr(volatile, "progress", ()) if volatile and volatile.role.value == "leader" else ()
    return tuple(sorted((str(item.peer), item.next_index, item.match_index) for item in peers))


@lru_cache(2**16)
def _entry_view(term: int, value: Hashable) -> EntryView:
    return EntryView(term, str.__str__(str(value)))
