"""The phase that checks a mutant in the related scenarios, which have the features that it changes.

`seatrial.checker.case.follow_mutant` chooses them. Each gets the searches and samples of a check of its own,
so naming that scenario repeats a finding.
"""

from attrs import evolve

from seatrial.checker._phases import further, sampled
from seatrial.checker._phases.known import Known, capped_by_user, is_open, stopped
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import Case, build_case, try_related
from seatrial.checker.report import Report
from seatrial.checker.search._stop import StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core._note import Note

MAX_STATES = 2_000_000
"""The limit on the first search of a related scenario, for which the user's bounds may be far too large."""


def check(question: Question, known: Known) -> Known:
    """Check each related scenario until one has a violation, or a limit ends the check."""
    report = known.report
    if not is_open(report) or report.case.has_own_bounds:
        return known
    notes: list[Note] = []
    capped = None
    for case in try_related(question.settings, build_case, notes.append):
        other = _check_case(question, known.with_report(report), case)
        if other.result.violated:
            return known.with_report(other)
        if other.samples:
            known = evolve(known, related_samples=(*known.related_samples, (case, other.samples)))
        if sampled.finding_of(other):
            report = evolve(report, samples=other.samples)
        elif other.samples or other.result.states:  # after a stall, with --no-deepen, nothing has run
            notes.append(case.survival_note(other.samples.runs if other.samples else 0))
        capped = capped or capped_by_user(question, other)
        report = evolve(report, rule_calls=other.most_deviating_calls(report.rule_calls))
        report = _with_limit_of(question, report, other)
        if report.cut_short or not is_open(report):
            break
    return known.with_report(evolve(report, cut_short=report.cut_short or capped)).with_notes(*notes)


def _check_case(question: Question, known: Known, case: Case) -> Report:
    """Search a related scenario unless the user wants one search, and sample it unless a stall is known."""
    assert case.origin is not None
    question = evolve(question, settings=case.origin, engine=evolve(question.engine, symmetric=False))
    inner = Known(Searches(question, known.searches.listener, known.searches.work))
    report = Report(case, Result(Verdict.INCOMPLETE, question.engine.name, 0, 0, 0, 0.0), None)
    if question.extent is not Extent.ONE_SEARCH:
        report = inner.searches.run(SearchRun(question.given, question.later_limits).at_most(MAX_STATES))
        stop = report.result.stop
        if not (
            report.result.violated or case.has_own_bounds or (stop and stop.reason is not StopReason.STATES)
        ):
            report = further.run_jobs(question, inner, report)
    if report.result.violated or report.result.interrupted or sampled.finding_of(known.report):
        return report
    return sampled.with_samples(question, sampled.run_samples(question, inner.with_report(report), 1)).report


def _with_limit_of(question: Question, report: Report, other: Report) -> Report:
    """Return `report` with the limit, if any, that ended the check of a related scenario in `other`."""
    stop = other.result.stop
    limit = question.later_limits.requested(stop)
    if limit is None and stop and stop.reason not in {StopReason.STATES, StopReason.ACTIONS}:
        return stopped(report, stop)
    return evolve(report, cut_short=report.cut_short or limit or other.cut_short)
