"""Resolve a scenario, its parameters and an optional mutant into a model that is ready to check."""

import re
import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext

from attrs import evolve, frozen

from seatrial.checker.mutation.coverage import RuleCoverage, build_with_coverage
from seatrial.checker.mutation.deviation import RuleCalls
from seatrial.checker.mutation.monitor import RuleMonitor, build_system
from seatrial.core.catalogue import (
    find_listed,
    find_mutant,
    find_properties,
    find_scenario,
    reference_name,
    scenario_name,
    scenario_of,
)
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import no_failure
from seatrial.core.liveness import LivenessProperty
from seatrial.core.local import LocalName
from seatrial.core.property import Property, PropertyKind, Shape
from seatrial.core.renamed import renamed
from seatrial.core.rule import rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.system import System


@renamed(
    watch="rule_monitor",
    apart="secondary",
    at_first="without_secondary",
    tally="rule_calls",
    confirming="checking_determinism",
)
@frozen
class Case:
    """A built model and the properties to check on it.

    Attributes:
        name: The name that traces use to find the scenario again.
        checked: The selected safety properties, and the witnesses (reachability properties).
        liveness: The selected liveness properties.
        witness: The witness selected with ``--property``, if any. It is checked as an invariant ("never
            reached"), so that the counterexample is a run that reaches it.
        rule_monitor: Records calls of the mutated rule, if there is a mutant.
        coverage: Records which rules are called, if there is no mutant.
        secondary: Properties that get a verdict of their own, such as availability beside safety.
    """

    scenario: Scenario
    name: str
    parameters: Mapping[str, int | None]
    mutant: str | None
    checked: tuple[Property, ...]
    system: System
    liveness: tuple[LivenessProperty, ...] = ()
    witness: Property | None = None
    rule_monitor: RuleMonitor | None = None
    coverage: RuleCoverage | None = None
    secondary: tuple[Property, ...] = ()

    def without_secondary(self) -> "Case":
        """Return a copy in which violations of `secondary` properties do not stop the search."""
        checked = (
            evolve(prop, kind=PropertyKind.SOMETIMES) if prop in self.secondary else prop
            for prop in self.checked
        )
        return evolve(self, checked=tuple(checked))

    def checking_determinism(self) -> AbstractContextManager[None]:
        """Return a context manager that raises WrongUsage on exit if the mutated rule is not pure."""
        return nullcontext() if self.rule_monitor is None else self.rule_monitor.checking_determinism()

    def rule_calls(self) -> RuleCalls | None:
        """Return call statistics for the mutated rule, or None without a mutant."""
        return None if self.rule_monitor is None else self.rule_monitor.rule_calls()


@renamed(counts="count_calls")
def make_case(
    scenario: Scenario | str,
    given: Mapping[str, object],
    mutant: type | str | None = None,
    property: str | None = None,  # noqa: A002  # matches --property
    *,
    count_calls: bool = False,
) -> Case:
    """Build a case from a scenario or its name.

    `given` overrides the default parameters. With a mutant, the defaults are those of its mutation test.
    `count_calls` counts the calls of each rule, which slows the search.

    Raises WrongUsage for unknown names and out-of-range parameters.
    """
    if isinstance(scenario, str):
        name = scenario_name(scenario)
        return case_of(find_scenario(name), name, given, mutant, property, count_calls=count_calls)
    found = resolve_scenario(scenario)
    name = _importable_name(scenario, find_listed(found.name), found.name)
    return case_of(found, name, given, mutant, property, count_calls=count_calls)


def resolve_scenario(value: object) -> Scenario:
    """Return the scenario for a name or an object. Raises WrongUsage if it is not one."""
    found = find_scenario(value) if isinstance(value, str) else scenario_of(value)
    if not isinstance(found, Scenario):
        name = getattr(value, "__name__", f"an object of type {type(value).__name__}")
        raise WrongUsage(
            f"{name} is not a scenario; decorate a function that returns a System with @scenario"
        )
    return found


def build_by_name(
    name: str, given: Mapping[str, object], mutant: str | None, only: str | None
) -> tuple[System, Sequence[Property]]:
    """Build a system and its properties from names, for a worker of a distributed search."""
    case = make_case(name, given, mutant, only)
    return case.system, case.checked


