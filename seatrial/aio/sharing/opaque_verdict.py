"""Decide whether a test passes only because its hosts share an opaque store, such as a SQLite database.

The content of such a store can be neither swapped nor restored. `OpaqueStores` therefore takes a snapshot of
each store before a run uses it, and compares digests to see which stores change. It then repeats plans with a
fresh copy of each changed store for every program.
"""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from functools import partial

from attrs import frozen

from seatrial.aio.checking.outcome import Result
from seatrial.aio.plan import Plan
from seatrial.aio.restoring.cells import Copies
from seatrial.aio.restoring.module_state import ModuleState
from seatrial.aio.restoring.records import Records
from seatrial.aio.sharing.comparison import reason_for
from seatrial.aio.sharing.duplicator import Copier, Duplicator
from seatrial.aio.sharing.experiments import DuplicatorControl
from seatrial.aio.sharing.opaque import OpaqueStore, StoreFinder
from seatrial.aio.sharing.retries import Experiment, in_each_scope
from seatrial.aio.sharing.snapshots import (
    Digest,
    Snapshot,
    digest_of,
    is_sqlite,
    may_have_rows,
    take_snapshot,
)
from seatrial.aio.sharing.successes import PlanWithSuccesses, lost_successes, successes_of

MAX_BYTES = 10_000_000
"""The maximum total size of the stores that are copied. Each program of each repeated run needs a copy."""

LEAST_BYTES = 10_000
"""The minimum size that a store is charged against `MAX_BYTES`, which limits the number of stores."""

MAX_SCANNED_BYTES = 100_000_000
"""The budget of bytes for the comparisons during a run or a check. Each store gets an equal share."""

_changed_by_tests: set[tuple[str, int]] = set()
"""The paths and ids of the stores that any test has changed. A later test finds their data in its copies."""


@frozen
class _Watched:
    """A store as it was before any run of this test used it."""

    store: OpaqueStore
    digest: Digest
    snapshot: Snapshot | None


