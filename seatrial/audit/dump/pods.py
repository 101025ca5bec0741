"""Read one pod, and predict the pod that its controller would create in its place."""

from collections.abc import Mapping
from functools import cached_property

from attrs import evolve

from seatrial.audit.cluster import Kind, Node, Pod, Workload
from seatrial.audit.dump.pod_spec import SpecReader, replacement_of
from seatrial.audit.dump.resources import read_requests, reports_resources
from seatrial.audit.model.problem import JUST_STARTED, Phase
from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import CORDON, Toleration
from seatrial.manifests.objects import Objects

_JOB_TRACKING = "batch.kubernetes.io/job-tracking"
_CONTROLLER_LABELS = frozenset({
    "pod-template-hash", "controller-revision-hash", "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
})  # fmt: skip
_STARTING = frozenset({"", "ContainerCreating", "PodInitializing"})


def is_finished(pod: Fields) -> bool:
    return pod["status"].text("phase") in {"Succeeded", "Failed"}


def is_terminating(pod: Fields) -> bool:
    return "deletionTimestamp" in pod["metadata"] or is_finished(pod)


def has_finalizer(pod: Fields) -> bool:
    return bool(set(pod["metadata"].texts("finalizers")) - {_JOB_TRACKING})


def claims_of(controller: Fields, pod_name: str) -> list[str]:
    """Return the claims that a StatefulSet creates for a pod."""
    templates = controller["spec"].objects("volumeClaimTemplates")
    return [f"{template['metadata'].text('name')}-{pod_name}" for template in templates]


class PodReader:
    """Reads the pods of a dump. `sources` collects the raw spec of each pod, by namespace and name."""

    def __init__(self, objects: Objects, nodes: Mapping[str, Node]) -> None:
        self.specs = SpecReader(objects)
        self.sources = dict[tuple[str, str], Fields]()
        self._objects = objects
        self._nodes = nodes

    def read(self, pod: Fields, workload: Workload | None, controller: Fields | None) -> Pod:
        """Read a pod. `controller` is the object whose template its replacement follows."""
        name = pod["metadata"].text("name")
        namespace = pod["metadata"].text("namespace", "default")
        labels = pod["metadata"].text_map("labels")
        node = self._nodes.get(pod["spec"].text("nodeName"))
        spec = replacement = self.specs.read(pod["spec"], namespace, labels)
        self.sources[namespace, name] = pod["spec"]
        template_labels = labels
        if controller and node and "template" in controller["spec"]:
            template = controller["spec"]["template"]
            replacement = replacement_of(
                spec, self.specs.read(template["spec"], namespace, labels, claims_of(controller, name))
            )
            template_labels = template["metadata"].text_map("labels") or labels
        if node and workload and workload.kind == Kind.GUARD:
            # Its operator binds it whatever the taints, but waits while the node is cordoned.
            taints = (taint for taint in node.taints if taint != CORDON and node.is_ready)
            tolerations = tuple(Toleration(taint.key, taint.effect, None, expires=False) for taint in taints)
            replacement = evolve(spec, tolerations=tolerations)
        if (
            reports_resources(pod["status"])
            and (requests := read_requests(pod["spec"], pod["status"])) != spec.requests
        ):
            spec = evolve(spec, requests=requests)  # it is being resized
        deadline = pod["metadata"].time("deletionTimestamp")
        is_overdue = bool(node and node.is_ready and deadline is not None and deadline < self._time_of_dump)
        is_held = has_finalizer(pod) or is_overdue or (node is not None and not node.is_ready)
        number = name.rpartition("-")[2]
        return Pod(
            name,
            namespace,
            labels,
            workload,
            node.name if node else None,
            _phase(pod, node),
            spec,
            replacement,
            ordinal=int(number) if number.isdecimal() and len(number) < 10 else 0,
            added_labels=frozenset(key for key, _ in labels.items() - template_labels.items())
            - _CONTROLLER_LABELS,
            takes_room=not is_terminating(pod) or (is_held and not is_finished(pod)),
            has_finalizer=has_finalizer(pod),
            is_unschedulable=pod.condition("PodScheduled").text("reason") == "Unschedulable",
            is_overdue=is_overdue,
            started=pod["status"].time("startTime") or JUST_STARTED,
            is_running=bool(node and node.readiness != "Unknown" and _is_reported_ready(pod)),
        )

    @cached_property
    def _time_of_dump(self) -> int:
        """The latest time that any node or pod records. The dump was made at that time or later."""
        items = [*self._objects["Node"].values(), *self._objects["Pod"].values()]
        times = [item["metadata"].time("creationTimestamp") for item in items]
        for condition in (entry for item in items for entry in item["status"].objects("conditions")):
            times += (condition.time("lastHeartbeatTime"), condition.time("lastTransitionTime"))
        return max(filter(None, times), default=0)


def _is_reported_ready(pod: Fields) -> bool:
    return pod.condition("Ready").text("status") == "True" and not is_terminating(pod)


def _phase(pod: Fields, node: Node | None) -> Phase:
    if node is None:
        return Phase.PENDING
    if is_terminating(pod):
        return Phase.TERMINATING
    if not node.is_ready:
        return Phase.UNREACHABLE
    if pod.condition("Ready").text("status") == "True":
        return Phase.READY
    if pod["status"].text("phase") != "Pending":
        return Phase.UNREADY
    containers = pod["status"].objects("initContainerStatuses") + pod["status"].objects("containerStatuses")
    reasons = {container["state"]["waiting"].text("reason") for container in containers}
    return Phase.STARTING if reasons <= _STARTING else Phase.STUCK


def with_predicted_readiness(pods: list[Pod]) -> list[Pod]:
    """Return the pods of one workload, with `Pod.gets_ready` set to a prediction for each replacement.

    New pods become ready unless some pods are failing and none is ready. The prediction is None, for either
    outcome, if the pod is still starting, or if it is not ready and the workload has both ready and failing
    pods.
    """
    has_ready = any(pod.phase is Phase.READY for pod in pods)
    has_failing = any(pod.phase in {Phase.UNREADY, Phase.STUCK} for pod in pods)

    def gets_ready(pod: Pod) -> bool | None:
        if pod.phase is Phase.STARTING or (has_failing and has_ready and pod.phase is not Phase.READY):
            return None
        return has_ready or not has_failing

    return [evolve(pod, gets_ready=gets_ready(pod)) for pod in pods]
