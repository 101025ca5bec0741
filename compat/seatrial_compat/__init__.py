"""Make ``checker``, ``model`` and ``properties`` importable, as they were in release f8a2c34.

``seatrial_compat.pth`` imports this module when Python starts, so it loads nothing of seatrial until an old
name is imported. Ordinary packages would not do: in a checkout, the links of the same names would shadow
them and load a second copy of every class.
"""

import sys
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from os.path import realpath, sep
from types import ModuleType

PACKAGES = ("checker", "model", "properties")


class AliasImporter:
    """Finder and loader of the modules in `seatrial._compat.first_release`, and of their packages."""

    def find_spec(self, name: str, _path: object = None, _target: object = None) -> ModuleSpec | None:
        package, dot, _ = name.partition(".")
        if package not in PACKAGES:
            return None
        if dot and getattr(sys.modules.get(package), "__loader__", None) is not self:
            return None
        if not dot and _is_users_own(package):
            return None
        if name == "checker.__main__":  # python -m needs real code to run
            return PathFinder.find_spec(name, import_module("seatrial").__path__)
        from seatrial._compat.first_release.aliases import MODULES  # noqa: PLC0415  # keeps start-up quick

        is_package = any(module.startswith(f"{name}.") for module in MODULES)
        if is_package or name in MODULES:
            return ModuleSpec(name, self, is_package=is_package)  # type: ignore[arg-type]  # importlib.abc is slow to load
        return None

    def create_module(self, _spec: ModuleSpec) -> None:
        """Let Python create an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        from seatrial._compat.first_release.aliases import contents  # noqa: PLC0415  # as above

        vars(module).update(contents(module.__name__))


def _is_users_own(package: str) -> bool:
    """Return whether the path has a module of this name that is not a link into seatrial."""
    spec = PathFinder.find_spec(package)
    if spec is None:
        return False
    if spec.origin is None:  # a directory without __init__.py
        from pathlib import Path  # noqa: PLC0415  # not at every start of Python

        return any(any(Path(path).rglob("*.py")) for path in spec.submodule_search_locations or ())
    return not realpath(spec.origin).endswith(f"{sep}seatrial{sep}{package}{sep}__init__.py")


sys.meta_path.insert(0, AliasImporter())
