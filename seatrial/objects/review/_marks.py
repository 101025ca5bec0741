"""Find the decorators that are written where they make no action and no property."""

from collections.abc import Iterable, Iterator
from itertools import takewhile
from types import CodeType
from typing import Any

from seatrial.objects.declarations.fields import class_attribute, definition_of, user_bases
from seatrial.objects.declarations.marks import (
    MAY,
    WILL,
    Mark,
    definitions_in_scope,
    initially,
    mark_of,
    marks_in_effect,
    may,
    owner_of,
    timeout,
    will,
)
from seatrial.objects.declarations.usage import functions_of
from seatrial.objects.inspection.bytecode import Body, defined_at
from seatrial.objects.inspection.instructions import facts_of, nested_code
from seatrial.objects.inspection.origin import location
from seatrial.objects.predicates.properties import property_functions
from seatrial.objects.process import Participant, is_method
from seatrial.objects.system import System

PROPERTY_DECORATORS = frozenset(
    {"always", "each_step", "sometimes", "eventually", "always_eventually", "eventually_always"}
)


def ignored_marks(system: System) -> Iterator[str]:
    """Yield an error for each decorator such as `may`, in or near a model's classes, that creates no action.

    For example, its function is not a method of a process class, or another definition hides it.
    """
    survey = system.survey
    classes = [cls for cls in survey.classes() if issubclass(cls, Participant)]
    in_effect = marks_in_effect(*classes)
    held = marks_in_effect(*survey.helper_classes())
    found = {mark_of(function) for function in survey.functions() if hasattr(function, "is_strongly_fair")}
    for body in Body.of(system.build.scenario.make, ()):
        inside = definitions_in_scope(body.code.co_filename, f"{body.code.co_qualname}.<locals>")
        found |= _leading_marks(inside, body.code)
    above = set[Mark]()
    bases = {base for cls in system.classes.values() for base in user_bases(cls)}
    for cls in bases.intersection(classes):
        _, _, code, neighbours = definition_of(cls)
        index = neighbours.index(cls)
        above |= _leading_marks(reversed(neighbours[:index]), code)
        found |= _leading_marks(neighbours[index + 1 :], code)
    for mark in sorted((found | above) - in_effect | held, key=str):
        owner = owner_of(mark.code)
        modes = {other.mode for other in in_effect if other.code == mark.code} - {mark.mode}
        is_needed = not survey.mentions(mark.code.co_name)  # or else it serves as a plain function
        if modes:
            problem = f"it also has @{min(modes)}; keep one of the two"
            # `will` only adds fairness to `may`, but `may` takes it away.
            is_needed = (mark.mode, *modes) != (MAY, WILL)
        elif owner in {base.__qualname__ for base in bases}:
            problem = "another definition hides it; rename it, or use functools.wraps in the decorators above"
        else:
            problem = "it is not a method of a Process or Shared class; move it into the body of one"
            # A function above a class has not slipped out of it, and an unused helper is harmless.
            is_needed &= mark in held or (mark in found and not owner)
        if is_needed:
            place = location(mark.code)
            yield f"@{mark.mode} has no effect on {mark.code.co_name}, because {problem} ({place})"


def _leading_marks(definitions: Iterable[Any], code: CodeType) -> set[Mark]:
    """Return the uses of action decorators at the start of `definitions`, up to the first class.

    A use whose function is not nested in `code` is left out. It is stale, as after editing a notebook.
    """
    marks = takewhile(lambda definition: isinstance(definition, Mark), definitions)
    return {mark for mark in marks if mark.code in nested_code(code)}


def nested_decorators(system: System) -> Iterator[str]:
    """Yield an error for each action or property decorator that is ignored because it is in a function.

    Such a definition may follow a ``return`` and never run, so only the outer function's code shows it.
    """
    for cls in system.classes.values():
        for _, function in functions_of(cls):
            if is_method(class_attribute(cls, function.__name__)):
                yield from (_nested(name, function) for name in _marks_used_by(function))
    scenario = system.build.scenario
    for outer in (scenario.make, *property_functions(scenario.definitions)):
        for body in Body.of(outer, ()):
            if any(value is scenario for value in body.variables.values()):
                for name in PROPERTY_DECORATORS.intersection(body.code.co_names):
                    yield _nested(f"{scenario.name}.{name}", body.function)


def _marks_used_by(function: Any) -> Iterator[str]:
    """Yield the name of each decorator such as `may` that a function refers to, also as ``seatrial.may``."""
    facts = facts_of(function.__code__)
    for name, value in Body.of(function, ())[0].variables.items():
        is_variable = name in facts.globals or name not in facts.attributes  # not self.timeout
        for decorator in (may, will, timeout, initially):
            mode = decorator.__name__
            found = getattr(value, mode, None) if f"{name}.{mode}" in facts.qualified_reads else value
            if is_variable and found is decorator:
                yield mode


def _nested(decorator: str, outer: Any) -> str:
    return f"@{decorator} has no effect inside {outer.__name__}; move it out of there{defined_at(outer)}"
