"""SVG figures, read back with an XML parser, and measured in Chromium."""

import re
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from types import ModuleType
from xml.dom.minidom import Element, parseString

import pytest
from attrs import evolve
from console import CliResult, assert_usage_error
from hypothesis import given, settings
from hypothesis import strategies as st
from narratives import TRACES, narrate_trace, trace_of, zoo_narrative, zoo_replay
from prerequisites import required_module, required_program

from seatrial import check
from seatrial.core.scenario import Box, Figure
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.summary import summarize
from seatrial.render.pictures.measure import one_line, text_width, wrap
from seatrial.render.svg.panels import summary_svg
from seatrial.render.svg.trace import trace_svg

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]

FIGURE_8, LASSO, KUBERNETES = (
    "commit-old-term-by-count",
    "candidate-ignores-same-term-append",
    "trust-cache-after-restart",
)
SAMPLES = ("vote-twice", FIGURE_8, LASSO, KUBERNETES, "leave-what-failed", "vote-not-persisted")
VOTE_TWICE = TRACES / "zoo" / "vote-twice.json"

AWKWARD = f'</text><script>&amp;"\x00\x1b\ud800\u202e {"W" * 60} {"很長的名字，かな한글" * 8} {{0}}'

CELL = """
from seatrial import Process, System, may, require, scenario

class Counter(Process):
    n = 0

    @may
    def count(self):
        require(self.n < {limit})
        self.n += 1

@scenario
def counter():
    return System(c=Counter())

@counter.always
def small(c: Counter):
    return c.n < 2
"""


def elements(svg: str | Element, *classes: str) -> list[Element]:
    """Return the descendants that have all the given classes."""
    root = parseString(svg) if isinstance(svg, str) else svg  # noqa: S318  # the test's own output
    return [
        item for item in root.getElementsByTagName("*") if {*classes} <= {*item.getAttribute("class").split()}
    ]


def words(element: Element) -> str:
    return " ".join(line.firstChild.data for line in element.getElementsByTagName("text"))


def steps_with(svg: str, *classes: str) -> list[int]:
    """Return the step of each element that has the classes."""
    found = elements(svg, *classes)
    return [
        int(item.getAttribute("data-at") or item.parentNode.parentNode.getAttribute("data-at"))
        for item in found
    ]


def awkward_narrative() -> Narrative:
    """Return a narrative in which every text that a user controls is long and full of special characters."""
    narrative = zoo_narrative("vote-twice")
    figure = Figure(AWKWARD, AWKWARD, 7, boxes=(Box(AWKWARD, 7), *[Box("項目", 2, is_final=True)] * 12))

    def states(moment):
        first, second, *others = moment.states
        return evolve(first, figure=figure), evolve(second, figure=None, summary=AWKWARD), *others

    moments = [
        evolve(moment, summary=AWKWARD, find_states=partial(states, moment)) for moment in narrative.moments
    ]
    return evolve(
        narrative,
        message=AWKWARD,
        headline=AWKWARD,
        scenario=AWKWARD,
        processes=tuple(evolve(process, name=f"{process.id}{AWKWARD}") for process in narrative.processes),
        flights=tuple(evolve(flight, text=AWKWARD) for flight in narrative.flights),
        moments=tuple(moments),
    )


def panels_of(name: str, language: str = "en") -> str:
    return summary_svg(summarize(zoo_replay(name)), zoo_narrative(name), language)


@pytest.mark.parametrize("name", SAMPLES)
def test_figure_has_every_step_and_the_trace_id(name: str) -> None:
    narrative = zoo_narrative(name)
    svg = trace_svg(narrative)
    for moment, row in zip(narrative.steps(), elements(svg, "step")[1:], strict=True):
        assert words(row).startswith(f"{moment.number} {moment.summary}")
    assert words(elements(svg, "caption")[0]).startswith(narrative.id)
    assert {moment.number for moment in narrative.moments if moment.deviations} == {
        *steps_with(svg, "mark", "wrong")
    }


def test_figures_use_only_portable_features() -> None:
    for svg in (trace_svg(zoo_narrative(LASSO)), trace_svg(awkward_narrative()), panels_of(FIGURE_8)):
        tags = {item.tagName for item in elements(svg)}
        assert tags <= {"svg", "title", "g", "rect", "path", "line", "circle", "text"}
        assert not re.search(r"href|url\(|var\(|style=", svg)


def test_violation_and_logs_are_legible_without_colour() -> None:
    svg = trace_svg(zoo_narrative(FIGURE_8))
    last = elements(svg, "step")[-1]
    assert [26] == steps_with(svg, "broken")
    assert "violates leader-completeness" in words(last)
    assert ["1:v1", "2:v2", "1:v1"] == [words(cell) for cell in elements(last, "cell")]
    assert ["2.6", "0.8", "0.8"] == [box.getAttribute("stroke-width") for box in elements(last, "box")]


