"""Render a lecture: a page that shows one sentence at a time above a live player, and prints as a handout.

The page has no player of its own. Each screen names a step of a trace, and ``lecture.js`` opens that step in
a frame with the live page of Raft or of the cluster. Each screen also has a still picture, which is used in
print and on a site without live pages.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, TypeVar

from attrs import evolve, frozen
from markupsafe import Markup

from seatrial.checker.citation import make_citation
from seatrial.checker.trace.file import load
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.picture import Fact, Host, Part, Route, skip_missing_stops
from seatrial.core.picture import Picture as StatePicture
from seatrial.registry.components import COMPONENTS
from seatrial.render.bilingual import HTML_LANGUAGES, Bilingual, to_bilingual
from seatrial.render.html.page import render
from seatrial.render.narration.narrative import Moment
from seatrial.render.pictures.detail import essentials, hosts_of
from seatrial.render.pictures.strip import picture_series
from seatrial.render.svg.panels import with_requests
from seatrial.render.templating import environment
from seatrial.support.text import Identifier, clauses, joined, say
from seatrial.teaching._gallery_entry import GalleryEntry
from seatrial.teaching.course import Lecture, Picture, Screen, Theorem, Walkthrough, match_pictures
from seatrial.teaching.lesson import prove_theorem

_Shape = TypeVar("_Shape", Host, Part)


@frozen
class Drawing:
    """The HTML below a screen's sentence. Unless that is text, `description` has it in words."""

    markup: str
    description: str = ""


@frozen
class Slide:
    """Everything on a screen except its sentence, as plain data that a later build can reuse.

    `href` is the URL of the trace's page, and `player` that of its live player, if it has one.
    """

    trace_id: str
    step: int
    href: str
    player: str | None
    markup: str
    description: Bilingual


def draw_slides(
    lecture: Lecture, entries: Mapping[str, GalleryEntry], files: Mapping[str, Path]
) -> list[Slide]:
    """Return a slide for each screen. `entries` and `files` are keyed by the relative path of a trace.

    Raises WrongUsage if a screen does not match its trace, or if its lemma is not proved.
    """
    raft = {trace: resolve_name(COMPONENTS["slides"])(entries[trace].replayed) for trace in lecture.traces}
    slides = []
    for screen in lecture.screen:
        entry = entries[screen.trace]
        try:
            moment = _moment_of(screen, entry)
            drawing = (
                _transcript(screen, files[screen.trace])
                or raft[screen.trace].draw(screen, moment.number, entry.live_url)
                or _still(screen, entry, moment)
            )
        except WrongUsage as error:
            raise WrongUsage(f"the screen {screen.name}: {error}") from error
        description = to_bilingual(drawing.description)
        slides.append(
            Slide(entry.narrative.id, moment.number, entry.href, entry.live_url, drawing.markup, description)
        )
    return slides


def lecture_html(lecture: Lecture, slides: Sequence[Slide], index: str) -> str:
    """Return the page of a lecture, with a link to the site's `index`."""
    assets = ("format.js", "lecture.js", "lecture.css", "marks.css")
    screens = zip(lecture.screen, slides, strict=True)
    return render(
        "lecture.html.jinja", lecture.title, assets=assets, allow_frames=True, index=index, screens=screens
    )


def fragment(part: str, **context: Any) -> str:
    """Render one part of ``slide.html.jinja``."""
    return environment().get_template("slide.html.jinja").render(part=part, **context)


def _moment_of(screen: Screen, entry: GalleryEntry) -> Moment:
    walkthrough = Walkthrough(screen.trace, (Picture(screen.text, screen.when, phase=screen.phase),))
    ((_, moment),) = match_pictures(walkthrough, entry.narrative)
    (moment,) = with_requests(entry.narrative, [moment])
    return moment


