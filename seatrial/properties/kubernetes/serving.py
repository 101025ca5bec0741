"""Find the replicas that serve. The table of failures and the view's ``workloads`` both count them here."""

from collections.abc import Collection, Sequence
from typing import Protocol

from attrs import frozen

from seatrial.model.kubernetes.api.objects import Scale
from seatrial.model.kubernetes.spec import BALANCER, kubelet_on, proxy_on
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.workloads import has_service, workload_of
from seatrial.properties.kubernetes.view_parts import HostView, PodView


class ClusterState(Protocol):
    """The fields of a `KubernetesView` that decide where traffic goes."""

    @property
    def hosts(self) -> Sequence[HostView]: ...
    @property
    def control_planes(self) -> Sequence[HostView]: ...
    @property
    def workers(self) -> Sequence[HostView]: ...
    @property
    def pods(self) -> Sequence[PodView]: ...
    @property
    def serving(self) -> Sequence[str]: ...
    @property
    def balancer(self) -> Sequence[str] | None: ...


@frozen
class Replica:
    """A running pod of a workload, given by the names of the workload and of the pod's host."""

    workload: str
    host: str


def serving_by_side(view: ClusterState, network: Network) -> list[list[Sequence[Replica]]]:
    """Return the replicas that serve on each side, for each of the possibilities of `main_sides`."""
    clients = connected_clients(view, network)
    return [
        [serving_replicas(view, network, side, clients) for side in sides]
        for sides in main_sides(view, network)
    ]


def fewest_serving(scale: Scale, cases: Sequence[Sequence[Sequence[Replica]]], network: Network) -> int:
    """Return how many replicas of a workload serve in the worst of the results of `serving_by_side`."""
    return min(count_serving(scale, sides, network) for sides in cases)


def count_serving(scale: Scale, sides: Sequence[Sequence[Replica]], network: Network) -> int:
    """Count the replicas of the workload `scale` in `sides`, the replicas on each side of a partition.

    For a workload that needs a majority, return the most replicas that any one of them is linked to,
    including itself, because a leader must reach its quorum.
    """
    hosts = [replica.host for side in sides for replica in side if replica.workload == scale.name]
    if not scale.needs_majority_:
        return len(hosts)
    return max((sum(network.are_linked(leader, host) for host in hosts) for leader in hosts), default=0)


def without_proxy(view: ClusterState) -> list[HostView]:
    """Return the running hosts that take pods, and whose kube-proxy has stopped."""
    return [host for host in view.workers or view.control_planes if host.is_up and not host.runs("proxy")]


def connected_clients(view: ClusterState, network: Network) -> set[str]:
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


def main_sides(view: ClusterState, network: Network) -> list[list[set[str]]]:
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


def serving_replicas(
    view: ClusterState, network: Network, side: Collection[str], clients: Collection[str]
) -> Sequence[Replica]:
    """Return the replicas that run on the hosts in `side`, and that traffic is still routed to.

    `clients` has the kubelets and kube-proxies that reach the API. While a kube-proxy does, it drops the pods
    of a node that does not. Otherwise, the old routes stay. The worst case is assumed: traffic enters at a
    node whose kube-proxy has stopped, and which therefore lacks the newer routes.
    """
    hosts = [host for host in view.hosts if host.name in side and host.is_up]
    informed = [host for host in hosts if proxy_on(host.name) in clients]
    routes = {route for host in informed or hosts for route in host.service_routes}
    for host in without_proxy(view):
        if host.name in side:
            routes &= set(host.service_routes)
    wanted = {pod.name for pod in view.pods if pod.phase == "Running"}
    with_ready_pod = set(map(workload_of, wanted))
    listed = {pod.name for pod in view.pods}
    replicas = []
    for sandbox in (sandbox for host in hosts for sandbox in host.sandboxes):
        workload = workload_of(sandbox.pod)
        if sandbox.state != "running" or workload is None:
            continue
        is_routed = (workload, sandbox.address) in routes
        is_last_resort = is_routed and sandbox.pod in listed and workload not in with_ready_pod
        is_kept = kubelet_on(sandbox.host) in clients and (sandbox.pod in wanted or is_last_resort)
        if (is_kept or not informed) and (is_routed or not has_service(network.workloads, workload)):
            replicas.append(Replica(workload, sandbox.host))
    return replicas
