"""The state of a Kubernetes cluster, as users' properties and scripts see it."""

from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from operator import attrgetter
from typing import Any, ClassVar, NamedTuple, Self, cast

from attrs import astuple, fields, frozen

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.faults import Environment
from seatrial.core.field_reads import ReadTracking, Watchable, peek, watch_fields
from seatrial.core.view import ClusterView, Items, Label, Links, Named, hash_states, name_of
from seatrial.model.kubernetes.api.data import CACHE_SIZE, Data
from seatrial.model.kubernetes.api.objects import BarePod, Endpoints, Node, Pod, Scale, Thing
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.control_plane.controllers import SERVICE
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.runtime import Sandbox, State, in_order
from seatrial.model.kubernetes.spec import BALANCER, USER, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore, server_of
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.kubernetes.whole.clients import ClusterProxy
from seatrial.model.kubernetes.whole.conditions import EXPIRY, QUOTA, STALL, Condition
from seatrial.model.kubernetes.whole.ledger import Fault, Ledger
from seatrial.model.kubernetes.whole.network import Endpoint, Link, Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.workloads import DEPLOYMENT, STATEFUL_SET, workload_of
from seatrial.model.raft.state import Server, adopted_configuration, term_at
from seatrial.properties.kubernetes.connectivity import Connectivity, ServerPart, connectivity_of
from seatrial.properties.kubernetes.serving import fewest_serving, serving_by_side
from seatrial.properties.kubernetes.view_parts import (
    Addresses,
    ApiLabel,
    CategoryLabel,
    ComponentLabel,
    ComponentView,
    EndpointLabel,
    EtcdView,
    FaultView,
    HostView,
    MemberView,
    NodeView,
    Phase,
    PhaseLabel,
    PodView,
    SandboxState,
    SandboxView,
    StateLabel,
    TaintLabel,
    WorkloadView,
    workload_label,
)
from seatrial.support.caches import interned, state_cache
from seatrial.support.text import say

__all__ = ["KubernetesView"]


