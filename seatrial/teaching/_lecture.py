"""Render a lecture: a page that shows one sentence at a time above a live player, and prints as a handout.

The page has no player of its own. Each screen names a step of a trace, and ``lecture.js`` opens that step in
a frame with the live page of Raft or of the cluster. Each screen also has a still picture, which is used in
print and on a site without live pages.
"""

from collections.abc import Collection, Mapping
from pathlib import Path
from typing import TypeVar

from attrs import evolve, frozen
from markupsafe import Markup

from seatrial.checker.citation import make_citation
from seatrial.checker.narration.narrative import Moment
from seatrial.checker.trace.file import load
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.picture import Host, Part, Route
from seatrial.core.picture import Picture as StatePicture
from seatrial.render.bilingual import HTML_LANGUAGES
from seatrial.render.html.page import render
from seatrial.render.pictures.detail import essentials
from seatrial.render.pictures.strip import picture_series
from seatrial.render.svg.panels import with_requests
from seatrial.teaching._gallery_entry import GalleryEntry
from seatrial.teaching.course import Lecture, Picture, Screen, Theorem, Walkthrough, match_pictures
from seatrial.teaching.lesson import prove_theorem

_Shape = TypeVar("_Shape", Host, Part)


@frozen
class _Slide:
    """A screen with its trace and its state.

    `drawings` has the still picture in each language, if the scenario draws its states. A `transcript` of a
    proof or a citation is shown instead of the picture.
    """

    screen: Screen
    entry: GalleryEntry
    moment: Moment
    drawings: list[Markup]
    transcript: str | None


def lecture_html(
    lecture: Lecture, entries: Mapping[str, GalleryEntry], files: Mapping[str, Path], index: str
) -> str:
    """Return the page of a lecture, with a link to the site's `index`.

    `entries` and `files` map the relative path of each trace to its gallery entry and its file.
    Raises WrongUsage if a screen does not match its trace, or if its lemma is not proved.
    """
    slides = []
    for screen in lecture.screen:
        try:
            slides.append(_slide(screen, entries[screen.trace], files[screen.trace]))
        except WrongUsage as error:
            raise WrongUsage(f"the screen {screen.name}: {error}") from error
    assets = ("format.js", "lecture.js", "lecture.css")
    return render(
        "lecture.html.jinja", lecture.title, assets=assets, allow_frames=True, index=index, slides=slides
    )


def _slide(screen: Screen, entry: GalleryEntry, file: Path) -> _Slide:
    walkthrough = Walkthrough(screen.trace, (Picture(screen.text, screen.when, phase=screen.phase),))
    ((_, moment),) = match_pictures(walkthrough, entry.narrative)
    (moment,) = with_requests(entry.narrative, [moment])
    drawings = []
    if moment.picture is None:
        _check_focus(screen.focus, ["logs", *(state.process for state in moment.states)])
    else:
        still = _emphasized(moment.picture, screen.focus)
        for language in HTML_LANGUAGES:
            (svg,) = picture_series([(still, None)], language, has_legend=False)
            drawings.append(Markup(svg))  # noqa: S704  # the XML writer has escaped all text
    transcript = None
    if screen.lemma is not None:
        proof = prove_theorem(Theorem(screen.text, screen.lemma), has_instances=False)
        transcript = f"{proof}\n\n{screen.lemma}: PROVED"
    elif screen.cite:
        citation = make_citation(load(file), Path(file.name))
        transcript = f"$ seatrial cite {citation.id}\n\n{citation.text}"
    return _Slide(screen, entry, moment, drawings, transcript)


def _emphasized(picture: StatePicture, focus: Collection[str]) -> StatePicture:
    """Return a picture with only the details that the live player shows, and with the `focus` outlined.

    The names in a focus are those that ``cluster.js`` sets as ``data-name``. Raises WrongUsage for any other.
    """
    known = [picture.client, *(fact.name for fact in picture.facts)]
    if picture.routes:
        known.append("request")
    routes = list(picture.routes) if "request" in focus else []

    def outlined(item: _Shape, *names: str) -> _Shape:
        known.extend(names)
        if not any(name in focus for name in names):
            return item
        routes.append(Route((names[-1],), actor=names[-1]))  # an actor is drawn with an outline
        return evolve(item, ids=(*item.ids, names[-1]))

    def outlined_host(host: Host) -> Host:
        parts = [outlined(part, host.name, part.name, f"{host.name}/{part.name}") for part in host.parts]
        return outlined(evolve(host, parts=parts), host.name)

    rows = tuple(tuple(map(outlined_host, row)) for row in essentials(picture).rows)
    _check_focus(focus, known)
    facts = tuple(fact for fact in picture.facts if fact.name in focus)
    return evolve(picture, rows=rows, facts=facts, routes=routes)


def _check_focus(focus: Collection[str], known: Collection[str]) -> None:
    for name in focus:
        if not name or name not in known:
            raise unknown_name("focus", name, filter(None, known))
