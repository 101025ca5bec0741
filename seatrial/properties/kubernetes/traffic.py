"""Properties and witnesses of kube-proxy and of the load balancer.

Properties that read ``members[0]`` are used only in scenarios with a single etcd member.
"""

from typing import Any

from attrs import evolve

from seatrial.core.process import ProcessId
from seatrial.core.property import PropertyResult, Shape, always, each_step, sometimes
from seatrial.model.kubernetes.api.objects import Address, Endpoints, ProcessState
from seatrial.model.kubernetes.api.requests import Result
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.kubernetes.user import User
from seatrial.properties.kubernetes.pods import running_pods, stored_and_running_pods
from seatrial.properties.kubernetes.store import IGNORED_STATE, instances
from seatrial.support.text import say


def backends_and_running_pods(state: ProcessState) -> ProcessState:
    """Project a local state onto kube-proxy rules and pod sandboxes."""
    return Proxy(state.id, state.backends) if isinstance(state, Proxy) else running_pods(state)


def backends_and_faults(state: Any) -> Any:
    """Project a local state onto kube-proxy rules, sandboxes, etcd data and partitions."""
    if isinstance(state, Faults):
        return Faults(cut=state.cut)
    return stored_and_running_pods(state) if isinstance(state, Store) else backends_and_running_pods(state)


def balancer_and_user(state: ProcessState) -> ProcessState:
    """Project a local state onto the last backend used, API server health and request outcomes."""
    if isinstance(state, Balancer):
        return Balancer(state.id, (), (), state.last)
    if isinstance(state, User):
        return User(state.id, state.who, state.outcomes)
    return evolve(state, cache=None, watches=False) if isinstance(state, Apiserver) else IGNORED_STATE


@each_step(Proxy, cites="Kubernetes documentation, Virtual IPs and service proxies")
def proxy_keeps_its_rules(before: Proxy, after: Proxy) -> PropertyResult:
    """kube-proxy changes its rules only on receiving a list response."""
    if before.backends == after.backends or (before.lists and not after.lists):
        return None
    return say("{} changed its rules without a new list", after.id)


@always(Shape.ONE, Balancer, cites="Kubernetes documentation, Kubernetes API health endpoints")
def health_check_is_accurate(balancer: Balancer) -> PropertyResult:
    """An API server that passes a health check is responsive."""
    if not balancer.fooled_by:
        return None
    return say("{} passed its health check, but answers nobody", min(balancer.fooled_by))


@always(Shape.ONE, Balancer, cites="the risk is described in kubernetes/kubernetes#48638")
def forwards_only_to_healthy(balancer: Balancer) -> PropertyResult:
    """The load balancer never forwards to an API server that failed its last health check."""
    if not balancer.astray:
        return None
    return say("the balancer still forwards to {}, which has failed its health check", min(balancer.astray))


def stale_backend(states: tuple[Any, ...]) -> tuple[ProcessId, Address] | None:
    """Return a proxy and one of its backend addresses that has no pod, if any."""
    nodes = {str(state.node): state for state in instances(Kubelet, states)}
    for state in instances(Proxy, states):
        for address in sorted(state.backends):
            node = nodes.get(address.split("/")[0])  # an address is NODE/NUMBER
            if node is not None and address not in {sandbox.address for sandbox in node.sandboxes}:
                return state.id, address
    return None


@sometimes(Shape.ALL, object, cites="kubernetes/kubernetes#28674, #67875", projection=backends_and_faults)
def dead_backend_kept(states: tuple[Any, ...]) -> PropertyResult:
    """A partitioned kube-proxy routes traffic to an endpoint that has been removed."""
    stale = stale_backend(states)
    partitioned = [state.cut for state in instances(Faults, states)]
    stores = [state.members[0].data for state in instances(Store, states)]
    current = {
        address for data in stores for service in data.values(Endpoints) for address in service.addresses
    }
    if stale is None:
        return None
    proxy, backend = stale
    if proxy not in partitioned[0] or backend in current:
        return None
    return say("{} is cut off and sends connections to {}, where nothing runs", proxy, backend)


@sometimes(Shape.STEP, Proxy, cites="Kubernetes documentation, Virtual IPs and service proxies")
def dead_backend_dropped(before: Proxy, after: Proxy) -> PropertyResult:
    """kube-proxy drops an endpoint that has been removed."""
    dropped = before.backends - after.backends
    return say("{} drops {}", after.id, min(dropped)) if dropped else None


@sometimes(
    Shape.ALL,
    ProcessState,
    cites="the risk is described in kubernetes/kubernetes#48638, #99602",
    projection=balancer_and_user,
)
def stuck_on_dead_apiserver(states: tuple[ProcessState, ...]) -> PropertyResult:
    """Two requests time out because the load balancer uses an unresponsive API server."""
    unresponsive = {state.id for state in instances(Apiserver, states) if not state.answers}
    timed_out = any(
        isinstance(state, User) and [result for _, result in state.outcomes].count(Result.UNKNOWN) > 1
        for state in states
    )
    last = {state.last for state in instances(Balancer, states) if state.last is not None}
    stuck = last & unresponsive
    return say("the user gave up twice on {}", min(stuck)) if timed_out and stuck else None


@sometimes(Shape.ONE, User, cites="the risk is described in kubernetes/kubernetes#48638")
def retry_succeeds(user: User) -> PropertyResult:
    """A request times out and its retry gets a response."""
    results = [result for _, result in user.outcomes]
    if Result.UNKNOWN in results and results[-1] is not Result.UNKNOWN:
        unknown = results.index(Result.UNKNOWN) + 1
        return say("request {} was answered, after request {} was not", len(results), unknown)
    return None
