"""Prove by counting that a pod always finds room, or that not all pods can."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache

import numpy as np
from numpy.typing import NDArray

from seatrial.audit.model.masks import Mask, mask_of
from seatrial.audit.model.problem import Nodes, Problem, Requests

Demand = Counter[tuple[Requests, Mask]]
"""How many pods with some requests may be bound to some nodes."""

_MARGIN = 1 + 1e-9
"""Keeps rounding errors on the safe side."""


class Capacity:
    """The free resources of a problem, and the `demand` of all its replicas. `may_fill` is memoized."""

    def __init__(self, problem: Problem, demand: Demand) -> None:
        self._nodes, self._demand = problem.nodes, demand
        self._unusable = problem.down | mask_of(problem.drain)
        self.may_fill = cache(self._may_fill)
        self._competitors = cache(self._competitors_on)

    def room_for(self, requests: Requests, nodes: Mask) -> float:
        """Return how many equal pods fit on those of some nodes that stay in use."""
        resources, amounts = np.array(requests, dtype=float).T
        free = _free(self._nodes)[self._indexes(nodes & ~self._unusable)][:, resources.astype(int)]
        return float(np.floor(np.maximum(free, 0) / amounts * _MARGIN).min(axis=1).sum())

    def _may_fill(self, requests: Requests, choices: Sequence[tuple[Mask, int]]) -> bool:
        """Return False only if the other pods can never leave a pod without room.

        `choices` has disjoint sets of nodes, each with how many of its nodes, at least, the pod could use.

        To fill a node, other pods must take its slack in some resource. Give each resource a price. A pod is
        then worth at most its dearest request, and a node costs at least its cheapest slack. If the nodes
        cost more than all pods are worth, some node is left, whatever the prices.
        """
        usable = self._nodes.with_room(requests) & ~self._unusable
        choices = [(nodes & usable, count - (nodes & ~usable).bit_count()) for nodes, count in choices]
        choices = [choice for choice in choices if choice[1] > 0]
        if not choices:
            return True
        competitors = self._competitors(sum(nodes for nodes, _ in choices)) - Counter(
            [requests]
        )  # not the pod itself
        if sum(count for _, count in choices) > competitors.total():
            return False
        resources, amounts = map(list, zip(*requests, strict=True))
        taken = np.array(
            [[dict(competitor).get(resource, 0) for resource in resources] for competitor in competitors],
            float,
        )
        copies = np.array(list(competitors.values()), float)
        slack = [_free(self._nodes)[self._indexes(nodes)][:, resources] - amounts + 1 for nodes, _ in choices]
        totals = sum(part.sum(axis=0) for part in slack)
        slack = [np.where(part > (copies @ taken) * _MARGIN, np.inf, part) for part in slack]
        for prices in _prices(np.asarray(totals)):
            costs = np.concatenate(
                [
                    np.sort((part * prices).min(axis=1))[:count]
                    for part, (_, count) in zip(slack, choices, strict=True)
                ]
            )
            worth = (taken * prices).max(axis=1)
            # A pod helps to fill only one node, so capping both sides at any amount keeps the argument valid.
            for cap in (costs.max(), np.median(costs)):
                if np.isinf(cap) or np.minimum(costs, cap).sum() > copies @ np.minimum(worth, cap) * _MARGIN:
                    return False
        return True

    def _competitors_on(self, nodes: Mask) -> Counter[Requests]:
        competitors = Counter[Requests]()
        for (requests, candidates), count in self._demand.items():
            if candidates & nodes:
                competitors[requests] += count
        return competitors

    def _indexes(self, nodes: Mask) -> NDArray[np.intp]:
        packed = np.frombuffer(nodes.to_bytes(len(self._nodes.names) // 8 + 1, "little"), np.uint8)
        return np.flatnonzero(np.unpackbits(packed, bitorder="little"))


@lru_cache(1)
def _free(nodes: Nodes) -> NDArray[np.float64]:
    return np.array(nodes.free, dtype=float)


def _prices(totals: NDArray[np.float64]) -> Iterator[NDArray[np.float64]]:
    """Yield prices that make the total slack of each resource cost the same, and some with one discounted."""
    yield 1 / totals
    for discount in (0.7, 0.5, 0.3):  # any prices give a valid bound; a spread of them finds a tighter one
        for cheaper in np.eye(len(totals), dtype=bool):
            yield np.where(cheaper, discount, 1) / totals