@frozen(repr=False)
class KubernetesView(ClusterView, Watchable):
    """A Kubernetes cluster. ``view["cp1"]`` is a host, and ``view["p1"]`` a pod.

    The API objects are the latest that etcd has committed, even while no client can read them.

    Attributes:
        hosts: The control-plane nodes, external etcd hosts and workers, up or down.
        etcd: The members, the leader and the quorum.
        nodes: The Node objects.
        pods: The Pod objects.
        endpoints: The ready addresses behind the Services.
        objects: The names of other objects, such as ConfigMaps.
        balancer: The hosts that the load balancer forwards to, or None if there is no load balancer.
        cut_links: In the full model, the links that are cut, each as its two ends in order.
        is_balancer_up: False while a load balancer on one host is down.
        api_endpoint: ``"reliable"``, ``"balancer"``, ``"per-node"``, ``"keepalived"``, ``"vip"`` or
            ``"fixed"``. With the last two, `balancer` has the one host that clients use, if any.
        conditions: The failures in force that are no crash or cut. Each has the `name` of its parameter,
            such as ``"disk-stalls"``, and the `host` of its etcd member or ``""``.
        faults: The faults in force, oldest first. In the full model, a fault is in force until it has been
            repaired and the cluster has settled.
    """

    _choices: ClassVar = {
        "phase": PhaseLabel.values,
        "state": StateLabel.values,
        "api": ApiLabel.values,
        "category": CategoryLabel.values,
    }

    hosts: tuple[HostView, ...]
    etcd: EtcdView
    nodes: tuple[NodeView, ...]
    pods: tuple[PodView, ...]
    endpoints: tuple[str, ...]
    objects: tuple[str, ...]
    balancer: tuple[str, ...] | None
    cut_links: tuple[tuple[str, ...], ...] = Links()
    is_balancer_up: bool = True
    api_endpoint: str = Endpoint.RELIABLE.value
    _entrances: tuple[str, ...] | None = None
    """In a whole cluster, the hosts that a user can reach, or will after the next health checks."""
    conditions: tuple[Condition, ...] = Items()
    faults: tuple[FaultView, ...] = Items()
    _network: Network | None = None
    _scales: tuple[Scale, ...] = ()

    @property
    def workloads(self) -> Mapping[str, WorkloadView]:
        """In the full model, your Deployments and StatefulSets by name, or ``"web"`` and any ``"db"``."""
        network = self._network
        if network is None:
            return Named("workload", {})
        cases = serving_by_side(self, network)
        label = _label_for(self._scales)
        workloads = {
            scale.name: WorkloadView(
                label(scale.name),
                scale.replicas,
                Items([pod for pod in self.pods if pod.workload == scale.name]),
                fewest_serving(scale, cases, network),
            )
            for scale in self._scales
        }
        return Named("workload", workloads)

    @property
    def control_planes(self) -> tuple[HostView, ...]:
        """The hosts that have an API server."""
        return self._hosts_with("apiserver")

    @property
    def workers(self) -> tuple[HostView, ...]:
        """The hosts that have a kubelet or a kube-proxy, except for the control plane of the full model."""
        return Items([host for host in self._hosts_with("kubelet", "proxy") if peek(host, "api") is None])

    @property
    def sandboxes(self) -> tuple[SandboxView, ...]:
        """The pods that are really on the workers, which the API may not know."""
        return Items([sandbox for host in self.hosts for sandbox in host.sandboxes])

    @property
    def running(self) -> tuple[str, ...]:
        """The sorted names of the `sandboxes` whose containers are all running."""
        return Items(sorted(sandbox.pod for sandbox in self.sandboxes if sandbox.state == "running"))

    @property
    def serving(self) -> tuple[str, ...]:
        """The control-plane nodes whose API server is up and reaches a quorum of etcd."""
        if any(host.api for host in self.hosts):
            return Items([host.name for host in self.hosts if host.api in {"serving", "degraded"}])
        connected = self.etcd.connected if self.etcd.has_quorum else ()
        hosts = (host for host in self.control_planes if connected and host.runs("apiserver"))
        return Items([host.name for host in hosts if host.member is None or host.member in connected])

    @property
    def degraded(self) -> tuple[str, ...]:
        """The `serving` nodes on which some requests go to a member without a leader, and time out."""
        return Items([host.name for host in self.hosts if host.api == "degraded"])

    @property
    def outage(self) -> str | None:
        """Why a user reaches no API server that is `serving`, or cannot write. Otherwise None."""
        if not self.is_balancer_up:
            return say("the load balancer is down")
        if Condition(EXPIRY.name) in self.conditions:
            return say("the control plane's certificates have expired")
        if any(self._entrances is None or host in self._entrances for host in self.serving):
            is_over_quota = Condition(QUOTA.name) in self.conditions
            return say("etcd has exceeded its quota, so it takes no writes") if is_over_quota else None
        return self._why_unreached() if self.serving else self._why_none_serves()

    def _why_none_serves(self) -> str:
        if not any(host.runs("apiserver") for host in self.control_planes):
            return say("no API server is up")
        if not self.etcd.has_quorum:
            if stalled := [condition for condition in self.conditions if condition.name == STALL.name]:
                return say("etcd has no quorum: {}", stalled)
            return say("etcd has no quorum: {}", self.etcd.health)
        return say("no API server that is up reaches a quorum of etcd")

    def responders(self, source: str | PodView, target: str | PodView) -> tuple[str | None, ...]:
        """Return the pod that answers a request on each of its routes, or None where none does.

        Args:
            source: The running pod that sends the request.
            target: A pod, an address such as ``"w2/1"``, or a Service, such as ``"web"``. For a Service,
                the routes are those of the source's node, even stale ones.
        """
        running = {sandbox.address: sandbox for sandbox in self.sandboxes if sandbox.state == "running"}
        origin = next((sandbox.host for sandbox in running.values() if sandbox.pod == name_of(source)), None)
        if origin is None:
            raise WrongUsage(
                f"{name_of(source)} is no running pod, so it sends no request; use one of .running"
            )
        name: object = name_of(target)
        services = self._services()
        if not isinstance(name, str):  # such as the address of a Pending pod
            raise WrongUsage(f"invalid target: {name!r}; pass a pod, an address or {services[0]!r}")
        addresses: Sequence[str | None] = [name]
        if str(name) in services:
            others = {address for service, address in self[origin].service_routes if service != str(name)}
            addresses = [address for address in self[origin].routes if address not in others] or [None]
        elif "/" in name:
            if name.partition("/")[0] not in self:
                raise WrongUsage(f"unknown address {name!r}; use a pod's .address, such as 'w1/1'")
        else:
            known = {pod.name: pod.address for pod in self.pods}
            if name not in known:
                raise unknown_name("pod or Service", str(name), [*known, *services], owner="the cluster")
            addresses = [known[name]]
        reached: dict[str | None, str] = {
            address: sandbox.pod
            for address, sandbox in running.items()
            if (origin, sandbox.host) not in self.cut_links
        }
        return Items(map(reached.get, addresses))

    def _services(self) -> list[str]:
        own = self._network.workloads if self._network else ()
        return [workload.name for workload in own] or [SERVICE]

    def _why_unreached(self) -> str:
        if not Endpoint(self.api_endpoint).is_direct:
            if any((BALANCER, host) not in self.cut_links for host in self.serving):
                return say("every API server has failed its health check")
            return say("the load balancer reaches no API server that works")
        if not self.balancer:
            return say("no host holds the virtual IP")
        if self.balancer[0] in self.serving:
            return say("users have no link to {}, which has the API's address", self.balancer[0])
        if self.api_endpoint == Endpoint.VIP.value:
            return say("the virtual IP is on {}, whose API server is unusable", self.balancer[0])
        return say("clients use only {}, whose API server is unusable", self.balancer[0])

    @staticmethod
    def _is_hidden(parts: Sequence[Any], /) -> bool:
        return type(parts[-1]) is Ledger and parts[-1].is_hidden

    @staticmethod
    def project(local: Any) -> Hashable:  # noqa: C901, PLR0911  # one return per case
        match local:
            case Store():
                return _store(local)
            case Apiserver():
                return _Process(_component(local.id, is_up=local.answers), is_apiserver=True)
            case Component():
                return _Process(_component(local.id, is_up=local.memory is not None, is_leader=local.leads))
            case Kubelet():
                sandboxes = Items(_sandbox(sandbox, local.node) for sandbox in in_order(local.sandboxes))
                kubelet = _component(local.id, is_up=local.memory is not None)
                return _Process(kubelet, sandboxes, has_runtime=local.has_runtime_)
            case Proxy():
                services = tuple(local.service_routes) if isinstance(local, ClusterProxy) else ()
                proxy = _component(local.id, is_up=local.is_up)
                return _Process(proxy, routes=_sorted(local.backends), service_routes=services)
            case Balancer():
                return _Pool(Items(map(host_of, local.pool)))
            case Network():
                return Network(
                    dead=local.dead,
                    cut=local.cut,
                    links=local.links,
                    choices=local.pins,
                    zones=local.zones,
                    endpoint=local.endpoint,
                    workloads=local.workloads,
                    conditions=local.conditions,
                )
            case Faults():
                return _Faults(local.dead, frozenset(map(host_of, local.cut)))
            case Ledger():
                return Ledger(local.faults, is_hidden=local.is_hidden)
            case Server():
                return _server(local)
            case Environment():
                return _Links(frozenset(local.two_way_cuts))
        return None

    @classmethod
    def of(cls, processes: Sequence[str], parts: Sequence[Any]) -> Self:
        single = {type(part): part for part in parts}
        store: _Store = single[_Store]
        network: Network | None = single.get(Network)
        servers = tuple([part for part in parts if type(part) is ServerPart])
        processes_on = _by_host([part for part in parts if type(part) is _Process])
        balancer = single[_Pool].hosts if _Pool in single else None
        members = store.members
        if servers:
            members = _with_raft(members, servers, single.get(_Links))
        for member in members:
            component = ComponentView(ComponentLabel("etcd"), member.name, member.is_up, member.is_leader)
            processes_on.setdefault(member.name, []).append(_Process(component))
        objects = store.objects
        nodes = Items([NodeView(*node) for node in objects.nodes])
        pods = Items([PodView(*pod) for pod in objects.pods])
        shown = nodes, pods, objects.endpoints, objects.others, balancer
        if network is None:
            faults: _Faults = single[_Faults]
            etcd = EtcdView(Items([MemberView(*member) for member in members]))
            cut_off = faults.cut | {member.name for member in members if member.is_cut_off}
            hosts = _hosts(processes_on, faults.dead, cut_off, etcd, nodes, zones={}, apis={})
            return cls(hosts, etcd, *shown, faults=_visible_faults(faults.dead, cut_off))
        group = Group(tuple([member.name for member in members]), store.founders)
        links = connectivity_of(network, group, servers)
        etcd = _linked_etcd(members, links)
        apis = {
            part.component.host: links.api_on(part.component.host)
            if part.component.is_up
            else ApiLabel("down")
            for part in parts
            if type(part) is _Process and part.is_apiserver
        }
        control_hosts = _in_host_order(tuple(apis))
        pool = list(balancer or ())
        if not network.endpoint.is_direct:  # the others pass their next check
            pool += [host for host in control_hosts if apis[host] == "serving"]
        cut_off = frozenset([host for host in processes_on if links.is_cut_off(host, control_hosts)])
        return cls(
            _hosts(processes_on, network.dead, cut_off, etcd, nodes, zones=dict(network.zones), apis=apis),
            etcd,
            *shown,
            cut_links=_cut_links(network.links),
            is_balancer_up=BALANCER not in network.dead,
            api_endpoint=EndpointLabel(network.endpoint.value),
            entrances=_entrances(network, control_hosts, tuple(pool)),
            conditions=Items(sorted(network.conditions)),
            faults=fault_views(single[Ledger].faults if Ledger in single else ()),
            network=network,
            scales=objects.scales,
        )

    def members(self) -> Mapping[str, HostView | PodView]:
        return {item.name: item for item in (*self.hosts, *self.pods)}  # type: ignore[attr-defined,misc]  # mypy joins them to object

    def __hash__(self) -> int:
        members = (*self.hosts, *self.etcd.members, *self.nodes, *self.pods)
        sandboxes = tuple(sandbox.pod for sandbox in self.sandboxes)
        return hash((hash_states(members), sandboxes, self.endpoints, self.objects, self.balancer))

    def __repr__(self) -> str:
        lists: dict[str, Sequence[object]] = {
            "nodes": self.nodes,
            "pods": self.pods,
            "endpoints": self.endpoints,
            "objects": self.objects,
        }
        lists["conditions"] = self.conditions
        lines = [f"{name}: {', '.join(map(str, items))}" for name, items in lists.items() if items]
        return "\n  ".join(["<Kubernetes", *map(repr, self.hosts), repr(self.etcd), *lines]) + "\n>"

    def _hosts_with(self, *names: str) -> tuple[HostView, ...]:
        """Return the hosts that have any of the named programs, up or down.

        The answer is the same in every state, so it is not recorded as a read of `components`.
        """
        wanted = frozenset(names)  # comparing labels one by one is much slower
        names_on = ([item.name for item in peek(host, "components")] for host in self.hosts)
        return Items(
            [host for host, own in zip(self.hosts, names_on, strict=True) if not wanted.isdisjoint(own)]
        )


