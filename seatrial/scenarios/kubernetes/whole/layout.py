"""Turn the parameters of a whole cluster into its hosts, zones and initial objects."""

from collections import Counter
from collections.abc import Sequence
from itertools import cycle, zip_longest

from seatrial.core.parameter import Values
from seatrial.core.process import replace
from seatrial.model.kubernetes.api.objects import (
    DetailedNode,
    Endpoints,
    Node,
    NodeName,
    Pod,
    Role,
    Scale,
    StatefulPod,
    Thing,
    Value,
)
from seatrial.model.kubernetes.api.requests import Create
from seatrial.model.kubernetes.control_plane.scheduler import in_emptiest_zones
from seatrial.model.kubernetes.placement import allowed_nodes
from seatrial.model.kubernetes.spec import BALANCER, Budgets, Spec, Worker
from seatrial.model.kubernetes.topology import Topology, external, stacked
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import (
    Workload,
    has_service,
    pod_prefix,
    pods_of,
    workload_named,
    workload_of,
)
from seatrial.scenarios.kubernetes.clusters import address, lease
from seatrial.scenarios.kubernetes.whole.own_workloads import own_workloads
from seatrial.scenarios.kubernetes.whole.parameters import (
    ENDPOINTS,
    uses_readyz,
    workloads_of,
    zones_in,
    zones_in_turn,
)

LETTERS = "abcdefghijklmnopqrstuvwxyz"

LIMITS = (
    "terms",
    "batches",
    "pods",
    "stops",
    "operations",
    "forced-deletions",
    "member-changes",
    "restores",
    "placements",
    "intrusions",
)


def layout_of(values: Values, first_nodes: Sequence[str | None] = ()) -> Layout:
    """Return the hosts, zones, initial objects and limits of the whole cluster with these parameters.

    Initially, the workloads' pods are already running, and a user has objects to create and read. The pods
    are spread evenly, unless `first_nodes` lists the node of each, or None for a pod that has none yet.
    """
    topology = _topology(values, values["spare-hosts"])
    spares = frozenset(topology.hosts) - {*_topology(values, 0).hosts}
    workers = [NodeName(f"w{number}") for number in range(1, values["workers"] + 1)]
    zones = _zones(values, topology, workers)
    endpoint = ENDPOINTS[values["api-endpoint"]]
    if zones and endpoint is Endpoint.BALANCER:
        zones[BALANCER] = zones[topology.control_hosts[0]]
    control_planes = [NodeName(host) for host in topology.control_hosts]
    pod_hosts = workers or control_planes
    # Beside workers, a control-plane node has no capacity, which stands for its taint.
    capacities = dict.fromkeys(control_planes, 0)
    capacities |= dict.fromkeys(pod_hosts, int(values["capacity"]))
    nodes: dict[str, Node] = {
        name: DetailedNode(name, capacity, zone=zones[name]) if zones else Node(name, capacity)
        for name, capacity in capacities.items()
    }
    founders = [nodes[name] for name in capacities if name not in spares]
    pods = _pods(values, founders, first_nodes)
    workloads = workloads_of(values)
    own = own_workloads(values)
    stored: list[Value] = [
        *pods,
        *(
            Endpoints(item.name, frozenset(pod.address for pod in pods_of(item.name, pods) if pod.address))
            for item in workloads
            if has_service(own, item.name)
        ),
        *founders,
        *(lease(node.name) for node in founders),
        *(Scale(item.name, item.replicas, _needs_majority(values, item)) for item in workloads),
    ]
    components = [Role.SCHEDULER, Role.REPLICA_SET, Role.NODE_LIFECYCLE, Role.ENDPOINTS]
    if any(workload.is_stateful for workload in workloads):
        components.append(Role.STATEFUL_SET)
    bare_pods = tuple(f"app{number}" for number in range(1, values["user-pods"] + 1))
    largest_scale = values["pods"] // 2
    names = [
        pod.name
        for item in workloads
        if not item.is_stateful
        for pod in _first_pods(own, item, values["pods"])
    ]
    names += bare_pods
    names += [
        pod.name
        for item in workloads
        if item.is_stateful
        for pod in _first_pods(own, item, max(item.replicas, largest_scale))
    ]
    spec = Spec(
        topology=topology,
        workers=tuple(
            Worker(
                name,
                capacity,
                containers=values["containers"],
                runs=tuple((pod.name, pod.uid) for pod in pods if pod.node == name),
                has_proxy=True,
            )
            for name, capacity in capacities.items()
        ),
        components=tuple(components),
        elects=True,
        shares_leases=True,
        replicas=values["replicas"],
        addresses=values["capacity"],
        stored=tuple(stored),
        cached=tuple(host for host in topology.control_hosts if host not in spares),
        plan=tuple(Create(Thing(_object_name(index))) for index in range(values["writes"])),
        bare_pods=bare_pods,
        user_reads=True,
        balancer=True,
        checks_health=True,
        operator=bool(values["restores"]),
        mortal=(*topology.hosts, *workers),
        dead=spares,
        budgets=Budgets(**{name: values[name] for name in ("deaths", "returns", "cuts", "failures")}),
    )
    return Layout(
        spec=spec,
        zones=zones,
        nodes=nodes,
        pods=tuple(names),
        largest_scale=largest_scale,
        uses_readyz=uses_readyz(values),
        limits={name.replace("-", "_"): values[name] for name in LIMITS},
        endpoint=endpoint,
        conditions=tuple(kind for kind in KINDS.values() if values[kind.name]),
        spreads_over_zones=bool(values["spread-zones"]),
        has_learners=bool(values["learners"]),
        workloads=own,
    )


