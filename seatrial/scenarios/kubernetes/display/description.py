"""Format the states and messages of the Kubernetes model for traces and reports."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.headline import Headline
from seatrial.core.picture import Picture, Route
from seatrial.core.process import Message, replace
from seatrial.core.scenario import Description, Fields, Hosted
from seatrial.model.kubernetes.api.data import Data, Item
from seatrial.model.kubernetes.api.objects import Endpoints, Lease, Node, Pod, Scale, Value, key_words
from seatrial.model.kubernetes.api.requests import Answer, Ask, Listing, Update
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.faults import FAULTS, Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.runtime import in_order
from seatrial.model.kubernetes.store.raft_store import RaftApiserver
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import Events, Member, Store
from seatrial.model.kubernetes.user import User
from seatrial.properties.kubernetes.view import KubernetesView, taints_of
from seatrial.scenarios.kubernetes.display.disabled import describe_request, disabled_reason
from seatrial.scenarios.kubernetes.display.explanation import (
    Locals,
    explain_duplicate,
    explain_orphan,
    explain_stall,
    faults_in,
)
from seatrial.scenarios.kubernetes.display.figures import apiserver_status, hosted
from seatrial.scenarios.kubernetes.display.headlines import headlines
from seatrial.scenarios.kubernetes.display.picture import ClusterPicture
from seatrial.scenarios.kubernetes.display.picture_cache import cached_picture
from seatrial.scenarios.kubernetes.display.routes import route_of
from seatrial.scenarios.kubernetes.display.wording import lease_holder, plain, with_program_names
from seatrial.scenarios.kubernetes.scripting.verbs import KubernetesVerbs
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import Identifier, clauses, joined, say


class KubernetesDescription(Description):
    """Describes cluster processes. The fault injector is treated as a background process."""

    cluster_view = KubernetesView
    cluster_verbs = KubernetesVerbs
    hidden_fields = ("lists",)

    def process(self, identity: str) -> str:
        return with_program_names(str(identity))

    def is_background(self, identity: str) -> bool:
        return identity == FAULTS

    def summary(self, local: Any) -> str | None:  # noqa: PLR0911  # one return per case
        match local:
            case Store():
                return _store(local)
            case Apiserver():
                return _apiserver(local)
            case Component():
                return _component(local)
            case Kubelet():
                return _kubelet(local)
            case Proxy(backends=backends):
                return say("sends to {}", joined(", ", sorted(backends)) or "nobody")
            case Balancer(pool=pool, last=last):
                template = "forwards to {}, last to {}" if last else "forwards to {}"
                return say(template, joined(", ", pool) or "nobody", last)
            case User():
                return _user(local)
            case Faults(dead=dead, cut=cut):
                parts = (("dead: {}", dead), ("cut off: {}", cut))
                text = (say(label, joined(", ", sorted(names))) for label, names in parts if names)
                return joined("; ", text) or "nothing yet"
        return None

    def fields(self, local: Any) -> Fields | None:
        if isinstance(local, Store):
            data = local.latest
            members = [(say("member {}", member.id), _member(member, data)) for member in local.members]
            objects = [(_name(item), _object(item.value)) for item in _items(data)]
            snapshot = () if local.snapshot is None else (("snapshot", _data(local.snapshot)),)
            return [("leader", local.leader or "none"), ("term", local.term), *members, *objects, *snapshot]
        if isinstance(local, Kubelet):
            return [
                ("kubelet", "crashed" if local.memory is None else str(local.memory)),
                ("runs", joined(", ", in_order(local.sandboxes)) or "nothing"),
                ("newest revision seen", local.memory and local.memory.seen),
                ("incarnation", local.session + 1),
            ]
        if isinstance(local, Apiserver):
            cache = "none" if local.cache is None else _data(local.cache)
            return [
                ("status", apiserver_status(local)),
                ("cache", cache),
                ("events in flight", local.watches),
            ]
        if isinstance(local, Component):
            return _component_fields(local)
        if isinstance(local, Proxy):
            return [
                ("status", "up" if local.is_up else "down"),
                ("sends to", joined(", ", sorted(local.backends)) or "nobody"),
                ("list pending", local.lists),
            ]
        return None

    def hosted(self, identity: str, local: Any) -> Sequence[Hosted]:
        return [*hosted(identity, local)]

    def picture(self, local_states: Locals) -> Picture:
        return cached_picture(ClusterPicture, local_states)

    def request_route(self, before: Locals, after: Locals, action: Any) -> Route | None:
        return route_of(before, after, action)

    def is_down(self, local: Any) -> bool:
        match local:
            case Store():
                return not any(member.is_up for member in local.members)
            case Apiserver():
                return not local.answers
            case Component(memory=None) | Kubelet(memory=None):
                return True
        return False

    def message(self, message: Message) -> str | None:
        match message.payload:
            case Ask(request):
                return describe_request(request) if isinstance(request, Update) else str(request)
            case Answer():
                return str(message.payload)
            case Listing(is_cached=is_cached):
                return "list (cached)" if is_cached else "list"
            case Events(data):
                return say("events up to {}", data.revision)
        return None

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        requests = [item.payload.request for item in sent if isinstance(item.payload, Ask)]
        if not (isinstance(message.payload, Listing) and requests):
            return None
        texts = [describe_request(item) if isinstance(item, Update) else str(item) for item in requests]
        return say("{} asks to {}", message.destination, texts)

    def headlines(self, before: Locals, after: Locals, action: Any) -> Sequence[Headline]:
        return [*headlines(before, after, action)]

    def reword(self, text: str) -> str:
        return with_program_names(plain(text))

    def explain_violation(self, prop: str, run: Sequence[Locals], actions: Sequence[Any]) -> str | None:
        if prop == "no-orphaned-pods":
            return explain_orphan(run)
        return explain_duplicate(run) if prop == "at-most-one" else None

    def explain_stall(self, prop: str, local_states: Locals) -> str | None:
        return explain_stall(prop, local_states)

    def describe_faults(self, local_states: Locals) -> Sequence[str]:
        return [*faults_in(local_states)]

    def process_aliases(self, identity: str) -> Sequence[str]:
        name, _, host = identity.partition("-")
        return (host,) if name == "kubelet" else ()

    def disabled_reason(self, process: str, local: Any, event: Any) -> str | None:
        return disabled_reason(process, local, event)

    def cuts(self, local_states: Locals) -> Sequence[frozenset[str]]:
        return [
            frozenset({client}) for local in local_states if isinstance(local, Faults) for client in local.cut
        ]


class OnRaftDescription(RaftDescription):
    """Describes a Raft group with an API server as its client."""

    def summary(self, local: Any) -> str | None:
        if not isinstance(local, RaftApiserver):
            return super().summary(local)
        text = (joined(", ", sorted(values)) or "nothing" for values in (local.acknowledged, local.under_way))
        return say("acknowledged {}; pending {}", *text)


def _name(item: Item) -> str:
    return (
        say("lease {}", item.key[1]) if isinstance(item.value, Lease) else say("{} {}", *key_words(item.key))
    )


def _items(data: Data) -> list[Item]:
    return [item for item in sorted(data.items, key=lambda item: item.key) if item.value is not None]


def _pod(pod: Pod) -> str:
    """Describe a pod, with its address written as "with IP address …".

    ``str(pod)`` has a shorter form, which must stay because traces store it and stories match it.
    """
    return say("{} with IP address {}", replace(pod, address=None), pod.address) if pod.address else str(pod)


def _data(data: Data) -> str:
    """Describe the objects at a revision, except for leases and healthy nodes, which say little."""
    values = (item.value for item in _items(data) if not isinstance(item.value, Lease))
    notable = (value for value in values if not isinstance(value, Node) or value.tainted or value.no_execute)
    shown = joined(", ", (_pod(value) if isinstance(value, Pod) else value for value in notable))
    if _items(data) and not shown:
        return say("revision {}", data.revision)
    return say("revision {}: {}", data.revision, shown or "empty")


def _object(value: Value | None) -> str:
    """Describe the status of an object, without its kind and name."""
    match value:
        case Pod(node=node):
            phase = "Terminating" if value.deleting else "Running" if value.address else "Pending"
            return say("{} on {}", Identifier(phase), node) if node else Identifier(phase)
        case Node():
            taints = taints_of(value)
            return Identifier(", ".join(("NotReady", *taints)) if taints else "Ready")
        case Lease():
            return say("held by {}, renewals: {}", lease_holder(value), value.renewals)
        case Endpoints():
            return joined(", ", sorted(value.addresses)) or "nobody"
        case Scale():
            return say("replicas: {}", value.replicas)
    return say("stored")


def _store(store: Store) -> str:
    up = sum(member.is_up for member in store.members)
    cut = [member.id for member in store.members if member.is_up and member.is_cut]
    newest = store.leading or max(store.members, key=lambda member: member.position)
    leader = say("led by {}", store.leader) if store.leader else "no leader"
    return _with_tail(
        newest,
        _data(newest.data),
        None if isinstance(store, ReplicatedStore) else leader,  # only its Raft servers know who leads
        say("{} of {} members up", up, len(store.members)) if len(store.members) > 1 else None,
        say("{} cut off", cut) if cut else None,
    )


def _member(member: Member, latest: Data) -> str:
    """Describe an etcd member's status, term and revision, and its objects unless they are `latest`."""
    data = say("revision {}", latest.revision) if member.data == latest else _data(member.data)
    return _with_tail(member, data, "up" if member.is_up else "down", say("term {}", member.term))


