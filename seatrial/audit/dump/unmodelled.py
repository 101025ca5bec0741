"""Find the pods, nodes and evictions that something outside the model can affect."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import DisruptionBudget, Pod, Unmodelled
from seatrial.audit.dump.classification import TABLE
from seatrial.audit.dump.field_check import Unread, unread_fields
from seatrial.audit.dump.new_pods import controller_of
from seatrial.audit.dump.pod_security import APPARMOR_PREFIX
from seatrial.audit.dump.pods import claims_of
from seatrial.audit.model.problem import Phase
from seatrial.manifests.fields import EMPTY, Fields
from seatrial.manifests.objects import Objects
from seatrial.support.text import Identifier, say

_NODE_SELECTORS = ("openshift.io/node-selector", "scheduler.alpha.kubernetes.io/node-selector")
_FAILED_CREATE = Doubt(
    "its controller reports that a new pod was refused",
    "see why with kubectl describe",
    name="status.ReplicaFailure",
)


def read_unmodelled(objects: Objects, pods: Sequence[Pod], budgets: Sequence[DisruptionBudget]) -> Unmodelled:
    of_pods = defaultdict[Pod, list[Doubt]](list)
    of_evictions = _budget_doubts(budgets)
    of_nodes = {name: list(_node_doubts(node)) for (_, name), node in objects["Node"].items()}
    repelling: dict[Doubt, None] = {}
    elsewhere = {}
    in_controller = cache(_in_controller)
    for pod in pods:
        running = objects["Pod"].get((pod.namespace, pod.name), EMPTY)
        controller = controller_of(objects, pod)
        unread = [*unread_fields(running["spec"], "PodSpec", "pod"), *_in_annotations(running)]
        unread += _in_volumes(objects, pod, running, controller)
        if pod.phase is Phase.READY:
            elsewhere[pod] = [doubt for doubt, row in unread if row and row.is_about_host]
        if pod.workload and controller:
            kind = pod.workload.kind
            top = objects[kind].get((pod.namespace, pod.workload.name.rpartition("/")[2]), EMPTY)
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
        for doubt in _creation_doubts(objects, pod.namespace, running, controller):
            of_pods[pod].append(doubt)
    nodes = {name: [*doubts, *repelling] for name, doubts in of_nodes.items()}
    return Unmodelled(dict(of_pods), dict(of_evictions), nodes, elsewhere)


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
    """Yield an unmodelled field for each annotation of a pod that selects a local AppArmor profile.

    Before Kubernetes 1.30, the profile was set by an annotation instead of a field.
    """
    annotations = pod["metadata"]["annotations"]
    for key in annotations.content:
        if key.startswith(APPARMOR_PREFIX) and annotations.text(key).startswith("localhost/"):
            profile = Fields({"type": "Localhost"}, pod.path)
            yield from unread_fields(
                profile, "AppArmorProfile", "pod.containers.securityContext.appArmorProfile"
            )


def _in_volumes(objects: Objects, pod: Pod, running: Fields, controller: Fields) -> Iterator[Unread]:
    """Yield the unmodelled fields of the PersistentVolumes that a pod or its replacement uses.

    Fields that depend on the host are left out if the volume has a node affinity, because that states which
    hosts can use it.
    """
    volumes = running["spec"].objects("volumes") + controller["spec"]["template"]["spec"].objects("volumes")
    claims = [volume["persistentVolumeClaim"].text("claimName") for volume in volumes]
    for name in filter(None, dict.fromkeys(claims + claims_of(controller, pod.name))):
        claim = objects["PersistentVolumeClaim"].get((pod.namespace, name), EMPTY)
        spec = objects["PersistentVolume"].get(("", claim["spec"].text("volumeName")), EMPTY)["spec"]
        for unread in unread_fields(spec, "PersistentVolumeSpec", "volume"):
            if not (unread.row and unread.row.is_about_host and spec["nodeAffinity"]):
                yield unread


def _creation_doubts(
    objects: Objects, namespace: str, running: Fields, controller: Fields
) -> Iterator[Doubt]:
    template = controller["spec"]["template"]
    yield from _account_doubts(objects, namespace, template["spec"] or running["spec"])
    yield from _node_selector_doubts(objects, namespace, running["spec"] or template["spec"])
    if controller.condition("ReplicaFailure").text("reason") == "FailedCreate":
        yield _FAILED_CREATE


def _node_selector_doubts(objects: Objects, namespace: str, spec: Fields) -> Iterator[Doubt]:
    """Yield one doubt if a pod's namespace has a node selector that the pod lacks.

    Admission may add that selector to a new pod. A selector that the pod already has is modelled.
    """
    annotations = objects["Namespace"].get(("", namespace), EMPTY)["metadata"]["annotations"]
    for annotation in filter(annotations.text, _NODE_SELECTORS):
        present = {f"{key}={value}" for key, value in spec.text_map("nodeSelector").items()}
        if not present.issuperset(annotations.text(annotation).replace(" ", "").split(",")):
            yield Doubt(
                say("its namespace has a node selector ({}) that its pods lack", Identifier(annotation)),
                "restart its pods, and dump the cluster again",
                name="plugin:PodNodeSelector",
            )
            return


def _node_doubts(node: Fields) -> Iterator[Doubt]:
    yield from (unread.doubt for unread in unread_fields(node["spec"], "NodeSpec", "node"))
    if "deletionTimestamp" in node["metadata"]:
        yield Doubt(
            "a node that it needs may be gone, since it is being deleted", name="node.deletionTimestamp"
        )


def _account_doubts(objects: Objects, namespace: str, spec: Fields) -> Iterator[Doubt]:
    """Yield a doubt if a pod's service account seems to have been deleted.

    Every namespace has the account ``default``. If the dump lacks that one too, the namespace's accounts were
    not dumped, and nothing can be concluded.
    """
    accounts = objects["ServiceAccount"]
    name = spec.text("serviceAccountName") or spec.text("serviceAccount", "default")
    if (namespace, "default") in accounts and (namespace, name) not in accounts:
        yield Doubt(
            say("its service account {} is not in the dump, and a new pod needs it", Identifier(name)),
            "create the account",
            name="plugin:ServiceAccount",
        )
