"""Give each program its own copy of a package whose registry rejects a second private import.

``host.import_private`` executes a module once for every boot. If the module registers a metric with
``prometheus_client``, the second import raises, because all hosts share that package's registry. A real
deployment has no such problem.

When a private import raises, `Registries` repeats the run with private copies of the packages that may be
involved, and then drops the copies that are not needed. If no copies prevent the exception, the original
failure stands.
"""

import builtins
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from inspect import unwrap
from traceback import walk_tb
from types import BuiltinMethodType, FunctionType, MethodType, ModuleType
from typing import Any

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel import current
from seatrial.aio.restoring.cells import (
    Cell,
    CellFinder,
    is_library,
    package_of,
    program_modules,
    reset_cells,
)
from seatrial.aio.restoring.records import Records, variables_in
from seatrial.core.errors import WrongUsage

Ending = tuple[Result, str | None]
"""The result of a run, and the message that refuses the test, if there is one."""


class Registries:
    """Watches the private imports of one test, and finds the packages that must be private too.

    `is_restored` returns whether a cell is restored after each run anyway.

    Attributes:
        copied: The packages of which each program now gets its own copy.
    """

    def __init__(self, definition: Definition, records: Records, is_restored: Callable[[Cell], bool]) -> None:
        self._name = definition.name
        self._test = type(definition.test)
        self._records = records
        self._exempt = {"seatrial", *sys.stdlib_module_names, *map(package_of, definition.shared_globals)}
        self._is_restored = is_restored
        self._cells: dict[str, list[Cell]] = {}
        self._own: list[str] = []
        self._suspects: list[str] = []
        self.copied: list[str] = []

    def separate(self, run: Callable[[], Ending]) -> Ending:
        """Call `run`, and return its ending.

        If the run fails because a private import raises, look for a minimal set of packages whose copies
        prevent that. If there is one, use it from now on, and return the ending of a new run.
        """
        ending = self._try(run, [])
        failure = ending[0].failure
        if failure is None or not self._suspects:
            return ending

        def helps(packages: list[str]) -> bool:
            result, refusal = self._try(run, packages)
            is_sooner = result.failure is not None and result.failure.time < failure.time
            return not (self._suspects or refusal or is_sooner)

        added: list[str] = []
        is_solved = False
        while new := [package for package in self._suspects if package not in added]:
            added += new
            is_solved = helps(added)
        if self._suspects:
            return ending  # it also raises if nothing is shared, as in a real process
        for package in [*added]:
            if helps([other for other in added if other != package]):
                added.remove(package)
                is_solved = True
        if not is_solved or not added:  # a mere repetition must not excuse a failure
            return ending
        for package in added:
            self._adopt(package)
        return self._try(run, [])

    def _try(self, run: Callable[[], Ending], packages: list[str]) -> Ending:
        self._suspects = []
        with Patches() as patches:
            patches.set(imports, "registries", [*self.copied, *packages])
            patches.set(imports, "observe_private", self._observe)
            patches.callback(imports.private.difference_update, packages)
            return run()

    def _adopt(self, package: str) -> None:
        """Copy a package for each program from now on, and undo what the first host registered in it.

        Raises:
            WrongUsage: The test uses the original package. The hosts no longer write to it, so a check that
                reads it would pass vacuously.
        """
        reset_cells(cell for cell in self._cells[package] if not self._is_restored(cell))
        if use := next(self._uses_of_original(package), None):
            raise WrongUsage(
                f"{self._name}: a private import fails because the hosts share {package}, from which {use}. "
                f"In boot, first call host.import_private({package!r}), and let the test use that copy"
            )
        self.copied.append(package)

    def _uses_of_original(self, package: str) -> Iterator[str]:
        owners = {id(cell.owner) for cell in self._cells[package]}
        for module in reversed(program_modules(self._test, is_direct=True)):
            if is_library(module) or package_of(module.__name__) in {package, *imports.private}:
                continue
            user = "the test" if module.__name__ in self._records.modules else module.__name__
            for name, value in vars(module).items():
                is_function = type(value) is FunctionType and package_of(value.__module__) == package
                is_method = type(value) in {MethodType, BuiltinMethodType} and id(value.__self__) in owners
                if is_function or is_method or id(value) in owners:
                    yield f"{user} imports {name}"
                elif user != "the test" and package in map(package_of, _modules_in(value, module)):
                    yield f"{user}.{name} imports"
        for owner, name in sorted(self._records.used_by_checks):
            if package_of(owner) == package:
                yield f"a check imports {name or owner}"

    @contextmanager
    def _observe(self) -> Iterator[None]:
        """Return a context for a private import. If the import raises, record the packages to suspect.

        These are the user's packages that private imports have used, and then the imported packages that
        appear in the traceback.
        """
        earlier = self._suspects
        try:
            with Patches() as patches:
                patches.method(builtins, "__import__", self._import)
                yield
        except Exception as error:
            raising = {current.package_of(frame) for frame, _ in walk_tb(error.__traceback__)}
            self._suspects = [*self._own, *(name for name in self._cells if name in raising)]
            raise
        self._suspects = earlier  # the module has caught the exceptions of its own imports

    def _import(self, _loop: object, original: Callable[..., Any], *args: Any, **options: Any) -> Any:
        module = original(*args, **options)
        package = package_of(getattr(module, "__name__", "builtins"))
        if not any(imports.running) and package not in {*self._exempt, *imports.private, *self._cells}:
            modules = [module]  # searching all of a framework would be slow
            if not is_library(module):
                modules = [item for name, item in sys.modules.items() if item and package_of(name) == package]
                self._own.append(package)
            self._cells[package] = CellFinder(modules, lambda _path: False).cells()
        return module


def _modules_in(value: object, module: ModuleType) -> Iterator[str]:
    """Yield the modules that a function of a module uses, or that the methods of its class use."""
    members: Any = vars(value).values() if issubclass(type(value), type) else [value]
    for member in members:
        function = unwrap(member) if type(member) in {FunctionType, staticmethod, classmethod} else None
        if type(function) is FunctionType and function.__globals__ is vars(module):
            yield from (owner for owner, _ in variables_in(function.__code__, module.__name__))
