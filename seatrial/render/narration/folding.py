"""Condense a long run into a few titled chapters. This is called folding.

Most steps of a large model are routine, so a list of them hides what happened. The scenario therefore gives
each notable step *headlines*, such as "cp1 dies" or "the user's request times out". Each step with headlines
ends a chapter, and neighbouring chapters are joined until at most `MAX_CHAPTERS` remain. A chapter's title is
made of its headlines. If a script has captions, those determine the chapters instead.

Folding removes no step: the chapters are consecutive, and together they cover the whole run.
"""

from collections.abc import Collection, Sequence
from itertools import groupby, pairwise

from attrs import evolve

from seatrial.checker.trace.file import Caption
from seatrial.core.headline import Headline, Importance
from seatrial.render.narration.narrative import Chapter, Moment
from seatrial.support.text import as_typed, joined, say

MAX_CHAPTERS = 8
"""As many panels as fit on a slide, in two rows."""

MAX_TITLE_LENGTH = 150
"""A longer title loses its earliest headlines, but none that is `Importance.KEY`."""


def fold(
    steps: Sequence[Moment], *, key_steps: Sequence[int], loop: int | None, captions: Sequence[Caption]
) -> tuple[Chapter, ...]:
    """Return the chapters of a run.

    Args:
        steps: The moments after the initial one.
        key_steps: The indexes of steps that must appear, if necessary with their own summary.
        loop: The index at which the steps that repeat forever begin.
        captions: The author's phases, which become the chapters if there are any.
    """
    by_step = [_headlines(step, is_key=index in key_steps) for index, step in enumerate(steps)]
    loop_start = len(steps) if loop is None else loop
    phase_starts = {loop_start, *(caption.start for caption in captions)}
    _merge_topics(by_step, phase_starts)
    _drop_superseded(by_step, phase_starts)
    if captions:
        spans = captioned_spans(captions, len(steps))
    else:
        loop_chapters = 1 if loop_start < len(steps) else 0
        if sum(map(bool, by_step)) + loop_chapters > MAX_CHAPTERS:
            by_step = [[item for item in items if item.importance > Importance.MINOR] for items in by_step]
        spans = [(*span, "") for span in pairwise(_boundaries(by_step, loop_start))] or [(0, 0, "")]
    chapters = []
    for start, end, caption in spans:
        headlines = [item for items in by_step[start:end] for item in items]
        title = as_typed(caption) if caption else _title(headlines) if end else say("the beginning")
        is_complete = not caption and title == _sentence(headlines)
        details = () if is_complete else _clauses(headlines)
        chapters.append(Chapter(start, end, title, details, repeats=end > loop_start))
    return tuple(chapters)


def captioned_spans(captions: Sequence[Caption], length: int) -> list[tuple[int, int, str]]:
    """Return the start, end and caption of each phase of a script. Steps before the first have none."""
    starts = [*([(0, "")] if captions[0].start else []), *((item.start, item.text) for item in captions)]
    return [(start, end, text) for (start, text), (end, _) in pairwise([*starts, (length, "")])]


def chapter_label(index: int, count: int) -> str:
    """Return ``a``, ``b`` and so on, or numbers if the letters do not suffice."""
    return chr(ord("a") + index) if count <= 26 else str(index + 1)


def _headlines(step: Moment, *, is_key: bool) -> list[Headline]:
    """Return a step's headlines. Those of a key step become `KEY`; if it has none, its summary is used."""
    headlines = [*(step.headlines or ())]
    if not is_key:
        return headlines
    return [evolve(item, importance=Importance.KEY) for item in headlines or [Headline(step.summary)]]


def _merge_topics(by_step: list[list[Headline]], phase_starts: Collection[int]) -> None:
    """Merge consecutive steps whose headlines share a topic, such as the cuts of one partition, in place.

    The later step keeps its own headlines on that topic, followed by the other headlines of both steps.
    Nothing is merged across the start of a phase.
    """
    for earlier, later in pairwise(range(len(by_step))):
        topics = {item.topic for item in by_step[earlier] if item.topic}
        updates = [item for item in by_step[later] if item.topic in topics]
        if updates and later not in phase_starts:
            replaced = {item.topic for item in updates}
            effects = [item for item in (*by_step[earlier], *by_step[later]) if item.topic not in replaced]
            by_step[earlier] = []
            by_step[later] = [*updates, *effects]


def _drop_superseded(by_step: list[list[Headline]], phase_starts: Collection[int]) -> None:
    """Remove, in place, each provisional headline that a final headline with the same text follows.

    For example, a write that is logged and then committed is told once. Both stay if a key step or the start
    of a phase lies between them.
    """
    final = set[str]()
    for index in reversed(range(len(by_step))):
        if any(item.importance is Importance.KEY for item in by_step[index]):
            final.clear()
        final.update(item.text for item in by_step[index] if not item.is_provisional)
        by_step[index] = [item for item in by_step[index] if not (item.is_provisional and item.text in final)]
        if index in phase_starts:
            final.clear()


def _boundaries(by_step: Sequence[Sequence[Headline]], loop_start: int) -> list[int]:
    """Return the step indexes at which chapters start, followed by the number of steps.

    A chapter ends after each step with headlines. While there are too many, the two neighbours with the
    shortest combined title are joined. The start of a loop always stays a boundary.
    """
    fixed = {0, loop_start, len(by_step)}
    boundaries = set(fixed)
    for start, end in pairwise(sorted(fixed)):
        # Routine steps at the end belong to the last chapter.
        boundaries.update([index + 1 for index in range(start, end) if by_step[index]][:-1])
    result = sorted(boundaries)

    def joined_length(index: int) -> int:
        span = by_step[result[index - 1] : result[index + 1]]
        return len(_sentence([item for items in span for item in items]))

    while len(result) - 1 > MAX_CHAPTERS:
        movable = (index for index, boundary in enumerate(result) if boundary not in fixed)
        del result[min(movable, key=joined_length)]
    return result


def _title(headlines: Sequence[Headline]) -> str:
    """Join headlines into a title. If it is too long, the least important become "(and N more)"."""
    if not headlines:
        return say("routine steps only")
    kept = list(headlines)
    for headline in sorted(headlines[:-1], key=lambda item: item.importance):
        if len(_sentence(kept)) > MAX_TITLE_LENGTH and headline.importance < Importance.KEY:
            kept.remove(headline)
    omitted = len(headlines) - len(kept)
    return say("{} (and {} more)", _sentence(kept), omitted) if omitted else _sentence(kept)


def _sentence(headlines: Sequence[Headline]) -> str:
    return joined("; ", _clauses(headlines))


def _clauses(headlines: Sequence[Headline]) -> tuple[str, ...]:
    """Return a clause for each headline. Consecutive headlines with the same subject share one."""
    clauses = list[str]()
    for subject, group in groupby(headlines, key=lambda item: item.subject):
        texts = [item.text for item in group]
        clauses += [say("{}: {}", subject, joined(", ", texts))] if subject else texts
    return tuple(clauses)
