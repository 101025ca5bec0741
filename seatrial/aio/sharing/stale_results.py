"""Excuse failures that occur only because the test remembers earlier runs and the program does not.

The program's globals are restored after each run, but the test's results are kept. Suppose that the program
takes ids from a global counter, and that the test collects them in a set to assert that none repeats. The
second run repeats the ids of the first, although the program is correct.

Such a failure is excused only if it disappears in both consistent settings: when the results are reset
along with the program, and when neither is reset and all plans so far are run in sequence.
"""

from contextlib import suppress
from functools import partial
from pathlib import Path

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import run_plan
from seatrial.aio.plan import Plan
from seatrial.aio.restoring.module_state import module_state
from seatrial.testing.time_budget import TIME_BUDGET

MAX_PLANS = 1000
"""The most plans that are kept for repetition. A first failure after more runs is never excused."""


class StaleResults:
    """Excuses a failure that restoring has caused, as when a counter repeats the ids of an earlier run."""

    def __init__(self, directory: Path, definition: Definition) -> None:
        self._run_plan = partial(run_plan, directory, definition)
        self._state = module_state(definition)
        self._pending: list[Plan] = []
        self._has_excused = False

    def judge(self, plan: Plan, result: Result) -> Result:
        """Return the result to report for a plan: `result` itself, or that of a repeated run.

        Call this for every plan, in order.
        """
        if len(self._pending) >= MAX_PLANS:
            return result
        is_first = not self._pending and not self._has_excused
        self._pending.append(plan)
        if not result.failure:
            return (self._fail_without_restoring() if self._has_excused else None) or result
        if is_first or not self._state.has_stale_results():
            return result
        with self._state.keeping_results(are_hidden=True):
            fresh = self._run_plan(plan)
        if fresh.failure:
            self._state.hide_results()  # or shrinking would end at a failure that they cause
            return fresh
        with self._state.keeping_results(are_hidden=False):
            is_repeatable = result.failure.is_like(self._run_plan(plan).failure)
        if not is_repeatable or self._fail_without_restoring():
            return result
        self._has_excused = True
        return fresh

    def finish(self) -> None:
        """At the end of a test, compute the exact final values of the globals if they are needed.

        The globals normally get the sum of the changes of all runs. That is not enough if a run was excused,
        because it stopped early, or if later code reads the variables and may need exact values. In those
        cases, the plans are repeated without restoring, and their final state is kept if they pass. A test
        with a time budget has no time left to do this for later code.
        """
        may_repeat = TIME_BUDGET.get() is None and len(self._pending) < MAX_PLANS
        is_read = may_repeat and (self._state.keep_counted_caches() or self._state.is_inspected())
        if self._has_excused or is_read:
            is_continued = False
            with self._state.installed.experiment(), suppress(Exception):  # before_run may need restoring
                is_continued = not self._fail_without_restoring()
            if is_continued:
                self._state.adopt_continued()

    def _fail_without_restoring(self) -> Result | None:
        """Run the pending plans in sequence without restoring the program. Return the first failed result.

        This gives a check that compares different runs the chance to fail. Return None if all plans pass.
        """
        while self._pending:
            with self._state.continuing():
                result = self._run_plan(self._pending.pop(0))
            if result.failure:
                return result
        return None
