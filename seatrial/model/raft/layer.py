"""`Layer`, the handler and the actions that a feature adds to a cluster."""

from collections.abc import Callable, Iterable
from enum import IntEnum, auto
from typing import Any

from attrs import frozen

from seatrial.core.process import Outcome
from seatrial.core.system import ActionKind


class Depth(IntEnum):
    """The order in which layers surround the handlers of basic Raft and of clients, innermost first."""

    BACKTRACKING = auto()
    TRANSFER = auto()
    SNAPSHOTS = auto()
    """The layers inside this one see no compacted entry."""
    TIMER = auto()
    DISK = auto()
    """The layers inside this one see each response before it is held back."""
    APPLYING = auto()


@frozen
class Layer:
    """The part of a feature that is not a rule.

    Attributes:
        depth: Its place among the other layers.
        react: Takes the rules, a server, an event and `inner`, the handler of the layers inside.
        kinds: Returns its actions for the bounds of a cluster.
    """

    depth: Depth
    react: Callable[..., Outcome | None]
    kinds: Callable[[Any], Iterable[ActionKind]] = lambda _: ()
