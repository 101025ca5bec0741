"""The events of a Kubernetes step in an operator's terms, found by comparing the states before and after."""

from collections.abc import Iterator, Sequence
from functools import partial

from seatrial.core.headline import Headline, Importance
from seatrial.core.system import Action
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.objects import Endpoints, Key, Lease, Node, Pod, Scale, Value
from seatrial.model.kubernetes.api.requests import Ask, Delete, Request, Result
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.controllers import SERVICE
from seatrial.model.kubernetes.spec import USER
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.whole.layout import OPERATOR
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.raft.state import Server
from seatrial.properties.kubernetes.store import instances
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.kubernetes.view_parts import HostView
from seatrial.scenarios.kubernetes.display.explanation import Locals, store_in, view_of
from seatrial.scenarios.kubernetes.display.wording import lease_holder
from seatrial.support.text import Identifier, joined, say

key, minor = (partial(Headline, importance=level) for level in (Importance.KEY, Importance.MINOR))

SELF_EXPLANATORY = frozenset({"crash", "restart", "hang", "operate"})
"""The kinds of faults and repairs whose actions describe themselves."""


def headlines(before: Locals, after: Locals, action: Action) -> Iterator[Headline]:
    """Yield the faults, elections, commits and changes on the workers that a step brings about."""
    old, new = view_of(before), view_of(after)
    if action.kind in SELF_EXPLANATORY:
        yield key(str(action))
    elif action.kind in {"cut", "heal"}:
        yield from [*_links(old, new)] or [key(str(action))]
    yield from host_events(old, new)
    yield from etcd_events(old, new, store_in(before))
    yield from write_events(before, after, action)
    for was, host in zip(old.hosts, new.hosts, strict=True):
        yield from worker_events(was, host)
    if old.balancer != new.balancer:
        yield minor(describe_pool(new.balancer))
    for earlier, local in zip(before, after, strict=True):
        if isinstance(local, User):
            yield from _user(earlier, local)
        elif isinstance(local, Apiserver) and local.cache not in {None, earlier.cache}:
            assert local.cache is not None
            yield minor(say("{} caches revision {}", local.id, local.cache.revision))


def host_events(old: KubernetesView, new: KubernetesView) -> Iterator[Headline]:
    """Describe the hosts that fail or recover."""
    for was, host in zip(old.hosts, new.hosts, strict=True):
        if was.is_up != host.is_up:
            yield key(say("{} returns" if host.is_up else "{} dies", host.name))


def user_events(before: Locals, after: Locals, network: Network) -> Iterator[Headline]:
    """Describe the requests of all users, and their results."""
    for earlier, local in zip(before, after, strict=True):
        if isinstance(local, User):
            yield from _user(earlier, local, via=network.choice_of(local.id))


def _links(old: KubernetesView, new: KubernetesView) -> Iterator[Headline]:
    """Yield a headline for each etcd member that is cut off or reconnected.

    Clients are left out, because the description of the action already names them.
    """
    for was, member in zip(old.etcd.members, new.etcd.members, strict=True):
        if member.is_cut_off and not was.is_cut_off:
            yield key(say("etcd on {} is cut off from the other members", member.name))
        elif was.is_cut_off and not member.is_cut_off:
            yield key(say("etcd on {} is connected again", member.name))


def etcd_events(old: KubernetesView, new: KubernetesView, store: Store) -> Iterator[Headline]:
    """Yield headlines when etcd loses or regains its quorum, or gets a new leader.

    `store` is etcd's local state before the step.
    """
    if old.etcd.has_quorum != new.etcd.has_quorum:
        template = "etcd regains its quorum: {}" if new.etcd.has_quorum else "etcd loses its quorum: {}"
        yield key(say(template, new.etcd.health))
    leaders = {member.name for member in old.etcd.members if member.is_leader}
    for member in new.etcd.members:
        if member.is_leader and member.name not in leaders:
            is_first = isinstance(store, ReplicatedStore) and store.leader is None
            yield (minor if is_first else Headline)(say("{} becomes etcd's leader", member.name))


def write_events(before: Locals, after: Locals, action: Action) -> Iterator[Headline]:
    """Describe the writes that are committed for the first time, and those that are only logged."""
    stores = store_in(before), store_in(after)
    old, new = (store.latest for store in stores)
    for was, member in zip(*(store.members for store in stores), strict=True):
        if member.tail is not None and member.tail != was.tail:
            write = _write(member.data, member.tail.key, member.tail.value, ())
            if write is not None:
                yield minor(
                    write.text, say("etcd on {} logs, but has not committed", member.id), is_provisional=True
                )
    if new.revision < old.revision:
        yield key(say("etcd falls back from revision {} to {}", old.revision, new.revision))
    if new.revision < old.revision or action.kind == "operate":  # a restore commits nothing
        return
    requests = _requests(before, after, action)
    for item in sorted(new.items - old.items, key=lambda item: item.revision):
        write = _write(old, item.key, item.value, requests)
        if write is not None:
            yield Headline(write.text, say("etcd commits"), write.importance)


