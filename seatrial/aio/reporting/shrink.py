"""Shrink a failing plan by deleting its steps, and by making its disks faster."""

from pathlib import Path

from attrs import evolve

from seatrial.aio.checking.failure import Failure
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import run_plan
from seatrial.aio.isolation.signals import until_ctrl_c
from seatrial.aio.kernel.machine import JOB_SECONDS
from seatrial.aio.liveness.watchdog import STALLED
from seatrial.aio.plan import SLOW_JOB_SECONDS, Plan
from seatrial.checker.fuzzing.chunks import chunks_to_remove
from seatrial.support.shrinking import begin_attempt

MAX_SHRINK_RUNS, MAX_STALLED_RUNS = 600, 6
"""The limits on all runs and on stalled runs during shrinking. A stalled run takes seconds of real time."""


def shrink(directory: Path, definition: Definition, plan: Plan, failure: Failure) -> Plan:
    """Return a smaller plan that still fails in the same way.

    Shrinking stops when no step can be deleted, when a limit on runs is reached, or at Ctrl-C.
    """
    runs = 0
    stalls = 0

    def fails(candidate: Plan) -> bool:
        nonlocal runs, stalls
        if runs >= MAX_SHRINK_RUNS or stalls >= MAX_STALLED_RUNS:
            return False
        begin_attempt(len(plan.steps))
        found = run_plan(directory, definition, candidate).failure
        runs += 1
        stalls += found is not None and found.title == STALLED
        return failure.is_like(found)

    with until_ctrl_c():
        shorter = plan.with_steps([step for step in plan.steps if step.at <= failure.time])
        if shorter != plan and fails(shorter):  # else the later steps have made the run long enough
            plan = shorter
        previous = None
        while plan != previous:
            previous = plan
            for seconds in (JOB_SECONDS, *SLOW_JOB_SECONDS):
                if seconds < plan.job_seconds and fails(evolve(plan, job_seconds=seconds)):
                    plan = evolve(plan, job_seconds=seconds)
            for start, size in chunks_to_remove(lambda: len(plan.steps)):  # noqa: B023  # the latest plan
                shorter = plan.with_steps([*plan.steps[:start], *plan.steps[start + size :]])
                if fails(shorter):
                    plan = shorter
        if not stalls and failure.title != STALLED:
            plan = _in_oldest_format(directory, definition, plan)
    return plan


def _in_oldest_format(directory: Path, definition: Definition, plan: Plan) -> Plan:
    """Turn off each setting that an older format cannot store, if that changes no event."""
    expected = run_plan(directory, definition, plan, is_recorded=True).events
    format_2 = evolve(plan, keeps_page_cache=False)
    for older in (evolve(format_2, has_exact_timers=False), format_2):
        if older == plan or run_plan(directory, definition, older, is_recorded=True).events == expected:
            return older
    return plan
