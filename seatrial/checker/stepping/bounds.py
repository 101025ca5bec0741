"""Keep a scenario's bounds out of the way of a script, and find the smallest ones that its trace needs.

A script runs on a system without bounds. But a budget also decides which actions a system has: with
``crashes=0`` there is none for a crash. So budgets start high, and double when a script uses one up.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from seatrial.checker.case import Case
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
    """Return parameter values with a larger ``in-flight`` added, if the scenario rejects them without it.

    A large cluster may need more than the default capacity of the network. Powers of two up to 32 are tried.
    If none is accepted, the values are returned unchanged.
    """
    for capacity in ({}, *({IN_FLIGHT: 2**power} for power in range(2, 6))):
        with suppress(WrongUsage):
            scenario.complete({**capacity, **values})
            return {**capacity, **values}
    return values


def budgets_of(case: Case) -> list[str]:
    """Return the names of a case's *budgets*: the parameters that are set, and limit a counter or a fault.

    Examples are ``terms`` and ``crashes``.
    """
    names = {*FAULT_COUNTERS, *(bound.name.replace("_", "-") for bound in case.system.bounds)}
    parameters = (parameter for parameter in case.scenario.parameters if not parameter.is_switch)
    return [
        parameter.name
        for parameter in parameters
        if parameter.name in names and case.parameters.get(parameter.name) is not None
    ]


def raised(case: Case, values: Values, minimums: Mapping[str, int]) -> Values:
    """Return `values` with each parameter increased to its entry in `minimums`.

    A parameter is left alone if it is None, or if the case's scenario rejects the larger value.
    """
    for name, minimum in minimums.items():
        if (value := values.get(name)) is not None and value < minimum:
            with suppress(WrongUsage):
                values = case.scenario.complete({**values, name: minimum})
    return values


def fitting(case: Case, system: System, states: Sequence[GlobalState]) -> list[Values]:
    """Return candidates for the smallest parameter values that allow a run through `states` of `system`.

    The first raises the user's parameters in `case` to the amounts that the run has used. The second also
    raises every budget to at least 1, because a budget of 0 removes actions.
    """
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
    """Find the smallest budgets with which a scripted run can be repeated, for its trace.

    Args:
        given: The case with the user's own parameters.
        wide: The case with generous budgets, on which the script ran.
        build: Returns the case for other parameter values.
        run: The actions that the script took.

    Returns:
        The case with those budgets, the run as actions of that case, and whether a step exceeds a bound.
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
