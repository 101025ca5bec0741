"""Prove by counting resources that a pod always finds room, or that not all pods can.

Whether a pod finds room depends on where all other pods go, and there are too many placements to try. This
module instead compares two totals: what it would take to fill every node that the pod could use, and what all
other pods request.

For example, a pod requests 2 units of a resource, and two nodes have 4 units free each. To shut the pod out
of a node, other pods must take at least 3 units there. This amount is the node's *slack*. Filling both nodes
takes 6 units, so if the other pods request only 5 in total, the pod finds room in every order.

With several resources, a node is full once its slack in any one of them is taken. To compare them, give each
resource a price. A node then costs at least its cheapest slack to fill, and a pod is worth at most its most
expensive request. If the nodes cost more than all pods are worth, some node keeps room. The argument holds
for any prices, so several sets of prices are tried.

The test errs in only one direction. If `Capacity.may_fill` returns False, the pod certainly finds room. If it
returns True, nothing has been proved.
"""

from collections import Counter
from collections.abc import Sequence
from functools import cache, lru_cache
from typing import NamedTuple, TypeAlias

import numpy as np
from numpy.typing import NDArray

from seatrial.audit.model.problem import Nodes, Requests
from seatrial.model.kubernetes.masks import Mask

Demand = Counter[tuple[Requests, Mask]]
"""The number of pods that may need room, keyed by their requests and their candidate nodes."""

Choices: TypeAlias = tuple[tuple[Mask, int], ...]
"""The nodes that a pod could use if they had room.

Each pair ``(nodes, count)`` means that at least `count` of `nodes` would accept it. The sets are disjoint.
"""

_MARGIN = 1 + 1e-9
"""Keeps rounding errors on the safe side."""


class Victims(NamedTuple):
    """Running pods that need room elsewhere only if they are preempted.

    Attributes:
        by_node: For each node that has such pods, the demand of their replacements.
        preemptions: The maximum number of those nodes on which pods are preempted.
        skips_preempted: Whether to assume that the nodes with a preemption offer no room. No pod leaves the
            other nodes, so they have no terminating pods or reservations, and accept only pods that fit from
            the start.
    """

    by_node: Sequence[Demand]
    preemptions: int
    skips_preempted: bool = False


_NO_VICTIMS = Victims((), 0)


