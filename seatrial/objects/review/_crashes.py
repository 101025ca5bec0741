"""Find `Durable` and ``restart`` where a crash does not look for them."""

from collections.abc import Iterator
from inspect import isfunction
from itertools import pairwise
from typing import get_origin

from seatrial.objects.construction.crash import durable_fields
from seatrial.objects.declarations.field_types import mentions_durable
from seatrial.objects.declarations.fields import (
    class_attribute,
    class_location,
    defaults_of,
    definition_of,
    scope_of,
    user_bases,
)
from seatrial.objects.declarations.marks import definitions_of, mode_of, owner_of
from seatrial.objects.declarations.usage import functions_of
from seatrial.objects.inspection.bytecode import defined_at
from seatrial.objects.inspection.instructions import all_instructions, nested_code
from seatrial.objects.inspection.origin import location
from seatrial.objects.process import Process, is_method
from seatrial.objects.system import System
from seatrial.support.annotations import class_annotations


def ignored_by_crashes(system: System) -> Iterator[str]:
    """Yield an error for each `Durable` annotation and ``restart`` method that a crash would not use."""
    if not system.faults["crashes"]:
        return
    for cls in system.classes.values():
        is_hook = issubclass(cls, Process) and is_method(class_attribute(cls, "restart"))
        is_called = is_hook or mode_of(cls, "restart") or system.survey.mentions("restart")
        for _, restart in definitions_of(cls, "restart"):
            if isfunction(restart) and not is_called:
                yield (
                    f"{cls.__name__}.restart is never called; make it a plain method of a Process, or call "
                    f"it from one{defined_at(restart)}"
                )
        # If all fields are durable, none was meant to be lost.
        if not issubclass(cls, Process) and durable_fields(cls) and _has_volatile_field(cls, system):
            yield (
                f"Durable has no effect on {cls.__name__}.{min(durable_fields(cls))}, because only a Process "
                f"crashes; remove it, or move the fields to a Process{class_location(cls)}"
            )
    for cls in map(system.classes.__getitem__, system.resets):
        for place in _durable_outside_fields(cls, system):
            yield (
                "Durable has no effect on a parameter, a result, a property or a value; annotate a field, "
                f"as in `term: Durable[int] = 0`{place}"
            )
        scope = definition_of(cls).code
        prefixes = tuple(f"{base.__qualname__}." for base in user_bases(cls))
        for previous, code in pairwise(nested_code(scope)):
            is_stray = code.co_name == "restart" and "self" in code.co_varnames and not owner_of(code)
            # Unless it follows a method of this class and is unused, it may serve another model.
            is_own = is_stray and not hasattr(cls, "restart") and previous.co_qualname.startswith(prefixes)
            if is_own and all(op.loaded != "restart" for op in all_instructions(scope)):
                yield f"restart is not a method of {cls.__name__}; indent it like one ({location(code)})"


def _has_volatile_field(cls: type, system: System) -> bool:
    """Return whether an instance of a class in the system has a field that is not `Durable`."""
    names = (name for name, other in system.classes.items() if other is cls)
    return not all(durable_fields(cls).issuperset(system.field_order[name]) for name in names)


def _durable_outside_fields(cls: type, system: System) -> Iterator[str]:
    """Yield the location of each `Durable` on a parameter, a result or a property, or in a default value."""
    # An alias such as ``Term = Durable[int]`` may serve for both fields and parameters.
    if not any(map(durable_fields, system.classes.values())):
        for _, function in functions_of(cls):
            if any(mentions_durable(hint, scope_of(cls)) for hint in class_annotations(function).values()):
                yield defined_at(function)
    on_property = any(isinstance(class_attribute(cls, name), property) for name in durable_fields(cls))
    as_default = any(get_origin(value) and mentions_durable(value, {}) for value in defaults_of(cls).values())
    if on_property or as_default:
        yield class_location(cls)
