"""Undo the changes of a run to the user's modules, so that every run begins with the same state.

Replaying and shrinking need a plan to behave the same way every time. A global counter or cache that survives
from one run to the next would break that. `ModuleState` therefore takes a snapshot of the user's modules
before the first run (see `cells`), and writes it back after each run.

Some changes must survive, and are not undone:

- The test's results, such as a counter that runs only add to (see `records`).
- The effects of importing a module, because the import is not repeated.
- The setup that ``before_run`` performs once, and the flags that guard other one-time setup (see `kept` and
  `sharing.one_time`).

When the test ends, each restored variable gets the total of all runs, so that a later test can read it. For
example, a counter that each of ten runs raised from 0 to 3 ends at 30. These totals are hidden again while a
later `FuzzAsyncio` test runs.
"""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from enum import Enum
from functools import cached_property
from inspect import getattr_static
from itertools import chain
from types import ModuleType, NoneType
from weakref import WeakKeyDictionary

from seatrial.aio.definition import Definition
from seatrial.aio.isolation.imports import imports
from seatrial.aio.restoring.cells import (
    BoundedCache,
    Cell,
    CellFinder,
    Content,
    changed_cells,
    content_of,
    differ,
    is_library,
    package_of,
    pairs,
    program_modules,
    reset_cells,
    with_copies,
    write_changed,
)
from seatrial.aio.restoring.installed import InstalledPackages
from seatrial.aio.restoring.kept import (
    PLAIN_MODULES,
    Setup,
    Values,
    can_restore,
    changed_entries,
    unchanged,
    write_entries,
)
from seatrial.aio.restoring.records import Records, is_within, source_of, split_path, statements
from seatrial.aio.restoring.registries import Registries
from seatrial.aio.restoring.totals import Total, overwritten_names

_SCALARS = (int, float, str, Enum, NoneType)

_leftovers: list[tuple[Cell, Content]] = []
"""The contents that earlier tests have left for inspection. The runs of later tests do not see them."""

_filled_caches: list[Cell] = []
"""The bounded caches that an earlier test has left filled for inspection. The next test clears them."""

_setups: list[tuple[dict[object, Content], Setup]] = []
"""The setups of earlier tests, each with the inputs of its ``before_run``."""