class Capacity:
    """Compares the free resources of the nodes with the demand of the pods that compete for them.

    The `unusable` nodes offer no room, and `victims` add to `demand`. The main method is `may_fill`, which is
    the memoized form of `_may_fill`.
    """

    def __init__(self, nodes: Nodes, unusable: Mask, demand: Demand, victims: Victims = _NO_VICTIMS) -> None:
        self._nodes = nodes
        self._unusable = unusable
        self._demand = demand
        self._free = _as_array(nodes)
        kinds = dict.fromkeys(requests for part in (demand, *victims.by_node) for requests, _ in part)
        self._kinds = {requests: row for row, requests in enumerate(kinds)}
        self._preemptions = victims.preemptions
        self._skips_preempted = victims.skips_preempted
        self._victims = np.zeros((len(victims.by_node), len(kinds)))
        for row, part in enumerate(victims.by_node):
            for (requests, _), count in part.items():
                self._victims[row, self._kinds[requests]] += count
        self._amounts = np.zeros((len(self._kinds), len(nodes.resources)))
        for requests, row in self._kinds.items():
            for resource, amount in requests:
                self._amounts[row, resource] = amount
        self.may_fill = cache(self._may_fill)
        self._competitors = cache(self._competitors_on)

    def room_for(self, requests: Requests, nodes: Mask) -> float:
        """Return how many pods with these requests fit on the usable nodes among `nodes`."""
        resources, amounts = np.array(requests, dtype=float).T
        free = self._free[self._indexes(nodes & ~self._unusable)][:, resources.astype(int)]
        return float(np.floor(np.maximum(free, 0) / amounts * _MARGIN).min(axis=1).sum())

    def _may_fill(self, requests: Requests, offered: Choices, elsewhere: int = 1) -> bool:
        """Return whether other pods may fill all nodes that are `offered` to a pod with these requests.

        False is a proof that the pod finds room. The module's docstring explains the argument.

        `elsewhere` is the number of pods with these requests to leave out of the demand: the pod itself, and
        any that cannot be on a node that it could use.
        """
        usable = self._nodes.with_room(requests) & ~self._unusable
        choices = [(nodes & usable, count - (nodes & ~usable).bit_count()) for nodes, count in offered]
        choices = [choice for choice in choices if choice[1] > 0]
        needed = sum(count for _, count in choices)
        if self._skips_preempted:
            needed -= self._preemptions
        if needed <= 0:
            return True
        copies = self._competitors(sum(nodes for nodes, _ in choices)).copy()
        if requests in self._kinds and not self._victims.size:  # victims are not among the copies
            copies[self._kinds[requests]] = max(copies[self._kinds[requests]] - elsewhere, 0)
        # Each node that has room now takes at least one other pod to fill.
        if needed > self._most(copies, np.ones(len(copies))):
            return False
        costs, worth = self._price(requests, choices, copies)
        return self._may_pay(costs[:, :needed], worth, copies)

    def _price(
        self, requests: Requests, choices: list[tuple[int, int]], copies: NDArray[np.float64]
    ) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
        """Return the cost of filling each node, in ascending order, and the worth of each kind of pod.

        Both arrays have one row for each set of prices. `copies` holds the number of pods of each kind.
        """
        resources, amounts = map(list, zip(*requests, strict=True))
        taken = self._amounts[:, resources]
        if self._skips_preempted:
            largest = self._free[self._indexes(sum(nodes for nodes, _ in choices))].max(axis=0)
            fits = (self._amounts <= np.maximum(largest, 0)).all(axis=1)
            taken = taken * fits[:, None]
        slack = [self._free[self._indexes(nodes)][:, resources] - amounts + 1 for nodes, _ in choices]
        prices = _discounts(len(resources)) / np.concatenate(slack).sum(axis=0)  # a row for each attempt
        most = self._most(copies, taken)
        # A node cannot be filled through a resource whose slack exceeds the requests of all pods together.
        slack = [np.where(part > most * _MARGIN, np.inf, part) for part in slack]
        cheapest = (
            np.sort((part * prices[:, None]).min(axis=2))[:, :count]
            for part, (_, count) in zip(slack, choices, strict=True)
        )
        costs = np.sort(np.hstack(list(cheapest)))
        worth = (taken * prices[:, None]).max(axis=2)
        return costs, worth

    def _may_pay(
        self, costs: NDArray[np.float64], worth: NDArray[np.float64], copies: NDArray[np.float64]
    ) -> bool:
        """Return False if, at some prices, the nodes cost more than all pods are worth."""
        # A pod helps to fill only one node, so capping both sides at any amount keeps the argument valid.
        count = costs.shape[1]
        return not any(
            np.isinf(cap).any()
            or (
                np.minimum(costs, cap).sum(axis=1) > self._most(copies, np.minimum(worth, cap).T) * _MARGIN
            ).any()
            for cap in (costs[:, -1:], (costs[:, (count - 1) // 2, None] + costs[:, count // 2, None]) / 2)
        )

    def _most(self, copies: NDArray[np.float64], values: NDArray[np.float64]) -> NDArray[np.float64]:
        """Return an upper bound on the sum of `values` over all competing pods.

        `values` has a row for each kind of pod, and `copies` holds the number of pods of each kind. Victims
        are added from the nodes where they contribute most, one node for each possible preemption.
        """
        total = copies @ values
        if self._preemptions:
            descending = -np.sort(-self._victims @ values, axis=0)
            total += descending[: self._preemptions].sum(axis=0)
        return total

    def _competitors_on(self, nodes: Mask) -> NDArray[np.float64]:
        """Return, for each kind of pod, how many may be bound to at least one of `nodes`."""
        copies = [0] * len(self._kinds)
        for (requests, candidates), count in self._demand.items():
            if candidates & nodes:
                copies[self._kinds[requests]] += count
        return np.array(copies, dtype=float)

    def _indexes(self, nodes: Mask) -> NDArray[np.intp]:
        packed = np.frombuffer(nodes.to_bytes(len(self._nodes.names) // 8 + 1, "little"), np.uint8)
        return np.flatnonzero(np.unpackbits(packed, bitorder="little"))


@lru_cache(16)
def _as_array(nodes: Nodes) -> NDArray[np.float64]:
    return np.array(nodes.free, dtype=float)


@cache
def _discounts(resources: int) -> NDArray[np.float64]:
    """Return the factors by which to vary the prices of the resources, one row for each set of prices.

    The first row keeps the base prices, at which the total slack of every resource costs the same. Each other
    row discounts one resource. Any prices give a valid bound, and trying several can give a tighter one.
    """
    discounted = (np.where(np.eye(resources, dtype=bool), discount, 1) for discount in (0.7, 0.5, 0.3))
    return np.vstack([np.ones(resources), *discounted])
