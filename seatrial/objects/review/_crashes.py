"""Find `Durable` and ``restart`` where a crash does not look for them."""

from collections.abc import Hashable, Iterator
from inspect import isfunction
from typing import get_origin

from seatrial.objects.construction.crash import durable_fields
from seatrial.objects.declarations.field_types import mentions_durable
from seatrial.objects.declarations.fields import (
    class_attribute,
    class_location,
    defaults_of,
    defining_code,
    fields_of,
    scope_of,
)
from seatrial.objects.declarations.marks import definitions_of, mode_of, scope_name
from seatrial.objects.declarations.usage import functions_of, usage_of
from seatrial.objects.inspection.bytecode import defined_at
from seatrial.objects.inspection.instructions import nested_code
from seatrial.objects.inspection.origin import location
from seatrial.objects.process import Process, is_method
from seatrial.objects.review._ignored import Doubt, Ignored
from seatrial.objects.system import System
from seatrial.support.annotations import class_annotations


def ignored_by_crashes(system: System) -> Iterator[Ignored]:
    """Yield each `Durable` and ``restart`` that no crash can use. Without crashes, it is harmless."""
    classes = dict.fromkeys(system.classes.values())
    doubt = Doubt.ANY_VERDICT if system.faults["crashes"] else Doubt.NONE
    helpers = system.survey.helper_classes() if system.faults["crashes"] else []
    for cls in (*classes, *helpers):
        is_hook = issubclass(cls, Process) and is_method(class_attribute(cls, "restart"))
        is_called = is_hook or mode_of(cls, "restart") or system.survey.mentions("restart")
        for _, restart in definitions_of(cls, "restart"):
            if isfunction(restart) and not is_called:
                yield Ignored(
                    f"{cls.__name__}.restart is never called; make it a plain method of a Process, or call "
                    f"it from one{defined_at(restart)}",
                    doubt if cls in classes else Doubt.NONE,
                )
        if not issubclass(cls, Process) and durable_fields(cls):
            yield Ignored(
                f"Durable has no effect on {cls.__name__}.{min(durable_fields(cls))}, because only a Process "
                f"crashes; remove it, or move the fields to a Process{class_location(cls)}",
                doubt if _has_volatile_field(cls, system) else Doubt.NONE,
            )
    for cls in dict.fromkeys(map(system.classes.__getitem__, system.resets)):
        for name, place in _durable_outside_fields(cls):
            yield Ignored(
                f"Durable has no effect on {name}; annotate a field, as in `term: Durable[int] = 0`{place}",
                # An alias such as ``Term = Durable[int]`` may serve for both fields and parameters.
                Doubt.NONE if any(map(durable_fields, classes)) else doubt,
            )
        if not hasattr(cls, "restart"):
            yield from _misplaced_restart(cls)


def _has_volatile_field(cls: type, system: System) -> bool:
    """Return whether a class has a field that may change, and that its author expects a crash to reset."""
    names = {*fields_of(cls), *usage_of(cls).read_from_self, *usage_of(cls).assigned} - durable_fields(cls)
    return any(
        system.survey.may_assign(name) or not isinstance(defaults_of(cls).get(name), Hashable)
        for name in names
    )


def _durable_outside_fields(cls: type) -> Iterator[tuple[str, str]]:
    """Yield the name and line of each parameter, result, property or default value that is `Durable`."""
    for _, function in functions_of(cls):
        for name, hint in class_annotations(function).items():
            if name not in durable_fields(cls) and mentions_durable(hint, scope_of(cls)):
                yield f"the signature of {function.__name__}", defined_at(function)
    for name in durable_fields(cls):
        if isinstance(class_attribute(cls, name), property):
            yield f"the property {name}", class_location(cls)
    for name, value in defaults_of(cls).items():
        if get_origin(value) and mentions_durable(value, {}):
            yield f"the value of {name}", class_location(cls)


def _misplaced_restart(cls: type) -> Iterator[Ignored]:
    """Yield a ``restart(self)`` that is defined beside a class, or inside one of its methods."""
    for code in nested_code(defining_code(cls)):
        scope = code.co_qualname.removesuffix("restart")
        is_nested = scope.startswith(f"{cls.__qualname__}.") and scope.endswith("<locals>.")
        if (is_nested or scope == scope_name(cls.__qualname__)) and "self" in code.co_varnames:
            yield Ignored(
                f"restart is never called; indent it like the methods of a Process ({location(code)})"
            )
