"""Count the parts of a whole cluster that work."""

from attrs import frozen

from seatrial.model.kubernetes.api.objects import Endpoints, Scale
from seatrial.model.kubernetes.spec import BALANCER, USER, kubelet_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.model.kubernetes.workloads import DEPLOYMENT, STATEFUL_SET, Workload, workload_named
from seatrial.model.raft.quorum import majority
from seatrial.properties.kubernetes.serving import (
    Replica,
    connected_clients,
    fewest_serving,
    main_sides,
    serving_by_side,
    serving_replicas,
    without_proxy,
)
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.scenarios.kubernetes.display.explanation import Locals, state_of
from seatrial.support.text import Identifier, say


@frozen
class WorkloadHealth:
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
        is_tolerated: Whether it has the replicas that its disruption budget asks for, while a node is lost.
        has_endpoints: Whether its Service has an endpoint, or it has no Service.
    """

    name: str
    replicas: int
    serving: int
    routed: int
    is_restored: bool
    is_given_up: bool
    needed: int
    is_tolerated: bool
    has_endpoints: bool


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
    workloads: tuple[WorkloadHealth, ...]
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
    cases = serving_by_side(view, network)
    newest = [
        [serving_replicas(view, network, set().union(*sides), clients)] for sides in main_sides(view, network)
    ]
    counted = restored_replicas(view)
    restored = [replica.workload for replica in counted]
    given_up = {item.workload for sides in cases for side in sides for item in side if item not in counted}
    room = free_room(view)
    emptied = {service.name for service in store.latest.values(Endpoints) if not service.routes}
    order = [workload.name for workload in network.workloads] or [DEPLOYMENT, STATEFUL_SET]
    return Health(
        members=len(view.etcd.connected),
        endpoints=min((len(endpoints_of(store, network, host)) for host in view.serving), default=0),
        apiservers=len(view.serving),
        backends=sum(network.are_linked(BALANCER, host) for host in view.serving),
        nodes=sum(kubelet_on(host.name) in clients for host in view.hosts),
        is_full=bool(room) and max(room) <= 0,
        workloads=tuple(
            WorkloadHealth(
                scale.name,
                scale.replicas,
                fewest_serving(scale, cases, network),
                fewest_serving(scale, newest, network),
                restored.count(scale.name) == scale.replicas,
                scale.name in given_up,
                needed_replicas(scale),
                is_tolerated(workload_named(network.workloads, scale.name), restored.count(scale.name), view),
                scale.name not in emptied,
            )
            for scale in sorted(store.latest.values(Scale), key=lambda scale: order.index(scale.name))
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


def reaches_api(view: KubernetesView, network: Network) -> bool:
    """Return whether some request of a user reaches an API server that serves."""
    return any(host in view.serving for host in reachable_hosts(network, USER, (), view.balancer or ()))


def needed_replicas(scale: Scale) -> int:
    """Return the fewest replicas with which a workload works."""
    return majority(scale.replicas) if scale.needs_majority_ else 1


def is_tolerated(workload: Workload, count: int, view: KubernetesView) -> bool:
    """Return whether a node is lost, and `count` replicas satisfy the workload's disruption budget."""
    needed = workload.needed
    return needed is not None and count >= needed and not all(node.is_ready for node in view.nodes)


def restored_replicas(view: KubernetesView) -> list[Replica]:
    """Return the replicas that run on Ready nodes."""
    ready = {node.name for node in view.nodes if node.is_ready}
    running = {(sandbox.pod, sandbox.host) for sandbox in view.sandboxes if sandbox.state == "running"}
    return [
        Replica(pod.workload, str(pod.node))
        for pod in view.pods
        if pod.workload and pod.phase == "Running" and pod.node in ready and (pod.name, pod.node) in running
    ]