# The projections of local states


@frozen
class _Process:
    component: ComponentView
    sandboxes: tuple[SandboxView, ...] = ()
    routes: tuple[str, ...] = ()
    has_runtime: bool = True
    is_apiserver: bool = False
    service_routes: tuple[tuple[str, str], ...] = ()

    def __hash__(self) -> int:
        return hash((hash_states([self.component]), *map(astuple, self.sandboxes), self.routes))


# Nearly every step of a whole cluster changes the store, but few change the view. So its projection has plain
# tuples, which are cheap to compare, and `KubernetesView.of` makes the parts.


class _Member(NamedTuple):
    name: str
    is_up: bool
    is_cut_off: bool
    is_leader: bool
    term: int


@frozen(cache_hash=True)
class _Objects:
    """The API objects. `nodes` and `pods` have the arguments of each `NodeView` and `PodView`."""

    nodes: tuple[tuple[str, int, tuple[str, ...]], ...]
    pods: tuple[tuple[str, str | None, Phase, str | None, bool, str | None], ...]
    endpoints: tuple[str, ...]
    others: tuple[str, ...]
    scales: tuple[Scale, ...]


class _Store(NamedTuple):
    members: tuple[_Member, ...]
    objects: _Objects
    founders: frozenset[str]


@frozen
class _Faults:
    dead: frozenset[str]
    cut: frozenset[str]


