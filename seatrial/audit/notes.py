"""The assumptions and gaps that the reader of a report must know."""

from collections.abc import Iterator, Sequence

from seatrial.audit.answers import Case, Impact, Recovery
from seatrial.audit.cause import MARK_OUT_OF_SERVICE, PARTIAL_DUMP, Cause
from seatrial.audit.cluster import Cluster, Kind
from seatrial.audit.control_plane import ControlPlane
from seatrial.audit.explanation import NO_NODE_FITS
from seatrial.audit.failure import only_zone
from seatrial.audit.listing import all_of, some_of
from seatrial.audit.model.problem import Phase
from seatrial.manifests.labels import UNREACHABLE, Taint, tolerated_seconds
from seatrial.support.text import Identifier, say


def notes_on(
    cluster: Cluster, plane: ControlPlane, cases: Sequence[Case], *, is_default: bool
) -> Iterator[str]:
    yield from _hints(cluster, cases)
    yield from _on_named_unknowns(cluster, cases)
    yield from _on_eviction(cluster, cases)
    if is_default and len(cluster.nodes) == 1:
        yield "Losing the only node loses everything, and is not counted. A rolling drain is tried instead."
    elif is_default and (zone := only_zone(cluster)):
        yield say("Losing the only zone, {}, loses every node, and is not counted.", Identifier(zone))
    if cases[0].failure.batch:
        yield from _on_rolling(cluster, plane, cases[0])
    yield "Scheduler scoring is not modelled: a pod may go to any node that fits."
    for gap in cluster.gaps[:1]:
        yield say("The dump is incomplete: {}; {}.", gap.reason, gap.remedy)
    yield from _on_present_state(cluster)
    if ignored := [answer.name for answer in cases[0].workloads.values() if answer.is_ignored]:
        yield say("Left out of the verdict: {}.", some_of(ignored))
    if not cluster.budgets and any(case.drain for case in cases):
        yield "The dump has no disruption budgets. If the cluster has some, add kubectl get pdb -A -o json."
    yield from cluster.remarks


def assumptions_of_verdict(cluster: Cluster, plane: ControlPlane, cases: Sequence[Case]) -> Iterator[str]:
    """Yield the assumptions on which the verdict rests, and which the dump cannot confirm."""
    if not plane.servers:
        yield say(
            "the control plane (managed) keeps working"
            if plane.service
            else "the control plane (not found) keeps working"
        )
    if not cluster.budgets and any(case.drain for case in cases):
        yield "there are no disruption budgets"
    if _fatal_batch(plane, cases[0]):
        yield "the drained nodes are not restarted, which would stop writes"
    yield from cluster.assumptions
    if accepted := cluster.accepted - {PARTIAL_DUMP}:  # that one has an assumption of its own
        yield say("the accepted unknowns do no harm ({})", all_of(sorted(accepted)))


def _on_named_unknowns(cluster: Cluster, cases: Sequence[Case]) -> Iterator[str]:
    """Yield a note with all names for ``--accept`` among the unknown workloads, if there are several.

    An answer shows only its first doubt, so the user would otherwise discover the names one at a time.
    """
    unknown = {answer.name for case in cases for answer in case.affected if answer.is_unknown}
    names = {
        doubt.name
        for pod in cluster.pods
        if pod.workload and pod.workload.name in unknown
        for doubt in (
            *pod.workload.all_doubts,
            *pod.replacement.doubts,
            *cluster.unmodelled.pods.get(pod, ()),
        )
        if doubt.name and doubt.name not in cluster.accepted
    }
    if len(names) > 1:
        yield say(
            "The workloads with unknown answers have these names for --accept: {}.", all_of(sorted(names))
        )


def _on_eviction(cluster: Cluster, cases: Sequence[Case]) -> Iterator[str]:
    recovering = {
        (node, answer.name)
        for case in cases
        if not case.failure.is_fenced
        for answer in case.affected
        if answer.recovery in {Recovery.ALWAYS, Recovery.SOMETIMES}
        for node in case.failure.lost
    }
    delays = {
        seconds: pod.workload.name
        for pod in cluster.pods
        if pod.workload and (pod.node, pod.workload.name) in recovering
        if (seconds := tolerated_seconds(pod.spec.tolerations, Taint(UNREACHABLE, "NoExecute"))) is not None
    }
    if delays:
        longest = max(delays)
        span = say("{} s", f"{longest:,}")
        if len(delays) > 1:
            span = say("{} to {} s ({})", f"{min(delays):,}", f"{longest:,}", Identifier(delays[longest]))
        yield say(
            "A lost node is noticed in about 50 s. Recovery starts after an eviction delay of {}, which the "
            "pods' tolerations set.",
            span,
        )


