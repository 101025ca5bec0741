"""Build the model's `Problem` from a `Situation`, with one replica for each pod that may move."""

from collections import defaultdict
from collections.abc import Collection, Mapping

from attrs import frozen

from seatrial.audit.cause import Doubt, first_open
from seatrial.audit.cluster import Kind, Pod, Refusal, Workload
from seatrial.audit.explanation import BACKOFF
from seatrial.audit.model.problem import JUST_STARTED, Obstacle, Phase, Problem, Replica, Spec, Target
from seatrial.audit.translation.admission import refusals, refused_daemons
from seatrial.audit.translation.doubts import doubts_about, stranded_daemons
from seatrial.audit.translation.situation import Situation
from seatrial.audit.translation.specs import SpecBuilder
from seatrial.model.kubernetes.masks import NOWHERE, contains

UNEXPLAINED = Doubt(
    "the scheduler has refused one of its pods for a reason that is not modelled", "see kubectl describe pod"
)


_NO_OBSTACLE = Refusal(Obstacle.NONE, "")


@frozen
class Translation:
    """A problem, and the doubts that the model cannot express.

    Attributes:
        doubts: For each workload name, the first reason why its new pods may not become ready.
        endangered: For each workload name, a reason why it may lose all of its pods, even those that do not
            move. These are Jobs that may fail, and DaemonSets that may not run on surge nodes.
    """

    problem: Problem
    doubts: Mapping[str, Doubt]
    endangered: Mapping[str, Doubt]


def translate(situation: Situation, unexplained: Collection[Workload | None] = ()) -> Translation:
    """Return the problem of a situation, and the doubts about its workloads.

    The replicas are in the order of `Situation.movers`. `unexplained` holds the workloads of which the real
    scheduler has refused a pod that the model would place. Their pods may stay pending.
    """
    movers = situation.movers
    index = situation.index
    doubts: dict[str, Doubt] = {}
    doubt: Doubt | None
    optional = set[Pod]()
    moving: dict[Workload, dict[Pod, int]] = defaultdict(dict)
    for number, pod in enumerate(movers):
        assert pod.workload is not None
        moving[pod.workload][pod] = number
    refused = refusals(situation)
    failing_jobs = {
        job.name: doubt for job, pods in moving.items() if (doubt := _may_fail(situation, job, pods))
    }
    for workload, pods in moving.items():
        fallback = failing_jobs.get(workload.name, UNEXPLAINED if workload in unexplained else None)
        for pod in pods:
            refusal = refused.get(pod)
            if isinstance(refusal, Doubt):
                doubt = refusal
            else:
                doubt = first_open(doubts_about(pod, situation), index.cluster.accepted) or fallback
            if doubt:
                doubts.setdefault(workload.name, doubt)
                optional.add(pod)

    builder = SpecBuilder(situation)
    specs = builder.build(optional)
    spec_numbers: dict[Spec, int] = {}
    replicas: dict[int, Replica] = {}
    targets: list[Target] = []
    for workload, pods in moving.items():
        staying = [pod for pod in index.pods_of[workload] if pod not in pods]
        for pod, number in pods.items():
            spec = spec_numbers.setdefault(specs[number], len(spec_numbers))
            earlier = _predecessors(pod, (*pods, *staying)) if workload.is_ordered else []
            unmoved = [other for other in earlier if other not in pods]
            obstacle = _obstacle(situation, pod, unmoved, refused.get(pod))
            after = tuple(pods[other] for other in earlier if other in pods)
            replicas[number] = _replica(situation, pod, len(targets), spec, obstacle, after)
        fixed = sum(map(situation.is_ready, staying))
        needed = min(workload.wanted, index.ready[workload])
        if workload.is_per_node:
            needed = fixed + sum(situation.is_ready(pod) and not situation.is_displaced(pod) for pod in pods)
        targets.append(Target(workload.name, needed, fixed))
    problem = Problem(
        index.nodes,
        tuple(spec_numbers),
        tuple(builder.tallies),
        builder.budgets(),
        tuple(replicas[number] for number in range(len(movers))),
        tuple(targets),
        situation.down,
        situation.fenced,
        situation.racing,
        situation.drain,
        situation.stuck,
        situation.batch,
        situation.surge,
        has_preemption=bool(situation.complications.exposed),
    )
    return Translation(
        problem, doubts, failing_jobs | stranded_daemons(situation) | refused_daemons(situation)
    )


