"""Load a gallery's courses from ``course.toml`` and ``NAME.course.toml``.

A lesson has a walkthrough, an exercise and a quiz. Authors do not write step numbers: pictures are matched by
process state or by a script's phase, and quiz answers are computed from the trace, so an outdated lesson is
rejected.
"""

import re
import tomllib
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import starmap, zip_longest
from pathlib import Path
from typing import Any, Literal

from attrs import Factory, evolve, field, frozen
from cattrs import BaseValidationError, Converter

from seatrial.checker.case import Case, make_case
from seatrial.checker.trace.trust import check_names
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.registry.catalogue import find_scenario
from seatrial.render.bilingual import Bilingual, to_bilingual
from seatrial.render.narration.narrative import Moment, Narrative
from seatrial.stored.names import current_property
from seatrial.support.files import decode_text, read_input
from seatrial.teaching.course_errors import describe_invalid

COURSE = "course.toml"

OUTAGE = "outage"
"""The goal of an exercise in which any outage of the cluster counts."""


_Flag = Literal[True, False]  # cattrs would read any text, even "false", as a true bool


@frozen
class Picture:
    """An illustration of the first state after the previous picture that matches `when`.

    `when` maps processes to substrings of their summaries, such as ``{"lock": "held by a"}``. A final full
    stop anchors the match at the end. With `phase`, the state is the last one of the scripted run's phase
    with that caption. `label` is a short name such as ``(a)``. Homework omits a picture that shows the
    `solution` of the exercise.
    """

    text: Bilingual
    when: Mapping[str, str] = Factory(dict)
    label: str = ""
    phase: str | None = None
    solution: _Flag = False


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
    """An exercise: violate the property or reach the witness named by `goal`.

    With `events`, students stop a cluster with at most so many failures. Those are failures of hosts, unless
    `categories` names others. The settled cluster must then fail the `goal`, or any goal if that is `OUTAGE`.
    """

    text: Bilingual
    goal: str = field(converter=current_property)  # a stored course may have its former name
    scenario: str
    mutant: str | None = None
    parameters: Mapping[str, Any] = field(factory=dict, hash=False)
    events: int | None = None
    categories: tuple[Literal["host", "zone", "partition", "program"], ...] = ()

    @property
    def failure_categories(self) -> tuple[str, ...]:
        """The `categories`, or their default."""
        return self.categories or ("host",)

    def case(self) -> Case:
        """Return the model that the exercise's page plays."""
        return make_case(self.scenario, self.parameters, self.mutant)


@frozen
class Quiz:
    """Asks for the step that violates or reaches `property`; by default, where the mutant diverges.

    With `phase`, the choices are captions of the pictures of the trace, and that phase is the answer.
    `explanation` replaces the message of the property or the description of the mutant.
    """

    text: Bilingual
    trace: str
    property: str | None = None
    phase: str | None = None
    explanation: Bilingual | None = None


@frozen
class Theorem:
    """A statement, and the name of the lemma that Z3 must prove for it."""

    text: Bilingual
    lemma: str


@frozen
class Lesson:
    """A lesson, with walkthroughs to `watch`. Blank lines in `text` separate paragraphs.

    `simplified` says how the model differs from the real system. `claims` are traces that have a caption.
    `recording` names an animation of a cluster with running timers.
    """

    name: str
    title: Bilingual
    text: Bilingual
    watch: tuple[Walkthrough, ...]
    task: Task
    question: Quiz
    simplified: Bilingual | None = None
    proofs: tuple[Theorem, ...] = ()
    claims: tuple[str, ...] = ()
    recording: str | None = None

    @property
    def page(self) -> str:
        """File name of the lesson page."""
        return f"lesson-{self.name}.html"

    @property
    def exercise_page(self) -> str:
        """File name of the exercise page."""
        return f"lesson-{self.name}-play.html"

    @property
    def recording_page(self) -> str:
        """File name of the page that plays the recording."""
        return f"lesson-{self.name}-recording.html"

    def figure_file(self, number: int, language: str) -> str:
        """Return the name of the SVG file with the pictures of a walkthrough, counted from 1."""
        return f"lesson-{self.name}-{number}.{language}.svg"

    @property
    def traces(self) -> tuple[str, ...]:
        """Relative paths of the traces that the lesson uses."""
        return (*(walkthrough.trace for walkthrough in self.watch), self.question.trace, *self.claims)

    @property
    def solutions(self) -> set[tuple[str, str | None]]:
        """The trace and the phase of each picture that shows the solution of the exercise."""
        return {(walk.trace, item.phase) for walk in self.watch for item in walk.pictures if item.solution}

    def without_solution(self) -> "Lesson":
        """Return the lesson without the pictures that show the solution of its exercise."""
        watch = (
            evolve(walk, pictures=tuple(item for item in walk.pictures if not item.solution))
            for walk in self.watch
        )
        return evolve(self, watch=tuple(watch))

    @property
    def paragraphs(self) -> Iterator[Bilingual]:
        english = self.text.english.strip().split("\n\n")
        if self.text.chinese is None:
            yield from map(Bilingual, english)
        else:
            chinese = self.text.chinese.strip().split("\n\n")
            yield from starmap(Bilingual, zip_longest(english, chinese, fillvalue=""))


