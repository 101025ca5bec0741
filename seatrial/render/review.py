"""A report as a document, such as the design review of a whole cluster: its content, and its Markdown."""

from collections.abc import Iterator, Sequence

from attrs import frozen

from seatrial.checker.finding import Finding
from seatrial.checker.report import Report
from seatrial.checker.survival import Row
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.replay import replay
from seatrial.core.note import REMARKS, NoteKind, Output, select, texts_of
from seatrial.render.markdown import code, escaped, fenced
from seatrial.render.narration.narrator import narrate
from seatrial.render.text.answer import ASSUMED, LABELS, NEXT, NOT_CHECKED, Answer
from seatrial.render.text.survival import brief_story, split_table, table_headings
from seatrial.support.printable import printable
from seatrial.support.text import Identifier, joined, say

TITLE = say("Failure review of a cluster")
LAYOUT = say("Layout")
TABLE = say("Effects of each failure")
TABLE_CAPTION = say(
    "Each cell is the worst case that was found. Durations are sums of default timers, not measurements."
)
REPRODUCTION = say("How to reproduce it")


@frozen
class Section:
    """A heading with a list of statements."""

    title: str
    items: Sequence[str]


@frozen(kw_only=True)
class Review:
    """The content of a document, which Markdown and HTML both show.

    Attributes:
        title: Its title.
        headline: The verdict line.
        colour: Its colour, as in `Answer`.
        findings: The answer in sentences. For an outage, they include its cause and its remedy.
        layout: Sentences on the hosts and the zones.
        table: The effects of each single failure. It is empty unless all of them were searched.
        scope: The sections on what was checked, assumed and left out.
        version: The name and the version of the program.
        command: The command line of the check.
        story: The trace's id and its main events, if there is a trace.
    """

    title: str
    headline: str
    colour: str
    findings: Sequence[str]
    layout: Sequence[str]
    table: Sequence[Row]
    scope: Sequence[Section]
    version: str
    command: str
    story: Section | None


def review_of(
    design: Report | None, answer: Answer, command: str, version: str, unmet: Finding | None = None
) -> Review:
    """Build the content of a document from an answer, and from any report on a cluster's `design`.

    `unmet` is a failing run that has no trace.
    """
    survival = design and design.survival
    layout = survival.layout if survival else ()
    sentences = texts_of(select(answer.notes, Output.JSON, REMARKS))
    caveats = [note for note in select(answer.notes, Output.JSON, LABELS) if note.text not in sentences]

    def labelled(label: str | None) -> list[str]:
        return [item for note in caveats if LABELS[note.kind] is label for item in note.statements()]

    scope = [
        Section(say("Assumptions"), labelled(ASSUMED)),
        Section(NOT_CHECKED, labelled(NOT_CHECKED)),
        Section(say("Checked"), answer.checked),
        Section(NEXT, [answer.next_step] if answer.next_step and not design else []),
    ]
    if unmet:
        steps = (
            Identifier(f"{number}. {step}") for number, step in enumerate(unmet.violation.actions, start=1)
        )
        scope.insert(0, Section(say("The failing run"), [*steps, *unmet.final_state]))
    return Review(
        title=TITLE if design else say("Report"),
        headline=answer.headline,
        colour=answer.colour,
        findings=[*(text for text in sentences if text not in layout), *labelled(None)],
        layout=[*texts_of(select(answer.notes, Output.JSON, [NoteKind.MODEL])), *layout],
        table=survival.table if survival else (),
        scope=[section for section in scope if section.items],
        version=version,
        command=command,
        story=_story(design.trace) if design and design.trace else None,
    )


def _story(trace: Trace) -> Section:
    narrative = brief_story(narrate(replay(trace), has_pictures=False))
    events = [
        say("{}: {}", chapter.title, joined("; ", chapter.details)) if chapter.details else chapter.title
        for chapter in narrative.chapters
    ]
    steps = say(
        "After the command above, {} lists every step.", Identifier(f"seatrial show {trace.id} --verbose")
    )
    return Section(say("Trace {}", Identifier(trace.id)), [*events, say("Then {}.", trace.finding), steps])


def review_markdown(review: Review, language: str) -> str:
    """Return a design review as Markdown, with a table as GitHub and GitLab read it."""
    return printable("\n\n".join(_blocks(review, language)))


def _blocks(review: Review, language: str) -> Iterator[str]:
    def heading(title: str) -> str:
        return f"## {escaped(title, language)}"

    def bullets(items: Sequence[str]) -> str:
        return "\n".join(f"- {escaped(item, language)}" for item in items)

    yield f"# {escaped(review.title, language)}"
    yield f"**{escaped(review.headline, language)}**"
    if review.findings:
        yield bullets(review.findings)
    if review.layout:
        yield from (heading(LAYOUT), bullets(review.layout))
    if review.table:
        yield from (
            heading(TABLE),
            *(_table(rows, language) for rows in split_table(review.table)),
            escaped(TABLE_CAPTION, language),
        )
    for section in review.scope:
        yield from (heading(section.title), bullets(section.items))
    yield from (heading(REPRODUCTION), "\n".join(fenced(review.command, "sh")), code(review.version))
    if review.story:
        yield from (heading(review.story.title), bullets(review.story.items))


def _table(rows: Sequence[Row], language: str) -> str:
    def line(cells: Sequence[str]) -> str:
        return f"| {' | '.join(escaped(cell, language) for cell in cells)} |"

    headings = table_headings(rows)
    body = (line([row.failure, *(effect.text for effect in row.effects.values())]) for row in rows)
    return "\n".join([line(headings), "|" + "---|" * len(headings), *body])
