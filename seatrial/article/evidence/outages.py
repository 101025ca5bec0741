"""Kubernetes scenarios in which a control-plane component, etcd or the load balancer has failed."""

from attrs import evolve

from seatrial.article.evidence import kubernetes_properties as article_properties
from seatrial.article.evidence.kubernetes_scenarios import scenario_of, switch, without
from seatrial.article.evidence.readings import HostNetwork
from seatrial.core.parameter import Parameter, Values
from seatrial.core.process import Local
from seatrial.core.system import ActionKind, System
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.objects import Node, Pod, Role
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.faults import FAULTS, Faults, IsDead
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import BALANCER, Budgets, Spec, Worker
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.kubernetes.topology import external
from seatrial.properties.kubernetes import access, liveness, reachability, store, traffic
from seatrial.scenarios.kubernetes import clusters, scenarios
from seatrial.scenarios.kubernetes.clusters import W1, A, address
from seatrial.scenarios.kubernetes.parameters import DESCRIPTIONS

# Missing control-plane components


def _lost_pod(values: Values, protocol: type[Kubernetes]) -> System:
    """Build a single control-plane host, up or down, with some components disabled.

    One replica has been lost and another is pending. To the workers, a failed apiserver is indistinguishable
    from a failed host.
    """
    base = clusters.one_control_plane({**values, "down": not values["host"]})
    controllers = (Role.REPLICA_SET,) if values["controllers"] else ()
    spec = evolve(
        base,
        components=(Role.SCHEDULER, *controllers),
        replicas=base.replicas + 1,
        stored=(*base.stored, Pod("p0")),
    )
    system = cluster(spec, protocol)
    if values["apiserver"]:
        return system
    return evolve(system, initial_locals=tuple(map(_without_apiserver, system.initial_locals)))


def _without_apiserver(local: Local) -> Local:
    match local:
        case Apiserver():
            return evolve(local, is_up=False)
        case Faults():
            return evolve(local, dead=frozenset({"cp1"}))
    return local


LOST_POD = scenario_of(
    "lost-pod",
    "One pod is lost, one is pending and containers fail while part of the control plane is down.",
    _lost_pod,
    (
        switch("host", "1: the control-plane host is up; 0: it is down with all its components"),
        switch("apiserver", "1: the apiserver is up"),
        switch("controllers", "1: there is a ReplicaSet controller"),
        Parameter("revisions", DESCRIPTIONS["revisions"], 6),
        Parameter("failures", DESCRIPTIONS["failures"], 1),
        Parameter("containers", DESCRIPTIONS["containers"], 1, minimum=1, maximum=3),
    ),
    *scenarios.RUNNING,
    reachability.container_restarted,
    reachability.static_pod_runs,
    reachability.pod_replaced,
    reachability.pod_bound,
    liveness=(liveness.failed_containers_are_restarted,),
)


def _orphaned_service(_: Values, protocol: type[Kubernetes]) -> System:
    """Build a Service whose control plane is down, and one of whose pods is on a node that can fail."""
    spec = clusters.proxy({"requests": 0, "revisions": 3, "deaths": 1})
    return cluster(evolve(spec, dead=frozenset({"cp1"}), mortal=(W1,)), protocol)


ORPHANED_SERVICE = scenario_of(
    "orphaned-service",
    "The control plane is down, and the node of one of a Service's pods fails.",
    _orphaned_service,
    (),
    article_properties.dead_backend_without_apiserver,
)

# Two of three etcd members fail


def _survivor(_: Values, protocol: type[Kubernetes]) -> System:
    """Build three etcd members of which two fail while a user writes. No election precedes the failures."""
    lost = ("db1", "db2")
    spec = Spec(topology=external(1, 3), plan=(A,), mortal=lost, budgets=Budgets(revisions=1, deaths=2))
    system = cluster(spec, protocol)
    guards = [(FAULTS, IsDead(host)) for host in lost]
    kinds = (
        evolve(kind, static=tuple(evolve(action, parts=(*action.parts, *guards)) for action in kind.static))
        if kind.name == "elect"
        else kind
        for kind in system.kinds
    )
    return evolve(system, kinds=tuple(kinds))


SURVIVOR = scenario_of(
    "survivor",
    "Two of three etcd members fail while a user writes.",
    _survivor,
    (),
    store.acknowledged_survives,
)

# Everything except etcd fails


