"""Move the override of a rule from one protocol class to another."""

from collections.abc import Iterator, Sequence
from inspect import unwrap
from types import CellType, CodeType, FunctionType
from typing import Any

import attrs

_SPECIAL_MEMBERS = frozenset({"__module__", "__doc__", "__attrs_post_init__"})


def transplant(own: Sequence[type], target: type) -> type:
    """Return a subclass of `target` with the members of some classes, given in method resolution order.

    Inheriting from both would also bring in the behaviour of their former bases. In the result, ``super()``
    refers to `target`. The attrs fields that the classes declare are added to those of `target`.

    Raises:
        TypeError: If a method needs one of the former bases.
    """
    missing = set(dir(own[0])).difference(dir(target), *map(vars, own))
    result = target
    for cls in reversed(own):
        cell = CellType()
        members: dict[str, Any] = {"__qualname__": cls.__qualname__, "__slots__": ()}
        fields = _own_fields(cls)
        for name, member in vars(cls).items():
            if name in _SPECIAL_MEMBERS or not (name.startswith("__") or name in fields):
                _check_movable(cls, name, member, missing)
                members[name] = member
        for name, member in members.items():
            if isinstance(member, FunctionType):
                members[name] = _with_class_cell(member, cell)
        result = type(cls.__name__, (result,), members)
        if fields:
            result = attrs.frozen(result, these=fields)
        cell.cell_contents = result
    return result


def _own_fields(cls: type) -> dict[str, Any]:
    """Return new declarations of the attrs fields that a class does not inherit."""
    if not attrs.has(cls) or "__attrs_attrs__" not in vars(cls):
        return {}
    return {
        field.name: attrs.field(
            default=field.default,
            validator=field.validator,
            converter=field.converter,
            init=field.init,
            eq=field.eq_key or field.eq,
            hash=field.hash,
            kw_only=True,
            alias=field.alias,
        )
        for field in attrs.fields(cls)
        if not field.inherited
    }


def _check_movable(cls: type, name: str, member: Any, missing: set[str]) -> None:
    function = unwrap(member) if callable(member) else member
    if not isinstance(function, FunctionType):
        return
    names = set(_names_in(function.__code__))
    if needed := sorted(names & missing):
        raise TypeError(f"{name} uses {needed[0]}, which belongs to a feature that is off")
    if "super" in names and (function is not member or cls.__name__ in names):
        raise TypeError(f"{name} is tied to its base class; call super() without arguments or decorators")


def _names_in(code: CodeType) -> Iterator[str]:
    yield from (*code.co_names, *code.co_freevars)
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names_in(constant)


def _with_class_cell(function: FunctionType, cell: CellType) -> FunctionType:
    """Copy a function with another ``__class__``, which is the variable that ``super()`` reads."""
    variables = zip(function.__code__.co_freevars, function.__closure__ or (), strict=True)
    closure = tuple(cell if name == "__class__" else old for name, old in variables)
    copy = FunctionType(function.__code__, function.__globals__, None, function.__defaults__, closure)
    copy.__kwdefaults__ = function.__kwdefaults__
    vars(copy).update(vars(function))
    return copy
