"""Run a scenario's further searches, which cover what its default bounds leave out.

They look only for violations. Whether the expected things happened is judged on the first search alone.
"""

from collections.abc import Callable, Mapping, Sequence

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.budget import requested_limit
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.verdict import Limits, Verdict, not_started
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import FurtherSearch
from seatrial.support.text import say

Search = Callable[[Mapping[str, object], Limits], Report]

MAX_STATES = 50_000
"""The limit on a further search with parameters of the user's, since its size is then unknown."""

MAX_REFERENCE_STATES = 10_000
"""The limit on a further search with the reference engine, which is about a hundred times slower."""

FIRST_PURPOSE = say("the first search")


def search_further(
    first: Report, search: Callable[..., Report], given: Mapping[str, object], limits: Limits
) -> Report:
    """Run the further searches of a scenario until one finds a violation.

    Args:
        first: The report of the search with the `given` parameters.
        search: Runs one search, with the same mutant, properties and options. It takes parameters, limits
            and optionally ``properties``, which replaces the added ones.
        given: The parameters that the user has set. Every search obeys them.
        limits: The limits that the user has set. Those on states and depth apply to each search. Those on
            time and memory end the further searches, and leave the verdict of the first.

    Returns:
        The report of the search that found a violation, or else `first`, with a summary of the others.
    """
    case = first.case
    if first.result.verdict not in {Verdict.HOLDS, Verdict.VACUOUS} or _has_own_bounds(case):
        return first
    declared = case.scenario.further_searches(case.scenario)
    planned = [further for further in declared if _is_allowed(further, case, given)]
    has_size_bound = any(item.name in given and item.wide != 0 for item in case.scenario.parameters)
    is_partial = any(prop not in case.checked for prop in case.scenario.properties)
    is_about_added = is_partial and bool(case.added)
    if has_size_bound or is_about_added:
        planned = [further for further in planned if not _changes_setting(further, case)]
    skipped = tuple(further.purpose for further in declared if further not in planned)
    first = evolve(first, skipped_searches=skipped)
    is_plain = case.parameters == case.scenario.complete({})
    shared_limits = _capped(limits, first, is_plain=is_plain)
    while planned:
        further = planned.pop(0)
        limits = evolve(shared_limits, states=shared_limits.states or further.max_states)
        purpose = further.purpose
        # An added property may rightly assume the size of the cluster, and the faults that are off.
        if case.added and _changes_setting(further, case):
            purpose = say("{}, without your properties", purpose)
            report = search({**further.parameters, **given}, limits, properties=())
        else:
            report = search({**further.parameters, **given}, limits)
        result = report.result
        if result.violated:
            return evolve(report, other_searches=(_summary(FIRST_PURPOSE, first), *first.other_searches))
        first = evolve(first, other_searches=(*first.other_searches, _summary(purpose, report)))
        if not result.interrupted and (limit := requested_limit(result.stopped_by or "", limits)):
            return _cut_short(first, limit, planned, given)
        # By default, a pass must not depend on the machine. Limits on states and depth do not.
        if result.stopped_by and not limits.reached(result.states, result.depth):
            stopped = evolve(
                first.result,
                verdict=Verdict.INCOMPLETE,
                stopped_by=result.stopped_by,
                interrupted=result.interrupted,
            )
            return evolve(first, result=stopped, primary_verdict=Verdict.INCOMPLETE)
    return first


def _cut_short(
    report: Report, limit: str, remaining: Sequence[FurtherSearch], given: Mapping[str, object]
) -> Report:
    """Record the limit that ended the further searches, and list the remaining ones as unfinished."""
    scenario = report.case.scenario
    result = not_started(limit, report.result.engine)
    searches = list(report.other_searches)
    for further in remaining:
        parameters = scenario.display_values(scenario.complete({**further.parameters, **given}))
        searches.append(SearchSummary(further.purpose, parameters, result, None, ()))
    return evolve(report, other_searches=tuple(searches), cut_short_by=limit)


def _has_own_bounds(case: Case) -> bool:
    """Return whether the question is about certain bounds: a built-in mutant's, a run's or a witness's."""
    is_built_in = any(test.mutant.name == case.mutant for test in case.scenario.mutation_tests)
    return is_built_in or case.start is not None or case.witness is not None


def _is_allowed(further: FurtherSearch, case: Case, given: Mapping[str, object]) -> bool:
    """Return whether a search agrees with the parameters that the user has set."""
    scenario = case.scenario
    values = scenario.with_defaults(case.parameters)
    essential = further.parameters.keys() - further.flexible
    if any(further.parameters[name] != values[name] for name in given if name in essential):
        return False
    try:
        return scenario.complete({**further.parameters, **given}) != case.parameters
    except WrongUsage:
        return False


def _changes_setting(further: FurtherSearch, case: Case) -> bool:
    """Return whether a search adds a fault or changes the cluster, and not only its size bounds."""
    values = case.scenario.with_defaults(case.parameters)
    for parameter in case.scenario.parameters:
        value = further.parameters.get(parameter.name, values[parameter.name])
        removes_fault = parameter.is_fault and value == 0
        if value != values[parameter.name] and parameter.wide == 0 and not removes_fault:
            return True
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
