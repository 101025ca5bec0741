"""Enumerate the arguments of an action from the types of its parameters."""

from collections.abc import Iterator, Mapping
from enum import Enum
from functools import cached_property
from inspect import Parameter, unwrap
from itertools import product
from types import FunctionType, NoneType, SimpleNamespace, UnionType
from typing import Any, Literal, Self, Union, get_args, get_origin, get_type_hints

from attrs import frozen

from seatrial.core.errors import WrongUsage
from seatrial.objects.declarations.fields import classes_by_name
from seatrial.objects.declarations.marks import definitions_of, local_types_of, marks_of, parameters_of
from seatrial.objects.inspection.origin import location
from seatrial.objects.process import Process
from seatrial.objects.state.snapshot import Freezer
from seatrial.objects.system import System
from seatrial.support.annotations import signature


@frozen
class Argument:
    """The name and the snapshot of one argument of an action.

    An `implicit` one equals the parameter's default. It is not passed, and is not part of trace ids.
    """

    name: str
    value: Any
    implicit: bool


def choices_of(system: System, process: str, method: str) -> Iterator[tuple[Argument, ...]]:
    """Return every combination of arguments for an action method, according to its annotations.

    Raises WrongUsage if they cannot be enumerated.
    """
    cls = system.classes[process]
    if any(
        isinstance(layer, staticmethod | classmethod | property | cached_property)
        for _, layer in definitions_of(cls, method)
    ):
        raise _action_error(
            cls, method, "is not an instance method; remove @staticmethod, @classmethod or @property"
        )
    marked_class, _ = marks_of(cls, method)[0]
    declared = parameters_of(marked_class, method)
    ranges = []
    for name, parameter in parameters_of(cls, method).items():
        is_optional = parameter.default is not Parameter.empty and (
            parameter.kind is Parameter.KEYWORD_ONLY or name not in declared
        )
        try:
            values = _values(system, process, *_annotation(system, cls, method, name))
        except (NameError, AttributeError, SyntaxError, TypeError) as error:
            problem = (
                f"has a parameter {name} whose type cannot be resolved ({error}); define it at module level"
            )
            raise _action_error(cls, method, problem) from None
        system.arguments += values or ()
        if values is None and is_optional:
            continue
        if values is None:
            problem = (
                f"has a parameter {name} whose values cannot be enumerated; annotate it with bool, "
                "a Literal, an Enum, a process class or a union of these"
            )
            raise _action_error(cls, method, problem)
        arguments = (
            Argument(name, Freezer(message=True).freeze(value), is_optional and _is_default(value, parameter))
            for value in values
        )
        ranges.append(dict.fromkeys(arguments))
    return product(*ranges)


def _is_default(value: object, parameter: Parameter) -> bool:
    return type(value) is type(parameter.default) and bool(value == parameter.default)


def _annotation(system: System, cls: type, method: str, name: str) -> tuple[Any, Mapping[str, Any]]:
    """Return the annotation of a method's parameter, and the namespace in which to evaluate it.

    The first override or wrapper that annotates the parameter counts. Without one, the annotation is
    `object`.
    """
    classes = classes_by_name(system.classes.values())
    for owner, layer in definitions_of(cls, method):
        if isinstance(layer, FunctionType):
            parameter = signature(layer, follow_wrapped=False).parameters.get(name)
            if parameter is not None and parameter.annotation is not Parameter.empty:
                module = getattr(unwrap(layer), "__globals__", {})
                # A class that is defined later in the same function hides a global of that name.
                scope = owner.__qualname__.rpartition(".")[0]
                siblings = {
                    key: base for key, base in classes.items() if base.__qualname__ == f"{scope}.{key}"
                }
                namespace = {**classes, **module, **siblings, **local_types_of(owner, method)}
                return parameter.annotation, {**namespace, owner.__name__: owner}
    return object, {}


def _values(system: System, process: str, annotation: Any, namespace: Mapping[str, Any]) -> list[Any] | None:
    """Return all values of an annotation, such as False and True for ``bool``, or None if that is impossible.

    A process class gives its instances in the system, other than `process`.
    """
    hint = get_type_hints(SimpleNamespace(__annotations__={"hint": annotation}), {}, namespace)["hint"]
    itself = system.participants[process]
    if get_origin(hint) is Literal:
        return list(get_args(hint))
    members = [getattr(hint, alias) for alias in ("__value__", "__supertype__") if hasattr(hint, alias)]
    if members or get_origin(hint) in {Union, UnionType}:
        ranges = [_values(system, process, member, namespace) for member in members or get_args(hint)]
        return None if None in ranges else [value for values in ranges for value in values or ()]
    hint = get_origin(hint) or hint
    if isinstance(hint, type) and issubclass(hint, Enum):
        return list(hint)
    if isinstance(hint, type) and issubclass(hint, Process):
        return [
            other for other in system.participants.values() if isinstance(other, hint) and other is not itself
        ]
    simple: dict[Any, list[Any]] = {bool: [False, True], NoneType: [None], Self: [itself]}
    return simple.get(hint)


def _action_error(cls: type, method: str, problem: str) -> WrongUsage:
    definitions = [
        (owner, layer) for owner, layer in definitions_of(cls, method) if isinstance(layer, FunctionType)
    ]
    code = [layer for owner, layer in definitions if owner is definitions[0][0]][-1].__code__
    return WrongUsage(f"the action {cls.__name__}.{method} {problem} ({location(code)})")
