"""Liveness properties and their fairness assumptions.

A liveness property requires that a goal is reached in every fair run. Each property has its own fairness
assumption; without one, a run may stop at any point.
"""

from collections.abc import Callable
from enum import Enum
from types import FunctionType
from typing import Any, ClassVar

from attrs import field, frozen
from attrs.validators import deep_iterable, instance_of

from seatrial.core.property import Footprint, Projection, PropertyKind
from seatrial.core.rule import description_of

GoalResult = str | None
"""Why a goal does not hold ("no server leads"), or None if it holds."""

Goal = Callable[[tuple[Any, ...]], GoalResult]


class TemporalOperator(Enum):
    """The temporal operator of a liveness property."""

    EVENTUALLY = "eventually"
    """At some time in every run (◇ goal)."""
    ALWAYS_EVENTUALLY = "always eventually"
    """Infinitely often (□◇ goal)."""
    LEADS_TO = "leads to"
    """In or after every state in which the trigger holds (□ (trigger → ◇ goal))."""
    EVENTUALLY_ALWAYS = "eventually always"
    """Forever, from some point on (◇□ goal)."""


KINDS = deep_iterable(instance_of(str), instance_of(tuple))
"""Validates a tuple of action kind names."""


@frozen
class Fairness:
    """A fairness assumption: the actions that a run cannot postpone forever.

    Args:
        description: The assumption in prose, for reports.
        weak: Names of action kinds. Such an action is eventually taken if it stays enabled.
        strong: Names of action kinds. Such an action is eventually taken if it is enabled infinitely often.
        per_action: Also apply fairness to every `Action` with ``fair=True``.

    Raises:
        TypeError: If `weak` or `strong` is not a tuple of strings.

    Example:
        >>> fair = Fairness("messages are delivered", weak=("deliver",))
    """

    description: str
    weak: tuple[str, ...] = field(default=(), validator=KINDS)
    strong: tuple[str, ...] = field(default=(), validator=KINDS)
    per_action: bool = False


@frozen
class LivenessProperty:
    """A liveness property over the local states of class `of`. See `eventually` and `leads_to`."""

    name: str
    description: str
    cites: str
    when: TemporalOperator
    of: type
    fairness: Fairness
    unmet_goal: Goal = field(eq=False)
    trigger: Goal | None = field(default=None, eq=False)
    projection: Projection = field(default=None, eq=False)
    family: str | None = None
    """The name of the property that this is an instance of, such as ``served`` for ``served-client1``."""
    footprints: tuple[Footprint, ...] = field(default=(), eq=False, kw_only=True)
    """The footprints of the goal and the trigger, if both have one."""
    source: str | None = field(default=None, eq=False, kw_only=True)
    """As for `Property`."""
    kind: ClassVar[PropertyKind] = PropertyKind.LIVENESS
    is_witness: ClassVar[bool] = False


Decorator = Callable[[Goal], LivenessProperty]


def eventually(of: type, *, fairness: Fairness, cites: str, projection: Projection = None) -> Decorator:
    """Declare a goal that every fair run must reach.

    The function takes a tuple of local states. It returns None if the goal holds, and otherwise a message.

    Args:
        of: The class of the local states to pass.
        fairness: The fairness assumption.
        cites: The source of the property, or "".
        projection: Reduces each local state to the part that the function needs.

    Returns:
        A decorator that turns the function into a property for ``Scenario(liveness=...)``.

    Example:
        >>> @eventually(int, fairness=Fairness("clocks tick", weak=("tick",)), cites="")
        ... def all_started(clocks):
        ...     return None if all(clocks) else "a clock is at 0"
    """
    return _decorator(TemporalOperator.EVENTUALLY, of, fairness=fairness, cites=cites, projection=projection)


def always_eventually(
    of: type, *, fairness: Fairness, cites: str, projection: Projection = None
) -> Decorator:
    """Declare a goal that every fair run reaches infinitely often. Arguments and result: see `eventually`.

    Example:
        >>> @always_eventually(int, fairness=Fairness("clocks tick", weak=("tick",)), cites="")
        ... def wraps_around(clocks):
        ...     return None if 0 in clocks else "no clock is at 0"
    """
    return _decorator(
        TemporalOperator.ALWAYS_EVENTUALLY, of, fairness=fairness, cites=cites, projection=projection
    )


def leads_to(
    of: type, trigger: Goal, *, fairness: Fairness, cites: str, projection: Projection = None
) -> Decorator:
    """Declare a goal that must hold in or after every state in which a trigger holds.

    `trigger` takes the same tuple as the goal. It returns a message if it holds, and otherwise None. For the
    other arguments and the result, see `eventually`.

    Example:
        >>> def waiting(phases):
        ...     return "a client waits" if "waiting" in phases else None
        >>> @leads_to(str, waiting, fairness=Fairness("the lock is granted", weak=("grant",)), cites="")
        ... def served(phases):
        ...     return None if "inside" in phases else "no client has the lock"
    """
    return _decorator(
        TemporalOperator.LEADS_TO, of, fairness=fairness, cites=cites, projection=projection, trigger=trigger
    )


def eventually_always(
    of: type, *, fairness: Fairness, cites: str, projection: Projection = None
) -> Decorator:
    """Declare a goal that holds from some point on in every fair run. Arguments and result: see `eventually`.

    Example:
        >>> @eventually_always(int, fairness=Fairness("messages arrive", weak=("deliver",)), cites="")
        ... def converged(values):
        ...     return None if len(set(values)) == 1 else "the replicas differ"
    """
    return _decorator(
        TemporalOperator.EVENTUALLY_ALWAYS, of, fairness=fairness, cites=cites, projection=projection
    )


def _decorator(
    when: TemporalOperator,
    of: type,
    *,
    fairness: Fairness,
    cites: str,
    projection: Projection,
    trigger: Goal | None = None,
) -> Decorator:
    def decorate(goal: Goal) -> LivenessProperty:
        name = goal.__name__.replace("_", "-")
        return LivenessProperty(
            name, description_of(goal), cites, when, of, fairness, goal, trigger, projection
        )

    return decorate


def with_shortcut(goal: Goal, shortcut: Goal) -> Goal:
    """Give a goal a quicker `shortcut`, which returns None in the same states, but builds no message."""
    vars(goal)["shortcut"] = shortcut
    return goal


def shortcut_of(goal: Goal) -> Goal:
    """Return the function that was given to `with_shortcut`, or else the goal itself."""
    return vars(goal).get("shortcut", goal) if type(goal) is FunctionType else goal
