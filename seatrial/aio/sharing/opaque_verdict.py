"""Decide whether a test passes only because its hosts share an opaque store.

A change to such a store cannot be seen, so the runs are repeated with copies whenever there is one. The
store may stand for an external service, so the result is at most a warning.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.isolation.imports import imports
from seatrial.aio.plan import Plan
from seatrial.aio.restoring.cells import is_library, package_of, program_modules
from seatrial.aio.restoring.records import Records
from seatrial.aio.sharing.comparison import reason_for
from seatrial.aio.sharing.duplicator import Copier, Duplicator
from seatrial.aio.sharing.experiments import DuplicatorControl
from seatrial.aio.sharing.opaque import OpaqueStore, Snapshot, StoreFinder, take_snapshot
from seatrial.aio.sharing.successes import lost_successes, successes_of

MAX_STORES = 1000
"""Further stores are not copied."""


class OpaqueStores:
    """The opaque stores of one test.

    Attributes:
        paths: The variables of those that can be copied.
        unchecked: The variables of those that the hosts may share even in an experiment.
    """

    def __init__(self, definition: Definition, records: Records) -> None:
        self._test = type(definition.test)
        self._records = records
        self._snapshots: dict[int, tuple[OpaqueStore, Snapshot | None]] = {}
        self.paths: set[str] = set()
        self.unchecked: set[str] = set()

    def take_snapshots(self) -> None:
        """Remember the stores that are new. They are not restored, so call this before a run uses them."""
        for store in self._find():
            if id(store.owner) not in self._snapshots:
                is_copied = len(self._snapshots) < MAX_STORES and not self._records.has(store.path)
                snapshot = take_snapshot(store.owner) if is_copied else None
                self._snapshots[id(store.owner)] = (store, snapshot)
                if snapshot is not None:
                    self.paths.add(store.path)
                if snapshot is None or not store.is_replaceable:
                    self.unchecked.add(store.path)

    @contextmanager
    def watching_imports(self) -> Iterator[None]:
        """Also remember the stores of the modules that a host imports first."""

        @contextmanager
        def observe() -> Iterator[None]:
            yield
            self.take_snapshots()

        imports.observers.append(observe)
        try:
            yield
        finally:
            imports.observers.pop()

    def find_leftovers(self, plan: Plan, run: Callable[..., Result]) -> list[str]:
        """Return the stores in which earlier runs have left something that makes a plan fail."""

        def passes(paths: Collection[str]) -> bool:
            start_copying = partial(self._start_copying, paths)
            return not run(plan, kind=DuplicatorControl, start_copying=start_copying).failure

        if not self.paths or not passes(self.paths) or passes(()):
            return []
        return sorted(path for path in self.paths if passes([path])) or sorted(self.paths)

    def find_dependence(
        self, plans: list[tuple[Plan, Counter[str]]], run: Callable[..., Result]
    ) -> tuple[list[str], str]:
        """Return the stores that the hosts must share, and the sentence that says why.

        Args:
            plans: The plans that have passed, each with its successes.
            run: Runs a plan with a `kind` of `Duplicator`, which gets `start_copying`.
        """

        def run_copies(plan: Plan, paths: Collection[str], kind: type[Duplicator] = Duplicator) -> Result:
            return run(plan, kind=kind, start_copying=partial(self._start_copying, paths))

        has_losses = False
        for plan, successes in plans:
            result = run_copies(plan, self.paths)
            has_losses |= bool(successes - successes_of(result))
            if not result.failure or run_copies(plan, ()).failure:
                continue
            # A copy can be unfaithful, for example if a database has a function of the user's.
            unfaithful = {path for path in self.paths if run_copies(plan, [path], DuplicatorControl).failure}
            self.paths -= unfaithful
            self.unchecked |= unfaithful
            paths = sorted(self.paths)
            if failure := run_copies(plan, paths).failure:
                culprits = [path for path in paths if run_copies(plan, [path]).failure]
                return culprits or paths, reason_for(failure)
        if has_losses and self.paths:
            _, rarer = lost_successes(plans, partial(run_copies, paths=self.paths))
            if rarer := rarer - lost_successes(plans, partial(run_copies, paths=()))[1]:
                return sorted(self.paths), f"If each has its own copy, {min(rarer)} succeeds less often"
        return [], ""

    def _start_copying(self, paths: Collection[str]) -> Copier:
        """Call this at the start of a run, since ``before_run`` may have replaced a store."""
        sources = []
        for store in self._find():
            if store.path in paths:
                _, snapshot = self._snapshots.get(id(store.owner), (store, None))
                if snapshot := snapshot or take_snapshot(store.owner):
                    sources.append((store, snapshot))

        def copy_all() -> dict[int, Any]:
            copies: dict[int, Any] = {}
            for store, snapshot in sources:
                copies |= store.copy_handles(snapshot)
            return copies

        return copy_all

    def _find(self) -> list[OpaqueStore]:
        modules = [
            module
            for module in program_modules(self._test, imports.late, is_direct=True)
            if not is_library(module) and package_of(module.__name__) not in imports.private
        ]
        return StoreFinder(modules, self._records.is_listed).stores()
