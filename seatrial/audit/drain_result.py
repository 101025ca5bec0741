"""Turn a solution into the result of the drain, allowing for what is not modelled."""

from collections.abc import Iterator

from attrs import evolve

from seatrial.audit.analysis.solve import Solution
from seatrial.audit.answers import Drain
from seatrial.audit.cause import SEARCH_CUT_SHORT, TOO_MANY_ORDERS, Cause, Doubt, first_open, summary_of
from seatrial.audit.cluster import Pod
from seatrial.audit.explanation import why_blocked
from seatrial.audit.interpretation import doubt_about
from seatrial.audit.model.rules import Rules
from seatrial.audit.translation.doubts import stuck_terminating
from seatrial.audit.translation.replicas import Translation
from seatrial.audit.translation.situation import Situation
from seatrial.audit.translation.webhooks import WebhookOutages
from seatrial.support.text import Identifier, as_typed, say


def drain_result(
    situation: Situation, translation: Translation, solution: Solution
) -> tuple[Drain, tuple[Cause, ...]]:
    """Return the result of the drain, and why it does not always complete."""
    endings = (Rules(run.problem, run.state) for run in solution.blocked)
    causes = tuple(dict.fromkeys(cause for rules in endings for cause in why_blocked(rules)))
    if not solution.possible.can_complete:
        return Drain.BLOCKS, causes
    has_one_node = translation.problem.last_stage == 1  # then a doubt about one workload hides no other
    if solution.seen.can_block or (
        has_one_node and any(cause.subject not in solution.doubtful for cause in causes)
    ):
        return Drain.MAY_BLOCK, causes
    doubt: Cause | None = next(_doubts_outside_the_model(situation), None)
    if doubt is None and solution.possible.can_block:
        is_searchable = any(name in solution.searchable for name in solution.blockers)
        undecided = SEARCH_CUT_SHORT if is_searchable else TOO_MANY_ORDERS
        doubt = next(_doubts_about_budgets(situation, translation, solution), undecided)
    return (Drain.UNKNOWN, (doubt,)) if doubt else (Drain.COMPLETES, ())


def endless_pods(situation: Situation) -> Iterator[Pod]:
    """Yield the pods that a drain waits for, and that may never finish terminating."""
    pods = (pod for node in situation.drain for pod in situation.index.pods_on[node])
    return (pod for pod in pods if pod.may_never_end and not pod.is_node_bound)


def unmodelled_eviction(situation: Situation) -> Doubt | None:
    """Return the first unaccepted doubt about a drained node or an eviction by the drain, or None.

    This includes the evictions of pods that may only arrive on a drained node later.
    """
    index = situation.index
    doubts = [doubt for doubt, nodes in index.doubted.items() if nodes & situation.drained]
    for pod in situation.movers:
        if situation.drain and situation.may_be_replaced(pod):
            doubts += index.cluster.unmodelled.evictions.get(pod, ())
    return first_open(doubts, index.cluster.accepted)


def _doubts_outside_the_model(situation: Situation) -> Iterator[Doubt]:
    if doubt := unmodelled_eviction(situation):
        yield doubt
    reason = "{} has a finalizer, and the drain waits for its removal"
    for pod in endless_pods(situation):
        if pod.has_finalizer:
            yield Doubt(
                say(reason, Identifier(pod.full_name)),
                "check that its controller removes it",
                say(reason, "a pod"),
            )
        else:
            yield stuck_terminating(pod)
    for budget in situation.cluster.budgets:
        if any(pod.workload and pod.workload.is_incomplete for pod in budget.pods):
            yield Doubt(
                say(
                    "the budget {} covers pods that are not in the dump, on any node", Identifier(budget.name)
                )
            )
    yield from WebhookOutages(situation).drain_doubts()


def _doubts_about_budgets(
    situation: Situation, translation: Translation, solution: Solution
) -> Iterator[Doubt]:
    problem = translation.problem
    remedy = "see how the operator handles a cordoned node"
    for managed in situation.cluster.budgets:
        if managed.name in situation.complications.relaxed and not situation.is_lifted(managed):
            condition = say("blocks the drain unless {} steps in", as_typed(managed.operator))
            yield Doubt(
                say("the budget {} {}", Identifier(managed.name), condition),
                remedy,
                say("a budget {}", condition),
                name=managed.doubt_name,
            )
    for budget in problem.budgets:
        if budget.is_uncertain:
            yield Doubt(
                say("the number of pods that the budget {} expects is uncertain", Identifier(budget.name))
            )
    for replica in problem.replicas:
        name = problem.workloads[replica.workload].name
        if problem.specs[replica.spec].budgets and (doubt := doubt_about(name, translation, solution)):
            yield evolve(
                doubt,
                reason=say("{}: {}", Identifier(name), doubt.reason),
                summary=summary_of(doubt),
                subject=name,
            )
