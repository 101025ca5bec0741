"""The short form of a check's report, for a terminal.

Caveats are always shown in full, even beyond `MAX_LINES`. Details share the lines that remain.
"""

import re
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from attrs import frozen

from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict
from seatrial.render.language import localize
from seatrial.render.lines import format_parameters, paragraph
from seatrial.render.text import report as full
from seatrial.render.text.further import all_searches, count_unfinished, doubt_line, method_lines
from seatrial.render.text.next_step import restored_defaults
from seatrial.render.text.search_table import search_table
from seatrial.render.text.survival import (
    survival_caveats,
    survival_scope,
    table_lines,
    unfinished_lines,
)
from seatrial.support.text import Identifier, Text, clauses, joined, say

if TYPE_CHECKING:
    from seatrial.checker.narration.narrative import Narrative

MAX_LINES = 12
"""The length of a summary, besides its table and trace."""

_OPTION_HINT = re.compile(r" ?[(（]--[^)）]*[)）]")  # noqa: RUF001  # Chinese marks


@frozen
class _Paragraph:
    text: str
    colour: str | None = None
    is_detail: bool = False


def summarize(
    report: Report, narrative: "Narrative | None" = None, *, language: str, step: str | None
) -> list[tuple[str, str | None]]:
    """Return the lines of a summary, each with its colour. `step` says what to try next."""

    def wrap(text: str) -> list[str]:
        return [f"    {text}"] if isinstance(text, Identifier) else paragraph(text, "  ", language=language)

    verdict = paragraph(full.headline(report), "", "  ", language=language)
    answers = [*full.remarks(report), *(report.survival.summary if report.survival else [])]
    if report.trace is not None:
        answers += method_lines(report)
    lines: list[tuple[str, str | None]] = [(line, _colour(report)) for line in verdict]
    lines += [(line, None) for answer in answers for line in wrap(answer)]
    body = [*_body(report, language), _Paragraph(_last_line(report, step), "cyan")]
    room = MAX_LINES - len(lines) - sum(len(wrap(part.text)) for part in body if not part.is_detail)
    lines += [(line, None) for line in _exhibits(report, narrative, language)]
    for part in body:
        wrapped = wrap(part.text)
        if part.is_detail:
            if len(wrapped) > room:
                continue
            room -= len(wrapped)
        lines += [(line, part.colour) for line in wrapped]
    return lines


def _colour(report: Report) -> str:
    """Return green for a complete pass, red for a failure, and otherwise yellow."""
    if report.result.verdict in {Verdict.VACUOUS, Verdict.INCOMPLETE, Verdict.UNDETERMINED}:
        return "yellow"
    if report.exit_code:
        return "red"
    return "yellow" if count_unfinished(report) or report.case.mutant else "green"


def _has_search_table(report: Report) -> bool:
    return report.trace is None and report.survival is None


def _exhibits(report: Report, narrative: "Narrative | None", language: str) -> list[str]:
    """Return the table and the trace, set off by blank lines."""
    lines = []
    if _has_search_table(report):
        lines += ["", *search_table(report, language)]
    if report.survival and report.survival.table:
        lines += ["", *table_lines(report.survival.table, language)]
    lines += full.counterexample_lines(report, narrative, language, verbose=False)
    return [*lines, ""] if lines else []


def _details(texts: Iterable[str]) -> list[_Paragraph]:
    return [_Paragraph(text, is_detail=True) for text in texts]