def test_state_without_a_figure_shows_its_changed_fields() -> None:
    svg = trace_svg(narrate_trace(trace_of("lease-lock", mutant="trusting")))
    assert words(elements(svg, "step")[-1]).endswith("store writes = [2, 1]")


@pytest.mark.parametrize(
    ("steps", "shaded", "has_arrow"),
    [(None, range(10, 16), True), ((8, 11), range(10, 12), False), ((13, None), range(12, 16), True)],
)
def test_loop_returns_only_from_the_last_step(
    steps: tuple[int, int] | None, shaded: range, *, has_arrow: bool
) -> None:
    svg = trace_svg(zoo_narrative(LASSO), steps)
    assert [*shaded] == steps_with(svg, "looped")
    assert has_arrow == bool(elements(svg, "returns"))
    assert [] == elements(svg, "broken")


def test_messages_cross_the_edges_of_a_range() -> None:
    svg = trace_svg(zoo_narrative(FIGURE_8), (15, 18))
    arrows = {
        (
            int(item.getAttribute("data-since")),
            int(item.getAttribute("data-at")),
            bool(elements(item, "head")),
        )
        for item in elements(svg, "flight")
        if item.hasAttribute("data-at")
    }
    assert {(13, 15, True), (14, 16, True), (15, 17, True), (18, 19, False)} == arrows
    assert "the message was sent in step 13" in words(elements(svg, "step")[1])
    assert words(elements(svg, "caption")[0]).endswith("steps 15 to 18 of 26")


def test_summary_of_figure_8_has_five_panels() -> None:
    panels = elements(panels_of(FIGURE_8), "panel")
    assert ["(a)", "(b)", "(c)", "(d)", "(e)"] == [words(panel)[:3] for panel in panels]
    assert [1, 2, 2, 3, 3] == [len(elements(panel, "cell")) for panel in panels]
    assert [0, 0, 0, 1, 0] == [len(elements(panel, "wrong")) for panel in panels]
    assert [0, 0, 0, 0, 1] == [len(elements(panel, "broken")) for panel in panels]


def test_text_stays_text() -> None:
    heading = words(elements(trace_svg(awkward_narrative()), "heading")[0])
    assert r'</text><script>&amp;"\x00\x1b\ud800\u202e' in heading
    assert 60 == heading.count("W")


@settings(max_examples=100, deadline=None)
@given(st.text() | st.text("ab W，。「（）」字か\u3000"))
def test_wrapping_fits_and_loses_nothing(text: str) -> None:
    lines = wrap(text, 60, 15)
    assert "".join(one_line(text).split()) == "".join("".join(lines).split())
    assert all(text_width(line, 15) <= 60 for line in lines)


COLLISIONS = """() => {
  const frame = document.querySelector('svg').getBoundingClientRect(), found = [];
  const texts = [...document.querySelectorAll('text')].map((t) => [t.textContent, t.getBoundingClientRect()]);
  texts.forEach(([text, a], index) => {
    if (a.left < frame.left || a.right > frame.right || a.top < frame.top || a.bottom > frame.bottom)
      found.push(text);
    // A line's box includes the font's leading, which may reach into the next line.
    for (const [other, b] of texts.slice(index + 1))
      if (a.left < b.right && b.left < a.right && a.top + 5 < b.bottom && b.top + 5 < a.bottom)
        found.push(text + ' / ' + other);
  });
  return found;
}"""


def test_text_neither_overlaps_nor_is_clipped() -> None:
    """Measure the text in the preferred font, and in the widest fallback."""
    playwright = required_module("playwright.sync_api", "make browser")
    browser_path = required_program("chromium", "apt-get install chromium")
    figures = [trace_svg(awkward_narrative())]
    for name, language in ((FIGURE_8, "zh-TW"), (KUBERNETES, "en")):
        figures += [trace_svg(zoo_narrative(name), language=language), panels_of(name, language)]
    with playwright.sync_playwright() as driver:
        page = driver.chromium.launch(executable_path=browser_path).new_page()
        for svg in figures:
            for variant in (svg, svg.replace("Helvetica", "DejaVu Sans", 1)):
                page.set_content(variant)
                assert [] == page.evaluate(COLLISIONS)


def test_figure_converts_to_pdf() -> None:
    converter = required_program("rsvg-convert", "apt-get install librsvg2-bin")
    svg = trace_svg(awkward_narrative()).encode()
    result = subprocess.run([converter, "--format", "pdf"], input=svg, capture_output=True, check=True)
    assert (b"%PDF", b"") == (result.stdout[:4], result.stderr)


