"""Server state. Each field is one TLA+ variable, named as in `seatrial.model.raft`.

Server ids and values are only compared for equality, so both are symmetry sets.
"""

from collections.abc import Iterable
from functools import cache

from attrs import frozen

from seatrial.model.raft.state import Durable, Log, Progress, Role, ServerId
from seatrial.support.text import say

FIRST_TERM = 1
"""The specification starts at term 1, whereas the paper starts at 0."""


@frozen(cache_hash=True)
class Volatile:
    """State lost on restart.

    `role` is the specification's ``state``, and `progress` holds ``nextIndex`` and ``matchIndex``.
    """

    progress: frozenset[Progress]
    role: Role = Role.FOLLOWER
    commit_index: int = 0
    votes_responded: frozenset[ServerId] = frozenset()
    votes_granted: frozenset[ServerId] = frozenset()

    def __str__(self) -> str:
        return say("{}, commit index {}", self.role, self.commit_index)

    def servers(self) -> frozenset[ServerId]:
        """Return every server in the cluster, including this one."""
        return frozenset(progress.peer for progress in self.progress)

    def progress_of(self, peer: ServerId) -> Progress:
        """Return the indexes for `peer`, or raise KeyError if it is not in the cluster."""
        for progress in self.progress:
            if progress.peer == peer:
                return progress
        raise KeyError(peer)


@frozen(cache_hash=True)
class Server:
    """One server. `durable` holds ``currentTerm``, ``votedFor`` and ``log``. Restarts are atomic."""

    id: ServerId
    durable: Durable
    volatile: Volatile

    def leads(self) -> bool:
        return self.volatile.role is Role.LEADER


def initial_progress(servers: Iterable[ServerId], next_index: int) -> frozenset[Progress]:
    """Return progress records with the given next index and a match index of 0."""
    return frozenset(Progress(server, next_index) for server in servers)


@cache
def initial_volatile(servers: frozenset[ServerId]) -> Volatile:
    """Return the volatile state of a server that has just started."""
    return Volatile(progress=initial_progress(servers, 1))


def new_server(server: ServerId, servers: Iterable[ServerId]) -> Server:
    """Return a server in its initial state."""
    return Server(server, Durable(current_term=FIRST_TERM), initial_volatile(frozenset(servers)))


def last_term(log: Log) -> int:
    """Return the term of the last entry, 0 for an empty log."""
    return log[-1].term if log else 0
