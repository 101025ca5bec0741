"""The stages of a drain: which nodes are cordoned, and which exist, at each of them."""

from functools import lru_cache
from typing import NamedTuple

from seatrial.model.kubernetes.masks import Mask, mask_of


class DrainStage(NamedTuple):
    """The nodes at one stage of a drain.

    Attributes:
        batch: The nodes that were cordoned or uncordoned at the start of this stage.
        draining: The nodes that must be empty before the next stage begins.
        absent: The surge nodes that have yet to be added, and the old nodes that have been removed.
        upcoming: The nodes that a later stage drains.
    """

    batch: tuple[int, ...]
    draining: Mask
    cordoned: Mask
    absent: Mask
    upcoming: Mask


@lru_cache(64)  # every part of a problem has the same schedule
def schedule_of(drain: tuple[int, ...], batch: int, surge: tuple[int, ...]) -> tuple[DrainStage, ...]:
    """Return the stages of a drain, starting with the stage before the first cordon.

    If `batch` is 0, each node has one stage and stays cordoned. Otherwise the drain is rolling, and each
    batch has two stages: its cordon and its uncordon. `surge` is empty, or holds the new node that replaces
    each drained node.
    """
    upcoming = mask_of(drain)
    absent = mask_of(surge)
    cordoned = 0
    stages = [DrainStage((), 0, 0, absent, upcoming)]
    for start in range(0, len(drain), batch or 1):
        positions = slice(start, start + (batch or 1))
        nodes = drain[positions]
        draining = mask_of(nodes)
        upcoming &= ~draining
        absent &= ~mask_of(surge[positions])
        cordoned = draining if batch else cordoned | draining
        stages.append(DrainStage(nodes, draining, cordoned, absent, upcoming))
        if batch:
            absent |= draining if surge else 0
            stages.append(DrainStage(nodes, 0, 0, absent, upcoming))
    return tuple(stages)
