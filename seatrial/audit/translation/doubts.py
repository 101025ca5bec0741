"""Find what is unsupported or missing, and could change the outcome for a pod."""

from collections.abc import Iterator

from seatrial.audit.cause import MARK_OUT_OF_SERVICE, Doubt, claim_doubt, first_open
from seatrial.audit.cluster import Kind, Pod
from seatrial.audit.translation.situation import Situation
from seatrial.manifests.labels import NODE_NAME, matches, tolerates
from seatrial.model.kubernetes.masks import contains, mask_of
from seatrial.support.text import Identifier, say


def doubts_about(pod: Pod, situation: Situation) -> Iterator[Doubt]:
    """Yield the reasons why a moving pod may stay pending or unready although the model finds it a node."""
    spec = pod.replacement
    index = situation.index
    workload = pod.workload
    assert workload is not None
    if workload.doubt:
        yield workload.doubt
    if workload.kind == Kind.POD and pod.node:
        return
    unmodelled = index.cluster.unmodelled
    has_one_node = len(index.cluster.nodes) == 1  # a surge node counts as another
    refuted = unmodelled.elsewhere.get(pod, ()) if has_one_node else ()
    yield from (doubt for doubt in unmodelled.pods.get(pod, ()) if doubt not in refuted)
    yield from spec.doubts
    if pod in index.maybe_repelled or any(
        index.pods.select(term.uncertain, term.selector) for term in spec.affinity
    ):
        yield Doubt("a namespaceSelector needs the labels of namespaces", "add namespaces to kubectl get")
    if pod.may_never_end and workload.waits_for_old_pod:
        yield (
            Doubt("a finalizer may keep the old pod from being deleted")
            if pod.has_finalizer
            else stuck_terminating(pod)
        )
    if pod in situation.complications.hindered:
        yield Doubt(
            "it may preempt a pod that never finishes terminating",
            "keep spare capacity for pods of high priority",
        )
    if index.cluster.strays and _is_related_to_strays(pod, situation):
        yield Doubt("its placement depends on a node that is not in the dump", "dump all nodes")
    yield from _attachment_doubts(pod, situation) if spec.exclusive_claims else ()
    yield from _node_doubts(pod, situation)
    budgets = index.budgets_of.get(pod, ()) if situation.drain else ()
    budget_labels = {wanted.key for budget in budgets for wanted in budget.selector}
    for key in sorted(pod.added_labels):
        if key in budget_labels or key in index.placement_labels:
            yield Doubt(
                say("its replacement may lack the label {}, which is not in its template", Identifier(key))
            )


def _node_doubts(pod: Pod, situation: Situation) -> Iterator[Doubt]:
    """Yield the doubts that arise from the nodes to which a pod's replacement may be bound."""
    spec = pod.replacement
    index = situation.index
    if not (spec.tolerations or spec.drivers or spec.system or index.doubted):
        return
    selected = index.matching(spec.node_selectors) & index.declaring(spec.features)
    admitting = selected & ~situation.untolerated(spec.tolerations)
    if admitting & situation.evicting(spec.tolerations):
        yield Doubt(
            "it may be bound to a tainted node, and evicted again and again", "narrow its tolerations"
        )
    usable = (
        admitting & index.matching(spec.volume_selectors) & ~(0 if situation.batch else situation.drained)
    )
    for doubt, nodes in index.doubted.items():
        if nodes & usable or contains(nodes, index.node_of(pod)):
            yield doubt
    if spec.system and not pod.is_per_node and usable & ~index.systems[spec.system]:
        yield Doubt(
            "it may be bound to a node that does not run its pod.os",
            "select kubernetes.io/os in its nodeSelector",
        )
    for driver in sorted(spec.drivers) if situation.may_be_replaced(pod) else ():
        if usable & index.lacking(driver):
            yield Doubt(
                say("it may be bound to a node without the CSI driver {}", Identifier(driver)),
                "run the driver on every node that it can use",
            )


def stranded_daemons(situation: Situation) -> dict[str, Doubt]:
    """Map the name of each DaemonSet that may get no ready pod on a surge node to the reason."""
    index = situation.index
    stranded = {}
    for old, new in zip(situation.drain, situation.surge, strict=False):
        for pod in index.pods_on[old]:
            if pod.workload and pod.is_node_bound:
                doubt = first_open(_surge_doubts(pod, new, situation), index.cluster.accepted)
                if doubt:
                    stranded[pod.workload.name] = doubt
    return stranded


