"""Majority quorum arithmetic (§5.2, §5.3).

`majority` and `is_quorum` use only ``//``, ``+`` and ``>=``, so they also accept symbolic integers.
`seatrial.properties.lemmas.quorum` relies on this to prove lemmas about them for every cluster size.
"""

from enum import Enum


class VoteResult(Enum):
    """The status of an election."""

    PENDING = "pending"
    WON = "won"
    LOST = "lost"


def majority(members: int) -> int:
    """Return the size of the smallest majority: ``majority(4) == 3``."""
    return members // 2 + 1


def is_quorum(count: int, members: int) -> bool:
    """Return whether `count` servers are a majority of `members`."""
    return count >= majority(members)


def tolerated(members: int) -> int:
    """Return how many members can fail without losing the majority."""
    return members - majority(members)
