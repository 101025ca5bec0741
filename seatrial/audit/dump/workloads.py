"""Group pods into workloads, and add the replicas that their controllers have yet to create."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from typing import TypeAlias

from attrs import evolve

from seatrial.audit.cause import Doubt, first_open
from seatrial.audit.cluster import Kind, Node, Pod, PodSpec, Workload
from seatrial.audit.dump import jobs
from seatrial.audit.dump.pods import (
    PodReader,
    claims_of,
    has_finalizer,
    is_finished,
    is_terminating,
    with_predicted_readiness,
)
from seatrial.audit.model.problem import Phase
from seatrial.manifests.fields import EMPTY, Fields
from seatrial.manifests.labels import NODE_NAME, equals
from seatrial.manifests.objects import DUMP_AGAIN, Objects, is_built_in
from seatrial.support.text import Identifier, say

MAX_MISSING = 1000
"""The limit on the missing replicas that are modelled for one workload, since ``replicas`` may be huge."""

_Owner: TypeAlias = tuple[str, str, str]
"""A kind, a namespace and a name."""

Finished: TypeAlias = defaultdict[str, list[tuple[Mapping[str, str], Workload]]]

_KINDS = frozenset(Kind)
_SCALED = (Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.REPLICA_SET, Kind.REPLICATION_CONTROLLER)

_ANY_GROUP: dict[str, str] = {Kind.JOB: "batch/", Kind.INSTANCE_MANAGER: "longhorn.io/"}
"""Kinds that keep their name in any API group, for ``--ignore``, but are modelled only in one."""

_WAIT = "dump the cluster again when it has finished"


class WorkloadReader:
    """Reads the `workloads` and `pods` of a dump.

    Attributes:
        finished: The labels and workloads of the pods that have ended, by namespace. They matter only for
            computing disruption budgets.
        strays: The pods of each node that is not in the dump.
    """

    def __init__(self, objects: Objects, nodes: Mapping[str, Node], accepted: Collection[str]) -> None:
        self._accepted = accepted
        self._objects = objects
        self.pod_reader = PodReader(objects, nodes)
        self.workloads: dict[str, Workload] = {}
        self.pods: list[Pod] = []
        self.strays: dict[str, list[Pod]] = defaultdict(list)
        self.finished: Finished = defaultdict(list)
        owned = defaultdict[_Owner, list[Fields]](list, {owner: [] for owner in _top_controllers(objects)})
        finished: list[tuple[_Owner, Fields]] = []
        self._on_missing_nodes: dict[_Owner, list[Fields]] = defaultdict(list)
        for (namespace, _), pod in sorted(objects["Pod"].items()):
            node = pod["spec"].text("nodeName")
            if is_terminating(pod) and (node not in nodes or (is_finished(pod) and not has_finalizer(pod))):
                finished.append((self._owner(pod, namespace), pod))
            elif _is_static(pod):
                (self.pods if node in nodes else self.strays[node]).append(
                    self.pod_reader.read(pod, None, None)
                )
            elif node and node not in nodes:
                self._on_missing_nodes[self._owner(pod, namespace)].append(pod)
            else:
                owned[self._owner(pod, namespace)].append(pod)
        workloads = {owner: self._add_workload(owner, pods) for owner, pods in owned.items()}
        for owner, pod in finished:
            workload = workloads.get(owner) or Workload("", owner[0], 0)
            self.finished[owner[1]].append((pod["metadata"].text_map("labels"), workload))
        for owner, pods in self._on_missing_nodes.items():
            for pod in pods:
                workload = workloads.get(owner) or Workload("", owner[0], 0)
                self.strays[pod["spec"].text("nodeName")].append(self.pod_reader.read(pod, workload, None))

    def _owner(self, pod: Fields, namespace: str) -> _Owner:
        if _is_guard(pod, namespace):
            return Kind.GUARD, namespace, pod["metadata"].text("name")
        kind, name = _controller_of(pod)
        if kind == Kind.REPLICA_SET:
            replica_set = self._objects[kind].get((namespace, name))
            suffix = "-" + pod["metadata"]["labels"].text("pod-template-hash")
            if replica_set and _controller_of(replica_set)[0] == Kind.DEPLOYMENT:
                kind, name = _controller_of(replica_set)
            elif not replica_set and name.endswith(suffix):
                kind = Kind.DEPLOYMENT
                name = name.removesuffix(suffix)
        return (kind, namespace, name) if kind else (Kind.POD, namespace, pod["metadata"].text("name"))

    def _add_workload(self, owner: _Owner, dumped: list[Fields]) -> Workload:
        kind, namespace, name = owner
        controller = None if kind == Kind.POD else self._objects[kind].get((namespace, name))
        workload = self._workload(owner, controller, dumped)
        pods = []
        follows_template = workload.has_scale or kind == Kind.JOB
        for pod in dumped:
            replica_set = self._objects[Kind.REPLICA_SET].get((namespace, _controller_of(pod)[1]))
            source = replica_set if kind == Kind.DEPLOYMENT else None
            pods.append(
                self.pod_reader.read(pod, workload, source or (controller if follows_template else None))
            )
        if controller and workload.has_scale:
            pods += self._missing(controller, namespace, workload, pods)
        elif kind == Kind.STATEFUL_SET:  # its pods may have to wait for each other, and so stay pending
            absent = Doubt("its StatefulSet is not in the dump", DUMP_AGAIN)
            pods = [
                evolve(pod, replacement=evolve(pod.spec, doubts=(absent, *pod.spec.doubts))) for pod in pods
            ]
        if pods:
            self.workloads[workload.name] = workload
            self.pods += with_predicted_readiness(pods)
        return workload

    def _workload(self, owner: _Owner, controller: Fields | None, dumped: list[Fields]) -> Workload:
        kind, namespace, name = owner
        active = [pod for pod in dumped if not is_terminating(pod)]
        strays = self._on_missing_nodes.get(owner, [])
        fields = controller or EMPTY
        has_scale = controller is not None and kind in _SCALED
        wanted = len(dumped if kind == Kind.STATEFUL_SET else active)
        if has_scale:
            wanted = max(fields["spec"].integer("replicas", 1), 0)
        key = f"{namespace}/{name}"
        if key in self.workloads:
            key = f"{namespace}/{kind.lower()}/{name}"
        is_incomplete = fields["status"].integer("readyReplicas") > len(dumped) + len(strays)
        doubts = tuple(_controller_doubts(kind, controller, dumped, wanted))
        doubt = first_open(doubts, self._accepted)
        if kind == Kind.JOB and not (doubt or controller) and self._objects[kind]:
            doubt = Doubt("its Job is not in the dump", DUMP_AGAIN)
        elif is_incomplete:
            doubt = Doubt("some of its pods are not in the dump", DUMP_AGAIN)
        elif strays and kind != Kind.DAEMON_SET:
            doubt = Doubt("one of its pods is on a node that is not in the dump", DUMP_AGAIN)
        return Workload(
            key,
            str(kind),
            wanted,
            is_ordered=has_scale
            and kind == Kind.STATEFUL_SET
            and fields["spec"].text("podManagementPolicy") != "Parallel",
            has_scale=has_scale,
            doubt=doubt,
            waits_for_old_pod=kind == Kind.STATEFUL_SET
            or (kind == Kind.JOB and jobs.waits_for_old_pod(fields)),
            retries=jobs.retries_left(fields, active) if kind == Kind.JOB else None,
            is_incomplete=is_incomplete,
            all_doubts=doubts,
            template=self._template(fields["spec"]["template"], namespace)
            if kind == Kind.DAEMON_SET
            else None,
        )

    def _template(self, template: Fields, namespace: str) -> PodSpec | None:
        if not template["spec"]:
            return None
        spec = self.pod_reader.specs.read(
            template["spec"], namespace, template["metadata"].text_map("labels")
        )
        if node := template["spec"].text("nodeName"):
            pinned = frozenset({frozenset({equals(NODE_NAME, node)})})
            return evolve(spec, node_selectors=spec.node_selectors | {pinned})
        return spec

    def _missing(self, controller: Fields, namespace: str, workload: Workload, pods: list[Pod]) -> list[Pod]:
        """Return the replicas that a controller has yet to create."""
        base = controller["metadata"].text("name")
        template = controller["spec"]["template"]
        labels = template["metadata"].text_map("labels")
        if workload.kind == Kind.STATEFUL_SET:
            start = controller["spec"]["ordinals"].integer("start")
            existing = {pod.ordinal for pod in pods}
            modelled = range(start, start + min(workload.wanted, len(pods) + MAX_MISSING))
            names = {ordinal: f"{base}-{ordinal}" for ordinal in modelled if ordinal not in existing}
        else:
            count = workload.wanted - sum(pod.phase != Phase.TERMINATING for pod in pods)
            names = {number: f"{base} (new {number + 1})" for number in range(min(count, MAX_MISSING))}
        missing = []
        for ordinal, name in names.items():
            spec = self.pod_reader.specs.read(
                template["spec"], namespace, labels, claims_of(controller, name)
            )
            self.pod_reader.sources[namespace, name] = template["spec"]
            if pods:
                spec = evolve(spec, priority=pods[0].spec.priority)
            missing.append(
                Pod(name, namespace, labels, workload, None, Phase.MISSING, spec, spec, ordinal=ordinal)
            )
        return missing


def _top_controllers(objects: Objects) -> Iterator[_Owner]:
    for kind in (
        Kind.DEPLOYMENT,
        Kind.STATEFUL_SET,
        Kind.DAEMON_SET,
        Kind.REPLICA_SET,
        Kind.REPLICATION_CONTROLLER,
    ):
        for (namespace, name), controller in objects[kind].items():
            if kind != Kind.REPLICA_SET or _controller_of(controller)[0] != Kind.DEPLOYMENT:
                yield kind, namespace, name


def _controller_of(item: Fields) -> tuple[str, str]:
    """Return the kind and name of an object's controller, or two empty strings if it has none.

    A custom kind with the same name as a built-in one is qualified by its API version.
    """
    for reference in item["metadata"].objects("ownerReferences"):
        if reference.flag("controller"):
            kind = reference.text("kind")
            is_custom = (
                kind in _KINDS
                and kind not in _ANY_GROUP
                and (kind == Kind.POD or not is_built_in(reference, kind))
            )
            return f"{kind}.{reference.text('apiVersion')}" if is_custom else kind, reference.text("name")
    return "", ""


def _is_static(pod: Fields) -> bool:
    return "kubernetes.io/config.mirror" in pod["metadata"]["annotations"] or _controller_of(pod)[0] == "Node"


def _is_guard(pod: Fields, namespace: str) -> bool:
    metadata = pod["metadata"]
    return (
        namespace.startswith("openshift-")
        and metadata["labels"].text("app") == "guard"
        and "-guard-" in metadata.text("name")
        and not metadata.objects("ownerReferences")
    )


def _controller_doubts(
    kind: str, controller: Fields | None, dumped: list[Fields], wanted: int
) -> Iterator[Doubt]:
    """Yield the reasons why a controller may not simply replace each pod by one like it."""
    owners = [owner for pod in dumped[:1] for owner in pod["metadata"].objects("ownerReferences")]
    if kind == Kind.POD and owners:
        yield Doubt(
            say(
                "its owner, of the kind {}, is not its controller but may replace it",
                Identifier(owners[0].text("kind")),
            ),
            "leave it out with --ignore",
        )
    versions = (owner.text("apiVersion", _ANY_GROUP.get(kind, "")) for owner in owners)
    if kind not in _KINDS or (
        kind in _ANY_GROUP and not any(version.startswith(_ANY_GROUP[kind]) for version in versions)
    ):
        yield Doubt(
            say("its controller, of the kind {}, is not modelled", Identifier(kind)),
            "leave it out with --ignore",
            name=f"controller:{kind}",
        )
    if controller is None:
        if kind in _SCALED and kind != Kind.STATEFUL_SET:
            yield Doubt(say("its {} is not in the dump", Identifier(kind)), DUMP_AGAIN)
        return
    if kind != Kind.DAEMON_SET and "deletionTimestamp" in controller["metadata"]:
        yield Doubt("it is being deleted")
    if kind == Kind.JOB:
        yield from jobs.job_doubts(controller, wanted)
    if kind in _SCALED:
        yield from _replication_doubts(
            kind, controller, [pod for pod in dumped if not is_terminating(pod)], wanted
        )


def _replication_doubts(kind: str, controller: Fields, pods: list[Fields], wanted: int) -> Iterator[Doubt]:
    """Return the doubts about a controller that is changing or short of pods, or that sets ``nodeName``."""
    update = controller["status"].text("updateRevision")
    revisions = {pod["metadata"]["labels"].text("controller-revision-hash", update) for pod in pods}
    is_rolling_out = len({_controller_of(pod) for pod in pods}) > 1 or (update and revisions - {update})
    doubts = {
        Doubt("it is being rolled out or scaled down", _WAIT): is_rolling_out or len(pods) > wanted,
        Doubt("it has not created all of its pods", "look for a quota or a webhook that refuses them"): (
            len(pods) < wanted and kind != Kind.STATEFUL_SET
        ),
        Doubt("its template sets nodeName, which bypasses the scheduler", "use a nodeSelector instead"): (
            controller["spec"]["template"]["spec"].text("nodeName")
        ),
    }
    return (doubt for doubt, applies in doubts.items() if applies)
