"""List the placements of the initial pods that a search tries. Survival depends on where the pods are."""

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain, zip_longest
from math import log

from attrs import frozen

from seatrial.core.parameter import Values
from seatrial.core.process import replace
from seatrial.model.kubernetes.api.objects import NodeName, Pod
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import workload_named, workload_of
from seatrial.scenarios.kubernetes.whole.first_nodes import encode_nodes
from seatrial.scenarios.kubernetes.whole.layout import layout_of, next_nodes, wanted_pods
from seatrial.scenarios.kubernetes.whole.parameters import total_replicas
from seatrial.scenarios.kubernetes.whole.parts import parts_of

_Nodes = Sequence[NodeName | None]
"""The host of each initial pod, or None for a pod that is not placed yet."""


def other_placements(
    values: Values, *, by_host: bool, by_name: Collection[type[Pod]], are_coupled: bool = False
) -> Iterator[int]:
    """Yield a value of ``--first-nodes`` for each placement of the replicas to try, other than the default.

    The pods may be created in any order. Of placements that are symmetric, only one is yielded.

    Args:
        values: The parameters of the cluster.
        by_host: Whether placements that differ only by swapping interchangeable hosts or zones are distinct.
        by_name: The classes of the pods that are not interchangeable with the other pods of their workload.
        are_coupled: Whether to yield each combination of the placements of unrelated workloads. Otherwise, it
            is enough that each placement of each part occurs.
    """
    layout = layout_of(values)
    default = {value.name: value.node for value in layout.spec.stored if isinstance(value, Pod)}
    pods = [pod for pod in wanted_pods(values) if layout.workloads or pod.name in default]
    parts = parts_of(layout.workloads, are_coupled=are_coupled or values["capacity"] < total_replicas(values))
    placers = [
        _Placer(layout, values, [pod for pod in pods if workload_of(pod.name) in part], by_host, by_name)
        for part in parts
    ]
    for placements in zip_longest(*(placer.others(default) for placer in placers), fillvalue={}):
        nodes = default | {name: node for placement in placements for name, node in placement.items()}
        yield encode_nodes([nodes.get(pod.name) for pod in pods], values)


