"""The state of the nodes after a failure has been noticed, and the pods that it sets in motion."""

from collections import defaultdict
from collections.abc import Callable
from functools import cache

from attrs import frozen

from seatrial.audit.cluster import DisruptionBudget, Kind, Pod, Webhook
from seatrial.audit.failure import Failure, halted_zones, surge_name
from seatrial.audit.model.problem import Phase
from seatrial.audit.translation.index import ClusterIndex
from seatrial.manifests.labels import (
    NOT_READY,
    OUT_OF_SERVICE,
    UNREACHABLE,
    Taint,
    Toleration,
    is_evicted_by,
    tolerates,
)
from seatrial.model.kubernetes.masks import Mask, contains, mask_of, nodes_in


@frozen
class Complications:
    """The side effects of a failure that an earlier round of its analysis could not rule out.

    The auditor starts with none, and repeats the analysis until they no longer change.

    Attributes:
        exposed: The pods that may be preempted, or whose replacements may.
        is_coarse: Whether `exposed` simply holds every pod below some priority, because there were too many
            possible victims to identify one by one.
        ceiling: That priority, if the scheduler is expected to choose all victims below it. If it is None, a
            coarse `exposed` holds every pod below the highest preemptor.
        hindered: The pods that may preempt a pod that never finishes terminating, and so wait for ever.
        relaxed: The names of the budgets that would block the drain, unless their operators step in.
        failing: The webhooks whose pods may not recover.
    """

    exposed: frozenset[Pod] = frozenset()
    is_coarse: bool = False
    ceiling: int | None = None
    hindered: frozenset[Pod] = frozenset()
    relaxed: frozenset[str] = frozenset()
    failing: frozenset[Webhook] = frozenset()


class Situation:
    """The state of the nodes once a failure has been noticed, and the pods that may move as a result.

    The sets of nodes, such as `down`, `fenced` and `racing`, have the same meaning as in
    `seatrial.audit.model.problem.Problem`.

    Attributes:
        cut_off: The nodes that are down but not marked out of service.
        movers: The pods that may be evicted, created or bound.
        untolerated: A memoized function from tolerations to the nodes with a taint that they do not tolerate.
        evicting: A memoized function from tolerations to the nodes whose taints eventually evict such a pod.
    """

    def __init__(self, index: ClusterIndex, failure: Failure, complications: Complications) -> None:
        self.index = index
        self.cluster = index.cluster
        self.complications = complications
        nodes = index.cluster.nodes
        self.lost = mask_of(index.number[name] for name in failure.lost if name in index.number)
        self.down = self.lost | mask_of(number for number, node in enumerate(nodes) if not node.is_ready)
        self.drain = tuple(index.number[name] for name in failure.drained)
        self.drained = mask_of(self.drain)
        self.batch = failure.batch
        self.has_zone = failure.has_zone
        self.surge = tuple(index.number[surge_name(name)] for name in failure.drained if failure.has_surge)

        self._tainted = defaultdict(int, index.tainted)
        self._tainted[OUT_OF_SERVICE] |= self.lost if failure.is_fenced else 0
        self.fenced = self.down & self._with_taint(OUT_OF_SERVICE.key)
        self.cut_off = self.down & ~self.fenced
        undecided = self.cut_off & ~self._with_taint(UNREACHABLE) & ~self._with_taint(NOT_READY)
        zones = halted_zones(nodes, {nodes[number].name for number in nodes_in(self.down)})
        halted = [mask_of(index.number[node.name] for node in zone) & undecided for zone in zones]
        self.racing = tuple(filter(None, halted))
        for number in nodes_in(self.down):
            is_silent = contains(self.lost, number) or nodes[number].readiness != "False"
            for effect in ("NoSchedule", "NoExecute"):
                self._tainted[Taint(UNREACHABLE if is_silent else NOT_READY, effect)] |= 1 << number

        self.stuck = mask_of(
            node
            for node in self.drain
            if contains(self.cut_off, node) and not all(pod.is_node_bound for pod in index.pods_on[node])
        )
        self.evicting = cache(self._evicting)
        displaced = (pod for node in nodes_in(self.down | self.drained) for pod in index.pods_on[node])
        exposed = filter(
            complications.exposed.__contains__, index.cluster.pods if complications.exposed else ()
        )
        self.movers = list(dict.fromkeys((*filter(self._may_move, (*index.unsettled, *displaced)), *exposed)))
        self.untolerated = cache(self._untolerated)

    def is_on_cut_off_node(self, pod: Pod) -> bool:
        """Return whether a pod is on one of the `cut_off` nodes, and so never ends."""
        return contains(self.cut_off, self.index.node_of(pod))

    def is_lifted(self, budget: DisruptionBudget) -> bool:
        """Return whether a budget would block the drain, and the user accepts that its operator lifts it."""
        return budget.name in self.complications.relaxed and budget.doubt_name in self.cluster.accepted

    def is_ready(self, pod: Pod) -> bool:
        return pod.phase is Phase.READY and not contains(self.down, self.index.node_of(pod))

    def is_displaced(self, pod: Pod) -> bool:
        """Return whether a pod is evicted by the drain or by the taints of a down node, not by preemption."""
        return not pod.is_node_bound and (
            contains(self.drained, self.index.node_of(pod)) or self.is_evicted(pod)
        )

    def may_be_replaced(self, pod: Pod) -> bool:
        """Return whether a new pod may have to be created for one of the `movers`."""
        if pod.phase in {Phase.MISSING, Phase.TERMINATING} or pod in self.complications.exposed:
            return True
        # A pending pod may be bound to a node that is drained later.
        return self.is_displaced(pod) or (pod.node is None and bool(self.drain))

    def is_evicted(self, pod: Pod) -> bool:
        """Return whether the taints of a node that is down evict a pod from it."""
        return contains(self.down & self.evicting(pod.spec.tolerations), self.index.node_of(pod))

    def _evicting(self, tolerations: tuple[Toleration, ...]) -> Mask:
        return self._nodes_where(lambda taint: is_evicted_by(tolerations, taint))

    def _may_move(self, pod: Pod) -> bool:
        if pod.node is None:
            return pod.workload is not None
        if pod.phase is Phase.TERMINATING:
            return pod.workload is not None and pod.workload.kind == Kind.STATEFUL_SET
        return self.is_displaced(pod) or (pod.phase is Phase.STARTING and not pod.is_node_bound)

    def _with_taint(self, key: str) -> Mask:
        return self._nodes_where(lambda taint: taint.key == key and taint.effect == "NoExecute")

    def _untolerated(self, tolerations: tuple[Toleration, ...]) -> Mask:
        return self._nodes_where(lambda taint: not tolerates(tolerations, taint))

    def _nodes_where(self, condition: Callable[[Taint], bool]) -> Mask:
        nodes = 0
        for taint, tainted in self._tainted.items():
            if condition(taint):
                nodes |= tainted
        return nodes
