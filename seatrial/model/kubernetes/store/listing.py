"""Build list responses that contain only the objects and fields that a client's role reads.

Omitting the rest keeps the state space small.
"""

from collections.abc import Callable
from typing import Any

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.data import CACHE_SIZE, Data, Item
from seatrial.model.kubernetes.api.grants import LEASE_OF
from seatrial.model.kubernetes.api.objects import (
    BarePod,
    Endpoints,
    Key,
    Node,
    NodeName,
    Pod,
    Role,
    Scale,
    StatefulPod,
    Thing,
    UnreadyPod,
)
from seatrial.model.kubernetes.api.requests import Listing
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.workloads import pods_of
from seatrial.support.caches import state_cache


def listing_for(
    role: Role,
    node: NodeName | None,
    data: Data,
    *,
    session: int = 0,
    is_cached: bool = False,
    revision: int = 0,
    rules: Kubernetes | None = None,
) -> Listing:
    """Return the list response for a client with the given role and node.

    The ReplicaSet controller reads the status of pods only if a workload has more than it should.
    """
    leases = data.leases
    data = data.without_leases
    items = _visible_items(role, node, data)
    if role in LEASE_OF:
        items = items.union([item for item in leases if _reads_lease(role, item.key)])
    if role is Role.REPLICA_SET and rules is not None and _scales_down(rules, data):
        items = _with_status(items, data)
    if role is Role.STATEFUL_SET and data.values(Scale):  # several pods start in order, each once it is ready
        items |= {Item(value.key, value, 0) for value in data.values(Node)}
    if role is Role.ENDPOINTS:
        items |= _stateful_endpoints(data)
    return Listing(items, session, is_cached, revision)


@state_cache(CACHE_SIZE)
def _visible_items(role: Role, node: NodeName | None, data: Data) -> frozenset[Item]:
    return frozenset([visible for item in data.items if (visible := _visible_item(role, node, item))])


def _scales_down(rules: Kubernetes, data: Data) -> bool:
    pods = data.values(Pod)
    scales = data.values(Scale)
    if not scales:
        return rules.needs_pod_status(pods)
    return any(
        replace(rules, replicas=scale.replicas).needs_pod_status(pods_of(scale.name, pods))
        for scale in scales
    )


@state_cache(CACHE_SIZE)
def _stateful_endpoints(data: Data) -> frozenset[Item]:
    """Return the pods of the StatefulSets that have a Service. The default one has none."""
    pods = data.values(StatefulPod)
    return frozenset(
        Item(pod.key, pod, 0) for service in data.values(Endpoints) for pod in pods_of(service.name, pods)
    )


def _reads_lease(role: Role, key: Key) -> bool:
    """A component reads its own lease, and the node lifecycle controller those of the nodes too."""
    _, name = key
    return name == LEASE_OF[role] or (role is Role.NODE_LIFECYCLE and name not in LEASE_OF.values())


def _visible_item(role: Role, node: NodeName | None, item: Item) -> Item | None:
    value = _project(role, node, item.value)
    if value is None:
        return None
    # Updates of Endpoints and leases need a resource version. Pods are matched by UID and nodes by name.
    return Item(item.key, value, item.revision if isinstance(value, Endpoints) else 0)


def _with_status(items: frozenset[Item], data: Data) -> frozenset[Item]:
    """Add the node, phase and readiness of each pod that is not terminating."""
    unreachable = {node.name for node in data.values(Node) if node.tainted}
    detailed = {
        pod.key: (UnreadyPod if pod.address and pod.node in unreachable else Pod)(
            pod.name, pod.uid, pod.node, pod.address
        )
        for pod in data.values(Pod)
        if not pod.deleting
    }
    return frozenset(replace(item, value=detailed.get(item.key, item.value)) for item in items)


def _project(role: Role, node: NodeName | None, value: Any) -> Any:
    projection = PROJECTIONS.get((role, Node if isinstance(value, Node) else type(value)))
    return None if projection is None else projection(value, node)


def _local_pod(pod: Pod, node: NodeName | None) -> Pod | None:
    return replace(pod, evicted=False) if pod.node == node else None


def _placement_fields(pod: Pod, _: NodeName | None) -> Pod:
    return replace(pod, address=None, evicted=False)


def _replica_fields(pod: Pod, _: NodeName | None) -> Pod:
    return Pod(pod.name, pod.uid, deleting=pod.deleting)


def _all_fields(value: Any, _: NodeName | None) -> Any:
    return value


PROJECTIONS: dict[tuple[Role, type], Callable[[Any, NodeName | None], Any]] = {
    (Role.KUBELET, Pod): _local_pod,
    (Role.KUBELET, BarePod): _local_pod,
    (Role.SCHEDULER, Pod): _placement_fields,
    (Role.SCHEDULER, BarePod): _placement_fields,
    (Role.SCHEDULER, Node): _all_fields,
    (Role.REPLICA_SET, Pod): _replica_fields,
    (Role.STATEFUL_SET, Pod): _replica_fields,
    (Role.NODE_LIFECYCLE, Node): _all_fields,
    (Role.NODE_LIFECYCLE, Pod): _placement_fields,
    (Role.NODE_LIFECYCLE, BarePod): _placement_fields,
    (Role.ENDPOINTS, Pod): _all_fields,
    (Role.ENDPOINTS, Node): _all_fields,
    (Role.ENDPOINTS, Endpoints): _all_fields,
    (Role.PROXY, Endpoints): _all_fields,
    (Role.USER, Thing): _all_fields,
    (Role.KUBELET, StatefulPod): _local_pod,
    (Role.SCHEDULER, StatefulPod): _placement_fields,
    (Role.NODE_LIFECYCLE, StatefulPod): _placement_fields,
    (Role.STATEFUL_SET, StatefulPod): _all_fields,
    (Role.STATEFUL_SET, Scale): _all_fields,
    (Role.REPLICA_SET, Scale): _all_fields,
}
