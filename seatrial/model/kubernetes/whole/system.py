"""Build the transition system of a whole cluster.

Its state consists of the messages in flight and one immutable record for each process:

- ``n1``, ``n2``, …: a `Server` is the Raft server of one etcd member. An entry stands for a request batch.
- ``etcd``: the `ReplicatedStore` has those batches, the unanswered requests, each member's data and the
  backup. Pods, Nodes, leases and endpoints are objects in that data, and not processes.
- ``apiserver-cp1``, …: an `Apiserver` has a watch cache.
- ``scheduler-cp1``, ``replicaset-cp1``, …: a `Component` is a scheduler or a controller, which may lead.
- ``kubelet-w1``, …: a `Kubelet` has the sandboxes that are really on its host.
- ``proxy-w1``, …: a `ClusterProxy` has the routes of kube-proxy.
- ``balancer``: the `Balancer` has the API servers that passed their health check.
- ``user``, ``kubectl``, ``operator`` and the intruders: a `ClusterUser` has its requests and their results.
- ``faults``: the `Network` has the dead hosts, the cut links, the zones and the budgets that were used.
"""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from seatrial.core.process import Bound, Event, Local, Outcome, ProcessId, React, replace
from seatrial.core.system import Relay, System
from seatrial.model.kubernetes import events as basic
from seatrial.model.kubernetes.api.objects import BarePod, Pod, ProcessState
from seatrial.model.kubernetes.cluster import initial_states, make_rules
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.faults import FAULTS, budget
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.rules import Handlers, Kubernetes
from seatrial.model.kubernetes.spec import KUBECTL, USER, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import ETCD, Store
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.whole import (
    clients,
    events,
    frontends,
    health,
    maintenance,
    network,
    servers,
    writes,
)
from seatrial.model.kubernetes.whole.actions.kinds import kinds_of
from seatrial.model.kubernetes.whole.clients import ClusterProxy, ClusterUser
from seatrial.model.kubernetes.whole.layout import INTRUDERS, OPERATOR, VIEWER, Layout
from seatrial.model.kubernetes.whole.network import Endpoint, Network
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.whole.survey import Query, Survey
from seatrial.model.raft.state import Server

StoreHandlers = dict[type, Callable[..., Outcome | None]]

STORE_HANDLERS: StoreHandlers = {
    basic.CrashMember: writes.on_crash_member,
    basic.RestartMember: maintenance.on_restart_member,
    basic.Save: maintenance.on_save,
    events.Disconnect: writes.on_disconnect,
    events.AnyDown: health.on_any_down,
    events.Join: maintenance.on_join,
    events.Retire: maintenance.on_retire,
    events.HasBackup: maintenance.on_has_backup,
}

QUESTIONS: StoreHandlers = {
    basic.Transact: writes.on_transact,
    basic.Show: health.on_show,
    events.Stuck: writes.on_stuck,
    events.Append: writes.on_append,
    events.Abandon: writes.on_abandon,
    events.WatchStore: health.on_watch,
    events.MissLeader: health.on_miss_leader,
    events.MissQuorum: health.on_miss_quorum,
    events.CheckStore: health.on_check_store,
    events.ChangeMembers: maintenance.on_change,
    events.AddLearner: maintenance.on_change,
    events.Promote: maintenance.on_change,
    events.RestoreBackup: maintenance.on_restore,
}
"""The store's handlers for the question of a `Survey`. They take the survey too."""

HANDLERS: dict[type, Handlers] = {
    **clients.HANDLERS,
    Apiserver: frontends.APISERVER_HANDLERS,
    Balancer: frontends.BALANCER_HANDLERS,
    ReplicatedStore: STORE_HANDLERS,
}


def whole_cluster(layout: Layout, protocol: type[WholeCluster] = WholeCluster) -> System:
    """Build a cluster whose hosts, links and etcd members can all fail. `protocol` has its rules."""
    rules = make_rules(layout.spec, protocol)
    identities = (*rules.identities, OPERATOR, VIEWER)
    rules = replace(
        rules, identities=identities, spreads_over_zones=layout.spreads_over_zones, workloads=layout.workloads
    )
    group = Group(layout.member_hosts, frozenset(layout.founders))
    states = tuple(_initial_states(layout))
    raft_servers = group.initial_states()
    return System(
        processes=(*(state.id for state in states), FAULTS, *(server.id for server in raft_servers)),
        initial_locals=(
            *states,
            Network(
                dead=layout.spec.dead,
                zones=tuple(layout.zones.items()),
                endpoint=layout.endpoint,
                workloads=layout.workloads,
            ),
            *raft_servers,
        ),
        react=_reactions(layout, rules, group),
        kinds=tuple(kinds_of(layout, group)),
        bounds=tuple(_bounds(layout)),
        relay=Relay((FAULTS, *group.servers), partial(_report, group), _survey),
    )


