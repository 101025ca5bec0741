"""The keys by which a search over failures merges equivalent states of a whole cluster.

Two sequences of failures rarely end in equal states, because revisions, logs and pod names record the
history. The search therefore compares keys, and continues from only one of the states that share a key. A key
must keep all that can affect a goal later, or the search could miss an outage.

- `detailed_key` leaves out revisions, the lengths of logs, and the names and addresses of a ReplicaSet's
  pods.
- `coarse_key` also leaves out the names of hosts and zones and, unless a property reads that, which hosts
  lead. For example, "cp2 is down" and "cp3 is down" have the same key if those hosts are otherwise alike.
- `final_key` is for states after which nothing more fails. It also leaves out which links are cut, and keeps
  their effects.

With the correct rules, it does not matter which etcd member leads, unless there is a *bridge*: two members
that are cut off from each other but share a peer. The coarse key then includes the leader, and the search
tries every leader before such a cut.

``tests/sequences/test_sequences.py`` compares the results with those of a search that merges nothing.
"""

from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import chain, permutations
from typing import Any

from attrs import evolve

from seatrial.model.kubernetes.api.objects import BarePod, Endpoints, Leadership, Node, Pod, Scale
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.control_plane.decision import FullDisruption
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.spec import BALANCER, host_of, kubelet_on, proxy_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.network import Endpoint, Link, Network
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.model.kubernetes.workloads import workload_of
from seatrial.model.raft.state import Server, term_at
from seatrial.properties.kubernetes.serving import connected_clients, main_sides
from seatrial.properties.kubernetes.store import instances
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.scenarios.kubernetes.display.explanation import state_of


def has_bridge(members: Collection[str], links: Collection[Link]) -> bool:
    """Return whether some member reaches two others that are cut off from each other. `links` are cut."""
    return bool(links) and any(
        frozenset((first, second)) in links
        and frozenset((first, bridge)) not in links
        and frozenset((second, bridge)) not in links
        for first, second, bridge in permutations(members, 3)
    )


def has_coarse_key(states: Sequence[Any]) -> bool:
    """Return whether `coarse_key` suffices for a search of one event from these states, where a story ended.

    It does not if the story has left a difference between hosts that the key omits: a cut link, a pinned
    worker, the effects of a restore or a forced deletion, or a running member whose log differs.
    """
    network = state_of(Network, states)
    store = state_of(ReplicatedStore, states)
    logs = {server.durable.log for server in instances(Server, states) if server.volatile}
    is_pinned = any(network.choice_of(kubelet.node) for kubelet in instances(Kubelet, states))
    return not (network.links or network.cut or is_pinned or store.former or store.disowned or len(logs) > 1)


def coarse_key(
    store: ReplicatedStore, network: Network, states: Sequence[Any], *, with_leaders: bool = False
) -> Hashable:
    """Return a key for merging states, which describes the hosts and cut links without naming any host.

    States that differ only by a renaming of hosts or zones usually have the same key.
    """
    facts = _facts(store, network, states)
    unbound = facts.pop("")
    zone_of = dict(network.zones)
    if with_leaders:
        for component in (item for item in instances(Component, states) if item.leads):
            facts[host_of(component.id)] += (f"leads {component.role}",)
        for host, server in zip(store.hosts, instances(Server, states), strict=True):
            facts[host] += (f"leads etcd {server.leads()}",)
    if len({zone_of.get(host) for host in store.hosts}) > 2:  # a cut between two zones can leave a bridge
        servers = instances(Server, states)
        is_bridged = has_bridge(store.hosts, network.links)
        for host, server, rank in zip(store.hosts, servers, _log_ranks(servers), strict=True):
            facts[host] += (f"log {rank}", f"leads {is_bridged and server.leads()}")
    return unbound, _without_names(facts, zone_of, network.links, states)


def final_key(
    store: ReplicatedStore, network: Network, states: Sequence[Any], view: KubernetesView
) -> Hashable:
    """Return a key that merges more states than `coarse_key`, for use when no further event follows.

    The election after the last event must be over. The key then records which parts each host can reach,
    instead of the cut links. It falls back to `coarse_key` if users may reach several sides of a partition,
    or if a workload needs a connected majority.
    """
    sides = main_sides(view, network)
    needs_links = any(scale.needs_majority_ for scale in store.latest.values(Scale))
    if len(sides) > 1 or len(sides[0]) > 1 or needs_links:
        return coarse_key(store, network, states)
    # No later event can combine with a cut, so its effects, which are added below, are enough.
    facts = _facts(store, evolve(network, links=frozenset()), states)
    unbound = facts.pop("")
    clients = connected_clients(view, network)
    connected = {member.name for member in view.etcd.connected}
    for host in view.hosts:
        name = host.name
        facts[name] += (
            f"reach {name in sides[0][0]} {kubelet_on(name) in clients} {proxy_on(name) in clients}",
            f"etcd {name in connected} {host.api}",
        )
    for name in view.serving:
        endpoints = len(endpoints_of(store, network, name))
        facts[name] += (f"serving {endpoints} {network.are_linked(BALANCER, name)}",)
    return unbound, _without_names(facts, dict(network.zones), (), states)


def _without_names(
    facts: Mapping[str, tuple[str, ...]],
    zone_of: Mapping[str, str],
    links: Iterable[Link],
    states: Sequence[Any],
) -> Hashable:
    """Return a key of the hosts' `facts`, the cut `links` and the missing routes, without host names.

    The facts are grouped by zone and sorted. Links and routes refer to a host by its position in that order.
    """
    ordered = _by_zone(facts, zone_of)
    numbers = {host: number for number, host in enumerate(chain(*ordered))}
    return (
        tuple(tuple(facts[host] for host in hosts) for hosts in ordered),
        frozenset(frozenset(numbers.get(end, end) for end in link) for link in links),
        tuple(sorted((numbers[source], numbers[target]) for source, target in _missing_routes(states))),
    )


