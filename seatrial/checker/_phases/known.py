"""`Known`, which each phase of a check passes to the next, and the ways in which phases combine reports."""

from attrs import evolve, frozen

from seatrial.checker._finding import Sample, Samples
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import Case
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search._stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Verdict
from seatrial.core._note import Note
from seatrial.support.text import say

FIRST_PURPOSE = say("the first search")


@frozen
class Known:
    """The results of a check so far.

    Attributes:
        searches: The exhaustive searches. It runs those that are new.
        postponed: The forms of the first search that were found to be large, the latest one last.
        is_postponed: Whether the `report` has only the beginning of that latest one.
        smaller: The search of the largest smaller group, if there was one.
        smaller_violation: The report of that search, if it violates one of the scenario's own properties.
        faulty: The random runs with the faults that are off by default.
        samples: The sampled searches, which may have run before the report could include them.
        related_samples: Those of each related scenario.
    """

    searches: Searches
    _report: Report | None = None
    postponed: tuple[SearchRun, ...] = ()
    is_postponed: bool = False
    smaller: SearchSummary | None = None
    smaller_violation: Report | None = None
    faulty: Sample | None = None
    samples: Samples | None = None
    related_samples: tuple[tuple[Case, Samples], ...] = ()

    @property
    def has_report(self) -> bool:
        return self._report is not None

    @property
    def report(self) -> Report:
        """The report of the search that found a violation, or else of the first. It lists the others."""
        assert self._report is not None, "the first phase sets it"
        return self._report

    def with_report(self, report: Report) -> "Known":
        return evolve(self, report=report)

    def with_notes(self, *notes: Note) -> "Known":
        """Add notes to the report."""
        return self.with_report(evolve(self.report, case=self.report.case.with_notes(*notes)))


def has_passed(report: Report) -> bool:
    """Return whether a search has visited every state without finding a violation."""
    return report.result.verdict in {Verdict.HOLDS, Verdict.VACUOUS}


def is_open(report: Report) -> bool:
    """Return whether other searches should look for a violation that the first has not found.

    A limit on states or depth applies to each search, so a mutant's bug may still show in a smaller one.
    """
    stop = report.result.stop
    is_capped = stop is not None and stop.reason in {StopReason.STATES, StopReason.ACTIONS}
    return has_passed(report) or (is_capped and bool(report.case.mutant) and not report.result.violated)


def stopped(report: Report, stop: Stop) -> Report:
    """Return the report after a later search was stopped. It is INCOMPLETE unless it has a violation."""
    if report.result.violated:
        return evolve(report, result=evolve(report.result, is_interrupted_later=stop == CTRL_C))
    result = evolve(report.result, verdict=Verdict.INCOMPLETE, stop=stop)
    return evolve(report, result=result, primary_verdict=Verdict.INCOMPLETE, own_result=report.result)


def capped_by_user(question: Question, report: Report) -> Stop | None:
    """Return the user's limit on states or depth, if it has ended one of the searches of a report."""
    results = [report.result, *(search.result for search in report.other_searches)]
    limits = (question.limits.reached(result.states, result.depth) for result in results if result.stop)
    return next(filter(None, limits), None)


def found_after(first: Report, found: Report) -> Report:
    """Return the report of a later search's violation, with the searches of the `first` report listed."""
    return evolve(
        found, other_searches=(SearchSummary.of(first, FIRST_PURPOSE, is_first=True), *first.other_searches)
    )


def with_doubt(report: Report, doubt: str | None) -> Report:
    """Return the report with `doubt`, the reason why a reduction could not decide the check, if any."""
    return report if doubt is None else evolve(report, result=evolve(report.result, doubt=doubt))
