"""Find the scenarios that suit a mutant, besides the one that the user has named."""

from seatrial.core.errors import WrongUsage
from seatrial.core.rule import overridden, rules_of
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import find_mutant, find_protocol, find_scenario, reference_name, scenarios
from seatrial.registry.local import LocalName


def scenarios_for(scenario: Scenario, mutant: type | str) -> list[str]:
    """Return the names of the scenarios in which to check a mutant, in order.

    They begin with the scenario itself, unless it cannot run the mutant and another can.
    """
    own = (key for test in scenario.mutation_tests for key in (test.mutant.name, test.mutant.protocol))
    if not scenario.general_scenario or mutant in own:
        return [scenario.name]
    mutant = reference_name(mutant) if isinstance(mutant, str) else mutant
    try:
        protocol = mutant if isinstance(mutant, type) else find_protocol(mutant)
    except WrongUsage:  # building the case explains it, with the scenario's own mutants
        return [scenario.name]
    related = scenario.related_scenarios(protocol, _owner_of(mutant))
    # The user may have derived a scenario from a listed one, and kept its name.
    if not related or find_scenario(scenario.name) != scenario:
        return [scenario.name]
    candidates = [scenario, *map(find_scenario, related)]
    return [other.name for other in candidates if _runs(other, mutant, protocol)] or [scenario.name]


def _owner_of(mutant: type | str) -> str | None:
    """Return the first scenario that has a mutation test with this name."""
    if isinstance(mutant, type) or ":" in mutant:
        return None
    tests = ((other.name, test) for other in scenarios() for test in other.mutation_tests)
    return next(name for name, test in tests if test.mutant.name == mutant)


def _runs(scenario: Scenario, mutant: type | str, protocol: type) -> bool:
    """Return whether a scenario accepts a mutant, and has the rules that it overrides."""
    try:
        find_mutant(scenario, LocalName.of(mutant, mutant.__name__) if isinstance(mutant, type) else mutant)
    except WrongUsage:
        return False
    return rules_of(scenario.protocol).keys() >= set(overridden(protocol))
