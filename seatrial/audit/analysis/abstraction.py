"""Search one group of replicas on a few representative nodes, ignoring resources.

A cluster may have thousands of nodes, but a small group of replicas can tell only a few of them apart. This
module divides the nodes into classes that the group's constraints treat alike, and keeps a few
representatives of each class. For example, three replicas with an anti-affinity by host name need only four
of 500 similar nodes: one for each replica, and one that stands for all the others.

The reduced problem has no resources, because those depend on what the other groups do. Instead, the search
assumes that any node may be full. It records each state in which the group could settle as an `Ending`, with
the nodes that would have to be full for its pending pods to stay pending. `bounds` then discards the endings
whose nodes cannot all be full.

Every real outcome of the group is among the endings. Many groups and failures reduce to the same problem, so
the search is memoized.
"""

from collections import Counter
from collections.abc import Iterable
from functools import lru_cache
from itertools import islice
from typing import NamedTuple

from attrs import evolve, frozen

from seatrial.audit.analysis.capacity import Choices
from seatrial.audit.analysis.outcomes import Stage, stage_of
from seatrial.audit.analysis.search import Visit, distinguishing_masks, explore
from seatrial.audit.model.problem import Nodes, Phase, Problem, Tally, Target
from seatrial.model.kubernetes.filters import Topology
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains, mask_of, nodes_in

MAX_STATES = 4000
"""The limit of one group's search. It is low because every group is searched; beyond it, bounds are loose."""

Waiting = tuple[int, Mask]
"""The spec of a pending pod, and the representative nodes that would take it if they had room."""


class Ending(NamedTuple):
    """A state that is settled if there is no room for any of the `waiting` pods.

    Attributes:
        stage: The stage of the drain, and whether the group blocks it.
        ready: The number of ready replicas of each workload.
        waiting: The pending pods that would be bound if one of their nodes had room.
    """

    stage: Stage
    ready: tuple[int, ...]
    waiting: frozenset[Waiting]


@frozen
class Endings:
    """The result of searching a reduced problem.

    Attributes:
        endings: Every state in which the group may settle.
        bound: For each spec, the maximum number of its pods that are on nodes outside the drain at the same
            time, not counting unreachable pods.
        preemptors: Each case, in any state, of a pending pod that is able to preempt.
    """

    endings: tuple[Ending, ...]
    bound: tuple[int, ...]
    preemptors: frozenset[Waiting]


