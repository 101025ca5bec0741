"""Find the pods, nodes and evictions that something outside the model can affect."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import DisruptionBudget, Pod, Unmodelled
from seatrial.audit.dump.classification import TABLE
from seatrial.audit.dump.field_check import Unread, unread_fields
from seatrial.audit.dump.fields import Fields
from seatrial.audit.dump.new_pods import controller_of
from seatrial.audit.dump.objects import Objects

_EMPTY = Fields({}, "")
_APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/"


def read_unmodelled(objects: Objects, pods: Sequence[Pod], budgets: Sequence[DisruptionBudget]) -> Unmodelled:
    of_pods = defaultdict[Pod, list[Doubt]](list)
    of_evictions = _budget_doubts(budgets)
    of_nodes = {name: list(_node_doubts(node)) for (_, name), node in objects["Node"].items()}
    repelling: dict[Doubt, None] = {}
    in_controller = cache(_in_controller)
    for pod in pods:
        running = objects["Pod"].get((pod.namespace, pod.name), _EMPTY)
        controller = controller_of(objects, pod)
        unread = [*unread_fields(running["spec"], "PodSpec", "pod"), *_in_annotations(running)]
        if pod.workload and controller:
            kind = pod.workload.kind
            top = objects[kind].get((pod.namespace, pod.workload.name.rpartition("/")[2]), _EMPTY)
            unread += in_controller(top, kind)
            unread += in_controller(controller, "ReplicaSet") if controller is not top else ()
        for doubt, row in dict.fromkeys(unread):
            if not (row and row.is_about_host and pod.is_per_node):
                of_pods[pod].append(doubt)
            if row is None:  # it could also govern the pod's eviction, or keep other pods away
                of_evictions[pod].append(doubt)
                if ".podAntiAffinity." in doubt.name:
                    repelling[doubt] = None
                elif pod.node and (".resources." in doubt.name or ".ports." in doubt.name):
                    of_nodes[pod.node].append(doubt)
        spec = controller["spec"]["template"]["spec"] or running["spec"]
        if missing := _missing_account(objects, pod.namespace, spec):
            of_pods[pod].append(missing)
    nodes = {name: [*doubts, *repelling] for name, doubts in of_nodes.items()}
    return Unmodelled(dict(of_pods), dict(of_evictions), nodes)


def _budget_doubts(budgets: Sequence[DisruptionBudget]) -> defaultdict[Pod, list[Doubt]]:
    doubts = defaultdict[Pod, list[Doubt]](list)
    for budget in budgets:
        for pod in budget.pods:
            doubts[pod] += budget.doubts
    return doubts


def _in_controller(controller: Fields, kind: str) -> list[Unread]:
    spec = controller["spec"]
    if f"{kind}Spec" not in TABLE:
        return []
    return [*unread_fields(spec, f"{kind}Spec", kind.lower()), *_in_annotations(spec["template"])]


def _in_annotations(pod: Fields) -> Iterator[Unread]:
    """Before Kubernetes 1.30, an annotation named the AppArmor profile."""
    annotations = pod["metadata"]["annotations"]
    for key in annotations.content:
        if key.startswith(_APP_ARMOR) and annotations.text(key).startswith("localhost/"):
            profile = Fields({"type": "Localhost"}, pod.path)
            yield from unread_fields(
                profile, "AppArmorProfile", "pod.containers.securityContext.appArmorProfile"
            )


def _node_doubts(node: Fields) -> Iterator[Doubt]:
    yield from (unread.doubt for unread in unread_fields(node["spec"], "NodeSpec", "node"))
    if "deletionTimestamp" in node["metadata"]:
        yield Doubt(
            "a node that it needs may be gone, since it is being deleted", name="node.deletionTimestamp"
        )


def _missing_account(objects: Objects, namespace: str, spec: Fields) -> Doubt | None:
    """Every namespace has the account ``default``, which shows that its accounts were dumped."""
    accounts = objects["ServiceAccount"]
    name = spec.text("serviceAccountName") or spec.text("serviceAccount", "default")
    if (namespace, "default") not in accounts or (namespace, name) in accounts:
        return None
    return Doubt(
        f"its service account {name} is not in the dump, and a new pod needs it",
        "create the account",
        name="plugin:ServiceAccount",
    )
