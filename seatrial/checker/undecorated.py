"""Find the functions of a Python model that are properties in all but their decorator.

An unused helper is no mistake, and its name tells nothing. So a function that nothing mentions is tried as an
invariant. It is suspect only if it takes the model's processes and is true at the start. Then it is refused
if the model has no property at all. Otherwise it matters only if a short search refutes it. A helper such as
``is_idle`` is refuted too, so that gives a remark, unless an assertion shows that it is a check.
"""

import ast
from collections.abc import Callable, Iterator, Mapping
from contextlib import redirect_stdout, suppress
from copy import copy
from inspect import isfunction
from io import StringIO
from typing import Any
from warnings import catch_warnings

from attrs import evolve

from seatrial.checker.search import reference
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage
from seatrial.core.note import Note, NoteKind
from seatrial.core.view import ViewFunction
from seatrial.objects.inspection.bytecode import defined_at, has_assertion
from seatrial.objects.predicates.properties import property_functions
from seatrial.objects.state.survey import ModelSurvey
from seatrial.support.syntax import syntax_of
from seatrial.support.text import Identifier

LIMITS = Limits(states=5_000)
"""The limits of the search for each function. It must stay short, because the function may be a helper."""


def review_undecorated(scenario: Any, parameters: Mapping[str, Any]) -> Iterator[Note]:
    """Yield a note for each function that may lack its decorator. Raise WrongUsage for one that does."""
    make = scenario.source.make
    for function in _unmentioned_functions(make):
        if not _is_in_use(function, scenario) and _is_suspect(function, scenario, parameters):
            name = function.__name__
            problem = (
                f"{name} is never checked; put @{getattr(make, '__name__', 'SCENARIO')}.always above "
                f"it or, if it is a helper, rename it to _{name}{defined_at(function)}"
            )
            if has_assertion(function) or not scenario.has_property:
                raise WrongUsage(problem)
            yield Note(NoteKind.IGNORED, Identifier(problem))


def _unmentioned_functions(make: Callable[..., Any]) -> Iterator[Any]:
    """Yield the plain public functions in the file of a scenario that nothing in that file mentions."""
    namespace = getattr(make, "__globals__", {})
    tree = syntax_of(namespace.get("__file__"))
    mentioned = {node.id for node in ast.walk(tree) if isinstance(node, ast.Name)}
    mentioned.update(namespace.get("__all__", ()))
    for node in tree.body:
        if isinstance(node, ast.FunctionDef) and not node.decorator_list and node.name not in mentioned:
            function = namespace.get(node.name)
            if isfunction(function) and not node.name.startswith(("_", "test")):  # pytest runs the latter
                yield function


def _is_in_use(function: object, scenario: Any) -> bool:
    """Return whether another module has made a function a property, or a helper of one."""
    roots = [prop.check.function for prop in scenario.properties if isinstance(prop.check, ViewFunction)]
    roots += property_functions(scenario.source.definitions)
    return function in ModelSurvey([*roots, *scenario.classes.values()]).functions()


def _is_suspect(function: object, scenario: Any, parameters: Mapping[str, Any]) -> bool:
    trial = copy(scenario.source)
    trial.definitions = []
    trial.always(function)
    # A helper may take other arguments, return something else, or change the state.
    with suppress(WrongUsage), redirect_stdout(StringIO()), catch_warnings(action="ignore"):
        model = evolve(scenario, source=trial).at(parameters)
        system = model.build(parameters, None)
        violation = reference.search(system, model.properties, LIMITS).violation
        if violation is None:
            return not scenario.has_property
        return any(action.kind != system.start_kind for action in violation.actions)
    return False
