"""kube-scheduler's filters for pod anti-affinity and topology spread, on nodes that are given by number.

Both the audit and the scheduler of the full model call them.
"""

from collections.abc import Mapping
from functools import cached_property

from attrs import frozen

from seatrial.model.kubernetes.masks import NOWHERE, Mask


@frozen(cache_hash=True)
class Topology:
    """The division of the nodes into domains, such as zones, by the value of the label `key`.

    `domains` holds the domain number of each node, or `NOWHERE` if the node lacks the label.
    """

    key: str
    domains: tuple[int, ...]

    @cached_property
    def members(self) -> Mapping[int, Mask]:
        """The nodes of each domain."""
        members: dict[int, Mask] = {}
        for node, domain in enumerate(self.domains):
            if domain != NOWHERE:
                members[domain] = members.get(domain, 0) | 1 << node
        return members

    @cached_property
    def labelled(self) -> Mask:
        return sum(self.members.values())

    @property
    def is_total(self) -> bool:
        """Whether every node has the label."""
        return self.labelled.bit_count() == len(self.domains)

    @property
    def is_per_node(self) -> bool:
        """Whether every domain is a single node, as for host names."""
        return len(self.members) == self.labelled.bit_count()


def occupied(topology: Topology, counts: Mapping[int, int]) -> Mask:
    """Return the nodes whose domain has a counted pod. `counts` has the number of those on each node."""
    nodes = 0
    for node, count in counts.items():
        if count:
            nodes |= topology.members.get(topology.domains[node], 0)
    return nodes


def allowed_excess(max_skew: int, *, counts_itself: bool) -> int:
    """Return how many more pods than the emptiest domain a domain may have, and still accept a pod."""
    return max(max_skew - counts_itself, 0)


def domain_count(topology: Topology, counted: Mask) -> int:
    """Return the number of domains that have one of the `counted` nodes."""
    return sum(bool(nodes & counted) for nodes in topology.members.values())


def within_skew(
    topology: Topology,
    counts: Mapping[int, int],
    counted: Mask,
    max_excess: int,
    *,
    has_too_few_domains: bool,
) -> Mask:
    """Return the nodes on which one more pod would not violate a topology spread constraint.

    Args:
        topology: The domains over which the pods are spread.
        counts: The number of matching pods on each node.
        counted: The nodes whose pods and domains count.
        max_excess: The result of `allowed_excess`.
        has_too_few_domains: Whether there are fewer than ``minDomains``, so that the minimum counts as zero.
    """
    totals: dict[int, int] = {}
    for node, count in counts.items():
        if count and counted >> node & 1:
            totals[topology.domains[node]] = totals.get(topology.domains[node], 0) + count
    has_empty_domain = counted & ~sum(topology.members[domain] for domain in totals)
    minimum = 0 if has_empty_domain or has_too_few_domains else min(totals.values(), default=0)
    full = (topology.members[domain] for domain, total in totals.items() if total - minimum > max_excess)
    return topology.labelled & ~sum(full)
