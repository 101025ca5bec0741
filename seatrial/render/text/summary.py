"""The short form of a check's report, for a terminal.

It has the answer, then its tables and trace, then what was not checked, and last the next step. Caveats are
always shown in full, even beyond `MAX_LINES`. Details share the lines that remain.
"""

import re
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from attrs import frozen

from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict
from seatrial.render.language import Glossed
from seatrial.render.lines import grid_lines, itemized, meanings_of, paragraph
from seatrial.render.text import report as full
from seatrial.render.text.further import (
    all_searches,
    bounds_in_words,
    count_unfinished,
    doubt_line,
    format_bounds,
    labelled,
    method_lines,
)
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
"""The length of a summary, besides its tables and trace."""

MAX_PROPERTIES = 12
"""The rows of the table of properties that hold."""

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
        return [f"    {text}"] if isinstance(text, Identifier) else itemized(text, language)

    answers = [*full.remarks(report), *(report.survival.summary if report.survival else [])]
    headline = full.headline(report)
    if (
        report.survival
        and report.result.verdict in {Verdict.HOLDS, Verdict.VIOLATED}
        and not count_unfinished(report)
    ):
        first, *others = report.survival.summary
        headline = full.headline(report, say("{}. {}", Identifier(report.result.verdict.name), first))
        answers = [*full.remarks(report), *others]
        if report.result.violated:
            answers.append(say("These checks fail: {}.", [*map(Glossed, report.result.violated)]))
    if report.result.verdict is Verdict.VACUOUS:
        answers.append(say("This is not a pass: too little has happened to test the properties."))
    if report.trace is not None:
        answers += method_lines(report)
    verdict = paragraph(headline, "", "  ", language=language)
    lines: list[tuple[str, str | None]] = [(line, _colour(report)) for line in verdict]
    lines += [(line, None) for answer in answers for line in wrap(answer)]
    body = [*_body(report), *_next_steps(report, step)]
    room = MAX_LINES - len(lines) - sum(len(wrap(part.text)) for part in body if not part.is_detail)
    lines += [(line, None) for line in _exhibits(report, narrative, language)]
    has_room_for_lists = room >= 0
    for part in body:
        is_flat = not has_room_for_lists and not isinstance(part.text, Identifier)
        wrapped = paragraph(part.text, "  ", language=language) if is_flat else wrap(part.text)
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
    """Return the tables, the trace and the assumptions, set off by blank lines."""
    lines = []
    if _has_search_table(report):
        lines += _holding_properties(report, language) if report.result.verdict is Verdict.HOLDS else []
        caption = say("Each row is one search, with its bounds:")
        lines += ["", *paragraph(caption, "  ", language=language), *search_table(report, language)]
        lines += _legend(report, language)
    if report.survival and report.survival.table:
        lines += ["", *table_lines(report.survival.table, language)]
    story = [*full.counterexample_lines(report, narrative, language, verbose=False)]
    lines += ["", *story] if lines and story and story[0] else story
    if premises := [line for text in _premises(report) for line in itemized(text, language)]:
        lines += ["", *(_OPTION_HINT.sub("", line) for line in premises)]
    return [*lines, ""] if lines else []


def _legend(report: Report, language: str) -> list[str]:
    """Return the meaning of each bound in the table of searches."""
    searches = all_searches(report)
    shown = {label for search in searches for label in bounds_in_words(report.case, search)}
    meanings = [
        say("{}: {}", Identifier(label), meaning)
        for label, meaning in meanings_of(report.case.scenario).items()
        if label in shown
    ]
    lines = [line for meaning in meanings for line in paragraph(meaning, "    ", language=language)]
    if any(search.result.method for search in searches):
        note = say("Where network faults are unlimited, one state stands for many, so the count is smaller.")
        lines += paragraph(note, "    ", language=language)
    return ["", *paragraph(say("In this table:"), "  ", language=language), *lines] if lines else []


def _holding_properties(report: Report, language: str) -> list[str]:
    """Return a table that states each property which holds."""
    statuses = report.property_statuses()
    holding = [prop for prop in report.case.scenario.all_properties if statuses.get(prop.name) == "holds"]
    rows = [[Identifier(prop.name), prop.description] for prop in holding[:MAX_PROPERTIES]]
    if len(holding) > MAX_PROPERTIES:
        rows.append([say("and {} more", len(holding) - MAX_PROPERTIES), ""])
    return ["", *grid_lines([[say("property that holds"), say("meaning")], *rows], language)] if rows else []


