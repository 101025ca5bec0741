"""The controllers of a whole cluster, which has several workloads that can be scaled."""

from collections.abc import Callable, Iterator

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Endpoints, Node, Pod, Scale, StatefulPod
from seatrial.model.kubernetes.api.requests import Create, Delete, Request
from seatrial.model.kubernetes.control_plane.controllers import endpoints_update, ready_addresses
from seatrial.model.kubernetes.control_plane.decision import (
    Decision,
    Expected,
    ExpectedDeletion,
    Remembered,
    View,
)
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.workloads import pod_prefix, pods_of, workload_named, workload_of


def deployments(replica_set: Callable[..., Decision], rules: Kubernetes, view: View) -> Decision:
    """Reconcile each Deployment with `replica_set`, which sees only that one's pods and expectations."""
    remembered: Remembered = frozenset()
    requests: tuple[Request, ...] = ()
    for scale in values_in(view.items, Scale):
        if workload_named(rules.workloads, scale.name).is_stateful:
            continue
        items = frozenset(
            item
            for item in view.items
            if isinstance(item.value, Pod) and workload_of(item.value.name) == scale.name
        )
        expectations = frozenset(
            entry
            for entry in view.remembered
            if isinstance(entry, Expected | ExpectedDeletion) and workload_of(entry.pod) == scale.name
        )
        kept, sent = replica_set(
            replace(rules, replicas=scale.replicas),
            View(items, expectations),
            pod_prefix(rules.workloads, scale.name),
        )
        remembered |= kept
        requests += sent
    return remembered, requests


def stateful_sets(rules: Kubernetes, view: View) -> Decision:
    """Create or delete the next pod of each StatefulSet."""
    scales = values_in(view.items, Scale)
    stateful = (scale for scale in scales if workload_named(rules.workloads, scale.name).is_stateful)
    requests = (_next_request(rules, view, scale) for scale in stateful)
    return view.remembered, tuple(filter(None, requests))


def _next_request(rules: Kubernetes, view: View, scale: Scale) -> Request | None:
    """Create pods in order and delete them in reverse. Unless it is parallel, earlier ones must be ready."""
    reachable = {node.name for node in values_in(view.items, Node) if not node.tainted}
    pods = {pod.ordinal: pod for pod in pods_of(scale.name, values_in(view.items, StatefulPod))}
    awaited = {
        ordinal
        for ordinal, pod in pods.items()
        if pod.deleting or not pod.is_ready or pod.node not in reachable
    }
    if workload_named(rules.workloads, scale.name).is_parallel:
        awaited = set()
        pods = {ordinal: pod for ordinal, pod in pods.items() if ordinal < scale.replicas or not pod.deleting}
    for ordinal in range(scale.replicas):
        if ordinal not in pods:
            return Create(StatefulPod(f"{pod_prefix(rules.workloads, scale.name)}{ordinal}"))
        if ordinal in awaited:
            return None
    last = max(pods, default=-1)
    if last < scale.replicas or pods[last].deleting or (last in awaited and min(awaited) < last):
        return None
    return Delete(pods[last].key, pods[last].uid)


def services(rules: Kubernetes, view: View) -> Decision:
    """Update the Endpoints of each Service."""
    updates = (endpoints_update(rules, view, desired) for desired in _desired_endpoints(rules, view))
    return view.remembered, sum(updates, ())


def _desired_endpoints(rules: Kubernetes, view: View) -> Iterator[Endpoints]:
    """Yield each Service's ready addresses or, if it has none, the terminating ones that still serve.

    An evicted pod does not serve, because it was marked as not ready when its node fell silent.
    """
    all_pods = values_in(view.items, Pod)
    tainted = {node.name for node in values_in(view.items, Node) if node.tainted}
    for service in values_in(view.items, Endpoints):
        pods = pods_of(service.name, all_pods)
        ready = ready_addresses(rules, pods, tainted)
        terminating = frozenset(
            pod.address
            for pod in (() if ready else pods)
            if pod.address and pod.deleting and not pod.evicted and pod.node not in tainted
        )
        yield Endpoints(service.name, ready, terminating)
