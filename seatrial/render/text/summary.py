"""Render the report of a check: its `Answer` and its trace, and on request the details of its searches."""

from collections.abc import Iterator
from pkgutil import resolve_name
from typing import TYPE_CHECKING

from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict
from seatrial.registry.components import COMPONENTS
from seatrial.render.language import ENGLISH
from seatrial.render.lines import Line, as_text, grid_lines, meanings_of, paragraph
from seatrial.render.text.answer import Answer, lay_out, sentence_lines
from seatrial.render.text.check_answer import answer_of
from seatrial.render.text.extra_searches import all_searches, bounds_in_words
from seatrial.render.text.report import (
    counterexample_lines,
    deepening_lines,
    is_only_random,
    rule_coverage,
    statistics,
)
from seatrial.render.text.search_table import search_table
from seatrial.render.text.survival import table_lines
from seatrial.support.text import Identifier, say

if TYPE_CHECKING:
    from seatrial.render.narration.narrative import Narrative


def render_report(
    report: Report,
    narrative: "Narrative | None" = None,
    language: str = ENGLISH,
    *,
    verbose: bool = False,
    answer: Answer | None = None,
) -> str:
    """Return the `report_lines` as text."""
    return as_text(
        report_lines(report, narrative, language, verbose=verbose, answer=answer or answer_of(report))
    )


def report_lines(
    report: Report, narrative: "Narrative | None", language: str, *, verbose: bool, answer: Answer
) -> list[Line]:
    """Return the coloured lines of a report. A `narrative` explains the trace.

    `verbose` adds the properties, the searches, the statistics and every step of the trace.
    """
    exhibits = []
    for sentence, lines in resolve_name(COMPONENTS["story"])(report) if report.violates_requirement else ():
        exhibits += [
            *sentence_lines(sentence, language),
            *([""] if lines else []),
            *(f"    {line}" for line in lines),
        ]
    if report.survival and report.survival.table:
        exhibits += table_lines(report.survival.table, language)
    exhibits += counterexample_lines(report, narrative, language, verbose=verbose)
    details: list[str] = []
    if verbose:
        details += _details(report, language)
    elif report.case.coverage and report.case.coverage.counts:
        details += ["", *(line for text in rule_coverage(report) for line in sentence_lines(text, language))]
    return lay_out(answer, exhibits, details, language, verbose=verbose)


def _details(report: Report, language: str) -> Iterator[str]:
    if report.result.verdict is Verdict.HOLDS:
        yield from _holding_properties(report, language)
    if report.stages:
        stages = (
            [stage.purpose, stage.outcome, say("{} s", f"{stage.seconds:.2f}")] for stage in report.stages
        )
        yield from ("", *grid_lines([[say("stage"), say("result"), say("time")], *stages], language))
    if report.other_searches or not (report.survival or report.trace or is_only_random(report)):
        yield ""
        yield from sentence_lines(say("Each row is one search, with its bounds:"), language)
        yield from search_table(report, language)
        yield from _legend(report, language)
    yield from ("", *paragraph(say("Statistics:"), "", language=language))
    other_goals = report.survival.other_goals() if report.survival else ()
    for line in (*other_goals, *statistics(report), *deepening_lines(report)):
        yield from sentence_lines(line, language)


def _legend(report: Report, language: str) -> list[str]:
    """Return the meaning of each bound in the table of searches."""
    searches = all_searches(report)
    shown = {label for search in searches for label in bounds_in_words(report.case, search)}
    notes = [
        say("{}: {}", Identifier(label), meaning)
        for label, meaning in meanings_of(report.case.scenario).items()
        if label in shown
    ]
    if any(search.omits_added for search in searches):
        notes.append(say("A star (*) marks a search without your properties."))
    if any(search.result.method for search in searches):
        notes.append(
            say("Where network faults are unlimited, one state stands for many, so the count is smaller.")
        )
    lines = [line for note in notes for line in paragraph(note, "    ", language=language)]
    return ["", *paragraph(say("In this table:"), "  ", language=language), *lines] if lines else []


def _holding_properties(report: Report, language: str) -> list[str]:
    """Return a table that states each property which holds."""
    statuses = report.property_statuses()
    holding = [prop for prop in report.case.scenario.all_properties if statuses.get(prop.name) == "holds"]
    rows = [[Identifier(prop.name), prop.description] for prop in holding]
    return ["", *grid_lines([[say("property that holds"), say("meaning")], *rows], language)] if rows else []
