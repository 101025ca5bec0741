"""Decide which pods compete for which resources, if pods have priorities or nodes come back."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cache, cached_property

from seatrial.audit.analysis.capacity import Capacity, Choices, Demand, Victims
from seatrial.audit.analysis.nominations import max_preemptions
from seatrial.audit.model.masks import Mask, contains, mask_of
from seatrial.audit.model.problem import NOWHERE, Nodes, Phase, Problem, Replica, Spec

_MANY_NODES, _MANY_PODS = 16, 300
"""The sizes from which shortcuts are used. They affect speed and precision, but not soundness."""


class Room:
    """Proves that pods find room, for as long as only the `preemptors` have preempted.

    `demand` is that of the whole problem, and unused if it reuses room. `keeps_partners` says that no pod
    has an affinity for a lower one. `preemptions` is the most that can happen, or None if that is unknown.
    """

    def __init__(
        self,
        problem: Problem,
        demand: Demand,
        preemptors: Collection[int] | None = None,
        *,
        keeps_partners: bool = False,
    ) -> None:
        self._keeps_partners = keeps_partners
        self._problem = problem
        if preemptors is None:
            preemptors = [index for index in range(len(problem.replicas)) if problem.spec_of(index).preempts]
        self._preemptors = preemptors
        self.preemptions = max_preemptions(problem, preemptors) if problem.has_preemption else None
        self.unusable = problem.down | (0 if problem.batch else mask_of(problem.drain))
        self.plain = None if problem.reuses_room else Capacity(problem.nodes, self.unusable, demand)
        self._above = cache(self._capacities_above)

    def may_stay_full(self, group: Problem, number: int, choices: Choices) -> bool:
        """Return False only if a pod of a group's spec finds room in the end, by preemption if necessary."""
        spec, elsewhere = group.specs[number], 1
        if not self.plain and any(
            tally in spec.counted_in and group.tallies[tally].topology.is_total for tally in spec.avoids
        ):
            elsewhere = group.spec_counts[number]  # they repel each other
        priority = spec.priority if self._problem.has_preemption and self.can_displace(spec) else None
        capacities = self._above(priority, is_settled=True)
        if self._problem.has_preemption and len(choices) == 1 and choices[0][1] >= _MANY_NODES:
            # Hundreds of specs ask nearly the same. These two questions settle most, and are memoized.
            nodes = spec.candidates & ~self.unusable
            fewer = choices[0][1] // _MANY_NODES * _MANY_NODES
            if not all(capacity.may_fill(spec.requests, ((nodes, fewer),)) for capacity in capacities):
                return False
            if all(
                capacity.may_fill(spec.requests, ((nodes, nodes.bit_count()),)) for capacity in capacities
            ):
                return True
        return all(capacity.may_fill(spec.requests, choices, elsewhere) for capacity in capacities)

    def may_be_full(self, spec: Spec, choices: Choices) -> bool:
        """Return False only if a pod has room at every moment, and so never preempts."""
        return all(
            capacity.may_fill(spec.requests, choices) for capacity in self._above(None, is_settled=False)
        )

    def _capacities_above(self, priority: int | None, *, is_settled: bool) -> list[Capacity]:
        if self.plain:
            return [self.plain]
        problem = self._problem
        is_rival = [priority is None or spec.priority >= priority for spec in problem.specs]
        rivals = [index for index, replica in enumerate(problem.replicas) if is_rival[replica.spec]]
        lower = (index for index, replica in enumerate(problem.replicas) if not is_rival[replica.spec])
        return self.capacities(released(problem, problem.nodes, lower), rivals, is_settled=is_settled)

    def capacities(self, nodes: Nodes, rivals: Sequence[int], *, is_settled: bool = False) -> list[Capacity]:
        """Return accounts in which only some replicas compete. They hold at every moment, or once settled."""
        accounts = list(self._if_few_leave(nodes, rivals, is_settled=is_settled))
        if self._problem.reuses_room:
            demand = self._if_all_leave(rivals, is_settled=is_settled)
            accounts.append(Capacity(released(self._problem, nodes, rivals), self.unusable, demand))
        if self._may_count_twice(rivals):
            accounts.append(Capacity(nodes, self.unusable, self._if_all_stay(rivals, is_settled=is_settled)))
        return accounts

    def can_displace(self, spec: Spec) -> bool:
        """Return whether a pod can count on the room of lower pods.

        The scheduler's trial removes them all, but not their volumes. It fails if the pod needs one of them
        nearby, or needs an attachment.
        """
        return (
            spec.preempts
            and (self._keeps_partners or not spec.needs)
            and not any(spec.candidates & self._scarce.get(resource, 0) for resource, _ in spec.requests)
        )

    @cached_property
    def _scarce(self) -> dict[int, Mask]:
        """For each kind of attachment, the nodes that may run out of it."""
        nodes = self._problem.nodes
        scarce = {}
        for resource in nodes.attachments:
            demand = self._if_all_stay(range(len(self._problem.replicas)), is_settled=False)
            most = sum(dict(requests).get(resource, 0) * count for (requests, _), count in demand.items())
            short = mask_of(node for node, free in enumerate(nodes.free) if free[resource] < most)
            scarce[resource] = short & ~self.unusable
        return scarce

    def _may_count_twice(self, rivals: Sequence[int]) -> bool:
        """Return whether it can prove anything to count pods both where they are and where they go."""
        return not (self._problem.batch or (self._problem.has_preemption and len(rivals) > _MANY_PODS))

    def _if_few_leave(self, nodes: Nodes, rivals: Sequence[int], *, is_settled: bool) -> Iterator[Capacity]:
        """Yield accounts that hold if the preemptions that can move the rivals are few.

        A preemption takes its victims from one node. The rivals that the failure spares therefore stay where
        they are, except on that many nodes. A rival ends with one new pod at most, however often it moves.
        """
        problem = self._problem
        if not problem.has_preemption:
            return
        moving = []
        resting = defaultdict(list)
        for index in rivals:
            replica = problem.replicas[index]
            if stays_unless_preempted(problem, replica):
                resting[replica.node].append(index)
            else:
                moving.append(index)
        if not resting:
            return
        lowest = min(problem.spec_of(index).priority for replicas in resting.values() for index in replicas)
        higher = (index for index in self._preemptors if problem.spec_of(index).priority > lowest)
        preemptions = max_preemptions(problem, higher)
        if preemptions is None or preemptions >= len(resting):
            return
        victims = [self._if_all_stay(replicas, is_settled=True) for replicas in resting.values()]
        demand = self._if_all_stay(moving, is_settled=True)
        if is_settled:
            yield Capacity(nodes, self.unusable, demand, Victims(victims, preemptions))
        if self.preemptions is not None:
            yield Capacity(
                nodes, self.unusable, demand, Victims(victims, self.preemptions, skips_preempted=True)
            )

    def _if_all_stay(self, rivals: Sequence[int], *, is_settled: bool) -> Demand:
        """Return the demand of the new pods of some replicas."""
        problem, demand = self._problem, Demand()
        for number, count in Counter(problem.replicas[index].spec for index in rivals).items():
            spec = problem.specs[number]
            pods = 2 if spec.is_exposed and not is_settled else 1  # a victim lingers beside its replacement
            demand[spec.requests, spec.candidates] += count * pods
        return demand

    def _if_all_leave(self, rivals: Sequence[int], *, is_settled: bool) -> Demand:
        """Return the demand of all their pods. A first pod is extra only if it is unlike the new ones."""
        problem, demand = self._problem, self._if_all_stay(rivals, is_settled=is_settled)
        for replica in map(problem.replicas.__getitem__, rivals):
            spec, node = problem.specs[replica.spec], replica.node
            if node != NOWHERE and (replica.first_requests is not None or not spec.candidates >> node & 1):
                demand[replica.first_requests or spec.requests, 1 << node] += 1
        return demand


def stays_unless_preempted(problem: Problem, replica: Replica) -> bool:
    return replica.phase is Phase.READY and replica.node not in problem.drain


def released(problem: Problem, nodes: Nodes, replicas: Iterable[int]) -> Nodes:
    """Return the free resources without the first pods of some replicas."""
    free = [list(row) for row in nodes.free]
    for index in replicas:
        node = problem.replicas[index].node
        if node != NOWHERE and not contains(problem.down, node):
            for resource, amount in problem.requests_of(index, is_first=True):
                free[node][resource] += amount
    return Nodes(nodes.names, nodes.resources, tuple(map(tuple, free)))