def _surge_doubts(pod: Pod, node: int, situation: Situation) -> Iterator[Doubt]:
    """Yield the reasons why the DaemonSet of `pod` may get no ready pod on the surge node `node`."""
    assert pod.workload is not None
    index = situation.index
    template = pod.workload.template
    if template is None:
        yield Doubt(
            "its DaemonSet is not in the dump, and may not select a new node", "add ds to kubectl get"
        )
        return
    # The controller ties each pod to its node by name. Any other selector may come from admission.
    added = {
        selector
        for selector in pod.spec.node_selectors
        if all(wanted.key != NODE_NAME for term in selector for wanted in term)
    }
    if not contains(index.matching(template.node_selectors | added | template.volume_selectors), node):
        yield Doubt(
            "its node selector or its volume rules out the node that replaces its own",
            "select nodes by a label that new nodes have too",
        )
    if not all(tolerates(template.tolerations, taint) for taint in index.cluster.nodes[node].taints):
        yield Doubt("its template does not tolerate a taint of the new node", "add the toleration")
    if not contains(index.declaring(template.features), node):
        yield Doubt(
            "its template needs a feature that the old node does not declare",
            "upgrade the kubelet, and dump the cluster again",
        )
    reserved = dict(pod.spec.requests)
    if any(amount > reserved.get(name, 0) for name, amount in template.requests | pod.replacement.requests):
        yield Doubt(
            "its template requests more than its pods do", "finish the rollout, and dump the cluster again"
        )
    if template.anti_affinity - pod.spec.anti_affinity:
        yield Doubt(
            "its template has an anti-affinity that its pods lack",
            "finish the rollout, and dump the cluster again",
        )
    if template.affinity or template.spread:
        yield Doubt("the pod affinity and topology spread of a DaemonSet are not modelled on a new node")
    yield from template.doubts
    yield from index.cluster.unmodelled.pods.get(pod, ())


def stuck_terminating(pod: Pod) -> Doubt:
    return Doubt(
        say("{} is still terminating after its grace period", Identifier(pod.full_name)),
        "find out why its kubelet does not end it, or delete it with --force",
        "a pod is still terminating after its grace period",
    )


def attached_claim(pod: Pod, situation: Situation) -> str:
    """Return the name of a pod's claim whose volume stays attached to its lost node, or "" if none does.

    Such a volume keeps the replacement from starting. The result is also "" if the controller waits for the
    old pod to end, because it then creates no replacement.
    """
    is_replaced = pod.workload and not pod.workload.waits_for_old_pod
    if not (is_replaced and situation.is_on_cut_off_node(pod)):
        return ""
    return min(
        (claim.name for claim in pod.replacement.exclusive_claims if pod.node in claim.attached_to),
        default="",
    )


def _attachment_doubts(pod: Pod, situation: Situation) -> Iterator[Doubt]:
    index = situation.index
    if attached_claim(pod, situation):
        return
    for claim in sorted(pod.replacement.exclusive_claims, key=lambda claim: claim.name):
        if claim.is_attachable is False and not claim.is_single_pod:
            continue
        holders = mask_of(index.number[node] for node in claim.attached_to) if pod.node is None else 0
        if situation.is_on_cut_off_node(pod) or holders & situation.cut_off:
            yield claim_doubt(
                "the volume of {} may stay attached to the lost node", claim.name, MARK_OUT_OF_SERVICE
            )
        elif index.claim_users[pod.namespace, claim.name] > 1:
            yield claim_doubt("several pods use {}, which one node at a time can mount", claim.name)


def _is_related_to_strays(pod: Pod, situation: Situation) -> bool:
    """Return whether a node that is not in the dump, or one of its pods, can change where a pod may go."""
    strays = [stray for pods in situation.cluster.strays.values() for stray in pods]
    spec = pod.replacement
    pairs = [(term, stray) for stray in strays for term in spec.affinity | spec.anti_affinity]
    pairs += [(term, pod) for stray in strays for term in stray.spec.anti_affinity]
    return bool(spec.spread) or any(
        other.namespace in term.namespaces | term.uncertain and matches(term.selector, other.labels)
        for term, other in pairs
    )
