"""Stop restoring the variables that guard setup which cannot be undone.

Suppose that a program creates a table in SQLite unless a global flag is set. Restoring resets the flag, but
does not drop the table, so the second run fails with "table already exists". Such a variable is called a
*guard*. The remedy is to begin every run with the value that the first run gave it.

To find guards, `OneTimeSetup` repeats a plan. Runs are deterministic, so restoring is to blame if the
repetition ends differently. It then keeps changed variables, first one at a time and then all together, until
the plan ends as it did before.

The failure of a different plan is not enough to identify a new guard, because keeping a cache could hide a
real bug.
"""

from contextlib import suppress
from functools import partial
from pathlib import Path

from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import Monitor, run_plan
from seatrial.aio.plan import Plan
from seatrial.aio.restoring.cells import Namespace
from seatrial.aio.restoring.kept import Entry, Setup, Values
from seatrial.aio.restoring.module_state import module_state
from seatrial.core.errors import WrongUsage

MAX_SINGLE_GUARDS = 8
"""The maximum number of variables that are tried alone as the guard, before all are kept together."""

_earlier_guards: Values = {}
"""The guards that earlier tests have found."""


class OneTimeSetup:
    """Runs the plans of one test, and adjusts which variables are kept between runs.

    Attributes:
        changes: The entries that the runs have changed, with their first values.
    """

    def __init__(self, directory: Path, definition: Definition) -> None:
        self._run_plan = partial(run_plan, directory, definition)
        self._state = module_state(definition)
        self.changes: Values = {}
        self._passed: list[Plan] = []
        self._setup = self._state.setup  # with which the latest run began

    def run(self, plan: Plan, monitor: Monitor | None = None) -> Result:
        """Execute a plan, and retry it once with another `Setup` if ``before_run`` raises.

        If changes by ``before_run`` were being kept, the retry drops them. Otherwise it begins with the
        changes in `ModuleState.earlier_setups`, if there are any.
        """
        state = self._state
        self._setup = state.setup
        try:
            result = self._run_plan(plan, monitor=monitor)
        except WrongUsage:
            raise
        except Exception:
            others = state.earlier_setups if state.setup.products is None else ()
            values = {entry: value for setup in others for entry, value in setup.values.items()}
            if self._setup.values:
                state.setup = Setup({}, [], 0)
            elif values:
                state.setup = Setup(values, [cell for setup in others for cell in setup.objects])
            else:
                raise
            result = self._run_plan(plan, monitor=monitor)
        if not result.failure and state.changes.keys() - self.changes.keys():
            self._passed[1:] = [plan]  # the first and the latest that changed something new
        self.changes = state.changes | self.changes
        return result

    def explains(self, plan: Plan, failure: Failure) -> bool:
        """Return whether the state that is kept between runs may have caused a failure.

        This repeats plans, and may change the guards or the setup. If it returns True, the caller must run
        the plan again.
        """
        state = self._state
        is_inherited = self._setup.values and self._setup.products is None
        is_reduced = len(state.setup.values) < len(self._setup.values)
        if not (self.changes or self._setup.values or _earlier_guards):
            return False
        if not self._try(plan, failure, {}, self._setup):
            self.repair_ending(plan, failure)  # for shrinking
            return False
        if is_inherited and self._try(plan, None, {}, Setup({}, [])):  # a fixture may have undone it
            return True
        earlier = {entry: value for entry, value in _earlier_guards.items() if state.watches(entry.cell)}
        return is_reduced or self.repair() or (bool(earlier) and self._try(plan, None, earlier))

    def repair(self) -> bool:
        """Apply `repair_ending` to up to two plans that have passed. Return whether it repaired any."""
        repaired = [plan for plan in self._passed if self.repair_ending(plan, None)]
        return bool(repaired)

    def has_spoiled_runs(self) -> bool:
        """Repeat up to two plans that have passed, and return whether one of them now fails."""
        return not all(self._try(plan, None, {}) for plan in self._passed)

    def names(self, values: Values) -> set[str]:
        """Return the variables to which the entries belong, leaving out the entries of the kept setup."""
        return {_variable(entry) for entry in values.keys() - self._state.setup.values.keys()}

    def repair_ending(self, plan: Plan, ending: Failure | None) -> bool:
        """Repeat a plan. If it ends differently now, look for guards or a setup that make it end as before.

        Args:
            plan: A plan that has been run.
            ending: The failure that it had, or None if it passed.

        Returns:
            Whether a repair was both needed and found. The repair stays in effect for later runs.
        """
        state = self._state
        known = state.setup.values | state.guards
        new = {entry: value for entry, value in self.changes.items() if entry not in known}
        if not (new or state.setup.values) or self._try(plan, ending, {}):
            return False
        names = [*dict.fromkeys(map(_variable, new))][:MAX_SINGLE_GUARDS]
        singles = [{entry: new[entry] for entry in new if _variable(entry) == name} for name in names]
        if new and any(self._try(plan, ending, guards) for guards in (*singles, new)):
            return True
        return bool(state.setup.values) and self._try(plan, ending, {}, Setup({}, [], 0))

    def _try(self, plan: Plan, ending: Failure | None, guards: Values, setup: Setup | None = None) -> bool:
        """Run a plan with additional guards or another setup, and return whether it has the given ending.

        The guards and the setup stay in effect only if it does. An `ending` of None means that the run
        passes.
        """
        state = self._state
        before = (state.guards, state.setup)
        state.guards = state.guards | guards
        state.setup = setup or state.setup
        is_adopted = False
        try:
            with suppress(Exception), state.keeping_results(are_hidden=True):  # before_run may raise
                failure = self._run_plan(plan).failure
                is_adopted = ending.is_like(failure) if ending else not failure
        finally:
            if not is_adopted:
                state.guards, state.setup = before
        _earlier_guards.update(state.guards)
        return is_adopted


def _variable(entry: Entry) -> str:
    return f"{entry.cell.path}.{entry.key}" if isinstance(entry.cell, Namespace) else entry.cell.variable
