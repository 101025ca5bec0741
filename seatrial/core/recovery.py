"""The interface of a scenario's own recovery check, which needs no liveness property."""

from collections.abc import Callable
from random import Random

from attrs import frozen

from seatrial.core.system import Action, GlobalState


@frozen
class Stall:
    """A goal that a recovery did not reach, why not, and the steps that it took."""

    goal: str
    message: str
    actions: tuple[Action, ...]
    final_state: tuple[str, ...] = ()
    """A line about each process."""
    is_out_of_steps: bool = False


@frozen
class Recovery:
    """A procedure that ends all faults and drives a system towards some goals, regardless of its bounds.

    Attributes:
        goals: Their names.
        run: Takes a state, a source of choices and a limit on steps. Returns None if every goal is reached.
        interval: The check follows the first run, and then one in so many.
    """

    goals: tuple[str, ...]
    run: Callable[[GlobalState, Random, int], Stall | None]
    interval: int = 1