def _rebuilt(values: Values, protocol: type[Kubernetes]) -> System:
    """Build a cluster in which everything except etcd crashes and restarts."""
    stored = (Node(W1), Pod("p1", 2, W1, address(W1))) if values["kept"] else ()
    if values["host-network"]:
        protocol = type(protocol.__name__, (HostNetwork, protocol), {})
    return cluster(
        Spec(
            topology=external(1, 1),
            components=(Role.SCHEDULER,),
            workers=(
                Worker(W1, capacity=2, static=("static",), runs=(("p1", 2),) if values["kept"] else ()),
            ),
            stored=stored,
            mortal=("cp1", W1),
            budgets=Budgets(revisions=6, deaths=2, returns=2),
        ),
        protocol,
    )


REBUILT = scenario_of(
    "rebuilt",
    "Every host except the etcd host crashes and restarts.",
    _rebuilt,
    (
        switch("kept", "1: etcd keeps its data; 0: it is empty"),
        switch("host-network", "1: every pod uses hostNetwork and shares its node's address", 0),
    ),
    *scenarios.RUNNING,
    article_properties.who_starts_again_knows_nothing,
    article_properties.runs_again,
    article_properties.a_key_has_one_value,
    reachability.static_pod_runs,
    liveness=(article_properties.what_the_store_has_runs_again,),
)

# etcd loses its data too


def _from_backup(values: Values, protocol: type[Kubernetes]) -> System:
    """Build a cluster with an empty etcd, no running pods and an optional backup."""
    spec = Spec(
        components=(Role.SCHEDULER,),
        workers=(Worker(W1),),
        stored=(Node(W1), Pod("p1")),
        operator=True,
        budgets=Budgets(revisions=4),
    )
    system = cluster(spec, protocol)
    emptied = tuple(
        evolve(
            local,
            members=tuple(evolve(member, data=Data()) for member in local.members),
            snapshot=local.members[0].data if values["backup"] else None,
        )
        if isinstance(local, Store)
        else local
        for local in system.initial_locals
    )
    return evolve(system, initial_locals=emptied)


FROM_BACKUP = scenario_of(
    "from-backup",
    "An operator restores a backup after all etcd data and running pods are lost.",
    _from_backup,
    (switch("backup", "1: there is a backup"),),
    *scenarios.RUNNING,
    reachability.pod_runs,
)

# Apiserver failover, with and without a load balancer


def _failover(values: Values, protocol: type[Kubernetes]) -> System:
    """Build two apiservers, one of which fails before the first request, and a user who retries."""
    topology = external(2, 1)
    is_first = bool(values["first"])
    spec = Spec(
        topology=topology,
        dead=frozenset({"cp1"}) if is_first else frozenset(),
        mortal=() if is_first else topology.control_hosts,
        balancer=bool(values["balancer"]),
        checks_health=bool(values["checks"]),
        via=("cp1",) if values["addresses"] == 1 and not values["balancer"] else None,
        plan=(A,) * 3,
        budgets=Budgets(revisions=1, give_ups=3, deaths=not is_first),
    )
    system = cluster(spec, protocol)
    kinds = (_delay_give_up(kind) for kind in system.kinds)
    if not is_first:
        kinds = (_submit_after_failure(kind, spec.mortal) for kind in kinds)
    system = evolve(system, kinds=tuple(kinds))
    if values["balancer"] and not values["alive"]:
        return without(system, lambda process, _: process == BALANCER)
    return system


def _delay_give_up(kind: ActionKind) -> ActionKind:
    """Let the user give up only when no request or response can be delivered."""
    urgent = kind.name in {"deliver", "admit", "turn-away"}
    return evolve(kind, urgent=urgent, waits_for_urgent=kind.name == "give-up")


def _submit_after_failure(kind: ActionKind, hosts: tuple[str, ...]) -> ActionKind:
    """Enable the user's requests only after one of the hosts has failed."""
    if kind.name != "submit":
        return kind
    return evolve(
        kind,
        static=tuple(
            evolve(action, parts=(*action.parts, (FAULTS, IsDead(host))))
            for action in kind.static
            for host in hosts
        ),
    )


DOOR = scenario_of(
    "door",
    "A user retries a request while one of two apiservers is down.",
    _failover,
    (
        switch("balancer", "1: the user connects only through a load balancer"),
        switch("checks", "1: the load balancer checks the apiservers' health"),
        switch("alive", "1: the load balancer is alive"),
        Parameter(
            "addresses", "without a load balancer: how many addresses the user knows", 2, minimum=1, maximum=2
        ),
        switch("first", "1: the first apiserver is down; 0: either one may fail"),
    ),
    access.request_allowed,
    traffic.stuck_on_dead_apiserver,
)
