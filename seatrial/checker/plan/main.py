"""The stages of the search that the user has asked for, and of those that stand in for it if it is large."""

from functools import partial

from attrs import evolve

from seatrial.checker.plan import extra
from seatrial.checker.plan.extra_plan import MAX_REDUCED_STATES, plan_jobs
from seatrial.checker.plan.outcome import (
    Outcome,
    found_after,
    has_passed,
    of_main_search,
    with_needed_bounds,
    with_undecided_reason,
)
from seatrial.checker.plan.question import Method, Question
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.plan.stage import CheckStage
from seatrial.checker.report import SearchSummary
from seatrial.core.errors import WrongUsage
from seatrial.support.text import say

LARGE_STATES = 500_000
LARGE_REDUCED_STATES = 5_000
"""The states of `FIRST_STATES`, for the engine and for a reduction."""

SMALLER_GROUP_STATES = 10_000_000
"""The states that the engine may visit for a smaller group."""


def _search(question: Question, _: Outcome, searcher: Searcher, *, is_brief: bool = False) -> Outcome:
    """Run the main search, with the scenario's reduction if that can decide it, and otherwise the engine."""
    limits = searcher.resources.limits
    reason = None
    if reduced := _reduced_run(question, searcher):
        report = searcher.run(reduced.at_most(LARGE_REDUCED_STATES if is_brief else None))
        reason = report.result.undecided_reason
        if reason is None or report.result.violated:
            return of_main_search(report, limits)
    run = searcher.main_run(question.given)
    report = searcher.run(run.at_most(LARGE_STATES if is_brief else None))
    if report.result.violated or report.case.has_own_bounds:  # no other stage applies, so finish it now
        report = searcher.run(run)
    return of_main_search(with_undecided_reason(report, reason), limits)


def _search_rest(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    outcome = _search(question, earlier, searcher)
    if earlier.main.result.method and not outcome.main.result.method:
        # The engine has taken over from the reduction, and has extra searches of its own.
        so_far = earlier.then(outcome)
        if extra.SEARCHES.is_due(question, so_far):
            return outcome.then(extra.SEARCHES.run(question, so_far, searcher))
    return outcome


def _reduced_run(question: Question, searcher: Searcher) -> SearchRun | None:
    search = question.main_reduction
    if search is None:
        return None
    run = searcher.main_run({**question.given, **search.parameters})
    return evolve(run, reduction=search.reduction, is_main=False)


def _search_smaller_groups(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    """Search ever larger groups below the user's size, and announce the verdict of the largest that ends.

    A violation of a property that the user has added is no failure, because it may rely on the size.
    """
    main = earlier.main
    reduced = _reduced_run(question, searcher) if main.result.method else None
    run = reduced or searcher.later_run(question.given)
    largest = None
    notice = None
    for change in question.strategy.smaller_groups(main.case.parameters):
        smaller = evolve(run, never=()).with_settings(given={**run.settings.given, **change})
        try:
            report = searcher.run(smaller.at_most(MAX_REDUCED_STATES if reduced else SMALLER_GROUP_STATES))
        except WrongUsage:  # the user's code may refuse fewer members
            continue
        result = report.result
        if set(result.violated).difference(main.case.added):
            found = with_needed_bounds(report, question, main)
            return Outcome(found=found_after(main, earlier.other_searches, found))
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
    if notice:
        searcher.listener.on_notice(notice)
    return Outcome(smaller=largest)


def _has_longer_trace(_: Question, earlier: Outcome) -> bool:
    """Return whether a search has found a violation, but the engine has not tried the user's own bounds."""
    main = earlier.main
    found = earlier.found or main
    is_here = bool(found.result.violated) and found.case.name == main.case.name
    return is_here and bool(main.result.method or earlier.is_main_unfinished)


def _search_shortest_trace(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    """Look for the violation breadth-first, and with the user's bounds. Keep the trace at hand otherwise."""
    searcher.listener.on_notice(
        "a violation was found; searching for its shortest trace. Ctrl-C prints the one at hand"
    )
    report = searcher.run(searcher.later_run(question.given).at_most(extra.SHORTEST_STATES))
    if report.trace:
        return Outcome(found=report)
    if report.result.interrupted:
        raise KeyboardInterrupt
    if earlier.main.result.method and has_passed(report) and not report.case.has_own_bounds:
        # A reduction covers more than the user's bounds, so the violation may need those of an extra search.
        jobs, _ = plan_jobs(report, question.given, is_slow=searcher.is_slow)
        if shortest := extra.shortest_of(searcher, searcher.later_run({}), jobs):
            return Outcome(found=found_after(report, (), shortest))
    return Outcome()


def _is_unfinished(_: Question, earlier: Outcome) -> bool:
    return not earlier.is_decided and bool(earlier.is_main_unfinished)


_stage = partial(CheckStage, method=Method.STATES)

ALL_STATES = _stage("states", _search, purpose=say("every state within the bounds"))
FIRST_STATES = _stage(
    "states", partial(_search, is_brief=True), purpose=say("the first states within the bounds")
)
SMALLER_GROUPS = _stage(
    "smaller-groups", _search_smaller_groups, _is_unfinished, purpose=say("smaller groups")
)
REMAINING_STATES = _stage(
    "states", _search_rest, _is_unfinished, purpose=say("the remaining states within the bounds")
)
SHORTEST_TRACE = _stage(
    "shortest-trace", _search_shortest_trace, _has_longer_trace, purpose=say("a shortest trace")
)
