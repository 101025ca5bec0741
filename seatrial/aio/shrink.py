"""Shrink a failing plan by deleting its steps."""

from pathlib import Path

from seatrial.aio.definition import Definition
from seatrial.aio.failure import Failure
from seatrial.aio.plan import Plan
from seatrial.aio.run import STALLED, run_plan
from seatrial.checker.fuzzing.chunks import chunks_to_remove

MAX_SHRINK_RUNS, MAX_STALLED_RUNS = 600, 6
"""The effort of shrinking. A run that stalls takes seconds."""


def shrink(directory: Path, definition: Definition, plan: Plan, failure: Failure) -> Plan:
    """Delete steps while the run still fails in the same way, until no single step can be deleted."""
    steps, runs, stalls = [step for step in plan.steps if step.at <= failure.time], 0, 0

    def fails(candidate: Plan) -> bool:
        nonlocal runs, stalls
        if runs >= MAX_SHRINK_RUNS or stalls >= MAX_STALLED_RUNS:
            return False
        found = run_plan(directory, definition, candidate).failure
        runs, stalls = runs + 1, stalls + (found is not None and found.title == STALLED)
        return failure.is_like(found)

    if len(steps) < len(plan.steps) and not fails(plan.with_steps(steps)):
        steps = plan.steps  # the later steps made the run long enough
    length = len(steps) + 1
    while len(steps) < length:
        length = len(steps)
        for start, size in chunks_to_remove(lambda: len(steps)):  # noqa: B023  # it must see each change
            rest = [*steps[:start], *steps[start + size :]]
            if fails(plan.with_steps(rest)):
                steps = rest
    return plan.with_steps(steps)
