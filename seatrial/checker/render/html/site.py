"""A gallery: a small site with a page for each trace of a folder, and an index with their pictures.

A course that is among them stands first (`seatrial.checker.render.html.course`).

A trace that has the name of its mutant is in a room of that mutant's module, whose docstring is the title;
any other in a room of its folder. Every trace is replayed while the site is made; one that shows nothing any
more is refused. A file `captions.json` among the traces may say what some decide: that stands above them.
"""

import json
import re
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from attrs import frozen
from cattrs import structure
from cattrs.errors import BaseValidationError

from seatrial.checker.case import make_case
from seatrial.checker.render.html.course import Lesson, answer_to, course_in, moments_of
from seatrial.checker.render.html.diagram import THUMBNAIL, Diagram
from seatrial.checker.render.html.layout import lay_out
from seatrial.checker.render.html.page import render, trace_html
from seatrial.checker.render.html.play import Goal, play_html, run_in_address
from seatrial.checker.render.html.view import Page
from seatrial.checker.render.html.words import Caption, Said, both
from seatrial.checker.search.verdict import Tell, untold
from seatrial.checker.trace.file import Trace, load
from seatrial.checker.trace.narrative import Narrative
from seatrial.checker.trace.narrator import narrate
from seatrial.checker.trace.replay import holds, replay, shows
from seatrial.checker.zoo import exhibits
from seatrial.core.catalogue import find_mutant, recorded_scenario
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.files import read_text

INDEX = "index.html"

CAPTIONS = "captions.json"
"""The file, among the traces, of their captions: an object, by the place of a trace's file."""

BUG, TEXT, CLAIM, RUN = SOURCES = (
    "a mistake found in real software",
    "a mistake that a paper or a manual warns of",
    "a claim",
    "a run of the correct protocol",
)

MOST_STATES = 100_000
"""How many states are searched for the page to play with of a trace: there are many traces."""

FEW = 5
"""Up to so many entries of a process stand beside it in a narrow picture."""


@frozen
class Piece:
    """A trace in a gallery: the title of its room, its name, its narrative, and its caption if it has one."""

    room: str
    name: str
    narrative: Narrative
    claim: Caption | None = None
    play: tuple[str, str] | None = None
    """The page on which one can go on from each of its steps, and its run as the address there has it."""

    @property
    def page(self) -> str:
        """The file of its page."""
        return f"{self.name}.html"

    @property
    def href(self) -> str:
        """The page as a link to it, whatever its name."""
        return quote(self.page)

    @property
    def about(self) -> str | Said:
        """What the mistake is, or the claim; without one, what the scenario is about."""
        if self.claim is not None:
            return self.claim.statement
        return self.narrative.mistake or self.narrative.sentence

    @property
    def source(self) -> str:
        """Where it is from, one of `SOURCES`."""
        if self.narrative.mutant is None:
            return RUN if self.claim is None else CLAIM
        return BUG if re.search(r"#\d", self.narrative.mistake_cites) else TEXT

    @property
    def is_wide(self) -> bool:
        """Whether a process has so many entries that a picture of it needs more room."""
        figures = (state.figure for state in self.narrative.moments[-1].states)
        return any(figure is not None and len(figure.boxes) > FEW for figure in figures)

    @property
    def background(self) -> frozenset[str]:
        """The processes that a picture leaves out."""
        return frozenset(one.id for one in self.narrative.processes if one.background)

    @property
    def finding(self) -> Said:
        return Page(self.narrative).sentence(self.narrative.finding)

    @property
    def picture(self) -> Diagram:
        """The run, drawn small."""
        return lay_out(Page(self.narrative).run(), THUMBNAIL)


def site_of(traces: Path, players: Mapping[str, str] = {}, drivers: Collection[str] = ()) -> dict[str, str]:
    """Return the gallery of all traces in a folder, and in the folders in it: each page by its file's name.

    `players` are the files of pages to play with, by the ids of the traces that lead there.

    Raises WrongUsage where there are none, and for one that does not show any more what it says.
    """
    captions = captions_in(traces)
    by_place = {
        path.relative_to(traces).with_suffix("").as_posix(): _piece(path, traces, captions, players, drivers)
        for path in files_in(traces)
    }
    pieces = by_place.values()
    names = [piece.page for piece in pieces]
    if INDEX in names:
        raise WrongUsage(f"{traces}: the page of index.json would replace the index; rename that file")
    twice = next((name for name in names if names.count(name) > 1), None)
    if twice is not None:
        raise WrongUsage(
            f"{traces}: two traces would be the page {twice} (expected files of different names)"
        )
    pages = {piece.page: trace_html(piece.narrative, INDEX, piece.claim, play=piece.play) for piece in pieces}
    lessons = course_in(traces, drivers)
    taught = {lesson.page: lesson_html(lesson, lessons, by_place) for lesson in lessons}
    return {INDEX: index_of(pieces, lessons), **taught, **pages}


def lesson_html(lesson: Lesson, lessons: Sequence[Lesson], pieces: Mapping[str, Piece]) -> str:
    """Return the page of one of the lessons, which are about some pieces, by their places.

    Raises WrongUsage if it is about a trace that is not there, or says of one what is not so.
    """
    for place in lesson.traces:
        if place not in pieces:
            raise unknown(f"trace for the lesson {lesson.name}", place, pieces)
    watched = [
        (pieces[one.trace], [*moments_of(one, pieces[one.trace].narrative)], one.by_epoch)
        for one in lesson.watch
    ]
    asked = pieces[lesson.question.trace]
    answer, why = answer_to(lesson.question, asked.narrative)
    return render(
        "lesson.html.jinja",
        lesson.title,
        more=("gallery.css",),
        index=INDEX,
        lesson=lesson,
        lessons=lessons,
        number=lessons.index(lesson) + 1,
        watched=watched,
        asked=asked,
        answer=answer,
        why=why,
    )


