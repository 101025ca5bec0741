"""Derive the path of a request through a cluster from a step of the model."""

from attrs import evolve

from seatrial.core.picture import Route
from seatrial.core.system import Action
from seatrial.model.kubernetes.api.objects import Lease
from seatrial.model.kubernetes.api.requests import Ask, Heartbeat, Result
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import BALANCER, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore, server_of
from seatrial.model.kubernetes.store.state import ETCD, Store
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.whole.network import is_local
from seatrial.model.raft.messages import AppendEntries
from seatrial.scenarios.kubernetes.display.explanation import Locals, store_in, view_of
from seatrial.support.text import say

CLIENT = "kubectl"


def route_of(before: Locals, after: Locals, action: Action) -> Route | None:
    """Return the programs that a step's request passes through, as a `Route` to draw on the picture.

    Returns None for a step without a request to draw, such as a failure, a repair or a lost message.
    """
    route = _path(before, after, action)
    if _has_failed(before, after) and (route is None or route.stops[0] != CLIENT):
        route = Route([CLIENT])
    if route is None:
        return None
    if action.message is not None and isinstance(action.message.payload, Ask):
        route = evolve(route, label=say("{}", action.message.payload.request))
    return evolve(route, is_refused=_has_failed(before, after))


def _has_failed(before: Locals, after: Locals) -> bool:
    """Return whether a step has ended a user's request without success."""
    return any(
        result is not Result.ACKNOWLEDGED
        for old, new in zip(before, after, strict=True)
        if isinstance(new, User)
        for _, result in new.outcomes[len(old.outcomes) :]
    )


def _path(before: Locals, after: Locals, action: Action) -> Route | None:
    old, new, message = store_in(before), store_in(after), action.message
    servers = {str(server_of(index)): f"etcd-{member.id}" for index, member in enumerate(new.members)}
    users = {str(user.id): CLIENT for user in after if isinstance(user, User) and not host_of(user.id)}
    names = servers | users
    involved = [str(process) for process, _ in action.parts]
    programs = [process for process in involved if process not in {FAULTS, ETCD, *servers}]
    is_routine = _outcomes(before) == _outcomes(after)
    if message is not None and message.destination not in involved:
        return None
    actor = message.destination if message else next(iter(involved), FAULTS)
    if message is not None and isinstance(message.payload, Ask):
        request = message.payload.request
        is_routine = isinstance(request, Heartbeat) or isinstance(getattr(request, "value", None), Lease)
        # In a whole cluster, a node writes over the connection that it has made through the load balancer.
        is_remote = host_of(message.source) and not is_local(message.source, host_of(actor))
        via = BALANCER if is_remote and isinstance(new, ReplicatedStore) else message.source
        stops = [message.payload.client, via, actor, *_members(action, actor, old, new)]
        stops += _dead_backend(after, actor)
    elif message is not None:
        has_entries = isinstance(message.payload, AppendEntries) and message.payload.entries
        stops = [message.source, actor] if has_entries else [actor]
    elif action.kind in {"list", "list-cached", "read", "renew"}:
        apiserver = next((name for name in programs if name.startswith("apiserver")), "")
        stops = [*programs, *_members(action, apiserver, old, new)]
    elif action.kind == "propose" and isinstance(old, ReplicatedStore):
        stops = [*[f"etcd-{item.member}" for item in old.queued if not item.batch][:1], actor]
    elif action.kind in {"replicate", "elect"} and actor == ETCD:
        leader = f"etcd-{new.leader}"
        return Route(dict.fromkeys([leader, *_members(action, leader, old, old)]), leader)
    elif set(involved) == {actor} or action.kind == "submit":
        stops = [actor]
    else:
        return None
    path = dict.fromkeys(names.get(stop, stop) for stop in stops if stop != ETCD)
    return Route(path, names.get(actor, actor), is_routine and CLIENT not in path) if path else None


def _dead_backend(after: Locals, actor: str) -> list[str]:
    """Return the API server to which a load balancer has forwarded a request, if it cannot receive it.

    No later step would show that hop, and the load balancer would seem to have failed.
    """
    return [
        local.last
        for local in after
        if isinstance(local, Balancer) and local.id == actor and local.last in local.pool
        if not view_of(after)[host_of(local.last)].runs("apiserver")
    ]


def _members(action: Action, apiserver: str, old: Store, new: Store) -> list[str]:
    """Return the ids of the etcd member that receives a request and of the leader that logs it, if known."""
    events = [event for process, event in action.parts if process == ETCD]
    if not events:
        return []
    local = new.member(host_of(apiserver))
    member = getattr(events[0], "member", None) or (local and local.id)
    if isinstance(old, ReplicatedStore) and isinstance(new, ReplicatedStore):
        hosts = [next((item.member for item in new.queued if item not in old.queued), member)]
    else:
        hosts = [member or new.leader, new.leader if new.leading != old.leading else None]
    return [f"etcd-{host}" for host in hosts if host]


def _outcomes(local_states: Locals) -> list[object]:
    """Return each node's pods and each proxy's backends. A step that changes none of them may be routine."""
    return [getattr(local, name, None) for local in local_states for name in ("sandboxes", "backends")]
