"""The goals that a settled cluster's objects and nodes must meet, as far as its faults allow."""

from collections.abc import Iterator
from itertools import product

from attrs import evolve

from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.kubernetes.api.objects import Endpoints, Leadership
from seatrial.model.kubernetes.api.requests import Delete
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.runtime import in_order
from seatrial.model.kubernetes.spec import proxy_on
from seatrial.model.kubernetes.whole.layout import OPERATOR
from seatrial.scenarios.kubernetes.display.explanation import Locals
from seatrial.scenarios.kubernetes.whole.goals import missing_replicas, replicas_restored
from seatrial.scenarios.kubernetes.whole.recovery.expectations import Expectations
from seatrial.support.text import Identifier, say

owed_replicas_restored = evolve(
    replicas_restored, check=lambda states: missing_replicas(states, Expectations(states).owed_workloads)
)


@always(Shape.ALL, object, cites="")
def nodes_converge(states: Locals) -> PropertyResult:
    """Once the cluster has settled, a Node is Ready if and only if its kubelet reaches the API."""
    expected = Expectations(states)
    for name in expected.kubelets:
        node = expected.nodes.get(name)
        is_ready = node is not None and not node.tainted and not node.no_execute
        if name in expected.reachable and not is_ready:
            return say("{} is not Ready, although its kubelet reaches the API", name)
        if name not in expected.reachable and is_ready:
            return say("{} stays Ready, although its kubelet does not reach the API", name)
    return None


@always(Shape.ALL, object, cites="")
def pods_converge(states: Locals) -> PropertyResult:
    """Once the cluster has settled, pods are bound or evicted, and each node runs exactly its own."""
    expected = Expectations(states)
    problems = [*_stuck_objects(expected)]
    for name, kubelet in expected.kubelets.items():
        if name in expected.informed:
            problems += _wrong_sandboxes(expected, name)
        if not kubelet.works or not kubelet.knows_pods:
            continue
        for sandbox in in_order(kubelet.sandboxes):
            if not sandbox.is_running:
                problems.append(say("the container of {} on {} is not restarted", sandbox.pod, name))
    return next(iter(problems), None)


def _stuck_objects(expected: Expectations) -> Iterator[str]:
    """Yield a message for each pod that should have been removed, bound or evicted, and a wrong pod count."""
    for pod in expected.pods:
        if pod.deleting:
            if pod.node is None or pod.node in expected.informed:
                yield say("{} stays Terminating", pod.name)
        elif pod.node is None and expected.has_scheduler and (nodes := expected.nodes_for(pod)):
            yield say("{} is never bound, although {} has room", pod.name, nodes[0])
        elif expected.owes_eviction(pod):
            yield say("{} is never evicted from the unreachable node {}", pod.name, pod.node)
    for name in expected.deployments if expected.has_controllers else ():
        count = sum(not pod.deleting for pod in expected.pods_of(name))
        if count != expected.replicas[name]:
            yield say(
                "the number of pods of {} is {} instead of {}",
                Identifier(name),
                count,
                expected.replicas[name],
            )


def _wrong_sandboxes(expected: Expectations, node: str) -> Iterator[str]:
    """Yield a message for each difference between the pods that a node runs and those that the API shows."""
    kubelet = expected.kubelets[node]
    sandboxes = {sandbox.uid: sandbox for sandbox in in_order(kubelet.sandboxes)}
    bound = {pod.uid: pod for pod in expected.pods if pod.node == node and not pod.deleting}
    for uid, sandbox in sandboxes.items():
        if uid not in bound:
            yield say("{} keeps running on {}", sandbox.pod, node)
        elif sandbox.is_running and bound[uid].address != sandbox.address:
            yield say("the API never learns that {} runs on {}", sandbox.pod, node)
    for uid, pod in bound.items():
        if uid not in sandboxes and len(sandboxes) < kubelet.capacity:
            yield say("{} is bound to {}, but never starts", pod.name, node)


@always(Shape.ALL, object, cites="")
def endpoints_converge(states: Locals) -> PropertyResult:
    """Once the cluster has settled, each Service's endpoints are its started pods on reachable nodes."""
    expected = Expectations(states)
    lost = expected.nodes.keys() - expected.reachable
    for endpoints in expected.store.latest.values(Endpoints):
        pods = expected.pods_of(endpoints.name)
        wanted = {pod.address for pod in pods if pod.address and not pod.deleting and pod.node not in lost}
        if missing := wanted - endpoints.addresses:
            return say("the Service never gets the endpoint {}", min(missing))
        if stale := endpoints.addresses - wanted:
            return say("the Service keeps the endpoint {}", min(stale))
    return None


