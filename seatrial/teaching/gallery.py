"""Build a static site from a directory of traces: one page per trace, an index and optional courses.

A trace named after its mutant is listed under the docstring of the mutant's module; other traces are grouped
by directory. Every trace is replayed, and rejected if it no longer reproduces.
"""

import json
import sys
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from attrs import evolve, frozen
from cattrs import structure
from cattrs.errors import BaseValidationError
from markupsafe import Markup

from seatrial.checker.case import recorded_case
from seatrial.checker.mutation.zoo import zoo_entries
from seatrial.checker.trace.file import SCRIPTED, Trace, load
from seatrial.checker.trace.replay import Replay, describe_no_violation, describe_outcome, replay
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.registry.catalogue import find_mutant, recorded_scenario
from seatrial.render.bilingual import HTML_LANGUAGES, Bilingual, Caption, to_bilingual
from seatrial.render.html.citation import page_citation
from seatrial.render.html.page import render, trace_html
from seatrial.render.narration.narrator import narrate
from seatrial.render.narration.summary import summarize
from seatrial.render.svg.panels import summary_svg
from seatrial.support.files import read_input
from seatrial.teaching._gallery_entry import SOURCES, GalleryEntry
from seatrial.teaching.course import Course, Lecture, Lesson, quiz_answer
from seatrial.teaching.lecture import Slide, draw_slides, lecture_html
from seatrial.teaching.lesson import draw_walkthrough, lemma_of, prove_theorem, quiz_choices, walkthrough_svg
from seatrial.teaching.play import Goal, encode_run, play_html
from seatrial.teaching.recordings import recording_html
from seatrial.teaching.story_page import story_html

INDEX = "index.html"

CATALOGUE = "index-of-traces.html"
"""The page that lists the traces, if the index has courses or live pages to offer instead."""

OUTAGE = "ST-7M3BDLCELN"
"""The built-in trace in which a cluster loses a zone. It is the picture on the index of a live site."""

CAPTIONS = "captions.json"
"""Optional file that maps relative trace paths to the captions shown above them."""

SEARCH_ASSETS = ("gallery.css", "search.js", "gallery.js")

MAX_SUGGESTIONS = 12

MAX_STATES = 100_000
"""State limit for each trace's play page. It is low because a gallery has many traces."""


@frozen
class Live:
    """The pages that run a model in the browser: their URLs by title, and the player's URL by trace id.

    The URL for a trace is followed by the number of a step.
    """

    pages: Mapping[str, str]
    players: Mapping[str, str]


NOT_LIVE = Live({}, {})


def gallery_files(
    traces: Path,
    paths: Sequence[Path],
    courses: Sequence[Course],
    play_urls: Mapping[str, str],
    drivers: Collection[str],
    *,
    on_page: Callable[[], None],
    live: Live = NOT_LIVE,
    replays: Mapping[Path, Replay] = {},
    is_homework: bool = False,
    on_slides: Callable[[str, list[Slide]], None] = lambda _name, _slides: None,
) -> Iterator[tuple[str, str]]:
    """Yield each file's name and text as soon as it is ready: lessons, then other traces, then the index.

    `play_urls` maps trace ids to play page URLs. `replays` has the results of `replay` for any paths that the
    caller has replayed already. Calls `on_page` after the page of each trace and lesson, and `on_slides`
    with the name and the slides of each lecture.
    """
    _check_page_names(traces, paths)
    captions = load_captions(traces)
    files = _files_by_name(traces, paths)
    entries = dict[str, GalleryEntry]()
    lessons = [lesson for course in courses for lesson in course.lesson]
    withheld = {name for lesson in lessons if is_homework for name, _ in lesson.solutions}

    def trace_pages(names: Iterable[str]) -> Iterator[tuple[str, str]]:
        for name in (name for name in names if name not in entries):
            path = files[name]
            replayed = replays.get(path) or replay(path, driver=drivers)
            entry = _entry_of(replayed, path, name, captions, play_urls)
            player = live.players.get(entry.narrative.id)
            entry = evolve(
                entry, play=(player, None) if player else entry.play, has_page=name not in withheld
            )
            entries[name] = entry
            if entry.has_page:
                citation = page_citation(replayed)
                yield (
                    entry.page,
                    trace_html(entry.narrative, INDEX, entry.claim, play=entry.play, citation=citation),
                )
            on_page()

    for course in courses:
        for lecture in course.lecture:
            _require_traces(lecture, files)
            yield from trace_pages(lecture.traces)
            slides = draw_slides(lecture, entries, files)
            on_slides(lecture.name, slides)
            yield lecture.page, lecture_html(lecture, slides, INDEX)
        for lesson in course.lesson:
            _require_traces(lesson, files)
            yield from trace_pages(lesson.traces)
            yield (
                lesson.page,
                lesson_html(lesson, course.lesson, entries, course.title, is_homework=is_homework),
            )
            yield from _lesson_figures(lesson.without_solution() if is_homework else lesson, entries).items()
            if lesson.recording is not None:
                yield lesson.recording_page, recording_html(lesson.recording, lesson_url=lesson.page)
            on_page()
    yield from trace_pages(files)
    if live.pages and not any(entry.has_page and entry.narrative.id == OUTAGE for entry in entries.values()):
        files[OUTAGE] = Path(OUTAGE)  # the index pictures it
        yield from trace_pages([OUTAGE])
    listed = {name: entry for name, entry in entries.items() if entry.has_page}
    if not (live.pages or any(course.parts for course in courses)):
        yield INDEX, index_html(listed.values())
        return
    yield CATALOGUE, index_html(listed.values(), home=INDEX)
    yield INDEX, _front_html(listed, courses, live)


