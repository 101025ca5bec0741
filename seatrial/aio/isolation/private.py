"""Give each program its own copy of a package that keeps its state in global variables."""

import sys
from importlib import import_module
from types import ModuleType

from seatrial.aio.isolation.imports import imports
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import HostLoop

Modules = dict[str, ModuleType]


class _Package:
    """The copies of one package, by program.

    The running program's copy is installed in ``sys.modules``, where later imports and pickle look for it.
    """

    def __init__(self, name: str) -> None:
        self._name = name
        self.copies: dict[HostLoop | None, Modules] = {None: {}}
        self._owner: HostLoop | None = None
        self._installed: list[str] = []

    def switch(self, loop: HostLoop | None, *, has_imported: bool) -> None:
        if has_imported:
            similar = [name for name in [*sys.modules] if self._name in name]
            self._installed = [name for name in similar if f"{name}.".startswith(f"{self._name}.")]
        owner = loop if loop in self.copies else None
        if owner is not self._owner:
            self.copies[self._owner] = {name: sys.modules.pop(name) for name in self._installed}
            sys.modules.update(self.copies[owner])
            self._owner = owner
            self._installed = [*self.copies[owner]]


class PrivateImports:
    """The private packages of one run."""

    def __init__(self) -> None:
        self._packages: dict[str, _Package] = {}
        self._module_count = 0

    def load(self, loop: HostLoop, name: str) -> ModuleType:
        """Import a module from the program's own copy of its top-level package."""
        top = name if name.startswith("seatrial.examples.") else name.partition(".")[0]
        if top == "seatrial" or top in sys.stdlib_module_names:
            refuse(f"asks for a private copy of {top}", "name the package of the program under test")
        for package in (top, *imports.registries):
            imports.private.add(package)
            self._packages.setdefault(package, _Package(package)).copies.setdefault(loop, {})
        if self.switch not in loop.world.on_switch:
            loop.world.on_switch.append(self.switch)
        self._module_count = 0
        self.switch(loop)
        return import_module(name)

    def switch(self, loop: HostLoop | None) -> None:
        """Install a program's copies, or with None the original modules."""
        has_imported = len(sys.modules) != self._module_count
        for package in self._packages.values():
            package.switch(loop, has_imported=has_imported)
        self._module_count = len(sys.modules)

    def close(self) -> None:
        """Restore the original modules, and release the copies."""
        self._module_count = 0
        self.switch(None)
        self._packages.clear()
