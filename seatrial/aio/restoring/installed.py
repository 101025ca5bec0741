"""Track the global state of installed packages.

Searching a framework for cells takes longer than several runs, so each package is searched once. After that,
only the objects that have changed are searched again.
"""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from types import ModuleType
from warnings import catch_warnings

from seatrial.aio.isolation.imports import imports
from seatrial.aio.restoring.cells import (
    Cell,
    CellFinder,
    changed_cells,
    is_library,
    package_of,
    program_modules,
    reset_cells,
    write_changed,
)
from seatrial.aio.restoring.records import is_in_library


class InstalledPackages:
    """The state of the installed packages that a test or the user's other modules import.

    Attributes:
        modules: The modules of these packages that have been searched.
        cells: Their cells, whose initial contents are from before the first run that used them.
    """

    def __init__(self, test: type, is_listed: Callable[[str], bool]) -> None:
        self._test = test
        self._is_listed = is_listed
        self._program: list[ModuleType] = []
        self.modules: set[ModuleType] = set()
        self.cells: list[Cell] = []
        self._changed: list[Cell] | None = None
        self._known: dict[int, object] = {}
        self.add_imported()

    def add_imported(self) -> None:
        """Search the modules that are new since the last call."""
        used = program_modules(self._test, imports.late)
        shared = [module for module in used if package_of(module.__name__) not in imports.private]
        # With libraries first, an object that the user imports from one has the library's path.
        self._program = sorted(dict.fromkeys(self._program + shared), key=is_library, reverse=True)
        if new := set(filter(is_library, self._program)) - self.modules:
            self.modules |= new
            finder = CellFinder(self._program, self._is_listed)
            found = [cell for cell in finder.cells(self._known) if is_in_library(cell.path)]
            self.cells += found
            self._known |= {id(cell.owner): cell.owner for cell in found} | finder.exempt_objects(new)

    def changed(self) -> list[Cell]:
        """Return the cells that differ from their state before the first run."""
        self._changed = changed_cells(self.cells)
        return self._changed

    def all_cells(self, is_exempt: Callable[[str], bool], suspected: Collection[str] = ()) -> list[Cell]:
        """Return the cells of both the user's modules and the installed packages.

        The user's modules are searched again. In packages, the existing cells are reused, except those whose
        paths are in `suspected` and those that the last call of `changed` returned.
        """
        owners = {id(cell.owner) for cell in (self.changed() if self._changed is None else self._changed)}
        owners |= {id(cell.owner) for cell in self.cells if cell.path in suspected}
        if not owners:
            return CellFinder(self._program, is_exempt).cells(self._known) + self.cells
        known = [cell for cell in self.cells if id(cell.owner) not in owners]
        roots = [cell for cell in self.cells if id(cell.owner) in owners and not is_exempt(cell.path)]
        return CellFinder(self._program, is_exempt).cells(self._known.keys() - owners, roots) + known

    @contextmanager
    def experiment(self, reset: Collection[Cell] = ()) -> Iterator[None]:
        """Return a context for extra runs, which undoes their changes to installed packages on exit.

        On entry, the cells in `reset` get their initial contents. Warnings are ignored within the context,
        because a package may warn when its state is reset.
        """
        cells = self.all_cells(self._is_listed) if self.changed() else self.cells
        known = set(self.cells)
        contents = {cell: cell.initial for cell in cells if cell in known or is_in_library(cell.path)}
        try:
            with catch_warnings(action="ignore"):
                reset_cells(reset)
                yield
        finally:
            write_changed(contents)
