"""Resolve the constraints of pods to sets of nodes and to tallies."""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator
from functools import cache, partial

from attrs import evolve

from seatrial.audit.cluster import DisruptionBudget, Kind, Pod
from seatrial.audit.model.problem import Budget, Phase, Spec, Spread, Tally
from seatrial.audit.model.scheduler import (
    CORDONED_BEFORE,
    DOWN,
    FEATURES,
    SELECTOR,
    TAINTED,
    VOLUME,
    VOLUME_IN_USE,
)
from seatrial.audit.translation.doubts import attached_claim
from seatrial.audit.translation.situation import Situation
from seatrial.manifests.constraints import SpreadConstraint
from seatrial.manifests.labels import CORDON, tolerates
from seatrial.model.kubernetes.filters import allowed_excess, domain_count
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains, mask_of, nodes_in


class SpecBuilder:
    """Builds a `Spec` for each moving pod, and collects the `tallies` and `budgets` that they refer to."""

    def __init__(self, situation: Situation) -> None:
        self._situation = situation
        self._index = situation.index
        self._movers = set(situation.movers)
        self._lowest_priority = min((pod.replacement.priority for pod in self._movers), default=0)
        on_down_nodes = (pod for node in nodes_in(situation.down) for pod in self._index.pods_on[node])
        self._endless = {*on_down_nodes, *self._index.unsettled}
        self._exposed = situation.complications.exposed
        is_reused = self._exposed or situation.batch
        self._vacated = (
            mask_of(self._index.node_of(pod) for pod in self._movers if pod.node and is_reused)
            & ~situation.down
        )
        self._tally_numbers: dict[tuple[str, frozenset[Pod], bool], int] = {}
        self._budget_numbers: dict[DisruptionBudget, int] = {}
        self._counted_in: dict[Pod, list[int]] = defaultdict(list)
        self._lowest_counted: list[int] = []
        self.tallies: list[Tally] = []

    def build(self, optional: set[Pod]) -> list[Spec]:
        """Return a spec for each pod in `Situation.movers`, in order.

        The pods in `optional` are marked as having unmodelled constraints that may keep them pending.
        """
        movers = self._situation.movers
        index = self._index
        drafts: dict[Hashable, Spec] = {}
        specs = []
        for pod in movers:  # a failure can move thousands of pods, most of them like others
            key = (
                pod.replacement,
                pod.workload,
                index.label_sets[pod],
                pod.node if self._is_tied(pod) else None,
                pod.gets_ready,
            )
            if key not in drafts:
                drafts[key] = self._spec(pod)
            specs.append(drafts[key])
        # A terminating pod attracts pods by affinity, and can make a pod that it repels preempt others.
        timed = {
            tally
            for spec in drafts.values()
            for tally in (*spec.needs, *(spec.avoids if spec.preempts else ()))
        }
        # So can one that takes room on a node that a preemptor could use.
        contested = 0
        for spec in drafts.values():
            if self._exposed and spec.preempts:
                vacating = self._situation.fenced | (self._situation.drained if spec.tolerates_cordon else 0)
                contested |= spec.candidates & vacating
        finished = cache(partial(_finished, timed, contested))
        return [
            finished(
                spec,
                tuple(self._counted_in[pod]),
                is_optional=pod in optional,
                is_exposed=pod in self._exposed,
            )
            for pod, spec in zip(movers, specs, strict=True)
        ]

    def budgets(self) -> tuple[Budget, ...]:
        """Return the disruption budgets that the specs refer to. Call `build` first."""
        return tuple(map(self._translated_budget, self._budget_numbers))

    def _is_tied(self, pod: Pod) -> bool:
        """Return whether the spec of a pod depends on its present node."""
        return pod.is_per_node or bool(pod.replacement.exclusive_claims)

    def _spec(self, pod: Pod) -> Spec:
        """Return a draft of a pod's spec. `_finished` adds the fields that depend on the other specs."""
        spec = pod.replacement
        index = self._index
        exclusions = tuple((reason, nodes) for reason, nodes in self._exclusions(pod) if nodes)
        eligible = index.all_nodes
        for _, nodes in exclusions:
            eligible &= ~nodes
        avoids = tuple(sorted({self._tally(key, pods) for key, pods in index.avoided.get(pod, ())}))
        needs, may_be_first = self._needed(pod)
        constraints = sorted(spec.spread, key=lambda constraint: constraint.topology)
        spreads = tuple(self._spread(pod, constraint) for constraint in constraints)

        has_lower, emptied = index.after_preemption(spec.priority)
        preempts = spec.may_preempt and bool(has_lower & eligible or self._lowest_priority < spec.priority)
        conflicts = (*avoids, *(spread.tally for spread in spreads))
        requests = index.requests(spec.requests)
        tolerates_cordon = tolerates(spec.tolerations, CORDON)
        room = (
            (emptied if preempts else index.nodes).with_room(requests)
            | self._situation.fenced
            | self._vacated
        )
        budgets = index.budgets_of.get(pod, ()) if self._situation.drain or self._exposed else ()
        claim = attached_claim(pod, self._situation)
        return Spec(
            requests=requests,
            eligible=eligible,
            candidates=eligible & (room | (self._situation.drained if tolerates_cordon else 0)),
            tolerates_cordon=tolerates_cordon,
            avoids=avoids,
            needs=needs,
            may_be_first=may_be_first,
            spreads=spreads,
            budgets=tuple(map(self._budget, budgets)),
            gets_ready=False if claim else pod.gets_ready,
            preempts=preempts,
            preempts_conflicts=preempts
            and any(self._lowest_counted[tally] < spec.priority for tally in conflicts),
            exclusions=exclusions,
            priority=spec.priority if self._exposed else 0,
            attached_claim=claim,
        )

    def _exclusions(self, pod: Pod) -> Iterator[tuple[str, Mask]]:
        """Yield the name of each filter that no step changes, and the nodes that it rules out for a pod."""
        spec = pod.replacement
        index = self._index
        situation = self._situation
        barred = situation.untolerated(spec.tolerations)
        yield DOWN, barred & situation.down
        yield CORDONED_BEFORE, 0 if tolerates(spec.tolerations, CORDON) else index.tainted.get(CORDON, 0)
        yield TAINTED, barred
        own = 1 << index.node_of(pod) if pod.is_per_node and pod.node else index.all_nodes
        yield SELECTOR, index.all_nodes & ~(index.matching(spec.node_selectors) & own)
        yield FEATURES, index.all_nodes & ~index.declaring(spec.features)
        yield VOLUME, index.all_nodes & ~index.matching(spec.volume_selectors)
        is_single_pod = any(claim.is_single_pod for claim in spec.exclusive_claims)
        yield (
            VOLUME_IN_USE,
            index.all_nodes if is_single_pod and situation.is_on_cut_off_node(pod) else 0,
        )

    def _needed(self, pod: Pod) -> tuple[tuple[int, ...], bool]:
        """Return the tallies of a pod's required affinity, and whether they count the pod itself.

        There is one tally for each topology key. Each counts the pods that match all of the affinity's terms.
        """
        terms = pod.replacement.affinity
        select = self._index.pods.select
        # If the matching pods are uncertain, the affinity is left out, and `doubts_about` reports a doubt.
        if not terms or any(select(term.uncertain, term.selector) for term in terms):
            return (), False
        partners = frozenset.intersection(*(select(term.namespaces, term.selector) for term in terms))
        keys = sorted({term.topology for term in terms})
        return tuple(self._tally(key, partners) for key in keys), pod in partners

    def _spread(self, pod: Pod, constraint: SpreadConstraint) -> Spread:
        spec = pod.replacement
        index = self._index
        counted = index.matching(spec.node_selectors) if constraint.honors_affinity else index.all_nodes
        if constraint.honors_taints:
            counted &= ~self._situation.untolerated(spec.tolerations)
        for other in spec.spread:
            counted &= index.topology(other.topology).labelled
        honors_cordon = constraint.honors_taints and not tolerates(spec.tolerations, CORDON)
        drain = self._situation.drain
        is_rolling = bool(self._situation.batch)
        too_few_from = len(drain) + 1
        if constraint.min_domains > 1 and not is_rolling:
            topology = index.topology(constraint.topology)
            for count in range(len(drain) + 1):
                remaining = counted & ~mask_of(drain[:count] if honors_cordon else ())
                if domain_count(topology, remaining) < constraint.min_domains:
                    too_few_from = count
                    break
        matching = index.pods.select(frozenset({pod.namespace}), constraint.selector)
        counted_pods = matching if constraint.selector else frozenset()  # an empty selector counts no pod
        tally = self._tally(constraint.topology, counted_pods, counts_terminating=False)
        max_excess = allowed_excess(constraint.max_skew, counts_itself=pod in matching)
        return Spread(
            tally,
            max_excess,
            counted,
            honors_cordon,
            too_few_from,
            constraint.min_domains if is_rolling else 1,
        )

    def _tally(self, key: str, pods: frozenset[Pod], *, counts_terminating: bool = True) -> int:
        """Return the index of the tally that counts `pods` by a topology key, creating it if necessary."""
        number = self._tally_numbers.setdefault((key, pods, counts_terminating), len(self.tallies))
        if number == len(self.tallies):
            # A mover is also fixed if it may never finish terminating.
            unsure = pods - self._movers | pods & self._endless
            fixed = Counter(
                self._index.node_of(pod)
                for pod in unsure
                if self._stays(pod, counts_terminating=counts_terminating)
            )
            self.tallies.append(
                Tally(self._index.topology(key), tuple(sorted(fixed.items())), counts_terminating)
            )
            self._lowest_counted.append(min((pod.spec.priority for pod in pods), default=2**31))
            for pod in pods & self._movers:
                self._counted_in[pod].append(number)
        return number

    def _stays(self, pod: Pod, *, counts_terminating: bool) -> bool:
        """Return whether a tally counts a pod on its present node, whatever happens."""
        node = self._index.node_of(pod)
        is_held = pod.phase is Phase.TERMINATING and pod.may_never_end and pod.takes_room
        if counts_terminating and (is_held or self._situation.is_on_cut_off_node(pod)):
            return True
        if node == NOWHERE or pod in self._movers or pod.phase is Phase.TERMINATING:
            return False
        return not (contains(self._situation.fenced, node) and self._situation.is_evicted(pod))

    def _budget(self, budget: DisruptionBudget) -> int:
        """Return the number of a disruption budget. A new budget gets the next number."""
        return self._budget_numbers.setdefault(budget, len(self._budget_numbers))

    def _translated_budget(self, budget: DisruptionBudget) -> Budget:
        situation = self._situation
        if situation.is_lifted(budget):
            return Budget(budget.name, desired=0, fixed=0, evicts_unready=True)
        is_relaxed = budget.name in situation.complications.relaxed
        return Budget(
            budget.name,
            desired=budget.desired or 0,
            fixed=sum(situation.is_ready(pod) and pod not in self._movers for pod in budget.pods),
            is_broken=budget.is_broken,
            is_uncertain=budget.desired is None or self._may_shrink(budget) or is_relaxed,
            evicts_unready=budget.evicts_unready,
            deters_preemption=bool(budget.selector) or not self._exposed,
        )

    def _may_shrink(self, budget: DisruptionBudget) -> bool:
        """Return whether the number of pods that a budget expects may drop for a moment.

        A relative budget sums the scales of the controllers of its existing pods. If it covers several
        controllers, a StatefulSet whose pods all move may briefly have no pod, and drop out of the sum.
        """
        owners = {pod.workload for pod in budget.pods if pod.workload and pod.workload.kind != Kind.POD}
        staying = {pod.workload for pod in budget.pods if pod not in self._movers}
        may_vanish = any(owner.kind == Kind.STATEFUL_SET for owner in owners - staying if owner)
        return budget.is_relative and not budget.is_broken and len(owners) > 1 and may_vanish


def _finished(
    timed: Collection[int],
    contested: Mask,
    spec: Spec,
    counted_in: tuple[int, ...],
    *,
    is_optional: bool,
    is_exposed: bool,
) -> Spec:
    """Complete a draft spec with the fields that are known only when all specs have been drafted.

    The termination of its pod is modelled as a separate step if one of the `timed` tallies counts it, or if
    there are `contested` nodes, on which a terminating pod may take the room of a preemptor.
    """
    lingers = bool(contested) or any(tally in timed for tally in counted_in)
    return evolve(
        spec, counted_in=counted_in, lingers=lingers, is_optional=is_optional, is_exposed=is_exposed
    )