def _transcript(screen: Screen, file: Path) -> Drawing | None:
    """Return the proof or the citation that a screen shows, if any."""
    if screen.lemma is not None:
        proof = prove_theorem(Theorem(screen.text, screen.lemma), has_instances=False)
        return Drawing(fragment("transcript", text=f"{proof}\n\n{screen.lemma}: PROVED"))
    if screen.cite:
        citation = make_citation(load(file), Path(file.name))
        return Drawing(fragment("citation", identifier=citation.id, texts=to_bilingual(citation.text)))
    return None


def _still(screen: Screen, entry: GalleryEntry, moment: Moment) -> Drawing:
    """Return the scenario's own picture of a state, or else a table of its processes."""
    if moment.picture is None:
        check_focus(screen.focus, ["logs", *(state.process for state in moment.states)])
        states = [state for state in moment.states if state.process not in entry.background]
        summaries = (say("{}: {}", entry.labels[state.process], state.summary) for state in states)
        return Drawing(fragment("processes", states=states, entry=entry), joined("; ", summaries))
    still = _emphasized(moment.picture, screen.focus)
    drawings = []
    for language in HTML_LANGUAGES:
        (svg,) = picture_series([(still, None)], language, has_legend=False)
        drawings.append(Markup(svg))  # noqa: S704  # the XML writer has escaped all text
    return Drawing(fragment("hosts", drawings=drawings), joined("; ", _describe(still)))


def _describe(picture: StatePicture) -> Iterator[str]:
    """Yield the contents of a picture in words: each host, the way of a request, and the facts."""
    names = {picture.client: picture.client}
    for host in hosts_of(picture):
        names.update(dict.fromkeys(host.ids, host.name))
        parts = []
        for part in host.parts:
            names.update(dict.fromkeys(part.ids, say("{} ({})", part.name, host.name)))
            if host.is_down and part.shape == "program":
                continue
            notes = clauses(*part.notes, part.stands_out and picture.star, part.is_down and say("down"))
            parts.append(say("{} ({})", part.name, notes) if notes else part.name)
        yield say("{}: {}", host.name, clauses(say("down") if host.is_down else host.note, *parts))
    for hop in skip_missing_stops((route for route in picture.routes if route.number), names):
        ends = joined(" → ", (names.get(stop, Identifier(stop)) for stop in hop.stops))
        yield clauses(ends, hop.is_refused and say("stops here"))
    yield from (fact.text for fact in picture.facts)


def _emphasized(picture: StatePicture, focus: Collection[str]) -> StatePicture:
    """Return a picture with only the details that the live player shows, and with the `focus` outlined.

    The names in a focus are those that ``cluster.js`` sets as ``data-name``. Raises WrongUsage for any other.
    """
    facts = [*picture.facts, Fact(joined(" ", (Identifier("★"), picture.star)), name="star")]
    known = [picture.client, *(fact.name for fact in facts)]
    if picture.routes:
        known.append("request")
    routes = list(picture.routes) if "request" in focus else []

    def outlined(item: _Shape, *names: str) -> _Shape:
        known.extend(names)
        if not any(name in focus for name in names):
            return item
        routes.append(Route((names[-1],), actor=names[-1]))  # an actor is drawn with an outline
        return evolve(item, ids=(*item.ids, names[-1]))

    usual = {host.name: host.parts for host in hosts_of(essentials(picture))}

    def outlined_host(host: Host) -> Host:
        shown = (
            part for part in host.parts if part in usual[host.name] or f"{host.name}/{part.name}" in focus
        )
        parts = [outlined(part, host.name, part.name, f"{host.name}/{part.name}") for part in shown]
        return outlined(evolve(host, parts=parts), host.name)

    rows = tuple(tuple(map(outlined_host, row)) for row in picture.rows)
    check_focus(focus, known)
    return evolve(picture, rows=rows, facts=[fact for fact in facts if fact.name in focus], routes=routes)


def check_focus(focus: Collection[str], known: Collection[str]) -> None:
    """Raise WrongUsage if a focus has a name that is not `known`."""
    for name in focus:
        if not name or name not in known:
            raise unknown_name("focus", name, filter(None, known))
