"""Draw cluster processes for ``seatrial play``, grouped by host and coloured by etcd revision."""

from collections.abc import Iterator
from typing import Any

from seatrial.core.scenario import Box, Figure, Hosted
from seatrial.model.kubernetes.api.data import Item
from seatrial.model.kubernetes.api.objects import Lease, Node, Pod
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.runtime import Sandbox, State, in_order
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.support.text import say


def hosted(identity: str, local: Any) -> Iterator[Hosted]:
    """Yield a figure for each host that a process runs on."""
    name, _, host = identity.partition("-")
    match local:
        case Store():
            for member in local.members:
                figure = _member(member, leads=member.id == local.leader)
                yield Hosted(member.id, "etcd", figure, not member.is_up)
        case Apiserver(cache=cache):
            revision = 0 if cache is None else cache.revision
            caption = say("cache at revision {}", revision) if cache is not None else ""
            yield Hosted(host, name, Figure(apiserver_status(local), caption, revision), not local.is_up)
        case Component(memory=memory):
            role = "down" if memory is None else "waits for a list" if memory.lists else "up"
            leads = local.elects and local.leads
            yield Hosted(host, name, Figure(role, stands_out=leads), memory is None)
        case Kubelet(memory=memory):
            boxes = tuple(map(_pod, in_order(local.sandboxes)))
            yield Hosted(host, name, Figure("down" if memory is None else "up", boxes=boxes), memory is None)
        case Proxy():
            boxes = tuple(Box(str(address), is_final=True) for address in sorted(local.backends))
            yield Hosted(host, name, Figure("up" if local.is_up else "down", boxes=boxes), not local.is_up)


def apiserver_status(apiserver: Apiserver) -> str:
    """Return whether an API server is ``up``, ``hung`` or ``down``."""
    if not apiserver.is_up:
        return "down"
    return "hung" if apiserver.is_hung else "up"


def _member(member: Member, *, leads: bool) -> Figure:
    role = "down" if not member.is_up else "cut off" if member.is_cut else "leader" if leads else "follower"
    stored = (_item(item) for item in sorted(member.data.items, key=lambda item: item.revision))
    tail = () if member.tail is None else (Box(member.tail.key[1]),)  # a key is (kind, name)
    boxes = (*(box for box in stored if box is not None), *tail)
    revision = member.data.revision
    highlighted = leads and member.is_up
    return Figure(role, say("revision {}", revision), revision, boxes=boxes, stands_out=highlighted)


def _item(item: Item) -> Box | None:
    """Return the box for a stored object, or None for Nodes, Leases and tombstones."""
    if item.value is None or isinstance(item.value, Node | Lease):
        return None
    binding = f" → {item.value.node}" if isinstance(item.value, Pod) and item.value.node else ""
    _, name = item.key
    return Box(f"{name}{binding}", item.revision, is_final=True)


def _pod(sandbox: Sandbox) -> Box:
    """Return the box for a pod sandbox, marked … while it ends, or else ✗ if a container has failed."""
    failed = sum(state is State.FAILED for state in sandbox.containers)
    sign = " …" if sandbox.is_ending else " ✗" if failed else ""
    return Box(f"{sandbox.pod}{sign}", sandbox.uid, sandbox.is_running)
