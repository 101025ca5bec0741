"""Group pods into workloads, and add the replicas that their controllers have yet to create."""

from collections import defaultdict
from collections.abc import Mapping
from typing import TypeAlias

from attrs import evolve

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import Kind, Node, Pod, Workload
from seatrial.audit.dump.fields import Fields
from seatrial.audit.dump.objects import DUMP_COMMAND, Objects, is_built_in
from seatrial.audit.dump.pod_spec import SpecReader
from seatrial.audit.dump.pods import (
    claims_of,
    has_finalizer,
    is_finished,
    is_terminating,
    read_pod,
    with_predicted_readiness,
)
from seatrial.audit.model.problem import Phase

MAX_MISSING = 1000
"""The number of uncreated replicas of a workload that are modelled, since ``replicas`` may be huge."""

_Owner: TypeAlias = tuple[str, str, str]
"""A kind, a namespace and a name."""

Finished: TypeAlias = defaultdict[str, list[tuple[Mapping[str, str], Workload]]]

_DUMP_AGAIN = "dump the cluster again when it has finished"


class WorkloadReader:
    """Reads the `workloads` and `pods` of a dump, and notes the `gaps` in it.

    `finished` has the labels and owners of the other pods, by namespace. Only disruption budgets see those.
    """

    def __init__(self, objects: Objects, nodes: Mapping[str, Node]) -> None:
        self._objects, self._nodes, self._specs = objects, nodes, SpecReader(objects)
        self.workloads: dict[str, Workload] = {}
        self.pods: list[Pod] = []
        self.gaps: list[Doubt] = []
        self.finished: Finished = defaultdict(list)
        owned: dict[_Owner, list[Fields]] = defaultdict(list)
        for kind in (Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET, Kind.REPLICA_SET):
            for (namespace, name), controller in objects[kind].items():
                if kind != Kind.REPLICA_SET or _controller_of(controller)[0] != Kind.DEPLOYMENT:
                    owned[kind, namespace, name] = []
        finished: list[tuple[_Owner, Fields]] = []
        for (namespace, _), pod in sorted(objects["Pod"].items()):
            node = pod["spec"].text("nodeName")
            if is_terminating(pod) and (node not in nodes or (is_finished(pod) and not has_finalizer(pod))):
                finished.append((self._owner(pod, namespace), pod))
            elif node and node not in nodes:
                self.gaps.append(
                    Doubt(f"the node {node} has pods but is not in the dump", f"use {DUMP_COMMAND}")
                )
            elif _is_static(pod):
                self.pods.append(read_pod(pod, self._specs, nodes, None, None))
            else:
                owned[self._owner(pod, namespace)].append(pod)
        workloads = {owner: self._add_workload(owner, pods) for owner, pods in owned.items()}
        for owner, pod in finished:
            workload = workloads.get(owner) or Workload("", owner[0], 0)
            self.finished[owner[1]].append((pod["metadata"].text_map("labels"), workload))

    def _owner(self, pod: Fields, namespace: str) -> _Owner:
        kind, name = _controller_of(pod)
        if kind == Kind.REPLICA_SET:
            replica_set = self._objects[kind].get((namespace, name))
            suffix = "-" + pod["metadata"]["labels"].text("pod-template-hash")
            if replica_set and _controller_of(replica_set)[0] == Kind.DEPLOYMENT:
                kind, name = _controller_of(replica_set)
            elif not replica_set and name.endswith(suffix):
                kind, name = Kind.DEPLOYMENT, name.removesuffix(suffix)
        return (kind, namespace, name) if kind else (Kind.POD, namespace, pod["metadata"].text("name"))

    def _add_workload(self, owner: _Owner, dumped: list[Fields]) -> Workload:
        kind, namespace, name = owner
        controller = None if kind == Kind.POD else self._objects[kind].get((namespace, name))
        active = [pod for pod in dumped if not is_terminating(pod)]
        has_scale = controller is not None and kind != Kind.DAEMON_SET
        wanted = (
            max(controller["spec"].integer("replicas", 1), 0) if controller and has_scale else len(active)
        )
        key = f"{namespace}/{name}"
        if key in self.workloads:
            key = f"{namespace}/{kind.lower()}/{name}"
        if controller and controller["status"].integer("readyReplicas") > len(dumped):
            self.gaps.append(Doubt(f"some pods of {key} are not in the dump", f"run {DUMP_COMMAND} again"))
        is_ordered = bool(controller and controller["spec"].text("podManagementPolicy") != "Parallel")
        workload = Workload(
            key,
            str(kind),
            wanted,
            is_ordered=is_ordered and kind == Kind.STATEFUL_SET,
            has_scale=has_scale,
            doubt=_controller_doubt(kind, controller, active, wanted),
        )
        pods = []
        for pod in dumped:
            replica_set = self._objects[Kind.REPLICA_SET].get((namespace, _controller_of(pod)[1]))
            source = (replica_set if kind == Kind.DEPLOYMENT else None) or (controller if has_scale else None)
            pods.append(read_pod(pod, self._specs, self._nodes, workload, source))
        if controller and has_scale:
            pods += self._missing(controller, namespace, workload, pods)
        if pods:
            self.workloads[key] = workload
            self.pods += with_predicted_readiness(pods)
        return workload

    def _missing(self, controller: Fields, namespace: str, workload: Workload, pods: list[Pod]) -> list[Pod]:
        """Return the replicas that a controller has yet to create."""
        base, template = controller["metadata"].text("name"), controller["spec"]["template"]
        labels = template["metadata"].text_map("labels")
        if workload.kind == Kind.STATEFUL_SET:
            start, existing = controller["spec"]["ordinals"].integer("start"), {pod.ordinal for pod in pods}
            modelled = range(start, start + min(workload.wanted, len(pods) + MAX_MISSING))
            names = {ordinal: f"{base}-{ordinal}" for ordinal in modelled if ordinal not in existing}
        else:
            count = workload.wanted - sum(pod.phase != Phase.TERMINATING for pod in pods)
            names = {number: f"{base} (new {number + 1})" for number in range(min(count, MAX_MISSING))}
        missing = []
        for ordinal, name in names.items():
            spec = self._specs.read(template["spec"], namespace, labels, claims_of(controller, name))
            if pods:
                spec = evolve(spec, priority=pods[0].spec.priority)
            missing.append(
                Pod(name, namespace, labels, workload, None, Phase.MISSING, spec, spec, ordinal=ordinal)
            )
        return missing


