"""How the instances of a class store their contents, read and written without running the class's code."""

import sys
from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from types import FunctionType, MemberDescriptorType
from typing import Any

from seatrial.objects.inspection.instructions import results_of
from seatrial.objects.inspection.origin import STDLIB
from seatrial.objects.state.values import BUILT_IN_ATTRIBUTES

LIBRARIES = frozenset({"attr", "attrs", "numpy", "pydantic", "pydantic_core", "sortedcontainers"})
"""Packages whose own classes, like those of the standard library, are known to pickle completely."""

SCALARS = frozenset({int, float, complex, str, bytes, tuple})
CONTAINERS = frozenset({list, dict, set, deque, OrderedDict, defaultdict})

_HOOKS = ("__reduce__", "__reduce_ex__", "__getstate__", "__setstate__", "__getnewargs__", "__new__")
HEAP_TYPE = 1 << 9
_IMMUTABLE_TYPE = 1 << 8


def is_library(module: object) -> bool:
    """Return whether a module name belongs to the standard library or to one of `LIBRARIES`."""
    package = str(module).partition(".")[0]
    if package in sys.stdlib_module_names:  # a model may shadow a name such as ``queue``
        file = getattr(sys.modules.get(package), "__file__", None) or ""
        return not file.endswith(".py") or file.startswith(STDLIB)
    return package in LIBRARIES


class Layout:
    """Describes where the instances of a class keep their data: slots, a dict or a built-in base."""

    def __init__(self, cls: Any) -> None:
        self.native: Any = next(filter(_is_native, cls.__mro__))
        """The nearest base class that is not written in Python."""
        written = [base for base in cls.__mro__ if not _is_native(base)]
        self.slots = {
            name: slot
            for base in reversed(written)
            for name, slot in vars(base).items()
            if isinstance(slot, MemberDescriptorType) and slot.__name__ == name
        }
        self.has_dict = bool(cls.__dictoffset__)
        self.hooks = {hook for hook in _HOOKS for base in written if hook in vars(base)}
        """The methods of the copy protocol that are written in Python."""
        # Generated classes, such as those of make_dataclass, claim a module that does not contain them.
        self.is_library = not written or (
            is_library(cls.__module__) and hasattr(sys.modules.get(cls.__module__), cls.__name__)
        )
        self.is_transparent = self.native in {object, frozenset, *SCALARS, *CONTAINERS} or (
            issubclass(cls, BaseException) and not issubclass(cls, BaseExceptionGroup)
        )
        """Whether an instance can be rebuilt from its attributes and items, without ``__reduce__``."""
        self.is_hashed_by_value = cls.__hash__ not in {None, object.__hash__}
        self.is_frozen = self.is_hashed_by_value and self.native not in CONTAINERS and _is_frozen(cls)

    def attributes(self, instance: object) -> dict[str, Any]:
        """Return the contents of an instance's ``__dict__`` and slots."""
        found = dict(object.__getattribute__(instance, "__dict__")) if self.has_dict else {}
        for name, slot in self.slots.items():
            with suppress(AttributeError):
                found[name] = slot.__get__(instance)
        if "_attrs_cached_hash" in found:
            found["_attrs_cached_hash"] = None
        found.pop("__orig_class__", None)  # typing's note that the class was called as Box[int]
        return found

    def set(self, instance: object, name: str, value: object) -> None:
        """Store an attribute, bypassing ``__setattr__``."""
        if name in self.slots:
            self.slots[name].__set__(instance, value)
        elif name in BUILT_IN_ATTRIBUTES:
            self.native.__setattr__(instance, name, value)
        else:
            object.__getattribute__(instance, "__dict__")[name] = value


layout_of: Callable[[type], Layout] = cache(Layout)


def _is_native(cls: type) -> bool:
    """Return whether a class is implemented in C."""
    if not cls.__flags__ & HEAP_TYPE or cls.__flags__ & _IMMUTABLE_TYPE:
        return True
    return getattr(vars(cls).get("__new__"), "__self__", None) is cls


def _is_frozen(cls: Any) -> bool:
    """Return whether a class forbids assigning attributes, as a frozen dataclass does."""
    if hasattr(cls, "__pydantic_fields_set__"):
        return bool(cls.model_config.get("frozen")) and not cls.__private_attributes__
    if getattr(getattr(cls, "__dataclass_params__", None), "frozen", False):
        return True
    setter = cls.__setattr__
    return isinstance(setter, FunctionType) and (
        setter.__name__ == "_frozen_setattrs"  # attrs
        or not results_of(setter.__code__)
    )


def unpack_recipe(cls: type, recipe: tuple[Any, ...]) -> tuple[Any, ...]:
    """Split a result of ``__reduce__`` into callable, arguments, attributes, state, items and pairs."""
    make, arguments, state, items, pairs = (*recipe, None, None, None)[:5]
    attributes: dict[str, Any] = {}
    if not hasattr(cls, "__setstate__"):  # the state is __dict__, or a pair of that and the slots
        if not isinstance(state, tuple):
            state = (state,)
        for part in state:
            attributes |= part or {}
        state = None
    return make, arguments, attributes, state, items, pairs


def allocate(cls: type, *arguments: Any) -> Any:
    """Create an instance of a class with the constructor of its built-in base, bypassing its own."""
    native = layout_of(cls).native
    if hasattr(cls, "_fields") and native is tuple:
        return tuple.__new__(cls, arguments)
    instance = native.__new__(cls, *arguments)
    if arguments and native not in SCALARS and native is not frozenset:
        native.__init__(instance, *arguments)
    return instance
