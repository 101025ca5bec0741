"""Decide whether a test passes only because its hosts share global variables.

A cache or a counter of requests does no harm. To tell those from a store, some runs are repeated with a
separate value of each changed variable for every program.
"""

import sys
from collections import defaultdict
from collections.abc import Collection
from functools import partial
from pathlib import Path

from seatrial.aio.definition import Definition
from seatrial.aio.plan import Plan
from seatrial.aio.run import Result, run_plan
from seatrial.aio.sharing.cells import Cell, CellFinder, method_codes, names_in, program_modules
from seatrial.aio.sharing.monitors import Observer, Separator
from seatrial.core.errors import WrongUsage

REPEATED_RUNS = 30
"""The runs that are repeated with separate variables."""


class SharedGlobals:
    """Runs the plans of one test, and observes a sample of them."""

    def __init__(self, directory: Path, definition: Definition) -> None:
        self._directory = directory
        self._definition = definition
        self._runs = 0
        self._plans: list[Plan] = []
        self._succeeded: set[str] = set()
        self._changed = defaultdict[str, set[str]](set)
        self._shared: set[str] = set()
        self._aliases: dict[str, str] = {}
        cls = type(definition.test)
        self._test_modules = {base.__module__ for base in cls.__mro__}
        checks = {check.name for check in (*definition.invariants, *definition.recovery_checks)}
        self._named_by_checks: set[str] = set()
        self._named_by_test: set[str] = set()
        for code in method_codes(cls):
            if code.co_name in checks:
                self._named_by_checks |= names_in(code)
            elif code.co_name not in {"before_run", "setup_method", "teardown_method"}:
                self._named_by_test.update(code.co_names)

    def run(self, plan: Plan) -> Result:
        """Execute a plan. The first, second, fourth, eighth run and so on are observed."""
        self._runs += 1
        observer = Observer(self._find_cells, self._changed) if self._runs.bit_count() == 1 else None
        result = run_plan(self._directory, self._definition, plan, monitor=observer)
        if len(self._plans) < REPEATED_RUNS:
            self._plans.append(plan)
            self._succeeded |= _successes(result)
        if observer is not None:
            for path, variables in observer.changed.items():
                self._changed[path] |= variables
            self._shared |= {name for name, programs in observer.writers.items() if len(programs) > 1}
            self._aliases |= observer.aliases
        return result

    def note(self) -> str:
        """Name the variables that several programs have changed, if there are any."""
        if not self._shared:
            return ""
        return f"globals that hosts share (see host.import_private): {_listed(self._shared)}"

    def require_independence(self) -> None:
        """Raise WrongUsage if the runs have passed only because of shared variables."""
        for name, path in self._aliases.items():
            if name in self._named_by_checks and self._changed[path] & self._shared:
                subject = "host.app" if name == "app" else f"host.app.{name}"
                raise self._refusal([path], f"A check reads {subject}, which is one object on all hosts")
        if not self._changed:
            return
        succeeded: set[str] = set()
        for plan in self._plans:
            result = self._run_separately(plan, self._changed)
            succeeded |= _successes(result)
            if result.failure and not self._run_separately(plan, ()).failure:
                culprits = [path for path in self._changed if self._run_separately(plan, [path]).failure]
                reason = f"If each has its own copy, as on real machines, {result.failure.title}"
                raise self._refusal(culprits or self._changed, reason)
        if missing := sorted(self._succeeded - succeeded):
            raise self._refusal(self._changed, f"If each has its own copy, {missing[0]} never succeeds")

    def _run_separately(self, plan: Plan, paths: Collection[str]) -> Result:
        return run_plan(self._directory, self._definition, plan, monitor=Separator(self._find_cells, paths))

    def _refusal(self, paths: Collection[str], reason: str) -> WrongUsage:
        variables = sorted(set[str]().union(*(self._changed[path] for path in paths)))
        if any(variables[0].startswith(f"{module}.") for module in self._test_modules):
            remedy = "Move the program to a module of its own, and load it in boot with host.import_private"
        else:
            remedy = f"Load the program in boot with host.import_private({variables[0].partition('.')[0]!r})"
        return WrongUsage(
            f"{self._definition.name} passes only because its hosts share {_listed(variables)}, which also "
            f"survives their crashes. {reason}. {remedy}. If it stands for an external service, set "
            f"shared_globals = {variables!r}"
        )

    def _find_cells(self) -> list[Cell]:
        modules = program_modules(type(self._definition.test))
        return CellFinder(modules, partial(self._is_exempt, {module.__name__ for module in modules})).cells()

    def _is_exempt(self, modules: Collection[str], path: str) -> bool:
        """Return whether the test lists a variable, or uses it as its own record."""
        if any(f"{path}.".startswith(f"{listed}.") for listed in self._definition.shared_globals):
            return True
        module, _, name = path.rpartition(".")
        if module not in modules or callable(vars(sys.modules[module]).get(name)):
            return False
        if module in self._test_modules:
            return name in self._named_by_test or name in self._named_by_checks
        return {name, module.rpartition(".")[2]} <= self._named_by_checks


def _successes(result: Result) -> set[str]:
    return {name for (name, outcome), count in result.counts.items() if outcome == "succeeded" and count}


def _listed(variables: Collection[str]) -> str:
    names = sorted(variables)
    return ", ".join(names) if len(names) <= 3 else f"{', '.join(names[:3])} and {len(names) - 3} more"
