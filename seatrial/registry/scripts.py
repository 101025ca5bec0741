"""Find the objects that a script or a Python prompt has imported, which its traces name as ``__main__:name``.

That name is part of a trace's id, so it stays. Another process takes the object from a module that the user
names with ``--import``.
"""

import sys
from collections.abc import Iterator
from pathlib import Path
from types import ModuleType
from typing import Any

__all__ = ["stand_in_for_script"]

MAIN = "__main__"

sources: list[ModuleType] = []
"""The modules of the command's ``--import`` options."""


def _other_names(value: object) -> Iterator[tuple[str, str]]:
    """Yield each module of the user that has an object, with its name there."""
    for name, module in [*sys.modules.items()]:
        members = vars(module) if isinstance(module, ModuleType) else {}
        if members.get("__name__") != MAIN and name.partition(".")[0] != "seatrial":
            yield from ((name, key) for key, item in [*members.items()] if item is value)


def outside_main(value: Any) -> Any:
    """Return ``module:name`` for an object that ``__main__`` has imported from one of the user's modules.

    A trace that records this name opens without the script. Any other value is returned unchanged.
    """
    if isinstance(value, str | None) or not any(item is value for item in vars(sys.modules[MAIN]).values()):
        return value
    return next(map(":".join, _other_names(value)), value)


def at_origin(reference: str) -> str:
    """Return a ``__main__:name`` reference in a form that another process can load.

    That is ``module:name`` if the script has imported the object from one of the user's modules, and
    otherwise ``script.py:name``. Any other reference, or an object defined at a prompt, stays as it is.
    """
    module, _, name = reference.partition(":")
    members = vars(sys.modules[MAIN])
    if module != MAIN or name not in members:
        return reference
    script = Path(members.get("__file__", ""))
    is_nearby = script.is_relative_to(Path.cwd())
    file = script.relative_to(Path.cwd()).as_posix() if is_nearby else script.name
    default = file if script.suffix == ".py" else MAIN
    origin = next((other for other, key in _other_names(members[name]) if key == name), default)
    return f"{origin}:{name}"


def import_into_main(name: str) -> None:
    """Copy `name` from the first ``--import`` module that has it into ``__main__``, unless it is there."""
    for module in sources:
        if name in vars(module):
            vars(sys.modules[MAIN]).setdefault(name, vars(module)[name])


def is_imported(reference: str, value: object) -> bool:
    """Return whether a reference is ``__main__:name``, and one of the `sources` has provided its value."""
    module, _, name = reference.partition(":")
    return module == MAIN and any(vars(source).get(name) is value for source in sources)


def stand_in_for_script(module: ModuleType, name: str) -> None:
    """Set ``__main__.name`` to ``module.name``, so that a generated test can replay a script's trace."""
    setattr(sys.modules[MAIN], name, getattr(module, name))
