"""Turn the parameters of a whole cluster into its hosts, zones and initial objects."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import cycle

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
from seatrial.model.kubernetes.control_plane.controllers import SERVICE
from seatrial.model.kubernetes.control_plane.scheduler import in_emptiest_zones
from seatrial.model.kubernetes.spec import BALANCER, Budgets, Spec, Worker
from seatrial.model.kubernetes.topology import Topology, external, stacked
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.whole.rules import DEPLOYMENT, STATEFUL_SET, stateful_name
from seatrial.scenarios.kubernetes.clusters import address, lease
from seatrial.scenarios.kubernetes.whole.parameters import ENDPOINTS, uses_readyz, zones_in, zones_in_turn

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


def layout_of(values: Values, first_nodes: Sequence[str] = ()) -> Layout:
    """Return the hosts, zones, initial objects and limits of the whole cluster with these parameters.

    Initially, the workloads' pods are already running, and a user has objects to create and read. The pods
    are spread evenly, unless `first_nodes` lists the node of each.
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
    pods = list(_pods(values, [host for host in pod_hosts if host not in spares], zones))
    if first_nodes:
        pods = list(_moved_to(first_nodes, pods))
    stored: list[Value] = [
        *pods,
        Endpoints(SERVICE, frozenset(pod.address for pod in pods if pod.address and type(pod) is Pod)),
        *(node for name, node in nodes.items() if name not in spares),
        *(lease(name) for name in capacities if name not in spares),
        Scale(DEPLOYMENT, values["replicas"]),
    ]
    components = [Role.SCHEDULER, Role.REPLICA_SET, Role.NODE_LIFECYCLE, Role.ENDPOINTS]
    bare_pods = tuple(f"app{number}" for number in range(1, values["user-pods"] + 1))
    names = [*(f"p{number}" for number in range(1, values["pods"] + 1)), *bare_pods]
    largest_scale = values["pods"] // 2
    if values["stateful-replicas"]:
        stored.append(Scale(STATEFUL_SET, values["stateful-replicas"], bool(values["stateful-quorum"])))
        components.append(Role.STATEFUL_SET)
        names += map(stateful_name, range(max(values["stateful-replicas"], largest_scale)))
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


def _pods(values: Values, hosts: Sequence[NodeName], zones: Mapping[str, str]) -> Iterator[Pod]:
    """Yield the initial pods, each on the emptiest host. The controllers create those that do not fit."""
    wanted = [Pod(f"p{number}") for number in range(1, values["replicas"] + 1)]
    wanted += [StatefulPod(stateful_name(ordinal)) for ordinal in range(values["stateful-replicas"])]
    nodes: list[NodeName] = []
    for uid, pod in enumerate(wanted, 1):
        if candidates := next_nodes(values, hosts, zones, list(zip(wanted, nodes, strict=False)), pod):
            node = min(candidates, key=nodes.count)
            nodes.append(node)
            yield replace(pod, uid=uid, node=node, address=address(node, nodes.count(node)))


def _moved_to(nodes: Sequence[str], pods: Sequence[Pod]) -> Iterator[Pod]:
    """Yield each pod on the node at its position in `nodes`, with the next address of that node."""
    load = Counter[str]()
    for pod, node in zip(pods, map(NodeName, nodes), strict=False):  # spare hosts add room
        load[node] += 1
        yield replace(pod, node=node, address=address(node, load[node]))


def next_nodes(
    values: Values,
    hosts: Sequence[NodeName],
    zones: Mapping[str, str],
    placed: Sequence[tuple[Pod, NodeName]],
    pod: Pod,
) -> list[NodeName]:
    """Return the hosts that have room for the initial pod `pod`, and satisfy its spread constraints.

    `placed` has the pods that already have a host, each with that host.
    """
    used = [node for _, node in placed]
    feasible = [host for host in hosts if used.count(host) < values["capacity"]]
    siblings = [node for other, node in placed if type(other) is type(pod)]
    if values["spread-zones"]:
        feasible = in_emptiest_zones(feasible, siblings, zones)
    if isinstance(pod, StatefulPod) and values["stateful-quorum"]:  # it keeps its pods on different nodes
        feasible = in_emptiest_zones(feasible, siblings, {host: host for host in hosts})
    return feasible


def _object_name(index: int) -> str:
    return LETTERS[index] if index < len(LETTERS) else f"object{index + 1}"
