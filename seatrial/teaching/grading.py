"""Grade the address that a student hands in, as the page of its exercise does."""

import re
from functools import cache, lru_cache
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from attrs import frozen

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.trace.link import decode_link
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.property import Property
from seatrial.registry.catalogue import find_property
from seatrial.support.text import plural
from seatrial.teaching.course import Course, Lesson, Task, load_courses
from seatrial.teaching.step_link import StepLink
from seatrial.teaching.story import LINK_PREFIX
from seatrial.teaching.story_page import story_graph

CACHED_TASKS = 32

WRAPPING = re.compile(r"^\W+|[^\w/]+$")
"""The spaces, brackets and punctuation that a message puts around an address."""


@frozen
class Grade:
    """The result of `grade`. It is true only if the exercise is solved.

    Attributes:
        lesson: The name of the lesson, or None if neither the caller nor the address names one.
        is_solved: Whether the exercise's page says "You did it" for the run.
        reason: What the run achieves, or why it does not count.
    """

    lesson: str | None
    is_solved: bool
    reason: str

    def __bool__(self) -> bool:
        return self.is_solved

    def __str__(self) -> str:
        subject = f" ({self.lesson})" if self.lesson else ""
        return f"{'Solved' if self.is_solved else 'Not solved'}{subject}: {self.reason}"


def grade(address: str, lesson: str | None = None, *, traces: str | Path | None = None) -> Grade:
    """Judge a student's run of a lesson's exercise, with the goal and the bounds of that exercise's page.

    The address is only read, never fetched. One that is damaged, or is of another page, is not solved.

    Args:
        address: The whole address of the exercise's page, after the student's last move.
        lesson: The name of the lesson that you have set. By default, it is the one that the address names.
        traces: The directory from which ``seatrial gallery`` built the site. By default, it is ``./traces``
            if that has a course, and otherwise the built-in one.

    Returns:
        A `Grade`.

    Raises:
        WrongUsage: There is no such `lesson`, or a course in `traces` is invalid.

    Example:
        >>> print(grade("https://example.org/lesson-election-play.html#0/0.0.1", "election"))
        Solved (election): step 3 meets the goal leader-elected
    """
    courses = load_courses(Path(traces or "traces")) or (() if traces else _built_in_courses())
    lessons = {item.name: item for course in courses for item in course.lesson}
    if not lessons:
        raise WrongUsage(
            f"{traces or 'traces'} has no lessons; pass the directory with your course.toml as traces"
        )
    if lesson is not None and lesson not in lessons:
        raise unknown_name("lesson", lesson, lessons)
    url, _, fragment = WRAPPING.sub("", address).partition("#")
    named = next((item.name for item in lessons.values() if _is_page_of(item, url)), None)
    if named is None:
        return Grade(lesson, is_solved=False, reason="this is not the whole address of an exercise's page")
    if lesson not in {None, named}:
        return Grade(lesson, is_solved=False, reason=f"this is the address of the exercise {named}")
    if not fragment:
        return Grade(named, is_solved=False, reason="the address has no run; it must go on after a #")
    task = lessons[named].task
    judge = _judge_steps if task.events is None else _judge_failures
    return Grade(named, *judge(task, f"#{fragment}"))


@cache
def _built_in_courses() -> tuple[Course, ...]:
    """Load them once for all addresses. A user's course is read each time, because it may be edited."""
    return load_courses(SHIPPED)


def _is_page_of(lesson: Lesson, url: str) -> bool:
    """Return whether a URL is that of a lesson's exercise. Some web hosts remove the suffix."""
    file_name = unquote(url.partition("?")[0]).replace("\\", "/").rpartition("/")[2]
    return lesson.exercise_page in {file_name, f"{file_name}.html"}


def _judge_steps(task: Task, link: str) -> tuple[bool, str]:
    """Return whether any step of a run meets the goal, and the reason. ``play.js`` decides the same."""
    case = task.case()
    goal = find_property(case.scenario, task.goal)
    if not isinstance(goal, Property):
        raise WrongUsage(
            f"no step can meet the liveness goal {task.goal}; use a safety property or a witness"
        )
    inspector = Inspector([goal])
    try:
        run = StepLink.read(link)
        if run.is_correct:
            return False, "the run uses the correct protocol, and the exercise is about the mutant"
        steps = [*run.steps(case.system)]
    except WrongUsage:
        return False, "the address is damaged, or the exercise does not allow its steps"
    if run.is_shown:
        return False, "Show me chose some of the steps"
    for number, (before, _, after) in enumerate(steps, start=1):
        if inspector.of_state(after) or inspector.of_step(before, after):
            return True, f"step {number} meets the goal {task.goal}"
    return False, f"the goal {task.goal} is not met after {plural(len(steps), 'step')}"


def _judge_failures(task: Task, link: str) -> tuple[bool, str]:
    """Return whether a run ends in the outage with the fewest failures, and why. ``story.js`` agrees."""
    try:
        moves = _moves_in(link)
    except WrongUsage as error:
        return False, str(error)
    graph = _graph_of(task)
    state, failures = graph["states"][0], 0
    for number, move in enumerate(moves, start=1):
        control = next((control for control in state["controls"] if control["move"] == move), None)
        if control is None or number > graph["depth"]:
            return False, f"the exercise does not allow move {number}"
        state = graph["states"][control["to"]]
        failures += control["isFailure"]
    used = plural(failures, "failure")
    if not state["isSolved"]:
        return False, f"after {used}, the cluster does not have the outage that the exercise asks for"
    if failures > graph["fewest"]:
        return False, f"the run has {used}, and fewer are enough"
    return True, f"after {used}, {state['outage'][0]}"


def _moves_in(link: str) -> list[str]:
    """Return the moves of a cluster's link. Raises WrongUsage if it is damaged, or has another start."""
    if link.startswith(LINK_PREFIX):
        story = link.removeprefix(LINK_PREFIX)
    else:
        fields = decode_link(link)
        if fields.keys() & {"trace", "cluster"}:
            raise WrongUsage("the run starts from a recorded trace, or in another cluster")
        story = fields.get("story", "")
    return [move for move in story.split("/") if move]


@lru_cache(CACHED_TASKS)
def _graph_of(task: Task) -> dict[str, Any]:
    assert task.events is not None, "the task is about failures"
    return story_graph(task.case(), task.events, task.failure_categories, task.goal)
