"""Check the settings of a `Fuzz` class."""

from collections.abc import Collection, Mapping
from difflib import get_close_matches
from inspect import isroutine
from os.path import isfile
from typing import cast
from warnings import warn

from hypothesis import settings as Settings  # noqa: N812  # it is a class

from seatrial.checker.case import Case
from seatrial.checker.check import check_never
from seatrial.checker.fuzzing.plan import check_has_liveness, check_weights
from seatrial.checker.scripting.cluster import Cluster
from seatrial.core.errors import ModelWarning, WrongUsage, unknown_name
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import property_name
from seatrial.testing.attributes import is_read, own_attributes
from seatrial.testing.settings import FuzzSettings
from seatrial.testing.unchecked import is_fixture, is_invariant, used_names

SYNONYMS = {"params": "parameters", "bounds": "parameters", "mutation": "mutant", "protocol": "mutant"}

HYPOTHESIS_SETTINGS = ("max_examples", "stateful_step_count", "derandomize", "database", "phases")

NEWER_SETTINGS = ("reaches", "weights", "recovery_steps", "start_from")
"""Names that resemble these only get a warning, because subclasses for earlier releases may use them."""


def check_spelling(test: object, settings: Collection[str]) -> None:
    """Report attributes that are meant as settings, but would have no effect."""
    __tracebackhide__ = True
    fuzz = type(test)
    known = [name for name in settings if name != "properties"]  # `unchecked` finds misspellings of that
    for name, value in own_attributes(test).items():
        if name in HYPOTHESIS_SETTINGS and _is_unread(test, name, value):
            message = f"{fuzz.__name__}.{name} has no effect; write settings = hypothesis.settings({name}=…)"
            warn(message, ModelWarning, stacklevel=1)
        if name == "seed" and _is_unread(test, name, value):
            message = f"{fuzz.__name__}.seed has no effect; decorate the class with @hypothesis.seed(…)"
            warn(message, ModelWarning, stacklevel=1)
        if name in settings or is_invariant(test, name):
            continue
        suggestions = get_close_matches(name, known, n=1, cutoff=0.75)
        if not (suggestions and name in vars(fuzz)):  # it may well be a helper
            suggestions = get_close_matches(SYNONYMS.get(name, name.lower()), known, n=1, cutoff=0.75)
            if not suggestions or not _is_unread(test, name, value):
                continue
        message = f"{fuzz.__name__} has no setting {name!r} (did you mean {suggestions[0]}?)"
        if suggestions[0] not in NEWER_SETTINGS or (suggestions == ["start_from"] and _is_script(value)):
            raise WrongUsage(message)
        is_helper = (
            name in used_names(test)
            if suggestions == ["start_from"]
            else callable(getattr(fuzz, name, value))
        )
        if not is_helper:
            warn(message, ModelWarning, stacklevel=1)


def check_stray_parameters(
    test: object, scenario: Scenario, parameters: object, settings: Collection[str]
) -> None:
    """Raise WrongUsage for a parameter of the scenario that is written as an attribute, to no effect."""
    __tracebackhide__ = True
    names = {name.replace("-", "_") for p in scenario.parameters for name in (p.name, p.label) if name}
    items = parameters.items() if isinstance(parameters, Mapping) else ()
    given = [(name.replace("-", "_"), value) for name, value in items]
    for name, value in own_attributes(test).items():
        if (
            name in names
            and name not in settings
            and (name, value) not in given
            and _is_unread(test, name, value)
        ):
            raise WrongUsage(
                f'{type(test).__name__}.{name} has no effect; write parameters = {{"{name}": {value!r}}}'
            )


def _is_unread(test: object, name: str, value: object) -> bool:
    """Return whether an attribute is a value that nothing reads, rather than a helper."""
    is_method = (isroutine(value) and not _is_script(value)) or is_fixture(value)
    return not is_method and not is_read(type(test), name)


def _is_script(value: object) -> bool:
    """Return whether a value is a `Cluster`, or a function that creates one. No earlier release had them."""
    code = getattr(getattr(value, "__func__", value), "__code__", None)
    return isinstance(value, Cluster) or (
        code is not None and not code.co_argcount and "Cluster" in code.co_names
    )


def check_types(fuzz: FuzzSettings) -> None:
    """Raise WrongUsage if a setting is invalid for any scenario."""
    if not isinstance(cast("object", fuzz.settings), Settings | None):
        raise WrongUsage(f"invalid settings: {fuzz.settings!r}; write settings = hypothesis.settings(…)")
    if isfile(fuzz.traces):  # noqa: PTH113  # Path.is_file raises an error in an unreadable directory
        raise WrongUsage(f"traces must be a directory, but {fuzz.traces} is a file; choose another path")
    if not isinstance(cast("object", fuzz.weights), Mapping):
        raise WrongUsage(f"invalid weights: {fuzz.weights!r}; use a dictionary from action kinds to numbers")
    if isinstance(fuzz.reaches, str):
        raise WrongUsage(f"reaches must be a collection of names; write reaches = [{fuzz.reaches!r}]")
    if fuzz.recovery_steps is not None and (type(fuzz.recovery_steps) is not int or fuzz.recovery_steps < 0):
        raise WrongUsage(
            f"invalid recovery_steps: {fuzz.recovery_steps!r}; use a number of steps, such as 500"
        )


def check_fits(fuzz: FuzzSettings, case: Case) -> None:
    """Raise WrongUsage if a setting names something that the scenario lacks at this size."""
    check_never(case, fuzz.never)
    check_weights(case.whole_system, fuzz.weights, case.name)
    witnesses = [prop.name for prop in case.checked if prop.is_witness]
    for name in map(property_name, fuzz.reaches):
        if name not in witnesses:
            raise unknown_name("witness", name, witnesses, owner=case.name)
    if fuzz.recovery_steps:
        check_has_liveness(case, "recovery_steps")
