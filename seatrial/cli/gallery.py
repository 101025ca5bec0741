"""The ``gallery`` command."""

from itertools import chain
from pathlib import Path
from shlex import quote
from zlib import crc32

import click
from attrs import evolve

from seatrial.checker.mutation.zoo import run_mutation_test, zoo_entries
from seatrial.checker.trace.file import serialize
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.trace.replay import replay
from seatrial.cli.options import Output, trace_drivers, trace_modules
from seatrial.cli.output import write_text
from seatrial.cli.screen import counted_progress, print_result
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.support.text import plural
from seatrial.teaching.course import Course, find_course, load_courses
from seatrial.teaching.gallery import (
    INDEX,
    NOT_LIVE,
    build_play_pages,
    course_trace_files,
    exercise_html,
    gallery_files,
    trace_files,
)
from seatrial.teaching.lecture import lecture_html
from seatrial.teaching.live.pyodide import pyodide_files
from seatrial.teaching.live.site import write_live
from seatrial.teaching.rebuild import SlideCache, Slides

ZOO = "zoo"
"""Subdirectory for the counterexamples of mutation tests."""


@click.command()
@click.argument("directory", type=Output(is_directory=True))
@click.option(
    "--traces",
    type=click.Path(path_type=Path),
    metavar="DIR",
    help="Read traces from DIR. [default: ./traces if it exists, else the built-in traces]",
)
@click.option("--course", metavar="NAME", help="Build only the course with this name.")
@click.option("--homework", is_flag=True, help="Build only the lessons, without hints or answers.")
@click.option("--regenerate", is_flag=True, help="Run every mutation test first and save its counterexample.")
@click.option("--play", is_flag=True, help="Also write pages for continuing from any step (takes minutes).")
@click.option(
    "--live", is_flag=True, help="Also write pages that run the models in the browser, and play links."
)
@click.option(
    "--pyodide",
    type=click.Path(path_type=Path),
    metavar="DIR",
    help="With --live, take Pyodide from DIR instead of npm.",
)
@trace_modules
@trace_drivers
def gallery(
    directory: Path,
    traces: Path | None,
    drivers: tuple[str, ...],
    *,
    regenerate: bool,
    play: bool,
    course: str | None = None,
    live: bool = False,
    pyodide: Path | None = None,
    homework: bool = False,
) -> int:
    """Build a static site of traces in DIRECTORY.

    The site has a page per trace, an index, and any courses. Each trace is replayed; the exit
    code is 2 if one no longer reproduces.
    """
    if pyodide is not None and not live:
        raise WrongUsage("--pyodide applies only to the pages of --live; add --live, or remove --pyodide")
    if homework and play:
        raise WrongUsage("the pages of --play show solutions; remove --play or --homework")
    python = pyodide_files(pyodide) if live else {}
    if traces is None:
        traces = Path("traces") if regenerate or Path("traces").is_dir() else SHIPPED
    if regenerate:
        Output(is_directory=True).check(traces, "--traces")
        _write_counterexamples(traces / ZOO)
    courses = load_courses(traces, drivers) if course is None else (find_course(traces, course, drivers),)
    if homework:
        courses = _only_lessons(courses)
    lessons = tuple(lesson for item in courses for lesson in item.lesson)
    paths = course_trace_files(traces, *courses) if course or homework else trace_files(traces)
    options = (play, [*map(crc32, python.values())])
    slide_cache = SlideCache(directory, traces, paths, courses, options)
    if slides := slide_cache.load():
        _write_lectures(directory, courses, slides)
    else:
        pages_per_trace = 2 if play else 1
        with counted_progress(pages_per_trace * len(paths) + 2 * len(lessons), "pages") as on_page:
            pages, play_urls = build_play_pages(
                traces, drivers=drivers, on_page=on_page, paths=paths if play else ()
            )
            replays = {path: replay(path, driver=drivers) for path in paths if live}
            urls = write_live(directory, python, replays, is_homework=homework) if live else NOT_LIVE
            files = gallery_files(
                traces,
                paths,
                courses,
                play_urls,
                drivers,
                on_page=on_page,
                live=urls,
                replays=replays,
                is_homework=homework,
                on_slides=slides.__setitem__,
            )
            for name, text in chain(pages.items(), files):
                directory.mkdir(exist_ok=True)
                write_text(directory / name, f"{text}\n")
            for lesson in lessons:
                page = exercise_html(lesson, is_homework=homework)
                write_text(directory / lesson.exercise_page, f"{page}\n")
                on_page()
    slide_cache.save(slides)
    print_result(f"{plural(len(paths), 'trace')}: {directory / INDEX}")
    if live:
        command = f"python -m http.server --bind 127.0.0.1 --directory {quote(str(directory))}"
        print_result(f"The live pages need a web server. To try them, run: {command}")
    return 0


def _only_lessons(courses: tuple[Course, ...]) -> tuple[Course, ...]:
    """Return courses without their lectures, which would give away solutions."""
    if not any(course.lesson for course in courses):
        raise WrongUsage(
            "there are no lessons for --homework; choose a course that has some, or remove --homework"
        )
    return tuple(evolve(course, lecture=()) for course in courses)


def _write_lectures(directory: Path, courses: tuple[Course, ...], slides: Slides) -> None:
    for course in courses:
        for lecture in course.lecture:
            write_text(directory / lecture.page, f"{lecture_html(lecture, slides[lecture.name], INDEX)}\n")


def _write_counterexamples(directory: Path) -> None:
    """Run every mutation test and save each counterexample under its mutant's name."""
    directory.mkdir(parents=True, exist_ok=True)
    for entry in zoo_entries():
        print_error(f"checking mutant {entry.name}")
        result = run_mutation_test(entry)
        if result.trace is None:
            raise WrongUsage(f"mutant {entry.name} has no counterexample to save: {result.verdict}")
        write_text(directory / f"{entry.name}.json", serialize(result.trace))
