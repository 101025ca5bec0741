"""A simulated kubelet that has its own connection, and recovers after a fault."""

import time
from http import HTTPStatus

from conformance.api import Api
from conformance.ha.commands import Timers
from conformance.kubelets import ready_status, renew_lease, sync_pod
from conformance.snapshot import is_ready, is_terminating


class Kubelet:
    def __init__(self, api: Api, node: str, timers: Timers, *, takes_pods: bool) -> None:
        self._api = api
        self._node = node
        self._timers = timers
        self._takes_pods = takes_pods
        self._next_heartbeat = 0.0

    def run_once(self) -> None:
        """Send a heartbeat if one is due, and bring the status of the node and its pods up to date."""
        now = time.monotonic()
        if now >= self._next_heartbeat:
            if not self._heartbeat():
                self._api.close()  # like a real kubelet, so that the balancer chooses again
                return
            # Half a poll early, so that jitter does not postpone it by a whole poll.
            self._next_heartbeat = now + self._timers.heartbeat - self._timers.pod_poll / 2
        if self._takes_pods:
            self._sync_pods()

    def _heartbeat(self) -> bool:
        if not renew_lease(self._api, self._node):
            return False
        path = f"/api/v1/nodes/{self._node}"
        status, stored = self._api.attempt("GET", f"{path}?resourceVersion=0")
        if status == HTTPStatus.OK and not is_ready(stored):
            self._api.attempt("PATCH", f"{path}/status", {"status": ready_status()})
        return True

    def _sync_pods(self) -> None:
        path = f"/api/v1/pods?resourceVersion=0&fieldSelector=spec.nodeName={self._node}"
        for pod in self._api.attempt("GET", path)[1].get("items", []):
            if is_terminating(pod) or not is_ready(pod):
                sync_pod(self._api, pod, healthy=True)
