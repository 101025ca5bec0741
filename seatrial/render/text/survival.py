"""The lines of a report about a search over sequences of failures."""

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from attrs import evolve

from seatrial.checker.report import Report
from seatrial.checker.survival import Row, Survival
from seatrial.core.headline import Importance
from seatrial.core.incidents import Effect
from seatrial.core.moments import Moment
from seatrial.core.note import Note, NoteKind, Output
from seatrial.render.lines import grid_lines
from seatrial.support.text import Identifier, joined, say

if TYPE_CHECKING:
    from seatrial.render.narration.narrative import Narrative

MAX_HEADINGS = 55
"""The total length of the headings of the effects that still fit on a line beside their failure."""

FAILURE_WIDTH = 29
"""The first column of a divided table leaves room for two long names of workloads."""


def table_headings(rows: Sequence[Row]) -> list[str]:
    return [say("one failure, at worst"), *(effect.heading for effect in rows[0].effects.values())]


def split_table(rows: Sequence[Row]) -> list[list[Row]]:
    """Divide a table that is too wide into narrower ones, in which equal columns are merged."""
    if not rows or sum(len(effect.heading) for effect in rows[0].effects.values()) <= MAX_HEADINGS:
        return [list(rows)] if rows else []
    alike: dict[tuple[str, ...], list[str]] = {}
    for column, effect in rows[0].effects.items():
        if effect.serving is not None:
            alike.setdefault(tuple(row[column].text for row in rows), []).append(column)
    workloads = list(alike.values())
    requests = [[column] for column, effect in rows[0].effects.items() if effect.serving is None]
    tables = [requests, *(workloads[start : start + 2] for start in range(0, len(workloads), 2))]

    def merged(row: Row, columns: Sequence[str]) -> Effect:
        return evolve(row[columns[0]], heading=joined(", ", (row[column].heading for column in columns)))

    return [
        [evolve(row, effects={columns[0]: merged(row, columns) for columns in table}) for row in rows]
        for table in tables
    ]


def table_lines(rows: Sequence[Row], language: str) -> Iterator[str]:
    """Yield the tables of the effects of each failure, each after an empty line."""
    tables = split_table(rows)
    widths = [FAILURE_WIDTH] if len(tables) > 1 else []
    for table in tables:
        body = ([row.failure, *(effect.text for effect in row.effects.values())] for row in table)
        yield from ("", *grid_lines([table_headings(table), *body], language, widths))


def brief_story(narrative: "Narrative") -> "Narrative":
    """Keep only the key events of an outage. The requests that probe the cluster are left out."""
    chapters = []
    for chapter in narrative.chapters:
        moments = narrative.moments[chapter.start + 1 : chapter.end + 1]
        headlines = [headline for moment in moments for headline in moment.headlines or ()]
        key = {headline.text for headline in headlines if headline.importance is Importance.KEY}
        details = tuple(text for text in chapter.details if text in key and text != chapter.title)
        chapters.append(evolve(chapter, details=details))
    return evolve(narrative, chapters=tuple(chapters), named=())


def unfinished_lines(report: Report, survival: Survival) -> Iterator[str]:
    """Yield a line with the length of sequences covered, if a limit stopped a search with a trace."""
    if report.result.stopped_by and report.trace is not None:
        yield say("the search is unfinished; it has covered sequences of this length: {}", survival.events)


def survival_notes(survival: Survival, headline: str) -> Iterator[Note]:
    """Yield the answer of a search over events, without what its `headline` says, and the assumptions."""
    for text in (*survival.summary, *survival.layout):
        if not headline.endswith(text):
            yield Note(NoteKind.REMARK, text)
    for note in survival.caveats:  # a violated property does not depend on them
        yield evolve(note, outputs=note.outputs & ~Output.BRIEF) if survival.violation else note


def code_caveats(report: Report) -> Iterator[str]:
    """Yield the caveats on how a search over events checks the user's properties and mutant."""
    if report.case.added and report.trace is None:
        yield say(
            "each sequence has one order of the steps between its events; the others are left to random runs"
        )
    if report.trace and not report.violates_requirement and report.case.requirements:
        names = [Identifier(prop.name) for prop in report.case.requirements]
        yield say("this failure leaves {} undecided; to check only that, use --property", names)
    is_single = report.survival and report.survival.events == 1 and not report.survival.one_at_a_time
    names = [Identifier(goal.name) for goal in report.case.goals if goal.moment is Moment.RECOVERED]
    if names and is_single and report.trace is None and report.samples is None:
        yield say("one event includes no repair, so only the first state was judged by {}", names)
    if (report.case.added or report.case.mutant) and report.case.start is None and report.trace is None:
        yield say("the first host of each kind leads at first; --start-from changes that")


def relevant_parameters(report: Report) -> Mapping[str, Any]:
    """Return the parameters of a search, without those that the number of events replaces."""
    model = report.case.scenario.failure_model() if report.survival else None
    replaced = () if model is None else model.budgets
    return {name: value for name, value in report.case.parameters.items() if name not in replaced}
