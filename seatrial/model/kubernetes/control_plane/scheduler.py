"""The scheduler, which binds pending pods to nodes with free capacity.

It counts its own bindings until they appear in a list response (assumed pods), so one scheduler never
overcommits a node. Two schedulers can, because they do not share assumed pods.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Node, NodeName, Pod
from seatrial.model.kubernetes.api.requests import Bind
from seatrial.model.kubernetes.control_plane.decision import Assumed, Decision, NextInQueue, Preferred, View
from seatrial.model.kubernetes.placement import allowed_nodes
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.workloads import workload_named, workload_of


def decide(rules: Kubernetes, view: View) -> Decision:
    """Bind the first pending pod in the queue for which a feasible node exists."""
    pods = values_in(view.items, Pod)
    unbound = {(pod.name, pod.uid) for pod in pods if pod.node is None}
    assumed = frozenset(
        binding
        for binding in view.remembered
        if isinstance(binding, Assumed) and (binding.pod, binding.uid) in unbound
    )
    assumed_pods = {(binding.pod, binding.uid) for binding in assumed}
    pending = [
        pod
        for pod in pods
        if pod.node is None and not pod.deleting and (pod.name, pod.uid) not in assumed_pods
    ]
    queue = pending[::-1] if view.newest_first else pending
    first = {item.workload for item in view.remembered if isinstance(item, NextInQueue)}
    queue.sort(key=lambda pod: workload_of(pod.name) not in first)
    binding = _select_node(rules, view, assumed, queue)
    if binding is None:
        return assumed, ()
    return assumed | {binding}, (Bind(binding.pod, binding.uid, binding.node),)


def in_emptiest_zones(
    feasible: Sequence[NodeName], used: Iterable[str | None], zones: Mapping[str, str]
) -> list[NodeName]:
    """Return the feasible nodes in the zones with the fewest of a workload's pods, which are on `used`."""
    counts = Counter(zones.get(node) for node in used if node)
    fewest = min((counts[zones[node]] for node in feasible), default=0)
    return [node for node in feasible if counts[zones[node]] == fewest]


def _select_node(
    rules: Kubernetes, view: View, assumed: frozenset[Assumed], queue: Sequence[Pod]
) -> Assumed | None:
    """Place the first pod that fits anywhere: on the preferred node, or else on that with the fewest pods."""
    nodes, pods = values_in(view.items, Node), values_in(view.items, Pod)
    load = {
        node.name: rules.requested_capacity(
            sum(pod.node == node.name for pod in pods), sum(binding.node == node.name for binding in assumed)
        )
        for node in nodes
    }
    feasible = [node.name for node in nodes if rules.fits(node, load[node.name])]
    planned = {binding.uid: binding.node for binding in assumed}
    placed = [replace(pod, node=planned[pod.uid]) if pod.uid in planned else pod for pod in pods]
    for wanted in queue:
        owner = workload_of(wanted.name)
        candidates = allowed_nodes(workload_named(rules.workloads, owner), feasible, nodes, placed)
        if rules.spreads_over_zones and owner:
            used = [pod.node for pod in placed if workload_of(pod.name) == owner and not pod.deleting]
            candidates = in_emptiest_zones(candidates, used, {node.name: node.zone for node in nodes})
        if candidates:
            best = min(
                candidates, key=lambda name: (Preferred(name) not in view.remembered, load[name], name)
            )
            return Assumed(wanted.name, wanted.uid, best)
    return None
