"""Find `Durable` and ``restart`` where a crash does not look for them."""

from collections.abc import Iterator
from inspect import isfunction
from itertools import pairwise
from typing import get_origin

from seatrial.core.errors import IgnoredDeclaration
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


def ignored_by_crashes(system: System) -> Iterator[IgnoredDeclaration]:
    """Yield a warning for each `Durable` annotation and ``restart`` method that a crash would not use."""
    classes = system.classes.values()
    has_crashes = bool(system.faults["crashes"])
    helpers = system.survey.helper_classes() if has_crashes else []
    for cls in (*classes, *helpers):
        is_hook = issubclass(cls, Process) and is_method(class_attribute(cls, "restart"))
        is_called = is_hook or mode_of(cls, "restart") or system.survey.mentions("restart")
        for _, restart in definitions_of(cls, "restart"):
            if isfunction(restart) and not is_called:
                yield IgnoredDeclaration(
                    f"{cls.__name__}.restart is never called; make it a plain method of a Process, or call "
                    f"it from one{defined_at(restart)}",
                    may_hide_violation=has_crashes and cls in classes,
                )
        if not issubclass(cls, Process) and durable_fields(cls):
            yield IgnoredDeclaration(
                f"Durable has no effect on {cls.__name__}.{min(durable_fields(cls))}, because only a Process "
                f"crashes; remove it, or move the fields to a Process{class_location(cls)}",
                # If all fields are durable, none was meant to be lost.
                may_hide_violation=has_crashes and _has_volatile_field(cls, system),
            )
    for cls in map(system.classes.__getitem__, system.resets):
        for place in _durable_outside_fields(cls):
            yield IgnoredDeclaration(
                "Durable has no effect on a parameter, a result, a property or a value; annotate a field, "
                f"as in `term: Durable[int] = 0`{place}",
                # An alias such as ``Term = Durable[int]`` may serve for both fields and parameters.
                may_hide_violation=not any(map(durable_fields, classes)),
            )
        scope = definition_of(cls).code
        prefixes = tuple(f"{base.__qualname__}." for base in user_bases(cls))
        for previous, code in pairwise(nested_code(scope)):
            is_stray = code.co_name == "restart" and "self" in code.co_varnames and not owner_of(code)
            if is_stray and not hasattr(cls, "restart"):
                loaded = {op.loaded for op in all_instructions(scope)}
                yield IgnoredDeclaration(
                    f"restart is not a method of {cls.__name__}; indent it like one ({location(code)})",
                    # Unless it follows a method of this class and is unused, it may serve another model.
                    may_hide_violation=previous.co_qualname.startswith(prefixes) and "restart" not in loaded,
                )


def _has_volatile_field(cls: type, system: System) -> bool:
    """Return whether an instance of a class in the system has a field that is not `Durable`."""
    names = (name for name, other in system.classes.items() if other is cls)
    return not all(durable_fields(cls).issuperset(system.field_order[name]) for name in names)


def _durable_outside_fields(cls: type) -> Iterator[str]:
    """Yield the location of each `Durable` on a parameter, a result or a property, or in a default value."""
    for _, function in functions_of(cls):
        for name, hint in class_annotations(function).items():
            if name not in durable_fields(cls) and mentions_durable(hint, scope_of(cls)):
                yield defined_at(function)
    on_property = any(isinstance(class_attribute(cls, name), property) for name in durable_fields(cls))
    as_default = any(get_origin(value) and mentions_durable(value, {}) for value in defaults_of(cls).values())
    if on_property or as_default:
        yield class_location(cls)
