"""Simulated kubelets. They renew leases, report pods as running and finish deletions; no container runs."""

import random
import threading
from collections.abc import Callable
from datetime import UTC, datetime
from http import HTTPStatus

from conformance.api import Api, pod_path
from conformance.manifests import NEVER_READY_IMAGE, Json
from conformance.snapshot import condition, is_ready, is_terminating

LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
ATTACHMENTS = "/apis/storage.k8s.io/v1/volumeattachments"

PROMPTNESS = 0.7
"""Probability that a pod is handled in one pass. Uneven delays vary the order of events."""


def _now(fraction: str = "") -> str:
    return datetime.now(UTC).strftime(f"%Y-%m-%dT%H:%M:%S{fraction}Z")


def ready_status() -> Json:
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": _now(), "lastTransitionTime": _now()}
    return {"conditions": [ready]}


def register_node(api: Api, node: Json) -> None:
    name = node["metadata"]["name"]
    lease = {"holderIdentity": name, "renewTime": _now(".%f")}
    api.request("POST", LEASES, {"metadata": {"name": name}, "spec": lease})
    api.create(node | {"status": node["status"] | ready_status()})


def renew_lease(api: Api, node: str) -> bool:
    status, _ = api.attempt("PATCH", f"{LEASES}/{node}", {"spec": {"renewTime": _now(".%f")}})
    return status == HTTPStatus.OK


def sync_pod(api: Api, pod: Json, *, healthy: bool) -> None:
    """Finish the deletion of a pod, or report it as running."""
    identity = {"uid": pod["metadata"]["uid"]}
    if is_terminating(pod):
        if pod["metadata"].get("finalizers"):  # a Job may wait for the end of the containers
            api.attempt(
                "PATCH", f"{pod_path(pod)}/status", {"metadata": identity, "status": {"phase": "Failed"}}
            )
        api.attempt("DELETE", pod_path(pod), {"gracePeriodSeconds": 0, "preconditions": identity})
        return
    ready = {"type": "Ready", "status": str(healthy), "lastTransitionTime": _now()}
    others = [item for item in pod["status"].get("conditions", []) if item["type"] != "Ready"]
    status = {
        "phase": "Running",
        "startTime": pod["status"].get("startTime") or _now(),
        "conditions": [*others, ready],
    }
    api.attempt("PATCH", f"{pod_path(pod)}/status", {"metadata": identity, "status": status})


class Kubelets:
    """The kubelets of all nodes.

    A kubelet reports its node as Ready only once. A live node that is taken for unreachable therefore stays
    so, and the spoiled run cannot go unnoticed.
    """

    def __init__(self, api: Api) -> None:
        self.alive: frozenset[str] = frozenset()
        self.failing: frozenset[str] = frozenset()
        """UIDs of the pods whose readiness probe fails, although that of a replacement will pass."""
        self._api = api
        self._closed = threading.Event()
        self._threads = [
            threading.Thread(target=self._repeat, args=job)
            for job in ((self._renew_leases, 2.0), (self._sync_pods, 0.7), (self._attach_volumes, 1.0))
        ]

    def start(self) -> None:
        for thread in self._threads:
            thread.start()

    def close(self) -> None:
        self._closed.set()
        for thread in filter(threading.Thread.is_alive, self._threads):
            thread.join()

    def register(self, node: Json) -> None:
        register_node(self._api, node)
        self.alive |= {node["metadata"]["name"]}

    def silence(self, *nodes: str) -> None:
        self.alive -= set(nodes)

    def has_work(self, pod: Json) -> bool:
        """Return whether a live kubelet has yet to act on the pod."""
        if pod["spec"].get("nodeName") not in self.alive:
            return False
        return is_terminating(pod) or not condition(pod, "Ready") or is_ready(pod) != self._healthy(pod)

    def _healthy(self, pod: Json) -> bool:
        image = pod["spec"]["containers"][0]["image"]
        return image != NEVER_READY_IMAGE and pod["metadata"]["uid"] not in self.failing

    def _repeat(self, job: Callable[[], None], seconds: float) -> None:
        while not self._closed.wait(seconds):
            job()

    def _renew_leases(self) -> None:
        for node in sorted(self.alive):
            renew_lease(self._api, node)

    def _attach_volumes(self) -> None:
        """Stand in for a CSI driver's attacher."""
        _, answer = self._api.attempt("GET", f"{ATTACHMENTS}?resourceVersion=0")
        for item in answer.get("items", []):
            if not item["status"]["attached"]:
                path = f"{ATTACHMENTS}/{item['metadata']['name']}/status"
                self._api.attempt("PATCH", path, {"status": {"attached": True}})

    def _sync_pods(self) -> None:
        # Version 0 reads the server's cache. Every write names the UID, so a stale pod does no harm.
        _, answer = self._api.attempt("GET", "/api/v1/pods?resourceVersion=0")
        for pod in answer.get("items", []):
            if self.has_work(pod) and random.random() < PROMPTNESS:
                sync_pod(self._api, pod, healthy=self._healthy(pod))