def players_of(
    traces: Path, tell: Tell = untold, drivers: Collection[str] = ()
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the pages to play with of all traces of a folder, by file, and each trace's link, by its id.

    There is one for each scenario, mutant and parameters, and none where the model does not fit a page.
    """
    pages, players, tried = dict[str, str](), dict[str, str](), dict[tuple[object, ...], str]()
    for path in files_in(traces):
        trace = load(path, drivers)
        key = (trace.scenario, trace.mutant, *sorted(trace.parameters.items()))
        if key not in tried:
            tried[key] = f"play-{path.stem}.html"
            case = make_case(trace.scenario, trace.parameters, trace.mutant)
            with suppress(WrongUsage):
                pages[tried[key]] = play_html(case, tell=tell, most=MOST_STATES)
        if tried[key] in pages:
            players[trace.id] = quote(tried[key])
    return pages, players


def to_play(lesson: Lesson, tell: Tell = untold) -> str:
    """Return the page to play with of a lesson."""
    task = lesson.task
    goal = Goal(task.goal, task.text, lesson.title, lesson.page)
    return play_html(make_case(task.scenario, task.parameters, task.mutant), tell=tell, goal=goal)


def index_of(pieces: Iterable[Piece], lessons: Sequence[Lesson] = ()) -> str:
    """Return the page that leads to all others: mutants in the order of the catalogue, then others."""
    place = {exhibit.name: number for number, exhibit in enumerate(exhibits())}
    in_order = sorted(pieces, key=lambda one: (place.get(one.name, len(place)), one.name))
    rooms: dict[str, list[Piece]] = {}
    for piece in in_order:
        rooms.setdefault(piece.room, []).append(piece)
    title, *introduction = _heading(in_order)
    count = len(in_order)
    return render(
        "gallery.html.jinja",
        both(title),
        more=("gallery.css", "gallery.js"),
        lessons=lessons,
        rooms=rooms,
        introduction=introduction,
        count=count,
        topics=[*rooms],
        properties=sorted({one.narrative.property for one in in_order}),
        sources=[one for one in SOURCES if one in {piece.source for piece in in_order}],
    )


def _heading(pieces: Iterable[Piece]) -> Iterator[str]:
    """Yield what a gallery of these is called, then what is said of it."""
    kinds = {"claims" if one.claim else "mutants" if one.narrative.mutant else "runs" for one in pieces}
    if "runs" in kinds:
        yield "A gallery of traces"
    elif len(kinds) > 1:
        yield "A gallery of mutants and claims"
    else:
        yield "A gallery of mutants" if "mutants" in kinds else "A gallery of claims"
    if "mutants" in kinds:
        yield "A mutant is a protocol with a mistake in one rule. Most were made in real systems."
    if "claims" in kinds:
        yield "A claim is a statement about a system, and its trace decides it."
    if kinds >= {"mutants", "runs"}:
        yield "Where no mutant is named, the protocol is the correct one."
    yield "Each picture is a run, with time running downwards. Open one to step through it."


def files_in(traces: Path) -> tuple[Path, ...]:
    """Return the trace files of a folder, in the order of their names."""
    if not traces.is_dir():
        raise WrongUsage(f"{traces} is no folder (expected one with trace files, as `traces` of a checkout)")
    # Archives made on macOS have a "._" file of metadata beside each file.
    found = tuple(
        sorted(
            path
            for path in traces.rglob("*.[jJ][sS][oO][nN]")
            if path != traces / CAPTIONS and not path.name.startswith("._")
        )
    )
    if not found:
        raise WrongUsage(f"there is no trace in {traces} (expected files that end in .json)")
    return found


def captions_in(traces: Path) -> Mapping[str, Caption]:
    """Return the captions that a folder of traces has, by the places of their files."""
    file = traces / CAPTIONS
    if not file.exists():
        return {}
    try:
        return structure(json.loads(read_text(file)), dict[str, Caption])
    except (OSError, ValueError, AttributeError, BaseValidationError) as error:
        raise WrongUsage(f"{file} is damaged (expected what seatrial claims --traces writes)") from error


def _piece(
    path: Path,
    traces: Path,
    captions: Mapping[str, Caption],
    players: Mapping[str, str],
    drivers: Collection[str],
) -> Piece:
    """Replay a trace file, and return what the gallery shows of it."""
    again = replay(path, driver=drivers)
    trace = again.trace
    if again.finding is None:
        raise WrongUsage(
            f"{path}: {trace.id} shows nothing any more: {holds(trace.property, again.kind)} (expected a "
            f"trace that {shows(trace.property, again.kind, trace.loop)}: remove it, or hunt again)"
        )
    caption = captions.get(path.relative_to(traces).as_posix())
    play = (players[trace.id], run_in_address(again)) if trace.id in players else None
    return Piece(_room(trace, path, traces), path.stem, narrate(again), caption, play)


def _room(trace: Trace, path: Path, traces: Path) -> str:
    """Return the title of a trace's room: the docstring of its mutant's module, or the name of its folder."""
    if trace.mutant == path.stem:
        mutant = find_mutant(recorded_scenario(trace.scenario), trace.mutant)[0]
        module = sys.modules[mutant.protocol.__module__]
        title = " ".join((module.__doc__ or "").split("\n\n")[0].split()).rstrip(".:")
        if title:
            return title
    folder = path.parent.relative_to(traces).as_posix()
    return "Traces" if folder == "." else folder.replace("-", " ").capitalize()