def _report(group: Group, local: Local) -> Any:
    return group.report(local) if isinstance(local, Server) else local


def _survey(event: Event, reports: tuple[Any, ...]) -> Event:
    """Return what `_reactions` makes of a `Query`. Only a failed step passes on anything else."""
    if not isinstance(event, Query):
        return event
    links, *statuses = reports
    return Survey(event.question, links, tuple(filter(None, statuses)))


def _reactions(layout: Layout, rules: Kubernetes, group: Group) -> React:
    raft = group.rules()
    questions: dict[type, Callable[..., Outcome | None]] = {
        **QUESTIONS,
        events.ApplyLog: partial(writes.on_apply, layout.nodes),
        events.CheckHealth: partial(health.on_check_health, control_hosts=layout.control_hosts),
    }
    handlers = HANDLERS
    if layout.endpoint is Endpoint.VIP:
        handlers = {**HANDLERS, Balancer: frontends.VIRTUAL_IP_HANDLERS}

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:  # noqa: PLR0911  # one return per case
        if event is None:  # an `IfPossible` had nothing to pass on
            return Outcome(local)
        if isinstance(event, events.IfPossible):
            return react(process, local, event.event) or Outcome(local)
        if isinstance(local, Server):
            return servers.react(group, raft, local, event)
        if isinstance(event, Query):
            return Outcome(local, passes=Survey(event.question, local))
        if process == FAULTS:
            return network.react(local, event)
        if process == ETCD and isinstance(event, Survey):
            return questions[type(event.question)](rules, local, event.question, event)
        return handlers[type(local)][type(event)](rules, local, event)

    return react


def _initial_states(layout: Layout) -> Iterator[ProcessState]:
    spares = layout.spec.dead
    routes = clients.routes_by_service(layout.workloads, layout.spec.stored)
    for state in initial_states(layout.spec):
        match state:
            case Store(members=members):
                yield ReplicatedStore(
                    ETCD,
                    members,
                    applied=(0,) * len(members),
                    founders=frozenset(layout.founders),
                    vacant=frozenset((host, 0) for host in spares),
                )
            case Balancer(pool=(first, *_)) if layout.endpoint.is_direct:
                yield replace(state, pool=(first,))
            case Balancer(pool=pool):
                yield replace(
                    state, pool=tuple(backend for backend in pool if host_of(backend) not in spares)
                )
            case Proxy() if host_of(state.id) in spares:
                yield ClusterProxy(state.id, is_up=False)
            case Proxy():
                yield ClusterProxy(state.id, state.backends, services_=routes)
            case User():
                yield ClusterUser(state.id, state.who)
            case _:
                yield state
    if layout.limits["operations"] or layout.limits["forced_deletions"]:
        yield ClusterUser(OPERATOR.id, OPERATOR)
    if layout.limits["intrusions"]:
        yield from (ClusterUser(intruder.id, intruder) for intruder in INTRUDERS)


def _bounds(layout: Layout) -> Iterator[Bound]:
    spec = layout.spec
    limits = layout.limits
    yield Bound("batches", limits["batches"], ReplicatedStore, lambda store: len(store.batches))
    yield Bound("pods", limits["pods"], ReplicatedStore, _highest_pod_number)
    yield Bound("terms", limits["terms"], Server, lambda server: int(server.durable.current_term))
    yield Bound("writes", len(spec.plan), User, partial(_requests_of, USER))
    if spec.bare_pods:
        yield Bound("user_pods", len(spec.bare_pods), User, partial(_requests_of, KUBECTL.id))
    if limits["intrusions"]:
        yield Bound("intrusions", limits["intrusions"], ClusterUser, _intrusions_of)
    for name in ("deaths", "returns", "failures", "cuts"):
        yield budget(name, getattr(spec.budgets, name))
    for name in ("stops", "operations", "forced_deletions", "member_changes"):
        if limits[name]:
            yield budget(name, limits[name])
    if limits["restores"]:
        yield Bound(
            "restores", limits["restores"], Network, lambda local: int(max(local.halts, local.restores))
        )


def _highest_pod_number(store: ReplicatedStore) -> int:
    pods = (pod for pod in store.latest.without_leases.values(Pod) if not isinstance(pod, BarePod))
    return max((int(pod.name.rpartition("p")[2]) for pod in pods), default=0)


def _intrusions_of(client: User) -> int:
    return _requests_of(client.id, client) if client.who in INTRUDERS else 0


def _requests_of(name: str, client: User) -> int:
    return len(client.outcomes) + (client.waits is not None) if client.id == name else 0