class ModuleState:
    """A snapshot of the user's modules from before the first run of a test, apart from the test's results.

    Attributes:
        changes: The entries that the last run has changed, with their values at its end.
        setup: The changes by ``before_run`` that are kept. Each run begins with them.
        guards: Further entries with which each run begins, because they guard one-time setup.
        earlier_setups: The setups to fall back on if ``before_run`` raises. Entries of earlier tests that
            have changed since, for example in a fixture, are left out.
    """

    def __init__(self, definition: Definition) -> None:
        self.changes: Values = {}
        self.guards: Values = {}
        self._is_running = False
        self._test = type(definition.test)
        self._records = Records(definition)
        self.registries = Registries(definition, self._records, self.watches)
        self._other_setups = [Setup(unchanged(old.values), old.objects) for _, old in _setups]
        self.earlier_setups = self._other_setups
        # The key includes the cell's class, because one object can have both items and attributes.
        self._cells: dict[tuple[type, int], Cell] = {}
        self._totals: dict[Cell, Total] = {}
        self._undone: set[str] = set()
        self._last_run: dict[Cell, Content] = {}
        self._continued: dict[Cell, Content] = {}
        self._on_run_end: Callable[[list[Cell]], None] | None = None
        self._hides_results = False
        self._packages: set[str] = set()
        self._used_caches: set[Cell] = set()
        while _filled_caches:
            cache = _filled_caches.pop()
            cache.write(cache.initial)
        # Earlier tests have left their totals in the modules. Remove those before the snapshot is taken.
        self._hidden = self._hide_leftovers() if _leftovers else []
        self._take_snapshot()
        self._warm_caches = [
            cell for cell in self._with_results if isinstance(cell, BoundedCache) and cell.initial != [0]
        ]
        self._inputs = self._read_inputs(definition)
        self.setup = Setup({}, [])
        for (inputs, _), setup in zip(_setups, self.earlier_setups, strict=True):
            if all(are_equal(self._inputs.get(key, items), items) for key, items in inputs.items()):
                self.setup = setup  # which this before_run would only repeat

    def _take_snapshot(self) -> None:
        """Find the cells of the user's modules, both with and without the test's results."""
        modules = self._modules()
        self._with_results = CellFinder(modules, self._records.is_listed).cells()
        self._cells.clear()
        self._add_cells(self._find_cells(modules))

    def _read_inputs(self, definition: Definition) -> dict[object, Content]:
        """Return what ``before_run`` may read: the test's attributes, the environment and the modules."""
        names = sorted({"before_run", *self._records.named_by_before_run})
        inputs: dict[object, Content] = {key: cell.initial for key, cell in self._cells.items()}
        inputs["self"] = [repr(getattr_static(definition.test, name, None)) for name in names]
        inputs["os.environ"] = [repr(sorted((os.environ | {"PYTEST_CURRENT_TEST": ""}).items()))]
        return inputs

    @cached_property
    def installed(self) -> InstalledPackages:
        """The installed packages, which are not restored until `add_packages` names them."""
        return InstalledPackages(self._test, self._records.is_listed)

    def add_packages(self, packages: set[str]) -> None:
        """Restore some installed packages, now and after all further runs."""
        self._packages |= packages
        self._add_libraries()
        self.count_next_run()
        self.restore()

    def _replace_warm_caches(self, cleanup: ExitStack) -> None:
        """Replace the bounded caches that already have entries with copies, until `cleanup` is closed.

        A bounded cache can only be restored by emptying it. Emptying a copy keeps the original entries.
        """
        copies = {id(cell.owner): cell.copy() for cell in self._warm_caches if cell.can_copy}
        for cell in self._with_results:
            content = with_copies(cell.initial, copies)
            if cell.changes_since(content):
                cell.write(content)
                cleanup.callback(cell.undo, cell.initial, content)
        self._take_snapshot()

    def growing_caches(self) -> set[str]:
        """Return the bounded caches to which runs have added entries that could not be removed."""
        caches = [cell for cell in self._cells.values() if isinstance(cell, BoundedCache)]
        return {name for cell in (*caches, *self._warm_caches) for name in cell.unrestored()}

    def keep_counted_caches(self) -> bool:
        """Stop clearing bounded caches if another test or a fixture uses ``cache_info``.

        Return whether that is the case and the runs have used such a cache.
        """
        if not self._used_caches or "cache_info" not in self._records.named_after_test(self._modules()):
            return False
        self._cells = {key: cell for key, cell in self._cells.items() if cell not in self._used_caches}
        self._with_results = [cell for cell in self._with_results if not isinstance(cell, BoundedCache)]
        _filled_caches.extend(self._used_caches)
        return True

    def _hide_leftovers(self) -> list[tuple[Cell, Content, Content]]:
        """Undo the totals of earlier tests. Return each cell with its contents before and after that."""
        shown = [(cell, cell.read()) for cell, _ in _leftovers]
        for cell, content in reversed(_leftovers):
            cell.undo(cell.initial, content)
        names = self._records.named_by_fixtures()
        for cell, content in shown:
            if cell.has_keys:  # a fixture may have assigned the very constant that was left
                assigned = {
                    key: value
                    for key, value in pairs(content)
                    if key in names and isinstance(value, int | str | Enum | None)
                }
                cell.write(content_of(dict(pairs(cell.read())) | assigned))
        return [(cell, content, cell.read()) for cell, content in shown]

    def has_stale_results(self) -> bool:
        """Return whether the test's results hold data from earlier runs whose other changes were undone."""
        return bool(self._totals and changed_cells(self._with_results))

    @contextmanager
    def keeping_results(self, *, are_hidden: bool) -> Iterator[None]:
        """Return a context that undoes, on exit, all changes to the modules, including the test's results.

        If `are_hidden` is true, the results of earlier runs are also removed for the duration of the context.
        """
        contents = {cell: cell.read() for cell in self._with_results}
        if are_hidden:
            reset_cells(contents)
        try:
            yield
        finally:
            write_changed(contents)

    @contextmanager
    def continuing(self) -> Iterator[None]:
        """Return a context for a run that continues from the final state of the previous run of this kind.

        Such a sequence of runs behaves as if nothing were restored. It does not affect the ordinary runs.
        """
        with self.keeping_results(are_hidden=True):
            write_changed(self._continued)
            self._on_run_end = self._keep_for_next_run
            yield

    def hide_results(self) -> None:
        """Begin all further runs without the results of earlier ones."""
        self._hides_results = True

    def adopt_continued(self) -> None:
        """Replace the results and totals with the final state of the runs that used `continuing`."""
        write_changed(self._continued)
        self._totals.clear()
        self.count_next_run()
        self.restore()

    def unrestored(self) -> set[str]:
        """Return the variables whose state cannot be restored."""
        return {name for cell in self._cells.values() for name in cell.unrestored()}

    def is_inspected(self) -> bool:
        """Return whether another test or a fixture may read a variable that the runs have changed.

        Only names are compared. The answer is False if no change had to be undone.
        """
        if not self._totals:
            return False
        paths = {path for cell in self._with_results for path in cell.changes_since(cell.initial)}
        paths |= self._undone
        names = {name for path in paths for name in path.removeprefix(split_path(path)[0]).split(".") if name}
        return not names.isdisjoint(
            self._records.named_after_test([*self._modules(), *self.installed.modules])
        )

    def watches(self, cell: Cell) -> bool:
        """Return whether the object of a cell is restored after each run."""
        return (type(cell), id(cell.owner)) in self._cells

    def keep_setup(self, count_products: Callable[[], int], *, is_random: bool) -> None:
        """Update `setup` after a call of ``before_run``.

        The changes of the first call are kept, except those that a later call overwrites. Random values and
        objects such as databases would hide bugs if they were kept. A setup with those is only added to
        `earlier_setups`, as a last resort.

        Args:
            count_products: Returns the number of files and of attributes of the test, which last for only one
                run. If a later call of ``before_run`` leaves fewer than the first, nothing is kept.
            is_random: Whether this call has drawn a random number.
        """
        values, objects, products = self.setup
        if products is None:
            changed = changed_cells(self._cells.values())
            found = self._find_cells(self._modules()) if changed else []
            objects = [cell for cell in found if not self.watches(cell)]
            setup = Setup(dict(chain.from_iterable(map(changed_entries, changed))), objects, count_products())
            modules = [module.__name__ for module in self._modules()]
            if values or not setup.values or (not is_random and can_restore(setup.values, modules)):
                self.setup = setup
            else:
                self.earlier_setups = [*self._other_setups, setup]
        elif values:
            values = unchanged(values) if count_products() >= products else {}
            self.setup = Setup(values, objects if values else [], products)

    def count_next_run(self) -> None:
        """Have the changes of the next run added to the totals. Do not call this for a repeated plan."""
        self._on_run_end = self._add_to_totals

    @contextmanager
    def leaving_totals(self) -> Iterator[None]:
        """Return a context for a whole test. On exit, it adds the totals to those of earlier tests."""
        with ExitStack() as cleanup:
            if self._warm_caches:
                self._replace_warm_caches(cleanup)
            cleanup.callback(self._write_totals)
            for cell, before, after in reversed(self._hidden):
                cleanup.callback(cell.undo, before, after)
            yield

    def _write_totals(self) -> None:
        """Give each restored variable the total of all runs.

        An object of a library, such as a lock, gets its state from the last run instead, because a sum may
        not be a valid state. So does a collection that ``before_run`` names.
        """
        plain = PLAIN_MODULES | {module.__name__ for module in self._modules()}
        opaque = {cell.path for cell in self._cells.values() if type(cell.owner).__module__ not in plain}
        opaque |= self._packages
        for cell, total in self._totals.items():
            before = cell.read()
            is_reset = cell.path.rpartition(".")[2] in self._records.named_by_before_run
            if is_within(cell.path, opaque) or (type(cell) is Cell and is_reset):
                cell.write(self._last_run.get(cell, cell.initial))
            else:
                overall = Total(cell, before, self._overwritten)
                overall.add(total.content())
                cell.write(overall.content())
            cell.initial = before
        write_entries(self.setup.values | self.guards, self._totals)
        _leftovers.extend((cell, cell.read()) for cell in self._totals)
        _setups.append((self._inputs, self.setup))

    @cached_property
    def _overwritten(self) -> set[str]:
        code = (item for module in self._modules() for item in statements(source_of(module)))
        return overwritten_names(code) | self._records.named_by_before_run

    def restore(self) -> None:
        """Return to the state before the first run."""
        changed = changed_cells(self._cells.values())
        if self._is_running:
            self._is_running = False
            self.changes = dict(chain.from_iterable(map(changed_entries, changed)))
        if self._on_run_end is not None:
            self._on_run_end(changed)
            self._on_run_end = None
        for cell in changed:
            cell.write(cell.initial)

    def _keep_for_next_run(self, changed: list[Cell]) -> None:
        self._continued = {cell: cell.read() for cell in (*changed, *self._with_results)}

    def _add_to_totals(self, changed: list[Cell]) -> None:
        self._used_caches.update(cell for cell in changed if isinstance(cell, BoundedCache))
        self._last_run = {cell: cell.read() for cell in changed if cell not in self._used_caches}
        for cell, content in self._last_run.items():
            self._undone.update(cell.changes_since(cell.initial))
            if cell not in self._totals:
                self._totals[cell] = Total(cell, cell.initial, self._overwritten)
            self._totals[cell].add(content)

    @contextmanager
    def restoring(self) -> Iterator[None]:
        """Return a context for one run, which applies the setup and guards, and restores on exit."""
        try:
            with (
                imports.observing(self._keeping_import),
                self.keeping_results(are_hidden=True) if self._hides_results else nullcontext(),
            ):
                reset_cells(self.setup.objects)
                write_entries(self.setup.values | self.guards, self._cells.values())
                self._is_running = True
                yield
        finally:
            self.restore()

    @contextmanager
    def _keeping_import(self) -> Iterator[None]:
        """Return a context for an import during a run, whose changes become part of the initial state.

        A module is imported only once, so its effects, such as registering a plugin, must last.
        """
        cells = (*self._cells.values(), *self._with_results, *self.installed.cells)
        contents = {cell: cell.read() if cell.changes_since(cell.initial) else cell.initial for cell in cells}
        yield
        for cell, content in contents.items():
            if cell.changes_since(content):
                cell.keep_changes_since(content)
        self._add_cells(self._find_cells(self.shared_modules()))
        self.installed.add_imported()
        self._add_libraries()

    def _add_libraries(self) -> None:
        self._add_cells([cell for cell in self.installed.cells if package_of(cell.path) in self._packages])

    def _modules(self) -> list[ModuleType]:
        modules = program_modules(self._test, imports.late, is_direct=True)
        return [module for module in modules if not is_library(module)]

    def shared_modules(self) -> list[ModuleType]:
        """Return the user's modules except the private ones, whose names lead to one host's copy in a run."""
        return [module for module in self._modules() if package_of(module.__name__) not in imports.private]

    def _find_cells(self, modules: list[ModuleType]) -> list[Cell]:
        return CellFinder(modules, self._records.is_listed, self._records.result_filter(modules)).cells()

    def _add_cells(self, cells: list[Cell]) -> None:
        for cell in cells:
            self._cells.setdefault((type(cell), id(cell.owner)), cell)


def are_equal(first: Content, second: Content) -> bool:
    """Return whether two contents have the same objects, or equal numbers and strings."""
    return len(first) == len(second) and all(
        old == new if isinstance(old, _SCALARS) and type(old) is type(new) else not differ(old, new)
        for old, new in zip(first, second, strict=True)
    )


_states = WeakKeyDictionary[Definition, ModuleState]()


def module_state(definition: Definition) -> ModuleState:
    """Return the `ModuleState` of a test. The first call creates it, and so takes the snapshot."""
    if definition not in _states:
        _states[definition] = ModuleState(definition)
    return _states[definition]
