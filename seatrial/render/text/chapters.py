"""Render a long trace on one screen, as the chapters into which its scenario folds it."""

from collections.abc import Iterator
from functools import partial

from seatrial.render import phrases
from seatrial.render.lines import paragraph
from seatrial.render.narration.folding import chapter_label
from seatrial.render.narration.narrative import Narrative
from seatrial.support.text import Identifier, say


def chapter_lines(narrative: Narrative, language: str) -> Iterator[str]:
    """Yield the trace id, each chapter with its wrong rule results, and the processes that it is about."""
    wrap, chapters = partial(paragraph, language=language), narrative.chapters
    length = phrases.describe_length(len(narrative.steps()))
    yield from wrap(say("Trace {}, {}, without the routine ones:", narrative.id, length), "")
    yield ""
    explained = set[str]()
    for index, chapter in enumerate(chapters):
        title = say("repeats forever: {}", chapter.title) if chapter.repeats else chapter.title
        moments = narrative.moments[chapter.start + 1 : chapter.end + 1]
        if moments:
            title = phrases.with_steps(title, moments[0].number, moments[-1].number)
        yield from wrap(title, f"  ({chapter_label(index, len(chapters))}) ", "      ")
        deviations = (phrases.describe_deviation(item) for moment in moments for item in moment.deviations)
        new = [text for text in dict.fromkeys(deviations) if text not in explained]
        explained.update(new)
        for text in (*chapter.details, *new):
            yield from wrap(text, "        ", "          ")
    yield ""
    if ending := phrases.describe_ending(narrative):
        yield from wrap(ending, "  ↻ ", "    ")
    for text in phrases.describe_prevented(narrative) if narrative.loop is None else ():
        yield from wrap(text, "  ")
    for process in narrative.named:
        state = narrative.moments[-1].state(process).summary
        yield from wrap(say("in the end, {}: {}", Identifier(narrative.name(process)), state), "  ")
    yield from wrap(say("seatrial show --verbose lists every step of a saved trace"), "  ")
