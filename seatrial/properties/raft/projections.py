"""Projections of a Raft server onto the fields that a property reads.

A property selects one with ``projection=``. All other fields are reset to their defaults, so the search
evaluates the property only once for states with equal projections.
"""

from seatrial.core.property import PROJECTION_CACHE_SIZE
from seatrial.model.raft.disk.state import DiskServer
from seatrial.model.raft.state import Durable, History, Log, Role, Server, ServerId, Volatile
from seatrial.support.caches import state_cache

FOLLOWING = Volatile()
LEADING = Volatile(role=Role.LEADER)


def elections(server: Server) -> Server:
    """Keep the terms in which the server was elected and, for a leader, its current term."""
    leads = server.leads()
    term = server.durable.current_term if leads else 0
    return _projected(server.id, term, leads=leads, elected=server.history.elected)


def log(server: Server) -> Server:
    """Keep the log."""
    return _with_log(server.id, server.durable)


def commits(server: Server) -> Server:
    """Keep the history of committed entries."""
    return _projected(server.id, history=server.history.commits_only)


def stored_log_and_commits(server: Server) -> Server:
    """Keep the log on disk and the history of committed entries."""
    return _projected(server.id, entries=server.stored_log(), history=server.history.commits_only)


def log_and_history(server: Server) -> Server:
    """Keep the log, in memory and on disk, and the history of elections and commits."""
    if isinstance(server, DiskServer) and server.disk.writes:
        return DiskServer(server.id, Durable(log=server.durable.log), FOLLOWING, server.history, server.disk)
    return _projected(server.id, entries=server.durable.log, history=server.history)


def leader_log_and_commits(server: Server) -> Server:
    """Keep the history of committed entries and, for a leader, its term and log."""
    if not server.leads():
        return commits(server)
    return _leading(server.id, server.durable, server.history.commits_only)


def vote(server: Server) -> Server:
    """Keep the term and the vote."""
    return _projected(server.id, server.durable.current_term, voted_for=server.durable.voted_for)


@state_cache(PROJECTION_CACHE_SIZE, typed=True)
def _projected(
    server: ServerId,
    term: int = 0,
    *,
    voted_for: ServerId | None = None,
    entries: Log = (),
    leads: bool = False,
    elected: tuple[int, ...] = (),
    history: History | None = None,
) -> Server:
    """Build a projection. Few steps change one, and a shared object is cheaper to hash and to compare."""
    volatile = LEADING if leads else FOLLOWING
    return Server(server, Durable(term, voted_for, entries), volatile, history or History(elected))


# Unlike its log, a `Durable` caches its hash. Most steps keep it.


@state_cache(PROJECTION_CACHE_SIZE, typed=True)
def _with_log(server: ServerId, durable: Durable) -> Server:
    return _projected(server, entries=durable.log)


@state_cache(PROJECTION_CACHE_SIZE, typed=True)
def _leading(server: ServerId, durable: Durable, history: History) -> Server:
    return _projected(server, durable.current_term, leads=True, entries=durable.log, history=history)


def term_and_role(server: Server) -> Server:
    """Keep the term, the role and whether the server is up."""
    volatile = None if server.volatile is None else Volatile(role=server.volatile.role)
    return Server(server.id, Durable(current_term=server.durable.current_term), volatile)


def leader_log(server: Server) -> Server:
    """Keep a leader's term, log and commit index."""
    if server.volatile is None or not server.leads():
        return Server(server.id)
    durable = Durable(current_term=server.durable.current_term, log=server.durable.log)
    return Server(server.id, durable, Volatile(role=Role.LEADER, commit_index=server.volatile.commit_index))


def role_and_log(server: Server) -> Server:
    """Keep the role, the log and whether the server is up."""
    volatile = None if server.volatile is None else Volatile(role=server.volatile.role)
    return Server(server.id, Durable(log=server.durable.log), volatile)