@frozen
class Screen:
    """One sentence of a lecture, shown above one state of a `trace`.

    `when` and `phase` select the state as in `Picture`, searching from the start of the trace. `focus` names
    the parts of the picture to emphasize. With `predict`, the sentence is a question for the class. In place
    of the picture, a screen can show the proof of a `lemma`, with `cite` the trace's citation, the quorums
    for some numbers of `members`, or an `exercise` of the rule editor.
    """

    name: str
    text: Bilingual
    trace: str
    when: Mapping[str, str] = Factory(dict)
    phase: str | None = None
    focus: tuple[str, ...] = ()
    predict: _Flag = False
    lemma: str | None = None
    cite: _Flag = False
    members: tuple[int, ...] = ()
    exercise: str | None = None


@frozen
class Lecture:
    """A sequence of screens for a teacher to present."""

    name: str
    title: Bilingual
    screen: tuple[Screen, ...]

    @property
    def page(self) -> str:
        """File name of the lecture's page."""
        return f"lecture-{self.name}.html"

    @property
    def traces(self) -> tuple[str, ...]:
        """Relative paths of the traces that the lecture uses."""
        return tuple(screen.trace for screen in self.screen)


@frozen
class Course:
    """The contents of a course file."""

    lesson: tuple[Lesson, ...] = ()
    title: Bilingual | None = None
    text: Bilingual | None = None
    lecture: tuple[Lecture, ...] = ()

    @property
    def parts(self) -> tuple[Lecture | Lesson, ...]:
        """The lectures and the lessons, each of which has a page."""
        return (*self.lecture, *self.lesson)


def load_courses(traces: Path, drivers: Collection[str] = ()) -> tuple[Course, ...]:
    """Load ``course.toml`` and each ``NAME.course.toml``. Raises WrongUsage if one is invalid."""
    courses = tuple(_load(file, drivers) for file in _course_files(traces))
    _check_names([lesson for course in courses for lesson in course.lesson], "lesson", traces)
    _check_names([lecture for course in courses for lecture in course.lecture], "lecture", traces)
    return courses


def _check_names(items: Iterable[Lesson | Lecture | Screen], kind: str, source: Path) -> None:
    """Raise WrongUsage unless the items have distinct names that can be part of a file name or a link."""
    for name, count in Counter(item.name for item in items).items():
        if count > 1:
            raise WrongUsage(f"{source}: two {kind}s are named {name!r}; rename one of them")
        if re.search(r"[/\\\x00-\x1f]", name):
            raise WrongUsage(f"{source}: the {kind} name {name!r} cannot be part of a file name; rename it")


def find_course(traces: Path, name: str, drivers: Collection[str] = ()) -> Course:
    """Return the course in ``NAME.course.toml``, or with this English title. Raises WrongUsage if none is."""
    courses = load_courses(traces, drivers)
    if not courses:
        raise WrongUsage(f"{traces} has no {COURSE}; pass a directory that has one to --traces")
    by_name = {course.title.english.lower(): course for course in courses if course.title}
    for file, course in zip(_course_files(traces), courses, strict=True):
        if file.name != COURSE or course.title is None:
            by_name[file.stem.removesuffix(".course").lower()] = course
    if name.lower() not in by_name:
        raise unknown_name("course", name, by_name)
    return by_name[name.lower()]


def _course_files(traces: Path) -> list[Path]:
    return [*traces.glob(COURSE), *sorted(traces.glob(f"[!.]*.{COURSE}"))]


