"""Say how to repeat a finding in another scenario, or why a mutant may have survived."""

from collections.abc import Iterator

from attrs import evolve

from seatrial.checker._phases.known import Known, has_passed
from seatrial.checker._phases.question import Question
from seatrial.checker.case import Case
from seatrial.core._note import Note, NoteKind
from seatrial.support.text import Identifier, listed, say


def add(question: Question, known: Known) -> Known:
    """Add notes to the report of a check with a mutant."""
    report = known.report
    if report.case.mutant is None or report.case.witness:
        return known
    if report.result.violation and question.settings.properties:
        return known  # the command to repeat it would leave out the user's properties
    if report.result.violation:
        from seatrial.checker.reproduction import how_to_repeat  # noqa: PLC0415  # slow to import

        command = how_to_repeat(
            "check", report.case, question.given, [("--property", question.settings.property)]
        )
        return known.with_notes(*command)
    if has_passed(report):
        return known.with_notes(*why_it_survived(question, report.case))
    return known


def why_it_survived(question: Question, case: Case) -> Iterator[Note]:
    """Yield notes on why a mutant may have passed: a fault or a feature was left out."""
    off = [
        Identifier(parameter.shown_name)
        for parameter in case.parameters_at_zero()
        if parameter.name in question.given
        if parameter.is_fault or parameter.wide != 0 or parameter.default_value(case.values) != 0
    ]
    if off:
        yield Note(NoteKind.SURVIVOR, say("Your options turn off {}, which may hide a bug.", listed(off)))
    is_followed = question.settings.related or question.settings.asked
    if case.mutant and not is_followed and not case.scenario.find_mutation_test(case.mutant):
        notes = case.scenario.report_notes(evolve(case.context, is_survivor=True))
        yield from (note for note in notes if note.kind is NoteKind.SURVIVOR)