def case_of(
    scenario: Scenario,
    name: str,
    given: Mapping[str, object],
    mutant: type | str | None = None,
    property: str | None = None,  # noqa: A002  # matches --property
    *,
    count_calls: bool = False,
) -> Case:
    """Like `make_case`, for a scenario that is already resolved."""
    unchecked_mutant: object = mutant
    if not isinstance(unchecked_mutant, type | str | None):
        kind = type(mutant).__name__
        raise WrongUsage(f"the mutant is an instance of {kind}; pass the class itself: mutant={kind}")
    if isinstance(mutant, type):
        known = {test.mutant.name: test.mutant.protocol for test in scenario.mutation_tests}
        mutant = _importable_name(mutant, known, mutant.__name__)
    elif mutant is not None:
        mutant = reference_name(mutant)
    mutation, defaults = find_mutant(scenario, mutant) if mutant is not None else (None, {})
    parameters = scenario.complete({**defaults, **given})
    scenario = evolve(scenario.at(parameters), mutation_tests=scenario.mutation_tests)
    rule_monitor, coverage = None, None
    if mutation is None and scenario.protocol is not None and rules_of(scenario.protocol):
        system, coverage = build_with_coverage(scenario, parameters, scenario.protocol, counts=count_calls)
    else:
        system, rule_monitor = build_system(scenario, parameters, mutation)
    _validate_properties(scenario, name, system)
    checked, liveness, witness = (*scenario.properties, no_failure), scenario.liveness, None
    if property is not None:
        selected = find_properties(scenario, property)
        liveness = tuple(prop for prop in liveness if prop in selected)
        checked = tuple(prop for prop in checked if prop in {*selected, no_failure} or prop.is_witness)
        only = selected[0]
        if isinstance(only, Property) and only.is_witness:
            witness, is_step = only, only.shape in {Shape.STEP, Shape.TRANSITION}
            checked = (
                evolve(only, kind=PropertyKind.STEP if is_step else PropertyKind.ALWAYS),
                no_failure,
            )
    secondary = tuple(
        prop for prop in checked if prop.name in scenario.independent_properties and property is None
    )
    return Case(
        scenario,
        name,
        parameters,
        mutant,
        checked,
        system,
        liveness,
        witness,
        rule_monitor,
        coverage,
        secondary,
    )


def _importable_name(target: object, known: Mapping[str, object], fallback: str) -> str:
    """Return the catalogue name or ``module:attribute`` reference of a scenario or mutant.

    An object with neither gets a `LocalName`: its traces replay from memory, but not from a file.
    """
    for name, value in known.items():
        if value is target:
            return name
    for module in list(sys.modules.values()):
        for name, value in list(getattr(module, "__dict__", {}).items()):
            if value is target and not re.fullmatch(r"_+\d*", name):  # a notebook's output history
                return f"{module.__name__}:{name}"
    return LocalName.of(target, fallback)


def _validate_properties(scenario: Scenario, name: str, system: System) -> None:
    """Raise WrongUsage if a property has the wrong type, a duplicate name or no matching process."""
    fields: dict[str, tuple[object, type]] = {
        "properties": (scenario.properties, Property),
        "liveness": (scenario.liveness, LivenessProperty),
    }
    for field, (value, kind) in fields.items():
        if not isinstance(value, tuple | list) or not all(isinstance(prop, kind) for prop in value):
            raise WrongUsage(f"{field} of {name} must be a tuple of {kind.__name__}, not {value!r}")
    for prop_name, count in Counter(prop.name for prop in scenario.all_properties).items():
        if count > 1:
            raise WrongUsage(f"{name} has {count} properties named {prop_name}; give each a unique name")
    process_types = tuple(dict.fromkeys(type(local) for local in system.initial().locals))
    for prop in () if system.start_kind else scenario.liveness:
        if not any(issubclass(process, prop.of) for process in process_types):
            raise WrongUsage(
                f"{prop.name} applies to {prop.of.__name__}, but {name} has no such process; use one of: "
                f"{', '.join(process.__name__ for process in process_types)}"
            )
