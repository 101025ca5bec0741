"""Keep the released names of modules, classes and functions importable after they are moved or renamed.

In ``tables/*.json``, ``modules`` maps each old module to its successor. ``names`` maps old names to new ones
for each current module, with ``module:name`` for a name that has moved elsewhere.

Renamed attributes and keyword arguments are listed at their definitions, with `seatrial._compat.renamed`. The
top-level packages of the first release have their own table, in ``compat/seatrial_compat/aliases.py``.
"""

import json
import sys
from collections.abc import Sequence
from functools import partial
from importlib import import_module
from importlib.machinery import ModuleSpec
from pathlib import Path
from types import ModuleType
from typing import Any

MODULES: dict[str, str] = {}
NAMES: dict[str, dict[str, str]] = {}

for _path in sorted(Path(__file__).with_name("tables").glob("*.json")):
    _table = json.loads(_path.read_bytes())
    MODULES |= _table.get("modules", {})
    for _module, _names in _table.get("names", {}).items():
        NAMES.setdefault(_module, {}).update(_names)


def install() -> None:
    """Put the import hook before all others, which would load a module without its old names."""
    sys.meta_path[:] = [AliasFinder(), *(hook for hook in sys.meta_path if type(hook).__module__ != __name__)]


class AliasFinder:
    """An import hook for the modules in the table."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name in MODULES:
            return ModuleSpec(name, _MovedModuleLoader())  # type: ignore[arg-type]  # importlib.abc is slow to load
        if name not in NAMES:
            return None
        others = (finder for finder in sys.meta_path if type(finder).__module__ != __name__)
        spec = next(filter(None, (finder.find_spec(name, path, target) for finder in others)), None)
        if spec is not None:
            spec.loader = _OldNamesLoader(spec.loader)  # type: ignore[assignment]  # as above
        return spec


class _MovedModuleLoader:
    """Makes the old name of a module refer to the same object as the new one."""

    def create_module(self, _spec: ModuleSpec) -> None:
        """Let Python create an empty module, which `exec_module` replaces."""

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(MODULES[module.__name__])


class _OldNamesLoader:
    """Wraps a loader, and gives its module a ``__getattr__`` that resolves the old names."""

    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        aliased = vars(module)["__getattr__"] = partial(_resolve, module.__name__)
        self._loader.exec_module(module)
        if (own := vars(module)["__getattr__"]) is not aliased:
            vars(module)["__getattr__"] = lambda name: (aliased if name in NAMES[module.__name__] else own)(
                name
            )


def _resolve(module: str, name: str) -> Any:
    if name == "__all__":  # so that ``import *`` provides the old names too
        return [*(key for key in vars(sys.modules[module]) if not key.startswith("_")), *NAMES[module]]
    if name not in NAMES[module]:
        raise AttributeError(f"module {module!r} has no attribute {name!r}")
    source, _, new_name = NAMES[module][name].rpartition(":")
    return getattr(import_module(source or module), new_name)
