"""RBAC permissions: the verbs and resource kinds granted to each role.

As in Kubernetes, each controller has its own role. `Kubernetes.authorize_request` checks the permissions that
depend on a node or an object name.
"""

from collections.abc import Mapping

from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.api.requests import (
    Bind,
    Create,
    Delete,
    Request,
    Resize,
    SingleTaint,
    Taint,
    Update,
)

Grant = tuple[type[Request], str]
"""A verb and the resource kind that it applies to."""

GRANTS: Mapping[Role, frozenset[Grant]] = {
    Role.USER: frozenset(
        {
            (Create, "pod"),
            (Delete, "pod"),
            (Create, "thing"),
            (Update, "thing"),
            (Delete, "thing"),
            (Delete, "node"),
            (Resize, "scale"),
        }
    ),
    Role.KUBELET: frozenset(),
    Role.PROXY: frozenset(),
    Role.ANONYMOUS: frozenset(),
    Role.VIEWER: frozenset(),
    Role.SCHEDULER: frozenset({(Bind, "pod")}),
    Role.REPLICA_SET: frozenset({(Create, "pod"), (Delete, "pod")}),
    Role.STATEFUL_SET: frozenset({(Create, "pod"), (Delete, "pod")}),
    Role.NODE_LIFECYCLE: frozenset({(Taint, "node"), (SingleTaint, "node"), (Delete, "pod")}),
    Role.ENDPOINTS: frozenset({(Create, "endpoints"), (Update, "endpoints")}),
}

LEASE_OF: Mapping[Role, str] = {
    Role.SCHEDULER: "scheduler",
    Role.REPLICA_SET: "controller-manager",
    Role.STATEFUL_SET: "controller-manager",
    Role.NODE_LIFECYCLE: "controller-manager",
    Role.ENDPOINTS: "controller-manager",
}
"""The name of the Lease that each role uses for leader election."""


def kind_of(request: Request) -> str:
    """Return the kind of resource that a request targets."""
    match request:
        case Create(value) | Update(value):
            return value.key[0]  # a key is (kind, name)
        case Delete(key):
            return key[0]
        case Taint():
            return "node"
        case Resize():
            return "scale"
        case _:
            return "pod"
