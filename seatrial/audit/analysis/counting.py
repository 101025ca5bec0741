"""Bound the outcomes of a group without a search, by counting the nodes that are left for a pending pod.

If pods are preempted, or move many times in a rolling drain, even one group has too many orders to search.
This module reasons about the settled state alone. A pod is pending in a settled state only if every node
either violates its constraints or is full. The other pods can rule out only so many nodes by constraints, and
`room` can often prove that the remaining nodes are not all full.

For example, three replicas have an anti-affinity by host name, and five nodes are usable. The other two
replicas rule out at most two nodes, so a replica stays pending only if three nodes are full. If the other
pods cannot fill three nodes, all replicas are placed.

No argument depends on how the state was reached, so the bounds hold for every order. A replica counts towards
the lower bound only if it is certainly ready, and towards the upper bound unless it is certainly not.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from typing import NamedTuple

from seatrial.audit.analysis.capacity import Choices
from seatrial.audit.analysis.outcomes import Outcomes, Range, Stage
from seatrial.audit.analysis.room import Room
from seatrial.audit.model.problem import Phase, Problem, Replica, Spec
from seatrial.audit.model.schedule import DrainStage
from seatrial.audit.model.scheduler import counted_nodes, has_too_few_domains
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains


class Options(NamedTuple):
    """The sets of nodes, such as zones, in which a pod may be placed.

    The pod fits nowhere only if at least `needed` of the `parts` are full. Its constraints may rule out the
    other parts.
    """

    parts: tuple[Choices, ...]
    needed: int

    def may_fail(self, may_fill: Callable[[Choices], bool]) -> bool:
        """Return whether the pod may fit nowhere, given a test of whether one part may be full."""
        return self.needed <= 0 or sum(map(may_fill, self.parts)) >= self.needed


NO_OPTIONS = Options((), 0)
"""The options of a pod for which no node can be guaranteed, so that it may always stay pending."""


class Counting:
    """Computes bounds on the outcomes of a problem, which may have one group of replicas or several."""

    def __init__(self, problem: Problem, room: Room) -> None:
        self._problem = problem
        self._room = room
        self._counted = Counter(
            tally for replica in problem.replicas for tally in problem.specs[replica.spec].counted_in
        )
        self._fits = cache(self._always_fits)

    def outcomes(self, *, enters_cordons: bool) -> Outcomes:
        """Return bounds on the ready pods at each stage that the drain may reach, and whether it blocks.

        `enters_cordons` says whether any pod can preempt on a cordoned node. That could remove a pod that
        would otherwise block the drain.
        """
        problem = self._problem
        outcomes = Outcomes()
        for number in range(min(problem.last_stage, 1), problem.last_stage + 1):
            stage = problem.schedule[number]
            ready = self._ready(stage)
            must_block = bool(stage.draining & problem.stuck) or self._must_block(
                number, enters_cordons=enters_cordons
            )
            for is_blocked in {must_block, must_block or self._may_block(number)}:
                outcomes.add(problem, Stage(number, is_blocked), ready)
            if must_block:
                break
        return outcomes

    def if_preempted(self, replicas: Sequence[int]) -> Outcomes:
        """Return bounds on the ready pods of workloads that only preemption can harm.

        `replicas` must hold all replicas of those workloads. Each must be ready, and not be displaced by the
        failure itself.
        """
        problem = self._problem
        low = Counter[int]()
        high = Counter[int]()
        stage = problem.schedule[-1]

        @cache
        def recovers(number: int) -> bool:
            spec = problem.specs[number]
            # A pod that is confined to one domain can rarely count on room, unless it preempts
            # or few pods move.
            has_few_victims = self._room.preemptions is not None
            is_worth_trying = spec.preempts or has_few_victims or not (spec.spreads or spec.needs)
            return is_worth_trying and self._fits(number, stage, NOWHERE, 0)

        sure = set[int]()
        for index in sorted(replicas, key=lambda index: len(problem.replicas[index].after)):
            replica = problem.replicas[index]
            high[replica.workload] += 1
            is_exposed = problem.specs[replica.spec].is_exposed
            if not is_exposed or (
                sure.issuperset(replica.after) and self._is_ready_if_bound(replica) and recovers(replica.spec)
            ):
                sure.add(index)
                low[replica.workload] += 1
        ranges = {}
        for workload, count in high.items():
            target = problem.workloads[workload]
            ranges[target.name] = Range(target.fixed + low[workload], target.fixed + count)
        return Outcomes({Stage(problem.last_stage, is_blocked=False): ranges})

    def waits(self) -> Iterator[tuple[Spec, Options]]:
        """Yield ``(spec, options)`` for each spec that can preempt, at each stage of the drain.

        The options allow for old pods that are still terminating, so they also hold before the state settles.
        """
        problem = self._problem
        for spec in problem.specs:
            for stage in problem.schedule[min(problem.last_stage, 1) :] if spec.preempts else ():
                options = self._options(spec, stage, partial(self._rivals_with_old_pods, spec))
                # The only node that admits it may be one that is drained later, or whose cordon it tolerates.
                cordoned = 0 if spec.tolerates_cordon else stage.cordoned
                nodes = spec.candidates & ~(problem.down | stage.absent | cordoned)
                if options.needed <= 0 and not spec.preempts_conflicts and nodes:
                    options = Options((((nodes, 1),),), 1)  # preemption helps only if some node admits it
                yield spec, options

    def _rivals_with_old_pods(self, spec: Spec, tally: int) -> int:
        """Return how many other pods a tally may count, if each replica also has a terminating pod."""
        return 2 * self._counted[tally] - (tally in spec.counted_in)

    def _ready(self, stage: DrainStage) -> list[Range]:
        """Return the range of ready replicas of each workload in a settled state at this stage."""
        problem = self._problem
        low = Counter[int]()
        high = Counter[int]()
        sure = self._surely_ready(stage)
        for index, replica in enumerate(problem.replicas):
            spec = problem.specs[replica.spec]
            may_stay = replica.phase is Phase.READY and (
                spec.budgets or not problem.has_drained(replica, stage)
            )
            is_replaced = replica.phase is Phase.PENDING or not replica.obstacle
            may_return = is_replaced and spec.candidates & ~problem.down and spec.gets_ready is not False
            low[replica.workload] += index in sure
            high[replica.workload] += bool(may_stay or may_return or replica.phase is Phase.STARTING)
        for workload, count in self._first_pods(stage, sure).items():
            low[workload] = max(low[workload], count)
        return [Range(low[workload], high[workload]) for workload in range(len(problem.workloads))]

    def _stays(self, replica: Replica, stage: DrainStage) -> bool:
        """Return whether a replica is ready, cannot be preempted, and has not been drained by this stage."""
        is_exposed = self._problem.specs[replica.spec].is_exposed
        return (
            replica.phase is Phase.READY and not is_exposed and not self._problem.has_drained(replica, stage)
        )

    def _is_ready_if_bound(self, replica: Replica) -> bool:
        """Return whether a replica ends up ready, unless it finds no node or waits for a predecessor."""
        problem = self._problem
        spec = self._problem.specs[replica.spec]
        is_evicted = replica.is_evictable and not contains(sum(problem.racing), replica.node)
        return (
            (replica.phase in {Phase.READY, Phase.PENDING, Phase.MISSING} or is_evicted)
            and not (replica.obstacle or spec.is_optional or spec.candidates & problem.down)
            and spec.gets_ready is True
        )

    def _surely_ready(self, stage: DrainStage, listed: int = NOWHERE) -> set[int]:
        """Return the replicas that are ready in every settled state at this stage.

        If `listed` is a replica, consider only the states in which it is still on a draining node.
        """
        replicas = self._problem.replicas
        sure = set[int]()
        key = stage._replace(batch=(), upcoming=0)
        listed_spec = NOWHERE if listed == NOWHERE else replicas[listed].spec
        # This order decides the predecessors of a StatefulSet's pod before the pod itself.
        for index in sorted(range(len(replicas)), key=lambda index: len(replicas[index].after)):
            replica = replicas[index]
            if index == listed:
                is_sure = self._is_ready_if_bound(replica)
            else:
                is_sure = self._stays(replica, stage) or (
                    self._is_ready_if_bound(replica)
                    and sure.issuperset(replica.after)
                    and self._fits(replica.spec, key, listed_spec, 0)
                )
            if is_sure:
                sure.add(index)
        return sure

    def _first_pods(self, stage: DrainStage, sure: set[int]) -> Counter[int]:
        """Return a lower bound on the ready replicas of each workload that has some outside `sure`.

        Replicas that constrain each other may not all fit, but the first few do. For example, of five
        replicas that repel each other on three nodes with room, none is certain to be placed, but three
        always are.
        """
        problem = self._problem
        counts = Counter[int]()
        undecided = {replica.workload for index, replica in enumerate(problem.replicas) if index not in sure}
        alike = Counter(
            (replica.workload, replica.spec)
            for replica in problem.replicas
            if replica.workload in undecided
            and problem.specs[replica.spec].reads
            and self._is_ready_if_bound(replica)
            and not replica.after
        )
        key = stage._replace(batch=(), upcoming=0)
        for (workload, spec), total in alike.items():
            fitting = 0
            if self._fits(spec, key, NOWHERE, 0):
                fitting = total
            while fitting < total and self._fits(spec, key, NOWHERE, total - 1 - fitting):
                fitting += 1
            counts[workload] += fitting
        return counts

    def _always_fits(self, number: int, stage: DrainStage, listed_spec: int, also_pending: int) -> bool:
        """Return whether a pod with the spec `number` is certain to find a node in a settled state.

        `also_pending` other pods with the same spec are assumed to be pending, and so to rule out no node.
        Unless `listed_spec` is `NOWHERE`, a pod with that spec is assumed to be on a draining node.
        """
        problem = self._problem
        spec = self._problem.specs[number]
        listed = () if listed_spec == NOWHERE else problem.specs[listed_spec].counted_in
        nodes = self._open_nodes(spec, stage)

        def rivals(tally: int) -> int:
            members = problem.tallies[tally].topology.members.values()
            is_apart = tally in listed and not any(
                domain & stage.draining and domain & nodes for domain in members
            )
            own = 1 + also_pending if tally in spec.counted_in else 0
            return self._counted[tally] - own - int(is_apart)

        return not self._options(spec, stage, rivals).may_fail(
            partial(self._room.may_stay_full, problem, number)
        )

    def _open_nodes(self, spec: Spec, stage: DrainStage) -> Mask:
        return spec.candidates & ~(self._room.unusable | stage.cordoned | stage.absent)

    def _options(self, spec: Spec, stage: DrainStage, rivals: Callable[[int], int]) -> Options:
        """Return the nodes that a pod's affinity, anti-affinity and spread are certain to leave open.

        `rivals` takes the index of a tally, and returns how many other moving pods it may count.
        """
        problem = self._problem
        nodes = self._open_nodes(spec, stage)
        blocked = 0
        by_domain: list[tuple[list[Mask], int]] = []  # domains, and how many of them may be ruled out
        avoided = list(spec.avoids)
        for spread in spec.spreads:
            topology = problem.tallies[spread.tally].topology
            nodes &= topology.labelled
            if topology.is_per_node or has_too_few_domains(problem, spread, stage):
                avoided.append(spread.tally)  # a domain without counted pods is always allowed
            else:  # so is the emptiest domain
                domains = [
                    domain for domain in topology.members.values() if domain & counted_nodes(spread, stage)
                ]
                by_domain.append((domains, len(domains) - 1))
        for number in avoided:
            tally = problem.tallies[number]
            nodes &= ~tally.occupied
            if tally.topology.is_per_node:
                blocked += max(rivals(number), 0)
            elif rivals(number) > 0:
                by_domain.append(
                    ([domain for domain in tally.topology.members.values() if domain & nodes], rivals(number))
                )
        for number in spec.needs:
            tally = problem.tallies[number]
            if tally.occupied:
                nodes &= tally.occupied
            elif spec.may_be_first and len(spec.needs) == 1 and not stage.absent:
                domains = list(tally.topology.members.values())
                by_domain.append((domains, len(domains) - 1))
            else:
                return NO_OPTIONS
        if len(by_domain) > 1:
            return NO_OPTIONS
        domains, excluded = by_domain[0] if by_domain else ([nodes], 0)
        counts = [(domain & nodes, (domain & nodes).bit_count() - blocked) for domain in domains]
        parts = tuple((choice,) for choice in counts if choice[1] > 0)
        return Options(parts, len(parts) - max(excluded, 0))

    def _must_block(self, number: int, *, enters_cordons: bool) -> bool:
        """Return whether the drain certainly blocks at the stage `number`, if it gets that far.

        It does if a ready pod on a draining node has several budgets, or one that never allows an eviction.
        """
        problem = self._problem
        draining = self._problem.schedule[number].draining
        for replica in problem.replicas:
            spec = problem.specs[replica.spec]
            may_be_preempted = spec.is_exposed and (number > 1 or enters_cordons)
            is_listed = replica.is_drained and contains(draining, replica.node) and not may_be_preempted
            if is_listed and replica.phase is Phase.READY and spec.budgets:
                budget = problem.budgets[spec.budgets[0]]
                covered = sum(
                    spec.budgets[0] in problem.specs[other.spec].budgets for other in problem.replicas
                )
                has_no_spare = budget.is_broken or budget.fixed + covered <= budget.desired
                if len(spec.budgets) > 1 or (has_no_spare and not budget.is_uncertain):
                    return True
        return False

    def _may_block(self, number: int) -> bool:
        """Return whether a budget may block the drain at the stage `number`. False proves that none does."""
        problem = self._problem
        stage = self._problem.schedule[number]
        tried = set[object]()
        for index, replica in enumerate(problem.replicas) if stage.draining else ():
            spec = problem.specs[replica.spec]
            has_arrived = number > 1 and spec.candidates & stage.draining and not self._stays(replica, stage)
            if not (
                spec.budgets
                and replica.is_drained
                and (contains(stage.draining, replica.node) or has_arrived)
            ):
                continue
            budget = problem.budgets[spec.budgets[0]]
            is_ready = self._is_ready_if_bound(replica)
            if len(spec.budgets) > 1 or budget.is_broken or budget.is_uncertain:
                return True
            # A pod that nothing replaces is ready for as long as it is there.
            is_ready |= replica.phase is Phase.READY and bool(replica.obstacle)
            kind = (replica.spec, is_ready, self._stays(replica, stage), replica.is_stateful and index + 1)
            if kind not in tried:
                tried.add(kind)
                others = self._surely_ready(stage, index) - {index}
                healthy = budget.fixed + sum(
                    spec.budgets[0] in problem.spec_of(other).budgets for other in others
                )
                if healthy < budget.desired or (not is_ready and healthy == budget.desired == 0):
                    return True
        return False
