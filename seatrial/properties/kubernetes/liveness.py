"""Liveness properties of the Kubernetes model and their fairness assumptions.

Properties that read ``members[0]`` are used only in scenarios with a single etcd member.
"""

from typing import Any

from seatrial.core.liveness import Fairness, GoalResult, eventually, leads_to
from seatrial.model.kubernetes.api.objects import ProcessState
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.runtime import State
from seatrial.properties.kubernetes.pods import (
    running_pods,
    sandboxes_in,
    stored_and_running_pods,
    stored_pods,
)
from seatrial.properties.kubernetes.traffic import backends_and_running_pods, stale_backend
from seatrial.support.text import say

RUNTIME = Fairness(
    "weak for container starts, container restarts and static pods; none for other actions",
    weak=("start", "restart-container", "static-pod"),
)

WORKING = Fairness(
    "strong for message delivery; weak for list requests, container starts and pod termination; "
    "none for other actions",
    weak=("list", "start", "end"),
    strong=("deliver", "admit"),
)


def container_failed(states: tuple[Any, ...]) -> GoalResult:
    """Describe a failed container that has not been restarted, if any."""
    for kubelet, sandbox in sandboxes_in(states):
        if State.FAILED in sandbox.containers:
            return say("a container of {} on {} has failed", sandbox.pod, kubelet.node)
    return None


@leads_to(
    ProcessState,
    container_failed,
    fairness=RUNTIME,
    cites="Kubernetes documentation, Container restart policy",
    projection=running_pods,
)
def failed_containers_are_restarted(states: tuple[Any, ...]) -> GoalResult:
    """A failed container is eventually restarted by its kubelet, even without a control plane."""
    return container_failed(states)


def terminating_pod_runs(states: tuple[Any, ...]) -> GoalResult:
    """Describe a terminating pod that still has a sandbox, if any."""
    terminating = {(pod.name, pod.uid) for pod in stored_pods(states) if pod.deleting}
    for kubelet, sandbox in sandboxes_in(states):
        if (sandbox.pod, sandbox.uid) in terminating:
            return say("{} is marked for deletion, but runs on {}", sandbox.pod, kubelet.node)
    return None


@leads_to(
    ProcessState,
    terminating_pod_runs,
    fairness=WORKING,
    cites="Kubernetes documentation, Pod lifecycle, Termination of pods",
    projection=stored_and_running_pods,
)
def terminating_pods_stop(states: tuple[Any, ...]) -> GoalResult:
    """A pod that is marked for deletion eventually terminates."""
    return terminating_pod_runs(states)


CONNECTED = Fairness(
    "strong for message delivery; weak for list requests, container starts, pod termination and "
    "healing partitions; none for other actions",
    weak=("list", "start", "end", "heal"),
    strong=("deliver", "admit"),
)


def stale_backend_served(states: tuple[Any, ...]) -> GoalResult:
    """Describe a kube-proxy rule that points to an address with no pod, if any."""
    stale = stale_backend(states)
    return None if stale is None else say("{} sends connections to {}, where nothing runs", *stale)


@leads_to(
    ProcessState,
    stale_backend_served,
    fairness=CONNECTED,
    cites="Kubernetes documentation, Virtual IPs and service proxies",
    projection=backends_and_running_pods,
)
def dead_backends_are_dropped(states: tuple[Any, ...]) -> GoalResult:
    """kube-proxy eventually removes an endpoint whose pod is gone."""
    return stale_backend_served(states)


BUSY = Fairness(
    "strong for message delivery; weak for user requests, list requests, container starts, and etcd "
    "replication and elections; none for other actions",
    weak=("submit", "list", "start", "replicate", "elect"),
    strong=("deliver", "admit"),
)


@eventually(
    Kubelet,
    fairness=BUSY,
    cites="Kubernetes documentation, Pod lifecycle",
    projection=running_pods,
)
def the_pod_runs(kubelets: tuple[Kubelet, ...]) -> GoalResult:
    """A requested pod eventually runs."""
    if any(sandbox.is_running for kubelet in kubelets for sandbox in kubelet.sandboxes):
        return None
    return "the requested pod does not run"