class Abstraction:
    """Reduces a problem to a few representatives of each class of similar nodes, and searches the result."""

    def __init__(self, problem: Problem) -> None:
        self._problem = problem
        classes = [(1 << len(problem.nodes.names)) - 1]
        for mask in distinguishing_masks(problem):
            classes = [part for nodes in classes for part in (nodes & mask, nodes & ~mask) if part]
        self._classes = classes
        self._representatives: list[int] = []
        self._class_numbers: list[int] = []
        self._copies: list[range] = []
        for number, nodes in enumerate(classes):
            chosen = self._choose_representatives(nodes)
            self._copies.append(range(len(self._representatives), len(self._representatives) + len(chosen)))
            self._representatives += chosen
            self._class_numbers += [number] * len(chosen)
        self._numbers = {node: number for number, node in enumerate(self._representatives)}

    def search(self) -> Endings | None:
        """Return the endings, or None if there are too many states."""
        return _search(self._reduced(), tuple(self._class_numbers))

    def real_nodes(self, representatives: Mask) -> Choices:
        """Translate a set of representatives back to the nodes of the original problem.

        Return a pair for each class that has a representative in the set: all nodes of the class, and how
        many of them the given representatives stand for.
        """
        counts = Counter(self._class_numbers[node] for node in nodes_in(representatives))
        for number in counts:
            if contains(representatives, self._copies[number][-1]):  # it also stands for the omitted nodes
                counts[number] += self._classes[number].bit_count() - len(self._copies[number])
        return tuple((self._classes[number], count) for number, count in counts.items())

    def _choose_representatives(self, nodes: Mask) -> list[int]:
        """Return the nodes that represent a class.

        One node is enough unless pods are counted per node, or the nodes may be tainted one by one. In those
        cases, keep the nodes on which replicas start, one node for each replica that may arrive, and a spare.
        """
        problem = self._problem
        if not nodes & sum(problem.racing) and not any(
            tally.topology.is_per_node for tally in problem.tallies
        ):
            return [next(nodes_in(nodes))]
        origins = nodes & mask_of(replica.node for replica in problem.replicas if replica.node != NOWHERE)
        arrivals = sum(bool(problem.specs[replica.spec].candidates & nodes) for replica in problem.replicas)
        return [*nodes_in(origins), *islice(nodes_in(nodes & ~origins), arrivals + 1)]

    def _reduced(self) -> Problem:
        """Return the smaller problem, without names or anything else that does not affect its endings."""
        problem = self._problem
        size = len(self._representatives)
        specs = (
            evolve(
                spec,
                requests=(),
                eligible=self._mask(spec.candidates),
                candidates=0,
                spreads=tuple(evolve(spread, counted=self._mask(spread.counted)) for spread in spec.spreads),
                exclusions=(),
                priority=0,
            )
            for spec in problem.specs
        )
        return Problem(
            Nodes(("",) * size, (), ((),) * size),
            tuple(specs),
            tuple(map(self._tally, problem.tallies)),
            tuple(evolve(budget, name="") for budget in problem.budgets),
            tuple(
                evolve(replica, name="", node=self._node(replica.node), refused_by="", first_requests=None)
                for replica in problem.replicas
            ),
            (Target("", 0, 0),) * len(problem.workloads),
            self._mask(problem.down),
            self._mask(problem.fenced),
            tuple(map(self._mask, problem.racing)),
            tuple(map(self._node, problem.drain)),
            self._mask(problem.stuck),
            problem.batch,
            tuple(map(self._node, problem.surge)),
        )

    def _mask(self, nodes: Mask) -> Mask:
        return mask_of(number for number, node in enumerate(self._representatives) if nodes >> node & 1)

    def _node(self, node: int) -> int:
        """Return the representative of a node: itself, or the first of its class."""
        if node == NOWHERE or node in self._numbers:
            return self._numbers.get(node, NOWHERE)
        return next(
            copies[0] for copies, nodes in zip(self._copies, self._classes, strict=True) if nodes >> node & 1
        )

    def _tally(self, tally: Tally) -> Tally:
        fixed = Counter[int]()
        is_per_node = tally.topology.is_per_node
        for node, count in tally.fixed:
            if node in self._numbers or not is_per_node:
                fixed[self._node(node)] += count
        numbers = {NOWHERE: NOWHERE}
        domains: Iterable[int] = (tally.topology.domains[node] for node in self._representatives)
        return Tally(
            Topology("", tuple(numbers.setdefault(domain, len(numbers) - 1) for domain in domains)),
            tuple(sorted((node, 1 if tally.counts_terminating else count) for node, count in fixed.items())),
            tally.counts_terminating,
        )


@lru_cache(2048)  # many groups and failures reduce to the same abstract problem
def _search(problem: Problem, node_classes: tuple[int, ...]) -> Endings | None:
    """Return the endings of a reduced problem, or None if the search exceeds `MAX_STATES`."""
    endings: dict[Ending, None] = {}
    bound = Counter[int]()
    preemptors = set[Waiting]()

    def record(visit: Visit) -> None:
        nonlocal bound
        placed = zip(problem.replicas, visit.state.places, strict=True)
        bound |= Counter(
            replica.spec
            for replica, place in placed
            if place.node not in {NOWHERE, *problem.drain} and place.phase is not Phase.UNREACHABLE
        )
        waiting = visit.waiting.items()
        preemptors.update(wait for wait in waiting if problem.specs[wait[0]].preempts)
        if not visit.is_busy:
            forced = frozenset(wait for wait in waiting if wait[1] and not problem.specs[wait[0]].is_optional)
            endings[Ending(stage_of(visit.rules), visit.rules.ready(), forced)] = None

    if not explore(problem, node_classes, record, MAX_STATES):
        return None
    return Endings(
        tuple(endings), tuple(bound[spec] for spec in range(len(problem.specs))), frozenset(preemptors)
    )
