"""A case: a scenario with its parameters, a mutant or none, and the properties that are asked about."""

import re
import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext

from attrs import evolve, frozen

from seatrial.checker.trace.answer import Tally
from seatrial.checker.trace.coverage import RuleCoverage, covered
from seatrial.checker.trace.mutant import RuleWatch, built
from seatrial.core.catalogue import (
    find_mutant,
    find_properties,
    find_scenario,
    listed,
    reference_name,
    scenario_name,
    scenario_of,
)
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import no_failure
from seatrial.core.liveness import LivenessProperty
from seatrial.core.local import LocalName
from seatrial.core.property import Kind, Property, Shape
from seatrial.core.rule import rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.system import System


@frozen
class Case:
    """What is to be searched or simulated.

    `name` is what the scenario was asked for by, and a trace is found again by. `checked` are the properties
    that are held against it, and `liveness` the liveness properties: all of the scenario's, or the one asked
    for and the witnesses. If the one asked for is a `witness`, what is checked is that it is never reached.
    With a mutant, its rule is under `watch` in the system; else `coverage` says which rules are called.
    `apart` are those properties that are checked and answer a question of their own.
    """

    scenario: Scenario
    name: str
    parameters: Mapping[str, int | None]
    mutant: str | None
    checked: tuple[Property, ...]
    system: System
    liveness: tuple[LivenessProperty, ...] = ()
    witness: Property | None = None
    watch: RuleWatch | None = None
    coverage: RuleCoverage | None = None
    apart: tuple[Property, ...] = ()

    def at_first(self) -> "Case":
        """Return the case in which the properties `apart` are witnesses: to violate one ends no search."""
        checked = (evolve(one, kind=Kind.SOMETIMES) if one in self.apart else one for one in self.checked)
        return evolve(self, checked=tuple(checked))

    def confirming(self) -> AbstractContextManager[None]:
        """Run what is inside, and then confirm what the mutant's rule answered, if there is a mutant.

        Raises WrongUsage if the rule turns out to be no function of its arguments alone.
        """
        return nullcontext() if self.watch is None else self.watch.confirming()

    def tally(self) -> Tally | None:
        """Return what the mutant's rule was asked since the case was made; None without a mutant."""
        return None if self.watch is None else self.watch.tally()


def make_case(
    scenario: Scenario | str,
    given: Mapping[str, object],
    mutant: type | str | None = None,
    property: str | None = None,  # noqa: A002  # the word of the command line
    *,
    counts: bool = False,
) -> Case:
    """Return the case of a scenario or its name. With a mutant, what is not given is what its hunt uses.

    If it `counts`, the coverage says how often each rule is called, which takes time.

    Raises WrongUsage for names that do not exist, and for parameters out of range.
    """
    if isinstance(scenario, str):
        name = scenario_name(scenario)
        return case_of(find_scenario(name), name, given, mutant, property, counts=counts)
    found = resolve_scenario(scenario)
    name = _name_of(scenario, listed(found.name), found.name)
    return case_of(found, name, given, mutant, property, counts=counts)


def resolve_scenario(value: object) -> Scenario:
    """Return the scenario for a name or an object. Raises WrongUsage if it is not one."""
    found = find_scenario(value) if isinstance(value, str) else scenario_of(value)
    if not isinstance(found, Scenario):
        name = getattr(value, "__name__", f"an object of type {type(value).__name__}")
        raise WrongUsage(
            f"{name} is not a scenario; decorate a function that returns a System with @scenario"
        )
    return found


def stated_in(
    name: str, given: Mapping[str, object], mutant: str | None, only: str | None
) -> tuple[System, Sequence[Property]]:
    """Return the system of a case, and what is checked of it: for a process that knows the names only."""
    case = make_case(name, given, mutant, only)
    return case.system, case.checked


def case_of(
    found: Scenario,
    name: str,
    given: Mapping[str, object],
    mutant: type | str | None = None,
    property: str | None = None,  # noqa: A002  # as above
    *,
    counts: bool = False,
) -> Case:
    """Return the case of a scenario that goes by a name, as `make_case` does."""
    overrides: object = mutant
    if not isinstance(overrides, type | str | None):
        kind = type(mutant).__name__
        raise WrongUsage(f"the mutant is an object of {kind} (expected the class itself: mutant={kind})")
    if isinstance(mutant, type):
        hunts = {hunt.mutant.name: hunt.mutant.protocol for hunt in found.hunts}
        mutant = _name_of(mutant, hunts, mutant.__name__)
    elif mutant is not None:
        mutant = reference_name(mutant)
    which, hunted_with = find_mutant(found, mutant) if mutant is not None else (None, {})
    parameters = found.complete({**hunted_with, **given})
    found = evolve(found.at(parameters), hunts=found.hunts)
    watch, coverage = None, None
    if which is None and found.protocol is not None and rules_of(found.protocol):
        system, coverage = covered(found, parameters, found.protocol, counts=counts)
    else:
        system, watch = built(found, parameters, which)
    _check_statements(found, name, system)
    checked, liveness, witness = (*found.properties, no_failure), found.liveness, None
    if property is not None:
        selected = find_properties(found, property)
        liveness = tuple(stated for stated in liveness if stated in selected)
        checked = tuple(
            stated for stated in checked if stated in {*selected, no_failure} or stated.is_witness
        )
        only = selected[0]
        if isinstance(only, Property) and only.is_witness:
            witness = only
            checked = (evolve(only, kind=Kind.STEP if only.shape is Shape.STEP else Kind.ALWAYS), no_failure)
    apart = tuple(one for one in checked if one.name in found.apart and property is None)
    return Case(found, name, parameters, mutant, checked, system, liveness, witness, watch, coverage, apart)


def _name_of(thing: object, known: Mapping[str, object], otherwise: str) -> str:
    """Return the name by which the command line finds a scenario or a mutant: known, or ``my_module:thing``.

    Anything else gets a `LocalName`: its traces replay from memory, but not from a file.
    """
    for name, value in known.items():
        if value is thing:
            return name
    for module in list(sys.modules.values()):
        for name, value in list(getattr(module, "__dict__", {}).items()):
            if value is thing and not re.fullmatch(r"_+\d*", name):  # a notebook's output history
                return f"{module.__name__}:{name}"
    return LocalName.of(thing, otherwise)


def _check_statements(scenario: Scenario, name: str, system: System) -> None:
    """Raise WrongUsage if a scenario states what is no property, the same twice, or speaks of no process."""
    given: dict[str, tuple[object, type]] = {
        "properties": (scenario.properties, Property),
        "liveness": (scenario.liveness, LivenessProperty),
    }
    for where, (stated, kind) in given.items():
        if not isinstance(stated, tuple | list) or not all(isinstance(one, kind) for one in stated):
            raise WrongUsage(f"{where} of {name} is {stated!r} (expected a tuple of {kind.__name__})")
    for stated_as, count in Counter(one.name for one in scenario.statements).items():
        if count > 1:
            raise WrongUsage(f"{name} has {count} statements named {stated_as} (expected one)")
    there = tuple(dict.fromkeys(type(local) for local in system.initial().locals))
    for one in scenario.liveness:
        if not any(issubclass(process, one.of) for process in there):
            raise WrongUsage(
                f"{one.name} of {name} speaks of {one.of.__name__}, and no process is one (expected one of: "
                f"{', '.join(process.__name__ for process in there)})"
            )
