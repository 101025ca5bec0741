"""The facts about a cluster that are the same for every failure."""

from collections import Counter, defaultdict
from collections.abc import Callable
from functools import cache

from attrs import evolve

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import (
    PORT_CAPACITY,
    PORT_PREFIX,
    Cluster,
    DisruptionBudget,
    Pod,
    Workload,
)
from seatrial.audit.model.problem import Nodes, Phase, Requests
from seatrial.audit.pod_index import PodIndex
from seatrial.manifests.constraints import PodTerm
from seatrial.manifests.labels import NodeSelector, Taint, matches
from seatrial.model.kubernetes.filters import Topology
from seatrial.model.kubernetes.masks import NOWHERE, Mask, mask_of


class ClusterIndex:
    """Lookup tables for a cluster, shared by the analyses of its failures.

    Nodes are identified by their index in `Cluster.nodes`. The attributes `topology`, `matching`, `requests`,
    `declaring`, `lacking`, `after_preemption` and `without_unprotected` are memoized forms of the private
    methods with the same names.

    Attributes:
        number: The index of each node, by name.
        doubted: The nodes to which each doubt about nodes applies.
        unsettled: The pods that have no node, are starting or are terminating.
        avoided: For each pod, pairs of a topology key and the pods with which it must not share a domain.
        maybe_repelled: The pods that an anti-affinity may affect, depending on namespace labels that are not
            in the dump.
        placement_labels: The label keys that any pod affinity, anti-affinity or spread constraint selects by.
    """

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.pods = PodIndex(cluster.pods)
        self.number = {node.name: number for number, node in enumerate(cluster.nodes)}
        self.all_nodes: Mask = (1 << len(cluster.nodes)) - 1
        self.tainted: dict[Taint, Mask] = defaultdict(int)
        self.doubted: dict[Doubt, Mask] = defaultdict(int)
        self.systems: dict[str, Mask] = defaultdict(int)
        for number, node in enumerate(cluster.nodes):
            self.systems[node.labels.get("kubernetes.io/os", "linux")] |= 1 << number
            for doubt in cluster.unmodelled.nodes.get(node.name, ()):
                self.doubted[doubt] |= 1 << number
            for taint in node.taints:
                self.tainted[taint] |= 1 << number

        self.pods_on: dict[int, list[Pod]] = defaultdict(list)
        self.pods_of: dict[Workload | None, list[Pod]] = defaultdict(list)
        self.claim_users = Counter[tuple[str, str]]()
        for pod in cluster.pods:
            self.pods_on[self.node_of(pod)].append(pod)
            self.pods_of[pod.workload].append(pod)
            if pod.phase is not Phase.TERMINATING:
                self.claim_users.update((pod.namespace, claim.name) for claim in pod.spec.exclusive_claims)
        self.unsettled = [
            pod
            for pod in cluster.pods
            if pod.node is None or pod.phase in {Phase.STARTING, Phase.TERMINATING}
        ]
        self.label_sets = {pod: frozenset(pod.labels.items()) for pod in cluster.pods}
        self.ready = Counter(pod.workload for pod in cluster.pods if pod.phase is Phase.READY)

        self.avoided: dict[Pod, list[tuple[str, frozenset[Pod]]]] = defaultdict(list)
        self.maybe_repelled = set[Pod]()
        self._index_anti_affinity()
        self.budgets_of: dict[Pod, list[DisruptionBudget]] = defaultdict(list)
        for budget in cluster.budgets:
            for pod in budget.pods:
                self.budgets_of[pod].append(budget)

        specs = {spec for pod in cluster.pods for spec in (pod.spec, pod.replacement)}
        terms = [
            term
            for spec in specs
            for rules in (spec.affinity, spec.anti_affinity, spec.spread)
            for term in rules
        ]
        self.placement_labels = {wanted.key for term in terms for wanted in term.selector}
        resources = sorted({name for spec in specs for name, _ in spec.requests})
        self._resource = {name: number for number, name in enumerate(resources)}
        self.nodes = Nodes(tuple(self.number), tuple(resources), self._free(lambda _: False))
        self.topology = cache(self._topology)
        self.matching = cache(self._matching)
        self.after_preemption = cache(self._after_preemption)
        self.without_unprotected = cache(self._without_unprotected)
        self.priorities = sorted({spec.priority for spec in specs})
        self.requests = cache(self._requests)
        self.declaring = cache(self._declaring)
        self.lacking = cache(self._lacking)

    def node_of(self, pod: Pod) -> int:
        return NOWHERE if pod.node is None else self.number[pod.node]

    def _requests(self, named: frozenset[tuple[str, int]]) -> Requests:
        return tuple(sorted((self._resource[name], amount) for name, amount in named))

    def _index_anti_affinity(self) -> None:
        """Fill in `avoided` and `maybe_repelled`.

        Anti-affinity works both ways: a pod also avoids the pods whose terms match it.
        """
        having: dict[PodTerm, set[Pod]] = defaultdict(set)
        for pod in self.cluster.pods:
            for term in pod.spec.anti_affinity | pod.replacement.anti_affinity:
                having[term].add(pod)
        for term in sorted(having, key=_term_order):
            holders = frozenset(having[term])
            matched = self.pods.select(term.namespaces, term.selector)
            for pod in holders:
                if term in pod.replacement.anti_affinity:
                    self.avoided[pod].append((term.topology, matched))
            for pod in matched:
                self.avoided[pod].append((term.topology, holders))
            if uncertain := self.pods.select(term.uncertain, term.selector):
                self.maybe_repelled |= uncertain | holders

    def _topology(self, key: str) -> Topology:
        domains: dict[str | None, int] = {None: NOWHERE}
        values = (node.labels.get(key) for node in self.cluster.nodes)
        return Topology(key, tuple(domains.setdefault(value, len(domains) - 1) for value in values))

    def _matching(self, selectors: frozenset[NodeSelector]) -> Mask:
        """Return the nodes that match all of the selectors."""
        return mask_of(
            number
            for number, node in enumerate(self.cluster.nodes)
            if all(any(matches(term, node.labels) for term in selector) for selector in selectors)
        )

    def _declaring(self, features: frozenset[str]) -> Mask:
        """Return the nodes that declare all of the features."""
        return mask_of(number for number, node in enumerate(self.cluster.nodes) if features <= node.features)

    def _lacking(self, driver: str) -> Mask:
        """Return the nodes that are known not to have a CSI driver."""
        drivers = (node.drivers for node in self.cluster.nodes)
        return mask_of(
            number for number, names in enumerate(drivers) if names is not None and driver not in names
        )

    def _after_preemption(self, priority: int) -> tuple[Mask, Nodes]:
        """Return the nodes that have pods below a priority, and the free resources without those pods."""
        lower = (pod for pod in self.cluster.pods if pod.node and pod.spec.priority < priority)
        return mask_of(map(self.node_of, lower)), evolve(
            self.nodes, free=self._free(lambda pod: pod.spec.priority < priority)
        )

    def _without_unprotected(self, priority: int) -> Nodes:
        """Return the free resources after removing every pod for which `is_unprotected` is true."""
        return evolve(self.nodes, free=self._free(lambda pod: self.is_unprotected(pod, priority)))

    def is_unprotected(self, pod: Pod, priority: int) -> bool:
        """Return whether a pod is below a priority, and nothing deters or delays its preemption."""
        return pod.spec.priority < priority and not (
            pod.workload is None or pod.may_never_end or pod in self.budgets_of
        )

    def _free(self, is_removed: Callable[[Pod], bool]) -> tuple[tuple[int, ...], ...]:
        rows = []
        for number, node in enumerate(self.cluster.nodes):
            free = {
                name: PORT_CAPACITY if name.startswith(PORT_PREFIX) else node.allocatable.get(name, 0)
                for name in self._resource
            }
            for pod in self.pods_on[number]:
                if pod.takes_room and not is_removed(pod):
                    for name, amount in pod.spec.requests:
                        free[name] -= amount
            rows.append(tuple(free.values()))
        return tuple(rows)


def _term_order(term: PodTerm) -> tuple[object, ...]:
    """Order terms independently of string hashes, so that trace ids are reproducible."""
    selector = sorted((wanted.key, wanted.operator, sorted(wanted.values)) for wanted in term.selector)
    return term.topology, sorted(term.namespaces), selector, sorted(term.uncertain)
