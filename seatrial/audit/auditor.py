"""Analyse one failure: check the control plane, then translate the failure into a problem and solve it."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence

from attrs import evolve

from seatrial.audit.acceptance import with_option
from seatrial.audit.analysis.solve import Analysis, Effort, Solution
from seatrial.audit.answers import BLOCKING_DRAINS, Answer, Case, Drain, Impact, Method, Recovery
from seatrial.audit.cause import Cause, Doubt
from seatrial.audit.cluster import PER_NODE_KINDS, Cluster, Kind, Workload
from seatrial.audit.control_plane import ControlPlane
from seatrial.audit.drain_result import drain_result, endless_pods, unmodelled_eviction
from seatrial.audit.failure import Failure, with_surge_nodes
from seatrial.audit.interpretation import Interpretation
from seatrial.audit.model.problem import Phase
from seatrial.audit.model.rules import Rules
from seatrial.audit.translation.index import ClusterIndex
from seatrial.audit.translation.replicas import Translation, translate
from seatrial.audit.translation.situation import Complications, Situation
from seatrial.audit.translation.webhooks import WebhookOutages, may_lose_all_backends
from seatrial.audit.victims import keeps_partners, with_victims
from seatrial.checker.search.verdict import Verdict
from seatrial.model.kubernetes.masks import contains, mask_of, nodes_in

_STATES_PER_VICTIM, _MIN_VICTIMS = 30, 200
"""These set how many possible victims of preemption are identified one by one.

