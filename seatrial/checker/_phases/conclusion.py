"""Decide the verdict from everything that the phases have seen."""

from collections.abc import Collection

from attrs import evolve

from seatrial.checker._phases.known import Known, capped_by_user, found_after, has_passed, stopped
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.sampled import failed_by_finding
from seatrial.checker.case import Case
from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict
from seatrial.core._note import Note, NoteKind
from seatrial.core.errors import WrongUsage
from seatrial.support.text import Identifier, listed, say


def conclude(question: Question, known: Known) -> Report:
    """Return the final report. A violation wins over a stall, and both win over a limit of the user's."""
    report = known.report
    if known.smaller_violation and not report.result.violated:
        report = found_after(report, known.smaller_violation)
    report = failed_by_finding(report)
    if report is not known.report:
        report = _with_needed_bounds(report, known.report.case, question.given)
    result = report.result
    is_stopped = result.verdict is Verdict.INCOMPLETE and not result.interrupted
    if is_stopped and result.violated and not report.case.witness:
        report = evolve(report, result=evolve(result, verdict=Verdict.VIOLATED))  # only its trace is missing
    if has_passed(report) and (limit := report.cut_short or capped_by_user(question, report)):
        report = stopped(evolve(report, cut_short=limit), limit)
    if question.settings.property is None:
        _refuse_violated_exemptions(question, report)
    return report


def _with_needed_bounds(found: Report, asked: Case, given: Collection[str]) -> Report:
    """Add a note that names the parameters in which a failing run differs from those that are `given`."""
    needed = found.case.shown_parameters
    changed = [
        Identifier(f"{parameter.shown_name} {needed.get(parameter.name)}")
        for parameter in found.case.scenario.parameters
        if parameter.name in given
        and needed.get(parameter.name) != asked.shown_parameters.get(parameter.name)
    ]
    if not changed:
        return found
    note = Note(NoteKind.REMARK, say("This run needs other bounds than yours: {}.", listed(changed)))
    return evolve(found, case=found.case.with_notes(note))


def _refuse_violated_exemptions(question: Question, report: Report) -> None:
    """Raise WrongUsage if ``never`` names a violated property, which the user has tried to switch off."""
    for name in question.never:
        for prop in report.case.scenario.named(name):
            if prop in report.case.checked and not prop.is_witness and prop.name in report.result.violated:
                raise WrongUsage(
                    f"never does not switch off the property {prop.name}; it only allows something not to "
                    "occur. Remove it, and select the properties to check with --property NAME,NAME"
                )
