"""Run `kubectl drain`, and tell a blocked drain from a slow one."""

import re

from conformance.controlplane import ControlPlane
from conformance.settling import observe, settle
from conformance.snapshot import Snapshot, qualified_name
from conformance.waiting import SpoiledError, wait_for, within

PROCESS = "drain"
REFUSAL = re.compile(r'error when evicting pods/"([^"]+)" -n "([^"]+)" \(will retry')
FINAL_REFUSAL = re.compile(r"more than one PodDisruptionBudget|failed calling webhook")

REFUSAL_SECONDS = 150
"""Longest wait for a refusal. If a budget has failed to sync, kubectl silently retries for 100 s first."""


def refused_pods(log: str) -> set[str]:
    """Return the pods whose eviction kubectl will retry."""
    return {f"{namespace}/{name}" for name, namespace in REFUSAL.findall(log)}


def drain(plane: ControlPlane, node: str) -> bool:
    """Drain a node, and return whether the drain completed."""
    options = ("--ignore-daemonsets", "--delete-emptydir-data", "--force")
    plane.processes.start(PROCESS, "kubectl", "drain", node, *options)
    try:
        wait_for(
            f"the drain of {node}", lambda: _has_exited(plane) or refused_pods(_log(plane)), REFUSAL_SECONDS
        )
        # A drain that only waits for a replacement should end without a restart of the scheduler.
        within(8, lambda: _has_exited(plane))
        wait_for(f"the drain of {node}", lambda: _has_exited(plane) or _is_blocked(plane, node), 600)
        code = plane.processes.exit_code(PROCESS)
        if code and not FINAL_REFUSAL.search(_log(plane)):
            raise SpoiledError(f"kubectl drain failed: {_log(plane).strip()[-300:]}")
        return code == 0
    finally:
        plane.processes.kill(PROCESS)


def _log(plane: ControlPlane) -> str:
    return plane.processes.log(PROCESS)


def _has_exited(plane: ControlPlane) -> bool:
    return plane.processes.exit_code(PROCESS) is not None


def _pods_on(snapshot: Snapshot, node: str) -> set[str]:
    return {qualified_name(pod) for pod in snapshot.of_kind("Pod") if pod["spec"].get("nodeName") == node}


def _is_blocked(plane: ControlPlane, node: str) -> bool:
    """Return whether every remaining eviction is refused again in a cluster that has settled."""
    settled = settle(plane)
    log = _log(plane)
    waiting = refused_pods(log) & _pods_on(settled, node)
    if not waiting:
        return False

    def refused_again() -> bool:
        return waiting <= refused_pods(_log(plane)[len(log) :])

    def unchanged() -> bool:
        return observe(plane).versions() == settled.versions()

    within(REFUSAL_SECONDS, lambda: refused_again() or _has_exited(plane) or not unchanged())
    return refused_again() and unchanged()
