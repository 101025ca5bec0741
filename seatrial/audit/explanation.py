"""Say why a pod is not ready, or a drain is blocked, at the end of a run, and what to do about it."""

from collections.abc import Iterator

from attrs import evolve

from seatrial.audit.cause import MARK_OUT_OF_SERVICE, Cause, summary_of
from seatrial.audit.listing import counted
from seatrial.audit.model import scheduler
from seatrial.audit.model.problem import ATTACHMENTS_PREFIX, Obstacle, Phase, Replica, Spec
from seatrial.audit.model.rules import Rules
from seatrial.model.kubernetes.masks import Mask, contains, nodes_in
from seatrial.support.text import Identifier, joined, say

NO_NODE_FITS = "no node fits"

_FILTERS = {
    scheduler.ABSENT: Cause("absent", "select nodes by a label that their replacements have too"),
    scheduler.DOWN: Cause("down", "add a node"),
    scheduler.CORDONED_BEFORE: Cause("already cordoned", "uncordon a node, or add one"),
    scheduler.TAINTED: Cause("tainted", "add a node without taints, or a toleration"),
    scheduler.SELECTOR: Cause("not selected", "widen its node selector or affinity, or label another node"),
    scheduler.FEATURES: Cause(
        "without a feature that it needs", "upgrade the kubelet of another node, or enable the feature there"
    ),
    scheduler.VOLUME: Cause(
        "out of its volume's reach",
        "use replicated storage or, if the volume is not local to one node, add a node that can reach it",
    ),
    scheduler.VOLUME_IN_USE: Cause(
        "barred while the old pod holds its ReadWriteOncePod volume", MARK_OUT_OF_SERVICE
    ),
    scheduler.CORDONED: Cause("cordoned", "add a node that it can use before the drain"),
    scheduler.AFFINITY: Cause(
        "ruled out by pod affinity", "make the affinity preferred, or widen its topologyKey"
    ),
    scheduler.ANTI_AFFINITY: Cause(
        "ruled out by pod anti-affinity", "make the anti-affinity preferred, or add a spare node or zone"
    ),
    scheduler.SPREAD: Cause(
        "ruled out by topology spread",
        "use ScheduleAnyway, or nodeTaintsPolicy: Honor with minDomains below the number of domains",
    ),
    scheduler.RESOURCES: Cause("short of {}", "add capacity, lower its requests, or raise its priority"),
}

BACKOFF = Cause(
    "the Job has no retry left, so the loss of its pod fails it",
    "raise backoffLimit, or add a podFailurePolicy that ignores DisruptionTarget",
)

REFUSALS = {
    Obstacle.QUOTA: Cause(
        "the quota {} refuses the new pod",
        "raise the quota, so that it has room for new pods while old ones terminate",
        "a quota refuses the new pod",
    ),
    Obstacle.POD_SECURITY: Cause(
        "its namespace enforces the Pod Security level {}, which refuses the new pod",
        "correct its securityContext, or the label of the namespace",
        "Pod Security refuses the new pod",
    ),
    Obstacle.LIMIT_RANGE: Cause(
        "the LimitRange {} refuses the new pod",
        "set requests and limits that the LimitRange allows",
        "a LimitRange refuses the new pod",
    ),
    Obstacle.PRIORITY_CLASS: Cause(
        "the PriorityClass {}, so the new pod is refused",
        "create the PriorityClass, or correct the template",
        "a missing or changed PriorityClass refuses the new pod",
    ),
    Obstacle.WEBHOOK: Cause(
        "the webhook {} has no ready pod, and refuses all new pods, even its own",
        "run the webhook's pods on several nodes with a disruption budget, in a namespace that it exempts",
    ),
    Obstacle.TERMINATING: Cause(
        "a {} waits for the old pod to end, which a lost node cannot confirm", MARK_OUT_OF_SERVICE
    ),
}
"""The cause for each obstacle that involves a name. Each reason has a placeholder for that name."""

_OBSTACLES = {
    Obstacle.BACKOFF_LIMIT: BACKOFF,
    Obstacle.NO_CONTROLLER: Cause(
        "no controller replaces a bare pod", "run it with a Deployment or StatefulSet"
    ),
    Obstacle.TERMINATING: Cause(
        "a StatefulSet waits for the old pod to end, which a lost node cannot confirm", MARK_OUT_OF_SERVICE
    ),
    Obstacle.PREDECESSOR: Cause(
        "a StatefulSet creates a pod only when all earlier ones are ready",
        "repair the earlier pod, or use podManagementPolicy: Parallel",
    ),
}