def _topology(values: Values, spares: int) -> Topology:
    if "members" in values:
        return external(values["control-planes"], values["members"] + spares)
    return stacked(values["control-planes"] + spares)


def _zones(values: Values, topology: Topology, workers: Sequence[str]) -> dict[str, str]:
    """Map each host to its zone. The result is empty if the parameters ask for no zones."""
    groups = {"control-plane-zones": topology.control_hosts, "worker-zones": tuple(map(str, workers))}
    if "members" in values:
        groups["member-zones"] = topology.member_hosts
    if values["zones"] == 1 and not any(values[parameter] for parameter in groups):
        return {}
    zones: dict[str, str] = {}
    for parameter, hosts in groups.items():
        order = zones_in(values[parameter]) or zones_in_turn(values)
        zones.update(zip(hosts, cycle(order)))
    if order := zones_in(values["spare-zones"]):
        founders = _topology(values, 0).member_hosts
        spares = [host for host in topology.member_hosts if host not in founders]
        zones.update(zip(spares, cycle(order)))
    return zones


def _needs_majority(values: Values, workload: Workload) -> bool:
    return workload.is_stateful and bool(values["stateful-quorum"])


def _first_pods(own: Sequence[Workload], workload: Workload, count: int) -> list[Pod]:
    prefix = pod_prefix(own, workload.name)
    if workload.is_stateful:
        return [StatefulPod(f"{prefix}{ordinal}") for ordinal in range(count)]
    return [Pod(f"{prefix}{number}") for number in range(1, count + 1)]


def wanted_pods(values: Values) -> list[Pod]:
    """Return a pod without a node for each initial replica, in the order of ``--first-nodes``."""
    own = own_workloads(values)
    return [pod for item in workloads_of(values) for pod in _first_pods(own, item, item.replicas)]


def _pods(values: Values, nodes: Sequence[Node], first_nodes: Sequence[str | None]) -> list[Pod]:
    """Return the initial pods, on `first_nodes` or the emptiest hosts. The controllers create any others."""
    placed: list[Pod] = []
    for pod, chosen in zip_longest(wanted_pods(values), first_nodes):
        if name := chosen if first_nodes else _default_node(values, nodes, placed, pod):
            node = NodeName(name)
            number = sum(other.node == node for other in placed) + 1
            placed.append(replace(pod, uid=len(placed) + 1, node=node, address=address(node, number)))
    return placed


def _default_node(values: Values, nodes: Sequence[Node], placed: Sequence[Pod], pod: Pod) -> NodeName | None:
    """Return the emptiest node that suits a pod. A workload of the user's first avoids its own pods."""
    used = Counter(other.node for other in placed)
    siblings = Counter(other.node for other in pods_of(str(workload_of(pod.name)), placed))
    candidates = sorted(next_nodes(values, nodes, placed, pod), key=used.__getitem__)
    if own_workloads(values):
        candidates.sort(key=siblings.__getitem__)
    return next(iter(candidates), None)


def next_nodes(values: Values, nodes: Sequence[Node], placed: Sequence[Pod], pod: Pod) -> list[NodeName]:
    """Return the nodes that have room for the initial pod `pod` beside those `placed`, and suit its rules."""
    used = [other.node for other in placed]
    workload = workload_named(own_workloads(values), workload_of(pod.name))
    feasible = [node.name for node in nodes if used.count(node.name) < node.capacity]
    feasible = allowed_nodes(workload, feasible, nodes, placed)
    siblings = [other.node for other in pods_of(workload.name, placed)]
    if values["spread-zones"]:
        feasible = in_emptiest_zones(feasible, siblings, {node.name: node.zone for node in nodes})
    if _needs_majority(values, workload):  # it keeps its pods on different nodes
        feasible = in_emptiest_zones(feasible, siblings, {node.name: node.name for node in nodes})
    return feasible


def _object_name(index: int) -> str:
    return LETTERS[index] if index < len(LETTERS) else f"object{index + 1}"
