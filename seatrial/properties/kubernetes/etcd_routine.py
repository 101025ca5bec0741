"""The steps with which a healthy etcd elects a leader and commits requests, for scripted runs."""

from typing import Any

from seatrial.core.system import Action
from seatrial.core.verbs import Verbs
from seatrial.model.kubernetes.store.replicated import ReplicatedStore, server_of
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.raft.state import term_at
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.raft.verbs import MAX_ELECTIONS


class EtcdRoutine(Verbs):
    """Drives either model of etcd: the abstract one, or the one on Raft."""

    _viewed: tuple[tuple[Any, ...], KubernetesView] | None = None
    """The local states that were last viewed, and their view."""

    @property
    def _view(self) -> KubernetesView:
        states = self.script.state.locals
        if self._viewed is None or self._viewed[0] != states:
            self._viewed = states, self.script.view
        return self._viewed[1]

    def _local(self, process: str) -> Any:
        return self.script.state.locals[self.script.system.processes.index(process)]

    def _deliveries(self) -> list[Action]:
        return self.script.candidates("deliver", "admit", "turn-away")

    def _take_all(self, *kinds: str) -> bool:
        """Take each action of some kinds that is enabled when its turn comes. Return whether any was."""
        return sum(map(self.script.try_take, self.script.candidates(*kinds))) > 0

    def _commit(self, *, everywhere: bool = False) -> None:
        """Deliver all messages and, if etcd has a quorum, commit the requests among them.

        Raft's followers learn of a commit with the next one, or at once with `everywhere`.
        """
        self._drain()
        if not isinstance(self._local(ETCD), ReplicatedStore):
            while self._take_all("elect", "replicate"):
                self._drain()
            return
        etcd = self._view.etcd
        if not etcd.has_quorum:
            return
        servers: list[str] = [
            server_of(index) for index, member in enumerate(etcd.members) if member in etcd.connected
        ]
        if (leader := self._elect(servers)) is None:
            return
        for action in self._at(leader, "propose"):
            self.script.try_take(action)
        self._replicate(leader, servers, until_known=everywhere)
        for server in servers if everywhere else [leader]:
            for action in self._at(server, "apply"):
                self.script.try_take(action)
        self._drain()

    def _elect(self, servers: list[str]) -> str | None:
        """Return the leader of a connected majority. If there is none, elect the most up-to-date server."""
        for _ in range(MAX_ELECTIONS + 1):
            states = [self._local(server) for server in servers]
            term = max(state.durable.current_term for state in states)
            for state in states:
                if state.leads() and state.durable.current_term == term:
                    return state.id  # type: ignore[no-any-return]
            for state in (state for state in states if state.leads()):  # a refusal deposes it
                self._replicate(state.id, servers, until_known=True)
            best = max(states, key=lambda state: (term_at(log := state.durable.log, len(log)), len(log)))
            for action in self.script.candidates("time-out"):
                if action.parts[-1][0] == best.id and self.script.try_take(action):
                    self._drain()
        return None

    def _replicate(self, leader: str, servers: list[str], *, until_known: bool) -> None:
        """Send AppendEntries to each server until it has the leader's log, and perhaps its commit index."""

        def is_behind(peer: str) -> bool:
            own, other = self._local(leader), self._local(peer)
            is_committed = own.volatile.commit_index == len(own.durable.log)
            is_unaware = until_known and other.volatile.commit_index < own.volatile.commit_index
            is_same = (other.durable.log, other.durable.current_term) == (
                own.durable.log,
                own.durable.current_term,
            )
            return not is_committed or not is_same or is_unaware

        events = ((action, action.parts[0][1]) for action in self._at(leader, "send"))
        sends = [(action, event.peer) for action, event in events if event.peer in servers]
        start = self.script.length
        while sum(is_behind(peer) and self._attempt(action) for action, peer in sends):
            self._check_length(start)
