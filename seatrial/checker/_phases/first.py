"""The first phase: the search that the user has asked for, by the engine or the scenario's reduction."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.checker._phases.further_plan import is_valid
from seatrial.checker._phases.known import Known, has_passed, with_doubt
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker.case import resolve_scenario
from seatrial.checker.search._stop import Stop, StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.scenario import Scenario
from seatrial.core.strategy import strategy_of
from seatrial.support.text import say

LARGE_STATES = 500_000
LARGE_REDUCED_STATES = 5_000
"""A first search that is larger than this is postponed."""

SMALL_LIMIT = 100_000
QUICK_REDUCED_STATES = 400
"""A limit of at most `SMALL_LIMIT` states asks for a short check. A reduction is slow, so the correct
protocol then uses one only if it ends within `QUICK_REDUCED_STATES`. A mutant keeps it, to find the bug."""

SYMMETRY_STATES = 1_000_000
"""The states that the engine may count for ``--symmetry``, after a reduction has given the verdict."""


def search(question: Question, known: Known) -> Known:
    """Run the search that the user has asked for, and return `known`, the results so far, with its report.

    If the scenario has a suitable reduction, that is tried first, and the ordinary search runs if it gives no
    verdict. A large search may be cut short and marked `Known.is_postponed`, so that cheaper searches can run
    before a later call repeats it in full.
    """
    known = evolve(known, is_postponed=False)
    searches = known.searches
    plain = SearchRun(question.given, question.first_limits, is_first=True)
    if question.extent is Extent.ONE_SEARCH or not question.may_reduce_first:
        return known.with_report(searches.run(plain))
    scenario = resolve_scenario(question.settings.scenario)
    mutant = question.settings.mutant
    test = scenario.find_mutation_test(mutant)
    given = {**test.parameters, **question.given} if test else question.given
    if not is_valid(scenario, given):  # the search explains what is invalid
        return known.with_report(searches.run(plain))
    values = scenario.complete(given)
    doubt: str | None = None
    if reduced := _main_reduction(question, scenario, values):
        if mutant is None and reduced.reduction and _is_too_slow(reduced, known):
            doubt = say("{} needs --max-states above {}", reduced.reduction.name, f"{SMALL_LIMIT:,}")
            return known.with_report(with_doubt(searches.run(plain), doubt))
        known = _run_or_postpone(known, reduced, LARGE_REDUCED_STATES)
        doubt = known.report.result.doubt
        if doubt is None or known.report.result.violated:
            return _with_symmetry_counts(known, plain)
    if question.given and (
        scenario.further_searches(scenario) or strategy_of(scenario).smaller_groups(values)
    ):
        known = _run_or_postpone(known, plain, LARGE_STATES)
        return known.with_report(with_doubt(known.report, doubt))
    return known.with_report(with_doubt(searches.run(plain), doubt))


def _main_reduction(question: Question, scenario: Scenario, values: Mapping[str, Any]) -> SearchRun | None:
    """Return the search with a reduction that can replace the engine's, if there is one."""
    given = question.given
    if "in-flight" in given:
        return None
    for main in strategy_of(scenario).reduced_searches(values):
        agrees = all(values[name] == value for name, value in main.parameters.items() if name in given)
        if (
            main.reduction
            and main.reduction.is_main
            and agrees
            and is_valid(scenario, {**values, **main.parameters})
        ):
            return SearchRun(
                {**given, **main.parameters}, question.first_limits, main.reduction, is_first=True
            )
    return None


def _is_too_slow(reduced: SearchRun, known: Known) -> bool:
    """Return whether the user has asked for a short check, which a reduction would not finish quickly."""
    if reduced.limits.states is None or reduced.limits.states > SMALL_LIMIT:
        return False
    quick = known.searches.run(reduced.at_most(QUICK_REDUCED_STATES)).result
    return quick.doubt is None and _is_cut_short(quick)


def _run_or_postpone(known: Known, run: SearchRun, large: int) -> Known:
    """Run a search. If it has more than `large` states, postpone it once."""
    if run in known.postponed:
        report = known.searches.run(run)
        if report.result.verdict is Verdict.INCOMPLETE:  # the early searches are then all that has finished
            early = (known.smaller, *known.report.other_searches)
            report = evolve(report, other_searches=tuple(filter(None, early)))
        return known.with_report(report)
    capped = run.at_most(large)
    probe = known.searches.run(capped)
    result = probe.result
    if capped == run or result.stop != Stop.at_limit(StopReason.STATES, large) or result.doubt:
        return known.with_report(probe)
    if result.violated or probe.case.has_own_bounds:
        return known.with_report(known.searches.run(run))
    return evolve(known, report=probe, postponed=(*known.postponed, run), is_postponed=True)


def _with_symmetry_counts(known: Known, plain: SearchRun) -> Known:
    """With ``--symmetry``, replace a reduction's pass by the engine's report, if that search is small.

    Only the engine counts the states that symmetry merges.
    """
    if not known.report.symmetric or not has_passed(known.report):
        return known
    counted = known.searches.run(plain.at_most(SYMMETRY_STATES))
    return known if _is_cut_short(counted.result) else known.with_report(counted)


def _is_cut_short(result: Result) -> bool:
    return result.verdict is Verdict.INCOMPLETE and not result.interrupted
