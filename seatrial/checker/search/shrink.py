"""Shrinking: a long failing run to a short one, by leaving out what the failure does not need.

A run is replayed without some of its actions; those that are then not enabled are left out, too. What
is left is *one-minimal*: without any single action the failure is gone. It need not be the shortest
(Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002): only a search
breadth first can say that.
"""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
)
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.core.property import Property
from seatrial.core.system import Action, System


def shrink(system: System, stated: Property, violation: Violation) -> Violation:
    """Return a violation of the same property by a run that is one-minimal, and no longer.

    If a limit interrupts the work, return the shortest run found so far.
    """
    if not violation.actions:
        return violation
    inspector = Inspector([stated], refuses=True)
    budget, best = Budget(), violation
    with suppress(LimitReached):
        failing = budget.call(partial(replayed, system, inspector, violation.actions))
        assert failing is not None, "the run to be shrunk does not fail"
        best, size = failing, max(1, len(failing.actions) // 2)
        while size:
            shorter = budget.call(partial(_without_some, system, inspector, best.actions, size))
            if shorter is None:
                size //= 2
            else:
                best = shorter
                size = max(1, min(size, len(best.actions) // 2))
    return best


def _without_some(
    system: System, inspector: Inspector, actions: Sequence[Action], size: int
) -> Violation | None:
    """Leave out so many actions in a row, from the end on; return what then still fails, or None."""
    for start in range(len(actions) - size, -size, -size):
        failing = replayed(system, inspector, (*actions[: max(0, start)], *actions[start + size :]))
        if failing is not None and len(failing.actions) < len(actions):
            return failing
    return None


def replayed(system: System, inspector: Inspector, actions: Sequence[Action]) -> Violation | None:
    """Replay what is enabled of some actions, up to the first violation, and return that; None if none."""
    world, run = system.initial(), []
    for action in actions:
        stepped = system.step(world, action)
        if stepped is None or stepped[1]:
            continue
        run.append(action)
        before, world = world, stepped[0]
        for one in (*inspector.of_step(before, world), *inspector.of_world(world)):
            if one.is_violation:
                return Violation(one.stated.name, one.finding, tuple(run))
    return None