@frozen
class _Placer:
    """Places the initial `pods` of one group of workloads."""

    layout: Layout
    values: Values
    pods: Sequence[Pod]
    by_host: bool
    by_name: Collection[type[Pod]]

    def others(self, default: Mapping[str, NodeName | None]) -> Iterator[dict[str, NodeName | None]]:
        """Yield the node of each pod by its name, for each placement that differs from the `default`."""
        names = [pod.name for pod in self.pods]
        seen = {self._key(list(map(default.get, names)))}
        for nodes in self._of_own_workloads() if self.layout.workloads else self._of_default_workloads():
            if self._key(nodes) not in seen:
                seen.add(self._key(nodes))
                yield dict(zip(names, nodes, strict=True))

    def _of_default_workloads(self) -> Iterator[_Nodes]:
        """Yield the placements in which each workload is even over the nodes, and so are all pods together.

        With ``spread-zones``, each workload is even over the zones instead, and those rules apply within each
        zone. Without it, the placements that kube-scheduler chooses in a cluster with zones follow, since
        they need not be even over the nodes.
        """
        # Either workload may get its next pod first. That matters only if the workloads have constraints.
        has_constraints = self.values["spread-zones"] or self.values["stateful-quorum"]
        queues = [workload_of(pod.name) if has_constraints else None for pod in self.pods]
        placements = self._placements(self._even_choices, queues)
        if self.values["spread-zones"]:  # a pod's own constraints replace the scheduler's default ones
            placements = filter(self._is_even_in_each_zone, placements)
        elif self.layout.zones:
            placements = chain(placements, self._placements(self._scheduler_choices, self._labels))
        return (nodes for nodes in placements if None not in nodes)

    def _of_own_workloads(self) -> Iterator[_Nodes]:
        """Yield the placements that the rules allow, including those that leave a pod without a node."""
        has_constraints = any(workload.constraints for workload in self.layout.workloads)
        queues = [workload_of(pod.name) if has_constraints else None for pod in self.pods]
        return self._placements(self._own_choices, queues)

    @cached_property
    def _labels(self) -> list[str]:
        return [pod.name if type(pod) in self.by_name else str(workload_of(pod.name)) for pod in self.pods]

    @cached_property
    def _hosts(self) -> list[NodeName]:
        return [NodeName(host) for host in self.layout.pod_hosts if host not in self.layout.spec.dead]

    def _key(self, nodes: _Nodes) -> Hashable:
        layout = self.layout
        zones: dict[str | None, list[tuple[str, ...]]] = {}
        for host in (*layout.hosts, BALANCER):
            own = sorted(label for label, node in zip(self._labels, nodes, strict=True) if node == host)
            role = host if self.by_host else role_of(host, layout.endpoint)
            zones.setdefault(layout.zones.get(host), []).append((role, str(host in layout.spec.dead), *own))
        return tuple(sorted(tuple(sorted(zone)) for zone in zones.values()))

    def _placements(
        self, choices: Callable[[Pod, _Nodes], list[NodeName]], queues: Sequence[Hashable]
    ) -> Iterator[_Nodes]:
        """Yield the placements in which each pod in turn goes to one of its `choices`, while it has any.

        `queues` has an item for each pod. Pods with equal items are bound in order, and others in any order.
        """
        seen: set[Hashable] = set()

        def extend(nodes: _Nodes) -> Iterator[_Nodes]:
            if self._key(nodes) in seen:
                return
            seen.add(self._key(nodes))
            waiting: dict[Hashable, int] = {}
            for index, node in enumerate(nodes):
                if node is None:
                    waiting.setdefault(queues[index], index)
            bindings = [
                (index, host) for index in waiting.values() for host in choices(self.pods[index], nodes)
            ]
            if not bindings:
                yield nodes
            for index, host in bindings:
                yield from extend([*nodes[:index], host, *nodes[index + 1 :]])

        return extend([None] * len(self.pods))

    def _feasible(self, pod: Pod, nodes: _Nodes) -> list[NodeName]:
        placed = [replace(other, node=node) for other, node in zip(self.pods, nodes, strict=True) if node]
        founders = [node for name, node in self.layout.nodes.items() if name not in self.layout.spec.dead]
        return next_nodes(self.values, founders, placed, pod)

    def _siblings(self, pod: Pod, nodes: _Nodes) -> _Nodes:
        """Return the host, or None, of each pod of the same workload."""
        slots = zip(self.pods, nodes, strict=True)
        return [node for other, node in slots if workload_of(other.name) == workload_of(pod.name)]

    def _own_choices(self, pod: Pod, nodes: _Nodes) -> list[NodeName]:
        """Return the hosts that a pod's rules allow. Without a rule on itself, a workload stays even."""
        workload = workload_named(self.layout.workloads, workload_of(pod.name))
        feasible, siblings = self._feasible(pod, nodes), self._siblings(pod, nodes)
        if any(workload.name in constraint.counted for constraint in workload.constraints):
            return feasible
        if self.values["spread-zones"]:
            return _emptiest_in_each_zone(feasible, siblings, self.layout.zones)
        preferred = self._least_penalized(feasible, siblings) if self.layout.zones else []
        return [*dict.fromkeys([*_emptiest_in_each_zone(feasible, siblings, {}), *preferred])]

    def _least_penalized(self, feasible: Sequence[NodeName], siblings: _Nodes) -> list[NodeName]:
        """Return the hosts that kube-scheduler's default constraints score highest for a pod.

        They penalize each pod of the same workload on the host, and each one in the host's zone. The weights
        are those of the plugin PodTopologySpread.
        """
        zones = self.layout.zones
        in_zone = Counter(zones[node] for node in siblings if node)
        host_weight, zone_weight = log(len(feasible) + 2), log(len({zones[host] for host in feasible}) + 2)
        penalty = {
            host: round(siblings.count(host) * host_weight + in_zone[zones[host]] * zone_weight)
            for host in feasible
        }
        return [host for host in feasible if penalty[host] == min(penalty.values())]

    def _scheduler_choices(self, pod: Pod, nodes: _Nodes) -> list[NodeName]:
        """Return the hosts that kube-scheduler scores highest for the initial pod `pod`, if all are alike."""
        best = self._least_penalized(self._feasible(pod, nodes), self._siblings(pod, nodes))
        others = [node for node, other in zip(nodes, self.pods, strict=True) if type(other) is not type(pod)]
        return _emptiest_in_each_zone(
            best, others, self.layout.zones
        )  # the score for free resources breaks ties

    def _even_choices(self, pod: Pod, nodes: _Nodes) -> list[NodeName]:
        """Return the hosts that can take the initial pod `pod` while its workload and the load stay even.

        kube-scheduler's default constraints count only the pods of the same workload.
        """
        candidates = self._feasible(pod, nodes)
        if self.values["spread-zones"]:
            return _emptiest_in_each_zone(candidates, nodes, self.layout.zones)
        allowed = _below_their_share(self._hosts, nodes) & _below_their_share(
            self._hosts, self._siblings(pod, nodes)
        )
        return [host for host in candidates if host in allowed]

    def _is_even_in_each_zone(self, nodes: _Nodes) -> bool:
        """Return whether a placement spreads each workload evenly over the live hosts of each zone."""
        placed = Counter(zip(map(type, self.pods), nodes, strict=True))
        counts: dict[tuple[type, str | None], list[int]] = {}
        for workload in {workload for workload, _ in placed}:
            for host in self._hosts:
                counts.setdefault((workload, self.layout.zones.get(host)), []).append(placed[workload, host])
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
