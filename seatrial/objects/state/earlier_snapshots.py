"""The snapshots of release 0.1, by which its traces identify messages. They are never thawed."""

from collections.abc import Iterable
from enum import Enum
from pickle import PicklingError
from types import BuiltinFunctionType, FunctionType
from typing import Any

from seatrial.core.encoding import format_value
from seatrial.core.process import ProcessId
from seatrial.objects.runtime.sets import StandIn
from seatrial.objects.state import values
from seatrial.objects.state.layout import unpack_recipe
from seatrial.stored.names import stored_module

UNSUPPORTED = (TypeError, AttributeError, PicklingError, RuntimeError)
"""What freezing raises for a value that had no snapshot."""


class LegacyFreezer:
    """Copies every object through the copy protocol, even a sentinel."""

    def __init__(self) -> None:
        self._seen: dict[int, tuple[int, object]] = {}

    def freeze(self, value: Any) -> Any:  # noqa: PLR0911  # one case per type
        """Return the snapshot of a value."""
        cls: Any = type(value)
        cls = cls.builtin() if isinstance(cls, StandIn) else cls
        if cls in _SCALARS:
            return _SCALARS[cls](value)
        if isinstance(value, values.Named):
            return values.Who(ProcessId(value.name_))
        if isinstance(value, Enum):
            return values.Member(cls.__qualname__, value) if isinstance(value, int | str) else value
        if isinstance(value, type | FunctionType | BuiltinFunctionType):
            return values.Constant(
                stored_module(value.__module__ or "builtins"), value.__qualname__, values.Reference(value)
            )
        if cls is tuple:
            return values.Tuple(self._each(value))
        if cls is frozenset:
            return values.FrozenSet(frozenset(self._each(value)))
        if id(value) in self._seen:
            return values.Again(self._seen[id(value)][0])
        if cls not in {list, set, dict}:
            return self._instance(value)
        self._seen[id(value)] = len(self._seen), value
        if cls is dict:
            return values.Dict(tuple(map(self._each, value.items())))
        return self._each(value) if cls is list else frozenset(self._each(value))

    def _each(self, items: Iterable[Any]) -> tuple[Any, ...]:
        return tuple(map(self.freeze, items))

    def _instance(self, value: Any) -> Any:
        cls: Any = type(value)
        recipe = value.__reduce_ex__(3)
        if isinstance(recipe, str):
            return values.Constant(cls.__module__, recipe, values.Reference(value))
        make, arguments, attributes, state, items, pairs = unpack_recipe(cls, recipe)
        can_change = cls.__hash__ in {None, object.__hash__} or (
            cls.__setattr__ is object.__setattr__ and (bool(attributes) or state is not None)
        )
        if can_change:
            self._seen[id(value)] = len(self._seen), value
        return values.Object(
            self.freeze(make),
            self._each(arguments),
            tuple(map(self._each, sorted(attributes.items()))),
            self.freeze(state),
            self._each(items or ()),
            tuple(map(self._each, pairs or ())),
            can_change,
        )


_SCALARS: dict[type, Any] = {
    **dict.fromkeys((int, str, type(None)), lambda value: value),
    bool: values.Truth,
    float: lambda value: values.Number(repr(value)),
    bytes: lambda value: values.Octets(value.decode("latin-1")),
}


def describe_contents(value: object) -> str | None:
    """Describe a sentinel as stored traces do. Return None if it cannot be copied."""
    try:
        return format_value(LegacyFreezer().freeze(value))
    except UNSUPPORTED:
        return None
