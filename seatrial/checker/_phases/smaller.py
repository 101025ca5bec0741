"""The phase that searches smaller groups while the first search is postponed."""

from attrs import evolve

from seatrial.checker._phases.further_plan import MAX_REDUCED_STATES
from seatrial.checker._phases.known import Known, stopped
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker.report import SearchSummary
from seatrial.core.errors import WrongUsage
from seatrial.core.strategy import strategy_of
from seatrial.support.text import say

MAX_STATES = 10_000_000
"""The states that the engine may visit for a smaller group."""


def search(_: Question, known: Known) -> Known:
    """Search ever larger groups below the user's size, and announce the verdict of the largest that ends.

    A violation fails the check unless a later search finds one at the user's size. That of a property of the
    user's does not, because it may rely on the size.
    """
    first = known.postponed[-1]
    case = known.report.case
    largest = None
    notice = None
    for change in strategy_of(case.scenario).smaller_groups(case.parameters):
        run = SearchRun({**first.given, **change}, first.limits, first.reduction)
        try:
            report = known.searches.run_early(
                run.at_most(MAX_REDUCED_STATES if first.reduction else MAX_STATES)
            )
        except WrongUsage:  # the user's code may refuse fewer members
            continue
        result = report.result
        if result.stop and result.interrupted:
            return known.with_report(stopped(known.report, result.stop))
        if result.stop:
            break
        largest = SearchSummary.of(report, say("a smaller group"))
        size = ", ".join(f"{name} {value}" for name, value in change.items())
        verdict = " ".join([largest.result.verdict.value.upper(), *result.violated])
        notice = f"this search is large; with {size} instead, the verdict is {verdict}"
        if set(result.violated).difference(case.added):
            known = evolve(known, smaller_violation=report)
        if result.violated:
            break
    if notice:
        known.searches.listener.on_notice(notice)
    return evolve(known, smaller=largest)
