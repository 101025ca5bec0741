"""A Raft server's persistent state, volatile state (Figure 2 of the paper) and history variables.

Fields with a trailing underscore are hidden in traces. Stored traces contain the ``__str__`` output, so it
must not change.
"""

from collections.abc import Hashable, Iterable
from functools import cached_property

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.guard import MeaninglessAnswerError
from seatrial.core.process import ArgumentEnum, ProcessId, TextEnum
from seatrial.model.raft.quorum import is_joint_quorum
from seatrial.support.text import Text, joined, say

__all__ = ["Role", "ServerId", "Volatile"]


class ServerId(ProcessId):
    """The name of a server: ``n1``, ``n2``, …"""

    __slots__ = ()


class Value(str):
    """A client command: ``v1``, ``v2``, … Each request has a distinct value."""

    __slots__ = ()


class Role(ArgumentEnum):
    """The three server states of §5.1, plus PreVote's pre-candidate."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre-candidate"
    CANDIDATE = "candidate"
    LEADER = "leader"


@frozen(cache_hash=True)
class Configuration:
    """A cluster configuration (§6).

    A quorum is a majority of `voters` and, during joint consensus, also a majority of `outgoing` (the old
    voters). `learners` receive the log but do not count towards a quorum.
    """

    voters: frozenset[ServerId]
    outgoing: frozenset[ServerId] = frozenset()
    learners: frozenset[ServerId] = frozenset()

    def __str__(self) -> str:
        text = say("voters {}", format_servers(self.voters))
        if self.outgoing:
            text = say("joint: {} and {}", format_servers(self.outgoing), format_servers(self.voters))
        return say("{}, learners {}", text, format_servers(self.learners)) if self.learners else text

    def has_quorum(self, servers: frozenset[ServerId]) -> bool:
        """Return whether some servers include a quorum. This is not a rule, so properties can rely on it."""
        return is_joint_quorum(servers, self.voters, self.outgoing)


@frozen(cache_hash=True)
class ConfChange(Configuration):
    """A configuration in the log of etcd's Raft, where it takes effect only once it is committed."""

    def applied(self) -> Configuration:
        """Return the configuration of a server that has applied this change."""
        return Configuration(self.voters, self.outgoing, self.learners)


def format_servers(servers: Iterable[ServerId]) -> Text:
    """Format a set of servers as ``{n1, n2}``."""
    return say("{{{}}}", joined(", ", sorted(map(str, servers))))


@frozen(cache_hash=True)
class Entry:
    """A log entry: a command or configuration, and the term in which the leader received it."""

    term: int
    value: Value | Configuration

    def __str__(self) -> str:
        return say("{} (term {})", self.value, self.term)


Log = tuple[Entry, ...]
"""Log indexes start at 1, as in the paper, so index i is ``log[i - 1]``."""


@frozen(cache_hash=True)
class Durable:
    """Persistent state, written to stable storage before responding to an RPC.

    `commit_index_` is nonzero only while a server is down, in variants that persist the commit index.
    """

    current_term: int = 0
    voted_for: ServerId | None = None
    log: Log = ()
    commit_index_: int = 0


@frozen(cache_hash=True)
class Progress:
    """A leader's nextIndex and matchIndex for one peer. The name comes from etcd."""

    peer: ServerId
    next_index: int
    match_index: int = 0

    def __str__(self) -> str:
        return say("{} next {} match {}", self.peer, self.next_index, self.match_index)


@frozen(cache_hash=True)
class Misconfiguration:
    """A configuration that a server has `used` since its restart, although its log has `logged`."""

    used: Configuration
    logged: Configuration


@frozen(cache_hash=True)
class Volatile:
    """State lost in a crash. Only candidates use the votes, and only leaders use `progress`.

    In variants that track the current leader, `leader` holds it while its lease lasts. If the variant still
    remembers the leader after the lease expires, it moves to `silent_leader_`. Only an override of
    `Membership.configuration_after_restart` has a `misconfiguration_`.
    """

    role: Role = Role.FOLLOWER
    commit_index: int = 0
    votes_granted: frozenset[ServerId] = frozenset()
    votes_refused: frozenset[ServerId] = frozenset()
    progress: frozenset[Progress] = frozenset()
    leader: ServerId | None = None
    silent_leader_: ServerId | None = None
    misconfiguration_: Misconfiguration | None = field(
        default=None, repr=False, metadata={OMIT_DEFAULT: True}
    )

    def __str__(self) -> str:
        return say("{}, commit index {}", self.role, self.commit_index)

    def as_role(self, role: Role) -> "Volatile":
        """Return the state in `role`. Changing role resets the votes, the indexes of peers and the leader."""
        return self if role is self.role else self.reset(role)

    def reset(self, role: Role, votes: frozenset[ServerId] = frozenset()) -> "Volatile":
        """Return the state with which the server begins a role."""
        return Volatile(role, self.commit_index, votes, misconfiguration_=self.misconfiguration_)


