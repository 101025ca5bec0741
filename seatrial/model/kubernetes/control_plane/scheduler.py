"""The scheduler, which binds pending pods to nodes with free capacity.

It counts its own bindings until they appear in a list response (assumed pods), so one scheduler never
overcommits a node. Two schedulers can, because they do not share assumed pods.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import BarePod, Node, NodeName, Pod
from seatrial.model.kubernetes.api.requests import Bind
from seatrial.model.kubernetes.control_plane.decision import Assumed, Decision, Preferred, View
from seatrial.model.kubernetes.rules import Kubernetes


def decide(rules: Kubernetes, view: View) -> Decision:
    """Bind the first pending pod in the queue, if a feasible node exists."""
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
    pod = pending[-1 if view.newest_first else 0] if pending else None
    node = _select_node(rules, view, assumed, pod)
    if pod is None or node is None:
        return assumed, ()
    return assumed | {Assumed(pod.name, pod.uid, node)}, (Bind(pod.name, pod.uid, node),)


def in_emptiest_zones(
    feasible: Sequence[NodeName], used: Iterable[str | None], zones: Mapping[str, str]
) -> list[NodeName]:
    """Return the feasible nodes in the zones with the fewest of a workload's pods, which are on `used`."""
    counts = Counter(zones.get(node) for node in used if node)
    fewest = min((counts[zones[node]] for node in feasible), default=0)
    return [node for node in feasible if counts[zones[node]] == fewest]


def _select_node(
    rules: Kubernetes, view: View, assumed: frozenset[Assumed], wanted: Pod | None
) -> NodeName | None:
    """Return the feasible node that is preferred, or else that with the fewest pods."""
    nodes, pods = values_in(view.items, Node), values_in(view.items, Pod)
    load = {
        node.name: rules.requested_capacity(
            sum(pod.node == node.name for pod in pods), sum(binding.node == node.name for binding in assumed)
        )
        for node in nodes
    }
    feasible = [node.name for node in nodes if rules.fits(node, load[node.name])]
    if rules.spreads_over_zones and type(wanted) is not BarePod:
        planned = {binding.uid: binding.node for binding in assumed}
        siblings = [pod for pod in pods if type(pod) is type(wanted) and not pod.deleting]
        used = [pod.node or planned.get(pod.uid) for pod in siblings]
        feasible = in_emptiest_zones(feasible, used, {node.name: node.zone for node in nodes})
    return min(
        feasible, key=lambda name: (Preferred(name) not in view.remembered, load[name], name), default=None
    )
