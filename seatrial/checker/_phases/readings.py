"""The phase that tries the other meanings of an ambiguous story; see `checker.trace._readings`."""

from contextlib import suppress

from seatrial.checker._phases.known import Known
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker.search.verdict import Verdict
from seatrial.checker.trace._choices import Choices
from seatrial.checker.trace._readings import warn_of_reading
from seatrial.core.errors import WrongUsage


def compare(question: Question, known: Known) -> Known:
    """Warn if a search over events has another verdict with a setting that its story's file leaves open."""
    report = known.report
    case = report.case
    if question.events is None or case.start is None or report.result.verdict is Verdict.INCOMPLETE:
        return known
    for name, value in Choices.read(case.start.trace, case.scenario, question.given).ambiguous:
        if value == case.values[name]:
            continue
        with suppress(WrongUsage):  # the story's steps rule that setting out
            run = SearchRun({**question.given, name: value}, question.first_limits, is_first=True)
            other = known.searches.run_once(run)
            if other.property_statuses() != report.property_statuses():
                verdict = " ".join([other.verdict.upper(), *other.result.violated])
                warn_of_reading(
                    case.start.trace, case.scenario, case.parameters, name, value, verdict=verdict
                )
    return known