def _suggestions(entries: Collection[GalleryEntry]) -> list[Bilingual]:
    """Return the names of the topics that have the most traces, for a search that finds nothing."""
    counts = Counter(topic for entry in entries for topic in entry.topics)
    return [Bilingual(topic.english[0], topic.chinese[0]) for topic, _ in counts.most_common(MAX_SUGGESTIONS)]


def _front_html(entries: Mapping[str, GalleryEntry], courses: Sequence[Course], live: Live) -> str:
    """Render the index: the search, a picture, the places to start, and the lessons."""
    lessons = (lesson for course in courses for lesson in course.lesson)
    walks = [
        (lesson, walk)
        for lesson in lessons
        for walk in lesson.watch
        if walk.pictures and walk.trace in entries
    ]
    figures, pictured = [], None
    if live.pages:
        pictured = next(entry for entry in entries.values() if entry.narrative.id == OUTAGE)
        summary = summarize(pictured.replayed)
        figures = [
            summary_svg(summary, pictured.narrative, language, has_classes=False)
            for language in HTML_LANGUAGES
        ]
    elif walks:
        lesson, walk = walks[0]
        pictured = entries[walk.trace]
        figures = [
            walkthrough_svg(lesson.title, walk, pictured.narrative, language) for language in HTML_LANGUAGES
        ]
    return render(
        "index.html.jinja",
        to_bilingual("See how distributed systems fail"),
        assets=SEARCH_ASSETS,
        figures=[Markup(figure) for figure in figures],  # noqa: S704  # the XML writer has escaped all text
        lectures=[lecture for course in courses for lecture in course.lecture],
        courses=[course for course in courses if course.lesson],
        live=live.pages,
        catalogue=CATALOGUE,
        pictured=pictured,
        entries=[*entries.values()],
        suggestions=_suggestions(entries.values()),
    )


def _check_page_names(traces: Path, paths: Iterable[Path]) -> None:
    names = [f"{path.stem}.html" for path in paths]
    for name in {INDEX, CATALOGUE}.intersection(names):
        raise WrongUsage(
            f"{traces}: the page of {Path(name).stem}.json would replace the index; rename that file"
        )
    for name in names:
        if names.count(name) > 1:
            raise WrongUsage(f"{traces}: two traces would both be written to {name}; rename one of them")


def _files_by_name(traces: Path, paths: Iterable[Path]) -> dict[str, Path]:
    """Index trace files by the names that courses use: their relative paths without ``.json``."""
    return {path.relative_to(traces).with_suffix("").as_posix(): path for path in paths}


def _require_traces(lesson: Lesson | Lecture, names: Collection[str]) -> None:
    for name in lesson.traces:
        if name not in names:
            raise unknown_name(f"trace for the {type(lesson).__name__.lower()} {lesson.name}", name, names)