@always(Shape.ALL, object, cites="")
def routes_converge(states: Locals) -> PropertyResult:
    """Once the cluster has settled, the load balancer and each connected kube-proxy have current routes."""
    expected = Expectations(states)
    if unused := [host for host in expected.backends if host not in expected.pool]:
        return say("the load balancer never forwards to {}, whose API server works", unused[0])
    if expected.candidates and not expected.pool:
        return say(
            "no host takes the virtual IP, although the API server on {} works", expected.candidates[0]
        )
    data = expected.store.latest
    for node, service in product(expected.kubelets, data.values(Endpoints)):
        proxy = expected.locals[proxy_on(node)]
        if not proxy.is_up or proxy.has_missed(data.find(service.key)) or not expected.reaches_api(proxy.id):
            continue
        routes = {address for name, address in proxy.service_routes if name == service.name}
        if missing := service.routes - routes:
            return say("kube-proxy on {} never routes to {}", node, min(missing))
        if stale := routes - service.routes:
            return say("kube-proxy on {} keeps routing to {}", node, min(stale))
    return None


@always(Shape.ALL, object, cites="client-go, tools/leaderelection")
def leases_move_forward(states: Locals) -> PropertyResult:
    """A late renewal does not take a lease back from its new holder."""
    stored = {lease.name: lease for lease in Expectations(states).store.latest.values(Leadership)}
    for local in states:
        seen = local.memory.lease if isinstance(local, Component) and local.memory else None
        if isinstance(seen, Leadership) and seen.transitions > stored.get(seen.name, seen).transitions:
            return say("{} has taken its lease back from {}", stored[seen.name].holder, seen.holder)
    return None


# These depend on how a state was reached, so `procedure` decides when they apply.


@always(Shape.ALL, object, cites="")
def pods_fit(states: Locals) -> PropertyResult:
    """While the cluster settles, no node is given more pods than it has room for."""
    expected = Expectations(states)
    full = [name for name in expected.kubelets if expected.room_on(name) < 0]
    return say("more pods are bound to {} than fit there", full[0]) if full else None


@always(Shape.ALL, object, cites="Kubernetes documentation, Nodes, Rate limits on eviction")
def evictions_pause(states: Locals) -> PropertyResult:
    """No eviction begins in an unhealthy zone, or while all nodes are unreachable."""
    expected = Expectations(states)
    for name, node in expected.nodes.items():
        if node.no_execute and expected.pauses_evictions(name, expected.untainted):
            return say("{} is tainted NoExecute, although too many nodes are unreachable", name)
    return None


@always(Shape.ALL, object, cites="Kubernetes documentation, Virtual IPs and service proxies")
def routes_survive(states: Locals) -> PropertyResult:
    """A kube-proxy that cannot reach the API keeps its routes."""
    expected = Expectations(states)
    for node in expected.kubelets:
        proxy = expected.locals[proxy_on(node)]
        if proxy.is_up and not proxy.backends and not expected.reaches_api(proxy.id):
            return say("kube-proxy on {} is cut off, and has dropped its routes", node)
    return None


@always(Shape.ALL, object, cites="etcd documentation, Disaster recovery")
def backup_restores(states: Locals) -> PropertyResult:
    """Once the control plane has stopped, a restore gives etcd exactly the objects of the backup."""
    store = Expectations(states).store
    if store.snapshot is None or store.latest.items == store.snapshot.items:
        return None
    return say("etcd does not get the objects of the backup")


@always(Shape.ALL, object, cites="Kubernetes documentation, ReplicaSet, Scaling a ReplicaSet")
def pending_pods_go_first(states: Locals) -> PropertyResult:
    """A Deployment that scales down deletes no running pod while it has a Pending one."""
    expected = Expectations(states)
    for pods in map(expected.pods_of, expected.deployments):
        deleted = [pod.name for pod in pods if pod.address and pod.deleting and not pod.evicted]
        pending = [pod.name for pod in pods if not pod.address and not pod.deleting]
        if deleted and pending:
            return say("the running pod {} is deleted, although {} is Pending", deleted[0], pending[0])
    return None


@always(Shape.ALL, object, cites="Kubernetes documentation, Pod lifecycle, Forced pod termination")
def forced_deletion_is_immediate(states: Locals) -> PropertyResult:
    """A pod that the operator has just deleted by force is not in the API."""
    expected = Expectations(states)
    operator = expected.locals.get(OPERATOR.id)
    match operator.outcomes if operator else ():
        case (*_, (Delete(key=(_, name), force=True), _)) if expected.store.latest.pod(name):
            return say("{} stays in the API after a forced deletion", name)
    return None