@frozen
class _Links:
    cut: frozenset[frozenset[str]]


@frozen
class _Pool:
    hosts: tuple[str, ...]


def _store(store: Store) -> _Store:
    """Return the part of etcd's state that a cluster's view shows: its members and the committed objects.

    If etcd runs on the Raft model (`ReplicatedStore`), no member is marked as the leader here and every term
    is 0. `_with_raft` fills those in from the Raft servers.
    """
    is_abstract = not isinstance(store, ReplicatedStore)
    leaders = {store.leader, *store.unaware} if is_abstract else ()
    members = [
        _Member(item.id, item.is_up, item.is_cut, item.id in leaders, item.term if is_abstract else 0)
        for item in store.members
    ]
    founders = store.founders if isinstance(store, ReplicatedStore) else frozenset()
    return _Store(tuple(members), _objects(store.latest.without_leases), founders)


@state_cache(CACHE_SIZE)
def _objects(data: Data) -> _Objects:
    label = _label_for(data.values(Scale))
    objects = _Objects(
        tuple(map(_node, data.values(Node))),
        tuple([_pod(pod, label) for pod in data.values(Pod)]),
        _sorted(address for endpoints in data.values(Endpoints) for address in endpoints.addresses),
        Items(thing.name for thing in data.values(Thing)),
        data.values(Scale),
    )
    return interned(objects)