def _hints(cluster: Cluster, cases: Sequence[Case]) -> Iterator[str]:
    """Yield notes on the answers that an autoscaler or a cloud controller might change."""
    causes: list[tuple[str, Cause]] = [
        (cause.subject, cause) for case in cases for cause in case.drain_causes
    ]
    causes += (
        (answer.name, answer.cause)
        for case in cases
        for answer in case.affected
        if answer.cause and answer.impact is not Impact.NONE
    )
    platform = cluster.platform
    pending = list({name: None for name, cause in causes if name and NO_NODE_FITS in cause.summary})
    may_help = say("A new node may help {}.", some_of(pending))
    if pending and platform.autoscaler:
        yield say(
            "The nodes are autoscaled by {}, which is not modelled. {}",
            platform.autoscaler,
            may_help,
        )
    elif pending and platform.service:
        yield say(
            "The dump does not tell if {} autoscales or repairs these nodes. {}",
            Identifier(platform.service),
            may_help,
        )
    held = list({name: None for name, cause in causes if name and cause.remedy == MARK_OUT_OF_SERVICE})
    if held and platform.is_cloud:
        yield (
            say(
                "If a lost node's machine is deleted, the cloud controller deletes the Node and its pods. "
                "That may let {} recover; --out-of-service shows the result.",
                some_of(held),
            )
        )


def _on_rolling(cluster: Cluster, plane: ControlPlane, case: Case) -> Iterator[str]:
    if interrupted := [
        answer.name
        for answer in case.affected
        if answer.recovery is Recovery.ALWAYS and answer.ready_before == 1
    ]:
        yield say("Interrupted while their only ready pod moves: {}.", some_of(interrupted))
    guarded = {pod.workload.name for budget in cluster.budgets for pod in budget.pods if pod.workload}
    moved = (
        answer
        for answer in case.affected
        if answer.recovery is Recovery.ALWAYS and answer.lost == answer.ready_before > 1
    )
    if unguarded := [answer.name for answer in moved if answer.name not in guarded]:
        yield say("No budget keeps a pod ready while the others move: {}.", some_of(unguarded))
    failure = case.failure
    if fatal := _fatal_batch(plane, case):
        yield say("No node is restarted. Writes would stop while {} restarted.", some_of(fatal))
    failed = {*failure.drained, *failure.lost}
    if others := [node.name for node in cluster.nodes if node.name not in failed]:
        yield say("Not drained: {}.", some_of(others))


def _fatal_batch(plane: ControlPlane, case: Case) -> Sequence[str]:
    """Return the first batch of a rolling drain whose restart would stop writes, if there is one."""
    failure = case.failure
    if not (failure.batch and case.writes):
        return ()
    starts = range(0, len(failure.drained), failure.batch)
    batches = (failure.drained[start : start + failure.batch] for start in starts)
    return next((nodes for nodes in batches if plane.writes({*failure.lost, *nodes}) is False), ())


def _on_present_state(cluster: Cluster) -> Iterator[str]:
    if down := [node.name for node in cluster.nodes if not node.is_ready]:
        yield say("Already down: {}.", some_of(down))
    degraded = dict.fromkeys(
        pod.workload.name
        for pod in cluster.pods
        if pod.workload
        and (
            pod.phase not in {Phase.READY, Phase.TERMINATING}
            or (pod.is_overdue and pod.workload.waits_for_old_pod)
        )
        and pod.workload.kind != Kind.DAEMON_SET
    )
    if degraded:
        yield say("Already short of ready pods, and judged against that level: {}.", some_of(list(degraded)))
    if overdue := [pod.full_name for pod in cluster.pods if pod.is_overdue]:
        yield say("Still terminating after their grace period: {}.", some_of(overdue))
    if ending := [
        pod.full_name
        for pod in cluster.pods
        if pod.phase is Phase.TERMINATING and not pod.takes_room and not pod.may_never_end
    ]:
        yield say("Terminating, and assumed to end: {}.", some_of(ending))
