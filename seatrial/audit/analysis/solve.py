"""Find the outcomes of a problem, by the cheapest method that decides them.

1. `groups` splits the replicas into groups that share only the resources of the nodes.
2. `bounds` searches each group without resources, and `capacity` rules out most shortages.
3. A group that is left with several outcomes is joined with those that compete for its nodes. `sampling`
   tries some of their orders, and `search` all of them if there are few enough.

Bounds say what cannot happen, and runs show what can. An answer is exact where the two meet.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from math import comb, prod
from random import Random

from attrs import Factory, define, frozen

from seatrial.audit.analysis.bounds import Bounds, Group, loose_bounds
from seatrial.audit.analysis.capacity import Capacity, Demand
from seatrial.audit.analysis.groups import connected, related_replicas, restrict
from seatrial.audit.analysis.outcomes import Outcomes, Run, Summary, combine
from seatrial.audit.analysis.sampling import Plan, sample, steer
from seatrial.audit.analysis.search import Visit, explore, interchangeable_nodes
from seatrial.audit.model.masks import mask_of, nodes_in
from seatrial.audit.model.problem import NOWHERE, Problem

_FIRST_RUNS = 6
"""The runs to try before a search: one cycle of `steer`, with its two directions and three group sizes."""

_MAX_RUNS = 200
"""The most runs to try if the search is skipped or unfinished. More runs can only narrow the answer."""

_ESTIMATE_SLACK = 300
"""`_estimate_states` ignores all constraints, so a search is tried up to this multiple of its limit."""


@frozen
class Solution:
    """Bounds on all runs, and the runs that were found.

    Attributes:
        examples: A run for each workload, even if `seen` does not tell how far the drain gets.
        doubtful: The workloads whose runs may be impossible for reasons that are not modelled, each with
            the workloads of its group.
        preemptors: The replicas that may evict pods of lower priority.
    """

    possible: Summary
    seen: Summary
    examples: Mapping[str, Run]
    doubtful: Mapping[str, Sequence[str]]
    preemptors: tuple[int, ...]


@define
class _Parts:
    possible: list[Outcomes] = Factory(list)
    seen: list[Outcomes] = Factory(list)


def solve(problem: Problem, max_states: int) -> Solution:
    """Solve a problem, spending at most about `max_states` states on each search and on its samples."""
    members = related_replicas(problem) or [[]]
    groups = [Group(restrict(problem, replicas)) for replicas in members]
    demand = Demand()
    for group in groups:
        demand.update(group.demand())
    capacity = Capacity(problem, demand)
    bounds = [group.bounds(capacity) for group in groups]
    preemptors = tuple(
        replica
        for replicas, group, bound in zip(members, groups, bounds, strict=True)
        for index, replica in enumerate(replicas)
        if group.problem.spec_of(index) in bound.preemptors
    )

    parts = _Parts()
    if preemptors:
        possible = [loose_bounds(group.problem) for group in groups]
        _Refinement(problem, possible, max_states, preemptors).add_to(parts)
    else:
        for competitors in _competitors(problem, groups, bounds):
            replicas = [replica for number in competitors for replica in members[number]]
            part = restrict(problem, replicas) if len(competitors) > 1 else groups[competitors[0]].problem
            _Refinement(part, [bounds[number].possible for number in competitors], max_states).add_to(parts)

    examples = {name: run for part in parts.seen for (_, name), run in part.worst.items()}
    doubtful = [
        (group.problem, bound)
        for group, bound in zip(groups, bounds, strict=True)
        if _has_doubt(group.problem)
    ]
    if any(
        stage.is_blocked and not bound.possible.is_single
        for _, bound in doubtful
        for stage in bound.possible.ranges
    ):
        parts.seen = [Outcomes()]  # no run shows how far the drain gets
    return Solution(
        combine(parts.possible, len(problem.drain)),
        combine(parts.seen, len(problem.drain)),
        examples,
        {
            name: names
            for names in ([target.name for target in part.workloads] for part, _ in doubtful)
            for name in names
        },
        preemptors,
    )


def _has_doubt(problem: Problem) -> bool:
    return any(spec.is_optional for spec in problem.specs) or any(
        budget.is_uncertain for budget in problem.budgets
    )


def _competitors(problem: Problem, groups: Sequence[Group], bounds: Sequence[Bounds]) -> list[list[int]]:
    """Join each undecided group that may lack room with all groups that can reach its nodes, transitively."""
    undecided = {
        number for number, bound in enumerate(bounds) if bound.is_contended and not bound.possible.is_single
    }
    if not undecided:
        return [[number] for number in range(len(groups))]
    vacated, links = problem.fenced | mask_of(problem.drain), []
    for group in groups:
        nodes = vacated & mask_of(
            replica.node for replica in group.problem.replicas if replica.node != NOWHERE
        )
        for spec in group.problem.specs:
            nodes |= spec.candidates & ~(0 if spec.tolerates_cordon else mask_of(problem.drain[:1]))
        links.append(list(nodes_in(nodes)))
    components = connected(links)
    return [
        part
        for component in components
        for part in ([[number] for number in component] if undecided.isdisjoint(component) else [component])
    ]


class _Refinement:
    """Narrows the bounds of an independent part of a problem, and finds runs that attain them."""

    def __init__(
        self, problem: Problem, possible: list[Outcomes], max_states: int, preemptors: Collection[int] = ()
    ) -> None:
        self._problem, self._possible, self._preemptors = problem, possible, frozenset(preemptors)
        self._max_states, self._seen, self._random, self._runs = max_states, Outcomes(), Random(0), 0  # noqa: S311  # reproducible

    def add_to(self, parts: _Parts) -> None:
        problem = self._problem
        if len(self._possible) == 1 and self._possible[0].is_single and self._is_harmless(self._possible[0]):
            self._seen = self._possible[0]  # some run exists, and none is needed as an explanation
        else:
            self._bounds = combine(self._possible, len(problem.drain))
            sample(problem, Plan(), self._random, self._seen, self._preemptors)
            self._sample(_FIRST_RUNS)
            if not self._is_exact and (self._preemptors or not self._search()):
                self._sample(min(_MAX_RUNS, self._max_states // max(len(problem.replicas), 1)))
        parts.possible += self._possible
        parts.seen.append(self._seen)

    def _is_harmless(self, outcomes: Outcomes) -> bool:
        return all(
            not stage.is_blocked
            and all(ranges[target.name].low >= target.needed for target in self._problem.workloads)
            for stage, ranges in outcomes.ranges.items()
        )

    @property
    def _is_exact(self) -> bool:
        """Whether the runs attain every bound, wherever another part may stop the drain."""
        for nodes in range(min(len(self._problem.drain), 1), len(self._problem.drain) + 1):
            possible, seen = combine(self._possible, nodes), combine([self._seen], nodes)
            if (possible.ranges, possible.can_block, possible.can_complete) != (
                seen.ranges,
                seen.can_block,
                seen.can_complete,
            ):
                return False
        return True

    def _sample(self, runs: int) -> None:
        problem, bounds = self._problem, self._bounds
        while self._runs < runs and not self._is_exact:
            seen = combine([self._seen], len(problem.drain))
            up, down = [], []
            for number, target in enumerate(problem.workloads):
                bound, found = bounds.ranges[target.name], seen.ranges.get(target.name)
                if bound.high >= target.needed and not (found and found.high >= target.needed):
                    up.append(number)
                if bound.low < target.needed and not (found and found.low < target.needed):
                    down.append(number)
            is_drain_decided = (seen.can_block, seen.can_complete) == (bounds.can_block, bounds.can_complete)
            if not up and not down and is_drain_decided:
                return
            sample(
                problem,
                steer(problem, self._random, self._runs, up, down),
                self._random,
                self._seen,
                self._preemptors,
            )
            self._runs += 1

    def _search(self) -> bool:
        """Search all orders, unless there are clearly too many. Return whether the result is exact."""
        problem, found = self._problem, Outcomes()
        classes = interchangeable_nodes(problem)
        if _estimate_states(problem, classes) > _ESTIMATE_SLACK * self._max_states:
            return False

        def record(visit: Visit) -> None:
            waiting = visit.waiting.items()
            if not visit.is_busy and all(
                not nodes or problem.specs[spec].is_optional for spec, nodes in waiting
            ):
                found.add_run(visit.rules, visit.path())

        if not explore(problem, classes, record, self._max_states):
            return False
        self._possible = [found]
        self._bounds = combine(self._possible, len(problem.drain))
        if not _has_doubt(problem):
            self._seen = found
        return not _has_doubt(problem)


def _estimate_states(problem: Problem, classes: Sequence[int]) -> int:
    """Return the number of ways to distribute the replicas, as if they did not constrain each other."""
    counts = Counter((replica.workload, replica.spec) for replica in problem.replicas if not replica.obstacle)
    choices, total = {}, counts.total()
    for number, spec in enumerate(problem.specs):
        sizes = Counter(classes[node] for node in nodes_in(spec.candidates))
        choices[number] = sum(min(size, total) for size in sizes.values())
    return prod(comb(count + choices[spec], count) for (_, spec), count in counts.items())