def _server(server: Server) -> ServerPart:
    log = server.durable.log
    index, configuration = adopted_configuration(server)
    configured_at = (term_at(log, index) or 0, index)
    is_up = server.volatile is not None
    return ServerPart(is_up, server.leads(), server.durable.current_term, configuration, configured_at)


def _component(process: str, *, is_up: bool, is_leader: bool = False) -> ComponentView:
    name, _, host = process.partition("-")
    return ComponentView(ComponentLabel(name), host, is_up, is_leader)


def taints_of(node: Node) -> list[str]:
    """Return the effects of a node's taints."""
    effects = {"NoSchedule": node.tainted, "NoExecute": node.no_execute}
    return [effect for effect, is_set in effects.items() if is_set]


def _node(node: Node) -> tuple[str, int, tuple[str, ...]]:
    return str(node.name), node.capacity, Items(map(TaintLabel, taints_of(node)))


def _label_for(scales: Sequence[Scale]) -> type[Label]:
    """Return the class of the workloads' names. A property of the default ones may mention both."""
    names = tuple(scale.name for scale in scales)
    return workload_label(names if set(names) - {DEPLOYMENT} else (DEPLOYMENT, STATEFUL_SET))


def _pod(pod: Pod, label: type[Label]) -> tuple[str, str | None, Phase, str | None, bool, str | None]:
    phase: Phase = "Terminating" if pod.deleting else "Running" if pod.address else "Pending"
    node, address = pod.node and str(pod.node), pod.address and str(pod.address)
    is_bare = type(pod) is BarePod
    workload = None if is_bare else label(workload_of(pod.name) or DEPLOYMENT)
    return pod.name, node, cast("Phase", PhaseLabel(phase)), address, is_bare, workload


def _sandbox(sandbox: Sandbox, host: str) -> SandboxView:
    state: SandboxState = "running" if sandbox.is_running else "starting"
    state = "stopping" if sandbox.is_ending else "failed" if State.FAILED in sandbox.containers else state
    return SandboxView(sandbox.pod, str(host), cast("SandboxState", StateLabel(state)), str(sandbox.address))


def _sorted(addresses: Iterable[str]) -> tuple[str, ...]:
    return Addresses(sorted(map(str, addresses)))


# The parts of a view, from the projections


def fault_views(faults: Iterable[Fault]) -> tuple[FaultView, ...]:
    """Return the value of a view's ``faults``."""
    return Items([FaultView(CategoryLabel(fault.category), fault.description) for fault in faults])


def _visible_faults(dead: Collection[str], cut_off: Collection[str]) -> tuple[FaultView, ...]:
    """Return the faults of a smaller model, which never settles and so has no ledger."""
    faults = [FaultView(CategoryLabel("host"), say("{} dies", host)) for host in sorted(dead)]
    faults += [FaultView(CategoryLabel("partition"), say("{} is cut off", host)) for host in sorted(cut_off)]
    return Items(faults)


def _by_host(processes: Iterable[_Process]) -> dict[str, list[_Process]]:
    by_host: dict[str, list[_Process]] = {}
    for process in processes:
        host = process.component.host
        by_host.setdefault(host, []).append(process)
        if not process.has_runtime:
            by_host[host].append(_Process(_component(f"runtime-{host}", is_up=False)))
    return by_host


