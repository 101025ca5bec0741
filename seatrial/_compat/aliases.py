"""The import hook that applies the tables: it finds moved modules, and gives others their old names."""

import sys
from collections.abc import Sequence
from functools import partial
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from seatrial._compat.table import MEMBERS, MODULES, NAMES, PATCHES

_WITH_OLD_NAMES = {*NAMES, *(old.rpartition(".")[0] for old in MODULES)}
_EXTENDED = {*_WITH_OLD_NAMES, *MEMBERS, *PATCHES}


def install() -> None:
    """Put the import hook before all others, which would load a module without its old names."""
    sys.meta_path[:] = [AliasFinder(), *(hook for hook in sys.meta_path if type(hook).__module__ != __name__)]


class AliasFinder:
    """An import hook for the modules in the table."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name in MODULES:
            return _alias(name, MODULES[name])
        package, _, child = name.rpartition(".")
        real_package = str(getattr(sys.modules.get(package), "__name__", ""))
        if real_package != package and real_package.startswith("seatrial."):
            return _below_alias(name, f"{real_package}.{child}", path)
        if name not in _EXTENDED:
            return None
        others = (finder for finder in sys.meta_path if type(finder).__module__ != __name__)
        spec = next(filter(None, (finder.find_spec(name, path, target) for finder in others)), None)
        if spec is not None:
            spec.loader = _OldNamesLoader(spec.loader)  # type: ignore[assignment]  # as above
        return spec


def _below_alias(name: str, current: str, path: Sequence[str] | None) -> ModuleSpec | None:
    """Find a module by an old name of its package, or through a link at the top of a clone."""
    if name == "checker.__main__":  # python -m needs real code to run
        return PathFinder.find_spec(name, sys.modules["seatrial"].__path__)
    exists = current in MODULES or PathFinder.find_spec(name, path) is not None
    return _alias(name, current) if exists else None


def _alias(name: str, current: str) -> ModuleSpec:
    return ModuleSpec(name, _MovedModuleLoader(current))  # type: ignore[arg-type]  # importlib.abc is slow to load


class _MovedModuleLoader:
    """Makes the old name of a module refer to the same object as the new one."""

    def __init__(self, current: str) -> None:
        self._current = current

    def create_module(self, _spec: ModuleSpec) -> None:
        """Let Python create an empty module, which `exec_module` replaces."""

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(self._current)

    def get_code(self, _name: str) -> Any:
        """Return the code for ``python -m``."""
        spec: Any = find_spec(self._current)
        if spec.submodule_search_locations is not None:
            raise ImportError(f"{self._current} is a package and cannot be run; use python -m seatrial")
        return spec.loader.get_code(self._current)


class _OldNamesLoader:
    """Wraps a loader, and adds the old names to its module."""

    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        name = module.__name__
        aliased = partial(_resolve, name)
        if name in _WITH_OLD_NAMES:
            vars(module)["__getattr__"] = aliased
        self._loader.exec_module(module)
        if name in NAMES and (own := vars(module)["__getattr__"]) is not aliased:
            vars(module)["__getattr__"] = lambda key: (aliased if key in NAMES[name] else own)(key)
        if name in MEMBERS:
            import_module("seatrial._compat.renamed").rename_members(module, MEMBERS[name])  # slow to load
        if name in PATCHES:
            source, _, function = PATCHES[name].partition(":")
            getattr(import_module(source), function)(module)


def _resolve(module: str, name: str) -> Any:
    if name in NAMES.get(module, ()):
        source, _, new_name = NAMES[module][name].rpartition(":")
        return getattr(import_module(source or module), new_name)
    if f"{module}.{name}" in MODULES:  # it was an attribute of its package once anything had imported it
        return import_module(f"{module}.{name}")
    if name == "__all__" and module in NAMES:  # so that ``import *`` provides the old names too
        return [*(key for key in vars(sys.modules[module]) if not key.startswith("_")), *NAMES[module]]
    raise AttributeError(f"module {module!r} has no attribute {name!r}")
