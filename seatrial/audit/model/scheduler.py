"""The scheduler's filters. Scoring is not modelled, so a pod may go to any node that passes them."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from seatrial.audit.model.problem import Phase, Problem, Requests, Spec, Spread
from seatrial.audit.model.schedule import DrainStage
from seatrial.audit.model.state import Place
from seatrial.model.kubernetes.filters import domain_count, occupied, within_skew
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains

CORDONED = "cordoned by the drain"
AFFINITY = "affinity"
ANTI_AFFINITY = "anti-affinity"
SPREAD = "spread"
RESOURCES = "resources"
ABSENT = "absent"

DOWN, CORDONED_BEFORE, TAINTED = "down", "cordoned", "tainted"
SELECTOR, FEATURES, VOLUME, VOLUME_IN_USE = "node selector", "declared features", "volume", "volume in use"
"""The filters that no step changes. A spec lists their results in `Spec.exclusions`, which traces store."""


def counted_nodes(spread: Spread, stage: DrainStage) -> Mask:
    """Return the nodes whose pods and domains a spread constraint counts."""
    return spread.counted & ~stage.absent & ~(stage.cordoned if spread.honors_cordon else 0)


def has_too_few_domains(problem: Problem, spread: Spread, stage: DrainStage) -> bool:
    """Return whether there are fewer domains than ``minDomains``, so that the minimum count is zero."""
    if spread.min_domains == 1:
        return stage.cordoned.bit_count() >= spread.too_few_from
    topology = problem.tallies[spread.tally].topology
    return domain_count(topology, counted_nodes(spread, stage)) < spread.min_domains


class Scheduler:
    """Tracks pod counts and free resources, and finds the nodes on which a pod can be placed.

    It starts from the initial state of the problem. Call `move` for every change of a replica's place.
    """

    def __init__(self, problem: Problem) -> None:
        self._problem = problem
        self._counts = [dict(tally.fixed) for tally in problem.tallies]
        self._taken: defaultdict[int, Counter[int]] = defaultdict(Counter)
        self._changes: list[int] = []
        self._room: dict[Requests, tuple[Mask, int]] = {}
        for replica in problem.replicas if problem.tallies else ():
            self._count(problem.specs[replica.spec], Place(replica.phase, replica.node), 1)

    def move(self, index: int, before: Place, after: Place) -> None:
        """Record that a replica has changed its place."""
        problem = self._problem
        spec = problem.spec_of(index)
        for place, sign in ((before, -1), (after, 1)):
            self._count(spec, place, sign)
            for node, generation in ((place.node, 0), (place.terminating, 1)):
                if node != NOWHERE and not self._never_releases_node(place):
                    self._changes.append(node)
                    taken = self._taken[node]
                    for resource, amount in problem.requests_of(
                        index, is_first=place.generation == generation
                    ):
                        taken[resource] += sign * amount

    def feasible(self, spec: Spec, stage: int) -> Mask:
        """Return the nodes that pass every filter at a stage of the drain."""
        nodes = spec.eligible
        for _, passing in self.filters(spec, stage):
            nodes &= passing
            if not nodes:
                break
        return nodes

    def filters(self, spec: Spec, stage: int) -> Iterator[tuple[str, Mask]]:
        """Yield the name of each filter that depends on the state, and the nodes that pass it."""
        yield from self._placement_filters(spec, self._problem.schedule[stage])
        yield RESOURCES, self._with_room(spec.requests)

    def admitting(self, spec: Spec, stage: int, changes: Sequence[tuple[Spec, Place, int]] = ()) -> Mask:
        """Return the nodes that pass every filter except resources, after some hypothetical changes.

        Each change is a spec, a place, and 1 to add that pod or -1 to remove it. The changes are undone
        before the method returns.
        """
        for change in changes:
            self._count(*change)
        nodes = spec.eligible
        for _, passing in self._placement_filters(spec, self._problem.schedule[stage]):
            nodes &= passing
        for other, place, sign in changes:
            self._count(other, place, -sign)
        return nodes

    def attracting(self, spec: Spec) -> Mask:
        """Return the nodes that satisfy a pod's required pod affinity, or -1 (all nodes) if it has none."""
        partners = [self._occupied(tally) for tally in spec.needs]
        nodes = -1
        is_first = spec.may_be_first and not any(partners)
        for tally, with_partner in zip(spec.needs, partners, strict=True):
            nodes &= self._problem.tallies[tally].topology.labelled if is_first else with_partner
        return nodes

    def _placement_filters(self, spec: Spec, stage: DrainStage) -> Iterator[tuple[str, Mask]]:
        if stage.absent:
            yield ABSENT, ~stage.absent
        if not spec.tolerates_cordon:
            yield CORDONED, ~stage.cordoned
        for tally in spec.avoids:
            yield ANTI_AFFINITY, ~self._occupied(tally)
        if spec.needs:
            yield AFFINITY, self.attracting(spec)
        for spread in spec.spreads:
            yield SPREAD, self._within_skew(spread, stage)

    def free(self, node: int, resource: int) -> int:
        taken = self._taken.get(node)
        return self._problem.nodes.free[node][resource] - (taken[resource] if taken else 0)

    def _never_releases_node(self, place: Place) -> bool:
        """Return whether a pod stays on its node even if it is evicted, since no kubelet confirms its end."""
        return place.phase is Phase.UNREACHABLE and not contains(self._problem.fenced, place.node)

    def _count(self, spec: Spec, place: Place, sign: int) -> None:
        for tally in spec.counted_in:
            nodes: tuple[int, ...] = (place.node,)
            if self._problem.tallies[tally].counts_terminating:
                nodes = () if self._never_releases_node(place) else (place.node, place.terminating)
            for node in nodes:
                if node != NOWHERE:
                    self._counts[tally][node] = self._counts[tally].get(node, 0) + sign

    def _occupied(self, tally: int) -> Mask:
        """Return the nodes whose domain has a counted pod."""
        return occupied(self._problem.tallies[tally].topology, self._counts[tally])

    def _within_skew(self, spread: Spread, stage: DrainStage) -> Mask:
        """Return the nodes on which one more pod would not violate a topology spread constraint."""
        return within_skew(
            self._problem.tallies[spread.tally].topology,
            self._counts[spread.tally],
            counted_nodes(spread, stage),
            spread.max_excess,
            has_too_few_domains=has_too_few_domains(self._problem, spread, stage),
        )

    def _with_room(self, requests: Requests) -> Mask:
        """Return the nodes with enough free resources, rechecking only those that changed since last time."""
        nodes, checked = self._room.get(requests) or (self._problem.nodes.with_room(requests), 0)
        for node in set(self._changes[checked:]):
            free = self._problem.nodes.free[node]
            taken = self._taken[node]
            nodes |= 1 << node
            for resource, amount in requests:
                if free[resource] - taken[resource] < amount:
                    nodes ^= 1 << node
                    break
        self._room[requests] = nodes, len(self._changes)
        return nodes
