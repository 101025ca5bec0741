"""Invariants that each request of a scheduler or controller is justified by the state it observed."""

from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.support.text import say


def _unjustified(component: Component, verb: str) -> str | None:
    """Return the first request with this verb that the monitor flagged, if any."""
    return min((request for request in component.unjustified if request.startswith(f"{verb} ")), default=None)


@always(Shape.ONE, Component, cites="client-go, tools/leaderelection")
def lease_is_taken_when_expired(component: Component) -> PropertyResult:
    """A component takes over a lease only if it was not renewed between two list responses."""
    request = _unjustified(component, "take")
    return say("{} asks to {}, but has not seen it expire", component.id, request) if request else None


@always(Shape.ONE, Component, cites="client-go, tools/leaderelection")
def leader_holds_lease(component: Component) -> PropertyResult:
    """A component that acts as the leader held the lease in its latest list response."""
    memory = component.memory
    if not component.elects or memory is None or not memory.leads:
        return None
    holder = memory.lease.holder if memory.lease is not None else "nobody"
    if memory.lease is not None and memory.lease.is_held_on_host_of(component.id):
        return None
    return say("{} acts as the leader, but the lease that it saw is held by {}", component.id, holder)


@always(Shape.ONE, Component, cites="kubernetes/kubernetes, kube-scheduler: OnStoppedLeading")
def standby_has_no_stale_state(component: Component) -> PropertyResult:
    """A component on standby remembers nothing from an earlier term as the leader."""
    memory = component.memory
    if memory is None or memory.leads or not memory.remembered:
        return None
    return say("{} has lost its lease, but remembers {}", component.id, min(map(str, memory.remembered)))


@always(Shape.ONE, Component, cites="Kubernetes documentation, Nodes, Heartbeats")
def taint_requires_missed_heartbeat(component: Component) -> PropertyResult:
    """A node is tainted and its pods are evicted only after it misses a heartbeat."""
    request = _unjustified(component, "taint") or _unjustified(component, "evict")
    return say("{} asks to {}, but the node is not silent", component.id, request) if request else None


@always(Shape.ONE, Component, cites="Kubernetes documentation, Service, EndpointSlices")
def endpoints_are_ready(component: Component) -> PropertyResult:
    """A Service's ready endpoints are running pods that are not terminating."""
    request = _unjustified(component, "serve")
    return (
        say("{} asks to {}, but no pod runs there that will stay", component.id, request) if request else None
    )


@always(Shape.ONE, Component, cites="Kubernetes documentation, Taints and Tolerations")
def no_pod_goes_to_a_tainted_node(component: Component) -> PropertyResult:
    """A scheduler never binds a pod to a node that it has observed as tainted."""
    request = _unjustified(component, "bind")
    return say("{} asks to {}, which it has seen tainted", component.id, request) if request else None
