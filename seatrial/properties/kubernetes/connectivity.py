"""Work out, for the view of a whole cluster, which members and API servers can serve requests."""

from collections.abc import Sequence

from attrs import frozen

from seatrial.core.process import replace
from seatrial.model.kubernetes.spec import BALANCER, kubelet_on, proxy_on
from seatrial.model.kubernetes.whole.network import Endpoint, Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.servers import CACHE_SIZE, Group
from seatrial.model.kubernetes.whole.survey import Status, Survey
from seatrial.model.raft.state import Configuration
from seatrial.properties.kubernetes.view_parts import ApiLabel
from seatrial.support.caches import state_cache


@frozen(cache_hash=True)
class ServerPart:
    """The part of a Raft server that the view needs. `configured_at` is the term and index of an entry."""

    is_up: bool
    leads: bool
    term: int
    configuration: Configuration | None
    configured_at: tuple[int, int]


class Connectivity:
    """The state of a cluster once its timeouts have elapsed.

    Attributes:
        voters, learners: The hosts in etcd's configuration.
        quorate: The members that follow a leader with a quorum, or could elect one.
        connected: Those or, without a quorum, the largest group of members around one that is not cut off.
    """

    def __init__(self, network: Network, group: Group, servers: Sequence[ServerPart]) -> None:
        self._network = network
        self._group = group
        statuses = tuple(
            Status(host, server.term, server.leads, group.voters_in(server.configuration))
            for host, server in zip(group.hosts, servers, strict=True)
            if server.is_up
        )
        survey = Survey(None, network, statuses)
        leader = survey.leader
        newest = max(servers, key=lambda server: server.configured_at)
        informed = servers[group.hosts.index(leader.host)] if leader else newest
        self.voters = group.voters_in(informed.configuration)
        self.learners = group.learners_in(informed.configuration)
        self._running = [status for status in statuses if status.host in self.voters]
        centres = [leader] if leader else list(filter(survey.reaches_quorum, self._running))
        self.quorate = {peer.host for centre in centres for peer in survey.voters_near(centre)}
        groups = (
            survey.voters_near(status) for status in self._running if not self.is_member_cut_off(status.host)
        )
        self.connected = self.quorate or {peer.host for peer in max(groups, key=len, default=[])}

    def is_member_cut_off(self, host: str) -> bool:
        others = self.voters - {host}
        return bool(others) and not any(self._network.are_linked(host, other) for other in others)

    def is_cut_off(self, host: str, control_hosts: tuple[str, ...]) -> bool:
        """Return whether a worker reaches no API server, or any other host no other member."""
        if not self._network.links and not self._network.cut:
            return False
        if self.voters == {host} and host not in control_hosts:
            return not any(self._network.are_linked(host, other) for other in control_hosts)
        if host in control_hosts or host in self._group.hosts:
            return self.is_member_cut_off(host)
        return _is_worker_cut_off(self._network, host, control_hosts)

    def api_on(self, host: str) -> ApiLabel:
        """Return how the requests through a running API server fare."""
        endpoints = {status.host for status in self._running if self._network.connects(host, status.host)}
        if host in self._group.hosts:
            endpoints &= {host}
        if not endpoints & self.quorate:
            return ApiLabel("failing")
        return ApiLabel("serving" if endpoints <= self.quorate else "degraded")


connectivity_of = state_cache(CACHE_SIZE)(Connectivity)


@state_cache(CACHE_SIZE)
def _is_worker_cut_off(network: Network, host: str, control_hosts: tuple[str, ...]) -> bool:
    pool = [control_hosts[0]] if network.endpoint is Endpoint.FIXED else control_hosts
    links_only = replace(network, dead=network.dead - {BALANCER}, conditions=frozenset())
    clients = (kubelet_on(host), proxy_on(host))
    return not all(reachable_hosts(links_only, client, control_hosts, pool) for client in clients)