def course_trace_files(traces: Path, *courses: Course) -> tuple[Path, ...]:
    """Return the trace files that some courses use."""
    files = _files_by_name(traces, trace_files(traces))
    used = set[str]()
    for course in courses:
        for part in course.parts:
            _require_traces(part, files)
            used.update(part.traces)
    return tuple(path for name, path in files.items() if name in used)


def _lesson_figures(lesson: Lesson, entries: Mapping[str, GalleryEntry]) -> dict[str, str]:
    """Return the SVG file of each walkthrough in each language, by file name."""
    return {
        lesson.figure_file(number, language): walkthrough_svg(
            lesson.title, walkthrough, entries[walkthrough.trace].narrative, language
        )
        for number, walkthrough in enumerate(lesson.watch, start=1)
        if walkthrough.pictures
        for language in HTML_LANGUAGES
    }


def lesson_html(
    lesson: Lesson,
    lessons: Sequence[Lesson],
    entries: Mapping[str, GalleryEntry],
    course_title: Bilingual | None,
    *,
    is_homework: bool,
) -> str:
    """Render a lesson. `entries` is keyed by relative path. Homework shows no solution and no answer.

    Raises WrongUsage if one of its traces does not match the lesson.
    """
    for path in lesson.claims:
        if entries[path].claim is None:
            raise WrongUsage(f"the lesson {lesson.name} lists {path} as a claim; add it to {CAPTIONS}")
    shown = lesson.without_solution() if is_homework else lesson
    question = lesson.question
    has_question = not (
        is_homework and question.phase and (question.trace, question.phase) in lesson.solutions
    )
    walkthroughs = [
        (entries[item.trace], draw_walkthrough(item, entries[item.trace].narrative)) for item in shown.watch
    ]
    quiz = entries[question.trace]
    answer, explanation = quiz_answer(question, quiz.narrative)
    return render(
        "lesson.html.jinja",
        lesson.title,
        assets=("gallery.css",),
        index=INDEX,
        catalogue=CATALOGUE,
        lesson=shown,
        lessons=lessons,
        number=lessons.index(lesson) + 1,
        walkthroughs=walkthroughs,
        course_title=course_title,
        claims=[entries[path] for path in lesson.claims],
        proofs=[(theorem, prove_theorem(theorem), lemma_of(theorem).why) for theorem in lesson.proofs],
        quiz=quiz,
        choices=quiz_choices(shown, quiz.narrative) if has_question else (),
        answer=answer,
        explanation=explanation,
        is_homework=is_homework,
    )


