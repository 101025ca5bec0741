"""Count the parts of a whole cluster that work, and the replicas that serve."""

from collections.abc import Collection, Sequence

from attrs import frozen

from seatrial.model.kubernetes.api.objects import Scale
from seatrial.model.kubernetes.spec import BALANCER, USER, kubelet_on, proxy_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.rules import DEPLOYMENT, STATEFUL_SET
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.model.raft.quorum import majority
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.kubernetes.view_parts import HostView
from seatrial.scenarios.kubernetes.display.explanation import Locals, state_of
from seatrial.support.text import Identifier, say


@frozen
class Replica:
    """A running pod of a workload, given by the names of the workload and of the pod's host."""

    workload: str
    host: str


@frozen
class Workload:
    """The health of a Deployment or a StatefulSet.

    Attributes:
        name: The workload's name, such as ``web``.
        replicas: The desired number of replicas.
        serving: The number of replicas that run and receive users' traffic.
        routed: The same number for the traffic that enters where routes are newest. It is smaller if users
            also reach a zone that has lost the API, because only the stale routes there lead to its replicas.
        is_restored: Whether the desired number of replicas run on Ready nodes, according to the API too.
        is_given_up: Whether users reach a replica that the API no longer counts, although it may have
            replaced that replica on the other side of a partition.
        needed: The workload is down while fewer than this many replicas serve.
    """

    name: str
    replicas: int
    serving: int
    routed: int
    is_restored: bool
    is_given_up: bool
    needed: int


@frozen
class Health:
    """Counts of the parts of a cluster that work in one state.

    It names no host, so it is equal for the states that a search merges by symmetry.

    Attributes:
        members: The number of connected etcd members.
        endpoints: The smallest number of etcd members that a serving API server reaches.
        apiservers: The number of API servers that serve.
        backends: The number of serving API servers that are linked to the API endpoint.
        nodes: The number of kubelets that reach a serving API server.
        is_full: Whether there are Ready nodes for pods, and none has room for another.
        workloads: The health of each workload that should have at least one replica.
        has_api: Whether users reach an API server that serves.
        is_over_quota: Whether etcd refuses writes because it is full.
        is_degraded: Whether an API server works for only some requests.
        candidates: The number of schedulers and controller managers that run beside a serving API server.
        stopped_proxies: The number of running hosts that take pods, and whose kube-proxy has stopped.
    """

    members: int
    endpoints: int
    apiservers: int
    backends: int
    nodes: int
    is_full: bool
    workloads: tuple[Workload, ...]
    has_api: bool
    is_over_quota: bool
    is_degraded: bool
    candidates: int
    stopped_proxies: int

    @property
    def interruption(self) -> str | None:
        """A message about the first workload that has too few serving replicas, or None if there is none."""
        for workload in self.workloads:
            name = Identifier(workload.name)
            if not workload.serving:
                return say("no replica of {} serves", name)
            if workload.serving < workload.needed:
                return say("{} has no majority: {} of {} replicas", name, workload.serving, workload.replicas)
        return None


def health_of(states: Locals, view: KubernetesView) -> Health:
    """Count the working parts of a cluster. Its pending elections and health checks must have finished."""
    network = state_of(Network, states)
    store = state_of(ReplicatedStore, states)
    clients = connected_clients(view, network)
    reached = main_sides(view, network)
    cases = [[_serving_replicas(view, side, clients) for side in sides] for sides in reached]
    newest = [_serving_replicas(view, set().union(*sides), clients) for sides in reached]
    counted = restored_replicas(view)
    restored = [replica.workload for replica in counted]
    given_up = {item.workload for sides in cases for side in sides for item in side if item not in counted}
    room = free_room(view)
    return Health(
        members=len(view.etcd.connected),
        endpoints=min((len(endpoints_of(store, network, host)) for host in view.serving), default=0),
        apiservers=len(view.serving),
        backends=sum(network.are_linked(BALANCER, host) for host in view.serving),
        nodes=sum(kubelet_on(host.name) in clients for host in view.hosts),
        is_full=bool(room) and max(room) <= 0,
        workloads=tuple(
            Workload(
                scale.name,
                scale.replicas,
                min(count_serving(scale, sides, network) for sides in cases),
                min(count_serving(scale, [replicas], network) for replicas in newest),
                restored.count(scale.name) == scale.replicas,
                scale.name in given_up,
                needed_replicas(scale),
            )
            for scale in sorted(store.latest.values(Scale), key=lambda scale: scale.name != DEPLOYMENT)
            if scale.replicas
        ),
        has_api=reaches_api(view, network),
        is_over_quota=network.is_over_quota,
        is_degraded=bool(view.degraded),
        candidates=sum(
            view[host].runs(program)
            for host in view.serving
            for program in ("scheduler", "controller-manager")
        ),
        stopped_proxies=len(without_proxy(view)),
    )


def free_room(view: KubernetesView) -> list[int]:
    """Return how many more pods fit on each Ready node that takes pods."""
    return [
        node.capacity - sum(pod.node == node.name for pod in view.pods)
        for node in view.nodes
        if node.is_ready and node.capacity
    ]


def without_proxy(view: KubernetesView) -> list[HostView]:
    """Return the running hosts that take pods, and whose kube-proxy has stopped."""
    return [host for host in view.workers or view.control_planes if host.is_up and not host.runs("proxy")]


def reaches_api(view: KubernetesView, network: Network) -> bool:
    """Return whether some request of a user reaches an API server that serves."""
    return any(host in view.serving for host in reachable_hosts(network, USER, (), view.balancer or ()))


