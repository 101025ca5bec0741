"""The reference search: breadth first, plain, the specification of every faster engine.

Level by level it takes every action of every state of the level, in the fixed order, and holds the
properties against each new state and each step. The first path to a state is therefore the shortest,
and among the shortest the first in the order of actions. When something is violated, the level is
finished, so that the counts do not depend on where in it the violation was; then the search stops.
"""

from collections import Counter
from collections.abc import Sequence
from time import monotonic

from seatrial.checker.search.budget import (
    STOPPED,
    Budget,
    raise_if_interrupted,
    stop_reason,
)
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.runs import lifted, normal_of
from seatrial.checker.search.verdict import (
    DEADLOCK,
    Limits,
    Progress,
    Result,
    Tell,
    Violation,
    untold,
    verdict_of,
)
from seatrial.core.property import Property
from seatrial.core.system import Action, System, World

ENGINE = "reference"

LOOK_UP_EVERY = 500
"""After so many states, the search checks its memory and tells its progress."""

CameFrom = dict[World, tuple[World, Action] | None]
"""For each state the one that it was found from, and by which action; None for the initial state."""


def search(  # noqa: C901, PLR0915  # the whole loop on one screen is what this file is for
    system: System,
    properties: Sequence[Property],
    limits: Limits = Limits(),
    tell: Tell = untold,
    until: str | None = None,
) -> Result:
    """Explore every reachable state, or as many as the limits allow.

    With `until`, the search also ends with the level in which that witness is reached.
    """
    inspector = Inspector(properties, refuses=True)
    began, budget = monotonic(), Budget(limits)
    normal = normal_of(system)
    came_from: CameFrom = {}
    depth = 0
    taken = Counter[str]()
    violated: dict[str, tuple[str, World, Action | None]] = {}  # property → finding, state, last action
    witnesses: dict[str, str] = {}
    bounds_reached: set[str] = set()
    stopped_by, interrupted = None, False

    def note(said: Observations, world: World, action: Action | None) -> None:
        for one in said:
            if one.is_violation:
                violated.setdefault(one.stated.name, (one.finding, world, action))
            else:
                witnesses.setdefault(one.stated.name, one.finding)

    def explore() -> None:
        nonlocal depth, stopped_by
        first = normal(system.initial())
        came_from[first], frontier = None, [first]
        note(inspector.of_world(first), first, None)
        while frontier and not violated and until not in witnesses and not stopped_by:
            level: list[World] = []
            for number, world in enumerate(frontier):
                if is_due := number % LOOK_UP_EVERY == 0:
                    seconds = monotonic() - began
                    tell(Progress(len(came_from), taken.total(), depth, len(frontier) - number, seconds))
                if stopped_by := budget.reached(len(came_from), depth, 0 if is_due else None):
                    break
                for action, after, beyond in system.actions(world):
                    if beyond:
                        bounds_reached.update(beyond)
                        continue
                    taken[action.kind] += 1
                    note(inspector.of_step(world, after), world, action)
                    after = normal(after)  # noqa: PLW2901  # from here on, the state that stands for it
                    if after not in came_from:
                        came_from[after] = (world, action)
                        level.append(after)
                        note(inspector.of_world(after), after, None)
                if limits.deadlock and system.is_deadlocked(world):
                    raise_if_interrupted()
                    violated.setdefault(DEADLOCK, ("no action is enabled", world, None))
            frontier = level
            depth += bool(level)
        if until in witnesses:
            stopped_by = f"{until} was reached"

    try:
        budget.call(explore)
    except STOPPED as error:
        stopped_by = stop_reason(error)
    except KeyboardInterrupt:
        stopped_by, interrupted = "the search was interrupted", True

    violation = None
    if violated:
        # The first found, but a deadlock is found one step before what the same level's steps lead to.
        name = DEADLOCK if DEADLOCK in violated else next(iter(violated))
        finding, world, last = violated[name]
        run = [*_path(came_from, world), *([] if last is None else [last])]
        violation = Violation(name, finding, lifted(system, run))
    return Result(
        verdict=verdict_of(violation, stopped_by),
        engine=ENGINE,
        states=len(came_from),
        transitions=taken.total(),
        depth=depth,
        seconds=monotonic() - began,
        violation=violation,
        violated=tuple(sorted(violated)),
        bounds_reached=tuple(sorted(bounds_reached)),
        witnesses=witnesses,
        stopped_by=stopped_by,
        interrupted=interrupted,
        taken=taken,
        asked=frozenset(inspector.asked),
    )


def _path(came_from: CameFrom, world: World) -> list[Action]:
    """Return the actions that lead from the initial state to this one."""
    actions: list[Action] = []
    while (step := came_from[world]) is not None:
        world, action = step
        actions.append(action)
    return actions[::-1]