def _may_fail(situation: Situation, job: Workload, moving: Collection[Pod]) -> Doubt | None:
    """Return a doubt if a Job may lose more pods than it has retries left, or else None.

    A Job with one pod and no retry gets no doubt, because `_obstacle` models its failure exactly.
    """
    if job.retries is None or _is_on_last_try(job):
        return None
    losses = 0
    for pod in moving:
        losses += situation.is_evicted(pod)
        if situation.may_be_replaced(pod):  # it may land on each node that is drained later
            losses += -(-len(situation.drain) // (situation.batch or 1))
        if pod in situation.complications.exposed:
            losses += sum(other.replacement.priority > pod.spec.priority for other in situation.movers)
    if losses <= job.retries:
        return None
    return Doubt("it may lose more pods than its backoffLimit allows", BACKOFF.remedy)


def _is_on_last_try(job: Workload) -> bool:
    return job.retries == 0 and job.wanted == 1


def _predecessors(pod: Pod, siblings: Collection[Pod]) -> list[Pod]:
    return sorted(
        (other for other in siblings if other.ordinal < pod.ordinal), key=lambda other: -other.ordinal
    )


def _obstacle(
    situation: Situation, pod: Pod, earlier: Collection[Pod], refusal: Refusal | Doubt | None
) -> Refusal:
    """Return what keeps a pod from ever being replaced, or `_NO_OBSTACLE`.

    `earlier` holds the pods that precede it in an ordered StatefulSet and do not move.
    """
    workload = pod.workload
    assert workload is not None
    if workload.kind == Kind.POD:
        return Refusal(Obstacle.NO_CONTROLLER, "")
    if workload.waits_for_old_pod and situation.is_on_cut_off_node(pod):
        return Refusal(Obstacle.TERMINATING, "" if workload.kind == Kind.STATEFUL_SET else workload.kind)
    if _is_on_last_try(workload):
        return Refusal(Obstacle.BACKOFF_LIMIT, "")
    if not all(map(situation.is_ready, earlier)):
        return Refusal(Obstacle.PREDECESSOR, "")
    return refusal if isinstance(refusal, Refusal) else _NO_OBSTACLE


def _replica(  # noqa: PLR0917  # the pod, its two indexes and its two kinds of dependencies
    situation: Situation, pod: Pod, workload: int, spec: int, refusal: Refusal, after: tuple[int, ...]
) -> Replica:
    assert pod.workload is not None
    node = situation.index.node_of(pod)
    phase = pod.phase
    is_stateful = pod.workload.waits_for_old_pod
    if phase in {Phase.TERMINATING, Phase.MISSING}:
        node = NOWHERE
        phase = Phase.GONE if refusal.obstacle else Phase.MISSING if is_stateful else Phase.PENDING
    elif contains(situation.down, node):
        phase = Phase.UNREACHABLE
    exposed = situation.complications.exposed
    frees_less = (
        (exposed or situation.batch) and node != NOWHERE and pod.spec.requests != pod.replacement.requests
    )
    return Replica(
        pod.full_name,
        workload,
        spec,
        phase,
        node,
        is_evictable=situation.is_evicted(pod),
        is_drained=not pod.is_node_bound,
        is_stateful=is_stateful,
        after=() if refusal.obstacle else after,
        obstacle=refusal.obstacle,
        refused_by=refusal.name,
        started=pod.started if pod in exposed and phase is not Phase.UNREACHABLE else JUST_STARTED,
        first_requests=situation.index.requests(pod.spec.requests) if frees_less else None,
    )
