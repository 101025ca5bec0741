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
from typing import Any, Never

from seatrial.core.errors import ModelError
from seatrial.objects.state.earlier_snapshots import describe_contents
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.values import Constant, Reference
from seatrial.stored.names import stored_module

_globals: dict[int, tuple[CodeType, dict[str, Any]]] = {}
"""Code objects with the globals to run them in, by id."""


def register(objects: Iterable[tuple[Any, str, str]], *, is_new_model: bool) -> None:
    """Register objects that snapshots must refer to by name and not copy, such as classes and sentinels.

    Each object is given with its module and preferred name. Unless `is_new_model`, an object that is already
    registered keeps its name.
    """
    enums = {"Truth", "Unset"}
    for value, module, name in objects:
        if is_new_model or id(value) not in SCOPE.get().constants:
            constant = _add(value, module, name)
            if not module and type(value) is not object:
                constant.reference.describe = describe_contents
        if isinstance(value, type) and issubclass(value, Enum):
            if value.__name__ in enums:
                SCOPE.get().ambiguous_enums.add(value)
            enums.add(value.__name__)


def _add(value: object, module: str, name: str) -> Constant:
    """Register an object under a name for snapshots, and return its `Constant`.

    A name that is taken gets a suffix such as ``#2``.
    """
    for number in count(1):
        unique = name if number == 1 else f"{name}#{number}"
        owner = SCOPE.get().names.setdefault((module, unique), value)
        if owner is value or (isinstance(value, CodeType) and owner == value):
            break
    constant = SCOPE.get().constants[id(value)] = Constant(module, unique, Reference(value))
    return constant


def name_of(definition: Any) -> tuple[str, str]:
    """Return the module and qualified name of a class or function, as snapshots record them."""
    return stored_module(definition.__module__ or "builtins"), definition.__qualname__


def is_importable(definition: Any) -> bool:
    """Return whether looking up a class's or function's module and qualified name gives the same object."""
    module, name = definition.__module__ or "builtins", definition.__qualname__
    try:
        return reduce(getattr, name.split("."), sys.modules.get(module)) is definition
    except AttributeError:
        return False


def constant_of(value: Any, name: tuple[str, str] | None = None) -> Constant:
    """Return the `Constant` that refers to an object, and register it if it is new.

    `name` is its module and name, which default to those of a class or function.
    """
    if known := SCOPE.get().constants.get(id(value)):
        return known
    if name is None and name_of(value) in SCOPE.get().names and not is_importable(value):
        if value.__module__ == "unittest.mock":
            raise ModelError("a Mock cannot be part of the state; write a small class that records its calls")
        raise ModelError(f"{value.__qualname__} is defined again by each step; define it outside the method")
    return _add(value, *(name or name_of(value)))


def register_code(code: CodeType, namespace: dict[str, Any]) -> None:
    """Record the globals in which a code object runs."""
    _globals.setdefault(id(code), (code, namespace))


def globals_of(code: CodeType) -> dict[str, Any]:
    """Return the globals that were given to `register_code`."""
    return _globals[id(code)][1]


def code_constant(code: CodeType) -> Constant:
    """Return the `Constant` by which snapshots refer to a code object, and register it if it is new."""
    if known := SCOPE.get().constants.get(id(code)):
        return known
    module = str(globals_of(code).get("__name__")) if id(code) in _globals else ""
    column = max(position[3] or 0 for position in code.co_positions())
    return _add(code, module, f"{code.co_qualname}:{code.co_firstlineno}:{column}")


class CopiedToken:
    """Stands in for an ``object()`` that a step created and a message copied.

    It would never equal the original, so a model that matches replies by it would silently ignore them all.
    """

    __slots__ = ()

    def __eq__(self, other: object) -> bool:
        if (
            self is not other
            and type(other) in {object, CopiedToken}
            and id(other) not in SCOPE.get().constants
        ):
            self._refuse()
        return self is other

    def _refuse(self) -> Never:
        raise ModelError(
            "it compares an object() that a step created and a message copied; use a number as the token"
        )

    __hash__ = _refuse