The limit is one victim for every `_STATES_PER_VICTIM` states of the search, but at least `_MIN_VICTIMS`.
"""

_FROZEN = Cause("no pod is replaced without a working control plane")
_LAST_DAEMON = Cause(
    "a DaemonSet loses all of its ready pods with their nodes", "let it run on more nodes, in several zones"
)
_DAMAGED = Doubt(
    "the dump was cut short, collected with errors or read only in part, so it may lack whole lists",
    "see the notes, or dump the cluster again",
)
_UNDUMPED = Doubt("the node has pods, but is not in the dump", "dump all nodes")


class Auditor:
    """Analyses the failures of one cluster. Call `case` for each failure.

    A case is violated if its impact is `fail_on` or worse. The `ignored` workloads do not count in the
    verdict.
    """

    def __init__(
        self, cluster: Cluster, control_plane: ControlPlane, ignored: Collection[Workload], fail_on: Impact
    ) -> None:
        self._index = ClusterIndex(cluster)
        self._control_plane = control_plane
        self._fail_on = fail_on
        self._unaffected = {}
        for workload in cluster.workloads:
            ready = self._index.ready[workload]
            self._unaffected[workload.name] = Answer(
                workload.name,
                workload.kind,
                workload.wanted,
                ready,
                0,
                ready,
                ready,
                Recovery.UNAFFECTED,
                is_ignored=workload in ignored,
            )
        # Where the real scheduler has refused a pod that the model would place, the model lacks some rule.
        before = Situation(self._index, Failure(""), Complications())
        rules = Rules(translate(before).problem)
        self._unexplained = {
            pod.workload
            for number, pod in enumerate(before.movers)
            if pod.is_unschedulable and rules.feasible(number)
        }

    def case(self, failure: Failure, max_states: int) -> Case:
        """Return what a failure does to the control plane, the drain and each workload.

        `max_states` limits each search that the analysis makes.
        """
        writes = self._control_plane.writes(failure.lost, is_zone=failure.has_zone)
        outage = self._control_plane.outage(failure.lost, is_zone=failure.has_zone)
        cluster = self._index.cluster
        index = (
            ClusterIndex(with_surge_nodes(cluster, set(failure.drained)))
            if failure.has_surge
            else self._index
        )
        situation = Situation(index, failure, Complications())
        run = None
        causes: tuple[Cause, ...] = ()
        if outage is None or isinstance(outage, Doubt):
            situation, translation, solution = self._solve(situation, failure, max_states)
            doubt = next(iter(cluster.gaps), outage)
            result = Interpretation(situation, translation, solution, doubt)
            answers = [
                result.answer(*pair) for pair in self._answers_without_moves(situation, result.workloads())
            ]
            drain = None
            if failure.drained:
                drain, causes = (
                    (Drain.UNKNOWN, (doubt,)) if doubt else drain_result(situation, translation, solution)
                )
            run = next(iter(solution.blocked), None) if drain in BLOCKING_DRAINS else None
        else:
            answers = [
                _without_controllers(situation, answer)
                for _, answer in self._answers_without_moves(situation, ())
            ]
            drain = (Drain.BLOCKS if writes is False else Drain.UNKNOWN) if failure.drained else None
        if not cluster.strays.keys().isdisjoint(failure.lost):
            causes = (_UNDUMPED,)
        elif cluster.is_damaged and not (outage or causes):
            causes = (_DAMAGED,)
        causes = tuple(map(with_option, causes))
        answers = [
            evolve(answer, cause=with_option(answer.cause)) if answer.cause and answer.is_unknown else answer
            for answer in answers
        ]
        changed = (
            answer for answer in map(_with_last_daemon, answers) if answer != self._unaffected[answer.name]
        )
        affected = tuple(sorted(changed, key=_severity))
        is_down = (outage and not isinstance(outage, Doubt)) or drain in BLOCKING_DRAINS
        is_open = outage or cluster.gaps or drain is Drain.UNKNOWN or causes
        impact, verdict = self._judge(
            Impact.DOWN if is_down else Impact.UNKNOWN if is_open else Impact.NONE, affected
        )
        return Case(failure, writes, outage, drain, causes, affected, verdict, self._unaffected, run, impact)

    def _solve(
        self, situation: Situation, failure: Failure, max_states: int
    ) -> tuple[Situation, Translation, Solution]:
        """Solve a failure, and repeat with the side effects that were found until no new one appears.

        The side effects, or `Complications`, are pods that may be preempted, budgets that an operator may
        relax, and webhooks that may stay down. Each changes the problem, and so may reveal further ones.
        """
        effort = Effort(max_states, seeks_outages=self._fail_on is Impact.DOWN)
        while True:
            translation = translate(situation, self._unexplained)
            problem = translation.problem
            analysis = Analysis(
                problem, is_coarse=situation.complications.is_coarse, keeps_partners=keeps_partners(situation)
            )
            complications = with_victims(
                situation, analysis, max(max_states // _STATES_PER_VICTIM, _MIN_VICTIMS)
            )
            if complications == situation.complications:
                # These are the nodes at which something outside the model may stop the drain.
                held = mask_of(situation.index.node_of(pod) for pod in endless_pods(situation))
                if any(WebhookOutages(situation).drain_doubts()) or unmodelled_eviction(situation):
                    held |= situation.drained
                may_stop = [number for number, stage in enumerate(problem.schedule) if stage.draining & held]
                solution = analysis.solve(effort, may_stop)
                complications = _revealed_by(solution, situation)
                if complications == situation.complications:
                    return situation, translation, solution
            situation = Situation(situation.index, failure, complications)

    def _judge(self, of_cluster: Impact, answers: Sequence[Answer]) -> tuple[Impact, Verdict]:
        """Return the worst impact of a case, and its verdict.

        `of_cluster` is the impact on the control plane and the drain.
        """
        impact = min((of_cluster, *(answer.impact for answer in answers)), key=list(Impact).index)
        if impact in {Impact.DOWN, self._fail_on}:
            return impact, Verdict.VIOLATED
        if self._fail_on is Impact.DOWN:
            # Only an outage fails, so a workload leaves the verdict open only if it may have no ready pod.
            doubted = (answer for answer in answers if answer.impact is not Impact.NONE)
            is_open = of_cluster is Impact.UNKNOWN or any(answer.ready_min == 0 for answer in doubted)
        else:
            is_open = impact is Impact.UNKNOWN
        return impact, Verdict.UNDETERMINED if is_open else Verdict.HOLDS

    def _answers_without_moves(
        self, situation: Situation, more: Iterable[Workload | None]
    ) -> Iterator[tuple[Workload, Answer]]:
        """Yield ``(workload, answer)`` with the answer that each workload would have if no pod moved.

        This covers the workloads that have ready pods to lose or evict on the failed nodes, and those in
        `more`.
        """
        displaced = Counter[Workload | None]()
        lost = Counter[Workload | None]()
        for node in nodes_in(situation.lost | situation.drained):
            is_lost = contains(situation.lost, node)
            for pod in self._index.pods_on[node]:
                if pod.phase is Phase.READY and (is_lost or not pod.is_node_bound):
                    displaced[pod.workload] += 1
                    lost[pod.workload] += is_lost
        for workload in filter(None, {*displaced, *more}):
            before = self._unaffected[workload.name]
            ready = before.ready_before - lost[workload]
            yield workload, evolve(before, lost=displaced[workload], ready_min=ready, ready_max=ready)


def _revealed_by(solution: Solution, situation: Situation) -> Complications:
    """Return the complications of a situation, extended by those that its solution reveals.

    These are the budgets managed by an operator that may block the drain, and the webhooks whose pods may not
    recover.
    """
    known = situation.complications
    ranges = solution.possible.ranges
    relaxed = {
        budget.name
        for budget in situation.cluster.budgets
        if budget.operator
        and any(pod.workload and pod.workload.name in solution.blockers for pod in budget.pods)
    }
    failing = {
        webhook
        for webhook in situation.cluster.admission.webhooks
        if may_lose_all_backends(situation, webhook)
        and not any(
            workload
            and not workload.doubt
            and workload.name in ranges
            and ranges[workload.name].low
            > len(set(situation.index.pods_of[workload]).difference(webhook.backends))
            for workload in {pod.workload for pod in webhook.backends}
        )
    }
    return evolve(known, relaxed=known.relaxed | relaxed, failing=known.failing | failing)


def _with_last_daemon(answer: Answer) -> Answer:
    """Return the answer, changed to an outage if it is for a DaemonSet that loses all of its ready pods.

    A DaemonSet otherwise counts as unaffected, because it needs no pod for a lost node.
    """
    if answer.kind == Kind.DAEMON_SET and answer.lost and not answer.ready_max:
        return evolve(answer, recovery=Recovery.NEVER, cause=_LAST_DAEMON, is_outage=True)
    return answer


def _severity(answer: Answer) -> tuple[object, ...]:
    return (
        answer.is_ignored,
        not answer.is_outage,
        list(Recovery).index(answer.recovery),
        not answer.lost,
        answer.ready_min > 0,
        answer.name,
    )


def _without_controllers(situation: Situation, unmoved: Answer) -> Answer:
    """Return the answer for a workload when the control plane has stopped, so that no pod is replaced.

    The lower bound assumes that a drain still evicts the workload's pods.
    """
    if unmoved.kind in PER_NODE_KINDS:
        return unmoved
    method = Method.BOUNDED if situation.drain else Method.EXHAUSTED
    answer = evolve(unmoved, ready_min=unmoved.ready_before - unmoved.lost, method=method)
    if answer.ready_min >= answer.needed:
        return evolve(answer, recovery=Recovery.ALWAYS)
    return evolve(
        answer,
        recovery=Recovery.NEVER if answer.ready_max < answer.needed else Recovery.UNKNOWN,
        cause=_FROZEN,
        is_outage=answer.ready_max == 0,
    )