def build_play_pages(
    traces: Path,
    drivers: Collection[str],
    *,
    on_page: Callable[[], None],
    paths: Sequence[Path] | None = None,
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the play pages by file name, and their URLs by trace id.

    Traces with the same scenario, mutant and parameters share a page. Models that are too large get none.
    Calls `on_page` after each trace. `paths` selects some of the trace files.
    """
    pages: dict[str, str] = {}
    play_urls: dict[str, str] = {}
    file_names: dict[tuple[object, ...], str] = {}
    if paths is None:
        paths = trace_files(traces)
    for path in paths:
        trace = load(path, drivers)
        key = (trace.scenario, trace.mutant, *sorted(trace.parameters.items()))
        if key not in file_names:
            file_names[key] = f"play-{path.stem}.html"
            case = recorded_case(trace)
            with suppress(WrongUsage):
                pages[file_names[key]] = play_html(case, max_states=MAX_STATES)
        if file_names[key] in pages:
            play_urls[trace.id] = quote(file_names[key])
        on_page()
    return pages, play_urls


def exercise_html(lesson: Lesson, *, is_homework: bool = False) -> str:
    """Render a lesson's exercise page. Homework has no hints."""
    task = lesson.task
    goal = Goal(task.goal, task.text, lesson.title, lesson.page, is_homework)
    if task.events is None:
        return play_html(task.case(), goal=goal)
    return story_html(task.case(), depth=task.events, categories=task.failure_categories, goal=goal)


def index_html(entries: Iterable[GalleryEntry], *, home: str | None = None) -> str:
    """Render the list of traces, mutants first. `home` is the URL of a page to link back to."""
    rank = {mutant.name: number for number, mutant in enumerate(zoo_entries())}
    in_order = sorted(entries, key=lambda entry: (rank.get(entry.name, len(rank)), entry.name))
    sections: dict[str, list[GalleryEntry]] = {}
    for entry in in_order:
        sections.setdefault(entry.topic, []).append(entry)
    title, *introduction = _heading(in_order)
    return render(
        "gallery.html.jinja",
        to_bilingual(title),
        assets=SEARCH_ASSETS,
        home=home,
        sections=sections,
        introduction=introduction,
        count=len(in_order),
        suggestions=_suggestions(in_order),
        topics=[*sections],
        properties=sorted({entry.narrative.property for entry in in_order if not entry.is_script}),
        sources=[source for source in SOURCES if source in {entry.source for entry in in_order}],
    )


def _heading(entries: Iterable[GalleryEntry]) -> Iterator[str]:
    """Yield the gallery's title, then the sentences of its introduction."""
    kinds = {
        "claims" if entry.claim else "mutants" if entry.narrative.mutant else "runs" for entry in entries
    }
    if "runs" in kinds:
        yield "A gallery of traces"
    elif len(kinds) > 1:
        yield "A gallery of mutants and claims"
    else:
        yield "A gallery of mutants" if "mutants" in kinds else "A gallery of claims"
    if "mutants" in kinds:
        yield "A mutant is a protocol with a bug in one rule. Many of these bugs occurred in real systems."
    if "claims" in kinds:
        yield "A claim is a statement about a system, and its trace decides it."
    if kinds >= {"mutants", "runs"}:
        yield "Where no mutant is named, the protocol is the correct one."
    yield "Each picture is a run, with time running downwards. Open one to step through it."


def trace_files(traces: Path) -> tuple[Path, ...]:
    """Return the trace files under a directory, sorted by path."""
    if not traces.is_dir():
        raise WrongUsage(f"{traces} is not a directory; pass a directory of trace files to --traces")
    # Archives made on macOS have a "._" file of metadata beside each file.
    found = tuple(
        sorted(
            path
            for path in traces.rglob("*.[jJ][sS][oO][nN]")
            if path != traces / CAPTIONS and not path.name.startswith("._")
        )
    )
    if not found:
        raise WrongUsage(f"there are no traces in {traces}; trace files must end in .json")
    return found


def load_captions(traces: Path) -> Mapping[str, Caption]:
    """Load a directory's captions, keyed by relative trace path."""
    file = traces / CAPTIONS
    if not file.exists():
        return {}
    try:
        return structure(json.loads(read_input(file)), dict[str, Caption])
    except (OSError, ValueError, AttributeError, BaseValidationError) as error:
        raise WrongUsage(
            f"{file} is damaged; move it away, and regenerate it with seatrial claims --traces DIR"
        ) from error


def _entry_of(
    replayed: Replay, path: Path, name: str, captions: Mapping[str, Caption], play_urls: Mapping[str, str]
) -> GalleryEntry:
    """Return the gallery entry of a replayed trace file. `name` is as in `_files_by_name`."""
    trace = replayed.trace
    if replayed.finding is None and trace.property != SCRIPTED:
        raise WrongUsage(
            f"{path}: {trace.id} no longer reproduces: "
            f"{describe_no_violation(trace.property, replayed.kind)}. Remove it, or "
            f"replace it with a trace that {describe_outcome(trace.property, replayed.kind, trace.loop)}."
        )
    caption = captions.get(name + path.suffix)
    play = (play_urls[trace.id], encode_run(replayed)) if trace.id in play_urls else None
    # `replay` has checked every property along a script. A mutant's narrative also has a second run.
    narrative = narrate(replayed, is_safe=trace.property == SCRIPTED and trace.mutant is None)
    return GalleryEntry(_topic(trace, name), path.stem, replayed, narrative, caption, play)


def _topic(trace: Trace, name: str) -> str:
    """Return a trace's heading: the docstring of its mutant's module, or its directory name."""
    directory, _, stem = name.rpartition("/")
    if trace.mutant == stem:
        mutant = find_mutant(recorded_scenario(trace.scenario), trace.mutant)[0]
        module = sys.modules[mutant.protocol.__module__]
        title = " ".join((module.__doc__ or "").split("\n\n")[0].split()).rstrip(".:")
        if title:
            return title
    return directory.replace("-", " ").capitalize() or "Traces"
