"""Turn a solution into an answer for each workload, allowing for what is not modelled."""

from collections.abc import Collection
from functools import cache

from attrs import evolve

from seatrial.audit.analysis.outcomes import Range, Run
from seatrial.audit.analysis.solve import Solution
from seatrial.audit.answers import Answer, Method, Recovery
from seatrial.audit.cause import SEARCH_CUT_SHORT, TOO_MANY_ORDERS, Cause, Doubt
from seatrial.audit.cluster import Workload
from seatrial.audit.explanation import TOLERATES_LOSS, why_not_ready
from seatrial.audit.model.rules import Rules
from seatrial.audit.model.state import Step, Verb
from seatrial.audit.translation.replicas import Translation
from seatrial.audit.translation.situation import Situation
from seatrial.model.kubernetes.masks import contains
from seatrial.support.text import Identifier, say

_MAY_BE_PREEMPTED = Cause(
    "pods of higher priority may preempt it, though they did not in the sampled orders",
    "keep spare capacity for pods of high priority",
)
_RETURNS = Cause(
    "it tolerates the cordon, so the new pod can run on the drained node again, and is lost with it",
    "do not tolerate node.kubernetes.io/unschedulable, or every taint",
)


def _ending(run: Run) -> tuple[Rules, Collection[str]]:
    """Return the rules at the last state of a run, and the names of the workloads that are short of pods."""
    rules = Rules(run.problem, run.state)
    return rules, rules.shortfalls()


