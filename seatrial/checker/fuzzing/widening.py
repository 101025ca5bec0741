"""Wide values for the size bounds and the faults that the user did not set.

A scenario's defaults keep an exhaustive search small, and hide many bugs from random runs, which can afford
more. So `Fuzz` and ``simulate`` make a second series of runs with each parameter's `wide` value. The first
series is unaffected, which keeps the results of seeds and stored examples.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress

from seatrial.checker.case import Case
from seatrial.checker.fuzzing.plan import disabled_kinds
from seatrial.checker.fuzzing.recovery_run import faults_among
from seatrial.checker.monitoring.monitor import build_system
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import FAULT_COUNTERS
from seatrial.core.strategy import Generator, strategy_of
from seatrial.registry.catalogue import find_mutant

FAULT_BUDGET = 3
"""The faults of each kind that a run may have beyond the default, unless the user has set that kind."""


def wide_values(case: Case, given: Collection[str]) -> dict[str, int | None]:
    """Return the parameters to raise, with their new values. Those named in `given` stay as they are."""
    scenario = case.scenario
    values = case.values
    raised: dict[str, int | None] = {}
    for parameter in scenario.parameters:
        current = values[parameter.name]
        if parameter.name in given or current is None:
            continue
        wide = parameter.wide(values | raised) if callable(parameter.wide) else parameter.wide
        if wide == 0:
            continue
        if wide is not None and case.start is not None:
            wide += current  # the starting run may have used up its bounds
        if wide is not None and parameter.maximum is not None:
            wide = min(wide, parameter.maximum)
        if wide is None or wide > current:
            parameter.validate(wide, values)
            raised[parameter.name] = wide
    return _valid_part(case, raised)


def fault_values(case: Case, given: Collection[str]) -> dict[str, int]:
    """Return larger budgets for the faults that are not `given`, if seatrial may choose them.

    It may not for a user's own scenario. A built-in mutant has the faults of its mutation test, unless the
    user has added a property.
    """
    scenario = case.scenario
    has_own_faults = scenario.find_mutation_test(case.mutant) and not case.added
    if has_own_faults or not strategy_of(scenario).offers(Generator.FAULTY_WALKS):
        return {}
    budgets = {
        name: value + FAULT_BUDGET  # a starting run may have used up the budget
        for name, value in case.values.items()
        if name in FAULT_COUNTERS and name not in given and value is not None
    }
    return {name: budgets[name] for name in _valid_part(case, {**budgets})}


def _valid_part(case: Case, raised: dict[str, int | None]) -> dict[str, int | None]:
    """Return the new parameter values, without those that the other values of a case rule out."""
    values = case.values
    if _are_valid(case, values | raised):
        return raised
    valid: dict[str, int | None] = {}
    for name, value in raised.items():
        if _are_valid(case, values | valid | {name: value}):
            valid[name] = value
    return valid


def _are_valid(case: Case, values: Mapping[str, object]) -> bool:
    """Return whether values are consistent, and allow the steps of the starting run, if there is one."""
    with suppress(WrongUsage):
        parameters = case.scenario.complete(values)
        if case.start is None:
            return True
        mutant = None if case.mutant is None else find_mutant(case.scenario, case.mutant)[0]
        system, _ = build_system(case.scenario.at(parameters), parameters, mutant)
        return len(follow(system, case.start.actions)) == len(case.start.actions)
    return False


def size_bounds(case: Case) -> dict[str, int | None]:
    """Return the values of the parameters that have a wide value, by the names that users see."""
    values = case.values
    return {
        parameter.shown_name: values[parameter.name]
        for parameter in case.scenario.parameters
        if parameter.wide != 0
    }


def all_bounds(case: Case) -> dict[str, int | None]:
    """Return the `size_bounds` and the other bounds of the system, except those of the `faults_off`."""
    sizes = size_bounds(case)
    listed = {*sizes, *faults_off(case)}
    limits = _system_limits(case)
    return sizes | {name: limit for name, limit in limits.items() if name.rpartition(".")[2] not in listed}


def faults_off(case: Case) -> list[str]:
    """Return the faults whose budget is 0, with or without a parameter, by the names that users see."""
    names = [parameter.shown_name for parameter in case.parameters_at_zero() if parameter.is_fault]
    names += [name for name, limit in _system_limits(case).items() if name in FAULT_COUNTERS and limit == 0]
    return list(dict.fromkeys(names))


def faults_never_taken(case: Case, weights: Mapping[str, float]) -> list[str]:
    """Return the `faults_off`, and the kinds of fault that have the weight 0."""
    disabled = faults_among(case.system, disabled_kinds(weights))
    return [*faults_off(case), *(f"{name} (weight 0)" for name in disabled)]


def _system_limits(case: Case) -> dict[str, int | None]:
    labels = {parameter.name: parameter.label for parameter in case.scenario.parameters}
    limits = {bound.name.replace("_", "-"): bound.limit for bound in case.system.bounds}
    return {labels.get(name) or name: limit for name, limit in limits.items()}
