"""Released helpers of the text reports, which are now laid out from an `Answer`."""

from collections.abc import Iterator

from seatrial.checker.report import Report
from seatrial.checker.survival import Survival
from seatrial.core._note import Output, select, texts_of
from seatrial.render.language import ENGLISH
from seatrial.render.text._answer import sentence_lines
from seatrial.render.text._check_answer import answer_of
from seatrial.render.text.report import rule_notes
from seatrial.render.text.survival import code_caveats, table_lines, unfinished_lines
from seatrial.support.text import say

MAX_LINES = 12
MAX_PROPERTIES = 12


def describe_limit(reason: str) -> str:
    return reason


def with_next_step(text: str, step: str | None, language: str = ENGLISH) -> str:
    return text if step is None else "\n".join([text, *sentence_lines(say("next: {}", step), language)])


def rule_lines(report: Report, language: str = ENGLISH) -> Iterator[str]:
    for note in rule_notes(report):
        yield from sentence_lines(note, language)


def survival_scope(report: Report) -> Iterator[str]:
    assumptions = report.survival.assumptions if report.survival else ()
    lines = texts_of(select(answer_of(report).notes, Output.LINE))
    return (line for line in lines if line not in assumptions)


def survival_caveats(report: Report, survival: Survival) -> Iterator[str]:
    yield from code_caveats(report)
    yield from survival.assumptions


def survival_lines(report: Report, survival: Survival, language: str) -> Iterator[str]:
    for line in (*survival.summary, *survival.other_goals()):
        yield from sentence_lines(line, language)
    if survival.table:
        yield from ("", *table_lines(survival.table, language), "")
    for line in (
        *unfinished_lines(report, survival),
        *survival_scope(report),
        *survival_caveats(report, survival),
    ):
        yield from sentence_lines(line, language)