def _with_raft(
    members: Sequence[_Member], servers: Sequence[ServerPart], links: _Links | None
) -> tuple[_Member, ...]:
    def is_cut_off(index: int) -> bool:
        return (
            links is not None and 0 < sum(server_of(index) in link for link in links.cut) == len(members) - 1
        )

    return tuple(
        _Member(member.name, member.is_up, is_cut_off(index), server.leads, server.term)
        for index, (member, server) in enumerate(zip(members, servers, strict=True))
    )


def _linked_etcd(members: Iterable[_Member], links: Connectivity) -> EtcdView:
    """Return the members in a whole cluster's configuration, with what follows from its links."""
    views = [
        MemberView(name, is_up, links.is_member_cut_off(name), is_leader, term, name in links.learners)
        for name, is_up, _, is_leader, term in members
        if name in links.voters or name in links.learners
    ]
    return EtcdView(Items(views), frozenset(links.connected))


def _hosts(
    processes_on: Mapping[str, Sequence[_Process]],
    dead: Collection[str],
    cut_off: Collection[str],
    etcd: EtcdView,
    nodes: Iterable[NodeView],
    *,
    zones: Mapping[str, str],
    apis: Mapping[str, str],
) -> tuple[HostView, ...]:
    member_on = {member.name: member for member in etcd.members}
    node_on = {node.name: node for node in nodes}
    return Items(
        HostView(
            name,
            is_up=name not in dead,
            is_cut_off=name in cut_off,
            components=Items([process.component for process in processes_on[name]]),
            sandboxes=Items([sandbox for process in processes_on[name] for sandbox in process.sandboxes]),
            routes=Addresses([route for process in processes_on[name] for route in process.routes]),
            member=member_on.get(name),
            node=node_on.get(name),
            zone=zones.get(name),
            api=apis.get(name),
            service_routes=Items([pair for process in processes_on[name] for pair in process.service_routes]),
        )
        for name in _in_host_order(tuple(processes_on))
    )


@state_cache(CACHE_SIZE)
def _in_host_order(names: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(sorted(names, key=lambda name: (name[0], len(name), name)))


@state_cache(CACHE_SIZE)
def _cut_links(links: frozenset[Link]) -> Links:
    return Links(sorted(Items(sorted(map(str, link))) for link in links))


@state_cache(CACHE_SIZE)
def _entrances(network: Network, control_hosts: tuple[str, ...], pool: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(reachable_hosts(network, USER, control_hosts, pool))


# The fields that a property reads

_VIEW_FIELDS = tuple(field.name for field in fields(KubernetesView) if field.name != "hosts")
_HOST_FIELDS = tuple(field.name for field in fields(HostView) if field.name != "name")

_Readers = Mapping[type, Callable[[Any], Hashable]]

_NODES: _Readers = {_Store: attrgetter("objects.nodes")}
_OBJECTS: _Readers = {_Store: attrgetter("objects")}
_WORKLOAD: _Readers = {_Process: lambda part: part if part.sandboxes or part.routes else None}
_MEMBERS: _Readers = {
    _Store: attrgetter("members", "founders"),
    **dict.fromkeys((Network, ServerPart, _Links), lambda part: part),
}

_INPUTS: Mapping[str, _Readers] = {
    **dict.fromkeys(("nodes", "node"), _NODES),
    **dict.fromkeys(("pods", "endpoints", "objects"), _OBJECTS),
    **dict.fromkeys(("sandboxes", "routes"), _WORKLOAD),
    **dict.fromkeys(("etcd", "member"), _MEMBERS),
    "is_up": dict.fromkeys((Network, _Faults), attrgetter("dead")),
}
"""By the name of a field of the view or of a host, the data in each class of projection that it depends on.

A field that is not listed depends on all projections.
"""


def _watch(view: KubernetesView, reads: set[str]) -> None:
    watch_fields(view, _VIEW_FIELDS, reads)
    for host in view.hosts:
        watch_fields(host, _HOST_FIELDS, reads)


def _inputs(part: Any, names: Sequence[str]) -> Hashable:
    if not _INPUTS.keys() >= {*names}:
        return part  # type: ignore[no-any-return]
    if type(part) is Ledger:
        return part.is_hidden
    # With the processes, the members decide which hosts there are.
    members = [member.name for member in part.members] if type(part) is _Store else ()
    return *members, *[read(part) for name in names if (read := _INPUTS[name].get(type(part)))]


KubernetesView._read_tracking = ReadTracking(_watch, _inputs)  # noqa: SLF001  # it needs the class's fields