_PHASES = {
    Phase.UNREACHABLE: Cause(
        "Kubernetes stops evicting when most of a small zone, or every node, is unreachable",
        MARK_OUT_OF_SERVICE,
    ),
    Phase.MISSING: _OBSTACLES[Obstacle.PREDECESSOR],
    Phase.STUCK: Cause(
        "it tolerates the taints of a lost node, and is bound to one", "narrow its tolerations"
    ),
}

TOLERATES_LOSS = Cause(
    "it tolerates an unreachable node for ever, so it is not evicted", "set tolerationSeconds"
)


def why_not_ready(rules: Rules, workload: str) -> Cause:
    """Return the reason why a workload lacks ready pods in the current state of `rules`.

    Only one replica is explained. Pending replicas are preferred, and then those that are never replaced.
    Within a phase, preempted replicas come first.
    """
    problem = rules.problem
    places = rules.state.places
    replicas = [
        index
        for index, replica in enumerate(problem.replicas)
        if problem.workloads[replica.workload].name == workload
    ]
    replicas.sort(key=lambda index: not _was_preempted(rules, index))
    for phase in (Phase.PENDING, Phase.GONE, *_PHASES):
        for index in replicas:
            if places[index].phase is not phase:
                continue
            if cause := _why_in_phase(rules, index):
                if not _was_preempted(rules, index):
                    return cause
                remedy = "add capacity, or raise its priority"
                return Cause(
                    say("it is preempted, and {}", cause.reason),
                    remedy,
                    say("{} once pods of higher priority have preempted it", NO_NODE_FITS),
                )
    return TOLERATES_LOSS


def _was_preempted(rules: Rules, index: int) -> bool:
    problem = rules.problem
    replica = problem.replicas[index]
    was_evicted = rules.state.places[index].generation > 0
    is_displaced = contains(problem.down, replica.node) or problem.has_drained(replica, rules.stage)
    return problem.has_preemption and was_evicted and not is_displaced


def _why_in_phase(rules: Rules, index: int) -> Cause | None:
    problem = rules.problem
    place = rules.state.places[index]
    replica = problem.replicas[index]
    spec = problem.spec_of(index)
    if place.phase is Phase.PENDING:
        return _why_pending(rules, spec)
    if place.phase is Phase.GONE:
        return _cause_of_loss(rules, replica)
    if contains(problem.down, place.node) or place.phase is Phase.MISSING:
        return _PHASES[place.phase]
    if spec.attached_claim:
        reason = "the volume of {} stays attached to the lost node, so the new pod cannot start"
        return Cause(
            say(reason, say("the claim {}", Identifier(spec.attached_claim))),
            MARK_OUT_OF_SERVICE,
            say(reason, "a PVC"),
        )
    return None


def _cause_of_loss(rules: Rules, replica: Replica) -> Cause:
    spec = rules.problem.specs[replica.spec]
    if replica.is_stateful and not spec.eligible:
        stranded = _why_pending(rules, spec)
        return evolve(
            stranded, reason=say("the old pod is not replaced, and even if it were, {}", stranded.reason)
        )
    if replica.obstacle in _OBSTACLES and not replica.refused_by:
        return _OBSTACLES[replica.obstacle]
    refusal = REFUSALS.get(replica.obstacle, BACKOFF)
    return evolve(refusal, reason=say(refusal.reason, Identifier(replica.refused_by)))


