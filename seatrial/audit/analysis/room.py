"""Decide which pods compete for which resources, allowing for preemption and for rolling drains.

`capacity` proves that a pod finds room by comparing free resources with demand. That is simple if pods only
arrive on the nodes that stay in use. With preemption or a rolling drain, pods also leave those nodes, and it
is not known in advance which pods do.

This module therefore counts in up to three ways, each of which gives a `Capacity`:

- All stay: the old pods keep their resources, and their replacements need resources too.
- All leave: the old pods give their resources back, and all of them compete for room again.
- Few leave: if `nominations` bounds the preemptions, only the pods of that many nodes need room again.

For example, take a pod that uses 2 of a node's 4 CPUs and may be preempted. The first way sees 2 free CPUs
and the second sees 4. Both count a replacement that needs room.

Each way is pessimistic, and sound on its own. A pod is therefore certain to find room if any one of them
proves it. A pod that can preempt competes only with pods of the same or a higher priority, its *rivals*.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cache, cached_property

from seatrial.audit.analysis.capacity import Capacity, Choices, Demand, Victims
from seatrial.audit.analysis.nominations import max_preemptions
from seatrial.audit.model.problem import Nodes, Phase, Problem, Replica, Spec
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains, mask_of

_MANY_NODES, _MANY_PODS = 16, 300
"""The numbers of nodes and pods at which shortcuts begin. They affect speed and precision, not soundness."""


class Room:
    """Proves that pods find room on the nodes of a problem.

    Args:
        problem: The whole problem, with all groups of replicas.
        demand: The demand of all groups. It is ignored if `Problem.reuses_room` is true.
        preemptors: The replicas that are assumed to preempt. The proofs hold as long as no other replica has
            preempted. The default is every replica that can.
        keeps_partners: Whether no pod has an affinity for a pod of lower priority.

    Attributes:
        preemptions: An upper bound on the number of preemptions, or None if none is known.
        unusable: The nodes that offer no room: those that are down, or drained and never uncordoned.
        plain: The only `Capacity` that is needed if the problem does not reuse room, or else None.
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
        """Return whether a pod may find no room among `choices` in a settled state, even by preemption.

        The pod has the spec ``group.specs[number]``. False is a proof that it finds room.
        """
        spec = group.specs[number]
        elsewhere = 1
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
        """Return whether a pod may lack room among `choices` at some moment.

        False is a proof that it has room at every moment, and so never needs to preempt.
        """
        return all(
            capacity.may_fill(spec.requests, choices) for capacity in self._above(None, is_settled=False)
        )

    def _capacities_above(self, priority: int | None, *, is_settled: bool) -> list[Capacity]:
        """Return the capacities in which only pods of at least `priority` compete, or all pods for None."""
        if self.plain:
            return [self.plain]
        problem = self._problem
        is_rival = [priority is None or spec.priority >= priority for spec in problem.specs]
        rivals = [index for index, replica in enumerate(problem.replicas) if is_rival[replica.spec]]
        lower = (index for index, replica in enumerate(problem.replicas) if not is_rival[replica.spec])
        return self.capacities(released(problem, problem.nodes, lower), rivals, is_settled=is_settled)

    def capacities(self, nodes: Nodes, rivals: Sequence[int], *, is_settled: bool = False) -> list[Capacity]:
        """Return a `Capacity` for each applicable way to count the demand of the replicas in `rivals`.

        Each is sound on its own. They hold at every moment or, if `is_settled` is true, in settled states.
        """
        accounts = list(self._if_few_leave(nodes, rivals, is_settled=is_settled))
        if self._problem.reuses_room:
            demand = self._if_all_leave(rivals, is_settled=is_settled)
            accounts.append(Capacity(released(self._problem, nodes, rivals), self.unusable, demand))
        if self._may_count_twice(rivals):
            accounts.append(Capacity(nodes, self.unusable, self._if_all_stay(rivals, is_settled=is_settled)))
        return accounts

    def can_displace(self, spec: Spec) -> bool:
        """Return whether a pod can rely on preemption to get the resources of pods of lower priority.

        The scheduler tests a node by removing all such pods, but it still counts their volumes. The test can
        therefore fail if the pod has an affinity for one of them, or needs a scarce volume attachment.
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
        """Yield each `Capacity` (free resources against demand) that assumes a limited number of preemptions.

        `rivals` are the indexes of the replicas that compete for room. A preemption evicts pods from one node
        only, so the rivals that the failure does not displace need new room on at most one node per
        preemption. Each rival counts as at most one new pod. If `is_settled`, a result may hold only in
        settled states. Nothing is yielded if no useful limit is known.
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
        """Return the demand of the replacements of `rivals`, without that of their first pods."""
        problem = self._problem
        demand = Demand()
        for number, count in Counter(problem.replicas[index].spec for index in rivals).items():
            spec = problem.specs[number]
            pods = 2 if spec.is_exposed and not is_settled else 1  # a victim lingers beside its replacement
            demand[spec.requests, spec.candidates] += count * pods
        return demand

    def _if_all_leave(self, rivals: Sequence[int], *, is_settled: bool) -> Demand:
        """Return the demand of `rivals`, for use if the resources of their old pods count as free.

        An old pod is counted in addition to its replacement only if it has different requests, or is on a
        node that the replacement cannot use.
        """
        problem = self._problem
        demand = self._if_all_stay(rivals, is_settled=is_settled)
        for replica in map(problem.replicas.__getitem__, rivals):
            spec = problem.specs[replica.spec]
            node = replica.node
            if node != NOWHERE and (replica.first_requests is not None or not spec.candidates >> node & 1):
                demand[replica.first_requests or spec.requests, 1 << node] += 1
        return demand


def stays_unless_preempted(problem: Problem, replica: Replica) -> bool:
    return replica.phase is Phase.READY and replica.node not in problem.drain


def released(problem: Problem, nodes: Nodes, replicas: Iterable[int]) -> Nodes:
    """Return a copy of `nodes` in which the first pods of `replicas` have given their resources back.

    Pods on nodes that are down give nothing back.
    """
    free = [list(row) for row in nodes.free]
    for index in replicas:
        node = problem.replicas[index].node
        if node != NOWHERE and not contains(problem.down, node):
            for resource, amount in problem.requests_of(index, is_first=True):
                free[node][resource] += amount
    return Nodes(nodes.names, nodes.resources, tuple(map(tuple, free)))
