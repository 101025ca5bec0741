"""Find the pods that may be preempted, so that only those have to be added to the model.

A displaced pod of high priority could in principle preempt any pod of lower priority. Making a replica of
each such pod would make the problem as large as the cluster. This module finds a smaller set, the *exposed*
pods, by ruling out the pods that the scheduler would never choose.

For example, if a displaced pod always finds free room, it exposes nothing. If it may not, but can always make
room by preempting pods of the lowest priority that have no budget, the pods of middle priority are safe,
provided that the scheduler compares all nodes.

`with_victims` extends the set by one round. The replacement of a victim may preempt in turn, so the auditor
repeats the call until nothing is added. At that point no pod outside the set can be the first such pod to be
preempted, and so none ever is.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from functools import cache, partial
from itertools import groupby, islice

from attrs import evolve

from seatrial.audit.analysis.capacity import Capacity, Choices
from seatrial.audit.analysis.counting import Options
from seatrial.audit.analysis.solve import Analysis
from seatrial.audit.cluster import Pod
from seatrial.audit.model.preemption import SHORTLIST
from seatrial.audit.model.problem import JUST_STARTED, Phase, Requests
from seatrial.audit.translation.situation import Complications, Situation
from seatrial.model.kubernetes.masks import Mask, contains, nodes_in


def with_victims(situation: Situation, analysis: Analysis, limit: int) -> Complications:
    """Return the complications of a situation, extended by the pods that its moving pods may preempt.

    If there are more than `limit` such pods, stop identifying them one by one. Instead, expose all pods of
    the lowest priority if that seems to be enough, or else all pods that could ever be preempted.
    """
    known = situation.complications
    if known.is_coarse and known.ceiling is None:
        return known
    if known.ceiling is not None:
        # A bound on the preemptions also means that no victim preempts, so the finder sees all that do.
        is_closed = analysis.room.preemptions is not None and _VictimFinder(situation, analysis).spares(
            known.ceiling
        )
        return known if is_closed else _coarse(situation, None)
    finder = _VictimFinder(situation, analysis)
    if not finder.ceilings:
        return known
    exposed = {*known.exposed, *finder.arrivals(), *finder.in_conflict()}
    exposed.update(islice(finder.crowded_out(), limit + 1))
    exposed.update(list(finder.sharing_budgets(exposed)))
    if len(exposed) > limit:
        return _coarse(situation, finder.likely_ceiling())
    hindered = known.hindered.union(finder.hindered(exposed))
    # A pod that is already terminating is no replica. If it matters, it hinders the preemptor.
    living = frozenset(pod for pod in exposed if pod.phase is not Phase.TERMINATING or pod in finder.movers)
    return evolve(known, exposed=living, hindered=hindered)


def keeps_partners(situation: Situation) -> bool:
    """Return whether no moving pod has a required affinity for a pod of lower priority."""
    specs = {pod.replacement for pod in situation.movers if pod.replacement.affinity}
    return all(
        min(partner.spec.priority, partner.replacement.priority) >= spec.priority
        for spec in specs
        for term in spec.affinity
        for partner in situation.index.pods.select(term.namespaces, term.selector)
    )


def _coarse(situation: Situation, ceiling: int | None) -> Complications:
    """Return complications that expose every pod of a workload below the highest preemptor's priority.

    If `ceiling` is not None, only the pods below that priority are exposed.
    """
    index = situation.index
    movers = set(situation.movers)
    top = max(pod.replacement.priority for pod in movers if pod.replacement.may_preempt)
    lower = [pod for pod in index.cluster.pods if pod.workload and pod.spec.priority < top]
    exposed = frozenset(
        pod
        for pod in lower
        if ceiling is None or pod.spec.priority < ceiling
        if pod in movers
        or not (pod.phase is Phase.TERMINATING or contains(situation.down, index.node_of(pod)))
    )
    endless = min((pod.spec.priority for pod in lower if pod.may_never_end), default=top)
    hindered = frozenset(
        pod
        for pod in exposed | movers
        if pod.replacement.priority > endless
        or situation.cut_off & ~situation.untolerated(pod.replacement.tolerations)
    )
    return evolve(
        situation.complications, exposed=exposed, hindered=hindered, is_coarse=True, ceiling=ceiling
    )


class _VictimFinder:
    """Finds the pods that the preemptors of one problem may choose as victims.

    Attributes:
        ceilings: For each replica that may preempt, a priority that all of its victims are below.
    """

    def __init__(self, situation: Situation, analysis: Analysis) -> None:
        self._situation = situation
        self._index = situation.index
        self._problem = analysis.problem
        self._room = analysis.room
        self.movers = set(situation.movers)
        self._capacities = cache(self._capacities_above)
        self.ceilings: dict[int, int] = {}
        for replicas, options in analysis.waits():
            by_priority: dict[int, int] = {}
            for replica in filter(self._may_be_pending, replicas):
                priority = situation.movers[replica].replacement.priority
                if priority not in by_priority:
                    by_priority[priority] = self._ceiling(replica, priority, options)
                ceiling = by_priority[priority]
                self.ceilings[replica] = max(ceiling, self.ceilings.get(replica, ceiling))
        # These are the nodes on which the pods below each ceiling are at risk.
        self._reach: dict[int, Mask] = defaultdict(int)
        for replica, ceiling in self.ceilings.items():
            self._reach[ceiling] |= self._nodes_of(replica)

    def _may_be_pending(self, number: int) -> bool:
        replica = self._problem.replicas[number]
        return replica.phase is Phase.PENDING or (
            not replica.obstacle and self._situation.may_be_replaced(self._situation.movers[number])
        )

    def _nodes_of(self, replica: int) -> Mask:
        problem = self._problem
        spec = self._problem.spec_of(replica)
        stays_closed = problem.drain and not (problem.batch or spec.tolerates_cordon)
        return spec.candidates & ~problem.down & ~(1 << problem.drain[0] if stays_closed else 0)

    def _ceiling(self, replica: int, priority: int, options: Options) -> int:
        """Return a priority that all victims of a replica are below. At worst, this is its own `priority`.

        The scheduler prefers the node whose victims have the lowest priority. If it compares all nodes, and
        the unprotected pods below some level always make enough room, it preempts no pod at or above that
        level.
        """
        spec = self._problem.spec_of(replica)
        compares_all = spec.candidates.bit_count() <= SHORTLIST and self._room.can_displace(spec)
        for level in self._index.priorities[1:] if compares_all else ():
            if level < priority and not options.may_fail(partial(self._may_fill, level, spec.requests)):
                return level
        return priority

    def spares(self, priority: int) -> bool:
        """Return whether all victims are below a priority."""
        return all(ceiling <= priority for ceiling in self.ceilings.values())

    def likely_ceiling(self) -> int | None:
        """Return the cluster's second lowest priority if all victims are likely to be below it, or else None.

        This is only a guess, which the next call of `with_victims` verifies.
        """
        replacements = [pod.replacement for pod in self._situation.movers]
        top = max(spec.priority for spec in replacements)
        ceiling = self._index.priorities[1]
        is_undisturbed = all(replacements[replica].priority == top for replica in self.ceilings)
        # A victim whose template has another priority could take part in further preemptions.
        is_uniform = all(pod.spec.priority == pod.replacement.priority for pod in self._index.cluster.pods)
        return ceiling if ceiling < top and is_undisturbed and is_uniform and self.spares(ceiling) else None

    def _may_fill(self, level: int, requests: Requests, choices: Choices) -> bool:
        return all(capacity.may_fill(requests, choices) for capacity in self._capacities(level))

    def _capacities_above(self, level: int) -> list[Capacity]:
        index = self._index
        movers = self._situation.movers
        rivals = [number for number, pod in enumerate(movers) if not index.is_unprotected(pod, level)]
        return self._room.capacities(index.without_unprotected(level), rivals)

    def _is_at_risk(self, pod: Pod, nodes: Mask) -> bool:
        return pod.workload is not None and any(
            pod.spec.priority < ceiling and nodes & reach for ceiling, reach in self._reach.items()
        )

    def _is_at_risk_in_place(self, pod: Pod) -> bool:
        return (
            pod.node is not None and pod.takes_room and self._is_at_risk(pod, 1 << self._index.node_of(pod))
        )

    def arrivals(self) -> Iterator[Pod]:
        """Yield the moving pods that may be preempted on their current node or on a future one."""
        for number, pod in enumerate(self._situation.movers):
            if self._is_at_risk(pod, self._problem.spec_of(number).candidates) or self._is_at_risk_in_place(
                pod
            ):
                yield pod

    def in_conflict(self) -> Iterator[Pod]:
        """Yield the preemptible pods that a preemptor's affinity, anti-affinity or spread refers to."""
        index = self._index
        related = set[frozenset[Pod]]()
        for pod in (self._situation.movers[replica] for replica in self.ceilings):
            spec = pod.replacement
            own = frozenset({pod.namespace})
            related.update(pods for _, pods in index.avoided.get(pod, ()))
            related.update(index.pods.select(term.namespaces, term.selector) for term in spec.affinity)
            related.update(index.pods.select(own, constraint.selector) for constraint in spec.spread)
        return filter(self._is_at_risk_in_place, frozenset[Pod]().union(*related))

    def sharing_budgets(self, exposed: set[Pod]) -> Iterator[Pod]:
        """Yield the preemptible pods that share a disruption budget with a pod in `exposed`.

        They affect whether the scheduler considers the exposed pod to be protected by that budget.
        """
        budgets = {budget for pod in exposed for budget in self._index.budgets_of.get(pod, ())}
        return (pod for budget in budgets for pod in budget.pods if self._is_at_risk_in_place(pod))

    def crowded_out(self) -> Iterator[Pod]:
        """Yield the pods that may be preempted for their resources.

        The scheduler removes all pods of lower priority from a node, and puts them back in order of
        importance. A pod is safe if it still fits after all new pods that could come before it have arrived.
        """
        index = self._index
        problem = self._problem
        arriving = self._arriving()
        wanted = {resource for replica in self.ceilings for resource, _ in problem.spec_of(replica).requests}
        for node in nodes_in(index.all_nodes):
            at_risk = sorted(filter(self._is_at_risk_in_place, index.pods_on[node]), key=_importance)
            free = Counter(dict(enumerate(problem.nodes.free[node])))
            taken = cache(partial(_arriving_requests, arriving, node))
            for (priority, minus_started), equals in groupby(at_risk, key=_importance):
                pods = list(equals)
                others = taken(priority, is_new=-minus_started == JUST_STARTED)
                short = {resource for resource in wanted if others[resource] > free[resource]}
                for pod in pods:
                    requests = dict(index.requests(pod.spec.requests))
                    if not short.isdisjoint(requests):
                        yield pod
                    if pod not in index.budgets_of:  # otherwise it may be put back before more important pods
                        free.update(requests)

    def _arriving(self) -> Sequence[tuple[Mask, int | None, Counter[int]]]:
        """Return the total requests of the new pods, as ``(candidate nodes, priority, requests)`` tuples.

        The priority is None for pods with a budget, which may be put back before pods of any priority.
        """
        sums: dict[tuple[Mask, int | None], Counter[int]] = defaultdict(Counter)
        for number, pod in enumerate(self._situation.movers):
            if self._may_be_pending(number):
                spec = self._problem.spec_of(number)
                total = sums[
                    spec.candidates, None if pod in self._index.budgets_of else pod.replacement.priority
                ]
                for resource, amount in spec.requests:  # a victim lingers beside its replacement
                    total[resource] += amount * (2 if self._is_at_risk(pod, spec.candidates) else 1)
        return [(nodes, priority, total) for (nodes, priority), total in sums.items()]

    def hindered(self, exposed: set[Pod]) -> Iterator[Pod]:
        """Yield the preemptors that may choose a victim that never ends."""
        index = self._index
        situation = self._situation
        pods = [pod for pod in exposed if pod.may_never_end and pod.node]
        pods += [pod for node in nodes_in(situation.cut_off) for pod in index.pods_on[node]]
        endless = {(index.node_of(pod), pod.spec.priority) for pod in pods}
        for replica in self.ceilings:
            pod = situation.movers[replica]
            nodes = self._problem.spec_of(replica).candidates
            if any(contains(nodes, node) and lowest < pod.replacement.priority for node, lowest in endless):
                yield pod


def _importance(pod: Pod) -> tuple[int, int]:
    return pod.spec.priority, -pod.started


def _arriving_requests(
    arriving: Sequence[tuple[Mask, int | None, Counter[int]]], node: int, priority: int, *, is_new: bool
) -> Counter[int]:
    """Return the most that new pods can request on a node before a pod of this priority is put back.

    If that pod `is_new`, it has no earlier start time, so new pods of equal priority count too.
    """
    total = Counter[int]()
    for nodes, other, requests in arriving:
        if contains(nodes, node) and (other is None or other + is_new > priority):
            total.update(requests)
    return total
