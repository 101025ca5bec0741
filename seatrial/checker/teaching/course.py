"""Load a gallery's lessons from ``course.toml``.

A lesson has a walkthrough, an exercise and a quiz. Authors do not write step numbers: pictures are matched by
process state and quiz answers are computed from the trace, so an outdated lesson is rejected.
"""

import re
import tomllib
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import starmap, zip_longest
from pathlib import Path
from typing import Any

from attrs import Factory, frozen
from cattrs import BaseValidationError, Converter, transform_error

from seatrial.checker.render.html.bilingual import Bilingual, to_bilingual
from seatrial.checker.trace.narrative import Moment, Narrative
from seatrial.checker.trace.trust import check_names
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.files import read_text

COURSE = "course.toml"


@frozen
class Picture:
    """An illustration of the first state after the previous picture that matches `when`.

    `when` maps processes to substrings of their summaries, such as ``{"lock": "held by a"}``. A final full
    stop anchors the match at the end. `label` is a short name such as ``(a)``.
    """

    text: Bilingual
    when: Mapping[str, str]
    label: str = ""


@frozen
class Walkthrough:
    """A trace, given by its relative path without ``.json``, and its pictures.

    With `by_epoch`, log entries show their epoch instead of their value.
    """

    trace: str
    pictures: tuple[Picture, ...]
    by_epoch: bool = False


@frozen
class Task:
    """An exercise: violate the property or reach the witness named by `goal`."""

    text: Bilingual
    goal: str
    scenario: str
    mutant: str | None = None
    parameters: Mapping[str, Any] = Factory(dict)


@frozen
class Quiz:
    """Asks for the step that violates or reaches `property`; by default, where the mutant diverges."""

    text: Bilingual
    trace: str
    property: str | None = None


@frozen
class Lesson:
    """A lesson, with walkthroughs to `watch`. Blank lines in `text` separate paragraphs."""

    name: str
    title: Bilingual
    text: Bilingual
    watch: tuple[Walkthrough, ...]
    task: Task
    question: Quiz

    @property
    def page(self) -> str:
        """File name of the lesson page."""
        return f"lesson-{self.name}.html"

    @property
    def exercise_page(self) -> str:
        """File name of the exercise page."""
        return f"lesson-{self.name}-play.html"

    @property
    def traces(self) -> tuple[str, ...]:
        """Relative paths of the traces that the lesson uses."""
        return (*(walkthrough.trace for walkthrough in self.watch), self.question.trace)

    @property
    def paragraphs(self) -> Iterator[Bilingual]:
        english = self.text.english.strip().split("\n\n")
        if self.text.chinese is None:
            yield from map(Bilingual, english)
        else:
            chinese = self.text.chinese.strip().split("\n\n")
            yield from starmap(Bilingual, zip_longest(english, chinese, fillvalue=""))


@frozen
class _Course:
    lesson: tuple[Lesson, ...]


def load_course(traces: Path, drivers: Collection[str] = ()) -> tuple[Lesson, ...]:
    """Load the lessons in a trace directory. Raises WrongUsage if the file is invalid."""
    file = traces / COURSE
    if not file.exists():
        return ()
    try:
        content = tomllib.loads(read_text(file))
        lessons = _CONVERTER.structure(content, _Course).lesson
    except (OSError, ValueError, RecursionError) as error:
        raise WrongUsage(f"{file} cannot be read: {error}") from error
    except BaseValidationError as error:
        raise WrongUsage(f"{file} is damaged: {transform_error(error)[0]}") from error
    for lesson in lessons:
        if re.search(r"[/\\\x00-\x1f]", lesson.name):
            raise WrongUsage(
                f"{file}: the lesson name {lesson.name!r} cannot be part of a file name; rename it"
            )
        check_names(str(file), lesson.task.scenario, lesson.task.mutant, drivers)
    return lessons


_CONVERTER = Converter(forbid_extra_keys=True)


def match_pictures(walkthrough: Walkthrough, narrative: Narrative) -> Iterator[tuple[Picture, Moment]]:
    """Pair each picture with its matching step. Raises WrongUsage if there is no match."""
    number = 0
    for picture in walkthrough.pictures:
        found = next(
            (moment for moment in narrative.moments[number:] if _matches(picture.when, moment)), None
        )
        if found is None:
            wanted = ", ".join(f"{process}: {line}" for process, line in picture.when.items())
            actual = "; ".join(
                _list_summaries(process, narrative.moments[number:]) for process in picture.when
            )
            raise WrongUsage(
                f"{walkthrough.trace} has no state from step {number} on that matches {wanted} ({actual})"
            )
        number = found.number + 1
        yield picture, found


def _matches(when: Mapping[str, str], moment: Moment) -> bool:
    lines = {state.process: f"{state.summary}." for state in moment.states}
    return all(line in lines.get(process, "") for process, line in when.items())


def _list_summaries(process: str, moments: Iterable[Moment]) -> str:
    """List a process's distinct summaries, for an error message."""
    states = (state for moment in moments for state in moment.states if state.process == process)
    lines = dict.fromkeys(f"“{state.summary}.”" for state in states)
    return f"{process} has {', '.join(lines) or 'no state in these steps'}"


def quiz_answer(quiz: Quiz, narrative: Narrative) -> tuple[int, Bilingual]:
    """Return the correct step and its explanation. Raises WrongUsage if there is none."""
    if quiz.property is None:
        if narrative.divergence is None:
            raise WrongUsage(f"{quiz.trace} has no step at which the correct protocol diverges")
        return narrative.divergence.at, to_bilingual(narrative.bug)
    status = narrative.moments[-1].status_of(quiz.property)
    if status is None:
        raise unknown_name(
            "property", quiz.property, (other.property for other in narrative.moments[-1].statuses)
        )
    if not status.since:
        raise WrongUsage(f"{quiz.trace} has no step that violates or reaches {quiz.property}")
    return status.since, to_bilingual(status.message)
