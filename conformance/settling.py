"""Decide when a real cluster will change no more."""

import re
import time
from collections.abc import Iterator

from conformance.api import pod_path
from conformance.controlplane import EVICTION_SECONDS, ControlPlane
from conformance.snapshot import (
    CONTROLLER_KINDS,
    Snapshot,
    is_ready,
    qualified_name,
    unreachable_effects,
)
from conformance.waiting import SpoiledError, pause

KINDS = (
    *(("v1", "Node"), ("v1", "Pod"), ("policy/v1", "PodDisruptionBudget")),
    *(("batch/v1", "Job"), ("v1", "ResourceQuota"), ("storage.k8s.io/v1", "VolumeAttachment")),
    *(("apps/v1", kind) for kind in CONTROLLER_KINDS),
)

QUIET_POLLS = 3
"""Polls without a write after which a cluster is quiet. Polls, unlike seconds, stretch under load."""

STALLED_POLLS = 20
"""Polls without a write after which work is taken to stay undone, once admission has refused a request."""

REFUSED_POD = re.compile(
    r"no PriorityClass with name|usage per Container|must be less than or equal to \w+ limit"
)

TIMEOUT_SECONDS = 240


def observe(plane: ControlPlane) -> Snapshot:
    """Read the cluster, and reject the run if anything has failed that should not have."""
    plane.processes.require_running("apiserver", "manager", "scheduler")
    snapshot = Snapshot([item for version, kind in KINDS for item in plane.api.items(version, kind)])
    for node in snapshot.of_kind("Node"):
        if node["metadata"]["name"] in plane.kubelets.alive and not is_ready(node):
            raise SpoiledError(
                f"overload: the live node {node['metadata']['name']} was taken for unreachable"
            )
    return snapshot


def settle(plane: ControlPlane) -> Snapshot:
    """Wait until nothing changes, even when the scheduler tries every pending pod again."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    snapshot = _await_quiet(plane, deadline, QUIET_POLLS)
    while snapshot.unscheduled():
        _retry_scheduling(plane, snapshot)
        previous, snapshot = snapshot, _await_quiet(plane, deadline, 1)
        if _placement(previous) == _placement(snapshot):
            break
        snapshot = _await_quiet(plane, deadline, QUIET_POLLS)
    return snapshot


def _placement(snapshot: Snapshot) -> set[tuple[str, str | None]]:
    return {(pod["metadata"]["uid"], pod["spec"].get("nodeName")) for pod in snapshot.of_kind("Pod")}


def _retry_scheduling(plane: ControlPlane, snapshot: Snapshot) -> None:
    """Bring forward the retry of unschedulable pods that the scheduler makes after five minutes.

    A new scheduler tries every pending pod, and restores the condition that is removed here.
    """
    plane.processes.kill("scheduler")
    for pod in snapshot.unscheduled():
        plane.api.attempt("PATCH", f"{pod_path(pod)}/status", {"status": {"conditions": None}})
    plane.start_scheduler()


def _await_quiet(plane: ControlPlane, deadline: float, polls: int) -> Snapshot:
    snapshot, quiet = observe(plane), 0
    taints, taints_changed = _unreachable_taints(plane, snapshot), time.monotonic()
    stalled = 0
    while True:
        pause(1)
        previous, snapshot = snapshot, observe(plane)
        if (current := _unreachable_taints(plane, snapshot)) != taints:
            taints, taints_changed = current, time.monotonic()
        work = next(_outstanding_work(plane, snapshot), None)
        has_changed = previous.versions() != snapshot.versions()
        quiet = 0 if work or has_changed else quiet + 1
        stalled = stalled + 1 if not has_changed and _admission_has_refused(plane) else 0
        if stalled >= STALLED_POLLS:
            return snapshot
        # Whether Kubernetes spares a lost node is under test, so wait out the rate limit.
        spared = any("NoExecute" not in effects for effects in taints.values())
        if quiet >= polls and not (spared and time.monotonic() < taints_changed + 1.5 * EVICTION_SECONDS):
            return snapshot
        if time.monotonic() > deadline:
            raise SpoiledError(f"the cluster did not settle: {work or 'it keeps changing'}")


def _admission_has_refused(plane: ControlPlane) -> bool:
    return plane.webhook.has_failed or bool(REFUSED_POD.search(plane.processes.log("manager")))


def _unreachable_taints(plane: ControlPlane, snapshot: Snapshot) -> dict[str, set[str]]:
    """Map each lost node to the effects of its unreachable taints."""
    nodes = {node["metadata"]["name"]: node for node in snapshot.of_kind("Node")}
    return {name: unreachable_effects(nodes[name]) for name in nodes.keys() - plane.kubelets.alive}


def _outstanding_work(plane: ControlPlane, snapshot: Snapshot) -> Iterator[str]:
    for node, effects in _unreachable_taints(plane, snapshot).items():
        if "NoSchedule" not in effects:
            yield f"the loss of {node} has not been noticed"
    for pod in filter(plane.kubelets.has_work, snapshot.of_kind("Pod")):
        yield f"{qualified_name(pod)} awaits its kubelet"
    yield from snapshot.outstanding_work()