class OpaqueStores:
    """Tracks the opaque stores that the runs of one test change.

    Attributes:
        paths: The variables of the changed stores that can be copied for each host.
        unchecked: The variables of the stores for which an experiment with copies is impossible, or may miss
            that the hosts must share them.
    """

    def __init__(self, state: ModuleState, records: Records) -> None:
        self._state = state
        self._records = records
        self._watched: dict[int, _Watched] = {}
        self._unchanged: dict[int, _Watched] = {}
        self._scanned: list[_Watched] = []
        self._room = MAX_BYTES
        self._has_changed_records = False
        self.paths: set[str] = set()
        self.unchecked: set[str] = set()

    def take_snapshots(self) -> None:
        """Take a snapshot of each store that has not been seen before.

        Stores are not restored, so call this before a run uses them.
        """
        for store in self._find():
            if id(store.owner) in self._watched:
                continue
            digest = digest_of(store.owner)
            size = max(digest.size, LEAST_BYTES)
            snapshot = take_snapshot(store.owner) if size <= self._room else None
            if snapshot is not None:
                self._room -= size
            if (store.path, id(store.owner)) in _changed_by_tests:
                self.unchecked.add(store.path)  # writing the same data again may not even change it
            watched = _Watched(store, digest, snapshot)
            self._watched[id(store.owner)] = watched
            self._unchanged[id(store.owner)] = watched
            if not is_sqlite(store.owner, "Connection"):
                self._scanned.append(watched)

    def note_changes(self) -> None:
        """Add the stores that have changed to `paths` or `unchecked`, or to both."""
        self._compare([*self._unchanged.values()])

    def scan(self, count: int) -> None:
        """Look for changes that a run may soon undo. `count` is the number of this scan, from 1.

        The larger a store is, the sooner it drops out of the scans. Databases are not scanned, because they
        count their own changes.
        """
        if not self._scanned:
            return
        affordable = MAX_SCANNED_BYTES / (count * len(self._scanned))
        if affordable >= LEAST_BYTES:
            self._compare([watched for watched in self._scanned if watched.digest.size <= affordable])

    def _compare(self, candidates: list[_Watched]) -> None:
        for watched in candidates:
            owner = watched.store.owner
            if id(owner) in self._unchanged and digest_of(owner) != watched.digest:
                self._note_change(watched.store, watched.snapshot)

    def _note_change(self, store: OpaqueStore, snapshot: Snapshot | None) -> None:
        del self._unchanged[id(store.owner)]
        _changed_by_tests.add((store.path, id(store.owner)))
        is_record = self._records.is_used(store.path)
        self._has_changed_records |= is_record
        if snapshot is None or is_record:
            self.unchecked.add(store.path)
            return
        self.paths.add(store.path)
        if not store.is_replaceable or (is_sqlite(store.owner, "Connection") and may_have_rows(snapshot)):
            self.unchecked.add(store.path)

    @contextmanager
    def around_import(self) -> Iterator[None]:
        """Return a context for an import during a run, which takes snapshots of the new stores on exit."""
        yield
        self.take_snapshots()

    def find_leftovers(self, plan: Plan, run: Experiment) -> list[str]:
        """Return the paths of the stores in which earlier runs have left data that makes a plan fail."""

        def passes(paths: Collection[str]) -> bool:
            start_copying = partial(self._start_copying, separate=(), shared=paths)
            runs = in_each_scope(partial(run, plan, start_copying=start_copying))
            return not all(scoped(kind=DuplicatorControl).failure for scoped in runs)

        self.note_changes()
        if not self.paths or not passes(self.paths):
            return []
        return sorted(path for path in self.paths if passes([path])) or sorted(self.paths)

    def find_dependence(self, plans: list[PlanWithSuccesses], run: Experiment) -> tuple[list[str], str]:
        """Return the paths of the stores that the hosts must share, and a sentence that gives the evidence.

        Both are empty if no dependence is found.

        Args:
            plans: The plans that have passed, each with its successes.
            run: Runs a plan with a `kind` of `Duplicator`, which gets `start_copying`.
        """

        def run_copies(plan: Plan, separate: Collection[str], kind: type[Duplicator]) -> Result:
            return run(plan, kind=kind, start_copying=partial(self._start_copying, separate, self.paths))

        if self._has_changed_records:  # repeated runs would add to them
            self.unchecked |= self.paths
            return [], ""
        paths = sorted(self.paths)
        has_losses = False
        for plan, successes in plans:
            for scoped in in_each_scope(partial(run_copies, plan)):
                result = scoped(paths, kind=Duplicator)
                has_losses |= bool(successes - successes_of(result))
                if not result.failure:
                    break
                if not scoped((), kind=Duplicator).failure:
                    culprits = [path for path in paths if scoped([path], kind=Duplicator).failure]
                    return culprits or paths, reason_for(result.failure)
                # A copy can be unfaithful, for example if a database has a function of the user's.
                self.unchecked |= self.paths
        if has_losses:
            _, rarer = lost_successes(plans, partial(run_copies, separate=paths))
            if rarer:
                _, rarer_anyway = lost_successes(plans, partial(run_copies, separate=()))
                rarer -= rarer_anyway
            if rarer:
                return paths, f"If each has its own copy, {min(rarer)} succeeds less often"
        return [], ""

    def _start_copying(self, separate: Collection[str], shared: Collection[str]) -> Copier:
        """Return a `Copier` that makes the copies of the stores for one program.

        Each program gets its own copy of the `separate` stores. All get the same copy of the other `shared`
        ones.

        Call this at the start of a run, since ``before_run`` may have replaced a store.
        """
        sources = []
        common: Copies = {}
        for store in self._find():
            if store.path not in separate and store.path not in shared:
                continue
            watched = self._watched.get(id(store.owner))
            snapshot = take_snapshot(store.owner) if watched is None else watched.snapshot
            if snapshot is None:
                self.unchecked.add(store.path)
            elif store.path in separate:
                sources.append((store, snapshot))
            else:
                common |= store.copy_handles(snapshot)

        def copy_all() -> Copies:
            copies = dict(common)
            for store, snapshot in sources:
                copies |= store.copy_handles(snapshot)
            return copies

        return copy_all

    def _find(self) -> list[OpaqueStore]:
        return StoreFinder(self._state.shared_modules(), self._records.is_listed).stores()
