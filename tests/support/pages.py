"""Cached HTML pages of traces, and a strict HTML parser for inspecting them."""

from functools import cache
from html.parser import HTMLParser
from pathlib import Path
from random import Random
from shutil import copy
from tempfile import TemporaryDirectory
from typing import Any

from narratives import TRACES, zoo_narrative

from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import make_trace
from seatrial.checker.trace.replay import Replay
from seatrial.registry.catalogue import find_scenario
from seatrial.render.html.page import trace_html
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate
from seatrial.teaching.course import COURSE, load_courses
from seatrial.teaching.gallery import CAPTIONS, gallery_files, trace_files

EXTRA_GALLERY_TRACES = ("zoo/quorum-half.json", "zoo/duplicate-votes-counted.json", "claims/must-be-odd.json")
"""Traces that tests look for in the gallery, besides those of the course."""

VOID_ELEMENTS = {"meta", "link", "br", "hr", "img", "input", "wbr"}
"""HTML elements without a closing tag. SVG elements are self-closing."""


@cache
def page_of(name: str) -> str:
    """Return the page of the committed trace of a mutant."""
    return trace_html(zoo_narrative(name))


def build_gallery(traces: Path) -> dict[str, str]:
    """Return the gallery's pages and figures by file name."""
    courses = load_courses(traces)
    return dict(gallery_files(traces, trace_files(traces), courses, {}, (), on_page=lambda: None))


@cache
def site() -> dict[str, str]:
    """Return the pages of the Raft course and a sample of other traces. Use xdist group "gallery".

    The sample covers every kind of page; rendering all committed traces would take 10 s.
    """
    course_traces = {f"{name}.json" for lesson in load_courses(TRACES)[0].lesson for name in lesson.traces}
    all_traces = sorted(path.relative_to(TRACES).as_posix() for path in TRACES.glob("*/*.json"))
    with TemporaryDirectory() as directory:
        for name in {CAPTIONS, COURSE, *course_traces, *EXTRA_GALLERY_TRACES, *all_traces[::9]}:
            (Path(directory) / name).parent.mkdir(exist_ok=True)
            copy(TRACES / name, Path(directory) / name)
        files = build_gallery(Path(directory))
    return {name: page for name, page in files.items() if name.endswith(".html")}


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