class Interpretation:
    """Turns a solution into an `Answer` for each workload.

    `doubt` is a doubt about the whole cluster, or None. It makes the recovery of every affected workload
    unknown.
    """

    def __init__(
        self, situation: Situation, translation: Translation, solution: Solution, doubt: Doubt | None
    ) -> None:
        self._situation = situation
        self._translation = translation
        self._doubt = doubt
        self._solution = solution
        problem = translation.problem
        self._targets = {target.name: target for target in problem.workloads}
        self._exposed = {pod.workload for pod in situation.complications.exposed}
        strays = situation.cluster.strays.values() if situation.has_zone else ()
        self._in_unknown_zone = {pod.workload for pods in strays for pod in pods if not pod.is_per_node}
        self._ending = cache(_ending)
        self._returning: dict[str, list[int]] = {}
        for number, replica in enumerate(() if problem.batch else problem.replicas):
            spec = problem.specs[replica.spec]
            pod = situation.movers[number]
            may_return = spec.tolerates_cordon and spec.candidates & situation.drained & ~problem.down
            if (
                may_return
                and not replica.obstacle
                and (situation.is_displaced(pod) or spec.is_exposed)
                and not pod.is_per_node
            ):
                self._returning.setdefault(problem.workloads[replica.workload].name, []).append(number)

    def workloads(self) -> set[Workload | None]:
        """Return the workloads that may be affected, even if they have no pod on the failed nodes."""
        unlocated = filter(self._is_unlocated, self._situation.cluster.workloads)
        return {*(pod.workload for pod in self._situation.movers), *unlocated}

    def _is_unlocated(self, workload: Workload) -> bool:
        """Return whether a workload may be affected through pods that the model does not have."""
        return (
            bool(self._situation.cluster.gaps)
            or workload.is_incomplete
            or workload in self._in_unknown_zone
            or workload.name in self._translation.endangered
        )

    def answer(self, workload: Workload, unmoved: Answer) -> Answer:
        """Return the answer for a workload, given the one that it has if no pod moves."""
        answer = self._answer(workload, unmoved)
        return self._with_returns(answer) if workload.name in self._returning else answer

    def _answer(self, workload: Workload, unmoved: Answer) -> Answer:
        name = workload.name
        target = self._targets.get(workload.name)
        needed = target.needed if target else unmoved.needed
        deviation = (
            self._doubt or self._translation.endangered.get(name) or (workload.doubt if target else None)
        )
        low, high = self._bounds(workload, unmoved, may_deviate=deviation is not None)
        seen = None if deviation or name in self._solution.doubtful else self._solution.seen.ranges.get(name)
        doubt = deviation or doubt_about(name, self._translation, self._solution)
        is_exact = low == high or seen == (low, high)
        method = Method.EXHAUSTED if is_exact else Method.BOUNDED if doubt else Method.SAMPLED
        answer = evolve(unmoved, ready_min=low, ready_max=high, method=method)

        is_displaced = bool(unmoved.lost) and not workload.is_per_node
        if not (is_displaced or self._is_unlocated(workload) or (workload in self._exposed and low < needed)):
            return answer
        if deviation or workload.doubt:
            return evolve(answer, recovery=Recovery.UNKNOWN, cause=doubt or workload.doubt)
        if low >= needed:
            return evolve(answer, recovery=Recovery.ALWAYS)
        if high >= needed and (seen is None or seen.low >= needed):
            cause = TOO_MANY_ORDERS if is_displaced else _MAY_BE_PREEMPTED
            if name in self._solution.searchable:
                cause = Cause(cause.reason, SEARCH_CUT_SHORT.remedy)
            return evolve(answer, recovery=Recovery.UNKNOWN, cause=doubt or cause)
        may_recover = Recovery.SOMETIMES if seen and seen.high >= needed else Recovery.NOT_ALWAYS
        is_outage = (seen.low if seen else high) == 0
        return self._explain(
            evolve(answer, recovery=Recovery.NEVER if high < needed else may_recover, is_outage=is_outage),
            doubt,
        )

    def _explain(self, answer: Answer, doubt: Doubt | None) -> Answer:
        # A run may end between two nodes of a drain, before the workload has lost anything.
        for run in filter(
            None, (self._solution.seen.worst.get(answer.name), self._solution.examples.get(answer.name))
        ):
            rules, short = self._ending(run)
            if answer.name in short:
                return evolve(answer, cause=why_not_ready(rules, answer.name), run=run)
        return evolve(answer, cause=doubt or TOLERATES_LOSS)

    def _bounds(self, workload: Workload, unmoved: Answer, *, may_deviate: bool) -> Range:
        """Return the bounds on a workload's ready pods, widened if it may behave unlike the model."""
        low, high = self._solution.possible.ranges.get(workload.name, (unmoved.ready_min, unmoved.ready_max))
        if not may_deviate:
            return Range(low, high)
        kept = 0 if workload.name in self._translation.endangered else unmoved.ready_before - unmoved.lost
        return Range(min(low, kept), max(high, unmoved.ready_max, workload.wanted))

    def _with_returns(self, answer: Answer) -> Answer:
        """Adjust the answer for a workload whose new pods tolerate the cordon and may land on a drained node.

        The model counts such pods as ready, but they last only until the node is shut down.
        """
        returning = self._returning[answer.name]
        low = max(answer.ready_min - len(returning), min(answer.ready_min, self._targets[answer.name].fixed))
        widened = evolve(answer, ready_min=low, method=Method.BOUNDED) if low < answer.ready_min else answer
        if answer.recovery not in {Recovery.ALWAYS, Recovery.UNAFFECTED} or low >= answer.needed:
            return widened
        is_open = answer.ready_max > answer.needed or answer.name in self._solution.doubtful
        if is_open or not any(map(self._can_return, returning)):
            return evolve(widened, recovery=Recovery.UNKNOWN, cause=_RETURNS)
        return evolve(widened, recovery=Recovery.NOT_ALWAYS, cause=_RETURNS, is_outage=answer.needed == 1)

    def _can_return(self, replica: int) -> bool:
        """Return whether a replica's new pod can be bound to the first drained node if no other moves."""
        problem = self._translation.problem
        rules = Rules(problem)
        rules.take(Step(Verb.CORDON, node=problem.drain[0]))
        while step := next(rules.pod_steps(replica), None):
            rules.take(step)
        return contains(rules.feasible(replica), problem.drain[0])


def doubt_about(name: str, translation: Translation, solution: Solution) -> Doubt | None:
    """Return the doubt that makes the result for the workload `name` uncertain, or None.

    This is the workload's own doubt if it has one. Otherwise it comes from another workload in its group, or
    from an uncertain disruption budget.
    """
    doubts = translation.doubts
    if name in doubts or name not in solution.doubtful:
        return doubts.get(name)
    other = next((other for other in solution.doubtful[name] if other in doubts), None)
    if other is None:
        return Doubt("it is uncertain how many evictions its disruption budget allows")
    return Doubt(
        say("it depends on {}: {}", Identifier(other), doubts[other].reason),
        doubts[other].remedy,
        name=doubts[other].name,
    )
