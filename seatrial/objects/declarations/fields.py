"""Collect the fields that a process class declares, in its body, its bases and its mixins."""

import dataclasses
import sys
from collections import ChainMap
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import KW_ONLY, MISSING, InitVar
from functools import cache, cached_property, partial
from inspect import getfile, getsourcelines
from pathlib import Path
from types import BuiltinFunctionType, CodeType, FrameType, MemberDescriptorType
from typing import Any, ClassVar, NamedTuple, get_args, get_origin
from weakref import WeakKeyDictionary

import attrs

from seatrial.objects.declarations.field_types import Scope, Undefined, alternatives, has_qualifier, resolve
from seatrial.objects.declarations.marks import definitions_in_scope, marks_in_effect
from seatrial.objects.declarations.usage import usage_of
from seatrial.objects.inspection.origin import is_internal, location
from seatrial.objects.state.scope import per_check
from seatrial.objects.state.values import Named
from seatrial.support.annotations import class_annotations

BOOKKEEPING = frozenset({"_abc_impl", "_is_protocol", "_is_runtime_protocol"})
"""Class attributes that the standard library adds."""


class Unknown:
    """The class attribute that marks a field without a default. Reading it on an instance is an error."""

    def __get__(self, instance: object, owner: type | None = None) -> "Unknown":
        if instance is not None:
            raise AttributeError("the attribute has no value yet")
        return self


UNKNOWN = Unknown()


class DeclaredField(NamedTuple):
    """A declared field: its annotation, the class that annotates it, and its ``dataclasses.field()``."""

    hint: Any
    owner: type
    options: "dataclasses.Field[Any] | None" = None


class _Definition(NamedTuple):
    scope: Scope
    location: str
    code: CodeType
    """The code of the module or function that defines the class."""
    neighbours: list[Any]
    """The process classes and the unused action decorators in that scope, including this class."""


_definitions = WeakKeyDictionary[type, _Definition]()


class _GeneratedFields(dict[str, Any]):
    """A ``__dataclass_fields__`` that does not come from the user's own ``@dataclass``."""


def declare(cls: Any, frame: FrameType) -> None:
    """Record where a new process class is defined, and make functions such as `dataclasses.fields` accept it.

    `frame` is that of the ``class`` statement, or of a hook that the statement has called.
    """
    while frame.f_back and (
        frame.f_code.co_name in {"__init_subclass__", "__new__"}
        or frame.f_globals.get("__name__") in {"dataclasses", "attr._make", "attr._next_gen", "types"}
    ):
        frame = frame.f_back
    local_names = {} if frame.f_locals is frame.f_globals else dict(frame.f_locals)
    where = f" ({location(frame.f_code, frame.f_lineno)})"
    neighbours = definitions_in_scope(frame.f_code.co_filename, cls.__qualname__)
    used = marks_in_effect(cls)  # they stay used even if a test replaces their methods
    neighbours[:] = [*(other for other in neighbours if other not in used), cls]
    _definitions[cls] = _Definition(ChainMap(local_names, frame.f_globals), where, frame.f_code, neighbours)
    fields = _collect(cls)
    for name in class_annotations(cls):
        if name in fields and not hasattr(cls, name):
            setattr(cls, name, UNKNOWN)  # optional for the user's own @dataclass too
    if "__dataclass_fields__" not in vars(cls):
        model = _as_dataclass(cls, fields, init=False)
        cls.__dataclass_fields__ = _GeneratedFields(model.__dataclass_fields__)
        cls.__dataclass_params__ = model.__dataclass_params__
        cls.__match_args__ = vars(cls).get("__match_args__", model.__match_args__)  # type: ignore[misc]


def scope_of(cls: type) -> Scope:
    """Return the names that the annotations of a class can refer to."""
    if cls in _definitions:
        return _definitions[cls].scope
    return getattr(sys.modules.get(cls.__module__), "__dict__", {})


def class_location(cls: type) -> str:
    """Return `` (file, line N)`` for the definition of a class, or "" if that is unknown."""
    if cls in _definitions:
        return _definitions[cls].location
    try:
        return f" ({Path(getfile(cls)).name}, line {getsourcelines(cls)[1]})"
    except (OSError, TypeError):
        return ""


def definition_of(cls: type) -> _Definition:
    """Return the record of where a process class is defined: its namespace, line and enclosing code."""
    return _definitions[cls]


def user_bases(cls: type) -> list[type]:
    """Return a class with its bases and mixins, except seatrial's own, the most derived last."""
    return [base for base in reversed(cls.__mro__[:-1]) if not is_internal(base.__module__)]


def classes_by_name(classes: Iterable[type]) -> dict[str, type]:
    """Return some classes and their bases by name.

    If names clash, the user's class wins over seatrial's, and a later class over an earlier one.
    """
    bases = [base for cls in classes for base in cls.__mro__]
    return {base.__name__: base for base in sorted(bases, key=lambda base: not is_internal(base.__module__))}


def class_attribute(cls: type, name: str) -> Any:
    """Return a class attribute without invoking descriptors, or the sentinel `UNKNOWN` if it is missing."""
    for base in cls.__mro__:
        if name in vars(base):
            return vars(base)[name]
    return UNKNOWN