def _with_tail(member: Member, data: str, *details: str | None) -> str:
    """Join `details` with a member's data and its uncommitted write, if any."""
    text = clauses(*details, data)
    return say("{}; {}", text, member.tail) if member.tail else text


def _apiserver(apiserver: Apiserver) -> str:
    cache = apiserver.cache
    return clauses(apiserver_status(apiserver), cache and say("cache at revision {}", cache.revision))


def _component(component: Component) -> str:
    memory = component.memory
    if memory is None:
        return "down"
    leads = "acts as the leader" if memory.leads else "on standby"
    return clauses(component.elects and leads, "waits for a list" if memory.lists else "idle")


def _component_fields(component: Component) -> Fields:
    memory = component.memory
    fields: list[tuple[str, Any]] = [("status", "down" if memory is None else "up")]
    if memory is not None:
        lease = [("leads", memory.leads), ("lease seen", memory.lease)] if component.elects else []
        remembered = joined(", ", sorted(map(str, memory.remembered))) or "nothing"
        fields += [("list pending", memory.lists), *lease, ("cached", remembered)]
    flagged = joined(", ", sorted(component.unjustified)) or "nothing"
    return [*fields, ("unjustified requests", flagged)]


def _kubelet(kubelet: Kubelet) -> str:
    template = "kubelet down, runs {}" if kubelet.memory is None else "kubelet up, runs {}"
    return say(template, joined(", ", in_order(kubelet.sandboxes)) or "nothing")


def _user(user: User) -> str:
    completed = [say("{}: {}", request, result) for request, result in user.outcomes]
    pending = [say("waits for: {}", user.waits)] if user.waits is not None else []
    missed = [say("missed {}", name) for name, _ in sorted(user.missed)]
    return joined("; ", (*completed, *pending, *missed)) or "no requests yet"


KUBERNETES_DESCRIPTION = KubernetesDescription()
ON_RAFT_DESCRIPTION = OnRaftDescription()