def test_notebooks_display_the_figure() -> None:
    report, replayed = (
        check("lease-lock", mutant="trusting", violates="no-stale-write"),
        zoo_replay("vote-twice"),
    )
    assert trace_svg(zoo_narrative("vote-twice")) == replayed._repr_svg_() == replayed.trace._repr_svg_()
    assert trace_svg(narrate_trace(report.trace)) == report._repr_svg_()
    assert evolve(report, trace=None)._repr_svg_() is None


def test_report_displays_the_model_that_was_checked(monkeypatch: pytest.MonkeyPatch) -> None:
    """A notebook user fixes the model in a later cell, and displays the old report again."""
    notebook = ModuleType("notebook_cells")
    monkeypatch.setitem(sys.modules, notebook.__name__, notebook)
    exec(CELL.format(limit=3), vars(notebook))  # noqa: S102  # as a notebook does
    report = check(notebook.counter, violates="small")
    figure = report._repr_svg_()
    exec(CELL.format(limit=1), vars(notebook))  # noqa: S102
    check(notebook.counter)
    assert "c.n is 2" in figure
    assert (figure, None) == (report._repr_svg_(), report.trace._repr_svg_())


def test_notes_are_drawn() -> None:
    assert "voted for n3" in words(elements(trace_svg(zoo_narrative("vote-twice")), "step")[5])
    assert "has a lease" in words(elements(panels_of("lease-with-clock-drift"), "panel")[-1])


@pytest.mark.parametrize(
    ("name", "title"),
    [
        ("no-session-dedup", "n1 stores x+=a again, for a retry"),
        ("stale-snapshot-installed", "n3 installs a snapshot to 2; n3 installs a snapshot to 1"),
    ],
)
def test_a_panel_names_the_cause(name: str, title: str) -> None:
    assert any(title in words(panel) for panel in elements(panels_of(name), "panel"))


# The command line


@pytest.mark.stages("states")
def test_misleading_output_files_are_reported(run: Run, tmp_path: Path) -> None:
    (old := tmp_path / "old.svg").write_text("earlier")
    assert "there is no trace to show as svg" in run("check", "lease-lock", "-o", old).err
    assert (False, "earlier") == (old.exists(), (tmp_path / "old.svg.bak").read_text())
    assert "end the name in .txt, .json, or" in run("replay", VOTE_TWICE, "-o", tmp_path / "a.jpg").err
    assert ".svg, .pdf, .png" in run("show", VOTE_TWICE, "-o", tmp_path / "a.jpg").err


def test_suffix_selects_the_format_of_a_summary(run: Run, tmp_path: Path) -> None:
    assert "" == run("show", VOTE_TWICE, "--summary", "-o", tmp_path / "a.md").err
    assert (tmp_path / "a.md").read_text(encoding="utf-8").startswith("# Summary of trace")
    assert_usage_error(run("show", VOTE_TWICE, "--summary", "-o", tmp_path / "a.json"), "as json")


@pytest.mark.stages("states")
def test_file_name_implies_the_format(run: Run, tmp_path: Path) -> None:
    path = tmp_path / "figure.SVG"
    assert 0 == run("check", "lease-lock", "-o", path).code
    assert not path.exists()
    for command in (("check", "lease-lock", "--mutant", "trusting"), ("show", VOTE_TWICE, "--summary")):
        assert "" == run(*command, "-o", path).err
        assert elements(path.read_text(encoding="utf-8"), "caption")
        path.unlink()


@pytest.mark.parametrize(
    ("steps", "rows"), [("2-4", [1, 2, 3, 4]), ("5-", [4, 5, 6]), ("-1", [0, 1]), ("6", [5, 6])]
)
def test_steps_option(run: Run, steps: str, rows: list[int]) -> None:
    assert rows == steps_with(run("show", VOTE_TWICE, "--format", "svg", "--steps", steps).out, "step")


@pytest.mark.parametrize(
    ("options", "message"),
    [
        *(
            (f"--format svg --steps {steps}", "use a range such as 3-8")
            for steps in ("4-2", "0-2", "-", "a", "1-2-3")
        ),
        *(
            (f"--format svg --steps {steps}", "has 6 steps; use a range within 1-6")
            for steps in ("2-7", "7-")
        ),
        ("--steps 1-2", "add --format svg"),
        ("--format svg --steps 1-2 --summary", "remove --steps or --summary"),
        ("--format html --summary", "cannot be written as html"),
    ],
)
def test_invalid_options(run: Run, options: str, message: str) -> None:
    assert_usage_error(run("show", VOTE_TWICE, *options.split()), message)
