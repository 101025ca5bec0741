"""Apply the constraints of a workload to the nodes on which its next pod could be placed."""

from collections import Counter
from collections.abc import Iterable, Sequence

from seatrial.model.kubernetes.api.objects import Node, NodeName, Pod
from seatrial.model.kubernetes.filters import Topology, allowed_excess, domain_count, occupied, within_skew
from seatrial.model.kubernetes.masks import Mask, contains, mask_of, nodes_in
from seatrial.model.kubernetes.workloads import Constraint, ConstraintKind, Workload, workload_of


def allowed_nodes(
    workload: Workload, feasible: Sequence[NodeName], nodes: Sequence[Node], pods: Sequence[Pod]
) -> list[NodeName]:
    """Return the `feasible` nodes that pass every required constraint, and violate the fewest preferred ones.

    `nodes` and `pods` are all those of the cluster.
    """
    if not workload.constraints:
        return list(feasible)
    passing = mask_of(number for number, node in enumerate(nodes) if node.name in feasible)
    for constraint in workload.constraints:
        if constraint.is_required:
            passing &= _passing(constraint, workload, nodes, pods)
    preferences = [
        _passing(constraint, workload, nodes, pods, among=passing)
        for constraint in workload.constraints
        if not constraint.is_required
    ]
    scores = {
        nodes[number].name: sum(contains(preferred, number) for preferred in preferences)
        for number in nodes_in(passing)
    }
    return [name for name in feasible if name in scores and scores[name] == max(scores.values())]


def blocking_constraint(
    workload: Workload, feasible: Iterable[str], nodes: Sequence[Node], pods: Sequence[Pod]
) -> Constraint | None:
    """Return the required constraint that rules out the last of the `feasible` nodes, if one does."""
    passing = mask_of(number for number, node in enumerate(nodes) if node.name in feasible)
    for constraint in workload.constraints:
        if passing and constraint.is_required:
            passing &= _passing(constraint, workload, nodes, pods)
            if not passing:
                return constraint
    return None


def _passing(
    constraint: Constraint, workload: Workload, nodes: Sequence[Node], pods: Sequence[Pod], among: Mask = -1
) -> Mask:
    """Return the nodes that satisfy a constraint. A spread compares only the domains of the nodes `among`."""
    labels = [node.zone if constraint.by_zone else node.name for node in nodes]
    topology = Topology("", tuple(map(labels.index, labels)))
    numbers: dict[str | None, int] = {node.name: number for number, node in enumerate(nodes)}
    is_spread = constraint.kind is ConstraintKind.SPREAD
    counts = Counter(
        numbers[pod.node]
        for pod in pods
        if pod.node in numbers and workload_of(pod.name) in constraint.counted
        if not (is_spread and pod.deleting)
    )
    if constraint.kind is ConstraintKind.APART:
        return ~occupied(topology, counts)
    if constraint.kind is ConstraintKind.VOLUME:
        return occupied(topology, counts) or topology.labelled
    counted = sum(members for members in topology.members.values() if members & among) & mask_of(
        number
        for number, node in enumerate(nodes)
        if (node.capacity or constraint.counts_control_planes)
        and not (node.tainted and constraint.honors_taints)
    )
    return within_skew(
        topology,
        counts,
        counted,
        allowed_excess(constraint.max_skew, counts_itself=workload.name in constraint.counted),
        has_too_few_domains=domain_count(topology, counted) < constraint.min_domains,
    )
