"""A monitor that flags component requests that the observed cluster state does not justify.

Its conditions are written independently of the rules, so that a broken rule cannot hide. Only properties
read its output.
"""

from collections.abc import Iterator

from seatrial.core.process import ProcessId
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Address, Endpoints, Lease, Node, Pod
from seatrial.model.kubernetes.api.requests import Bind, Delete, Request, Taint, Update
from seatrial.model.kubernetes.control_plane.decision import View
from seatrial.support.text import say


def unjustified(
    component: ProcessId, view: View, previous_lease: Lease | None, requests: tuple[Request, ...]
) -> Iterator[str]:
    """Describe each request that neither the current nor the previous list response justifies."""
    for request in requests:
        match request:
            case Update(Lease() as lease):
                yield from _unexpired(component, view, previous_lease, lease)
            case Bind(pod, _, node) if _is_tainted(view, node):
                yield say("bind {} to {}", pod, node)
            case Taint(node, True) if _has_heartbeat(view, node):
                yield say("taint {}", node)
            case Delete(("pod", name), evict=True):
                pods = [pod for pod in values_in(view.items, Pod) if pod.name == name]
                yield from (say("evict {}", pod.name) for pod in pods if _has_heartbeat(view, pod.node or ""))
            case Update(Endpoints(addresses=addresses)):
                yield from (
                    say("serve {}", address) for address in sorted(addresses) if not _is_ready(view, address)
                )


def _unexpired(
    component: ProcessId, view: View, previous_lease: Lease | None, new_lease: Lease
) -> Iterator[str]:
    """Flag the takeover of another holder's lease unless two consecutive lists showed it unchanged."""
    for lease in values_in(view.items, Lease):
        if (
            lease.name == new_lease.name
            and not lease.is_held_on_host_of(component)
            and (previous_lease is None or previous_lease != lease)
        ):
            yield say("take {}", lease.name)


def _is_tainted(view: View, name: str) -> bool:
    return any(node.tainted for node in values_in(view.items, Node) if node.name == name)


def _has_heartbeat(view: View, node: str) -> bool:
    """Return whether a node's lease was renewed since the last list, or is new."""
    before = {lease.name: lease.renewals for lease in view.remembered if isinstance(lease, Lease)}
    leases = [lease for lease in values_in(view.items, Lease) if lease.name == node]
    return any(before.get(lease.name, -1) < lease.renewals for lease in leases)


def _is_ready(view: View, address: Address) -> bool:
    """Return whether the address belongs to a pod that is neither terminating nor on a tainted node."""
    tainted = {node.name for node in values_in(view.items, Node) if node.tainted}
    pods = [pod for pod in values_in(view.items, Pod) if pod.address == address]
    return any(not pod.deleting and pod.node not in tainted for pod in pods)