def _premises(report: Report) -> list[str]:
    """Return what was modelled and assumed."""
    if report.survival is None:
        modelled = report.case.scenario.describe_scope(report.case.parameters)[:1]
        is_one_of_several = report.other_searches and not report.trace
        return [say("{} (in the first search)", line) if is_one_of_several else line for line in modelled]
    notes = map(_abridged, survival_caveats(report, report.survival))
    return [next(survival_scope(report)), *(note for note in notes if not _is_omission(note))]


def _is_omission(line: str) -> bool:
    return line.startswith("not checked")


def _details(texts: Iterable[str]) -> list[_Paragraph]:
    return [_Paragraph(text, is_detail=True) for text in texts]


def _body(report: Report) -> Iterator[_Paragraph]:
    """Yield what was covered, and then what was not checked."""
    scope = [*report.case.scenario.describe_scope(report.case.parameters)]
    caveats = [] if report.trace else [_abridged(line) for line in scope[1:]]
    if report.survival:
        notes = map(_abridged, survival_caveats(report, report.survival))
        caveats = [*unfinished_lines(report, report.survival), *filter(_is_omission, notes)]
    elif report.trace and report.case.witness is None:
        caveats = [say("not checked: whether there are other bugs, because the search stops at the first")]
    if not _has_search_table(report):
        yield from _details(_covered(report))
    diagnosis = [*full.rule_notes(report)]
    if report.trace is None:
        caveats += _not_checked(report, has_own_line=bool(caveats or report.survival))
        caveats += _caveats(report)
    yield from (_Paragraph(text, "yellow") for text in (*diagnosis[:1], *caveats))
    yield from _details([*full.deepening_lines(report), *diagnosis[1:], *full.growth_lines(report)])


def _covered(report: Report) -> Iterator[str]:
    holding = [*report.property_statuses().values()].count("holds")
    states = report.result.states
    size = clauses(
        say("{} property" if holding == 1 else "{} properties", holding) if holding else "",
        say("{} distinct state" if states == 1 else "{} distinct states", f"{states:,}"),
    )
    yield say("covered: {}", size)
    if report.survival is None and report.case.parameters:
        values = report.case.scenario.display_values(report.case.parameters)
        yield say("parameters: {}", format_bounds(labelled(report.case, values)))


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
        is_listed = _has_search_table(report)
        yield say("the rest of each UNFINISHED search") if is_listed else say("the rest of the search")
    if any(search.omits_added and not search.result.stopped_by for search in report.other_searches):
        yield say("your properties in the rows with a star (*)")
    if report.skipped_searches:
        yield say("searches that your settings rule out (--verbose lists them)")
    if untriggered := report.result.untriggered:
        yield say("{} (its condition never occurred)", full.names_of(untriggered))
    if report.result.verdict is Verdict.INCOMPLETE:  # the rest may still occur
        return
    unchecked = [name for name, status in report.property_statuses().items() if status == "unchecked"]
    if unchecked:
        yield full.names_of(unchecked) if len(unchecked) <= 2 else say("{} properties", len(unchecked))
    if untaken := full.untaken_actions(report):
        yield say("these actions, which never occurred: {}", full.names_of(untaken))
    if report.result.verdict is Verdict.HOLDS and (unreached := full.unreached_witnesses(report)):
        yield say("these situations, which no run reached: {}", full.names_of(unreached))
    if missed := report.case.scenario.never_received(report.case.system):
        yield say("the handling of {} (never received)", full.names_of(missed))


def _not_checked(report: Report, *, has_own_line: bool) -> list[str]:
    """Return the line on what was not checked. If the scenario has its own line, only add to that."""
    gaps = [*_gaps(report)]
    if has_own_line:
        return [say("also not checked: {}", joined("; ", gaps))] if gaps else []
    if not report.result.liveness:
        gaps.insert(0, say("liveness, that is, whether anything must eventually happen"))
    beyond = (
        say("runs that no row of the table covers")
        if report.other_searches
        else say("runs beyond these bounds")
    )
    return [say("not checked: {}", joined("; ", [*gaps, beyond]))]


def _next_steps(report: Report, step: str | None) -> list[_Paragraph]:
    if step is None and report.result.verdict is Verdict.VACUOUS:
        options = Identifier(" ".join(restored_defaults(report.case)))
        is_lowered = options and not report.survival
        advice = say("try a larger model with {}", options) if is_lowered else full.suggest_bounds(report)
        step = joined("; ", (advice, full.suggest_never(report.unexercised)))
    if step is None:
        return [_Paragraph(say("next: {}", say("add --verbose for the full report")), "cyan")]
    return [_Paragraph(say("next: {}", step), "cyan"), *_details([say("--verbose shows the full report")])]
