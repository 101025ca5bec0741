"""Undo the changes of a run to the user's modules, so that every run begins with the same state."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from enum import Enum
from functools import cached_property
from itertools import chain
from types import ModuleType
from weakref import WeakKeyDictionary

from seatrial.aio.cells import BoundedCache, Cell, CellFinder, Content, is_library, pairs, program_modules
from seatrial.aio.definition import Definition
from seatrial.aio.isolation.imports import imports
from seatrial.aio.records import Records, is_within, source_of, split_path, statements
from seatrial.aio.totals import Total, overwritten_names

_PLAIN_MODULES = frozenset({"abc", "argparse", "builtins", "collections", "types"})

_leftovers: list[tuple[Cell, Content]] = []
"""The contents that earlier tests have left for inspection. The runs of later tests do not see them."""


class ModuleState:
    """The state of the user's modules before the first run of a test, apart from the test's results."""

    def __init__(self, definition: Definition) -> None:
        self._test = type(definition.test)
        self._records = Records(definition)
        self._cells: dict[tuple[type, int], Cell] = {}
        self._totals: dict[Cell, Total] = {}
        self._undone: set[str] = set()
        self._last_run: dict[Cell, Content] = {}
        self._continued: dict[Cell, Content] = {}
        self._on_run_end: Callable[[list[Cell]], None] | None = None
        self._hides_results = False
        self._libraries: set[ModuleType] = set()
        self._hidden = self._hide_leftovers() if _leftovers else []
        modules = self._modules()
        self._with_results = CellFinder(modules, self._records.is_listed).cells()
        self._add_cells(modules)
        self._add_libraries()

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
                wanted = dict(pairs(cell.read())) | assigned
                cell.write([*chain.from_iterable(wanted.items())])
        return [(cell, content, cell.read()) for cell, content in shown]

    def has_stale_results(self) -> bool:
        """Return whether the test has records of earlier runs, whose other effects were undone."""
        return bool(self._totals) and any(cell.changes_since(cell.initial) for cell in self._with_results)

    @contextmanager
    def keeping_results(self, *, are_hidden: bool) -> Iterator[None]:
        """Undo what a run adds to the test's results. It may also begin without those of earlier runs."""
        contents = {cell: cell.read() for cell in self._with_results}
        if are_hidden:
            _write_changed({cell: cell.initial for cell in contents})
        try:
            yield
        finally:
            _write_changed(contents)

    @contextmanager
    def continuing(self) -> Iterator[None]:
        """Begin a run with the variables and results that the last such run has left."""
        with self.keeping_results(are_hidden=True):
            _write_changed(self._continued)
            self._on_run_end = self._keep_for_next_run
            yield

    def hide_results(self) -> None:
        """Begin all further runs without the results of earlier ones."""
        self._hides_results = True

    def adopt_continued(self) -> None:
        """Replace the results and totals with those of the runs that have continued each other."""
        _write_changed(self._continued)
        self._totals.clear()
        self.count_next_run()
        self.restore()

    def unrestored(self) -> set[str]:
        """Return the variables whose state cannot be restored."""
        return {name for cell in self._cells.values() for name in cell.unrestored()}

    def is_inspected(self) -> bool:
        """Return whether runs were undone, and another test or a fixture names what they have changed."""
        if not self._totals:
            return False
        paths = {path for cell in self._with_results for path in cell.changes_since(cell.initial)}
        paths |= self._undone
        names = {name for path in paths for name in path.removeprefix(split_path(path)[0]).split(".") if name}
        return not names.isdisjoint(self._records.named_after_test([*self._modules(), *self._libraries]))

    def count_next_run(self) -> None:
        """Add the changes of the next run to the totals. Repetitions of a plan do not count."""
        self._on_run_end = self._add_to_totals

    @contextmanager
    def leaving_totals(self) -> Iterator[None]:
        """At the end of a test, write the changes of its runs on top of those of earlier tests."""
        try:
            yield
        finally:
            for cell, before, after in self._hidden:
                cell.undo(before, after)
            self._write_totals()

    def _write_totals(self) -> None:
        """An object of a library, such as a lock, gets its state of the last run: a sum may be invalid."""
        plain = _PLAIN_MODULES | {module.__name__ for module in self._modules()}
        opaque = {cell.path for cell in self._cells.values() if type(cell.owner).__module__ not in plain}
        opaque |= {module.__name__ for module in self._libraries}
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
            _leftovers.append((cell, cell.read()))

    @cached_property
    def _overwritten(self) -> set[str]:
        code = (item for module in self._modules() for item in statements(source_of(module)))
        return overwritten_names(code) | self._records.named_by_before_run

    def restore(self) -> None:
        """Return to the state before the first run."""
        changed = [cell for cell in self._cells.values() if cell.changes_since(cell.initial)]
        if self._on_run_end is not None:
            self._on_run_end(changed)
            self._on_run_end = None
        for cell in changed:
            cell.write(cell.initial)

    def _keep_for_next_run(self, changed: list[Cell]) -> None:
        self._continued = {cell: cell.read() for cell in (*changed, *self._with_results)}

    def _add_to_totals(self, changed: list[Cell]) -> None:
        self._last_run = {cell: cell.read() for cell in changed if not isinstance(cell, BoundedCache)}
        for cell, content in self._last_run.items():
            self._undone.update(cell.changes_since(cell.initial))
            if cell not in self._totals:
                self._totals[cell] = Total(cell, cell.initial, self._overwritten)
            self._totals[cell].add(content)

    @contextmanager
    def restoring(self) -> Iterator[None]:
        """Return to that state after a run."""
        imports.observers.append(self._keeping_import)
        try:
            with self.keeping_results(are_hidden=True) if self._hides_results else nullcontext():
                yield
        finally:
            imports.observers.pop()
            self.restore()

    @contextmanager
    def _keeping_import(self) -> Iterator[None]:
        """A module is imported only once, so its effects, such as registering a plugin, must last."""
        contents = {cell: cell.read() for cell in (*self._cells.values(), *self._with_results)}
        yield
        for cell, content in contents.items():
            cell.keep_changes_since(content)
        # During a run, a private name leads to the copy of one host.
        self._add_cells(
            [item for item in self._modules() if item.__name__.partition(".")[0] not in imports.private]
        )
        self._add_libraries()

    def _add_libraries(self) -> None:
        modules = [
            module
            for module in filter(is_library, program_modules(self._test, imports.late))
            if module not in self._libraries and module.__name__.partition(".")[0] not in imports.private
        ]
        self._libraries.update(modules)
        self._add_found(CellFinder(modules, self._records.is_listed))

    def _modules(self) -> list[ModuleType]:
        return [module for module in program_modules(self._test, imports.late) if not is_library(module)]

    def _add_cells(self, modules: list[ModuleType]) -> None:
        self._add_found(CellFinder(modules, self._records.is_listed, self._records.result_filter(modules)))

    def _add_found(self, finder: CellFinder) -> None:
        for cell in finder.cells():
            self._cells.setdefault((type(cell), id(cell.owner)), cell)


def _write_changed(contents: dict[Cell, Content]) -> None:
    for cell, content in contents.items():
        if cell.changes_since(content):
            cell.write(content)


_states = WeakKeyDictionary[Definition, ModuleState]()


def module_state(definition: Definition) -> ModuleState:
    """Return the state that the modules had at the first call for this test."""
    if definition not in _states:
        _states[definition] = ModuleState(definition)
    return _states[definition]
