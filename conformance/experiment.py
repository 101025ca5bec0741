"""Apply one generated failure to one generated cluster on a new control plane."""

import shutil
from pathlib import Path
from typing import Literal

from conformance.controlplane import ControlPlane, control_plane
from conformance.draining import drain
from conformance.generator import Scenario
from conformance.manifests import manifest
from conformance.recording import DUMP, FINAL_DUMP, MEMBERS, Outcome
from conformance.settling import observe, settle
from conformance.snapshot import Snapshot, is_ready
from conformance.waiting import SpoiledError, wait_for


def record(programs: Path, scenario: Scenario, directory: Path) -> Outcome:
    """Run a scenario, and replace the directory with its dumps and its outcome."""
    with control_plane(programs, max(1, len(scenario.etcd_nodes))) as plane:
        before = _load(plane, scenario)
        files = {DUMP: plane.dump()}
        if scenario.lists_members:
            files[MEMBERS] = plane.etcdctl("cp1", "member", "list", "-w", "json")
        _require_unchanged(plane, before)
        all_nodes = plane.kubelets.alive

        drained = _drain_in_turn(plane, scenario.drain, uncordons=scenario.rolling)
        plane.kubelets.silence(*scenario.lost_nodes)
        plane.processes.kill(*set(scenario.lost_nodes) & set(scenario.etcd_nodes))

        writes = plane.accepts_writes()
        after = before  # without writes the stored objects can neither change nor be read
        if writes:
            after = settle(plane)
            files[FINAL_DUMP] = plane.dump()
            _require_unchanged(plane, after)

    result: Literal["completes", "blocks"] = "completes" if drained == scenario.drain else "blocks"
    failed = {*scenario.lost_nodes, *scenario.drain}
    workloads = before.workloads()
    outcome = Outcome(
        seed=scenario.seed,
        lose=scenario.lose,
        drain=scenario.drain,
        writes=writes,
        drain_result=result if scenario.drain else None,
        drained=drained,
        rolling=scenario.rolling,
        ready_before={name: before.ready_pods(name, all_nodes) for name in workloads},
        ready={name: after.ready_pods(name, plane.kubelets.alive) for name in workloads},
        disturbed=[
            name
            for name in workloads
            if any(pod["spec"].get("nodeName") in failed for pod in before.pods_of(name))
        ],
    )
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    for name, text in files.items():
        (directory / name).write_text(text, encoding="utf-8")
    outcome.save(directory)
    return outcome


def _load(plane: ControlPlane, scenario: Scenario) -> Snapshot:
    plane.add_nodes(scenario.nodes)
    for item in scenario.prerequisites:
        plane.api.create(item)
    wait_for(
        "the volumes to be bound",
        lambda: all(
            claim["status"]["phase"] == "Bound" for claim in plane.api.items("v1", "PersistentVolumeClaim")
        ),
    )
    for item in scenario.workloads:
        plane.api.create(item)
    snapshot = settle(plane)
    if scenario.failing:
        ready = [pod for pod in snapshot.pods_of(scenario.failing) if is_ready(pod)]
        plane.kubelets.failing = frozenset(pod["metadata"]["uid"] for pod in ready[:1])
        snapshot = settle(plane)
    if quota := scenario.quota:
        hard = {quota.resource: str(len(snapshot.pods_in(quota.namespace)) + quota.headroom)}
        plane.api.create(manifest("v1", "ResourceQuota", "cap", quota.namespace, spec={"hard": hard}))
        snapshot = settle(plane)
    for item in scenario.added:
        if "webhooks" in item:
            plane.webhook.register(item)
        else:
            plane.api.create(item)
    for item in scenario.deleted:
        plane.api.delete(item)
    return settle(plane) if scenario.added or scenario.deleted else snapshot


def _drain_in_turn(plane: ControlPlane, nodes: list[str], *, uncordons: bool) -> list[str]:
    """Start each drain as soon as the previous one completes, and return those that completed."""
    for index, node in enumerate(nodes):
        if not drain(plane, node):
            return nodes[:index]
        if uncordons:
            plane.processes.run("kubectl", "uncordon", node)
    return nodes


def _require_unchanged(plane: ControlPlane, settled: Snapshot) -> None:
    if observe(plane).versions() != settled.versions():
        raise SpoiledError("the cluster changed after it had seemed settled")