def _body(report: Report, language: str) -> Iterator[_Paragraph]:
    """Yield what was modelled, and then what was not checked."""
    scope = [*report.case.scenario.describe_scope(report.case.parameters)]
    caveats = [] if report.trace else [_abridged(line) for line in scope[1:]]
    if report.survival:
        scope = [*survival_scope(report)]
        notes = (*unfinished_lines(report, report.survival), *survival_caveats(report, report.survival))
        caveats = [_OPTION_HINT.sub("", localize(_abridged(note), language)) for note in notes]
    elif scope and report.other_searches and not report.trace:
        scope = [say("{} (in the first search)", scope[0])]
    yield from _details(scope[:1])
    if not _has_search_table(report):
        yield from _details(_covered(report))
    diagnosis = [*full.rule_notes(report)]
    if report.trace is None:
        caveats += _not_checked(report, has_own_line=bool(caveats or report.survival))
        caveats += _caveats(report)
    yield from (_Paragraph(text, "yellow") for text in (*diagnosis[:1], *caveats))
    yield from _details([*full.deepening_lines(report), *diagnosis[1:], *full.growth_lines(report)])
    if report.result.verdict is Verdict.HOLDS and not scope and (missed := full.unreached_witnesses(report)):
        yield from _details([say("witnesses not reached: {}", full.names_of(missed))])


def _covered(report: Report) -> Iterator[str]:
    holding = [*report.property_statuses().values()].count("holds")
    states = report.result.states
    size = clauses(
        say("{} property" if holding == 1 else "{} properties", holding) if holding else "",
        say("{} distinct state" if states == 1 else "{} distinct states", f"{states:,}"),
    )
    yield say("covered: {}", size)
    if report.survival is None and report.case.parameters:
        yield say("parameters: {}", format_parameters(report.case.scenario, report.case.parameters))


def _abridged(line: str) -> str:
    """Return the short form that a scenario offers with ``say(…, brief=…)``, or else the line."""
    return str(line.named.get("brief", line)) if isinstance(line, Text) else line


def _caveats(report: Report) -> Iterator[str]:
    """Yield what a search that found nothing assumes, and why a reduction was not used."""
    yield from dict.fromkeys(
        doubt_line(search.result) for search in all_searches(report) if search.result.doubt
    )
    yield from full.collision_lines(report.result, verbose=False)
    yield from full.fairness_lines(report)


def _gaps(report: Report) -> Iterator[str]:
    """Yield what this check has left out, besides everything beyond its bounds."""
    if count_unfinished(report):
        yield say("the rest of each UNFINISHED search")
    if any(search.omits_added and not search.result.stopped_by for search in report.other_searches):
        yield say("your properties in the rows with a star (*)")
    if report.skipped_searches:
        yield say("the searches that your settings rule out ({})", len(report.skipped_searches))
    if untriggered := report.result.untriggered:
        yield say("{} (its condition never occurred)", full.names_of(untriggered))
    if report.result.verdict is Verdict.INCOMPLETE:  # the rest may still occur
        return
    unchecked = [name for name, status in report.property_statuses().items() if status == "unchecked"]
    if unchecked:
        yield full.names_of(unchecked) if len(unchecked) <= 2 else say("{} properties", len(unchecked))
    if missed := report.case.scenario.never_received(report.case.system):
        yield say("the handling of {} (never received)", full.names_of(missed))


def _not_checked(report: Report, *, has_own_line: bool) -> list[str]:
    """Return the line on what was not checked. If the scenario has its own line, only add to that."""
    gaps = [*_gaps(report)]
    if has_own_line:
        return [say("also not checked: {}", gaps)] if gaps else []
    if not report.result.liveness:
        gaps.insert(0, say("liveness"))
    beyond = say("runs that fit no single row") if report.other_searches else say("runs beyond these bounds")
    return [say("not checked: {}", [*gaps, beyond])]


def _last_line(report: Report, step: str | None) -> str:
    if step is None and report.result.verdict is Verdict.VACUOUS:
        options = Identifier(" ".join(restored_defaults(report.case)))
        is_lowered = options and not report.survival
        advice = say("try a larger model with {}", options) if is_lowered else full.suggest_bounds(report)
        step = joined("; ", (advice, full.suggest_never(report.unexercised)))
    if step is None:
        return say("next: {}", say("add --verbose for the full report"))
    return say("next: {} (--verbose shows more)", step)
