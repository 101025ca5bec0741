"""The stages of the search that the user has asked for, and of those that stand in for it if it is large."""

from functools import partial

from attrs import evolve

from seatrial.checker.plan import further
from seatrial.checker.plan.further_plan import MAX_REDUCED_STATES
from seatrial.checker.plan.question import Method
from seatrial.checker.plan.results import Results, found_after, has_passed, with_doubt
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.stage import Stage
from seatrial.checker.report import SearchSummary
from seatrial.core.errors import WrongUsage
from seatrial.support.text import say

LARGE_STATES = 500_000
LARGE_REDUCED_STATES = 5_000
"""The states of `FIRST_STATES`, for the engine and for a reduction."""

SMALLER_GROUP_STATES = 10_000_000
"""The states that the engine may visit for a smaller group."""


def _search(results: Results, *, is_brief: bool = False) -> None:
    """Run the main search, with the scenario's reduction if that can decide it, and otherwise the engine."""
    doubt = None
    if reduced := _reduced_run(results):
        report = results.searches.run(reduced.at_most(LARGE_REDUCED_STATES if is_brief else None))
        doubt = report.result.doubt
        if doubt is None or report.result.violated:
            results.set_main(report)
            return
    run = results.main_run(results.question.given)
    report = results.searches.run(run.at_most(LARGE_STATES if is_brief else None))
    if report.result.violated or report.case.has_own_bounds:  # no other stage applies, so finish it now
        report = results.searches.run(run)
    results.set_main(with_doubt(report, doubt))


def _search_rest(results: Results) -> None:
    was_reduced = results.main.result.method
    _search(results)
    if was_reduced and not results.main.result.method and results.is_open():
        further.SEARCHES.run(results)  # the engine has taken over, and has further searches of its own


def _reduced_run(results: Results) -> SearchRun | None:
    search = results.question.main_reduction
    if search is None:
        return None
    run = results.main_run({**results.question.given, **search.parameters})
    return evolve(run, reduction=search.reduction, is_main=False)


def _search_smaller_groups(results: Results) -> None:
    """Search ever larger groups below the user's size, and announce the verdict of the largest that ends.

    A violation of a property that the user has added is no failure, because it may rely on the size.
    """
    case = results.main.case
    reduced = _reduced_run(results) if results.main.result.method else None
    run = reduced or results.later_run(results.question.given)
    largest = None
    notice = None
    for change in results.question.strategy.smaller_groups(case.parameters):
        smaller = evolve(run, never=()).with_settings(given={**run.settings.given, **change})
        try:
            report = results.searches.run(
                smaller.at_most(MAX_REDUCED_STATES if reduced else SMALLER_GROUP_STATES)
            )
        except WrongUsage:  # the user's code may refuse fewer members
            continue
        result = report.result
        if set(result.violated).difference(case.added):
            results.found = results.after_main(report)
            return
        if result.interrupted:
            raise KeyboardInterrupt
        if result.stop:
            break
        largest = SearchSummary.of(report, say("a smaller group"))
        size = ", ".join(f"{name} {value}" for name, value in change.items())
        verdict = " ".join([largest.result.verdict.value.upper(), *result.violated])
        notice = f"this search is large; with {size} instead, the verdict is {verdict}"
        if result.violated:
            break
    if largest and notice:
        results.searches.listener.on_notice(notice)
        results.smaller = largest


def _has_longer_trace(results: Results) -> bool:
    """Return whether a search has found a violation, but the engine has not tried the user's own bounds."""
    main = results.main
    found = results.found or main
    is_here = bool(found.result.violated) and found.case.name == main.case.name
    return is_here and bool(main.result.method or results.is_main_unfinished)


def _search_shortest_trace(results: Results) -> None:
    """Look for the violation breadth-first, and with the user's bounds. Keep the trace at hand otherwise."""
    results.searches.listener.on_notice(
        "a violation was found; searching for its shortest trace. Ctrl-C prints the one at hand"
    )
    report = results.searches.run(results.later_run(results.question.given).at_most(further.SHORTEST_STATES))
    if report.trace:
        results.found = report
    elif report.result.interrupted:
        raise KeyboardInterrupt
    elif results.main.result.method and has_passed(report) and not report.case.has_own_bounds:
        shortest = further.shortest_of(results, results.later_run({}), further.jobs_after(results, report))
        results.found = found_after(report, [], shortest) if shortest else results.found


def _is_unfinished(results: Results) -> bool:
    return not results.is_decided and results.is_main_unfinished


ALL_STATES = Stage(say("every state within the bounds"), Method.STATES, _search)
FIRST_STATES = Stage(
    say("the first states within the bounds"), Method.STATES, partial(_search, is_brief=True)
)
SMALLER_GROUPS = Stage(say("smaller groups"), Method.STATES, _search_smaller_groups, _is_unfinished)
REMAINING_STATES = Stage(
    say("the remaining states within the bounds"), Method.STATES, _search_rest, _is_unfinished
)
SHORTEST_TRACE = Stage(say("a shortest trace"), Method.STATES, _search_shortest_trace, _has_longer_trace)
