"""Render a lecture: a page that shows one sentence at a time above a live player, and prints as a handout.

The page has no player of its own. Each screen names a step of a trace, and ``lecture.js`` opens that step in
a frame with the live page of Raft or of the cluster. Each screen also has a still picture, which is used in
print and on a site without live pages.
"""

from collections.abc import Mapping
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING

from attrs import frozen

from seatrial.checker.citation import make_citation
from seatrial.checker.narration.narrative import Moment
from seatrial.checker.trace.file import load
from seatrial.core.errors import unknown_name
from seatrial.render.html.page import render
from seatrial.teaching.course import Lecture, Picture, Screen, Theorem, Walkthrough
from seatrial.teaching.lesson import DrawnWalkthrough, draw_walkthrough, prove_theorem

if TYPE_CHECKING:
    from seatrial.teaching.gallery import GalleryEntry


@frozen
class _Slide:
    """A screen with its trace and still picture. A `transcript` is shown instead of the picture."""

    screen: Screen
    entry: "GalleryEntry"
    still: DrawnWalkthrough
    transcript: str | None


def lecture_html(
    lecture: Lecture, entries: Mapping[str, "GalleryEntry"], files: Mapping[str, Path], index: str
) -> str:
    """Return the page of a lecture, with a link to the site's `index`.

    `entries` and `files` map the relative path of each trace to its gallery entry and its file.
    Raises WrongUsage if a screen does not match its trace, or if its lemma is not proved.
    """
    return render(
        "lecture.html.jinja",
        lecture.title,
        assets=("format.js", "lecture.js", "lecture.css"),
        allow_frames=True,
        index=index,
        slides=[_slide(screen, entries[screen.trace], files[screen.trace]) for screen in lecture.screen],
    )


def _slide(screen: Screen, entry: "GalleryEntry", file: Path) -> _Slide:
    picture = Picture(screen.text, screen.when, phase=screen.phase)
    still = draw_walkthrough(Walkthrough(screen.trace, (picture,)), entry.narrative)
    known = _focus_names(still.panels[0].moment)
    for name in screen.focus:
        if name not in known:
            raise unknown_name(f"focus for the screen {screen.name}", name, known)
    transcript = None
    if screen.lemma is not None:
        proof = prove_theorem(Theorem(screen.text, screen.lemma), has_instances=False)
        transcript = f"{proof}\n\n{screen.lemma}: PROVED"
    elif screen.cite:
        citation = make_citation(load(file), Path(file.name))
        transcript = f"$ seatrial cite {citation.id}\n\n{citation.text}"
    return _Slide(screen, entry, still, transcript)


def _focus_names(moment: Moment) -> list[str]:
    """Return the names that a screen can emphasize. The players set them as ``data-name``."""
    if moment.picture is None:
        return ["logs", *(state.process for state in moment.states)]
    names = ["request", moment.picture.client, *(fact.name for fact in moment.picture.facts)]
    for host in chain.from_iterable(moment.picture.rows):
        names.append(host.name)
        for part in host.parts:
            names += [part.name, f"{host.name}/{part.name}"]
    return [name for name in names if name]
