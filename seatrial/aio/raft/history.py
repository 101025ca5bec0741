"""Turn the views of one run into the model's servers, whose history variables survive crashes."""

from collections.abc import Sequence

from attrs import evolve

from seatrial.aio.raft.view import View
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.state import Committed, Durable, History, Log, Role, Server, ServerId, Volatile
from seatrial.scenarios.raft.display.explanation import Election


class RaftHistory:
    """The states of all Raft servers during one run, as the model's `Server` objects.

    Attributes:
        servers: The last known state of each host. It has no volatile part while the host is down or gives no
            view.
        states: The states of all servers at the start, and after each change.
        elections: Each election, with its leader, its voters and its index in `states`.
    """

    def __init__(self, names: Sequence[str]) -> None:
        self.servers = {name: Server(ServerId(name), volatile=None) for name in names}
        self.states = [tuple(self.servers.values())]
        self.elections: list[Election] = []
        self._committed: Log = ()
        self._leading: dict[str, int] = {}
        self._candidates: dict[str, ServerId] = {}

    def lose_sight_of(self, name: str) -> None:
        """Record that the present state of a server is unknown."""
        if self.servers[name].volatile is not None:
            self._store(evolve(self.servers[name], volatile=None))

    def update(self, name: str, view: View) -> Server:
        """Record the new view of a server, and return its state."""
        before = self.servers[name]
        log = self._whole_log(before, view)
        commit_index = max(view.commit_index, view.compacted)
        committed = log[:commit_index]
        history = _with_commits(before.history, committed, view.term)
        if len(committed) > len(self._committed):
            self._committed = committed
        is_elected = view.role is Role.LEADER and self._leading.get(name) != view.term
        if view.role is Role.LEADER:
            self._leading[name] = view.term
        else:
            self._leading.pop(name, None)
        if is_elected:
            history = evolve(history, elected=(*history.elected, view.term))
        durable = Durable(view.term, self._candidate(name, view), log)
        server = Server(before.id, durable, Volatile(view.role, commit_index), history)
        self._store(server)
        if is_elected:
            self.elections.append(Election(view.term, server.id, self._voters(server), len(self.states) - 1))
        return server

    def _store(self, server: Server) -> None:
        self.servers[server.id] = server
        self.states.append(tuple(self.servers.values()))

    def _whole_log(self, before: Server, view: View) -> Log:
        """Return a server's full log, including the entries that it has compacted into a snapshot.

        The snapshot may have come from another server. It contains only committed entries, so they are taken
        from the longest committed log seen so far, and beyond that from the server's previous log.
        """
        known = self._committed + before.durable.log[len(self._committed) :]
        if view.compacted > len(known):
            raise WrongUsage(
                f"its log has dropped {view.compacted} entries, but the views have shown only {len(known)}. "
                "Return the index of the first item of the log as first_index"
            )
        last = known[view.compacted : view.compacted + 1]
        if view.has_placeholder and last and last[0].term == view.log[0].term:
            return known[: view.compacted + 1] + view.log[1:]
        return known[: view.compacted] + view.log

    def _candidate(self, name: str, view: View) -> ServerId | None:
        """Return the host that a server has voted for, or None.

        A program has its own ids for servers. The id of a host is learned from its vote for itself as a
        candidate or leader. An id that was first seen otherwise is returned as it is.
        """
        if view.vote is None:
            return None
        is_own = view.role in {Role.CANDIDATE, Role.LEADER} and name not in self._candidates.values()
        return self._candidates.setdefault(view.vote, ServerId(name if is_own else view.vote))

    def _voters(self, leader: Server) -> tuple[ServerId, ...]:
        """Return the servers that have voted for a leader in its term, if the views have votes."""
        if leader.durable.voted_for is None:
            return ()
        ballot = leader.durable.current_term, leader.durable.voted_for
        voters = {
            server.id
            for servers in self.states
            for server in servers
            if (server.durable.current_term, server.durable.voted_for) == ballot
        }
        return tuple(sorted(voters))


def _with_commits(history: History, committed: Log, term: int) -> History:
    """Return `history` with the entries of `committed` that it does not yet record as committed."""
    if (history.committed_log or ())[: len(committed)] == committed:
        return history
    known = {(item.index, item.entry) for item in history.committed}
    new = [
        Committed(index, entry, term)
        for index, entry in enumerate(committed, 1)
        if (index, entry) not in known
    ]
    return evolve(history, committed=(*history.committed, *new))
