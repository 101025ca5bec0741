"""Find the outcomes of a problem by the cheapest method that decides them.

1. `groups` splits the replicas into groups that share only the resources of the nodes.
2. `bounds` computes the possible outcomes of each group, by a search without resources or by `counting`.
   `room` rules out most shortages of resources.
3. If a group still has several possible outcomes, it is joined with the groups that compete for its nodes.
   `sampling` tries some orders of the joined part, and `search` tries all of them if there are few enough.

Bounds show what cannot happen, and runs show what can. For example, suppose that the bounds allow a workload
2 or 3 ready pods. If one run ends with 2 and another with 3, the answer is exact and needs no search. If all
runs end with 3, only a complete search can rule out 2.

`Solution.possible` always includes every outcome of the model, however low the limits are.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import partial
from math import comb
from random import Random

from attrs import Factory, define, frozen

from seatrial.audit.analysis.bounds import Bounds, Group
from seatrial.audit.analysis.capacity import Demand
from seatrial.audit.analysis.counting import Counting, Options
from seatrial.audit.analysis.groups import connected, related_replicas, restrict
from seatrial.audit.analysis.outcomes import Outcomes, Run, Stage, Summary, combine
from seatrial.audit.analysis.room import Room, stays_unless_preempted
from seatrial.audit.analysis.sampling import Plan, Sampler, steer
from seatrial.audit.analysis.search import Visit, explore, interchangeable_nodes
from seatrial.audit.model.problem import Problem, Replica
from seatrial.model.kubernetes.masks import NOWHERE, mask_of, nodes_in

_FIRST_RUNS = 6
"""The runs to try before a search: one cycle of `steer`, with its two directions and three group sizes."""

_MAX_RUNS = 200
"""The most runs to try if the search is skipped or unfinished. More runs can only narrow the answer."""

_NODES_PER_STATE = 12
"""Looking for victims on this many nodes takes about as long as one state of a search."""

_PRACTICAL_STATES = 1_000_000
"""The largest search that is worth suggesting."""

_ESTIMATE_SLACK = 300
"""The factor by which the estimated size of a search may exceed its limit before it is skipped or cut.

