"""Decide whether a test passes only because its hosts share global variables.

All hosts run in one Python process. If a replicated store keeps its data in a global dictionary, every
replica sees every write without a message, and the test passes even if replication is broken. Most shared
globals are harmless, however: a cache or a counter of requests makes no difference.

`SharedGlobals` tells the two apart by experiment:

1. While the test runs, it observes some of the runs to find the variables that change.
2. After the test has passed, it repeats some plans with a separate value of each changed variable for every
   program, as on real machines.
3. If a plan then fails, or an operation no longer succeeds, it refuses the test. It only warns if the
   variable may be a record of the test, or if the experiments are inconclusive.

Runs are deterministic, so a repetition differs from the original only through the experiment. The variables
in ``shared_globals`` are never separated.
"""

import sys
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from contextlib import ExitStack
from functools import cached_property, partial
from pathlib import Path
from types import ModuleType
from warnings import warn

from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import run_plan
from seatrial.aio.isolation.environment import OPT_OUT, environment
from seatrial.aio.isolation.imports import imports
from seatrial.aio.liveness.watchdog import STALLED
from seatrial.aio.plan import Plan
from seatrial.aio.restoring.cells import (
    BoundedCache,
    Cell,
    CellFinder,
    Content,
    Namespace,
    content_of,
    is_library,
    package_of,
    pairs,
    program_modules,
)
from seatrial.aio.restoring.module_state import module_state
from seatrial.aio.restoring.records import Records, is_in_library, is_within, split_path
from seatrial.aio.sharing._original_imports import imported_by
from seatrial.aio.sharing.attributes import PREFIX, SharedAttributes
from seatrial.aio.sharing.carryover import Carryover
from seatrial.aio.sharing.comparison import Comparison, reason_for
from seatrial.aio.sharing.duplicator import Copier, Duplicator
from seatrial.aio.sharing.experiments import DuplicatorControl
from seatrial.aio.sharing.monitors import Observer, PrimitiveObserver, Separator
from seatrial.aio.sharing.one_time import OneTimeSetup
from seatrial.aio.sharing.opaque_verdict import OpaqueStores
from seatrial.aio.sharing.retries import in_each_scope
from seatrial.aio.sharing.stale_results import StaleResults
from seatrial.aio.sharing.successes import PlanWithSuccesses, lost_successes, successes_of
from seatrial.aio.sharing.transients import Changes
from seatrial.core.errors import ModelWarning, WrongUsage

REPEATED_RUNS = 30
"""The number of plans that are repeated with separate variables."""

REPEATED_FOR_CHECKS = 1000
"""The number of plans that are repeated if a check reads a shared variable through an app.

The original runs show little in that case, so many more are repeated.
"""

REPEATED_FOR_CACHES = 5
"""The number of plans that are repeated if only the internals and bounded caches of libraries change.

Any use of aiohttp changes such variables.
"""

INTERNAL_DEPTH = 6
"""The depth from which state inside a library's object is internal, like a fakeredis client's server."""

COMPARED_AFTER = frozenset({1, 8, 64, 512, 4096})
"""The run counts at which the first run is repeated, if the state of installed packages has changed."""


