"""Explain to the user why an event is disabled in a cluster process."""

from typing import Any

from seatrial.core.process import Message
from seatrial.model.kubernetes.api.objects import Lease, describe_deletion, key_words
from seatrial.model.kubernetes.api.requests import (
    Ask,
    Bind,
    Create,
    Delete,
    Ended,
    Heartbeat,
    Report,
    Request,
    Resize,
    Taint,
    Update,
)
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.events import (
    Admit,
    Elect,
    LoseContact,
    Probe,
    RestartContainer,
    Show,
    StandBy,
    Transact,
    TurnAway,
)
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.support.text import say


def disabled_reason(process: str, local: Any, event: Any) -> str | None:  # noqa: C901, PLR0911  # one return per case
    """Return the reason that an event is disabled, or None to use the generic explanation."""
    match local, event:
        case Apiserver(), Admit(message) | TurnAway(message):
            return _explain_request(local, message, admits=isinstance(event, Admit))
        case Apiserver(), Probe():
            if local.answers:
                return say("{} is responsive, so it passes its health check", process)
            return say("{} is unresponsive, so it fails its health check", process)
        case Apiserver() | Kubelet(), StandBy():
            return say("{} must be stopped before etcd is restored", process)
        case Kubelet(), LoseContact():
            return say("{} keeps its pods running when no API server is reachable", process)
        case Kubelet(works=True, knows_pods=False), RestartContainer():
            return say("{} has restarted, and has not yet read its pods from an API server", process)
        case Proxy(), LoseContact():
            return say("{} keeps its rules when no API server is reachable", process)
        case Store(), Elect(name):
            return _explain_election(local, name)
        case Store(), Show(is_quorum=True, member=name):
            return _explain_quorum_read(local, name)
        case Store(leader=None), Transact():
            return "etcd has no leader"
    return None


def describe_request(request: Request) -> str:  # noqa: PLR0911  # one return per case
    """Describe an API request as a phrase, such as "bind pod web"."""
    match request:
        case Create(value):
            return say("create {} {}", *key_words(value.key))
        case Update(Lease(name)):  # alone, “lease” is translated as the action kind
            return say("update lease {}", name)
        case Update(value):
            return say("update {} {}", *key_words(value.key))
        case Delete(key):
            return say("delete {} {}", *key_words(key))
        case Bind(pod):
            return say("bind pod {}", pod)
        case Report(pod, node=node) | Ended(pod, node=node):
            return say("update the status of pod {}, which is on {}", pod, node)
        case Heartbeat(node):
            return say("renew the lease of node {}", node)
        case Taint(node):
            return say("taint node {}", node)
        case Resize():
            return str(request)


def _explain_request(apiserver: Apiserver, message: Message, *, admits: bool) -> str:
    payload = message.payload
    assert isinstance(payload, Ask)
    if not apiserver.answers:
        return say("{} is unresponsive", apiserver.id)
    operation = describe_request(payload.request)
    if admits:
        return say("{} rejects the request because {} may not {}", apiserver.id, payload.client, operation)
    return say("{} authorizes the request because {} may {}", apiserver.id, payload.client, operation)


def _explain_election(store: Store, name: str) -> str | None:
    member, leader = store.member(name), store.leading
    if member is None:
        return None
    if member not in store.connected:
        return _explain_unreachable(member)
    if leader is not None and not leader.is_cut:
        return say("the member on {} leads", leader.id)
    ahead = [other.id for other in store.connected if other.position > member.position]
    votes = len(store.connected) - len(ahead)
    text = say("the member on {} gets {} of {} votes", name, votes, len(store.members))
    return say("{}: the log of the member on {} is more up to date", text, ahead[0]) if ahead else text


def _explain_quorum_read(store: Store, name: str | None) -> str | None:
    member, leader = None if name is None else store.member(name), store.leading
    if member is not None and not member.is_up:
        return _explain_unreachable(member)
    if member is not None and member.id in store.unaware:
        return say(
            "the member on {} acts as the leader but reaches only 1 of {} members, "
            "so no quorum confirms its leadership",
            member.id,
            len(store.members),
        )
    if leader is None:
        return "etcd has no leader"
    if leader.tail is not None:
        write = str(leader.tail.value or describe_deletion(leader.tail.key))
        return say("the leader on {} has an uncommitted write: {}", leader.id, write)
    return None


def _explain_unreachable(member: Member) -> str:
    return say("the member on {} is cut off" if member.is_up else "the member on {} is dead", member.id)
