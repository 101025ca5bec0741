"""Bound the outcomes of a group of replicas, whatever the other groups do.

There are two methods. The first searches the group without resources (`abstraction`), and discards the
endings that the free resources rule out (`room`). The second needs no search (`counting`). It is used if the
group's pods may be preempted or its search would be too large, and it is tried first for a rolling drain.
"""

from collections.abc import Collection
from functools import cached_property

from attrs import frozen

from seatrial.audit.analysis.abstraction import Abstraction, Endings, Waiting
from seatrial.audit.analysis.capacity import Capacity, Demand
from seatrial.audit.analysis.counting import Counting, Options
from seatrial.audit.analysis.outcomes import Outcomes, Range, Stage
from seatrial.audit.analysis.room import Room
from seatrial.audit.model.problem import Phase, Problem, Spec
from seatrial.model.kubernetes.masks import mask_of

_MAX_ROLLING_NODES = 12
"""The most nodes in a rolling drain for which a group is searched. Each drained node adds a node class."""


@frozen
class Bounds:
    """An over-approximation of the outcomes of one group.

    Attributes:
        possible: Every outcome that the group can have, and perhaps some that it cannot.
        is_contended: Whether the outcome may depend on the resources that other groups take or free.
    """

    possible: Outcomes
    is_contended: bool


class Group:
    """A set of replicas that interacts with other replicas only through the resources of the nodes."""

    def __init__(self, problem: Problem) -> None:
        self.problem = problem

    @cached_property
    def _abstraction(self) -> Abstraction:
        return Abstraction(self.problem)

    @cached_property
    def _endings(self) -> Endings | None:
        """The result of searching the group alone, or None if the search is skipped or too large.

        The search does not model preemption, so it is skipped if any of the group's pods may be preempted.
        """
        problem = self.problem
        is_too_long = problem.batch and len(problem.drain) > _MAX_ROLLING_NODES
        if is_too_long or any(spec.is_exposed for spec in problem.specs):
            return None
        return self._abstraction.search()

    def demand(self) -> Demand:
        """Return an upper bound on the pods that the group can add to the nodes that stay in use."""
        demand = Demand()
        for number, spec in enumerate(self.problem.specs):
            demand[spec.requests, spec.candidates] += (
                self._endings.bound[number] if self._endings else self.problem.spec_counts[number]
            )
        return demand

    def bounds(self, room: Room, *, enters_cordons: bool) -> Bounds:
        """Return bounds that include every outcome of the group.

        `enters_cordons` says whether any pod of the whole problem can preempt on a cordoned node.
        """
        problem = self.problem
        if problem.batch or self._endings is None:
            possible = Counting(problem, room).outcomes(enters_cordons=enters_cordons)
            if possible.is_harmless(problem) or self._endings is None:
                return Bounds(possible, is_contended=True)
        return self._searched(room, self._endings)

    def waits(self, room: Room) -> Collection[tuple[Spec, Options]]:
        """Return ``(spec, options)`` for each case in which a pod that can preempt may be pending.

        The options say which nodes must be full for the pod to fit nowhere.
        """
        problem = self.problem
        if problem.batch or self._endings is None:
            return dict.fromkeys(Counting(problem, room).waits())
        return [
            (problem.specs[spec], Options((self._abstraction.real_nodes(nodes),), 1))
            for spec, nodes in self._endings.preemptors
            if nodes or problem.specs[spec].preempts_conflicts
        ]

    def _searched(self, room: Room, endings: Endings) -> Bounds:
        """Return the group's possible numbers of ready pods, from a search that ignored resources.

        `endings` has the final states of that search. One is discarded if `room` proves that one of its
        pending pods would find room, or that its ready pods cannot all fit. The result also says whether the
        outcome may depend on the resources that other groups take or free.
        """
        problem = self.problem

        def may_be_full(waiting: Waiting) -> bool:
            return room.may_stay_full(problem, waiting[0], self._abstraction.real_nodes(waiting[1]))

        full = set(filter(may_be_full, {waiting for ending in endings.endings for waiting in ending.waiting}))
        possible = Outcomes()
        for stage, ready, waiting in endings.endings:
            if waiting <= full and not (full and room.plain and self._exceeds_room(room.plain, stage, ready)):
                possible.add(problem, stage, (Range(count, count) for count in ready))
        # Room that other groups leave behind is of use only to pods that can go back there.
        vacated = problem.fenced | mask_of(problem.drain)
        returns = any(
            spec.candidates & (vacated if spec.tolerates_cordon else problem.fenced) for spec in problem.specs
        )
        return Bounds(possible, bool(full) or returns)

    def _exceeds_room(self, capacity: Capacity, stage: Stage, ready: tuple[int, ...]) -> bool:
        """Return whether more replicas of a workload are ready than the remaining nodes can hold."""
        problem = self.problem
        has_starting = any(replica.phase is Phase.STARTING for replica in problem.replicas)
        if has_starting or stage != Stage(problem.last_stage, is_blocked=False):
            return False
        room = [0.0] * len(ready)
        for workload, number in {(replica.workload, replica.spec) for replica in problem.replicas}:
            spec = problem.specs[number]
            room[workload] += (
                float("inf") if spec.tolerates_cordon else capacity.room_for(spec.requests, spec.candidates)
            )
        return any(count > limit for count, limit in zip(ready, room, strict=True))