def _options_of(base: type, name: str) -> "dataclasses.Field[Any] | None":
    """Return the `dataclasses.field` options that one class gives to a field, also through attrs, or None."""
    value = vars(base).get(name)
    if isinstance(value, dataclasses.Field):
        return value
    options: Any = None
    declared = vars(base).get("__dataclass_fields__", {})
    if not isinstance(declared, _GeneratedFields):
        options = declared.get(name)
    for attribute in vars(base).get("__attrs_attrs__", ()):
        if attribute.name == name and attribute.default is not attrs.NOTHING:
            factory = getattr(attribute.default, "factory", None)
            keywords = {"default_factory": factory} if factory else {"default": attribute.default}
            options = dataclasses.field(**keywords)
    return options  # type: ignore[no-any-return]


def _is_descriptor(value: object) -> bool:
    return hasattr(type(value), "__get__") and not isinstance(value, Unknown | MemberDescriptorType | partial)


def _collect(cls: type) -> dict[str, DeclaredField]:
    """Return a class's declared fields by name, in constructor order, including `InitVar` and `KW_ONLY`."""
    fields: dict[str, DeclaredField] = {}
    constants = set(BOOKKEEPING)
    for base in user_bases(cls):
        hints = class_annotations(base)
        for name in dict.fromkeys((*hints, *vars(base))):
            value, options = vars(base).get(name), _options_of(base, name)
            if name.startswith("__"):
                continue
            if name in hints and has_qualifier(hints[name], scope_of(base), ClassVar):
                constants.add(name)
                fields.pop(name, None)
            elif _is_descriptor(value) and not (name in hints and callable(value)):
                fields.pop(name, None)
            elif name in hints:
                inherited = fields[name].options if name in fields and name not in vars(base) else None
                fields[name] = DeclaredField(hints[name], base, options or inherited)
            elif isinstance(value, Unknown | MemberDescriptorType):
                continue
            elif name in fields:
                fields[name] = fields[name]._replace(options=options)
            elif name not in constants and (not _is_code(value) or name in usage_of(cls).assigned):
                fields[name] = DeclaredField(Any, base, options)
    return fields


def _is_code(value: object) -> bool:
    """Return whether a class attribute is a nested class, a type alias or a built-in function."""
    return isinstance(value, type | BuiltinFunctionType) or bool(get_args(value))


def _pseudo_type(field: DeclaredField) -> Any:
    """Return the annotation if it is `KW_ONLY` or an `InitVar`, and otherwise None."""
    hint = resolve(field.hint, scope_of(field.owner))
    return hint if hint is KW_ONLY or hint is InitVar or isinstance(hint, InitVar) else None


@per_check
def fields_of(cls: type) -> Mapping[str, DeclaredField]:
    """Return the declared fields of a process class by name, in the order of its constructor."""
    return {name: field for name, field in _collect(cls).items() if _pseudo_type(field) is None}


def may_be_wired(field: DeclaredField) -> bool:
    """Return whether `System` may fill in a field, because it is annotated as a process or a list of them.

    An annotation with an undefined name counts too, since that class may be defined later.
    """
    scope = scope_of(field.owner)
    hint = resolve(field.hint, scope)
    options = alternatives(hint, scope)
    items = [item for option in options for arg in get_args(option) for item in alternatives(arg, scope)]
    if any(isinstance(item, Undefined) for item in (*options, *items)):
        return True
    if get_origin(hint) is list and get_args(hint):
        hint = resolve(get_args(hint)[0], scope)
    return isinstance(hint, type) and issubclass(hint, Named)


def is_left_to_system(cls: type, name: str, field: DeclaredField) -> bool:
    """Return whether a field has a process type and no default, so that `System` may have to fill it in."""
    return field.options is None and class_attribute(cls, name) is UNKNOWN and may_be_wired(field)


def _as_dataclass(cls: type, fields: Mapping[str, DeclaredField], *, init: bool) -> Any:
    """Return a new dataclass with the given fields of a process class, and with a constructor if `init`.

    That constructor assigns the sentinel `UNKNOWN` to an omitted field, which gets its real default later.
    """
    specifications = []
    for name, field in fields.items():
        pseudo_type, default = _pseudo_type(field), class_attribute(cls, name)
        keywords: dict[str, Any] = {"default": default if pseudo_type else UNKNOWN}
        if field.options is not None:
            keywords |= {"init": field.options.init, "kw_only": field.options.kw_only}
        elif is_left_to_system(cls, name, field):
            keywords["kw_only"] = True
        specifications.append((name, pseudo_type or Any, dataclasses.field(**keywords)))
    namespace = {"__doc__": cls.__name__}  # spares computing a signature
    if hasattr(cls, "__post_init__"):
        namespace["__post_init__"] = cls.__post_init__
    return dataclasses.make_dataclass(
        cls.__name__, specifications, namespace=namespace, init=init, eq=False, repr=False
    )


@cache
def constructor_of(cls: type) -> Any:
    """Return the ``__init__`` that a dataclass with the same fields would have."""
    return _as_dataclass(cls, _collect(cls), init=True).__init__


def optional_fields(cls: type) -> Iterator[str]:
    """Yield the attributes that are state but may be absent: slots and cached properties."""
    for base in user_bases(cls):
        for name, value in vars(base).items():
            if isinstance(value, cached_property | MemberDescriptorType | Slot):
                yield name


class Slot(Unknown):
    """Replaces the descriptor of a slot, so that all fields are stored in the instance dictionary."""


def defaults_of(cls: type) -> dict[str, Any]:
    """Return the current class-level values of the fields that have one."""
    defaults = {}
    for name, field in fields_of(cls).items():
        if field.options is None:
            declared = [vars(base).get(name, MISSING) for base in reversed(cls.__mro__)]
        else:
            declared = [field.options.default]
        for value in declared:
            if value is not MISSING and not isinstance(value, Unknown | MemberDescriptorType):
                defaults[name] = value
    return defaults
