"""The phase that checks a mutant in the related scenarios, which have the features that it changes.

`seatrial.checker.case.follow_mutant` chooses them. Each gets the searches and samples of a check of its own,
so naming that scenario repeats a finding.
"""

from attrs import evolve

from seatrial.checker._phases import further, sampled
from seatrial.checker._phases.advice import with_remarks
from seatrial.checker._phases.known import Known, has_passed, stopped
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import Run
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import Case, build_case
from seatrial.checker.report import Report
from seatrial.checker.search._stop import StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.errors import WrongUsage
from seatrial.support.text import say

MAX_STATES = 2_000_000
"""The limit on the first search of a related scenario, for which the user's bounds may be far too large."""


def check(question: Question, known: Known) -> Known:
    """Check each related scenario until one has a violation. After a stall, they are no longer sampled."""
    report = known.report
    if known.is_early or not has_passed(report) or report.case.has_own_bounds:
        return known
    for settings in question.settings.related:
        try:
            case = build_case(settings)
        except WrongUsage as error:
            report = with_remarks(report, say("{} could not run: {}.", settings.scenario, str(error)))
            continue
        inner = evolve(question, settings=settings, engine=evolve(question.engine, symmetric=False))
        inner_known = Known(Searches(inner, known.searches.listener), known.deepening_deadline)
        other = _search(inner, inner_known, case)
        if not (other.result.violated or other.result.interrupted or sampled.finding_of(report)):
            inner_known = sampled.run_samples(inner, inner_known.with_report(other), share=1)
            other = sampled.with_samples(inner, inner_known).report
        if other.result.violated:
            return known.with_report(other)
        report = _with_survival(question, report, other)
        if report.cut_short_by or report.result.stop:
            break
    return known.with_report(report)


def _search(question: Question, known: Known, case: Case) -> Report:
    """Run the first and the further searches of a related scenario, unless the user wants only one search."""
    if question.extent is Extent.ONE_SEARCH:
        return Report(case, Result(Verdict.INCOMPLETE, question.engine.name, 0, 0, 0, 0.0), None)
    first = known.searches.run(Run(question.given, question.later_limits).at_most(MAX_STATES))
    stop = first.result.stop
    if first.result.violated or case.has_own_bounds or (stop and stop.reason is not StopReason.STATES):
        return first
    return further.run_jobs(question, known, first, may_reduce=question.may_reduce)


def _with_survival(question: Question, report: Report, other: Report) -> Report:
    """Add what a related scenario without a violation has shown, and any limit that has ended it."""
    if sampled.finding_of(other):
        report = with_remarks(evolve(report, samples=other.samples), *other.case.warnings)
    elif other.samples or other.result.states:  # after a stall, with --no-deepen, nothing has run
        runs = other.samples.runs if other.samples else 0
        report = with_remarks(report, other.case.survival_remark(runs))
    stop = other.result.stop
    limit = question.later_limits.requested(stop)
    if limit is None and stop and stop.reason not in {StopReason.STATES, StopReason.ACTIONS}:
        return stopped(report, stop)
    cut_short_by = other.cut_short_by if limit is None else limit.text
    return evolve(report, cut_short_by=report.cut_short_by or cut_short_by)
