"""Bound the number of preemptions by the pods of the highest priority.

Each preemption takes its victims from one node. A bound on the preemptions therefore limits the number of
nodes that lose pods, which lets `room` assume that most pods stay where they are.

A preemptor fits on its nominated node once the victims have ended, and does not preempt again before then. It
preempts again only if one of these happens:

1. It loses the reserved room. Only a pod of higher priority can take that.
2. It is bound and then replaced, because it is preempted, its node is lost, or a later stage drains its node.
3. A later stage of the drain cordons the nominated node.
4. Something that is not modelled rejects the node.
5. A pod that its affinity, anti-affinity or topology spread counts arrives or leaves.

A bound is given only if the first four are impossible, and all replicas counted in the fifth have the
preemptor's own spec. Each of those replicas leaves once and is bound once, and each such change costs the
preemptor at most one nomination. Their nominations cost it none: a nomination counts only on its own node,
where the later nominee has passed the same filters together with the earlier ones.

For example, three such replicas without placement constraints preempt at most three times in total. If they
have an anti-affinity for each other, each may lose its node when either of the other two is bound, so the
bound is nine.
"""

from collections.abc import Iterable

from seatrial.audit.model.problem import Phase, Problem
from seatrial.model.kubernetes.masks import NOWHERE, mask_of


def max_preemptions(problem: Problem, preemptors: Iterable[int]) -> int | None:
    """Return an upper bound on the preemptions by these replicas in any run, or None if none is known."""
    if problem.batch or problem.last_stage > 1:
        return None
    total = 0
    for index in preemptors:
        replica = problem.replicas[index]
        if replica.phase is Phase.PENDING or not replica.obstacle:
            if _may_be_disturbed(problem, replica.spec):
                return None
            total += 1 + _harmful_changes(problem, replica.spec)
    return total


def _may_be_disturbed(problem: Problem, number: int) -> bool:
    """Return whether anything but the replicas of the spec `number` can make one of them preempt again."""
    spec = problem.specs[number]
    if spec.is_exposed or spec.is_optional or spec.candidates & problem.down:
        return True
    reads = set(spec.reads)
    return any(
        other.priority > spec.priority or not reads.isdisjoint(other.counted_in)
        for index, other in enumerate(problem.specs)
        if index != number
    )


def _harmful_changes(problem: Problem, number: int) -> int:
    """Count the steps by replicas of the spec `number` that can cost one of them its nominated node."""
    spec = problem.specs[number]
    nodes = [replica.node for replica in problem.replicas if replica.spec == number]
    replicas = len(nodes)
    bindings = replicas - 1 if spec.reads else 0
    evictions = replicas - 1 if spec.spreads else 0
    # Its own old pod attracts it too, which matters unless a partner stays in the same domain.
    vacated = mask_of(node for node in nodes if node != NOWHERE)
    may_lose_partner = any(vacated & ~problem.tallies[tally].occupied for tally in spec.needs)
    terminations = replicas if may_lose_partner else 0
    return bindings + evictions + terminations
