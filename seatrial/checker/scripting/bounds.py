"""Keep a scenario's bounds out of the way of a script, and find the smallest ones that its trace needs.

A script runs on a system without bounds. But a budget also decides which actions a system has: with
``crashes=0`` there is none for a crash. So budgets start high, and double when a script uses one up.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from seatrial.checker.case import Case
from seatrial.checker.fuzzing.script import without_bounds as without_bounds  # noqa: PLC0414  # released here
from seatrial.checker.search.runs import IN_FLIGHT, states_of, usage
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import FAULT_COUNTERS
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, GlobalState, System

Values = Mapping[str, int | None]

INITIAL_BUDGET = 8
"""Enough for most scripts. A higher one adds actions, which slows building the system."""


def with_capacity(scenario: Scenario, values: Values) -> Values:
    """Return the values, with a larger network if its default is too small for the size that they give."""
    for capacity in ({}, *({IN_FLIGHT: 2**power} for power in range(2, 6))):
        with suppress(WrongUsage):
            scenario.complete({**capacity, **values})
            return {**capacity, **values}
    return values


def budgets_of(case: Case) -> list[str]:
    """Return the parameters that only bound a run."""
    names = {*FAULT_COUNTERS, *(bound.name.replace("_", "-") for bound in case.system.bounds)}
    parameters = (parameter for parameter in case.scenario.parameters if not parameter.is_switch)
    return [
        parameter.name
        for parameter in parameters
        if parameter.name in names and case.parameters.get(parameter.name) is not None
    ]


def raised(case: Case, values: Values, minimums: Mapping[str, int]) -> Values:
    """Return parameter values that are at least the `minimums`, as far as the scenario allows."""
    for name, minimum in minimums.items():
        if (value := values.get(name)) is not None and value < minimum:
            with suppress(WrongUsage):
                values = case.scenario.complete({**values, name: minimum})
    return values


def fitting(case: Case, system: System, states: Sequence[GlobalState]) -> list[Values]:
    """Return parameters that may allow a run of `system`, smallest first. `case` has the user's own."""
    used, budgets = usage(system, states), budgets_of(case)
    minimums = {name: used.get(name, 0) for name in budgets}
    if (capacity := case.parameters.get(IN_FLIGHT)) is not None:
        # A search that starts here needs room beside the messages that wait on a cut link.
        minimums[IN_FLIGHT] = max(used[IN_FLIGHT], len(states[-1].messages) + capacity)
    smallest = raised(case, case.parameters, minimums)
    return [smallest, raised(case, smallest, dict.fromkeys(budgets, 1))]


def least_case(
    given: Case, wide: Case, build: Callable[[Values], Case], run: Sequence[Action]
) -> tuple[Case, tuple[Action, ...], bool]:
    """Return the case with the least budgets for a run of `wide`, its actions, and if they exceed a bound.

    `given` has the user's own parameters, and `build` returns the case for others.
    """
    states = states_of(wide.system, run)
    for values in (*fitting(given, wide.system, states), wide.parameters):
        case = build(values)
        actions = follow(case.system, run)
        followed = states_of(case.system, actions)
        if len(actions) == len(run) and (not actions or followed[-1] == states[-1]):
            break
    results = map(case.system.step, followed, actions)
    return case, actions, any(result and result[1] for result in results)
