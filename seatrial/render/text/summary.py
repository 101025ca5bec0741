"""The short form of a check's report, for a terminal.

Caveats are always shown in full, even beyond `MAX_LINES`. Details share the lines that remain.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING

from attrs import frozen

from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict, witnesses_missed
from seatrial.core.parameter import is_lower
from seatrial.render.language import localize
from seatrial.render.lines import format_pairs, label_of, paragraph
from seatrial.render.text import report as full
from seatrial.render.text.next_step import restored_defaults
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

_MESSAGE_BOUNDS = frozenset({"losses", "duplicates", "cuts", "in-flight"})
"""The bounds that do not limit a search with a reduction."""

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
    return "yellow" if _unfinished(report) or report.case.mutant else "green"


def _unfinished(report: Report) -> int:
    return sum(bool(search.result.stopped_by) for search in report.other_searches)


def _exhibits(report: Report, narrative: "Narrative | None", language: str) -> list[str]:
    """Return the table and the trace, set off by blank lines."""
    lines = []
    if report.survival and report.survival.table:
        lines += ["", *table_lines(report.survival.table, language)]
    lines += full.counterexample_lines(report, narrative, language, verbose=False)
    return [*lines, ""] if lines else []


def _details(texts: Iterable[str]) -> list[_Paragraph]:
    return [_Paragraph(text, is_detail=True) for text in texts]


def _body(report: Report, language: str) -> Iterator[_Paragraph]:
    """Yield what was covered, and then what was not."""
    scenario = report.case.scenario
    if report.survival:
        scope = [*survival_scope(report)]
        notes = (*unfinished_lines(report, report.survival), *survival_caveats(report, report.survival))
        caveats = [_OPTION_HINT.sub("", localize(note, language)) for note in notes]
    else:
        scope = [*scenario.describe_scope(report.case.parameters)]
        caveats = [] if report.trace else [_abridged(line) for line in scope[1:]]
    yield from _details([*scope[:1], *_covered(report)])
    diagnosis = [*full.rule_notes(report)]
    caveats += diagnosis[:1]
    if report.trace is None:
        caveats += _caveats(report)
    yield from (_Paragraph(text, "yellow") for text in caveats)
    yield from _details([*full.deepening_lines(report), *diagnosis[1:], *full.growth_lines(report)])
    if report.result.verdict is Verdict.HOLDS and not scope:
        reached = dict(report.result.witnesses)
        for search in report.other_searches:
            reached.update(search.result.witnesses)
        if missed := witnesses_missed(report.case.checked, reached):
            yield from _details([say("witnesses not reached: {}", full.names_of(missed))])
        omitted = say("not checked: anything beyond the bounds that were searched")
        if not report.result.liveness:
            omitted = say("not checked: liveness, and anything beyond the bounds that were searched")
        yield _Paragraph(omitted, "yellow")


def _abridged(line: str) -> str:
    """Return the short form that a scenario offers with ``say(…, brief=…)``, or else the line."""
    return str(line.named.get("brief", line)) if isinstance(line, Text) else line


def _covered(report: Report) -> Iterator[str]:
    holding = [*report.property_statuses().values()].count("holds")
    finished = len(report.other_searches) - _unfinished(report)
    states = report.result.states
    size = clauses(
        say("{} property" if holding == 1 else "{} properties", holding) if holding else "",
        say("{} distinct state" if states == 1 else "{} distinct states", f"{states:,}"),
        say("and {} other search" if finished == 1 else "and {} other searches", finished)
        if finished
        else "",
    )
    yield say("covered: {}", size)
    if report.survival is None and (parameters := _main_parameters(report)):
        values = _labelled(report, parameters)
        yield say("first search: {}" if finished and not report.trace else "parameters: {}", values)
        if report.trace is None:
            yield from _largest_bounds(report)


def _labelled(report: Report, values: Mapping[str, int | str | None]) -> str:
    return format_pairs({label_of(report.case.scenario, name): value for name, value in values.items()})


def _main_parameters(report: Report) -> dict[str, int | str | None]:
    """Return the parameters, without a built-in scenario's settings that are at a default of 0 or 1."""
    case = report.case
    values = case.scenario.with_defaults(case.parameters)
    shown = case.scenario.display_values(case.parameters)
    bounds = {bound.name.replace("_", "-") for bound in case.system.bounds}
    for parameter in case.scenario.parameters:
        name = parameter.name
        is_trivial = shown.get(name) in {0, 1} and values[name] == parameter.default_value(values)
        matters = ":" in case.name or parameter.is_fault or name in {*bounds, *report.result.bounds_reached}
        is_unlimited = report.result.method and not report.trace and name in _MESSAGE_BOUNDS
        if is_unlimited or (is_trivial and not matters):
            shown.pop(name, None)
    return shown


