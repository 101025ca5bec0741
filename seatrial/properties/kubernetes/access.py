"""Access control properties: all traffic goes through an API server, which authorizes each request.

Properties that read ``members[0]`` are used only in scenarios with a single etcd member.
"""

from seatrial.core.process import Message, ProcessId
from seatrial.core.property import PropertyResult, Shape, always, each_step, sometimes
from seatrial.model.kubernetes.api.objects import Pod, Role
from seatrial.model.kubernetes.api.requests import (
    Ask,
    Ended,
    Heartbeat,
    Payload,
    Report,
    Request,
    Result,
)
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.store.state import ETCD, Store
from seatrial.model.kubernetes.user import User
from seatrial.support.text import say


def _is_api_endpoint(process: ProcessId) -> bool:
    return process.startswith("apiserver-") or process == BALANCER


@always(Shape.MESSAGE, Payload, cites="Kubernetes documentation, Components")
def all_traffic_via_apiserver(message: Message) -> PropertyResult:
    """Every control-plane message is sent to or by an API server.

    A client's attempt to contact etcd directly is not a violation, but a response from etcd is.
    """
    is_direct_request = isinstance(message.payload, Ask) and message.destination == ETCD
    if is_direct_request or _is_api_endpoint(message.source) or _is_api_endpoint(message.destination):
        return None
    return say("{} sends a message directly to {}: {}", message.source, message.destination, message.payload)


def is_entitled(user: User, request: Request) -> bool:
    """Return whether a request should be authorized, without `Kubernetes.authorize_request`.

    A kubelet may send only status updates and heartbeats for its own node. Other clients may send the rest,
    unless they are anonymous or may only view.
    """
    if user.who.role in {Role.ANONYMOUS, Role.VIEWER}:
        return False
    is_kubelet = user.who.role is Role.KUBELET
    if isinstance(request, Report | Ended | Heartbeat):
        return is_kubelet and request.node == user.who.node
    return not is_kubelet


@always(Shape.ONE, User, cites="Kubernetes documentation, Using Node authorization")
def unauthorised_is_refused(user: User) -> PropertyResult:
    """An unauthorized request is never acknowledged."""
    for request, result in user.outcomes:
        if result is Result.ACKNOWLEDGED and not is_entitled(user, request):
            return say("{} is {}, and was allowed to {}", user.id, user.who, request)
    return None


@always(Shape.ONE, Store, cites="Kubernetes documentation, Using Node authorization")
def pod_ip_in_node_cidr(store: Store) -> PropertyResult:
    """The stored address of a pod is in the range of its node."""
    for member in store.members:
        for pod in member.data.values(Pod):
            if pod.address is not None and not pod.address.startswith(f"{pod.node}/"):
                return say(
                    "pod {0} on {1} is said to be at {2}, which is not of {1}",
                    pod.name,
                    pod.node,
                    pod.address,
                )
    return None


@each_step(Store, cites="Kubernetes documentation, Authorization")
def no_unauthorized_deletion(before: Store, after: Store) -> PropertyResult:
    """No pod is deleted without an authorized request."""
    remaining = {(pod.name, pod.uid) for pod in after.members[0].data.values(Pod) if not pod.deleting}
    deleted = [pod for pod in before.members[0].data.values(Pod) if (pod.name, pod.uid) not in remaining]
    return say("{} is deleted, but no client that may delete it has asked", deleted[0]) if deleted else None


@sometimes(Shape.ONE, User)
def request_refused(user: User) -> PropertyResult:
    """A request is refused."""
    refused = [request for request, result in user.outcomes if result is Result.REFUSED]
    return say("{} was refused: {}", user.id, refused[0]) if refused else None


@sometimes(Shape.ONE, User)
def request_allowed(user: User) -> PropertyResult:
    """An authorized request is acknowledged."""
    acknowledged = [request for request, result in user.outcomes if result is Result.ACKNOWLEDGED]
    return say("{} was allowed: {}", user.id, acknowledged[0]) if acknowledged else None
