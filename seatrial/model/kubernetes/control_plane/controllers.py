"""The controllers' reconcile functions, which move the current state towards the desired state.

Between calls, the ReplicaSet controller keeps its expectations (pods created but not yet observed), and the
node lifecycle controller keeps the node leases that it last observed.
"""

from seatrial.model.kubernetes.control_plane.decision import Decision, Expected, View
from seatrial.model.kubernetes.control_plane.requests import Create, Delete, Request, Taint, Update
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.store.data import values_in
from seatrial.model.kubernetes.store.objects import Endpoints, Lease, Node, NodeName, Pod

SERVICE = "web"
"""The name of the model's only Service."""

STATEFUL = "db-0"
"""The name of the StatefulSet's only pod."""


def replica_set(rules: Kubernetes, view: View) -> Decision:
    """Create one pod if there are too few, under a new name; delete one if there are too many."""
    pods = values_in(view.items, Pod)
    used_names = {pod.name for pod in pods}
    expected = frozenset(
        entry for entry in view.remembered if isinstance(entry, Expected) and entry.pod not in used_names
    )
    missing = rules.replicas_missing(pods, len(expected))
    if missing > 0:
        used_names |= {entry.pod for entry in expected}
        name = next(
            name for number in range(1, len(used_names) + 2) if (name := f"p{number}") not in used_names
        )
        return expected | {Expected(name)}, (Create(Pod(name)),)
    surplus = rules.surplus_pod(pods) if missing < 0 else None
    return expected, (() if surplus is None else (Delete(surplus.key, surplus.uid),))


def stateful_set(rules: Kubernetes, view: View) -> Decision:
    """Create the StatefulSet's pod once its predecessor has been removed."""
    exists = any(pod.name == STATEFUL for pod in values_in(view.items, Pod))
    return view.remembered, (() if exists else (Create(Pod(STATEFUL)),))


def node_lifecycle(rules: Kubernetes, view: View) -> Decision:
    """Taint nodes that missed a heartbeat and evict their pods; untaint nodes that recovered.

    The interval between two list responses stands for the node monitor grace period.
    """
    leases = {lease.name: lease for lease in values_in(view.items, Lease)}
    previous = {lease.name: lease for lease in view.remembered if isinstance(lease, Lease)}
    nodes = values_in(view.items, Node)
    unreachable = {name for name, lease in leases.items() if rules.is_silent(lease, previous.get(name))}
    may_evict = rules.may_evict(len(unreachable), len(nodes))
    requests: list[Request] = []
    for node in nodes:
        if node.name not in unreachable:
            if node.tainted and rules.may_untaint(leases.get(node.name), previous.get(node.name)):
                requests.append(Taint(node.name, tainted=False))
        elif may_evict:
            requests += _taint_and_evict(rules, node, values_in(view.items, Pod))
    return frozenset(leases.values()), tuple(requests)


def _taint_and_evict(rules: Kubernetes, node: Node, pods: tuple[Pod, ...]) -> list[Request]:
    """Return the requests that taint an unreachable node and evict its pods."""
    force = rules.evicts_by_force()
    evictions = [
        Delete(pod.key, pod.uid, force=force, evict=True)
        for pod in pods
        if pod.node == node.name and not pod.deleting
    ]
    return [*([] if node.tainted else [Taint(node.name, tainted=True)]), *evictions]


def endpoints(rules: Kubernetes, view: View) -> Decision:
    """Update the Service's Endpoints to the addresses of its ready pods."""
    tainted: tuple[NodeName, ...] = tuple(node.name for node in values_in(view.items, Node) if node.tainted)
    ready = frozenset(
        pod.address
        for pod in values_in(view.items, Pod)
        if pod.address is not None and rules.backs_service(pod, tainted)
    )
    item = next((item for item in view.items if item.key == ("endpoints", SERVICE)), None)
    desired = Endpoints(SERVICE, ready)
    if item is not None and item.value == desired:
        return view.remembered, ()
    return view.remembered, (Update(desired, rules.revision_of(item)),)