def _controller_of(item: Fields) -> tuple[str, str]:
    """Return the kind and name of an object's controller. A custom kind is qualified by its API version."""
    for reference in item["metadata"].objects("ownerReferences"):
        if reference.flag("controller"):
            kind = reference.text("kind")
            is_custom = kind in set(Kind) and (kind == Kind.POD or not is_built_in(reference, kind))
            return f"{kind}.{reference.text('apiVersion')}" if is_custom else kind, reference.text("name")
    return "", ""


def _is_static(pod: Fields) -> bool:
    return "kubernetes.io/config.mirror" in pod["metadata"]["annotations"] or _controller_of(pod)[0] == "Node"


def _controller_doubt(kind: str, controller: Fields | None, pods: list[Fields], wanted: int) -> Doubt | None:
    """Return why a controller may not simply replace each pod by one like it."""
    if kind in {Kind.POD, Kind.DAEMON_SET}:
        return None
    if kind not in set(Kind):
        return Doubt(f"its controller, of the kind {kind}, is not modelled", "leave it out with --ignore")
    if controller is None:
        return Doubt(f"its {kind} is not in the dump", f"use {DUMP_COMMAND}")
    update = controller["status"].text("updateRevision")
    revisions = {pod["metadata"]["labels"].text("controller-revision-hash", update) for pod in pods}
    is_rolling_out = len({_controller_of(pod) for pod in pods}) > 1 or (update and revisions - {update})
    doubts = {
        Doubt("it is being deleted"): "deletionTimestamp" in controller["metadata"],
        Doubt("it is being rolled out or scaled down", _DUMP_AGAIN): is_rolling_out or len(pods) > wanted,
        Doubt("it has not created all of its pods", "look for a quota or a webhook that refuses them"): (
            len(pods) < wanted and kind != Kind.STATEFUL_SET
        ),
        Doubt("its template sets nodeName, which bypasses the scheduler", "use a nodeSelector instead"): (
            controller["spec"]["template"]["spec"].text("nodeName")
        ),
    }
    return next((doubt for doubt, applies in doubts.items() if applies), None)
