"""Bound how often the pods of the highest priority preempt.

A preemptor fits on its nominated node once the victims have ended, and does not preempt before then. It
preempts again only if one of these happens:

1. It loses the reserved room. Only a pod of higher priority can take that.
2. It is bound and then replaced: as a victim, on a lost node, or by a later stage of a drain.
3. The node is cordoned, also by a later stage.
4. Something that is not modelled rejects the node.
5. A pod that its placement rules count comes or goes.

There is a bound only if the first four are impossible, and all counted replicas have the preemptor's spec.
Each of those leaves once and is bound once, and each such change costs it one nomination at most. Their
nominations cost it none: these count only on the same node, where the later nominee has passed the same
filters together with the earlier ones.
"""

from collections.abc import Iterable

from seatrial.audit.model.masks import mask_of
from seatrial.audit.model.problem import NOWHERE, Phase, Problem


def max_preemptions(problem: Problem, preemptors: Iterable[int]) -> int | None:
    """Return the most preemptions by some replicas in any run, or None if no bound is known."""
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
    """Return whether anything but its own replicas can make the pod of a spec preempt again."""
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
    """Count the steps of a spec's replicas that can make its rules reject a node for one of them."""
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
