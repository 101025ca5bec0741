"""Behaviours of Kubernetes and etcd on which the model and the audit depend, each on a new control plane.

A check's docstring is its claim. It raises `RefutedError` if the control plane behaves otherwise.
"""

import json
import shutil
from collections.abc import Callable
from pathlib import Path

from conformance.api import pod_path
from conformance.claims import expect
from conformance.controlplane import EVICTION_SECONDS, ControlPlane, control_plane
from conformance.faults import FAULT_BEHAVIOURS
from conformance.manifests import Workload, control_plane_node, manifest, node
from conformance.planned import PLANNED_BEHAVIOURS
from conformance.scheduling import SCHEDULING_BEHAVIOURS
from conformance.schema import default_plugins, differences
from conformance.settling import observe, settle
from conformance.snapshot import is_ready, is_terminating, unreachable_effects
from conformance.waiting import SpoiledError, pause, wait_for, within


def _tainted(plane: ControlPlane, effect: str) -> set[str]:
    nodes = observe(plane).of_kind("Node")
    return {item["metadata"]["name"] for item in nodes if effect in unreachable_effects(item)}


def control_plane_nodes_count(programs: Path) -> None:
    """With Ready control-plane nodes, pods are evicted although every worker is silent."""
    with control_plane(programs) as plane:
        plane.add_nodes([*(control_plane_node(f"cp{n}") for n in (1, 2, 3)), node("w1"), node("w2")])
        plane.api.create(Workload("Deployment", "web", 4).to_manifest())
        settle(plane)
        plane.kubelets.silence("w1", "w2")
        placed = [pod for pod in settle(plane).of_kind("Pod") if "nodeName" in pod["spec"]]
        evicted = sum(map(is_terminating, placed))
        expect(evicted == 4, f"{evicted} of 4 pods were evicted")


def total_silence_removes_no_execute(programs: Path) -> None:
    """When all nodes fall silent, NoExecute is removed and NoSchedule stays."""
    with control_plane(programs) as plane:
        plane.add_nodes([node("w1"), node("w2"), node("w3")])
        plane.kubelets.silence("w1")
        wait_for("the first NoExecute taint", lambda: "w1" in _tainted(plane, "NoExecute"))
        plane.kubelets.silence("w2", "w3")
        settle(plane)
        # By a race, one of the other nodes may be tainted as the controller stops evicting.
        evicting = _tainted(plane, "NoExecute")
        expect("w1" not in evicting and len(evicting) <= 1, f"NoExecute is on {sorted(evicting)}")
        expect(len(_tainted(plane, "NoSchedule")) == 3, "a silent node lacks NoSchedule")


def unhealthy_zone_threshold(programs: Path) -> None:
    """Eviction stops in a small zone when at least 55% of its nodes, and more than two, are silent."""
    stops = {(3, 5): True, (5, 9): True, (6, 11): False, (2, 3): False}
    zones = {(silent, size): [f"{silent}-of-{size}-{n}" for n in range(size)] for silent, size in stops}
    with control_plane(programs) as plane:
        plane.add_nodes([node(name, f"zone-{size}") for (_, size), names in zones.items() for name in names])
        plane.kubelets.silence(*(name for (silent, _), names in zones.items() for name in names[:silent]))
        settle(plane)
        pause(EVICTION_SECONDS)
        evicting = _tainted(plane, "NoExecute")
    for (silent, size), names in zones.items():
        count = len(evicting.intersection(names))
        # By a race, one node may be tainted before the controller classifies the zone.
        as_claimed = count <= 1 if stops[silent, size] else count == silent
        expect(as_claimed, f"with {silent} of {size} nodes silent, {count} got NoExecute")


def scale_down_prefers_pending(programs: Path) -> None:
    """Scale-down deletes a pending pod before a running one, even if the running one is newer."""
    with control_plane(programs) as plane:
        plane.add_nodes([node("w1")])
        workload = Workload("ReplicaSet", "web")
        workload.pod["schedulerName"] = "none"
        plane.api.create(workload.to_manifest())

        def scale(replicas: int) -> None:
            path = "/apis/apps/v1/namespaces/default/replicasets/web"
            plane.api.request("PATCH", path, {"spec": {"replicas": replicas}})
            wait_for(f"{replicas} pods", lambda: len(plane.api.items("v1", "Pod")) == replicas)

        scale(1)
        pause(2)  # creation times have a resolution of one second
        scale(2)
        newer = max(plane.api.items("v1", "Pod"), key=lambda pod: pod["metadata"]["creationTimestamp"])
        binding = manifest("v1", "Binding", newer["metadata"]["name"], target={"name": "w1"})
        plane.api.request("POST", f"{pod_path(newer)}/binding", binding)
        wait_for("the newer pod to run", lambda: any(map(is_ready, plane.api.items("v1", "Pod"))))
        scale(1)
        (survivor,) = plane.api.items("v1", "Pod")
        expect(survivor["metadata"]["uid"] == newer["metadata"]["uid"], "the running pod was deleted")


def scheduler_exits_without_lease(programs: Path) -> None:
    """A scheduler that loses its lease exits."""
    lease = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler"
    with control_plane(programs) as plane:
        plane.processes.kill("scheduler")
        plane.start_scheduler(leader_election=True)
        wait_for(
            "the lease", lambda: "successfully acquired lease" in plane.processes.log("scheduler").lower()
        )
        plane.processes.require_running("scheduler")
        plane.api.request("PATCH", lease, {"spec": {"holderIdentity": "rival", "leaseDurationSeconds": 3600}})
        expect(within(60, lambda: plane.processes.exit_code("scheduler") is not None), "it kept running")
        expect("Leaderelection lost" in plane.processes.log("scheduler"), "it exited for another reason")


def wiped_member_does_not_rejoin(programs: Path) -> None:
    """A wiped etcd follower refuses to start as a new member, and panics as an existing one."""
    with control_plane(programs, members=3) as plane:
        follower, witness = [member for member in plane.members if not plane.leadership(member)[0]][:2]
        before = plane.leadership(witness)
        for state, message in (("new", "has already been bootstrapped"), ("existing", "panic: tocommit")):
            plane.processes.kill(follower)
            shutil.rmtree(plane.directory / follower, ignore_errors=True)
            plane.start_member(follower, state)
            exited = within(60, lambda: plane.processes.exit_code(follower) is not None)
            # Only the leader that has seen the member's old log makes it panic.
            if plane.leadership(witness) != before:
                raise SpoiledError("overload: etcd elected another leader")
            expect(exited, f"it kept running with --initial-cluster-state={state}")
            expect(message in plane.processes.log(follower), f"it exited without saying {message!r}")


def every_field_is_classified(programs: Path) -> None:
    """The audit's table has the fields of the OpenAPI schema, and the default admission plugins."""
    with control_plane(programs) as plane:
        openapi = json.loads(plane.processes.run("kubectl", "get", "--raw", "/openapi/v2"))
        plugins = default_plugins(plane.processes.run("kube-apiserver", "--help"))
    found = differences(openapi, plugins)
    expect(not found, "\n  ".join(found))


Behaviour = Callable[[Path], None]

BEHAVIOURS: tuple[Behaviour, ...] = (
    unhealthy_zone_threshold,
    control_plane_nodes_count,
    total_silence_removes_no_execute,
    scale_down_prefers_pending,
    scheduler_exits_without_lease,
    wiped_member_does_not_rejoin,
    every_field_is_classified,
    *SCHEDULING_BEHAVIOURS,
    *PLANNED_BEHAVIOURS,
    *FAULT_BEHAVIOURS,
)
