"""Steer runs to the states of a scenario's reduced searches, which random failures rarely reach.

A search only proposes runs. They are taken and checked on the plain model, like any other.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from math import ceil
from random import Random
from typing import Any, NamedTuple

from seatrial.checker.case import Case
from seatrial.core.reduction import Exploration, PossibleViolation, Reduction
from seatrial.core.strategy import strategy_of
from seatrial.core.system import Action

CHEAP_SHARE = 0.06
"""The part of the effort for each search but the last, which is the deepest and gets the rest."""

MAX_POSSIBLE_VIOLATIONS = 10
"""A search ends after this many possible violations, since later ones mostly repeat them."""


class _Found(NamedTuple):
    exploration: Exploration
    states: list[PossibleViolation]
    suspected: list[PossibleViolation]


class Guide:
    """Proposes runs that lead to the states which a scenario's reduced searches find. Each search is cached.

    `build` returns the case for some parameter values.
    """

    def __init__(self, build: Callable[[Mapping[str, Any]], Case]) -> None:
        self._build = build
        self._found: dict[object, _Found] = {}

    def runs(
        self, case: Case, drawn: Collection[str], effort: int, random: Random
    ) -> Iterator[Sequence[Action]]:
        """Yield a run towards a suspected violation of each reduced search, and then one to a deep state.

        The searches share `effort` states, and run cheapest first. `drawn` names the parameters that vary
        between examples.
        """
        samples = []
        spent = 0
        searches = _searches(case, drawn) or _searches(case, ())
        for index, (reduction, values) in enumerate(searches):
            share = effort - spent if index == len(searches) - 1 else ceil(effort * CHEAP_SHARE)
            key = (reduction, share, *values.items())
            if key not in self._found:
                self._found[key] = _search(reduction, self._build(values), share)
            exploration, states, suspected = self._found[key]
            exploration.system = case.system  # so that attempts obey its bounds and fault budgets
            if suspected:
                yield random.choice(suspected).attempt(random)
            samples += states[len(states) // 2 :]
            spent += len(states)
        if samples:
            yield random.choice(samples).attempt(random)


def _searches(case: Case, drawn: Collection[str]) -> list[tuple[Reduction, dict[str, Any]]]:
    """Return the reduced searches that fit a case's cluster, each with its parameter values.

    A search that an earlier one contains is left out. They are planned for the defaults of the `drawn`
    parameters, so that all examples share one plan.
    """
    scenario = case.scenario
    bounds = {bound.name for bound in case.system.bounds}
    cluster = {name: value for name, value in case.parameters.items() if name not in bounds}
    fixed = {name: value for name, value in cluster.items() if name not in drawn}
    searches: list[tuple[Reduction, dict[str, Any]]] = []
    for search in strategy_of(scenario).reduced_searches(scenario.with_defaults(fixed)):
        reduction = search.reduction
        assert reduction is not None
        values = scenario.with_defaults({**fixed, **search.parameters})
        fits = all(values[name] == cluster[name] for name in cluster.keys() - reduction.bounds.keys())
        earlier = (other for method, other in searches if reduction.is_restricted or not method.is_restricted)
        if fits and not any(all(other[name] >= values[name] for name in bounds) for other in earlier):
            searches.append((reduction, values))
    return searches


def _search(reduction: Reduction, case: Case, effort: int, omitted: Collection[str] = ()) -> _Found:
    """Explore up to `effort` states with a reduction. Return them, and the suspected violations.

    If the reduction cannot decide, it runs again with the user's properties `omitted`.
    """
    monitor = case.rule_monitor or case.coverage
    monitored = object if monitor is None else monitor.protocol
    safety = [prop for prop in case.checked if not prop.is_witness and prop.name not in omitted]
    exploration = Exploration(case.parameters, case.system, safety, monitored.__base__ or object, monitored)
    found = _Found(exploration, [], [])
    with suppress(Exception):  # a mutant may fail in states that no run reaches
        for possible in filter(None, reduction.explore(exploration)):
            found.states.append(possible)
            if possible.names:
                found.suspected.append(possible)
            if len(found.states) >= effort or len(found.suspected) >= MAX_POSSIBLE_VIOLATIONS:
                return found
    if exploration.undecided_reason and case.added and not omitted:
        return _search(reduction, case, effort, case.added)
    return found
