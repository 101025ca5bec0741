"""The steps with which etcd elects a leader, commits requests or gives up on them, for scripted runs."""

from collections.abc import Collection, Sequence
from functools import lru_cache

from seatrial.core.errors import WrongUsage
from seatrial.core.process import Event
from seatrial.core.system import System
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import BALANCER, apiserver_on, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.events import ApplyLog, MissLeader
from seatrial.model.kubernetes.whole.network import Choose, Network
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.whole.survey import Query, Status, Survey
from seatrial.model.kubernetes.whole.writes import chosen_endpoint, endpoints_of
from seatrial.model.raft.events import SendAppendEntries
from seatrial.model.raft.state import Server, term_at
from seatrial.scenarios.kubernetes.scripting.verbs import KubernetesVerbs
from seatrial.scenarios.raft.scripting.verbs import MAX_ELECTIONS


class RaftRoutine(KubernetesVerbs):
    """Helpers with which the verbs make an etcd of real Raft servers elect a leader and commit requests.

    They override those for the abstract etcd model of the smaller clusters.
    """

    _grouped: tuple[System, Group] | None = None
    """A cache for `_group`, which changes only if the system is rebuilt with further hosts."""

    @property
    def _store(self) -> ReplicatedStore:
        store: ReplicatedStore = self.script.local(ETCD)
        return store

    @property
    def _network(self) -> Network:
        network: Network = self.script.local(FAULTS)
        return network

    @property
    def _group(self) -> Group:
        if self._grouped is None or self._grouped[0] is not self.script.system:
            store = self._store
            self._grouped = self.script.system, _group_of(store.hosts, store.founders)
        return self._grouped[1]

    @property
    def _control_hosts(self) -> list[str]:
        return [host_of(backend) for backend in self._local(BALANCER).apiservers]

    def _known(self, names: Sequence[str], verb: str, members: Collection[str] = ()) -> Sequence[str]:
        for name in names:
            if members and name in self._hosts and name not in members:
                raise WrongUsage(
                    f"{name} is the wrong kind of host for {verb}; use one of {', '.join(members)}"
                )
        return super()._known(names, verb, members)

    def _server(self, host: str) -> Server:
        server: Server = self.script.local(self._group.server_on(host))
        return server

    def _survey(self) -> Survey:
        """Return the status of each running etcd member, from which the leader and its quorum follow."""
        group = self._group
        return _survey_of(self._network, *self.script.projected(group.report, group.servers))

    def _try(self, event: Event) -> bool:
        """Take an enabled action that has this event, and return whether there was one."""
        return self._try_first(self.script.with_event(event))

    def _allow(self, parameter: str, what: str, minimum: int = 1) -> None:
        """Raise a parameter to `minimum` if it is lower, so that the model has the actions that it enables.

        If the user has set the lower value, raise NotPossible with `what` as the attempted operation.
        """
        if self.script.parameters[parameter] < minimum:
            self.script.grow(parameter, minimum, what)

    def _flush(self) -> None:
        """Deliver the messages that can arrive, and let the others time out."""
        self._drain()
        if self.script.in_flight:
            self._take_all("reset", "expire")

    def _commit(self, *, everywhere: bool = False) -> None:
        """Elect an etcd leader if necessary, and let every pending request commit or time out.

        A follower normally learns of a commit only with the next one. It is told at once if a request is
        waiting at it, or if `everywhere` is set.
        """
        self._flush()
        for _ in range(MAX_ELECTIONS):
            leader = self._elect()
            if leader is None:
                break
            self._propose(leader, everywhere=everywhere)
            if self._server(leader.host).leads():
                break
        if self._store.vacant:
            self._take_all("retire")
        if self._store.queued:
            self._take_all("abandon")
        self._flush()

    def _elect(self) -> Status | None:
        """Return the etcd leader that has a quorum, after an election if necessary, or None if none wins.

        The members with the most up-to-date logs campaign first. Leaders without a quorum step down.
        """
        survey = self._survey()
        leader = survey.leader
        deposed = [status for status in survey.statuses if status.leads and status != leader]
        for status in deposed if leader is None and self._store.queued else ():
            self._propose(status)  # it has not noticed yet
        if deposed:
            self._take_all("quorum")
        if leader is not None:
            return leader
        hosts = sorted((status.host for status in survey.statuses), key=self._last_entry, reverse=True)
        start = self.script.length
        for host in hosts * MAX_ELECTIONS:  # the first attempt may only teach a member the current term
            if self._try(Query(MissLeader(host))):
                self._flush()
                if leader := self._survey().leader:
                    return leader
        self.script.rewind(start)
        return None

    def _last_entry(self, host: str) -> tuple[int, int]:
        log = self._server(host).durable.log
        return term_at(log, len(log)) or 0, len(log)

    def _propose(self, leader: Status, *, everywhere: bool = False) -> None:
        """Let a leader append the waiting requests, replicate its log to reachable members, and apply it.

        A follower is brought up to the leader's commit index and applies the log only if a request is waiting
        at it, or if `everywhere` is set.
        """
        for action in self._at(self._group.server_on(leader.host), "propose"):
            self.script.try_take(action)
        peers = [peer.host for peer in self._survey().members_near(leader) if peer.host != leader.host]
        waiting = {proposal.member for proposal in self._store.queued}
        informed = [peer for peer in peers if everywhere or peer in waiting]
        start = self.script.length
        while sum(self._send(leader.host, peer, informed) for peer in peers):
            self._check_length(start)
        for host in (leader.host, *informed):
            self._try(ApplyLog(host))

    def _send(self, leader: str, peer: str, informed: Collection[str]) -> bool:
        """Send AppendEntries to a peer that is behind the leader. Return whether that changed anything.

        A peer that lacks only the commit index counts as behind if it is in `informed`.
        """
        own = self._server(leader)
        other = self._server(peer)
        progress = own.progress_of(other.id)
        if progress is None:
            return False
        is_current = progress.match_index == len(own.durable.log) and other.running().leader == own.id
        is_unaware = peer in informed and other.running().commit_index < own.running().commit_index
        if is_current and not is_unaware:
            return False
        sends = self.script.with_event(SendAppendEntries(other.id))
        return any(self._attempt(action) for action in sends if own.id in dict(action.parts))

    def _steer(self) -> None:
        """Switch each API server to a working etcd member, if it reaches one, as retries eventually do."""
        serving = self._survey().serving
        for host in self._control_hosts:
            good = [member for member in endpoints_of(self._store, self._network, host) if member in serving]
            if good and self._endpoint(host) not in good:
                self._try(Choose(apiserver_on(host), good[0]))

    def _endpoint(self, host: str) -> str | None:
        """Return the host of the etcd member to which the API server on `host` sends its next request."""
        return chosen_endpoint(self._store, self._network, host)


_group_of = lru_cache(Group)


@lru_cache
def _survey_of(network: Network, *statuses: Status | None) -> Survey:
    return Survey(None, network, tuple(filter(None, statuses)))
