"""Say why a pod is not ready, or a drain is blocked, at the end of a run, and what to do about it."""

from collections.abc import Iterator

from seatrial.audit.cause import MARK_OUT_OF_SERVICE, Cause
from seatrial.audit.model import scheduler
from seatrial.audit.model.masks import Mask, contains, nodes_in
from seatrial.audit.model.problem import Obstacle, Phase, Spec
from seatrial.audit.model.rules import Rules
from seatrial.audit.translation import specs
from seatrial.support.text import plural

_FILTERS = {
    specs.DOWN: Cause("down", "add a node"),
    specs.CORDONED_BEFORE: Cause("already cordoned", "uncordon a node, or add one"),
    specs.TAINTED: Cause("tainted", "add a node without taints, or a toleration"),
    specs.SELECTOR: Cause("not selected", "widen its node selector or affinity, or label another node"),
    specs.VOLUME: Cause(
        "out of its volume's reach",
        "use replicated storage or, if the volume is not local to one node, add a node that can reach it",
    ),
    specs.VOLUME_IN_USE: Cause(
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

_OBSTACLES = {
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
    """Explain the most telling of a workload's replicas that are not ready."""
    problem, places = rules.problem, rules.state.places
    replicas = [
        index
        for index, replica in enumerate(problem.replicas)
        if problem.workloads[replica.workload].name == workload
    ]
    for phase in (Phase.PENDING, Phase.GONE, *_PHASES):
        for index in replicas:
            if places[index].phase is not phase:
                continue
            if phase is Phase.PENDING:
                return _why_pending(rules, problem.spec_of(index))
            if phase is Phase.GONE:
                if problem.replicas[index].is_stateful and not problem.spec_of(index).eligible:
                    stranded = _why_pending(rules, problem.spec_of(index))
                    return Cause(
                        f"the old pod is not replaced, and even if it were, {stranded.reason}",
                        stranded.remedy,
                    )
                return _OBSTACLES[problem.replicas[index].obstacle]
            if contains(problem.down, places[index].node) or phase is Phase.MISSING:
                return _PHASES[phase]
    return TOLERATES_LOSS


def _why_pending(rules: Rules, spec: Spec) -> Cause:
    """Count the nodes that each filter rules out, as the scheduler's message does. The last one decides."""
    problem = rules.problem
    remaining = (1 << len(problem.nodes.names)) - 1
    failed: dict[str, Mask] = {}
    static = ((name, ~nodes) for name, nodes in spec.exclusions)
    for name, passing in (*static, *rules.scheduler.filters(spec, rules.state.cordoned)):
        if remaining & ~passing:
            failed[name] = failed.get(name, 0) | remaining & ~passing
        remaining &= passing
    short = " or ".join(
        problem.nodes.resources[resource]
        for resource, amount in spec.requests
        if any(
            rules.scheduler.free(node, resource) < amount
            for node in nodes_in(failed.get(scheduler.RESOURCES, 0))
        )
    )
    counts = ", ".join(
        f"{nodes.bit_count()} {_filter(name).reason.format(short)}" for name, nodes in failed.items()
    )
    last = next(reversed(failed), specs.DOWN)
    if last == scheduler.ANTI_AFFINITY and _is_repelled_by_lost_pod(rules, spec, failed[last]):
        return Cause(
            f"no node fits: {counts}; a terminating pod on a lost node still counts", MARK_OUT_OF_SERVICE
        )
    if last == scheduler.CORDONED and specs.VOLUME in failed:
        last = specs.VOLUME
    return Cause(f"no node fits: {counts}", _filter(last).remedy)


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
    """Explain what keeps the drain at its current node."""
    problem, state = rules.problem, rules.state
    node = problem.drain[state.cordoned - 1]
    name = problem.nodes.names[node]
    if contains(problem.stuck, node):
        yield Cause(f"{name} is down, so its pods never finish terminating", MARK_OUT_OF_SERVICE)
    for index, place in enumerate(state.places):
        if place.listed:
            cause = _why_refused(rules, index)
            workload = problem.workloads[problem.replicas[index].workload].name
            yield Cause(f"{workload} cannot leave {name}: {cause.reason}", cause.remedy)


def _why_refused(rules: Rules, index: int) -> Cause:
    problem, places = rules.problem, rules.state.places
    numbers = problem.spec_of(index).budgets
    if len(numbers) > 1:
        names = " and ".join(problem.budgets[number].name for number in numbers)
        return Cause(f"the eviction API refuses a pod with several budgets, {names}", "keep only one of them")
    budget = problem.budgets[numbers[0]]
    if budget.is_broken:
        return Cause(
            f"the budget {budget.name} covers pods without a number of replicas, such as those of a Job",
            "narrow its selector, or use an integer minAvailable",
        )
    reason = f"the budget {budget.name} needs {plural(budget.desired, 'ready pod')}"
    covered = [other for other in range(len(places)) if numbers[0] in problem.spec_of(other).budgets]
    if places[index].phase is not Phase.READY:
        return Cause(f"{reason}, and has fewer", "set unhealthyPodEvictionPolicy: AlwaysAllow")
    for other in covered:
        if places[other].phase is Phase.PENDING:
            pending = _why_pending(rules, problem.spec_of(other))
            return Cause(f"{reason}, and another is pending ({pending.reason})", pending.remedy)
    return Cause(f"{reason}, and has none to spare", "add a replica, or relax the budget")
