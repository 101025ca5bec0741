"""Turn a solution into answers, allowing for what is not modelled."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from attrs import evolve

from seatrial.audit.analysis.outcomes import Range, Run
from seatrial.audit.analysis.solve import Solution
from seatrial.audit.answers import Answer, Drain, Method, Recovery
from seatrial.audit.cause import Cause, Doubt
from seatrial.audit.cluster import Kind, Workload
from seatrial.audit.explanation import TOLERATES_LOSS, why_blocked, why_not_ready
from seatrial.audit.model.masks import Mask, contains
from seatrial.audit.model.rules import Rules
from seatrial.audit.translation.replicas import Translation
from seatrial.audit.translation.situation import Situation

_TOO_MANY = Cause(
    "there are too many orders to search, and the sampled ones did not decide", "raise --max-states"
)


def _falls_short(run: Run, workload: str) -> bool:
    """Return whether a workload lacks ready pods at the end of a run."""
    ready = Rules(run.problem, run.state).ready()
    return any(
        target.name == workload and target.fixed + moved < target.needed
        for target, moved in zip(run.problem.workloads, ready, strict=True)
    )


class Interpretation:
    """The answers of a solution. `doubt`, if any, applies to everything that moves."""

    def __init__(
        self, situation: Situation, translation: Translation, solution: Solution, doubt: Doubt | None
    ) -> None:
        self._situation, self._translation, self._doubt = situation, translation, doubt
        self.solution = solution
        self._preemption, self._victims = None, Counter[Workload | None]()
        if solution.preemptors:
            first = situation.movers[solution.preemptors[0]]
            self._preemption = Doubt(
                f"{first.namespace}/{first.name} may need to preempt other pods, which is not modelled",
                "keep spare capacity for pods of high priority",
            )
            self._victims = self._possible_victims()

    def workloads(self) -> set[Workload | None]:
        everything = self._situation.index.cluster.workloads if self._situation.index.cluster.gaps else ()
        return {*(pod.workload for pod in self._situation.movers), *self._victims, *everything}

    def answer(self, workload: Workload, unmoved: Answer) -> Answer:
        """Return the answer for a workload, given the one that it has if no pod moves."""
        name, needed = workload.name, unmoved.needed
        strays = self._doubt or (workload.doubt if name in self.solution.possible.ranges else None)
        low, high = self._bounds(workload, unmoved, may_stray=strays is not None)
        seen = None if strays or name in self.solution.doubtful else self.solution.seen.ranges.get(name)
        doubt = strays or self._preemption or self._doubt_about(name)
        method = (
            Method.EXHAUSTED
            if low == high or seen == (low, high)
            else Method.BOUNDED
            if doubt
            else Method.SAMPLED
        )
        answer = evolve(unmoved, ready_min=low, ready_max=high, method=method)

        is_displaced = bool(unmoved.lost) and workload.kind != Kind.DAEMON_SET
        if not (is_displaced or self._victims[workload] or self._situation.index.cluster.gaps):
            return answer
        if self._doubt or workload.doubt:
            return evolve(answer, recovery=Recovery.UNKNOWN, cause=doubt or workload.doubt)
        if low >= needed:
            return evolve(answer, recovery=Recovery.ALWAYS)
        if not is_displaced or (high >= needed and (seen is None or seen.low >= needed)):
            return evolve(answer, recovery=Recovery.UNKNOWN, cause=doubt or _TOO_MANY)
        may_recover = Recovery.SOMETIMES if seen and seen.high >= needed else Recovery.NOT_ALWAYS
        # A run may end between two nodes of a drain, before the workload has lost anything.
        runs = self.solution.seen.worst.get(name), self.solution.examples.get(name)
        run = next((run for run in runs if run and _falls_short(run, name)), None)
        cause = why_not_ready(Rules(run.problem, run.state), name) if run else doubt or TOLERATES_LOSS
        return evolve(answer, recovery=Recovery.NEVER if high < needed else may_recover, cause=cause, run=run)

    def _bounds(self, workload: Workload, unmoved: Answer, *, may_stray: bool) -> Range:
        """Widen the solved bounds for preemption, and for a controller that `may_stray` from the model."""
        low, high = self.solution.possible.ranges.get(workload.name, (unmoved.ready_min, unmoved.ready_max))
        if may_stray or self._victims[workload]:
            low = min(low, unmoved.ready_before - unmoved.lost - self._victims[workload])
        return Range(low, max(high, unmoved.ready_max, workload.wanted) if may_stray else high)

    def drain(self) -> tuple[Drain | None, tuple[Cause, ...]]:
        situation, possible, seen = self._situation, self.solution.possible, self.solution.seen
        if not situation.drain:
            return None, ()
        if self._doubt:
            return Drain.UNKNOWN, (self._doubt,)
        causes = tuple(
            dict.fromkeys(
                cause for run in seen.blocked for cause in why_blocked(Rules(run.problem, run.state))
            )
        )
        if not possible.can_complete:
            return Drain.BLOCKS, causes
        if seen.can_block:
            return Drain.MAY_BLOCK, causes
        doubt = next(self._drain_doubts(), None)
        return (
            (Drain.UNKNOWN, (doubt or _TOO_MANY,)) if doubt or possible.can_block else (Drain.COMPLETES, ())
        )

    def _drain_doubts(self) -> Iterator[Doubt]:
        situation, problem = self._situation, self._translation.problem
        for pod in (pod for node in situation.drain for pod in situation.index.pods_on[node]):
            if pod.has_finalizer and not pod.is_node_bound:
                yield Doubt(
                    f"{pod.namespace}/{pod.name} has a finalizer, and the drain waits for its removal"
                )
        can_block = self.solution.possible.can_block
        if self._preemption and (can_block or len(situation.drain) > 1):  # a victim may move to a later node
            yield self._preemption
        if can_block:
            for budget in problem.budgets:
                if budget.is_uncertain:
                    yield Doubt(f"the number of pods that the budget {budget.name} expects is uncertain")
            for replica in problem.replicas:
                name = problem.workloads[replica.workload].name
                if problem.specs[replica.spec].budgets and (doubt := self._doubt_about(name)):
                    yield Doubt(f"{name}: {doubt.reason}", doubt.remedy)

    def _doubt_about(self, name: str) -> Doubt | None:
        """Return the doubt about a workload, or else about one whose pods or budget its own depend on."""
        doubts = self._translation.doubts
        if name in doubts or name not in self.solution.doubtful:
            return doubts.get(name)
        other = next((other for other in self.solution.doubtful[name] if other in doubts), None)
        if other is None:
            return Doubt("the number of pods that its disruption budget expects is uncertain")
        return Doubt(f"it depends on {other}: {doubts[other].reason}", doubts[other].remedy)

    def _possible_victims(self) -> Counter[Workload | None]:
        """Count the ready pods that stay on their nodes, unless they are preempted."""
        situation, problem = self._situation, self._translation.problem
        # Once one pod has preempted others, any that has the priority for it may have to.
        preempting = [number for number in range(len(problem.replicas)) if problem.spec_of(number).preempts]
        priorities = {situation.movers[number].replacement.priority for number in preempting}
        priority = max(priorities)
        nodes: Mask = 0
        for number in preempting:
            nodes |= problem.spec_of(number).candidates
        lower = [
            pod
            for pod in situation.index.cluster.pods
            if pod.spec.priority < priority and situation.is_ready(pod)
        ]
        preemptions = len(preempting)  # each takes its victims from one node
        if len(priorities | {pod.spec.priority for pod in lower}) > 2:  # a victim may preempt in turn
            nodes, preemptions = situation.index.all_nodes, len(lower)
        elif len(situation.drain) > 1:  # a pod may move once for each node
            preemptions *= len(situation.drain)
        exposed: dict[Workload | None, Counter[str | None]] = defaultdict(Counter)
        for pod in set(lower).difference(situation.movers):
            if contains(nodes, situation.index.node_of(pod)):
                exposed[pod.workload][pod.node] += 1
        return Counter(
            {
                workload: sum(count for _, count in pods.most_common(preemptions))
                for workload, pods in exposed.items()
            }
        )
