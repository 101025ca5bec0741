"""When each step is enabled: the rules of the controllers, the eviction API and ``kubectl drain``."""

from collections import Counter
from collections.abc import Iterator
from itertools import compress, count
from operator import is_not

from seatrial.audit.model.preemption import Preemption
from seatrial.audit.model.problem import RACE_LIMIT, Phase, Problem
from seatrial.audit.model.schedule import DrainStage
from seatrial.audit.model.scheduler import Scheduler
from seatrial.audit.model.state import Place, State, Step, Verb, initial_state, successor
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains, nodes_in


class Rules:
    """Holds a current state of a problem, and decides which steps are enabled in it.

    The state defaults to the initial one. `take` advances it in place. In the methods, `index` is the index
    of a replica in the problem.
    """

    def __init__(self, problem: Problem, state: State | None = None) -> None:
        self.problem = problem
        self.scheduler = Scheduler(problem)
        self.state = start = initial_state(problem)
        self._healthy = [budget.fixed for budget in problem.budgets]
        for replica in problem.replicas:
            for budget in problem.specs[replica.spec].budgets:
                self._healthy[budget] += replica.phase is Phase.READY
        self._preemption: Preemption | None = None
        if state is not None:
            self.state = state
            self._move_all(start)

    @property
    def stage(self) -> DrainStage:
        """The current stage of the drain."""
        return self.problem.schedule[self.state.stage]

    @property
    def preemption(self) -> Preemption | None:
        """The preemption rules for the current state, or None if no replica may be preempted."""
        if self._preemption is None and self.problem.has_preemption:
            self._preemption = Preemption(self.problem, self.state, self.scheduler, self._healthy)
        return self._preemption

    def take(self, step: Step) -> None:
        """Apply an enabled step to the current state, and update the indexes."""
        before = self.state
        self.state = successor(self.problem, self.state, step)
        if step.verb is Verb.PREEMPT:
            self._move_all(before)
        elif step.replica != NOWHERE:
            self._move(step.replica, before.places[step.replica], self.state.places[step.replica])

    def allows(self, step: Step) -> bool:
        if step.replica == NOWHERE:
            return step in self.node_steps()
        if step.verb is Verb.BIND:
            return contains(self.feasible(step.replica), step.node) and not step.victims
        if step.verb in {Verb.PREEMPT, Verb.WITHDRAW}:
            return bool(
                self.preemption
                and self.may_preempt(step.replica)
                and not self.feasible(step.replica)
                and self.preemption.allows(self.state, step)
            )
        return step in self.pod_steps(step.replica)

    def node_steps(self) -> Iterator[Step]:
        """Yield the enabled steps that act on nodes: taints, and the next cordon or uncordon of the drain.

        In a zone where evictions stop, up to `RACE_LIMIT` lost nodes may still be tainted. The drain moves to
        its next stage only when it is no longer waiting for pods to leave.
        """
        state = self.state
        problem = self.problem
        for zone in problem.racing if self._has_begun else ():
            if (zone & state.tainted).bit_count() < RACE_LIMIT:
                yield from (Step(Verb.TAINT, node=node) for node in nodes_in(zone & ~state.tainted))
        if state.stage < problem.last_stage and not self.is_draining:
            following = problem.schedule[state.stage + 1]
            yield Step(Verb.CORDON if following.draining else Verb.UNCORDON, node=following.batch[0])

    def pod_steps(self, index: int) -> Iterator[Step]:
        """Yield the enabled steps of a replica, except for the scheduler's: bind, preempt and withdraw."""
        places = self.state.places
        replica = self.problem.replicas[index]
        place = places[index]
        if not self._has_begun:
            return
        if place.terminating != NOWHERE:
            yield Step(Verb.TERMINATE, index)
        elif place.phase is Phase.MISSING:
            if all(places[earlier].phase is Phase.READY for earlier in replica.after):
                yield Step(Verb.CREATE, index)
        elif self._is_tainted_away(index) or (place.listed and not self.refuses_eviction(index)):
            yield Step(Verb.EVICT, index)
        if place.phase is Phase.STARTING:
            gets_ready = self.problem.spec_of(index).gets_ready
            if gets_ready is not False:
                yield Step(Verb.START, index)
            if not gets_ready:
                yield Step(Verb.FAIL, index)

    def feasible(self, index: int) -> Mask:
        """Return the nodes to which a replica can be bound now."""
        if self.state.places[index].phase is not Phase.PENDING or not self._has_begun:
            return 0
        nodes = self.scheduler.feasible(self.problem.spec_of(index), self.state.stage)
        return self.preemption.unreserved(self.state, index, nodes) if self.preemption else nodes

    def may_preempt(self, index: int) -> bool:
        """Return whether the scheduler looks for victims for a replica now, if it has no feasible node."""
        return bool(
            self.preemption
            and self.problem.spec_of(index).preempts
            and self.state.places[index].phase is Phase.PENDING
            and self._has_begun
            and not self.preemption.awaits_victims(self.state, index)
        )

    def refuses_eviction(self, index: int) -> bool:
        """Return whether the eviction API refuses to evict a pod now."""
        phase = self.state.places[index].phase
        budgets = self.problem.spec_of(index).budgets
        # To Kubernetes, a pod that has not started is Pending, and budgets do not protect such a pod.
        if not budgets or phase in {Phase.STARTING, Phase.STUCK}:
            return False
        if len(budgets) > 1:
            return True
        budget = self.problem.budgets[budgets[0]]
        healthy = self._healthy[budgets[0]]
        if budget.is_uncertain or (phase is not Phase.READY and budget.evicts_unready):
            return False
        # Evicting an unready pod costs no disruption, provided that the budget is currently met.
        is_free = phase is not Phase.READY and healthy >= budget.desired > 0
        return budget.is_broken or not (is_free or healthy > budget.desired)

    def must_happen(self, step: Step) -> bool:
        """Return whether an enabled step is required, so that the cluster cannot settle before it is taken.

        These steps are optional:

        - A taint of a node in a zone where evictions stop.
        - Any stage of the drain after the first. The drain may be waiting for pods outside this problem.
        - An eviction by the drain that an uncertain budget may refuse.
        - The binding of, or a preemption by, a pod that an unmodelled constraint may keep pending.
        """
        if step.replica == NOWHERE:
            return step.verb is Verb.CORDON and not self.state.stage
        spec = self.problem.spec_of(step.replica)
        if step.verb is Verb.EVICT and not self._is_tainted_away(step.replica):
            return not any(self.problem.budgets[budget].is_uncertain for budget in spec.budgets)
        return not (step.verb in {Verb.BIND, Verb.PREEMPT} and spec.is_optional)

    @property
    def is_settled(self) -> bool:
        """Whether no enabled step is required to happen."""
        replicas = range(len(self.problem.replicas))
        steps = [*self.node_steps(), *(step for index in replicas for step in self.pod_steps(index))]
        steps += [Step(Verb.BIND, index) for index in replicas if self.feasible(index)]
        if self.preemption:
            for index in replicas:
                if self.may_preempt(index) and not self.feasible(index):
                    steps += self.preemption.steps(self.state, index)
        return not any(map(self.must_happen, steps))

    @property
    def is_draining(self) -> bool:
        """Whether the drain is waiting for pods to leave its current nodes."""
        draining = self.stage.draining
        return bool(draining) and (
            bool(draining & self.problem.stuck)
            or any(place.listed or contains(draining, place.terminating) for place in self.state.places)
        )

    def ready(self) -> tuple[int, ...]:
        """Return the number of ready replicas of each workload, without the pods in `Target.fixed`."""
        placed = zip(self.problem.replicas, self.state.places, strict=True)
        counts = Counter(replica.workload for replica, place in placed if place.phase is Phase.READY)
        return tuple(counts[workload] for workload in range(len(self.problem.workloads)))

    def shortfalls(self) -> dict[str, tuple[int, int]]:
        """Map the name of each workload that has too few ready pods to its ``(ready, needed)`` counts."""
        counts = zip(self.problem.workloads, self.ready(), strict=True)
        return {
            target.name: (target.fixed + moved, target.needed)
            for target, moved in counts
            if target.fixed + moved < target.needed
        }

    @property
    def _has_begun(self) -> bool:
        """Whether the failure has happened. A drain begins with its first cordon."""
        return bool(self.state.stage or not self.problem.drain)

    def _is_tainted_away(self, index: int) -> bool:
        """Return whether a pod is deleted because its node is lost, or has been replaced by a surge node."""
        place = self.state.places[index]
        return contains(self.stage.absent, place.node) or (
            place.phase is Phase.UNREACHABLE
            and self.problem.replicas[index].is_evictable
            and not contains(sum(self.problem.racing) & ~self.state.tainted, place.node)
        )

    def _move_all(self, start: State) -> None:
        """Update the indexes for every replica whose place differs between `start` and the current state."""
        for index in compress(count(), map(is_not, start.places, self.state.places)):
            if start.places[index] != self.state.places[index]:
                self._move(index, start.places[index], self.state.places[index])

    def _move(self, index: int, before: Place, after: Place) -> None:
        spec = self.problem.spec_of(index)
        self.scheduler.move(index, before, after)
        if self._preemption:
            self._preemption.move(index, before, after)
        for budget in spec.budgets:
            self._healthy[budget] += (after.phase is Phase.READY) - (before.phase is Phase.READY)