def _why_pending(rules: Rules, spec: Spec) -> Cause:
    """Return why no node fits a pod, with the number of nodes that each filter rules out.

    The counts resemble the scheduler's own message. The last filter to rule out a node usually determines the
    summary and the remedy.
    """
    problem = rules.problem
    remaining = ((1 << len(problem.nodes.names)) - 1) & ~rules.stage.absent
    failed: dict[str, Mask] = {}
    static = ((name, ~nodes) for name, nodes in spec.exclusions)
    for name, passing in (*static, *rules.scheduler.filters(spec, rules.state.stage)):
        if remaining & ~passing:
            failed[name] = failed.get(name, 0) | remaining & ~passing
        remaining &= passing
    if scheduler.CORDONED in failed:
        # Both kinds of cordon share one count, because a replay checks the numbers in a stored message.
        failed[scheduler.CORDONED] |= failed.pop(scheduler.CORDONED_BEFORE, 0)
    lacking = (
        Identifier(problem.nodes.resources[resource])
        for resource, amount in spec.requests
        if any(
            rules.scheduler.free(node, resource) < amount
            for node in nodes_in(failed.get(scheduler.RESOURCES, 0))
        )
    )
    short = joined(" or ", lacking)
    reasons = ((nodes.bit_count(), say(_filter(name).reason, short)) for name, nodes in failed.items())
    counts = joined(", ", (say("{count} {state}", count=count, state=state) for count, state in reasons))
    last = next(reversed(failed), scheduler.DOWN)
    if last == scheduler.ANTI_AFFINITY and _is_repelled_by_lost_pod(rules, spec, failed[last]):
        summary = say("{}: anti-affinity still counts the terminating pod on a lost node", NO_NODE_FITS)
        return Cause(
            say("{}: {}; a terminating pod on a lost node still counts", NO_NODE_FITS, counts),
            MARK_OUT_OF_SERVICE,
            summary,
        )
    if last == scheduler.CORDONED and scheduler.VOLUME in failed:
        last = scheduler.VOLUME
    phrase = "out of the volume's reach" if last == scheduler.VOLUME else say(_filter(last).reason, short)
    summary = say("{}: the otherwise suitable nodes are {}", NO_NODE_FITS, phrase)
    lacks_attachments = last == scheduler.RESOURCES and ATTACHMENTS_PREFIX in short
    remedy = "add a node, or use fewer volumes" if lacks_attachments else _filter(last).remedy
    return Cause(say("{}: {}", NO_NODE_FITS, counts), remedy, summary)


def _filter(name: str) -> Cause:
    return _FILTERS.get(name, Cause("ruled out"))  # a trace may come from a later release


def _is_repelled_by_lost_pod(rules: Rules, spec: Spec, nodes: Mask) -> bool:
    problem = rules.problem
    return any(
        nodes & tally.topology.members.get(tally.topology.domains[node], 0)
        for tally in (problem.tallies[number] for number in spec.avoids)
        for node, _ in tally.fixed
        if contains(problem.down, node)
    )


def why_blocked(rules: Rules) -> Iterator[Cause]:
    """Yield a cause for each down node and each pod that blocks the drain in the current state of `rules`."""
    problem = rules.problem
    names = rules.problem.nodes.names
    for node in nodes_in(problem.stuck & rules.stage.draining):
        reason = "{} is down, so its pods never finish terminating"
        yield Cause(say(reason, Identifier(names[node])), MARK_OUT_OF_SERVICE, say(reason, "a drained node"))
    for index, place in enumerate(rules.state.places):
        if place.listed:
            cause = _why_refused(rules, index)
            workload = problem.workloads[problem.replicas[index].workload].name
            yield evolve(
                cause,
                reason=say(
                    "{} cannot leave {}: {}",
                    Identifier(workload),
                    Identifier(names[place.node]),
                    cause.reason,
                ),
                subject=workload,
            )


def _why_refused(rules: Rules, index: int) -> Cause:
    problem = rules.problem
    places = rules.state.places
    numbers = problem.spec_of(index).budgets
    if len(numbers) > 1:
        names = joined(" and ", (Identifier(problem.budgets[number].name) for number in numbers))
        return Cause(
            say("the eviction API refuses a pod with several budgets, {}", names),
            "keep only one of them",
            "a pod has several budgets",
        )
    budget = problem.budgets[numbers[0]]
    if budget.is_broken:
        return Cause(
            say(
                "the budget {} covers pods without a number of replicas, such as those of a Job",
                Identifier(budget.name),
            ),
            "narrow its selector, or use an integer minAvailable; kubectl describe pdb gives the error",
            "Kubernetes cannot compute a budget, for example because it covers the pods of a Job",
        )
    reason = say("the budget {} needs {}", Identifier(budget.name), counted(budget.desired, "{} ready pod"))
    covered = [other for other in range(len(places)) if numbers[0] in problem.spec_of(other).budgets]
    if places[index].phase is not Phase.READY:
        return Cause(
            say("{}, and has fewer", reason),
            "set unhealthyPodEvictionPolicy: AlwaysAllow",
            "a budget keeps a pod that is not ready",
        )
    for other in covered:
        phase = places[other].phase
        if phase is Phase.PENDING:
            cause = _why_pending(rules, problem.spec_of(other))
            state = "another is pending"
        elif phase is Phase.GONE and problem.replicas[other].refused_by:
            cause = _cause_of_loss(rules, problem.replicas[other])
            state = "another is not replaced"
        else:
            continue
        summary = say("a budget waits for a pod, but {}", summary_of(cause))
        return Cause(say("{}, and {} ({})", reason, state, cause.reason), cause.remedy, summary)
    return Cause(
        say("{}, and has none to spare", reason),
        "add a replica, or relax the budget",
        "a budget has no pod to spare",
    )
