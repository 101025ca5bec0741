"""The keys by which a search over failures merges the states of a whole cluster.

Both leave out revisions, the lengths of logs, and the names and addresses of a ReplicaSet's pods. The coarse
one also leaves out the names of hosts and zones, and who leads. With the correct rules, that decides nothing
unless a single link is cut. ``tests/search/test_sequences.py`` compares them with no merging.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import Any

from seatrial.model.kubernetes.api.objects import BarePod, Endpoints, Leadership, Node, Pod
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.control_plane.decision import FullDisruption
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.spec import BALANCER, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.network import Endpoint, Network
from seatrial.model.raft.state import Server, term_at


def coarse_key(store: ReplicatedStore, network: Network, states: Sequence[Any]) -> Hashable:
    """Return the facts about the hosts and their links, in an order that does not depend on their names."""
    facts = _facts(store, network, states)
    unbound = facts.pop("")
    zone_of = dict(network.zones)
    zones: dict[str | None, list[str]] = {}
    for host in sorted(facts, key=facts.__getitem__):
        zones.setdefault(zone_of.get(host), []).append(host)
    ordered = sorted(zones.values(), key=lambda hosts: [facts[host] for host in hosts])
    numbers = {host: number for number, host in enumerate(chain(*ordered))}
    links = frozenset(frozenset(numbers.get(end, end) for end in link) for link in network.links)
    return unbound, tuple(tuple(facts[host] for host in hosts) for hosts in ordered), links


def detailed_key(store: ReplicatedStore, network: Network, states: Sequence[Any]) -> Hashable:
    """Return the facts about each host by name, the leaders, the order of logs and terms, and the routes."""
    servers = [local.durable for local in states if isinstance(local, Server)]
    return (
        frozenset(_facts(store, network, states).items()),
        network.links,
        network.cut,
        _ranks([(term_at(server.log, len(server.log)), len(server.log)) for server in servers]),
        _ranks([server.current_term for server in servers]),
        tuple(lease.holder for lease in store.latest.values(Leadership)),
        tuple(_nodes_of(service.addresses) for service in store.latest.values(Endpoints)),
        tuple(map(_roles, states)),
    )


def _facts(store: ReplicatedStore, network: Network, states: Sequence[Any]) -> dict[str, tuple[str, ...]]:
    """Describe each host without naming any. The pods without a node are under the empty name."""
    data = store.latest
    facts: dict[str, list[str]] = defaultdict(list, {"": []})
    pods = {
        pod.uid: f"{pod.name if isinstance(pod, BarePod) else 'replica'} {pod.is_ready} {pod.deleting}"
        for pod in data.values(Pod)
    }
    for pod in data.values(Pod):
        facts[pod.node or ""].append(f"pod {pods[pod.uid]}")
    for node in data.values(Node):
        facts[node.name].append(f"node {node.capacity} {node.tainted} {node.no_execute}")
    for member in store.members:
        facts[member.id].append(f"member {member.is_up} {store.is_vacant(member.id)}")
    for host in network.dead:
        facts[host].append("dead")
    for host in chain(*network.links):
        facts[host].append("cut")
    for local in states:
        for process, fact in _process_facts(local, pods):
            facts[host_of(process)].append(fact)
    if network.endpoint is Endpoint.BALANCER:
        facts[BALANCER].append("load balancer")
    else:
        facts.pop(BALANCER, None)
    return {host: tuple(sorted(own)) for host, own in facts.items()}


def _process_facts(local: Any, pods: Mapping[int, str]) -> Iterator[tuple[str, str]]:
    match local:
        case Kubelet():
            yield local.id, f"kubelet {type(local.memory).__name__}"
            for sandbox in local.sandboxes:
                yield local.id, f"sandbox {pods.get(sandbox.uid)} {sandbox.is_running}"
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


def _ranks(values: Sequence[Any]) -> tuple[int, ...]:
    return tuple(map(sorted(set(values)).index, values))
