"""The record behind every report of ``check`` and ``simulate``, and its layout."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from shlex import quote

from attrs import frozen

from seatrial.checker.case import Case
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.trust import trust_options
from seatrial.core.encoding import Json
from seatrial.core.note import CAVEATS, REMARKS, Note, NoteKind, Output, select, texts_of
from seatrial.core.strategy import strategy_of
from seatrial.core.suggestion import Promise, Suggestion, suggest_command, suggestions_in
from seatrial.render.language import localize
from seatrial.render.lines import Line, coloured, paragraph, row_lines
from seatrial.support.text import Identifier, joined, say

Row = tuple[str, str]
"""A label, such as "Random runs", and its text."""

ASSUMED = say("Assumed")
NOT_CHECKED = say("Not checked")
RANDOM_RUNS = say("Random runs")
NEXT = say("Next")

LABELS = {
    NoteKind.ASSUMPTION: ASSUMED,
    NoteKind.FAIRNESS: ASSUMED,
    NoteKind.INAPPLICABLE: say("Impossible"),
    NoteKind.SCOPE: NOT_CHECKED,
    NoteKind.LIVENESS: NOT_CHECKED,
    NoteKind.BOUNDS: NOT_CHECKED,
    NoteKind.OTHER_BUGS: NOT_CHECKED,
    NoteKind.OTHER_RUNS: NOT_CHECKED,
    NoteKind.UNFINISHED: NOT_CHECKED,
    NoteKind.SKIPPED_SEARCHES: NOT_CHECKED,
    NoteKind.PROPERTIES: NOT_CHECKED,
    NoteKind.ACTIONS: NOT_CHECKED,
    NoteKind.WITNESSES: NOT_CHECKED,
    NoteKind.MESSAGES: NOT_CHECKED,
    NoteKind.WARNING: None,
    NoteKind.IGNORED: None,
    NoteKind.NO_PROPERTY: None,
    NoteKind.METHOD: None,
    NoteKind.COLLISION: None,
    NoteKind.SET_ORDERS: None,
    NoteKind.RECOVERY: None,
}
"""The row of each kind of caveat. Those without one are whole statements, under "Note"."""


@frozen(kw_only=True)
class Answer:
    """The content of a report, apart from its layout. Text, documents, failed tests and JSON all show it.

    Attributes:
        headline: The verdict line.
        colour: Green for a complete pass, red for a failure, and otherwise yellow.
        notes: Everything that qualifies the verdict.
        coverage: What was searched.
        seconds: The time of all searches.
        next_step: What to try next.
        replay: The command that replays the trace.
    """

    headline: str
    colour: str
    notes: Sequence[Note]
    coverage: Sequence[Row]
    seconds: float
    next_step: str | None
    replay: str | None = None

    @property
    def checked(self) -> list[str]:
        """The rows of `coverage` as sentences."""
        return [say("{}: {}", label, text) for label, text in self.coverage]

    @property
    def suggestions(self) -> list[Suggestion]:
        """The options and commands that the report advises, each with what it promises."""
        sentences = (*texts_of(select(self.notes, Output.JSON)), self.next_step)
        return list(dict.fromkeys(found for sentence in sentences for found in suggestions_in(sentence)))

    def as_json(self) -> Json:
        """Return ``answer`` of the JSON report."""
        return {
            "headline": self.headline,
            "findings": texts_of(select(self.notes, Output.JSON, REMARKS)),
            "model": next(iter(texts_of(select(self.notes, Output.JSON, [NoteKind.MODEL]))), None),
            "checked": self.checked,
            "caveats": [
                {"kind": caveat.kind.value, "text": caveat.text, "remedy": caveat.remedy}
                for caveat in select(self.notes, Output.JSON, CAVEATS)
            ],
            "next": self.next_step,
            "suggestions": [suggestion.as_json() for suggestion in self.suggestions],
        }


def story_caveat(case: Case) -> Iterator[Note]:
    """Yield the caveat that the availability of a cluster after its starting run is not checked."""
    if case.start and case.scenario.failure_model() and not case.is_outdated:
        # The check of a fresh cluster passes even if the story has weakened it. No whole command is given,
        # because the story may exist only in the user's program.
        text = say(
            "availability after the starting trace (use check --events 1 with your "
            "--start-from, mutant and cluster options)"
        )
        yield Note(NoteKind.SCOPE, text)


def liveness_caveat(case: Case) -> Note:
    other = None if case.mutant else strategy_of(case.scenario).liveness_scenario()
    command = other and suggest_command(f"seatrial check {other}", Promise.SUCCESS)
    return Note(NoteKind.LIVENESS, say("liveness, that is, eventual progress"), command)


def never_occurred(kind: NoteKind, names: Sequence[str]) -> Iterator[Note]:
    """Yield a note that lists the witnesses or actions that no run had. A brief report names only one."""
    if len(names) > 1:
        subject = say("{} kinds of step" if kind is NoteKind.ACTIONS else "{} cases", len(names))
        text = say("{} that never occurred, such as “{}”", subject, names[0])
        yield Note(kind, text, outputs=Output.BRIEF)
    if names:
        text = say("{}, which never occurred", names)
        yield Note(kind, text, outputs=Output.DETAIL if len(names) > 1 else Output.REPORT)


def replay_command(trace: Trace, source: str) -> str:
    """Return the command that replays a trace from its `source`, which is its id or a file."""
    options = trust_options(trace.scenario, trace.mutant, trace.property_source)
    return Identifier(f"seatrial replay {quote(source)}{options}")


def lay_out(
    answer: Answer, exhibits: Sequence[str], details: Sequence[str], language: str, *, verbose: bool
) -> list[Line]:
    """Return the lines of a report, each with its colour.

    The `exhibits`, such as a trace, precede the rows, and the `details` follow them. Both are already wrapped
    and translated.
    """
    lines = coloured(paragraph(answer.headline, "", "  ", language=language), answer.colour)
    notes = select(answer.notes, Output.VERBOSE if verbose else Output.BRIEF)
    for text in texts_of(note for note in notes if note.kind in REMARKS):
        lines += coloured(sentence_lines(text, language))
    lines += coloured([*exhibits, ""])
    for label, rows in groupby(_rows(answer, notes, verbose=verbose), key=lambda row: row[0]):
        texts = [text for _, text in rows]
        lines += coloured(row_lines(label, texts, language), "yellow" if label is NOT_CHECKED else None)
    if details:
        lines += coloured([*details, ""] if answer.next_step or answer.replay else details)
    if answer.next_step:
        lines += coloured(row_lines(NEXT, [answer.next_step], language), "cyan")
    if answer.replay:
        # It is inserted after translation, which adjusts the spaces around Chinese characters.
        lines.append((localize(say("To replay it: {}", "{}"), language).format(answer.replay), "cyan"))
    return lines


def sentence_lines(text: str, language: str) -> list[str]:
    """Wrap an indented sentence. A command is not wrapped, so that it can be copied."""
    return [f"    {text}"] if isinstance(text, Identifier) else paragraph(text, "  ", language=language)


def _rows(answer: Answer, notes: Sequence[Note], *, verbose: bool) -> Iterator[Row]:
    yield from ((say("Model"), note.text) for note in notes if note.kind is NoteKind.MODEL)
    yield from answer.coverage
    for label in dict.fromkeys(LABELS.values()):
        own = [note for note in notes if note.kind in LABELS and LABELS[note.kind] is label]
        if verbose or label is None:
            yield from ((label or say("Note"), text) for note in own for text in note.statements())
        elif own:
            yield label, joined("; ", map(_with_command, own))
    yield say("Time"), say("{} s", f"{max(answer.seconds, 0.1):.1f}")


def _with_command(note: Note) -> str:
    """Return a note with its remedy if that is a command or an option, and not a sentence."""
    return say("{} ({})", note.text, note.remedy) if isinstance(note.remedy, Identifier) else note.text
