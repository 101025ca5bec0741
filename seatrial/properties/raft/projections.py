"""Projections of a Raft server onto the fields that a property reads.

A property selects one with ``projection=``. All other fields are reset to their defaults, so the search
evaluates the property only once for states with equal projections.
"""

from seatrial.model.raft.state import Durable, History, Role, Server, Volatile

NO_LEADERSHIP, LEADING = (Durable(), Volatile()), Volatile(role=Role.LEADER)


def elections(server: Server) -> Server:
    """Keep the terms in which the server was elected and, for a leader, its current term."""
    history = History(elected=server.history.elected)
    return Server(server.id, *_leadership(server), history)


def log(server: Server) -> Server:
    """Keep the log."""
    return Server(server.id, Durable(log=server.durable.log))


def commits(server: Server) -> Server:
    """Keep the history of committed entries."""
    return Server(server.id, history=server.history.commits_only)


def log_and_commits(server: Server) -> Server:
    """Keep the log and the history of committed entries."""
    return Server(server.id, Durable(log=server.durable.log), history=server.history.commits_only)


def leader_log_and_commits(server: Server) -> Server:
    """Keep the history of committed entries and, for a leader, its term and log."""
    durable, volatile = _leadership(server)
    if server.leads():
        durable = Durable(current_term=durable.current_term, log=server.durable.log)
    return Server(server.id, durable, volatile, server.history.commits_only)


def vote(server: Server) -> Server:
    """Keep the term and the vote."""
    durable = server.durable
    return Server(server.id, Durable(durable.current_term, durable.voted_for))


def _leadership(server: Server) -> tuple[Durable, Volatile]:
    if not server.leads():
        return NO_LEADERSHIP
    return Durable(current_term=server.durable.current_term), LEADING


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
