"""The controllers of release 0.1.0, on which its traces open.

They know no zones, treat the two taints as one, and do not wait for deletions. Never correct them.
"""

from collections.abc import Iterable
from typing import cast

from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Lease, Node, Pod, Role
from seatrial.model.kubernetes.api.requests import Create, Delete, Request, Taint
from seatrial.model.kubernetes.control_plane.controllers import taint_and_evict
from seatrial.model.kubernetes.control_plane.decision import Decision, Expected, Reconciler, View
from seatrial.model.kubernetes.rules import F, Kubernetes
from seatrial.model.kubernetes.variants import StandbyAfterLeaseLoss


class ReleasedControllers(StandbyAfterLeaseLoss):
    """The rules of Kubernetes with the controllers of release 0.1."""

    __slots__ = ()

    def reconciler_for(self, role: Role, default: F) -> F:
        return cast("F", RECONCILERS.get(role, default))

    def needs_pod_status(self, pods: Iterable[Pod]) -> bool:  # an override
        return False


def _replica_set(rules: Kubernetes, view: View) -> Decision:
    pods = values_in(view.items, Pod)
    names = {pod.name for pod in pods}
    expected = frozenset(
        entry for entry in view.remembered if isinstance(entry, Expected) and entry.pod not in names
    )
    missing = rules.replicas_missing(pods, len(expected))
    if missing > 0:
        names |= {entry.pod for entry in expected}
        name = next(name for number in range(1, len(names) + 2) if (name := f"p{number}") not in names)
        return expected | {Expected(name)}, (Create(Pod(name)),)
    surplus = rules.pod_to_delete(pods) if missing < 0 else None
    return expected, (() if surplus is None else (Delete(surplus.key, surplus.uid),))


def _node_lifecycle(rules: Kubernetes, view: View) -> Decision:
    leases = {lease.name: lease for lease in values_in(view.items, Lease)}
    previous = {lease.name: lease for lease in view.remembered if isinstance(lease, Lease)}
    nodes = values_in(view.items, Node)
    silent = {name for name, lease in leases.items() if rules.is_node_unreachable(lease, previous.get(name))}
    may_evict = rules.may_evict(len(silent), len(nodes))
    requests: list[Request] = []
    for node in nodes:
        if node.name not in silent:
            if node.tainted and rules.may_untaint(leases.get(node.name), previous.get(node.name)):
                requests.append(Taint(node.name, tainted=False))
        elif may_evict:
            requests += taint_and_evict(rules, node, values_in(view.items, Pod))
    return frozenset(leases.values()), tuple(requests)


RECONCILERS: dict[Role, Reconciler] = {Role.REPLICA_SET: _replica_set, Role.NODE_LIFECYCLE: _node_lifecycle}