def _requests(before: Locals, after: Locals, action: Action) -> list[Request]:
    """Return the API requests that a step may apply to etcd.

    That is the request in the step's message. If etcd runs on Raft, it is those in the newly applied entries.
    """
    old, new = store_in(before), store_in(after)
    messages = [] if action.message is None else [action.message]
    if isinstance(old, ReplicatedStore) and isinstance(new, ReplicatedStore):
        applied = max(new.applied)
        server = instances(Server, after)[new.applied.index(applied)]
        entries = server.durable.log[max(old.applied) : applied]
        messages = [message for entry in entries for message in new.requests_in(entry)]
    return [message.payload.request for message in messages if isinstance(message.payload, Ask)]


def _write(  # noqa: PLR0911  # one return per case
    data: Data, item_key: Key, new: Value | None, requests: Sequence[Request]
) -> Headline | None:
    """Describe the change of an object in `data` to `new`, or return None for the renewal of a lease."""
    current = data.find(item_key)
    old = current.value if current else None
    kind, name = item_key
    match old, new:
        case Pod(), None:
            return Headline(_removal(old, requests))
        case _, None:
            return Headline(say("delete {} {}", kind, name))
        case Pod(), Pod() if old.uid != new.uid:
            return Headline(say("replace {} with a new pod of that name", name))
        case Pod() | None, Pod():
            return _pod(old, new)
        case Lease(), Lease() if old.holder == new.holder:
            return None
        case _, Lease():
            return minor(say("give the lease {} to {}", name, lease_holder(new)))
        case Node(), Node():
            return Headline(_taints(old, new))
        case _, Scale():
            return Headline(say("scale {} to {}", name, new.replicas))
        case _, Endpoints():
            return Headline(_routes(new))
    return Headline(say("create {}" if old is None else "overwrite {}", new))


def _routes(service: Endpoints) -> str:
    addresses = joined(", ", sorted(service.routes))
    if service.name != SERVICE:
        return say("point the Service {} at {}", Identifier(service.name), addresses or say("nobody"))
    return say("point the Service at {}" if addresses else "point the Service at nobody", addresses)


def _removal(pod: Pod, requests: Sequence[Request]) -> str:
    forced = (request for request in requests if isinstance(request, Delete) and request.force)
    for request in forced:
        if request.key == pod.key and request.uid in {0, pod.uid}:
            return say("evict {} by force" if request.evict else "delete {} by force", pod.name)
    return say("remove {}", pod.name)


def _pod(old: Pod | None, new: Pod) -> Headline | None:
    changes = [say("create {}", new.name)] if old is None else []
    old = old or Pod(new.name)
    if new.node != old.node:
        changes.append(say("bind {} to {}", new.name, new.node))
    if new.deleting and not old.deleting:
        changes.append(say("evict {}" if new.evicted else "mark {} for deletion", new.name))
    if changes:
        return Headline(joined(", ", changes))
    return minor(say("mark {} as Running", new.name)) if new.address and new.address != old.address else None


def _taints(old: Node, new: Node) -> str:
    if new.tainted != old.tainted:
        return say("mark {} as unreachable" if new.tainted else "mark {} as reachable", new.name)
    template = "add the {} taint to {}" if new.no_execute else "remove the {} taint from {}"
    if new.no_execute != old.no_execute:
        return say(template, "NoExecute", new.name)
    return say("overwrite {}", new)


def worker_events(old: HostView, new: HostView) -> Iterator[Headline]:
    """Yield headlines for the pods that start, fail or stop on a host, and for changed kube-proxy routes."""
    earlier, current = ({(item.pod, item.address): item for item in host.sandboxes} for host in (old, new))
    for pod, _ in (item for item in earlier if item not in current):
        yield Headline(say("{} is gone from {}" if new.is_up else "{} is lost with {}", pod, new.name))
    for identity, sandbox in current.items():
        previous = earlier.get(identity)
        if previous is None:
            yield Headline(say("{} starts {}", new.name, sandbox.pod))
        elif previous.state == sandbox.state:
            continue
        elif sandbox.state == "failed":
            yield key(say("a container of {} fails on {}", sandbox.pod, new.name))
        elif sandbox.state == "stopping":
            yield Headline(say("{} begins to stop {}", new.name, sandbox.pod))
        elif previous.state == "failed":
            yield Headline(say("{} restarts {}", new.name, sandbox.pod))
        elif sandbox.state == "running":
            yield minor(say("{} runs on {}", sandbox.pod, new.name))
    if new.is_up and old.routes != new.routes:
        template = "kube-proxy on {} routes to {}" if new.routes else "kube-proxy on {} routes to nobody"
        yield minor(say(template, new.name, new.routes))


def describe_pool(hosts: Sequence[str] | None) -> str:
    """Say where the load balancer sends requests."""
    return say("the load balancer forwards to {}" if hosts else "the load balancer forwards to nobody", hosts)


def _user(old: User, new: User, via: str | None = None) -> Iterator[Headline]:
    who = {USER: say("the user"), OPERATOR.id: say("the operator")}.get(new.id, new.id)
    if new.waits is not None and old.waits is None:
        yield Headline(
            say("{} asks {} to {}", who, via, new.waits) if via else say("{} asks to {}", who, new.waits)
        )
    for request, result in new.outcomes[len(old.outcomes) :]:
        if result is Result.UNKNOWN:
            yield Headline(say("{}'s request to {} times out", who, request))
        else:
            yield Headline(say("{}'s request to {} is {}", who, request, result))
    for name, _ in sorted(new.missed - old.missed):
        yield Headline(say("{}'s read misses {}", who, name))