def _missing_routes(states: Sequence[Any]) -> Iterator[tuple[str, str]]:
    """Yield (source, target) hosts where the source's kube-proxy lacks a route to a pod on the target.

    Only routes that another kube-proxy has are counted. A kube-proxy without any routes is ignored.
    """
    proxies = [proxy for proxy in instances(Proxy, states) if proxy.backends]
    for kubelet in instances(Kubelet, states):
        for sandbox in kubelet.sandboxes:
            stale = [proxy for proxy in proxies if sandbox.address not in proxy.backends]
            if len(stale) < len(proxies):
                yield from ((host_of(proxy.id), kubelet.node) for proxy in stale)


def _by_zone(facts: Mapping[str, tuple[str, ...]], zone_of: Mapping[str, str]) -> list[list[str]]:
    """Group the host names by zone. The hosts in a group, and the groups, are sorted by their `facts`."""
    zones: dict[str | None, list[str]] = {}
    for host in sorted(facts, key=facts.__getitem__):
        zones.setdefault(zone_of.get(host), []).append(host)
    return sorted(zones.values(), key=lambda hosts: [facts[host] for host in hosts])


def detailed_key(store: ReplicatedStore, network: Network, states: Sequence[Any]) -> Hashable:
    """Return a key for merging states, which keeps the names of hosts and which of them lead.

    It also has the faults, the routes, and the relative order of the etcd members' logs and terms.
    """
    servers = instances(Server, states)
    return (
        frozenset(_facts(store, network, states).items()),
        network.links,
        network.cut,
        network.conditions,
        _log_ranks(servers),
        _ranks([server.durable.current_term for server in servers]),
        tuple(lease.holder for lease in store.latest.values(Leadership)),
        tuple(_nodes_of(service.addresses) for service in store.latest.values(Endpoints)),
        tuple(map(_roles, states)),
        tuple(_missing_routes(states)),
    )


def _facts(store: ReplicatedStore, network: Network, states: Sequence[Any]) -> dict[str, tuple[str, ...]]:
    """Map each host to sorted strings that describe its pods, processes and faults without naming a host.

    The pods that have no node are under the key ``""``.
    """
    data = store.latest
    facts: dict[str, list[str]] = defaultdict(list, {"": []})
    pods = {
        pod.uid: f"{pod.name if isinstance(pod, BarePod) else workload_of(pod.name)} "
        f"{pod.is_ready} {pod.deleting} {bool(pod.address)}"
        for pod in data.values(Pod)
    }
    for pod in data.values(Pod):
        facts[pod.node or ""].append(f"pod {pods[pod.uid]}")
    for node in data.values(Node):
        facts[node.name].append(f"node {node.capacity} {node.tainted} {node.no_execute}")
    for member in store.members:
        facts[member.id].append(f"member {member.is_up} {store.is_vacant(member.id)}")
    for host in store.learners_:
        facts[host].append("learner")
    for host, fact in _faults(network):
        facts[host].append(fact)
    proxies = instances(Proxy, states)
    routes = {address for proxy in proxies for address in proxy.backends}
    for local in states:
        for process, fact in _process_facts(local, pods, routes):
            facts[host_of(process)].append(fact)
    live = {sandbox.address for kubelet in instances(Kubelet, states) for sandbox in kubelet.sandboxes}
    for proxy in proxies:
        facts[host_of(proxy.id)].append(f"routes {len(live & proxy.backends)}")
    if network.endpoint is Endpoint.BALANCER:
        facts[BALANCER].append("load balancer")
    else:
        facts.pop(BALANCER, None)
    return {host: tuple(sorted(own)) for host, own in facts.items()}


def _faults(network: Network) -> Iterator[tuple[str, str]]:
    yield from ((host, "dead") for host in network.dead)
    yield from ((condition.host, condition.name) for condition in network.conditions)
    yield from ((host, "cut") for host in chain(*network.links))


def _process_facts(local: Any, pods: Mapping[int, str], routes: Collection[str]) -> Iterator[tuple[str, str]]:
    match local:
        case Kubelet():
            yield local.id, f"kubelet {type(local.memory).__name__} {local.has_runtime_}"
            for sandbox in local.sandboxes:
                state = f"{sandbox.containers} {sandbox.is_ending} {sandbox.address in routes}"
                yield local.id, f"sandbox {pods.get(sandbox.uid)} {state}"
        case Proxy(is_up=False):
            yield local.id, "stopped proxy"
        case Component(memory=None):
            yield local.id, f"stopped {local.role}"
        case Apiserver():
            yield local.id, f"apiserver {local.is_up}"
        case Balancer():
            yield from ((backend, "in the pool") for backend in local.pool)


def _roles(local: Any) -> Hashable:
    match local:
        case Component() if local.memory is not None:
            return local.leads, any(isinstance(item, FullDisruption) for item in local.memory.remembered)
        case Server():
            return local.leads()
        case Proxy():
            return _nodes_of(local.backends)
        case Apiserver():
            return local.cache is None
    return None


def _nodes_of(addresses: Iterable[str]) -> tuple[str, ...]:
    return tuple(sorted(address.partition("/")[0] for address in addresses))


def _log_ranks(servers: Sequence[Server]) -> tuple[int, ...]:
    """Return each server's rank by how up-to-date its log is, from 0. That decides which can be elected."""
    logs = [server.durable.log for server in servers]
    return _ranks([(term_at(log, len(log)), len(log)) for log in logs])


def _ranks(values: Sequence[Any]) -> tuple[int, ...]:
    return tuple(map(sorted(set(values)).index, values))
