"""Find the installed packages whose global state lets one run affect another.

Restoring a framework after every run is slow and may corrupt it, so installed packages are not restored by
default. Runs are deterministic, so repeating a plan shows whether a package needs it. For example, a plan may
fail now, but pass when the changed variables of one package are reset. That package is then restored after
every further run.
"""

from collections import defaultdict
from collections.abc import Callable
from functools import partial
from pathlib import Path

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import run_plan
from seatrial.aio.plan import Plan
from seatrial.aio.restoring.cells import Cell, package_of
from seatrial.aio.restoring.module_state import module_state
from seatrial.aio.sharing.monitors import Observer


class Carryover:
    """Starts restoring an installed package as soon as its state is seen to affect a run.

    Attributes:
        unrestored: The variables that may have affected a run, but cannot be restored.
    """

    def __init__(self, directory: Path, definition: Definition) -> None:
        self._run_plan = partial(run_plan, directory, definition)
        self._state = module_state(definition)
        self.unrestored: set[str] = set()

    def compare(self, plan: Plan, first: Result, schedule: list[float]) -> None:
        """Repeat the test's first run, and start restoring the packages that make it behave differently.

        Args:
            plan: The plan of the first run, which passed.
            first: The result of that run.
            schedule: The `Observer.schedule` of that run.
        """

        def is_same() -> bool:
            observer = Observer(list, ())
            with self._state.keeping_results(are_hidden=True):
                result = self._run_plan(plan, monitor=observer)
            return not result.failure and result.counts == first.counts and observer.schedule == schedule

        self._restore_cause(is_same)

    def explains_failure(self, plan: Plan) -> bool:
        """Return whether a plan fails only because of state that earlier runs have left in packages.

        If so, those packages are restored from now on.
        """

        def passes() -> bool:
            with self._state.keeping_results(are_hidden=False):
                return not self._run_plan(plan).failure

        return self._restore_cause(passes)

    def _restore_cause(self, is_unaffected: Callable[[], bool]) -> bool:
        """Find the packages whose reset makes `is_unaffected` true, and restore them from now on.

        Each changed package is tried alone, and then all are tried together. Return whether any were found.
        """
        installed = self._state.installed
        changed = installed.changed()
        if not changed:
            return False
        with installed.experiment():
            if is_unaffected():
                return False
        by_package = defaultdict[str, list[Cell]](list)
        for cell in changed:
            by_package[package_of(cell.path)].append(cell)
        for cells in (*by_package.values(), changed):
            with installed.experiment(cells):
                is_cause = is_unaffected()
            if is_cause:
                self._state.add_packages({package_of(cell.path) for cell in cells})
                return True
        self.unrestored.update(name for cell in changed for name in cell.unrestored())
        return False