def _load(file: Path, drivers: Collection[str]) -> Course:
    try:
        content = tomllib.loads(decode_text(read_input(file)))
        course = _CONVERTER.structure(content, Course)
    except (OSError, ValueError, RecursionError) as error:
        raise WrongUsage(f"{file} cannot be read: {error}") from error
    except BaseValidationError as error:
        raise WrongUsage(f"{file} is damaged: {describe_invalid(error)}") from error
    if not content.keys() & {"lesson", "lecture"}:
        raise WrongUsage(f"{file} has no lesson; add a [[lesson]] or a [[lecture]]")
    _check_names(course.lesson, "lesson", file)  # here, the error can name the file
    for lecture in course.lecture:
        _check_lecture(lecture, file)
    for lesson in course.lesson:
        check_names(str(file), lesson.task.scenario, lesson.task.mutant, drivers)
        _check_task(lesson.task, f"{file}: the task of {lesson.name}")
        if lesson.question.phase is not None and lesson.question.property is not None:
            raise WrongUsage(f"{file}: the question of {lesson.name} has a phase and a property; remove one")
    return course


def _check_lecture(lecture: Lecture, file: Path) -> None:
    if not lecture.screen:
        raise WrongUsage(f"{file}: the lecture {lecture.name} has no screen; add a [[lecture.screen]]")
    _check_names(lecture.screen, "screen", file)
    for screen in lecture.screen:
        contents = (screen.focus, screen.lemma, screen.cite, screen.members, screen.exercise)
        if sum(map(bool, contents)) > 1:
            raise WrongUsage(
                f"{file}: the screen {screen.name} can have only one of focus, lemma and cite, or else "
                "members or exercise; remove the others"
            )
        if any(size < 1 for size in screen.members):
            raise WrongUsage(f"{file}: the screen {screen.name} has members below 1; use 1 or more")


def _check_task(task: Task, source: str) -> None:
    if task.events is None:
        if task.categories:
            raise WrongUsage(f"{source} has categories of failures; add their number, such as events = 2")
    elif task.events < 1:
        raise WrongUsage(f"{source} has {task.events} events; use 1 or more")
    elif task.goal != OUTAGE:
        model = find_scenario(task.scenario).failure_model()
        if model is None or task.goal not in model.goals:
            raise WrongUsage(
                f"{source} has events, but {task.goal!r} is not a goal of the full Kubernetes model; "
                'set goal = "outage", or name one such as "writes-succeed"'
            )


_CONVERTER = Converter(forbid_extra_keys=True)


def match_pictures(walkthrough: Walkthrough, narrative: Narrative) -> Iterator[tuple[Picture, Moment]]:
    """Pair each picture with its matching step. Raises WrongUsage if there is no match."""
    number = 0
    for picture in walkthrough.pictures:
        moments = narrative.moments[number:]
        if picture.phase is not None:
            end = _end_of_phase(picture.phase, walkthrough.trace, narrative)
            if end < number:
                raise WrongUsage(
                    f"{walkthrough.trace}: the phase {picture.phase!r} does not end after the previous "
                    "picture; reorder the pictures"
                )
            moments = narrative.moments[end : end + 1]
        found = next((moment for moment in moments if _matches(picture.when, moment)), None)
        if found is None:
            wanted = ", ".join(f"{process}: {line}" for process, line in picture.when.items())
            actual = "; ".join(_list_summaries(process, moments) for process in picture.when)
            raise WrongUsage(
                f"{walkthrough.trace} has no state from step {number} on that matches {wanted} ({actual})"
            )
        number = found.number + 1
        yield picture, found


def _end_of_phase(caption: str, trace: str, narrative: Narrative) -> int:
    """Return the number of the last step of a scripted run's phase."""
    captions = [item.text for item in narrative.captions]
    if caption not in captions:
        raise unknown_name(f"phase of {trace}", caption, captions)
    ends = [*(item.start for item in narrative.captions[1:]), narrative.moments[-1].number]
    return ends[captions.index(caption)]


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
    step, explanation = _answer(quiz, narrative)
    return step, quiz.explanation or explanation


def _answer(quiz: Quiz, narrative: Narrative) -> tuple[int, Bilingual]:
    if quiz.phase is not None:
        return _end_of_phase(quiz.phase, quiz.trace, narrative), Bilingual(quiz.phase)
    if quiz.property is None:
        if narrative.divergence is None:
            raise WrongUsage(f"{quiz.trace} has no step at which the correct protocol diverges")
        return narrative.divergence.at, to_bilingual(narrative.bug)
    last = narrative.moments[-1]
    status = last.status_of(quiz.property)
    if status is None:
        raise unknown_name("property", quiz.property, (other.property for other in last.statuses))
    if not status.since:
        raise WrongUsage(f"{quiz.trace} has no step that violates or reaches {quiz.property}")
    return status.since, to_bilingual(status.message)