class SharedGlobals:
    """Runs the plans of one test, and finds out whether their results depend on shared variables.

    Attributes:
        failed: The latest plan and its result if it failed, and otherwise None. It is already set during the
            repetitions that may excuse the failure.
    """

    def __init__(self, directory: Path, definition: Definition, stale: StaleResults) -> None:
        self._run_plan = partial(run_plan, directory, definition)
        self._definition = definition
        self._state = module_state(definition)
        self._stale = stale
        self._runs = 0
        self._plans: list[PlanWithSuccesses] = []
        self._changed = defaultdict[str, set[str]](set)
        self._transient: Changes = {}
        self._shared: set[str] = set()
        self._written: set[str] = set()
        self._shared_store = ""
        self._unchecked: set[str] = set()
        self._causes: set[str] = set()
        self._leftovers: list[str] = []
        self._aliases: set[tuple[str, str]] = set()
        self._first_cells: list[Cell] | None = None
        self._records = Records(definition)
        self._opaque = OpaqueStores(self._state, self._records)
        self._attributes = SharedAttributes(directory, definition, lambda: self._first_cells or [])
        self._installed = self._state.installed
        self._carryover = Carryover(directory, definition)
        self._setup = OneTimeSetup(directory, definition)
        self.failed: tuple[Plan, Result] | None = None
        self._first_run: tuple[Plan, Result, list[float]] | None = None

    def run(self, plan: Plan) -> Result:
        """Execute a plan, and return the result to report.

        Runs 1, 2, 4, 8 and so on are observed for changes to globals. A failed plan may be repeated, to rule
        out that restoring too much or too little state has caused the failure.
        """
        self._runs += 1
        self._state.count_next_run()
        observer = None
        if self._runs.bit_count() == 1:
            observer = Observer(self._start_observing, self._changed, self._opaque.scan, self._attributes)
        with imports.observing(self._opaque.around_import):
            result = self._setup.run(plan, observer)
        self.failed = (plan, result) if result.failure else None
        failure = _repeatable_failure(result)
        if failure and (self._setup.explains(plan, failure) or self._shares_environment(plan, failure)):
            observer = observer and Observer(self._find_cells, self._changed)
            result = self._setup.run(plan, observer)
        if self._first_run is None and observer is not None:
            self._first_run = (plan, result, observer.schedule)
        elif _repeatable_failure(result) and self._carryover.explains_failure(plan):
            result = self._run_plan(plan)
        self.failed = (plan, result) if result.failure else None
        if self._first_run and self._runs in COMPARED_AFTER and not result.failure:
            self._carryover.compare(*self._first_run)
        if len(self._plans) < (REPEATED_FOR_CHECKS if self._changed else REPEATED_RUNS):
            self._plans.append((plan, successes_of(result)))
        if observer is not None:
            _add_changes(self._changed, observer.changed)
            self._shared |= {name for name, programs in observer.writers.items() if len(programs) > 1}
            _add_changes(self._transient, observer.transient)
            self._aliases |= observer.aliases
            self._written.update(observer.writers)
            self._opaque.note_changes()
        if failure := _repeatable_failure(result):
            self._find_causes(plan, failure)
        result = self._stale.judge(plan, result)
        self._shared_store = self._shared_store or result.shared_store
        self.failed = (plan, result) if result.failure else None
        return result

    def _shares_environment(self, plan: Plan, failure: Failure) -> bool:
        """Let all hosts share ``os.environ`` if separating it has caused a failure. Return whether it has.

        That happens if a shared flag lets only the first host set its environment variables.
        """
        if not environment.changed or environment.is_shared:
            return False
        observer = Observer(self._find_cells, self._changed)
        self._run_plan(plan, monitor=observer)
        _add_changes(self._changed, observer.changed)
        if not observer.changed or self._run_separately(plan, observer.changed, with_records=True).failure:
            return False
        environment.is_shared = True
        if failure.is_like(self._run_plan(plan).failure):
            environment.is_shared = False
        return environment.is_shared

    def advice(self) -> list[str]:
        """Return the sentences that say how the separation of hosts and runs may have caused a failure."""
        lines = []
        if environment.changed:
            lines.append(
                f"Each host and the client has its own os.environ, and they changed "
                f"{_listed(environment.changed)}. If they must see each other's changes, {OPT_OUT}."
            )
        restored = self._setup.names(self._setup.changes)
        if restored and self.failed and self._setup.has_spoiled_runs():
            lines.append(
                f"These variables were restored after each run: {_listed(restored)}. If one guards setup "
                "that must happen only once, list it in shared_globals."
            )
        return lines

    def note(self) -> str:
        """Return a text that names the variables that are shared or not restored. It may be empty.

        After a failure, it names only the variables that may have caused the failure.
        """
        notes = []
        if shared := (self._causes if self.failed else self._written):
            notes.append(f"globals that hosts share (see host.import_private): {_listed(shared)}")
        unrestored = self._state.unrestored().union(self._leftovers)
        if unrestored and not (self.failed and self._runs == 1):
            notes.append(f"globals that outlive a run unless before_run resets them: {_listed(unrestored)}")
        lasting = {name for cell in self._installed.changed() for name in cell.changes_since(cell.initial)}
        lasting -= self._written
        if lasting and not self.failed:  # `Carryover` has seen the run fail without their state
            notes.append(f"globals of packages that outlive a run: {_listed(lasting)}")
        if not self.failed and (copied := self._state.registries.copied):
            notes.append(f"registries of which each host has a copy: {_listed(copied)}")
        return "; ".join(notes)

    def require_independence(self) -> str:
        """Raise WrongUsage if the runs have passed only because the hosts share variables or files.

        Doubtful cases, such as a variable that may be a record of the test, cause a `ModelWarning` instead.

        Returns:
            The part of the summary that names the variables that could not be judged, or ``""``.
        """
        self._check_shared_globals()
        self._setup.repair()
        if self._shared_store:
            raise WrongUsage(f"{self._definition.name}: {self._shared_store}")
        if environment.is_shared:
            self._definition.warn(
                f"only one host sets {_listed(environment.changed)}, so all hosts "
                f"shared os.environ, which can hide bugs. Set variables in before_run, or {OPT_OUT}"
            )
        if guards := self._setup.names(self._state.guards):
            self._definition.warn(
                f"a run fails if {_listed(guards)} is restored, so it was kept. The "
                "code that it guards was not fuzzed again, which can hide bugs. Move one-time setup to "
                f"before_run, or set shared_globals = {sorted(guards)!r}"
            )
        unrestored = self._state.growing_caches() | self._carryover.unrestored
        caches = (cell for cell in self._installed.cells if isinstance(cell, BoundedCache))
        unrestored.update(name for cell in caches if not cell.can_copy for name in cell.unrestored())
        reset = self._records.named_by_before_run
        if lasting := [path for path in unrestored if not {path.rpartition(".")[2], "cache_clear"} <= reset]:
            self._definition.warn(
                f"the state of {_listed(lasting)} outlives a run, which can hide "
                "bugs. Reset it in before_run (a cache with cache_clear), or list it in shared_globals"
            )
        self._judge()
        with self._state.keeping_results(are_hidden=True):
            self._attributes.judge(self._plans[:REPEATED_RUNS])
        unchecked = self._judge_opaque_stores() | _variables_at(self._unchecked, self._all_changes())
        return f"NOT checked: whether the hosts must share {_listed(unchecked)}" if unchecked else ""

    def _check_shared_globals(self) -> None:
        """Validate ``shared_globals``, and warn of private packages that the test also imports normally."""
        listed = self._definition.shared_globals
        for path in listed:
            if path not in imports.private and not path.startswith(PREFIX):
                _require_variable(self._definition.name, path)
        private = imports.private.difference(imports.registries, listed) & sys.modules.keys()
        if private:
            own = {module.__name__ for module in self._direct_modules if not is_library(module)}
            private &= imported_by(
                {name for name in own if package_of(name) not in private} | self._records.modules
            )
        for package in sorted(private):
            self._definition.warn(
                f"{package} is also imported outside the hosts, which use private "
                "copies. Its classes and enums differ from theirs, and patching it has no effect. Use the "
                "result of host.import_private. If the test does not rely on it, "
                f"set shared_globals = {[package]!r}"
            )

    def _judge_opaque_stores(self) -> set[str]:
        """Raise WrongUsage if the hosts must share an opaque store. Return the paths that were not judged.

        The other changed variables are separated too, because a shared cache could stand in for the store.
        """
        self._opaque.note_changes()
        if self._opaque.paths:
            run = partial(self._run_with_copies, paths=self._all_changes())
            with self._installed.experiment():
                paths, reason = self._opaque.find_dependence(self._plans[:REPEATED_RUNS], run)
            if paths:
                raise WrongUsage(self._dependence(paths, reason, "passes"))
        return self._opaque.unchecked

    def _run_with_copies(
        self, plan: Plan, paths: Collection[str], kind: type[Duplicator], start_copying: Callable[[], Copier]
    ) -> Result:
        separator = partial(kind, start_copying=start_copying)
        with self._state.keeping_results(are_hidden=False):
            return self._run_separately(plan, paths, with_records=False, kind=separator)

    def _find_causes(self, plan: Plan, failure: Failure) -> None:
        """Record the shared variables and the leftover data without which a plan would not have this failure.

        Raises:
            WrongUsage: The cause is an asyncio lock, event or queue that the hosts share.
        """
        observer = PrimitiveObserver(self._find_cells, self._changed)
        result = self._run_plan(plan, monitor=observer)
        _add_changes(self._changed, observer.changed)

        def is_cause(paths: Collection[str], *, with_records: bool = False) -> bool:
            if not paths or not failure.is_like(result.failure):
                return False
            return not failure.is_like(self._run_separately(plan, paths, with_records=with_records).failure)

        if is_cause(observer.primitives, with_records=True):
            reason = "An asyncio lock, event or queue belongs to one process"
            raise self._refusal(observer.primitives, reason, "fails")
        paths = [*observer.changed] if is_cause(observer.changed) else []
        culprits = [path for path in paths if is_cause([path])] or paths
        self._causes = _variables_at(culprits, observer.changed)
        self._leftovers = self._opaque.find_leftovers(plan, partial(self._run_with_copies, paths=()))

    def _judge(self) -> None:
        """Run the experiments with separate variables, and raise WrongUsage if the hosts must share one."""
        for name, path in sorted(self._aliases):
            is_compared = self._records.may_check(name or "app") and not self._records.has(path)
            if is_compared and self._changed[path] & self._shared:
                subject = f"host.app.{name}" if name else "host.app"
                raise self._refusal([path], f"A check reads {subject}, which is one object on all hosts")
        are_records = [self._records.has(name) for names in self._changed.values() for name in names]
        if not (are_records or self._transient):
            return
        with self._installed.experiment():
            if not all(are_records):
                self._repeat(with_records=False)
            if any(are_records) and self._definition.specification is not None:
                self._repeat(with_records=True)
            warnings = self._judge_copies()
        for warning in warnings:
            warn(warning, ModelWarning, stacklevel=1)

    def _judge_copies(self) -> list[str]:
        """Raise WrongUsage if the test fails when each host has its own objects. Return any warnings."""
        changed = self._all_changes()
        paths = [path for path, names in changed.items() if not all(map(self._is_internal, names))]
        records = [path for path in paths if any(map(self._records.has, changed[path]))]
        others = [path for path in paths if not all(map(self._records.has, changed[path]))]
        plans = [plan for plan, _ in self._plans]
        comparison = Comparison(plans, self._run_separately, self._refusal, self._unchecked)
        unclear = comparison.judge_variables(others, REPEATED_RUNS) if others else set()
        warnings = [
            f"The test passes only because it shares {_listed(changed[path])} with all hosts, which can "
            f"hide bugs. If that is intended, set shared_globals = {sorted(changed[path])!r}. Otherwise load "
            "the program in boot with host.import_private"
            for path in sorted(unclear)
        ]
        warnings += self._judge_successes(others, with_records=False)
        if not (self._definition.invariants or self._definition.recovery_checks):
            return warnings
        named = {path for name, path in self._aliases if self._records.may_check(name or "app")}
        of_program = [path for path in records if split_path(path)[0] not in self._records.modules]
        warnings += [warning for path in of_program if (warning := comparison.judge_record(path, named))]
        return (
            warnings
            or self._judge_successes(of_program, with_records=True)
            or self._judge_checked(of_program)
        )

    def _judge_checked(self, paths: list[str]) -> list[str]:
        """Return a list with a warning if a check names variables at `paths` that several hosts change."""
        changed = _variables_at(paths, self._changed) & self._shared
        names = sorted(filter(self._records.has, changed))
        message = (
            f"A check reads {_listed(names)}, which several hosts change and which survives their crashes. "
            "Load the program in boot with host.import_private. If it is a record or stands for an external "
            f"service, set shared_globals = {names!r}"
        )
        return [message] if names else []

    def _all_changes(self) -> Changes:
        """Map the path of each changed cell to its changed variables, including brief changes."""
        changes = dict(self._transient)
        _add_changes(changes, self._changed)
        return changes

    def _is_internal(self, path: str) -> bool:
        """Return whether a variable is internal state of an installed package, which may fake a service.

        This covers private names, packages that the test does not import directly, and state deep inside a
        library's object.
        """
        if not is_in_library(path):
            return path in self._deep_in_library_objects
        if path in self._held_by_user:
            return False
        is_private = "._" in path.removeprefix(split_path(path)[0])
        return is_private or package_of(path) not in {
            package_of(item.__name__) for item in self._direct_modules
        }

    @cached_property
    def _direct_modules(self) -> list[ModuleType]:
        return program_modules(type(self._definition.test), imports.late, is_direct=True)

    @cached_property
    def _held_by_user(self) -> set[str]:
        """The changed variables of library objects that the user holds, as after ``from a import b``."""
        first_holders = {
            id(value): module
            for module in reversed(self._direct_modules)
            for name, value in vars(module).items()
            if not (str(name).startswith("_") and is_library(module))
        }

        def is_exported(_path: str, value: object, _holder: object) -> bool:
            return id(value) in first_holders and is_library(first_holders[id(value)])

        modules = [module for module in self._direct_modules if not is_library(module)]
        cells = CellFinder(modules, self._records.is_listed, is_exported).cells()
        held = {id(cell.owner) for cell in cells if cell.depth < INTERNAL_DEPTH}
        paths = {cell.path for cell in self._installed.cells if id(cell.owner) in held}
        return _variables_at(paths, self._changed)

    @cached_property
    def _deep_in_library_objects(self) -> set[str]:
        cells = [cell for cell in self._first_cells or () if not is_in_library(cell.path)]
        objects = {cell.path for cell in cells if is_in_library(str(type(cell.owner).__module__))}
        paths = {cell.path for cell in cells if is_within(cell.path, objects)}
        # The items of a collection have its path.
        paths -= {cell.path for cell in cells if cell.depth < INTERNAL_DEPTH}
        return _variables_at(paths, self._all_changes())

    def _repeat(self, *, with_records: bool) -> None:
        """Repeat the first plans with separate variables, and raise WrongUsage if that makes one fail.

        Without `with_records`, it also raises if an operation no longer succeeds at all. With it, the test's
        records are separated too, so only a history that is not linearizable counts as a failure.
        """
        expected: set[str] = set()
        succeeded: set[str] = set()
        for plan, successes in self._plans[: self._repetitions()]:
            expected.update(successes)
            run = partial(self._run_separately, plan, with_records=with_records)
            result = run(self._changed)
            if result.failure and self._transient.keys() - self._changed.keys():
                retry = run(self._all_changes())  # a counter may number the entries of such a table
                # A history without answers is linearizable, so it excuses nothing.
                if not with_records or successes_of(result).keys() <= successes_of(retry).keys():
                    result = retry
            if result.failure and not with_records:
                # An operation may have read its own variable through the app of another host.
                for scoped in in_each_scope(partial(run, self._all_changes())):
                    exact = scoped(kind=Duplicator)
                    if not exact.failure or not scoped(kind=DuplicatorControl).failure:
                        break
                result = result if exact.failure else exact
            succeeded.update(successes_of(result))
            counts = result.counts["history", "violated"] or not with_records
            if result.failure and counts and not run(()).failure:
                culprits = [path for path in self._changed if run([path]).failure]
                raise self._refusal(culprits or self._changed, reason_for(result.failure))
        if not with_records and (missing := sorted(expected - succeeded)):
            raise self._refusal(self._changed, f"If each has its own copy, {missing[0]} never succeeds")

    def _judge_successes(self, paths: list[str], *, with_records: bool) -> list[str]:
        """Raise WrongUsage if an operation never succeeds with separate variables. Return any warnings.

        Such an operation may be waiting for a shared mailbox or store. It only causes a warning if it
        succeeds less often, or if records are separated too.
        """
        if not paths:
            return []
        run = partial(self._run_separately, paths=paths, with_records=with_records)
        never, rarer = lost_successes(self._plans[:REPEATED_RUNS], run)
        if never and not with_records:
            raise self._refusal(paths, f"If each has its own copy, {min(never)} never succeeds")
        if not rarer:
            return []
        reason = f"If each has its own copy, {min(rarer)} succeeds less often"
        return [str(self._refusal(paths, reason, "may pass"))]

    def _repetitions(self) -> int:
        caches = {cell.path for cell in self._first_cells or () if isinstance(cell, BoundedCache)}
        are_caches = (
            is_in_library(path) if path in caches else all(map(self._is_internal, variables))
            for path, variables in self._changed.items()
        )
        return REPEATED_FOR_CACHES if all(are_caches) else REPEATED_RUNS

    def _run_separately(
        self,
        plan: Plan,
        paths: Collection[str],
        *,
        with_records: bool,
        kind: Callable[..., Separator] = Separator,
    ) -> Result:
        """Run a plan in which each program has its own values of the variables at `paths`.

        The changed cells are first reset to their state before the first run, including the test's results
        and the state of libraries. The test's records are separated only if `with_records` is true.
        """
        first_cells = self._first_cells or []
        separator = kind(partial(self._find_cells, with_records=with_records), {*paths}, first_cells)
        with ExitStack() as cleanup:
            for cell in first_cells:
                if cell.path in self._changed:
                    cleanup.callback(cell.write, cell.read())
                    cell.write(self._first_content(cell))
            return self._run_plan(plan, monitor=separator)

    def _first_content(self, cell: Cell) -> Content:
        """Return the content that a cell must have at the start of a repeated run.

        This is its content before the first run, with two exceptions that keep their present values:
        collections that are restored anyway, and variables that only ``before_run`` has changed.
        """
        changed = self._changed[cell.path]
        if type(cell) is Cell and self._state.watches(cell):
            return cell.read()
        if cell.path in changed or not isinstance(cell, Namespace):
            return cell.initial
        first = {name: value for name, value in pairs(cell.initial) if f"{cell.path}.{name}" in changed}
        others = {name: value for name, value in pairs(cell.read()) if f"{cell.path}.{name}" not in changed}
        return content_of(first | others)

    def _refusal(self, paths: Collection[str], reason: str, verdict: str = "passes") -> WrongUsage:
        variables = sorted(_variables_at(paths, self._all_changes()))
        return WrongUsage(self._dependence(variables, reason, verdict))

    def _dependence(self, variables: list[str], reason: str, verdict: str) -> str:
        if any(variables[0].startswith(f"{module}.") for module in self._records.modules):
            remedy = "Move the program to a module of its own, and load it in boot with host.import_private"
        else:
            remedy = f"Load the program in boot with host.import_private({package_of(variables[0])!r})"
        if verdict != "fails":
            remedy += f". If it stands for an external service, set shared_globals = {variables!r}"
        return (
            f"{self._definition.name} {verdict} only because its hosts share {_listed(variables)}, which "
            f"also survives their crashes. {reason}. {remedy}"
        )

    def _start_observing(self) -> list[Cell]:
        self._opaque.take_snapshots()
        return self._find_cells()

    def _find_cells(self, *, with_records: bool = True) -> list[Cell]:
        def is_exempt(path: str) -> bool:
            return self._records.is_listed(path) or (not with_records and self._records.has(path))

        cells = self._installed.all_cells(is_exempt, self._changed)
        if self._first_cells is None:
            self._first_cells = cells
        return cells


def _repeatable_failure(result: Result) -> Failure | None:
    """Return the failure of a run, unless it is a stall, which takes seconds of real time to repeat."""
    return result.failure if result.failure and result.failure.title != STALLED else None


def _add_changes(changes: Changes, new: Changes) -> None:
    for path, variables in new.items():
        changes[path] = changes.get(path, set()) | variables


def _variables_at(paths: Iterable[str], changes: Changes) -> set[str]:
    """Return the changed variables of the cells at `paths`."""
    return {name for path in paths for name in changes.get(path, ())}


def _require_variable(test: str, path: str) -> None:
    module, name = split_path(path)
    if not module or (name and not hasattr(sys.modules[module], name)):
        raise WrongUsage(
            f"{test}.shared_globals lists {path!r}, which is neither a module that was imported nor a "
            "variable of one; use the name that the summary of the test gives"
        )


def _listed(variables: Collection[str]) -> str:
    names = sorted(variables)
    return ", ".join(names) if len(names) <= 3 else f"{', '.join(names[:3])} and {len(names) - 3} more"
