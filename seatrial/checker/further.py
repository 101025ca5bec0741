"""Run a scenario's further searches, which cover what its default bounds leave out.

They look only for violations. Whether the expected things happened is judged on the first search alone.
"""

from collections.abc import Callable, Mapping

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import FurtherSearch
from seatrial.support.text import say

Search = Callable[[Mapping[str, object], Limits], Report]

MAX_STATES = 200_000
"""The limit on a further search to which the user has added faults or servers, since its size is unknown."""

MAX_REFERENCE_STATES = 10_000
"""The limit on a further search with the reference engine, which is about a hundred times slower."""

FIRST_PURPOSE = say("the first search")


def search_further(first: Report, search: Search, given: Mapping[str, object], limits: Limits) -> Report:
    """Run the further searches of a scenario until one finds a violation.

    Args:
        first: The report of the search with the `given` parameters.
        search: Runs one search, with the same mutant, properties and options.
        given: The parameters that the user has set. Every search obeys them.
        limits: The limits that the user has set. Those on states and depth apply to each search.

    Returns:
        The report of the search that found a violation, or else `first`, with a summary of the others.
    """
    case = first.case
    if first.result.verdict not in {Verdict.HOLDS, Verdict.VACUOUS} or _has_own_bounds(case):
        return first
    declared = case.scenario.further_searches(case.scenario)
    planned = [further for further in declared if _is_allowed(further, case, given)]
    skipped = tuple(further.purpose for further in declared if further not in planned)
    first = evolve(first, skipped_searches=skipped)
    is_plain = case.parameters == case.scenario.complete({})
    limits = _capped(limits, first, is_plain=is_plain)
    for further in planned:
        report = search({**further.parameters, **given}, limits)
        result = report.result
        if result.violated:
            return evolve(report, other_searches=(_summary(FIRST_PURPOSE, first), *first.other_searches))
        first = evolve(first, other_searches=(*first.other_searches, _summary(further.purpose, report)))
        # A pass must not depend on the speed of the machine. Limits on states and depth do not.
        if result.stopped_by and not limits.reached(result.states, result.depth):
            stopped = evolve(
                first.result,
                verdict=Verdict.INCOMPLETE,
                stopped_by=result.stopped_by,
                interrupted=result.interrupted,
            )
            return evolve(first, result=stopped, primary_verdict=Verdict.INCOMPLETE)
    return first


def _has_own_bounds(case: Case) -> bool:
    """Return whether the question is about certain bounds: a built-in mutant's, a run's or a witness's."""
    is_built_in = any(test.mutant.name == case.mutant for test in case.scenario.mutation_tests)
    return is_built_in or case.start is not None or case.witness is not None


def _is_allowed(further: FurtherSearch, case: Case, given: Mapping[str, object]) -> bool:
    """Return whether a search agrees with what the user has asked for."""
    scenario = case.scenario
    values = scenario.with_defaults(case.parameters)
    for parameter in scenario.parameters:
        name = parameter.name
        if name in given and parameter.wide != 0:  # the user has chosen the size of the search
            return False
        if further.parameters.get(name, values[name]) == values[name]:
            continue
        # An added property may rightly assume the size of the cluster, and the faults that are off.
        is_fewer_faults = parameter.is_fault and further.parameters[name] == 0
        if name in given or (case.added and parameter.wide == 0 and not is_fewer_faults):
            return False
    try:
        return scenario.complete({**further.parameters, **given}) != case.parameters
    except WrongUsage:
        return False


def _capped(limits: Limits, first: Report, *, is_plain: bool) -> Limits:
    """Add a limit on states where the cost of a further search was not measured, unless the user set one."""
    if limits.states is not None:
        return limits
    if first.result.engine == REFERENCE:
        return evolve(limits, states=MAX_REFERENCE_STATES)
    return limits if is_plain else evolve(limits, states=MAX_STATES)


def _summary(purpose: str, report: Report) -> SearchSummary:
    case = report.case
    result = report.result
    if result.verdict is Verdict.VACUOUS and purpose != FIRST_PURPOSE:
        result = evolve(result, verdict=Verdict.HOLDS)
    uncalled = () if case.coverage is None else case.coverage.never_called()
    parameters = case.scenario.display_values(case.parameters)
    return SearchSummary(purpose, parameters, result, report.rule_calls, uncalled)
