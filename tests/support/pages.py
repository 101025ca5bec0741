"""Cached HTML pages of traces, and a strict HTML parser for inspecting them."""

from collections.abc import Iterable
from contextlib import AbstractContextManager
from functools import cache
from html.parser import HTMLParser
from itertools import takewhile
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import patch

from narratives import TRACES, stored_replay, zoo_narrative

from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import make_trace
from seatrial.checker.trace.replay import Replay
from seatrial.registry.catalogue import find_scenario
from seatrial.render.html.page import trace_html
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate
from seatrial.teaching.course import Course, load_courses
from seatrial.teaching.gallery import CATALOGUE, course_trace_files, gallery_files, trace_files

EXTRA_GALLERY_TRACES = (
    *("zoo/quorum-half.json", "zoo/duplicate-votes-counted.json"),
    *("zoo/learner-refuses-vote.json", "zoo/write-on-one-disk.json"),
    *("claims/must-be-odd.json", "claims/heartbeats.json", "claims/etcd-copies.json"),
    *("claims/stacked-loses-both.json", "course/balancer-with-checks.json", "course/two-masters.json"),
)
"""The gallery's traces besides the course: those that tests look for, a lasso, claims and clusters."""

VOID_ELEMENTS = {"meta", "link", "br", "hr", "img", "input", "wbr"}
"""HTML elements without a closing tag. SVG elements are self-closing."""


@cache
def page_of(name: str) -> str:
    """Return the page of the committed trace of a mutant."""
    return trace_html(zoo_narrative(name))


def without_trace_pages() -> AbstractContextManager[object]:
    """Leave the pages of a gallery's traces empty. They take longer than its lessons and its index."""
    return patch("seatrial.teaching.gallery.trace_html", lambda *_, **__: "")


def build_gallery(traces: Path) -> dict[str, str]:
    """Return the gallery's pages and figures by file name."""
    courses = load_courses(traces)
    return dict(gallery_files(traces, trace_files(traces), courses, {}, (), on_page=lambda: None))


def stored_replays(paths: Iterable[Path]) -> dict[Path, Replay]:
    """Return the shared replays of some committed trace files."""
    return {path: stored_replay(f"{path.parent.name}/{path.stem}") for path in paths}


def course_files(course: Course, **options: Any) -> dict[str, str]:
    """Return the lessons, lectures and figures of a course on the committed traces, by file name.

    The pages of its traces are empty, and there is no index, whose thumbnails take as long as the rest.
    """
    paths = course_trace_files(TRACES, course)
    files = gallery_files(
        TRACES, paths, [course], {}, (), on_page=lambda: None, replays=stored_replays(paths), **options
    )
    with without_trace_pages(), patch("seatrial.teaching.gallery.index_html"):
        return dict(takewhile(lambda file: file[0] != CATALOGUE, files))


@cache
def site() -> dict[str, str]:
    """Return the pages of the Raft course, and one of each other kind of trace. Use xdist group "gallery"."""
    course = load_courses(TRACES)[0]
    paths = sorted({*course_trace_files(TRACES, course), *(TRACES / name for name in EXTRA_GALLERY_TRACES)})
    files = gallery_files(
        TRACES, paths, [course], {}, (), on_page=lambda: None, replays=stored_replays(paths)
    )
    return {name: page for name, page in files if name.endswith(".html")}


@cache
def long_narrative(steps: int) -> Narrative:
    """Return the narrative of a seeded random run of seven Raft servers with many faults."""
    faults = {"crashes": 3, "losses": 6, "duplicates": 4, "cuts": 3}
    scenario = find_scenario("raft")
    parameters = scenario.complete({"servers": 7, "terms": 6, "requests": 4, "in-flight": None, **faults})
    system = scenario.build(parameters, None)
    state, run, rng = system.initial(), list[Any](), Random(5)  # noqa: S311  # not used for security
    for _ in range(steps):
        enabled = [(action, after) for action, after, exceeded in system.actions(state) if not exceeded]
        kind = rng.choice(sorted({action.kind for action, _ in enabled}))
        action, state = rng.choice([pair for pair in enabled if pair[0].kind == kind])
        run.append(action)
    violation = Violation("election-safety", "nothing is wrong", tuple(run))
    trace = make_trace("raft", parameters, None, system, violation)
    return narrate(Replay(trace, scenario, system, tuple(run), "nothing is wrong", steps))


class ParsedPage(HTMLParser):
    """A strictly parsed page: elements must nest properly, and attributes and ids must be unique."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.texts: list[str] = []
        self._open: list[str] = []
        self.feed(text)
        self.close()
        assert self._open == []
        self.ids = [attributes["id"] for _, attributes in self.elements if "id" in attributes]
        assert len(set(self.ids)) == len(self.ids)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.handle_startendtag(tag, attrs)
        if tag not in VOID_ELEMENTS:
            self._open.append(tag)

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        assert len(dict(attrs)) == len(attrs), f"duplicate attribute in {tag}"
        self.elements.append((tag, dict(attrs)))

    def handle_endtag(self, tag: str) -> None:
        assert self._open, f"closing tag {tag} without an open element"
        assert tag == self._open.pop(), f"mismatched closing tag {tag} at {self.getpos()}"

    def handle_data(self, data: str) -> None:
        if self._open and self._open[-1] not in {"script", "style"}:
            self.texts.append(data)

    @property
    def text(self) -> str:
        """The visible text, with whitespace collapsed."""
        return " ".join(" ".join(self.texts).split())

    def all(self, tag: str) -> list[dict[str, str | None]]:
        """Return the attributes of every element with this tag."""
        return [attributes for name, attributes in self.elements if name == tag]
