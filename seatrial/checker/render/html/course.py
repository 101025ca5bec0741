"""A course: lessons for beginners, the first in a gallery. The file `course.toml` among its traces has them.

Each is a page with a run to watch, a run to do, and a question. Its author writes down no step: a moment of
a run is found by what the processes are then, and an answer by where the correct protocol diverges, or where
a property first said something. So what a lesson says of a run is so, or the lesson is refused.
"""

import re
import tomllib
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import starmap, zip_longest
from pathlib import Path
from typing import Any

from attrs import Factory, frozen
from cattrs import BaseValidationError, Converter, transform_error

from seatrial.checker.render.html.words import Said, both
from seatrial.checker.trace.narrative import Moment, Narrative
from seatrial.checker.trace.trust import check_names
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.files import read_text

COURSE = "course.toml"
"""The file, among the traces, of a course."""


@frozen
class Picture:
    """A moment of a run: the first, after that of the picture before it, in which this is so.

    `when` has for some processes a part of their line, ``{"lock": "held by a"}``, which ends with a full
    stop. `label` is a short name, as ``(a)``.
    """

    text: Said
    when: Mapping[str, str]
    label: str = ""


@frozen
class Watch:
    """A run to watch: a trace, by its place without the ``.json``, and pictures of it.

    Where it is drawn `by_epoch`, an entry shows the number of its epoch, as in a paper, and not what it says.
    """

    trace: str
    pictures: tuple[Picture, ...]
    by_epoch: bool = False


@frozen
class Task:
    """A run to do: what to violate or to reach, and the parameters of the page to play with."""

    text: Said
    goal: str
    scenario: str
    mutant: str | None = None
    parameters: Mapping[str, Any] = Factory(dict)


@frozen
class Question:
    """Which step of a trace it is: where the correct protocol diverges, or the first of a property."""

    text: Said
    trace: str
    property: str | None = None


@frozen
class Lesson:
    """A lesson; in its `text`, an empty line ends a paragraph."""

    name: str
    title: Said
    text: Said
    watch: tuple[Watch, ...]
    task: Task
    question: Question

    @property
    def page(self) -> str:
        """The file of its page."""
        return f"lesson-{self.name}.html"

    @property
    def to_play(self) -> str:
        """The file of the page to play with."""
        return f"lesson-{self.name}-play.html"

    @property
    def traces(self) -> tuple[str, ...]:
        """The places of the traces that it is about."""
        return (*(one.trace for one in self.watch), self.question.trace)

    @property
    def paragraphs(self) -> Iterator[Said]:
        """The text, a paragraph each."""
        english = self.text.english.strip().split("\n\n")
        if self.text.chinese is None:
            yield from map(Said, english)
        else:
            chinese = self.text.chinese.strip().split("\n\n")
            yield from starmap(Said, zip_longest(english, chinese, fillvalue=""))


@frozen
class _Course:
    lesson: tuple[Lesson, ...]


def course_in(traces: Path, drivers: Collection[str] = ()) -> tuple[Lesson, ...]:
    """Return the lessons that a folder of traces has. Raises WrongUsage if they cannot be read."""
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


def moments_of(watch: Watch, narrative: Narrative) -> Iterator[tuple[Picture, Moment]]:
    """Yield each picture of a run with its moment. Raises WrongUsage if the run has none."""
    number = 0
    for picture in watch.pictures:
        found = next((one for one in narrative.moments[number:] if _is_so(picture.when, one)), None)
        if found is None:
            what = ", ".join(f"{process}: {line}" for process, line in picture.when.items())
            there = "; ".join(_lines_of(process, narrative.moments[number:]) for process in picture.when)
            raise WrongUsage(f"{watch.trace} has no moment from step {number} on with {what} ({there})")
        number = found.number + 1
        yield picture, found


def _is_so(when: Mapping[str, str], moment: Moment) -> bool:
    lines = {state.process: f"{state.summary}." for state in moment.states}
    return all(line in lines.get(process, "") for process, line in when.items())


def _lines_of(process: str, moments: Iterable[Moment]) -> str:
    """Return the lines that a process has in a run, each once."""
    states = (state for moment in moments for state in moment.states if state.process == process)
    lines = dict.fromkeys(f"“{state.summary}.”" for state in states)
    return f"{process} has {', '.join(lines) or 'no line there'}"


def answer_to(question: Question, narrative: Narrative) -> tuple[int, Said]:
    """Return the step that a question asks for, and what is so there. Raises WrongUsage if there is none."""
    if question.property is None:
        if narrative.divergence is None:
            raise WrongUsage(f"{question.trace} has no step at which the correct protocol diverges")
        return narrative.divergence.at, both(narrative.mistake)
    standing = narrative.moments[-1].standing(question.property)
    if standing is None:
        raise unknown(
            "property", question.property, (one.property for one in narrative.moments[-1].standings)
        )
    if not standing.since:
        raise WrongUsage(f"{question.trace} has no step at which {question.property} says something")
    return standing.since, both(standing.finding)
