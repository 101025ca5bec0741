"""Count the parts of a whole cluster that work, and the replicas that serve."""

from collections.abc import Collection, Sequence

from attrs import frozen

from seatrial.model.kubernetes.api.objects import Scale
from seatrial.model.kubernetes.spec import BALANCER, kubelet_on, proxy_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.network import Endpoint, Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.rules import DEPLOYMENT, STATEFUL_SET
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.properties.kubernetes.display.explanation import Locals
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.support.text import Identifier, say


@frozen
class Workload:
    """A Deployment or a StatefulSet, with the number of its replicas that serve."""

    name: str
    replicas: int
    serving: int


@frozen
class Health:
    """What works in a state. It names no host, so it is equal for states that are merged.

    Attributes:
        members: The etcd members that are connected.
        endpoints: The fewest members that a serving API server reaches.
        apiservers: The API servers that serve.
        nodes: The kubelets that reach one of those.
        is_full: Whether there are Ready nodes for pods, and none has room for another.
        workloads: Those that should have replicas.
    """

    members: int
    endpoints: int
    apiservers: int
    nodes: int
    is_full: bool
    workloads: tuple[Workload, ...]

    @property
    def interruption(self) -> str | None:
        """Which workload does not serve, if any."""
        names = (Identifier(workload.name) for workload in self.workloads if not workload.serving)
        return next((say("no replica of {} serves", name) for name in names), None)


def health_of(states: Locals, view: KubernetesView) -> Health:
    """Return the health of a state in which elections and health checks are over."""
    network = next(local for local in states if isinstance(local, Network))
    store = next(local for local in states if isinstance(local, ReplicatedStore))
    clients = connected_clients(view, network)
    sides = [_serving_replicas(view, side, clients) for side in main_sides(view, network)]
    room = [
        node.capacity - sum(pod.node == node.name for pod in view.pods)
        for node in view.nodes
        if node.is_ready and node.capacity
    ]
    return Health(
        members=len(view.etcd.connected),
        endpoints=min((len(endpoints_of(store, network, host)) for host in view.serving), default=0),
        apiservers=len(view.serving),
        nodes=sum(kubelet_on(host.name) in clients for host in view.hosts),
        is_full=bool(room) and max(room) <= 0,
        workloads=tuple(
            Workload(scale.name, scale.replicas, min(side.count(scale.name) for side in sides))
            for scale in sorted(store.latest.values(Scale), key=lambda scale: scale.name != DEPLOYMENT)
            if scale.replicas
        ),
    )


def connected_clients(view: KubernetesView, network: Network) -> set[str]:
    """Return the running kubelets and kube-proxies that reach an API server that serves."""
    control_hosts = [host.name for host in view.control_planes]
    serving = set(view.serving)
    running = [kubelet_on(host.name) for host in view.hosts if host.runs("kubelet")]
    running += [proxy_on(host.name) for host in view.hosts if host.runs("proxy")]
    return {
        client
        for client in running
        if serving.intersection(reachable_hosts(network, client, control_hosts, view.balancer or ()))
    }


def main_sides(view: KubernetesView, network: Network) -> list[set[str]]:
    """Return the sides of a partition on which users may be: the largest that they are not cut off from."""
    sides: list[set[str]] = []
    for host in view.hosts:
        linked = [side for side in sides if any(network.are_linked(host.name, other) for other in side)]
        sides = [side for side in sides if side not in linked]
        sides.append({host.name}.union(*linked))

    def rank(side: set[str]) -> tuple[bool, int]:
        is_open = any(frozenset((BALANCER, host)) not in network.links for host in side)
        # A load balancer on one host is cut off with its zone, so its links say nothing about users.
        return is_open or network.endpoint is Endpoint.BALANCER, len(side)

    best = max(map(rank, sides))
    return [side for side in sides if rank(side) == best]


def _serving_replicas(view: KubernetesView, side: Collection[str], clients: Collection[str]) -> Sequence[str]:
    """Return the workload of each replica that runs on one side, and that traffic is still sent to.

    While a kube-proxy reaches the API, it drops the pods of a node that does not. Otherwise, routes stay.
    """
    hosts = [host for host in view.hosts if host.name in side and host.is_up]
    informed = [host for host in hosts if proxy_on(host.name) in clients]
    routes = {address for host in informed or hosts for address in host.routes}
    bare = {pod.name for pod in view.pods if pod.is_bare}
    wanted = {pod.name for pod in view.pods if pod.phase == "Running"}
    workloads = []
    for sandbox in (sandbox for host in hosts for sandbox in host.sandboxes):
        is_dropped = informed and (kubelet_on(sandbox.host) not in clients or sandbox.pod not in wanted)
        if sandbox.state != "running" or sandbox.pod in bare or is_dropped:
            continue
        if sandbox.pod.startswith(STATEFUL_SET):
            workloads.append(STATEFUL_SET)
        elif sandbox.address in routes:
            workloads.append(DEPLOYMENT)
    return workloads
