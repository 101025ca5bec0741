"""The controllers' reconcile functions, which move the current state towards the desired state.

Between calls, the ReplicaSet controller keeps its expectations (creations and deletions not yet observed).
The node lifecycle controller keeps the node leases that it last observed, and any ongoing full disruption.
"""

from collections.abc import Collection, Iterable

from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Address, Endpoints, Lease, Node, NodeName, Pod, TaintEffect
from seatrial.model.kubernetes.api.requests import (
    Create,
    Delete,
    Request,
    SingleTaint,
    Taint,
    Update,
)
from seatrial.model.kubernetes.control_plane.decision import (
    Decision,
    Expected,
    ExpectedDeletion,
    FullDisruption,
    View,
)
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.workloads import FOREVER, workload_named, workload_of

SERVICE = "web"
"""The name of the Service of a small model, and of a whole cluster's default Deployment."""

STATEFUL = "db-0"
"""The name of the StatefulSet's only pod."""


def replica_set(rules: Kubernetes, view: View, prefix: str = "p") -> Decision:
    """Create one pod if there are too few, named `prefix` and a number; delete one if there are too many."""
    pods = values_in(view.items, Pod)
    for pod in pods:
        if not pod.deleting and ExpectedDeletion(pod.name, pod.uid) in view.remembered:
            # Requests get no response, so one that etcd lost can only be repeated.
            return view.remembered, (Delete(pod.key, pod.uid),)
    used_names = {pod.name for pod in pods}
    expected = frozenset(
        entry for entry in view.remembered if isinstance(entry, Expected) and entry.pod not in used_names
    )
    missing = rules.replicas_missing(pods, len(expected))
    if missing > 0:
        used_names |= {entry.pod for entry in expected}
        name = next(
            name
            for number in range(1, len(used_names) + 2)
            if (name := f"{prefix}{number}") not in used_names
        )
        return expected | {Expected(name)}, (Create(Pod(name)),)
    # A pod that is created but not yet observed may be the right one to delete.
    surplus = rules.pod_to_delete(pods) if missing < 0 and not expected else None
    if surplus is None:
        return expected, ()
    awaited = {ExpectedDeletion(surplus.name, surplus.uid)} if rules.expects_deletions() else set()
    return expected | awaited, (Delete(surplus.key, surplus.uid),)


def stateful_set(rules: Kubernetes, view: View) -> Decision:
    """Create the StatefulSet's pod once its predecessor has been removed."""
    exists = any(pod.name == STATEFUL for pod in values_in(view.items, Pod))
    return view.remembered, (() if exists else (Create(Pod(STATEFUL)),))


def node_lifecycle(rules: Kubernetes, view: View) -> Decision:
    """Taint nodes that missed a heartbeat, evict their pods if their zone allows it, and untaint the others.

    The interval between two list responses stands for the node monitor grace period.
    """
    leases = {lease.name: lease for lease in values_in(view.items, Lease)}
    previous = {lease.name: lease for lease in view.remembered if isinstance(lease, Lease)}
    nodes = values_in(view.items, Node)
    silent = {name for name, lease in leases.items() if rules.is_node_unreachable(lease, previous.get(name))}
    recovered = {
        node.name
        for node in nodes
        if node.name not in silent
        and node.tainted
        and rules.may_untaint(leases.get(node.name), previous.get(node.name))
    }
    not_ready = (silent | {node.name for node in nodes if node.tainted}) - recovered
    disruption, stopped_zones = _disruption(rules, view, not_ready)
    requests: list[Request] = []
    if disruption is not None and disruption not in view.remembered:
        requests += [
            SingleTaint(name, tainted=False, effect=TaintEffect.NO_EXECUTE)
            for name in sorted(disruption.spared)
        ]
    for node in nodes:
        if node.name in recovered:
            requests.append(Taint(node.name, tainted=False))
        elif node.name in silent:
            is_spared = disruption is not None and node.name in disruption.spared
            if node.zone not in stopped_zones or (node.no_execute and not is_spared):
                requests += taint_and_evict(rules, node, values_in(view.items, Pod))
            elif not node.tainted:
                requests.append(SingleTaint(node.name, tainted=True, effect=TaintEffect.NO_SCHEDULE))
    return frozenset((*leases.values(), *filter(None, [disruption]))), tuple(requests)


def _disruption(
    rules: Kubernetes, view: View, not_ready: Collection[str]
) -> tuple[FullDisruption | None, set[str]]:
    """Return the full disruption, if any, and the zones in which no further node gets the NoExecute taint."""
    nodes = values_in(view.items, Node)
    zones: dict[str, list[bool]] = {}
    for node in filter(rules.counts_towards_zone, nodes):
        zones.setdefault(node.zone, []).append(node.name in not_ready)
    if not zones or rules.may_evict(sum(map(sum, zones.values())), sum(map(len, zones.values()))):
        return None, {zone for zone, down in zones.items() if not rules.zone_evicts(sum(down), len(down))}
    # Taints are removed only when the disruption begins, so one that is still in flight will stay.
    spared = frozenset(
        node.name for node in nodes if node.zone in zones and rules.should_remove_no_execute(node)
    )
    ongoing = (entry for entry in view.remembered if isinstance(entry, FullDisruption))
    return next(ongoing, FullDisruption(spared)), set(zones)


def taint_and_evict(rules: Kubernetes, node: Node, pods: tuple[Pod, ...]) -> list[Request]:
    """Return the requests that give an unreachable node both taints and evict the pods that mind them."""
    force = rules.force_deletes_pods()
    evictions = [
        Delete(pod.key, pod.uid, force=force, evict=True)
        for pod in pods
        if pod.node == node.name and not pod.deleting
        if workload_named(rules.workloads, workload_of(pod.name)).toleration != FOREVER
    ]
    return [*([] if node.tainted and node.no_execute else [Taint(node.name, tainted=True)]), *evictions]


def endpoints(rules: Kubernetes, view: View) -> Decision:
    """Update the Service's Endpoints to the addresses of its ready pods."""
    tainted = tuple(node.name for node in values_in(view.items, Node) if node.tainted)
    desired = Endpoints(SERVICE, ready_addresses(rules, values_in(view.items, Pod), tainted))
    return view.remembered, endpoints_update(rules, view, desired)


def ready_addresses(
    rules: Kubernetes, pods: Iterable[Pod], tainted: Collection[NodeName]
) -> frozenset[Address]:
    return frozenset(
        pod.address for pod in pods if pod.address is not None and rules.is_ready_endpoint(pod, tainted)
    )


def endpoints_update(rules: Kubernetes, view: View, desired: Endpoints) -> tuple[Request, ...]:
    """Return the request that stores the `desired` Endpoints, unless they are stored already."""
    item = next((item for item in view.items if item.key == desired.key), None)
    return () if item is not None and item.value == desired else (Update(desired, rules.revision_of(item)),)
