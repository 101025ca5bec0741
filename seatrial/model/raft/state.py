"""The state of a server: on disk, in memory, and as an observer notes it (Figure 2, "State")."""

from collections.abc import Iterable
from enum import Enum

from attrs import frozen

from seatrial.core.process import ProcessId
from seatrial.core.text import Text, joined, say


class ServerId(ProcessId):
    """The name of a server: ``n1``, ``n2``, …"""

    __slots__ = ()


class Value(str):
    """What a client asks to be stored: ``v1``, ``v2``, … No two requests carry the same."""

    __slots__ = ()


class Role(Enum):
    """The three roles of §5.1, and the one that PreVote adds (`seatrial.model.raft.variants.pre_vote`)."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre-candidate"
    CANDIDATE = "candidate"
    LEADER = "leader"

    # The value's own hash, without the detour that Enum takes through Python code.
    __hash__ = object.__hash__

    def __str__(self) -> str:
        return self.value


@frozen(cache_hash=True)
class Configuration:
    """The members of a group, if they can change (`seatrial.model.raft.variants.membership`).

    The `voters` decide; in a joint phase, a majority of the `outgoing` must agree, too. The `learners` only
    receive the log.
    """

    voters: frozenset[ServerId]
    outgoing: frozenset[ServerId] = frozenset()
    learners: frozenset[ServerId] = frozenset()

    def __str__(self) -> str:
        said = say("voters {}", named(self.voters))
        if self.outgoing:
            said = say("joint: {} and {}", named(self.outgoing), named(self.voters))
        return say("{}, learners {}", said, named(self.learners)) if self.learners else said


def named(servers: Iterable[ServerId]) -> Text:
    """Return a set of servers: ``{n1, n2}``."""
    return say("{{{}}}", joined(", ", sorted(map(str, servers))))


@frozen(cache_hash=True)
class Entry:
    """One entry of the log: the term in which a leader received it, and a value or a configuration."""

    term: int
    value: Value | Configuration

    def __str__(self) -> str:
        return say("{} (term {})", self.value, self.term)


Log = tuple[Entry, ...]
"""The entries from index 1 on: the entry at index i is `log[i - 1]`, as the paper counts from 1."""


@frozen(cache_hash=True)
class Durable:
    """Persistent state: on stable storage before any message is answered.

    The `commit_index_` is that of a server that is down, if its protocol saves it; else 0.
    """

    current_term: int = 0
    voted_for: ServerId | None = None
    log: Log = ()
    commit_index_: int = 0


@frozen(cache_hash=True)
class Progress:
    """A leader's knowledge of one peer, as etcd calls it, too."""

    peer: ServerId
    next_index: int
    match_index: int = 0

    def __str__(self) -> str:
        return say("{} next {} match {}", self.peer, self.next_index, self.match_index)


@frozen(cache_hash=True)
class Volatile:
    """State in memory: lost in a crash. The votes are a candidate's, the progress a leader's.

    `leader` is whom a server heard from, if its protocol remembers that
    (`seatrial.model.raft.variants.pre_vote`); `silent_leader_` is it after a time-out, if it still counts.
    """

    role: Role = Role.FOLLOWER
    commit_index: int = 0
    votes_granted: frozenset[ServerId] = frozenset()
    votes_refused: frozenset[ServerId] = frozenset()
    progress: frozenset[Progress] = frozenset()
    leader: ServerId | None = None
    silent_leader_: ServerId | None = None

    def __str__(self) -> str:
        return say("{}, commit index {}", self.role, self.commit_index)

    def as_role(self, role: Role) -> "Volatile":
        """Take a role; the votes of a candidate and the progress of a leader go with the role they are of."""
        if role is self.role:
            return self
        return Volatile(role=role, commit_index=self.commit_index)


@frozen(cache_hash=True)
class Committed:
    """An entry that a server considered committed, with its index and the server's term at that moment."""

    index: int
    entry: Entry
    term: int

    def __str__(self) -> str:
        return say("{} at index {}, committed in term {}", self.entry, self.index, self.term)


@frozen(cache_hash=True)
class History:
    """What an observer notes about a server: no rule may read it.

    The paper's properties speak of the past ("at most one leader can be *elected*", an entry
    *committed in a given term*); crashes would make a state forget it.
    """

    elected: tuple[int, ...] = ()
    committed: tuple[Committed, ...] = ()
    pre_votes_as_leader: tuple[int, ...] = ()


@frozen(cache_hash=True)
class Server:
    """One server of the group; `volatile` is None while it is crashed."""

    id: ServerId
    durable: Durable = Durable()
    volatile: Volatile | None = Volatile()
    history: History = History()

    def leads(self) -> bool:
        return self.volatile is not None and self.volatile.role is Role.LEADER

    def progress_of(self, peer: ServerId) -> Progress | None:
        """Return what a leader knows of a peer; None if it does not lead, or the peer is none of its own."""
        known = self.volatile.progress if self.volatile is not None and self.leads() else ()
        for progress in known:
            if progress.peer == peer:
                return progress
        return None

    def running(self) -> Volatile:
        """Return the volatile state of a server that is known to be up."""
        assert self.volatile is not None, "a crashed server handles no message"
        return self.volatile


def last_index(log: Log) -> int:
    """Return the index of the last entry, 0 for an empty log."""
    return len(log)


def term_at(log: Log, index: int) -> int | None:
    """Return the term of the entry at an index: 0 before the first, None beyond the last."""
    if index == 0:
        return 0
    return log[index - 1].term if index <= len(log) else None
