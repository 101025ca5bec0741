"""The last phase: say how to repeat a finding in another scenario, or why a mutant may have survived."""

from collections.abc import Iterator

from attrs import evolve

from seatrial.checker._phases.known import Known, has_passed
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.sampled import finding_of
from seatrial.checker.case import Case
from seatrial.checker.report import Report
from seatrial.registry.catalogue import find_protocol
from seatrial.registry.local import LocalName
from seatrial.support.text import Identifier, joined, say


def add(question: Question, known: Known) -> Known:
    """Add remarks to the report of a check with a mutant."""
    report = known.report
    if known.is_early or report.case.mutant is None or report.case.witness:
        return known
    finding = finding_of(report)
    if report.trace or finding:
        case = finding.case if finding and finding.case else report.case
        return known.with_report(with_remarks(report, *_how_to_repeat(question, case)))
    if has_passed(report):
        return known.with_report(with_remarks(report, *_why_it_survived(question, report.case)))
    return known


def with_remarks(report: Report, *remarks: str) -> Report:
    return evolve(report, case=evolve(report.case, warnings=(*report.case.warnings, *remarks)))


def _how_to_repeat(question: Question, case: Case) -> list[str]:
    if case.origin is None or case.origin.asked is None or isinstance(case.mutant, LocalName):
        return []
    from seatrial.checker.reproduction import command_line, options_of  # noqa: PLC0415  # slow to import

    options = [*options_of(case.scenario, question.given, always=question.given)]
    if question.settings.property:
        options += ["--property", question.settings.property]
    if question.extent is Extent.ONE_SEARCH:
        options.append("--no-deepen")
    command = command_line("check", case.name, case.mutant, *options)
    return [say("To repeat this finding:"), Identifier(command)]


def _why_it_survived(question: Question, case: Case) -> Iterator[str]:
    """Name the faults and features that the user has turned off, or has left out by naming a scenario."""
    values = case.scenario.with_defaults(case.parameters)
    off = [
        Identifier(parameter.label or parameter.name)
        for parameter in case.scenario.parameters
        if parameter.name in question.given and values[parameter.name] == 0
        if parameter.is_fault or parameter.wide != 0 or parameter.default_value(values) != 0
    ]
    if off:
        yield say("Your options turn off {}, so a bug that needs this cannot show.", joined(", ", off))
    is_followed = question.settings.related or question.settings.asked
    if case.mutant and case.scenario.general_scenario and not is_followed:
        yield from case.scenario.survivor_remarks(find_protocol(case.mutant))
