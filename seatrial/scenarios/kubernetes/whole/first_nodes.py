"""The parameter ``--first-nodes``, which says on which node each replica starts.

Whether a workload survives a failure depends on where its pods are, so `other_placements` lists the
alternatives to the default placement for a search to try.
"""

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from math import log

from attrs import frozen

from seatrial.core.lists import read_words
from seatrial.core.parameter import Values
from seatrial.model.kubernetes.api.objects import NodeName, Pod
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.scenarios.kubernetes.whole.layout import next_nodes
from seatrial.scenarios.kubernetes.whole.parameters import UnorderedParameter, total_replicas

BASE = 16
"""The base in which a placement is encoded, with one digit for each replica. It exceeds any host's number."""

_Nodes = Sequence[NodeName | None]
"""The host of each initial pod, or None for a pod that is not placed yet."""


@frozen
class FirstNodes(UnorderedParameter):
    """A parameter that lists the initial node of each replica, such as ``w1,w3``.

    The value is stored as an integer with one hexadecimal digit for each replica, such as ``0x13``. The value
    0 selects the default placement, in which the replicas fill the nodes in turn.
    """

    @property
    def metavar(self) -> str:
        return "NODES"

    @property
    def range(self) -> str:
        return "comma-separated nodes, or none"

    def validate(self, value: object, before: Values) -> int:
        if value in (0, None, "none"):  # the value may be a list
            return 0
        hosts = _pod_hosts(before)
        nodes: Sequence[object] = ()
        if isinstance(value, str):
            nodes = read_words(value)
        elif isinstance(value, list | tuple):
            nodes = value
        elif type(value) is int:
            nodes = _decode(value, hosts)
        count = min(total_replicas(before), before["capacity"] * len(hosts))
        fit = all(node in hosts and nodes.count(node) <= before["capacity"] for node in nodes)
        if len(nodes) != count or not fit:
            expected = f"one of {', '.join(hosts)} per replica, {count} in all, within the capacity of each"
            raise self.invalid(value, expected)
        return _encode(nodes, hosts)

    def display_value(self, value: int | None, before: Values) -> str:  # overrides
        return ",".join(_decode(value, _pod_hosts(before))) if value else "none"


FIRST_NODES = FirstNodes("first-nodes", "the node on which each replica starts; those of web come first", 0)


def _pod_hosts(values: Values) -> list[str]:
    prefix = "w" if values["workers"] else "cp"
    return [f"{prefix}{index + 1}" for index in range(values["workers"] or values["control-planes"])]


def _encode(nodes: Sequence[object], hosts: Sequence[object]) -> int:
    return int("".join(f"{hosts.index(node) + 1:x}" for node in nodes) or "0", BASE)


def _decode(value: int, hosts: Sequence[str]) -> list[str]:
    names = {f"{number:x}": host for number, host in enumerate(hosts, 1)}
    return [names.get(digit, "?") for digit in f"{value:x}"]


def _initial_pods(layout: Layout) -> list[Pod]:
    return [value for value in layout.spec.stored if isinstance(value, Pod)]


def chosen_nodes(values: Values) -> list[str]:
    """Return the nodes that ``--first-nodes`` lists, or an empty list if it is unset."""
    placement = values[FIRST_NODES.name]
    return _decode(placement, _pod_hosts(values)) if placement else []


def other_placements(
    layout: Layout, values: Values, *, by_host: bool, by_name: Collection[type[Pod]]
) -> Iterator[int]:
    """Yield a value of ``--first-nodes`` for each placement of the replicas to try, other than the default.

    Each workload is even over the nodes, and so are all pods together. With ``spread-zones``, each workload
    is even over the zones instead, and those rules apply within each zone. Without it, the placements that
    kube-scheduler chooses in a cluster with zones follow, since they need not be even over the nodes. The
    pods may be created in any order. Of placements that are symmetric, only one is yielded.

    Args:
        layout: The cluster with the default placement.
        values: Its parameters.
        by_host: Whether placements that differ only by swapping interchangeable hosts or zones are distinct.
        by_name: The classes of the pods that are not interchangeable with the other pods of their workload.
    """
    hosts = _pod_hosts(values)
    pods = _initial_pods(layout)
    labels = [pod.name if type(pod) in by_name else type(pod).__name__ for pod in pods]

    def key(nodes: Sequence[str | None]) -> Hashable:
        zones: dict[str | None, list[tuple[str, ...]]] = {}
        for host in (*layout.hosts, BALANCER):
            own = sorted(label for label, node in zip(labels, nodes, strict=False) if node == host)
            role = host if by_host else role_of(host, layout.endpoint)
            zones.setdefault(layout.zones.get(host), []).append((role, str(host in layout.spec.dead), *own))
        return tuple(sorted(tuple(sorted(zone)) for zone in zones.values()))

    # Either workload may get its next pod first. That matters only if the workloads have constraints.
    has_constraints = values["spread-zones"] or values["stateful-quorum"]
    queues = [type(pod).__name__ if has_constraints else None for pod in pods]
    placements = _placements(partial(_even_choices, layout, values), pods, queues, key)
    if values["spread-zones"]:  # a pod's own constraints replace the scheduler's default ones
        placements = filter(partial(_is_even_in_each_zone, layout, values), placements)
    elif layout.zones:
        preferred = _placements(partial(_scheduler_choices, layout, values), pods, labels, key)
        placements = chain(placements, preferred)
    seen = {key([pod.node for pod in pods])}
    for nodes in placements:
        if key(nodes) not in seen:
            seen.add(key(nodes))
            yield _encode(nodes, hosts)