`_seems_larger` ignores the constraints between pods, so its estimate can be far too high.
"""


@frozen
class Solution:
    """The result of an analysis: bounds on all outcomes, and the outcomes that are known to occur.

    Attributes:
        possible: Bounds that include every outcome.
        seen: The outcomes that are known to occur. It omits those that depend on how far the drain gets, if
            something unmodelled may block the drain.
        examples: A run for each workload, by name, even if `seen` omits the workload.
        blocked: Runs in which the drain blocks, even if `seen` omits them.
        blockers: The names of the workloads in the groups that may block the drain.
        doubtful: The workloads whose runs may be impossible for reasons that are not modelled. Each name maps
            to the names of all workloads in its group.
        searchable: The workloads whose search was cut short, and is small enough for a higher limit.
    """

    possible: Summary
    seen: Summary
    examples: Mapping[str, Run]
    blocked: Sequence[Run]
    blockers: Collection[str]
    doubtful: Mapping[str, Sequence[str]]
    searchable: Collection[str]


@frozen
class Effort:
    """The limits and the aim of an analysis.

    Attributes:
        max_states: The approximate number of states to spend on each search, and on the sampling for it.
        seeks_outages: Whether to go on sampling until it is known if a workload can lose all ready pods.
    """

    max_states: int
    seeks_outages: bool


@define
class _Parts:
    possible: list[Outcomes] = Factory(list)
    seen: list[Outcomes] = Factory(list)
    searchable: set[str] = Factory(set)


class Analysis:
    """Splits a problem into groups of replicas. Call `solve` to find their outcomes.

    If `is_coarse` is true, the groups that only preemption can harm may get quicker but looser bounds.
    `keeps_partners` says that no pod has an affinity for a pod of lower priority.
    """

    def __init__(self, problem: Problem, *, is_coarse: bool = False, keeps_partners: bool = False) -> None:
        self.problem = problem
        self._members: list[list[int]] = []
        self._bystanders: list[int] = []
        for replicas in related_replicas(problem) or [[]]:
            if (
                is_coarse
                and problem.last_stage <= 1
                and all(_is_bystander(problem, problem.replicas[index]) for index in replicas)
            ):
                self._bystanders += replicas
            else:
                self._members.append(replicas)
        self._groups = [Group(restrict(problem, replicas)) for replicas in self._members]
        demand = Demand()
        for group in () if problem.reuses_room else self._groups:
            demand.update(group.demand())
        self._room_if = partial(Room, problem, demand, keeps_partners=keeps_partners)
        self.room = self._room_if()
        if problem.has_preemption and not any(spec.is_exposed and spec.preempts for spec in problem.specs):
            self._narrow_preemptors()

    def _narrow_preemptors(self) -> None:
        """Rebuild `room` with only the replicas that may actually have to preempt.

        Start with none, and add each replica that may lack room while only the known ones have preempted.
        When nothing is added, no other replica can be the first to preempt, so none ever does. If the number
        of preemptions has no bound, fall back to all replicas that can preempt.
        """
        preemptors = frozenset[int]()
        while True:
            self.room = self._room_if(preemptors)
            if self.room.preemptions is None:
                self.room = self._room_if()
                return
            found = preemptors.union(*(replicas for replicas, _ in self.waits()))
            if found == preemptors:
                return
            preemptors = found

    def waits(self) -> Iterator[tuple[list[int], Options]]:
        """Yield ``(replicas, options)`` for the replicas that may fit nowhere at some moment, and preempt.

        The replicas in one list have the same spec. The options say which nodes must be full for that.
        """
        for replicas, group in zip(self._members, self._groups, strict=True):
            for spec, options in group.waits(self.room):
                if options.may_fail(partial(self.room.may_be_full, spec)):
                    alike = [
                        replica
                        for index, replica in enumerate(replicas)
                        if group.problem.spec_of(index) is spec
                    ]
                    yield alike, options

    def solve(self, effort: Effort, may_stop: Collection[int] = ()) -> Solution:
        """Return bounds on the outcomes of the problem, and the runs that were found.

        `may_stop` lists the stages at which something outside the model may block the drain.
        """
        problem = self.problem
        groups = self._groups
        enters_cordons = any(spec.preempts and spec.tolerates_cordon for spec in problem.specs)
        bounds = [group.bounds(self.room, enters_cordons=enters_cordons) for group in groups]
        parts = _Parts()
        if problem.reuses_room:
            possible = [bound.possible for bound in bounds]
            if self._bystanders:
                possible.append(Counting(problem, self.room).if_preempted(self._bystanders))
            _Refinement(problem, possible, effort).add_to(parts)
        else:
            for competitors in _competitors(problem, groups, bounds):
                replicas = [replica for number in competitors for replica in self._members[number]]
                part = restrict(problem, replicas) if len(competitors) > 1 else groups[competitors[0]].problem
                _Refinement(part, [bounds[number].possible for number in competitors], effort).add_to(parts)
        if may_stop:
            # Represent the outside causes as one more part, which has no workloads but may block the drain.
            stages = [Stage(number, is_blocked=False) for number in range(problem.last_stage + 1)]
            stages += [Stage(number, is_blocked=True) for number in may_stop]
            parts.possible.append(Outcomes({stage: {} for stage in stages}))

        doubtful = [
            (group.problem, bound)
            for group, bound in zip(groups, bounds, strict=True)
            if _has_doubt(group.problem)
        ]
        seen = combine(parts.seen, problem.last_stage)
        blocked = seen.blocked
        if any(
            stage.is_blocked and not bound.possible.is_single
            for _, bound in doubtful
            for stage in bound.possible.ranges
        ):
            # No run shows how far the drain gets, which matters unless it has only one node.
            seen = Summary(seen.ranges, seen.worst) if problem.last_stage == 1 else Summary()
        groups_in_doubt: dict[str, list[str]] = {}
        for part, _ in doubtful:
            names = [target.name for target in part.workloads]
            groups_in_doubt |= dict.fromkeys(names, names)
        return Solution(
            possible=combine(parts.possible, problem.last_stage),
            seen=seen,
            examples={name: run for part in parts.seen for (_, name), run in part.worst.items()},
            blocked=blocked,
            blockers={
                name
                for part in parts.possible
                for stage, ranges in part.ranges.items()
                if stage.is_blocked
                for name in ranges
            },
            doubtful=groups_in_doubt,
            searchable=parts.searchable,
        )


def _is_bystander(problem: Problem, replica: Replica) -> bool:
    """Return whether only preemption can move a replica, and nothing about it is uncertain."""
    spec = problem.specs[replica.spec]
    is_certain = not (
        spec.is_optional or any(problem.budgets[budget].is_uncertain for budget in spec.budgets)
    )
    return is_certain and stays_unless_preempted(problem, replica)


def _has_doubt(problem: Problem) -> bool:
    """Return whether a problem has a pod with unmodelled constraints, or an uncertain budget."""
    return any(spec.is_optional for spec in problem.specs) or any(
        budget.is_uncertain for budget in problem.budgets
    )


def _competitors(problem: Problem, groups: Sequence[Group], bounds: Sequence[Bounds]) -> list[list[int]]:
    """Partition the indexes of the groups into parts that can be solved independently.

    A group that has several possible outcomes and may lack room is joined with all groups that can use its
    nodes, directly or through other groups. Each remaining group is a part of its own.
    """
    undecided = {
        number for number, bound in enumerate(bounds) if bound.is_contended and not bound.possible.is_single
    }
    if not undecided:
        return [[number] for number in range(len(groups))]
    vacated = problem.fenced | mask_of(problem.drain)
    links = []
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

    def __init__(self, problem: Problem, possible: list[Outcomes], effort: Effort) -> None:
        self._problem = problem
        self._possible = possible
        self._effort = effort
        self._seen, self._random, self._runs = Outcomes(), Random(0), 0  # noqa: S311  # reproducible
        self._bounds = combine(possible, problem.last_stage)

    def add_to(self, parts: _Parts) -> None:
        """Sample and search as far as necessary, and append the bounds and the seen outcomes to `parts`."""
        problem = self._problem
        if self._is_harmless:
            parts.seen += self._possible  # some run exists, and none is needed as an explanation
        else:
            cost = max(len(problem.replicas), 1)
            if problem.has_preemption:
                cost *= 1 + len(problem.nodes.names) // _NODES_PER_STATE
            runs = min(_MAX_RUNS, self._effort.max_states // cost)
            Sampler(problem, Plan(), self._random).run(self._seen)
            self._sample(min(_FIRST_RUNS, runs) if problem.reuses_room else _FIRST_RUNS)
            if not (self._is_exact or self._is_only_in_doubt or self._search()):
                self._sample(runs)
                if self._is_within_reach:
                    parts.searchable.update(target.name for target in problem.workloads)
            parts.seen.append(self._seen)
        parts.possible += self._possible

    @property
    def _is_within_reach(self) -> bool:
        """Whether a higher limit is likely to let the search end, and so decide the answers."""
        problem = self._problem
        return not (
            self._effort.max_states >= _PRACTICAL_STATES
            or _has_doubt(problem)
            or 2 ** len(problem.replicas) > _PRACTICAL_STATES  # each has moved or not, victims included
            or _seems_larger(problem, interchangeable_nodes(problem), _PRACTICAL_STATES)
        )

    @property
    def _is_harmless(self) -> bool:
        """Whether the bounds alone give an exact answer in which all workloads recover and nothing blocks."""
        problem = self._problem
        first, *others = self._possible
        ranges = self._bounds.ranges
        if not problem.reuses_room:
            return not others and first.is_single and first.is_harmless(problem)
        return not self._bounds.can_block and all(
            ranges[target.name].high == ranges[target.name].low >= target.needed
            for target in problem.workloads
        )

    @property
    def _is_exact(self) -> bool:
        """Whether the runs found so far attain every bound.

        Unless the problem reuses room, this must hold at every stage, since another part may stop the drain.
        """
        last = self._problem.last_stage
        for number in (last,) if self._problem.reuses_room else range(min(last, 1), last + 1):
            possible = self._bounds if number == last else combine(self._possible, number)
            seen = combine([self._seen], number)
            if (possible.ranges, possible.can_block, possible.can_complete) != (
                seen.ranges,
                seen.can_block,
                seen.can_complete,
            ):
                return False
        return True

    @property
    def _is_only_in_doubt(self) -> bool:
        """Whether the problem reuses room, and only workloads with unmodelled constraints are undecided.

        The search of such a problem is expensive, and its runs would prove nothing about those workloads.
        """
        problem = self._problem
        ranges = self._bounds.ranges
        doubted = {
            replica.workload for replica in problem.replicas if problem.specs[replica.spec].is_optional
        }
        others = (
            ranges[target.name] for number, target in enumerate(problem.workloads) if number not in doubted
        )
        return (
            problem.reuses_room
            and not self._bounds.can_block
            and all(low == high for low, high in others)
            and bool(doubted)
        )

    def _sample(self, runs: int) -> None:
        """Sample until all recoveries and the drain are decided, up to a total of `runs` steered runs."""
        problem = self._problem
        bounds = self._bounds
        while self._runs < runs and not self._is_exact:
            seen = combine([self._seen], problem.last_stage)
            up = []
            down = []
            for number, target in enumerate(problem.workloads):
                bound = bounds.ranges[target.name]
                found = seen.ranges.get(target.name)
                if bound.high >= target.needed and not (found and found.high >= target.needed):
                    up.append(number)
                floor = (
                    min(target.needed, 1) if self._effort.seeks_outages and not bound.low else target.needed
                )
                if bound.low < floor and not (found and found.low < floor):
                    down.append(number)
            is_drain_decided = (seen.can_block, seen.can_complete) == (bounds.can_block, bounds.can_complete)
            if not up and not down and is_drain_decided:
                return
            plan = steer(problem, self._random, self._runs, up, down)
            Sampler(problem, plan, self._random).run(self._seen)
            self._runs += 1

    def _search(self) -> bool:
        """Search all orders, unless there are clearly too many. Return whether the result is exact."""
        problem = self._problem
        found = Outcomes()
        classes = interchangeable_nodes(problem)
        limit = self._effort.max_states
        if _seems_larger(problem, classes, _ESTIMATE_SLACK * limit):
            # On full nodes, pods have far fewer choices than it seems, so a short search often ends.
            limit = limit // len(problem.replicas) if problem.has_preemption else 0
            if limit <= len(problem.replicas):
                return False

        def record(visit: Visit) -> None:
            waiting = visit.waiting.items()
            if not visit.is_busy and all(
                not nodes or problem.specs[spec].is_optional for spec, nodes in waiting
            ):
                found.add_run(visit.rules, visit.path())

        if not explore(problem, classes, record, limit):
            return False
        self._possible = [found]
        self._bounds = combine(self._possible, problem.last_stage)
        if _has_doubt(problem):
            return False
        self._seen = found
        return True


def _seems_larger(problem: Problem, classes: Sequence[int], limit: int) -> bool:
    """Return whether the estimated number of ways to place the moving replicas exceeds `limit`.

    The estimate ignores resources and the constraints between replicas.
    """
    moving = (
        replica
        for replica in problem.replicas
        if not (replica.obstacle or stays_unless_preempted(problem, replica))
    )
    counts = Counter((replica.workload, replica.spec) for replica in moving)
    ways = 1
    total = counts.total()
    for (_, spec), count in counts.items():
        sizes = Counter(classes[node] for node in nodes_in(problem.specs[spec].candidates))
        ways *= comb(count + sum(min(size, total) for size in sizes.values()), count)
        if ways > limit:
            return True
    return False