@frozen(cache_hash=True)
class Committed:
    """An entry that a server considered committed, with its index and the server's term at that moment."""

    index: int
    entry: Entry
    term: int

    def __str__(self) -> str:
        return say("{} at index {}, committed in term {}", self.entry, self.index, self.term)


class Lapse(TextEnum):
    """A way in which a server defeats the purpose of a feature. A correct server has none in its history."""

    SKIPPED_PRE_VOTE = "skipped pre-vote"
    GRANTED_TO_OLD_LOG = "granted to an old log"
    GRANTED_IN_LEASE = "granted in a lease"
    KEPT_TIMER = "kept its timer"


@frozen(cache_hash=True)
class History:
    """History variables, which properties may read but rules must not.

    The paper's properties refer to past elections and commits, which a crash would erase from ordinary state.
    `false_quorum_` has the servers with which a leader first passed CheckQuorum although they were no quorum.
    `committed_with_change_` is the last index that an etcd leader committed in the same step as an earlier
    `ConfChange`, and therefore with a quorum of the old voters. `committed_with_lost_change_` is the last
    index that the server had committed when a crash lost a configuration, by which it may have counted.
    """

    elected: tuple[int, ...] = ()
    committed: tuple[Committed, ...] = ()
    pre_votes_as_leader: tuple[int, ...] = ()
    false_quorum_: frozenset[ServerId] = field(default=frozenset(), repr=False, metadata={OMIT_DEFAULT: True})
    committed_with_change_: int = field(default=0, repr=False, metadata={OMIT_DEFAULT: True})

    committed_with_lost_change_: int = field(default=0, repr=False, metadata={OMIT_DEFAULT: True})
    lapses_: frozenset[Lapse] = field(default=frozenset(), repr=False, metadata={OMIT_DEFAULT: True})

    @cached_property
    def commits_only(self) -> "History":
        """This history without the elections. Projections share it, and so its `committed_log`."""
        commits = History(committed=self.committed)
        return self if commits == self else commits

    @cached_property
    def committed_log(self) -> Log | None:
        """The committed entries as a log, or None unless their indexes are 1, 2, 3 and so on."""
        entries = [item.entry for index, item in enumerate(self.committed, start=1) if item.index == index]
        return tuple(entries) if len(entries) == len(self.committed) else None

    def is_prefix_of(self, log: Log) -> bool:
        """Return whether a log starts with `committed_log`. This is much faster than a loop over entries."""
        return log[: len(self.committed)] == self.committed_log


@frozen(cache_hash=True)
class Server:
    """The local state of one server. `volatile` is None while the server is down.

    The correct rules keep no `memory`: see `SeesServer.memory_after_step`.
    """

    id: ServerId
    durable: Durable = Durable()
    volatile: Volatile | None = Volatile()
    history: History = History()
    memory: Hashable = field(default=None, kw_only=True, repr=False, metadata={OMIT_DEFAULT: True})

    def stored_log(self) -> Log:
        """Return the log that a crash would leave. It differs from ``durable.log`` only in a `DiskServer`."""
        return self.durable.log

    def synced_index(self) -> int:
        """Return the last index that the server believes to be on its disk."""
        return len(self.durable.log)

    def commit_index(self) -> int:
        """Return its commit index or, while it is down, the one on its disk."""
        return self.volatile.commit_index if self.volatile else self.durable.commit_index_

    def applied_index(self) -> int:
        """Return the last index that it believes to be applied. It lags only in an `ApplyingServer`."""
        return self.commit_index()

    def leads(self) -> bool:
        return self.volatile is not None and self.volatile.role is Role.LEADER

    def progress_of(self, peer: ServerId) -> Progress | None:
        """Return the indexes for `peer`, or None unless this server is a leader that tracks it."""
        peers = self.volatile.progress if self.volatile is not None and self.leads() else ()
        for progress in peers:
            if progress.peer == peer:
                return progress
        return None

    def running(self) -> Volatile:
        """Return the volatile state of a server that is known to be up."""
        assert self.volatile is not None, "a crashed server handles no message"
        return self.volatile


def adopted_configuration(server: Server) -> tuple[int, Configuration | None]:
    """Return the index and the value of the configuration that a server uses, or 0 and None for the first.

    This calls no rule, so properties and views can rely on it.
    """
    log = server.durable.log
    for index in range(len(log), 0, -1):
        value = log[index - 1].value
        if not isinstance(value, Configuration):
            continue
        if not isinstance(value, ConfChange):
            return index, value
        if index <= server.applied_index():
            return index, value.applied()
    return 0, None


def last_index(log: Log) -> int:
    """Return the index of the last entry, 0 for an empty log."""
    return len(log)


def term_at(log: Log, index: int) -> int | None:
    """Return the term of the entry at an index: 0 before the first, None beyond the last."""
    if index == 0:
        return 0
    if index <= -len(log):
        raise MeaninglessAnswerError(f"a mutated rule has led to the log index {index}, but the first is 1")
    return log[index - 1].term if index <= len(log) else None