def _largest_bounds(report: Report) -> Iterator[str]:
    """Say where finished searches went beyond the first. Those with a restriction get their own line."""
    scenario = report.case.scenario
    reductions = (further.reduction for further in scenario.reduced_searches(report.case.parameters))
    restrictions = sorted({item.description for item in reductions if item and item.is_restricted})
    largest = scenario.display_values(scenario.with_defaults(report.case.parameters))
    faults = [item.name for item in scenario.parameters if item.is_fault and largest[item.name] != 0]
    # Without entries, for example, a search of four servers says nothing about their replication.
    enabled = [name for name, value in largest.items() if value != 0]
    comparable = [
        search
        for search in report.other_searches
        if search.result.verdict is Verdict.HOLDS
        and not search.omits_added
        and all(search.parameters.get(name) != 0 for name in enabled)
        and not any(is_lower(search.parameters.get(name, 0), largest[name]) for name in faults)
    ]
    for restriction in (None, *restrictions):
        before = dict(largest)
        for search in comparable:
            method = search.result.method
            if restriction != (method if method in restrictions else None):
                continue
            for name, value in search.parameters.items():
                if is_lower(largest[name], value) and name not in _MESSAGE_BOUNDS:
                    largest[name] = value
        changes = {name: value for name, value in largest.items() if value != before[name]}
        if raised := _labelled(report, changes):
            where = say("in separate searches")
            yield say("{}, up to: {}", say("{} ({})", where, restriction) if restriction else where, raised)


def _caveats(report: Report) -> Iterator[str]:
    """Yield the facts that limit the meaning of a search that found nothing."""
    if unfinished := _unfinished(report):
        yield say("UNFINISHED, and not covered: {} of the further searches", unfinished)
    if omitting := sum(search.omits_added for search in report.other_searches):
        yield say("your properties were not checked in {} of the further searches", omitting)
    for doubt in dict.fromkeys(search.result.doubt for search in report.other_searches):
        if doubt and doubt != report.result.doubt:
            yield say("{}; the ordinary search was used", doubt)
    if report.skipped_searches:
        yield say("your settings rule out {} of the further searches", len(report.skipped_searches))
    if untriggered := report.result.untriggered:
        yield say("{}: {}", say("holds vacuously (its condition never occurred)"), full.names_of(untriggered))
    unchecked = [name for name, status in report.property_statuses().items() if status == "unchecked"]
    if unchecked and report.result.verdict is not Verdict.INCOMPLETE:
        which = full.names_of(unchecked) if len(unchecked) <= 2 else say("{} properties", len(unchecked))
        yield say("{}: {}", say("not checked"), which)
    if missed := report.case.scenario.never_received(report.case.system):
        yield say("messages never received: {}", full.names_of(missed))
    yield from full.collision_lines(report.result, verbose=False)
    yield from full.fairness_lines(report)


def _last_line(report: Report, step: str | None) -> str:
    if step is None and report.result.verdict is Verdict.VACUOUS:
        options = Identifier(" ".join(restored_defaults(report.case)))
        is_lowered = options and not report.survival
        advice = say("try a larger model with {}", options) if is_lowered else full.suggest_bounds(report)
        step = joined("; ", (advice, full.suggest_never(report.unexercised)))
    if step is None:
        return say("next: {}", say("add --verbose for the full report"))
    return say("next: {} (--verbose shows more)", step)