def needed_replicas(scale: Scale) -> int:
    """Return the fewest replicas with which a workload works."""
    return majority(scale.replicas) if scale.needs_majority_ else 1


def count_serving(scale: Scale, sides: Sequence[Sequence[Replica]], network: Network) -> int:
    """Count the replicas of the workload `scale` in `sides`, the replicas on each side of a partition.

    For a workload that needs a majority, return the most replicas that any one of them is linked to,
    including itself, because a leader must reach its quorum.
    """
    hosts = [replica.host for side in sides for replica in side if replica.workload == scale.name]
    if not scale.needs_majority_:
        return len(hosts)
    return max((sum(network.are_linked(leader, host) for host in hosts) for leader in hosts), default=0)


def restored_replicas(view: KubernetesView) -> list[Replica]:
    """Return the replicas that run on Ready nodes."""
    ready = {node.name for node in view.nodes if node.is_ready}
    running = {(sandbox.pod, sandbox.host) for sandbox in view.sandboxes if sandbox.state == "running"}
    return [
        Replica(STATEFUL_SET if pod.name.startswith(STATEFUL_SET) else DEPLOYMENT, str(pod.node))
        for pod in view.pods
        if not pod.is_bare
        and pod.phase == "Running"
        and pod.node in ready
        and (pod.name, pod.node) in running
    ]


def connected_clients(view: KubernetesView, network: Network) -> set[str]:
    """Return the process ids of the running kubelets and kube-proxies that reach a serving API server."""
    control_hosts = [host.name for host in view.control_planes]
    serving = set(view.serving)
    running = [kubelet_on(host.name) for host in view.hosts if host.runs("kubelet") and host.runs("runtime")]
    running += [proxy_on(host.name) for host in view.hosts if host.runs("proxy")]
    return {
        client
        for client in running
        if serving.intersection(reachable_hosts(network, client, control_hosts, view.balancer or ()))
    }


def main_sides(view: KubernetesView, network: Network) -> list[list[set[str]]]:
    """Return the possible answers to the question of which sides of a network partition users reach.

    A *side* is a set of running hosts that are connected to each other. The model does not say where users
    are, so each item of the result is one possibility: a list of the sides that they reach.

    Users reach the largest side that they are not cut off from, so two sides of equal size give two
    possibilities. If only the link between zones is cut, users reach both sides, which is one possibility.
    """
    sides: list[set[str]] = []
    for host in (host for host in view.hosts if host.is_up):
        linked = [side for side in sides if any(network.are_linked(host.name, other) for other in side)]
        sides = [side for side in sides if side not in linked]
        sides.append({host.name}.union(*linked))
    cut_off = {host for link in network.links if BALANCER in link for host in link}
    names = {host.name for host in view.hosts}
    isolated = {
        worker.name
        for worker in view.workers
        if not any(network.are_linked(worker.name, other) for other in names - {worker.name})
    }
    if names - cut_off - isolated:  # users are with those hosts, even if they are down
        sides = [side for side in sides if not side <= isolated]
    main = _largest([side for side in sides if not side <= cut_off]) or [set()]
    zone_of = dict(network.zones)
    if BALANCER in zone_of and all(zone_of[host] == zone_of[BALANCER] for side in main for host in side):
        # A load balancer on one host may have been cut off from the users, with its zone.
        own = {host for host, zone in zone_of.items() if zone == zone_of[BALANCER]}
        outside = [side for side in sides if side.isdisjoint(own)]
        if names - own and names - own <= cut_off:  # the links do not tell which zones are cut off
            main += outside or [set()]
        else:
            main += _largest(outside)
    sites = [side for side in sides if len(side) > 1 and side.isdisjoint(cut_off)]
    zones = [{zone_of.get(host) for host in side} for side in sites]
    if BALANCER not in zone_of and len(sites) > 1 and sum(map(len, zones)) == len(set().union(*zones)):
        return [sites]
    return [[side] for side in main]


def _largest(sides: Sequence[set[str]]) -> list[set[str]]:
    return [side for side in sides if len(side) == max(map(len, sides))]


def _serving_replicas(
    view: KubernetesView, side: Collection[str], clients: Collection[str]
) -> Sequence[Replica]:
    """Return the replicas that run on the hosts in `side`, and that traffic is still routed to.

    `clients` has the kubelets and kube-proxies that reach the API. While a kube-proxy does, it drops the pods
    of a node that does not. Otherwise, the old routes stay. The worst case is assumed: traffic enters at a
    node whose kube-proxy has stopped, and which therefore lacks the newer routes.
    """
    hosts = [host for host in view.hosts if host.name in side and host.is_up]
    informed = [host for host in hosts if proxy_on(host.name) in clients]
    routes = {address for host in informed or hosts for address in host.routes}
    for host in without_proxy(view):
        if host.name in side:
            routes &= set(host.routes)
    bare = {pod.name for pod in view.pods if pod.is_bare}
    wanted = {pod.name for pod in view.pods if pod.phase == "Running"}
    replicas = []
    for sandbox in (sandbox for host in hosts for sandbox in host.sandboxes):
        is_dropped = informed and (kubelet_on(sandbox.host) not in clients or sandbox.pod not in wanted)
        if sandbox.state != "running" or sandbox.pod in bare or is_dropped:
            continue
        if sandbox.pod.startswith(STATEFUL_SET):
            replicas.append(Replica(STATEFUL_SET, sandbox.host))
        elif sandbox.address in routes:
            replicas.append(Replica(DEPLOYMENT, sandbox.host))
    return replicas
