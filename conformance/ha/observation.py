"""Let a real cluster settle, and observe it. Nothing here consults the model."""

import secrets
import time
from concurrent.futures import ThreadPoolExecutor

from conformance.api import collection_path
from conformance.controlplane import EVICTION_SECONDS
from conformance.ha import etcd
from conformance.ha.hosts import BALANCER, CONTROL_PLANES
from conformance.ha.plane import ELECTED, Plane
from conformance.manifests import Json, Workload
from conformance.snapshot import is_ready, is_terminating, unreachable_effects
from conformance.waiting import pause, within

FAULT_SECONDS = 50
"""Time for a lease to pass to another manager, for its grace period, and for dead connections to end."""

QUIET_SECONDS = EVICTION_SECONDS + 3
LIMIT_SECONDS = 90
"""A cluster that keeps changing is observed after this time."""

SAMPLES = 6
"""Requests of each kind on each route: two turns of a round robin."""

USED_KINDS = {
    "v1": ("ConfigMap", "LimitRange", "Node", "Pod", "ResourceQuota"),
    "apps/v1": ("Deployment", "ReplicaSet"),
}
ROUTES = (*CONTROL_PLANES, BALANCER)
SCRATCH = "/api/v1/namespaces/kube-public"
REQUESTS: dict[str, tuple[str, str, Json | None]] = {
    "write": ("POST", f"{SCRATCH}/configmaps", {"metadata": {"generateName": "probe-"}}),
    "read": ("GET", f"{SCRATCH}/configmaps/probe", None),
    "cached-read": ("GET", "/api/v1/namespaces/default/pods?resourceVersion=0", None),
    "readyz": ("GET", "/readyz", None),
}


def settle(plane: Plane) -> None:
    """Wait until the state stops changing. A cluster without faults is also given time to recover."""
    began = time.monotonic()
    if plane.down or plane.stopped or plane.network.cuts:
        _use_connections(plane)
        pause(began + FAULT_SECONDS - QUIET_SECONDS - time.monotonic())
        quiet = QUIET_SECONDS
    else:
        within(LIMIT_SECONDS, lambda: _has_recovered(plane))
        quiet = 6  # etcd counts a peer as healthy after five seconds
    state = _state(plane)
    changed = time.monotonic()
    while time.monotonic() < min(changed + quiet, began + LIMIT_SECONDS):
        pause(1.5)
        if (current := _state(plane)) != state:
            state = current
            changed = time.monotonic()


def _use_connections(plane: Plane) -> None:
    """Stand in for a cluster's traffic: an API server notices a cut only on connections that it uses."""
    paths = [collection_path(version, kind) for version, kinds in USED_KINDS.items() for kind in kinds]
    requests = [(via, "GET", path) for via in CONTROL_PLANES for path in paths for _ in plane.members]
    with ThreadPoolExecutor(len(requests)) as pool:
        list(pool.map(lambda request: plane.ask(*request), requests))
    for _ in plane.members:
        _check_readiness(plane)


def _check_readiness(plane: Plane) -> None:
    """Refresh /readyz. It asks etcd at most once a second, and otherwise repeats its last answer."""
    with ThreadPoolExecutor(len(CONTROL_PLANES)) as pool:
        list(pool.map(lambda via: plane.ask(via, *REQUESTS["readyz"]), CONTROL_PLANES))
    pause(1)


def observe(plane: Plane) -> Json:
    _check_readiness(plane)
    state = _state(plane)
    with ThreadPoolExecutor(len(REQUESTS) * len(ROUTES) * SAMPLES) as pool:
        samples = {}
        for kind, request in REQUESTS.items():
            samples[kind] = {
                via: [pool.submit(plane.ask, via, *request) for _ in range(SAMPLES)] for via in ROUTES
            }
            pause(0.5)
        state["new pod"] = _try_pod(plane)
    for kind, routes in samples.items():
        state[kind] = {
            via: sorted({future.result() for future in futures}) for via, futures in routes.items()
        }
    return state


def _state(plane: Plane) -> Json:
    state: Json = {component: plane.acting(component) for component in ELECTED}
    state["leaders"] = etcd.leaders(plane.members)
    if member := etcd.newest(plane.members):
        nodes = etcd.stored(member, "minions")
        pods = etcd.stored(member, "pods/default")
        state["members"] = sorted(etcd.member_ids(member))
        state["not ready"] = [_name(node) for node in nodes if not is_ready(node)]
        state["tainted"] = [_name(node) for node in nodes if "NoExecute" in unreachable_effects(node)]
        state["pods"] = sorted([_phase(pod), pod["spec"].get("nodeName", "")] for pod in pods)
        state["objects"] = [_name(item) for item in etcd.stored(member, "configmaps/default")]
    return state


def _has_recovered(plane: Plane) -> bool:
    pause(1)
    state = _state(plane)
    return (
        all(state[role] for role in ("leaders", *ELECTED))
        and not state.get("not ready")
        and not state.get("tainted")
        and all(phase == "Running" for phase, _ in state.get("pods", []))
        and all(plane.ask(via, *request).startswith("2") for via in ROUTES for request in REQUESTS.values())
        and _try_pod(plane) == "Running"
    )


def _try_pod(plane: Plane) -> str:
    """Create a pod through the balancer, outside the story's namespace, and return how far it gets."""
    name = f"probe-{secrets.token_hex(4)}"
    manifest = Workload("Pod", name, namespace="kube-public").to_manifest()

    def phase() -> str:
        member = etcd.newest(plane.members)
        pods = etcd.stored(member, "pods/kube-public") if member else []
        return next((_phase(pod) for pod in pods if _name(pod) == name), "not created")

    with ThreadPoolExecutor(SAMPLES) as pool:
        list(pool.map(lambda _: plane.ask(BALANCER, "POST", f"{SCRATCH}/pods", manifest), range(SAMPLES)))
    within(12, lambda: phase() != "Pending")
    return phase()


def _name(item: Json) -> str:
    return str(item["metadata"]["name"])


def _phase(pod: Json) -> str:
    return "Terminating" if is_terminating(pod) else str(pod["status"]["phase"])
