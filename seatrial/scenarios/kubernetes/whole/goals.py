"""The goals that a whole cluster must meet once it has settled.

A goal only inspects a state. Before `writes_succeed` or `new_pod_runs` is evaluated, the caller must
therefore send the write or create the pod. These two goals judge the outcome of that last request.
"""

from collections.abc import Collection

from attrs import evolve

from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.kubernetes.api.objects import Node, Pod, Scale
from seatrial.model.kubernetes.api.requests import Create, Result
from seatrial.model.kubernetes.placement import blocking_constraint
from seatrial.model.kubernetes.spec import KUBECTL, USER
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.workloads import Constraint, ConstraintKind, pods_of, workload_named
from seatrial.properties.kubernetes.serving import count_serving, without_proxy
from seatrial.scenarios.kubernetes.display.explanation import Locals, state_of, view_of
from seatrial.scenarios.kubernetes.whole.health import (
    health_of,
    is_tolerated,
    needed_replicas,
    restored_replicas,
)
from seatrial.support.text import Identifier, say


@always(Shape.ALL, object, cites="")
def writes_succeed(states: Locals) -> PropertyResult:
    """Once the cluster has settled, a write is acknowledged, whichever way it takes."""
    if last_created(states, USER) is not None:
        return None
    view = view_of(states)
    if view.outage:
        return view.outage
    failing = [host for host in view.balancer or () if view[host].api != "serving"]
    if view.degraded:
        return say("some writes time out: API servers still use a member without a leader")
    return say("the writes that go through {} fail", failing or say("the load balancer"))


@always(Shape.ALL, object, cites="")
def new_pod_runs(states: Locals) -> PropertyResult:
    """Once the cluster has settled, a new pod is bound and started."""
    view = view_of(states)
    pod = last_created(states, KUBECTL.id)
    if view.outage or not isinstance(pod, Pod):
        return view.outage or say("a new pod cannot be created")
    if pod.name in view.running and view[pod.name].phase == "Running":
        return None
    return say("a new pod stays Pending")


def _lacks_controllers(states: Locals) -> PropertyResult:
    view = view_of(states)
    if any(view[host].runs("controller-manager") for host in view.serving):
        return None
    return say("no controller manager works, so no workload gets a new pod")


controllers_run = evolve(new_pod_runs, check=_lacks_controllers)
"""A second check of ``new-pod-runs``: a controller manager works. A pod that a user creates needs none."""


def _pod_is_untried(states: Locals) -> PropertyResult:
    if view_of(states).outage or last_created(states, KUBECTL.id) is not None:
        return new_pod_runs(states)
    return say("a new pod would not run")


untried_pod_runs = evolve(new_pod_runs, check=_pod_is_untried)
"""``new-pod-runs`` for a run that ends before the pod is created. The replay creates it, and so decides."""


@always(Shape.ALL, object, cites="")
def replicas_restored(states: Locals) -> PropertyResult:
    """Once the cluster has settled, every workload has its replicas running on Ready nodes."""
    return missing_replicas(states, None, accepts_enough=True)


def _lacks_routes(states: Locals) -> PropertyResult:
    view = view_of(states)
    for host in without_proxy(view):
        is_ready = host.node is not None and host.node.is_ready
        if is_ready and not set(view.endpoints) <= set(host.routes):
            return say("kube-proxy on {} has stopped, so it has no route to a new replica", host.name)
    return None


routes_restored = evolve(replicas_restored, check=_lacks_routes)
"""A second check of ``replicas-restored``: no Ready node's stopped kube-proxy lacks a route to a replica."""


@always(Shape.ALL, object, cites="")
def keeps_serving(states: Locals) -> PropertyResult:
    """Right after each event, and once the cluster has settled, every workload has a replica that serves."""
    return health_of(states, view_of(states)).interruption


def missing_replicas(
    states: Locals, workloads: Collection[str] | None, *, accepts_enough: bool = False
) -> PropertyResult:
    """Return a message if one of `workloads` lacks its number of running replicas on Ready nodes, or None.

    None stands for all workloads. With `accepts_enough`, one that needs only a quorum passes if a majority of
    its replicas is connected, and one with a disruption budget if it has the replicas that this asks for.
    """
    view = view_of(states)
    replicas = restored_replicas(view)
    network = state_of(Network, states)
    store = state_of(ReplicatedStore, states)
    for scale in store.latest.values(Scale):
        count = sum(replica.workload == scale.name for replica in replicas)
        has_majority = count_serving(scale, [replicas], network) >= needed_replicas(scale)
        is_within_budget = is_tolerated(workload_named(network.workloads, scale.name), count, view)
        has_enough = is_within_budget or (scale.needs_majority_ and has_majority)
        if count == scale.replicas or (accepts_enough and has_enough):
            continue
        if workloads is None or scale.name in workloads:
            text = say(
                "{} has {} of its {} replicas on Ready nodes", Identifier(scale.name), count, scale.replicas
            )
            rule = unmet_constraint(states, scale.name)
            return (
                say("{}, because no node satisfies {}", text, describe_constraint(rule, scale.name))
                if rule
                else text
            )
    return None


def unmet_constraint(states: Locals, name: str) -> Constraint | None:
    """Return the rule that keeps a Pending pod of a workload off the Ready nodes, if there is one."""
    data = state_of(ReplicatedStore, states).latest
    pods, nodes = data.values(Pod), data.values(Node)
    if all(pod.node for pod in pods_of(name, pods)):
        return None
    ready = [node.name for node in nodes if node.capacity and not node.tainted]
    return blocking_constraint(workload_named(state_of(Network, states).workloads, name), ready, nodes, pods)


def describe_constraint(constraint: Constraint, workload: str) -> str:
    """Return a phrase for one of a workload's rules, such as "its anti-affinity by zone"."""
    if constraint.kind is ConstraintKind.VOLUME:
        return say("its volume, which only one node can have")
    domain = say("by zone") if constraint.by_zone else say("by host")
    if constraint.kind is ConstraintKind.APART:
        others = [Identifier(name) for name in constraint.counted if name != workload]
        return (
            say("its anti-affinity {} with {}", domain, others)
            if others
            else say("its anti-affinity {}", domain)
        )
    if constraint.honors_taints:
        return say("its topology spread {}", domain)
    return say("its topology spread {}, which also counts lost and control-plane nodes", domain)


def last_created(states: Locals, client: str) -> object:
    """Return the object that a client's last request created, or None if it was no acknowledged creation."""
    user = next(local for local in states if isinstance(local, User) and local.id == client)
    match user.outcomes:
        case (*_, (Create(value=value), Result.ACKNOWLEDGED)):
            return value
    return None


GOALS = {goal.name: goal for goal in (writes_succeed, new_pod_runs, replicas_restored)}
