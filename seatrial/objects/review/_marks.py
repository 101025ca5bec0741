"""Find the decorators that are written where they make no action and no property."""

from collections.abc import Iterable, Iterator
from itertools import takewhile
from typing import Any

from seatrial.objects.declarations.fields import class_attribute, defining_code, neighbours_of, user_bases
from seatrial.objects.declarations.marks import (
    INITIALLY,
    MAY,
    WILL,
    Mark,
    definitions_in_scope,
    initially,
    mark_of,
    marks_in_effect,
    may,
    timeout,
    will,
)
from seatrial.objects.declarations.usage import functions_of
from seatrial.objects.inspection.bytecode import Body, defined_at, layers
from seatrial.objects.inspection.instructions import facts_of, nested_code
from seatrial.objects.process import Participant, is_method
from seatrial.objects.review._ignored import Doubt, Ignored
from seatrial.objects.state.survey import ModelSurvey
from seatrial.objects.system import System

PROPERTY_DECORATORS = frozenset(
    {"always", "each_step", "sometimes", "eventually", "always_eventually", "eventually_always"}
)


def ignored_marks(system: System) -> Iterator[Ignored]:
    """Yield the marked functions in or beside a model that are no action of a process class."""
    survey = system.survey
    in_effect = {
        mark for cls in survey.classes() if issubclass(cls, Participant) for mark in marks_in_effect(cls)
    }
    held = {mark for cls in survey.helper_classes() for mark in marks_in_effect(cls)}
    reached = _marks_in(survey)
    bases = {base for cls in system.classes.values() for base in user_bases(cls)}
    beside = {mark for cls in bases for mark in _marks_beside(cls, reached | in_effect)}
    for make in layers(system.build.scenario.make):
        beside.update(_first_marks(definitions_in_scope(make.__globals__, f"{make.__qualname__}.<locals>.")))
    # A function above all classes cannot have slipped out of one. It may be meant for those of other modules.
    leading = {mark for cls in bases for mark in _first_marks(neighbours_of(cls)) if not mark.owner}
    owners = {"", *(base.__qualname__ for base in bases)}
    for mark in sorted(((reached | beside) - in_effect) | held, key=str):
        modes = {other.mode for other in in_effect if other.code == mark.code} - {mark.mode}
        if modes:
            problem = f"it also has @{min(modes)}; keep one of the two"
        elif mark.owner and mark.owner in owners:
            problem = (
                "another definition hides it; rename it, or use functools.wraps in the decorators above it"
            )
        else:
            problem = "it is not a method of a Process or Shared class; move it into the body of one"
        doubt = Doubt.ANY_VERDICT if modes or mark.mode == INITIALLY else Doubt.SAFETY
        is_unused = mark not in held and (mark.owner not in owners or mark in leading - reached)
        is_called = not modes and survey.mentions(mark.code.co_name)  # as a plain function
        if is_unused or is_called or {mark.mode, *modes} == {MAY, WILL}:
            doubt = Doubt.NONE
        yield Ignored(
            f"@{mark.mode} has no effect on {mark.code.co_name}, because {problem}{mark.place}", doubt
        )


def _marks_in(survey: ModelSurvey) -> set[Mark]:
    return {mark_of(function) for function in survey.functions() if hasattr(function, "is_strongly_fair")}


def _marks_beside(cls: type, known: set[Mark]) -> set[Mark]:
    """Return the unknown marks that are written in or next to a class, unless another model has them."""
    definitions = neighbours_of(cls)
    index = definitions.index(cls)
    # A function between two classes belongs to the first.
    marks = {mark for mark in _first_marks(reversed(definitions[:index])) if mark.owner}
    marks.update(mark for mark in _first_marks(definitions) if not mark.owner)
    marks.update(_first_marks(definitions[index + 1 :]))
    # Those of other code are left over from an earlier version, as in a notebook.
    marks = {mark for mark in marks - known if mark.code in nested_code(defining_code(cls))}
    for other in definitions[index:] + definitions[:index]:
        if marks and isinstance(other, type):
            marks -= _marks_in(ModelSurvey([other]))
    return marks


def _first_marks(definitions: Iterable[Any]) -> Iterator[Mark]:
    """Yield the marks that come before the first class."""
    return takewhile(lambda definition: isinstance(definition, Mark), definitions)


def nested_decorators(system: System) -> Iterator[Ignored]:
    """Yield the methods that contain a marked function, and the functions that contain a property.

    Such a definition may follow a ``return`` and never run, so only the outer function's code shows it.
    """
    for cls in dict.fromkeys(system.classes.values()):
        for _, function in functions_of(cls):
            facts = facts_of(function.__code__)
            for name, value in Body.of(function, ())[0].variables.items():
                for decorator in (may, will, timeout, initially):
                    is_variable = name in facts.globals or name not in facts.attributes  # not self.timeout
                    is_qualified = f"{name}.{decorator.__name__}" in facts.qualified_reads
                    found = getattr(value, decorator.__name__, None) if is_qualified else value
                    if (
                        is_variable
                        and found is decorator
                        and is_method(class_attribute(cls, function.__name__))
                    ):
                        yield _nested(decorator.__name__, function)
    scenario = system.build.scenario
    for outer in (scenario.make, *(definition.function for definition in scenario.definitions)):
        for body in Body.of(outer, ()):
            if any(value is scenario for value in body.variables.values()):
                for name in PROPERTY_DECORATORS.intersection(body.code.co_names):
                    yield _nested(f"{scenario.name}.{name}", body.function)


def _nested(decorator: str, outer: Any) -> Ignored:
    text = (
        f"@{decorator} has no effect inside {outer.__name__}; indent it like that function{defined_at(outer)}"
    )
    return Ignored(text, Doubt.SAFETY)
