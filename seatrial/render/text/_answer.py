"""The record behind every report of ``check`` and ``simulate``, and its layout."""

import re
from collections.abc import Iterator, Sequence

from attrs import evolve, frozen

from seatrial.checker.case import Case
from seatrial.core._note import CAVEATS, REMARKS, Note, NoteKind, Output, select, texts_of
from seatrial.core._suggestion import Promise, Suggestion, suggest_command, suggestions_in
from seatrial.core.encoding import Json
from seatrial.core.strategy import strategy_of
from seatrial.render.language import localize
from seatrial.render.lines import HAN, Line, coloured, paragraph
from seatrial.support.text import Identifier, say

LABEL_WIDTH = 13

NOT_CHECKED = say("Not checked")

LABELS = {
    NoteKind.ASSUMPTION: say("Assumed"),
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
    NoteKind.FAIRNESS: None,
    NoteKind.COLLISION: None,
    NoteKind.SET_ORDERS: None,
    NoteKind.RECOVERY: None,
}
"""The row of each kind of caveat. Those without one stand alone, below the rows."""


@frozen(kw_only=True)
class Answer:
    """The content of a report, apart from its layout. Terminals, pipes, failed tests and JSON all show it.

    Attributes:
        headline: The verdict line.
        colour: Green for a complete pass, red for a failure, and otherwise yellow.
        notes: Everything that qualifies the verdict.
        checked: What was searched.
        briefly_checked: The same for a pipe, without the bounds that its statistics have.
        seconds: The time of all searches.
        next_step: What to try next.
    """

    headline: str
    colour: str
    notes: Sequence[Note]
    checked: Sequence[str]
    seconds: float
    next_step: str | None
    briefly_checked: Sequence[str] = ()

    @property
    def suggestions(self) -> list[Suggestion]:
        """The options and commands that the report advises, each with what it promises."""
        sentences = (*texts_of(select(self.notes, Output.JSON | Output.LINE)), self.next_step)
        return list(dict.fromkeys(found for sentence in sentences for found in suggestions_in(sentence)))

    def as_json(self) -> Json:
        """Return ``answer`` of the JSON report."""
        return {
            "headline": self.headline,
            "findings": texts_of(select(self.notes, Output.JSON, REMARKS)),
            "model": next(iter(texts_of(select(self.notes, Output.JSON, [NoteKind.MODEL]))), None),
            "checked": list(self.checked),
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
            "availability after the starting trace; to check it, use check --events 1 with your "
            "--start-from, mutant and cluster options"
        )
        yield Note(NoteKind.SCOPE, text)


def liveness_caveat(case: Case) -> Note:
    text = say("liveness, that is, whether anything must eventually happen")
    other = None if case.mutant else strategy_of(case.scenario).liveness_scenario()
    if other is None:
        return Note(NoteKind.LIVENESS, text)
    command = f"seatrial check {other}"
    return Note(NoteKind.LIVENESS, say("{}. For that, run:", text), suggest_command(command, Promise.SUCCESS))


def lay_out(answer: Answer, exhibits: Sequence[str], statistics: Sequence[str], language: str) -> list[Line]:
    """Return the lines of a report, each with its colour.

    The `exhibits`, such as a trace, and the `statistics` are already wrapped and translated. Without
    statistics, the result is the short form for a terminal.
    """
    lines = coloured(paragraph(answer.headline, "", "  ", language=language), answer.colour)
    notes = select(answer.notes, Output.PIPE if statistics else Output.TERMINAL)
    for text in texts_of(note for note in notes if note.kind in REMARKS):
        lines += coloured(sentence_lines(text, language))
    lines += coloured([*exhibits, ""])
    if statistics and (labelled := texts_of(select(answer.notes, Output.LINE))):
        for text in labelled:
            lines += coloured(sentence_lines(text, language))
        lines.append(("", None))
    if statistics and answer.briefly_checked:
        answer = evolve(answer, checked=answer.briefly_checked)
    lines += _rows(answer, notes, language)
    for text in texts_of(note for note in notes if note.kind in LABELS and LABELS[note.kind] is None):
        lines += coloured(sentence_lines(text, language), "yellow")
    if statistics:
        lines += coloured(["", localize(say("Statistics:"), language), *statistics])
    if answer.next_step:
        lines += coloured(sentence_lines(say("next: {}", answer.next_step), language), "cyan")
    if not statistics:
        lines += coloured(sentence_lines(say("--verbose shows the full report"), language))
    return lines


def as_text(lines: Sequence[Line]) -> str:
    return "\n".join(line for line, _ in lines)


def sentence_lines(text: str, language: str) -> list[str]:
    """Wrap an indented sentence. A command is not wrapped, so that it can be copied."""
    return [f"    {text}"] if isinstance(text, Identifier) else paragraph(text, "  ", language=language)


def _rows(answer: Answer, notes: Sequence[Note], language: str) -> Iterator[Line]:
    yield from _row(
        say("Model"), [note.text for note in notes if note.kind is NoteKind.MODEL], None, language
    )
    yield from _row(say("Checked"), answer.checked, None, language)
    for label in dict.fromkeys(filter(None, LABELS.values())):
        items = []
        for note in notes:
            if LABELS.get(note.kind) is label:
                items.append(note.text)
                if isinstance(note.remedy, Identifier):
                    items.append(note.remedy)
        yield from _row(label, items, "yellow" if label is NOT_CHECKED else None, language)
    yield from _row(say("Time"), [say("{} s", f"{answer.seconds:.2f}")], None, language)


def _row(label: str, items: Sequence[str], colour: str | None, language: str) -> Iterator[Line]:
    """Yield a label with its items. Each begins a line, and its continuation is indented further."""
    margin = " " * (2 + LABEL_WIDTH)
    label = localize(label, language)
    wide_characters = len(re.findall(HAN, label))
    start = f"  {label.ljust(LABEL_WIDTH - wide_characters)}"
    for item in items:
        if isinstance(item, Identifier):
            yield f"{start}  {item}", colour
        else:
            yield from coloured(paragraph(item, start, f"{margin}  ", language=language), colour)
        start = margin
