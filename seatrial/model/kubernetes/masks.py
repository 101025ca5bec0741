"""Sets of nodes as bit masks: node i is in a set if bit i is 1."""

from collections.abc import Iterable, Iterator
from typing import TypeAlias

Mask: TypeAlias = int

NOWHERE = -1
"""The index that stands for no node, no replica or no domain."""


def mask_of(nodes: Iterable[int]) -> Mask:
    mask = 0
    for node in nodes:
        mask |= 1 << node
    return mask


def nodes_in(mask: Mask) -> Iterator[int]:
    """Yield the nodes of a set in ascending order."""
    while mask:
        lowest = mask & -mask
        yield lowest.bit_length() - 1
        mask ^= lowest


def contains(mask: Mask, node: int) -> bool:
    return node >= 0 and bool(mask >> node & 1)