def _placements(
    choices: Callable[[Pod, _Nodes], list[NodeName]],
    pods: Sequence[Pod],
    queues: Sequence[Hashable],
    key: Callable[[_Nodes], Hashable],
) -> Iterator[_Nodes]:
    """Yield the placements in which each pod in turn goes to one of its `choices`, one for each `key`.

    `queues` has an item for each pod. Pods with equal items are bound in order, and others in any order.
    """
    seen: set[Hashable] = set()

    def extend(nodes: _Nodes) -> Iterator[_Nodes]:
        if key(nodes) in seen:
            return
        seen.add(key(nodes))
        if None not in nodes:
            yield nodes
        waiting: dict[Hashable, int] = {}
        for index, node in enumerate(nodes):
            if node is None:
                waiting.setdefault(queues[index], index)
        for index in waiting.values():
            for host in choices(pods[index], nodes):
                yield from extend([*nodes[:index], host, *nodes[index + 1 :]])

    return extend([None] * len(pods))


def _scheduler_choices(layout: Layout, values: Values, pod: Pod, nodes: _Nodes) -> list[NodeName]:
    """Return the hosts that kube-scheduler scores highest for the initial pod `pod`, if all are alike.

    Its default constraints penalize each pod of the same workload on the host, and each one in the host's
    zone. The weights are those of the plugin PodTopologySpread.
    """
    feasible, siblings = _feasible_and_siblings(layout, values, pod, nodes)
    zones = layout.zones
    in_zone = Counter(zones[node] for node in siblings if node)
    host_weight, zone_weight = log(len(feasible) + 2), log(len({zones[host] for host in feasible}) + 2)
    penalty = {
        host: round(siblings.count(host) * host_weight + in_zone[zones[host]] * zone_weight)
        for host in feasible
    }
    best = [host for host in feasible if penalty[host] == min(penalty.values())]
    others = [
        node for node, other in zip(nodes, _initial_pods(layout), strict=True) if type(other) is not type(pod)
    ]
    return _emptiest_in_each_zone(best, others, zones)  # the score for free resources breaks ties


def _feasible_and_siblings(
    layout: Layout, values: Values, pod: Pod, nodes: _Nodes
) -> tuple[list[NodeName], list[NodeName | None]]:
    """Return the hosts that can take an initial pod, and the hosts of its workload's pods."""
    slots = list(zip(_initial_pods(layout), nodes, strict=True))
    placed = [(other, node) for other, node in slots if node]
    feasible = next_nodes(values, list(map(NodeName, _pod_hosts(values))), layout.zones, placed, pod)
    return feasible, [node for other, node in slots if type(other) is type(pod)]


def _even_choices(layout: Layout, values: Values, pod: Pod, nodes: _Nodes) -> list[NodeName]:
    """Return the hosts that can take the initial pod `pod` while its workload and the load stay even.

    kube-scheduler's default constraints count only the pods of the same workload.
    """
    hosts = list(map(NodeName, _pod_hosts(values)))
    candidates, siblings = _feasible_and_siblings(layout, values, pod, nodes)
    if not values["spread-zones"]:
        allowed = _below_their_share(hosts, nodes) & _below_their_share(hosts, siblings)
        return [host for host in candidates if host in allowed]
    return _emptiest_in_each_zone(candidates, nodes, layout.zones)


def _is_even_in_each_zone(layout: Layout, values: Values, nodes: _Nodes) -> bool:
    """Return whether a complete placement spreads each workload evenly over the live hosts of each zone."""
    placed = Counter(zip(map(type, _initial_pods(layout)), nodes, strict=True))
    counts: dict[tuple[type, str | None], list[int]] = {}
    for workload in {workload for workload, _ in placed}:
        for host in map(NodeName, set(_pod_hosts(values)) - layout.spec.dead):
            counts.setdefault((workload, layout.zones.get(host)), []).append(placed[workload, host])
    return all(max(group) - min(group) <= 1 for group in counts.values())


def _below_their_share(hosts: Sequence[NodeName], nodes: Sequence[NodeName | None]) -> set[NodeName]:
    """Return the hosts that can take one more of some pods, so that those can still end up even.

    `nodes` has the host of each of the pods, or None. Only the final counts matter, because the pods may be
    bound in any order: of three pods on two hosts, the first two may share one.
    """
    fewest, fuller_hosts = divmod(len(nodes), len(hosts))
    may_exceed = sum(nodes.count(host) > fewest for host in hosts) < fuller_hosts
    return {host for host in hosts if nodes.count(host) < fewest + may_exceed}


def _emptiest_in_each_zone(
    hosts: Sequence[NodeName], used: Sequence[NodeName | None], zones: Mapping[str, str]
) -> list[NodeName]:
    """Return the hosts that occur in `used` no more often than any other of `hosts` in the same zone."""
    fewest = {zones.get(host): used.count(host) for host in sorted(hosts, key=used.count, reverse=True)}
    return [host for host in hosts if used.count(host) == fewest[zones.get(host)]]


def role_of(host: str, endpoint: Endpoint) -> str:
    """Return a label that interchangeable hosts share, such as ``w`` for ``w1`` and ``w2``.

    With a fixed API endpoint, all clients use ``cp1``, so that host keeps its own name.
    """
    return host if endpoint is Endpoint.FIXED and host == "cp1" else host.rstrip("0123456789")
