"""A simulated kubelet that has its own connection, and recovers after a fault."""

from http import HTTPStatus

from conformance.api import Api
from conformance.ha.hosts import WORKERS
from conformance.kubelets import ready_status, renew_lease, sync_pod
from conformance.snapshot import is_ready, is_terminating


def run_once(api: Api, node: str) -> None:
    """Send a heartbeat, and bring the status of the node and its pods up to date."""
    if not renew_lease(api, node):
        api.close()  # like a real kubelet, so that the balancer chooses again
        return
    status, stored = api.attempt("GET", f"/api/v1/nodes/{node}?resourceVersion=0")
    if status == HTTPStatus.OK and not is_ready(stored):
        api.attempt("PATCH", f"/api/v1/nodes/{node}/status", {"status": ready_status()})
    if node in WORKERS:
        _, pods = api.attempt("GET", f"/api/v1/pods?resourceVersion=0&fieldSelector=spec.nodeName={node}")
        for pod in pods.get("items", []):
            if is_terminating(pod) or not is_ready(pod):
                sync_pod(api, pod, healthy=True)
