"""Find what is unsupported or missing, and could change the outcome for a pod."""

from collections.abc import Iterator

from seatrial.audit.cause import MARK_OUT_OF_SERVICE, Doubt
from seatrial.audit.cluster import Kind, Pod
from seatrial.audit.translation.situation import Situation


def doubts_about(pod: Pod, situation: Situation) -> Iterator[Doubt]:
    """Yield the reasons why a mover may stay pending or unready although the model finds a node for it."""
    spec, index, workload = pod.replacement, situation.index, pod.workload
    assert workload is not None
    if workload.doubt:
        yield workload.doubt
    if workload.kind == Kind.POD and pod.node:
        return
    yield from spec.doubts
    if pod in index.maybe_repelled or any(
        index.pods.select(term.uncertain, term.selector) for term in spec.affinity
    ):
        yield Doubt("a namespaceSelector needs the labels of namespaces", "add namespaces to kubectl get")
    if pod.has_finalizer and workload.kind == Kind.STATEFUL_SET:
        yield Doubt("a finalizer may keep the old pod from being deleted")
    yield from _attachment_doubts(pod, situation)
    admitting = index.matching(spec.node_selectors) & ~situation.untolerated(spec.tolerations)
    if admitting & situation.evicting(spec.tolerations):
        yield Doubt(
            "it may be bound to a tainted node, and evicted again and again", "narrow its tolerations"
        )
    budgets = index.budgets_of.get(pod, ()) if situation.drain else ()
    budget_labels = {wanted.key for budget in budgets for wanted in budget.selector}
    for key in sorted(pod.added_labels):
        if key in budget_labels or key in index.placement_labels:
            yield Doubt(f"its replacement may lack the label {key}, which is not in its template")


def _attachment_doubts(pod: Pod, situation: Situation) -> Iterator[Doubt]:
    spec, index = pod.replacement, situation.index
    for claim, _ in sorted(spec.exclusive_claims):
        if situation.is_cut_off(index.node_of(pod)):
            yield Doubt(
                f"the volume of the claim {claim} may stay attached to the lost node",
                MARK_OUT_OF_SERVICE,
            )
        elif index.claim_users[pod.namespace, claim] > 1:
            yield Doubt(f"several pods use the claim {claim}, which one node at a time can mount")
