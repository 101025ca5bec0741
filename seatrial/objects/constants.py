"""Objects that snapshots refer to instead of copying: classes, functions and sentinels.

A constant has a name that is unique within its model and the same in every run. Names are only written, to
traces and fingerprints: a snapshot holds the object itself.
"""

import sys
from collections.abc import Iterable
from enum import Enum
from functools import reduce
from itertools import count
from types import CodeType
from typing import Any

from seatrial.core.errors import Mistake
from seatrial.objects.values import Constant, Reference

CONSTANTS: dict[int, Constant] = {}
"""All constants, by the id of their object, which they keep alive."""

COPIED: dict[int, object] = {}
"""The other objects outside the state that a model mentions, by id. Snapshots hold copies of them."""

AMBIGUOUS_ENUMS: set[type] = set()
"""Enums that share their ``__name__`` with another enum of their model."""

_names: dict[tuple[str, str], object] = {}
"""The names that the most recent model uses."""


def register(objects: Iterable[tuple[Any, str, str]], *, is_new_model: bool) -> None:
    """Make constants of objects, each given with a module and a preferred name."""
    if is_new_model:
        _names.clear()
    enums = {"Truth", "Unset"}
    for value, module, name in objects:
        if is_new_model or id(value) not in CONSTANTS:
            _add(value, module, name)
        if isinstance(value, type) and issubclass(value, Enum):
            if value.__name__ in enums:
                AMBIGUOUS_ENUMS.add(value)
            enums.add(value.__name__)


def _add(value: object, module: str, name: str) -> Constant:
    for number in count(1):
        unique = name if number == 1 else f"{name}#{number}"
        owner = _names.setdefault((module, unique), value)
        if owner is value or (isinstance(value, CodeType) and owner == value):
            break
    constant = CONSTANTS[id(value)] = Constant(module, unique, Reference(value))
    return constant


def name_of(definition: Any) -> tuple[str, str]:
    """Return the module and qualified name of a class or function."""
    return definition.__module__ or "builtins", definition.__qualname__


def is_importable(definition: Any) -> bool:
    """Return whether a class or function is found under its own name."""
    module, name = name_of(definition)
    try:
        return reduce(getattr, name.split("."), sys.modules.get(module)) is definition
    except AttributeError:
        return False


def constant_of(value: Any, name: tuple[str, str] | None = None) -> Constant:
    """Return the constant for a class or function, or for any object with a module and name."""
    if id(value) in CONSTANTS:
        return CONSTANTS[id(value)]
    if name is None and name_of(value) in _names and not is_importable(value):
        raise Mistake(f"{value.__qualname__} is defined again by each step; define it outside the method")
    return _add(value, *(name or name_of(value)))


def code_constant(code: CodeType, namespace: dict[str, Any]) -> Constant:
    """Return the constant for a code object. Its reference also holds the globals to run it in."""
    if id(code) not in CONSTANTS:
        column = max(position[3] or 0 for position in code.co_positions())
        name = f"{code.co_qualname}:{code.co_firstlineno}:{column}"
        _add(code, str(namespace.get("__name__")), name).reference.namespace = namespace
    return CONSTANTS[id(code)]


def globals_of(code: CodeType) -> dict[str, Any]:
    """Return the globals that were given to `code_constant`."""
    return CONSTANTS[id(code)].reference.namespace
