"""Shrink a failing run by delta debugging.

The run is replayed with some actions removed, skipping any that are no longer enabled. The result is
1-minimal: removing any single action removes the failure (Zeller and Hildebrandt, "Simplifying and Isolating
Failure-Inducing Input", 2002). Only a breadth-first search guarantees the shortest run.
"""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.core.property import Property
from seatrial.core.renamed import renamed
from seatrial.core.system import Action, System


@renamed(stated="prop")
def shrink(system: System, prop: Property, violation: Violation) -> Violation:
    """Return a 1-minimal run that violates the same property.

    If a limit interrupts the work, return the shortest run found so far.
    """
    if not violation.actions:
        return violation
    inspector = Inspector([prop], raise_model_errors=True)
    budget, best = Budget(), violation
    with suppress(LimitReached):
        failing = budget.call(partial(replayed, system, inspector, violation.actions))
        assert failing is not None, "the run to be shrunk does not fail"
        best, size = failing, max(1, len(failing.actions) // 2)
        while size:
            shorter = budget.call(partial(_remove_chunk, system, inspector, best.actions, size))
            if shorter is None:
                size //= 2
            else:
                best = shorter
                size = max(1, min(size, len(best.actions) // 2))
    return best


def _remove_chunk(
    system: System, inspector: Inspector, actions: Sequence[Action], size: int
) -> Violation | None:
    """Try removing each chunk of `size` actions, last first. Return the first run that still fails."""
    for start in range(len(actions) - size, -size, -size):
        failing = replayed(system, inspector, (*actions[: max(0, start)], *actions[start + size :]))
        if failing is not None and len(failing.actions) < len(actions):
            return failing
    return None


def replayed(system: System, inspector: Inspector, actions: Sequence[Action]) -> Violation | None:
    """Replay actions, skipping disabled and out-of-bounds ones. Return the first violation, if any."""
    state, run = system.initial(), []
    for action in actions:
        result = system.step(state, action)
        if result is None or result[1]:
            continue
        run.append(action)
        before, state = state, result[0]
        for observation in (*inspector.of_step(before, state), *inspector.of_state(state)):
            if observation.is_violation:
                return Violation(observation.prop.name, observation.message, tuple(run))
    return None
