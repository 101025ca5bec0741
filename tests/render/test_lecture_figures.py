"""Figures for a lecture: the log grid, the paper's figures by name, PDF and PNG, and the Lecture view."""

import re
import struct
import sys
from xml.etree.ElementTree import fromstring

import pytest
from browser_tabs import blank_tab, served
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import assert_usage_error
from pages import page_of
from prerequisites import required_module

from seatrial.checker.case import make_case, recorded_case
from seatrial.checker.trace.replay import replay
from seatrial.render.formats import render_in_format, render_summary
from seatrial.render.narration.summary import summarize
from seatrial.render.pictures.style import epoch_fill
from seatrial.teaching.play import encode_run

pytestmark = pytest.mark.slow

FIGURE_7 = ["1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"]
"""The terms in the logs of the leader and of the followers (a) to (f)."""

MEASURE = """(items) => items.map((item) => {
  const box = item.getBoundingClientRect();
  const style = getComputedStyle(item.querySelector("rect") ?? item);
  const colour = item.ownerSVGElement ? style.fill : style.backgroundColor;
  const label = item.dataset.number ?? item.textContent.trim().split(":")[0];
  return { label, colour, x: box.x + box.width / 2, y: Math.round(box.y + box.height / 2) };
})"""

SCROLLING = """(areas) => areas.filter((area) =>
  area.scrollHeight > area.clientHeight + 1 || area.scrollWidth > area.clientWidth + 1).length"""


@pytest.fixture
def converter():
    return required_module("vl_convert", "pip install '.[figures]'")


@pytest.fixture
def tab(browser, tmp_path):
    with blank_tab(browser, tmp_path, height=720) as tab:
        yield tab


def opened(tab, source):
    (tab.directory / "page.html").write_text(source, encoding="utf-8")
    return tab.open("page")


def logs_in(area, boxes=".box", indices="thead th + th"):
    """Read logs line by line from the screen, checking each entry's column and colour."""
    columns = {int(item["label"]): item["x"] for item in area.locator(indices).evaluate_all(MEASURE)}
    lines = {}
    for box in area.locator(boxes).evaluate_all(MEASURE):
        lines[box["y"]] = lines.get(box["y"], "") + box["label"]
        assert columns[len(lines[box["y"]])] == pytest.approx(box["x"], abs=1)
        fill = list(bytes.fromhex(epoch_fill(int(box["label"])).removeprefix("#")))
        assert fill == pytest.approx(list(map(int, re.findall(r"\d+", box["colour"]))), abs=1)
    return list(lines.values())


def assert_fits_a_projector(page, min_font_size):
    page.click("#lecture")
    assert 0 == page.locator("html, #stage, .figures").evaluate_all(SCROLLING)
    assert min_font_size <= page.evaluate("parseFloat(getComputedStyle(document.body).fontSize)")


def assert_accessible(page):
    axe = required_module("axe_playwright_python.sync_playwright", "make browser").Axe()
    assert [] == axe.run(page).response["violations"]


def test_terms_have_distinct_colours():
    assert 100 == len(set(map(epoch_fill, range(100))))


def test_figure_7_is_one_grid_everywhere(tab):
    replayed = replay("figure-7")
    assert FIGURE_7 == logs_in(opened(tab, render_in_format(replayed, "html")).locator(".figures"))
    for svg, part in (
        (render_summary(replayed, ["svg"])[0], ".panel"),
        (render_in_format(replayed, "svg"), ".step"),
    ):
        assert FIGURE_7 == logs_in(opened(tab, svg).locator(part).first, ".cell", ".indices text")
    with served(tab, recorded_case(replayed.trace), "") as page:
        page.wait_for_selector(".figures")
        assert FIGURE_7 == logs_in(page.locator(".figures"))
        assert_fits_a_projector(page, 22)
        assert_accessible(page)


def test_verb_page_has_the_grid(tab):
    with served(tab, make_case("raft", {}, None)) as page:
        page.get_by_role("button", name="Elect n1").click()
        page.get_by_role("button", name="Send a request to n1").click()
        assert ("1", "v1") == (
            page.get_attribute("#stage .box", "data-number"),
            page.inner_text("#stage .box"),
        )


@pytest.mark.parametrize("name", ["figure-7", "figure-8", "three-zones"])
def test_lecture_view_of_a_trace(tab, name):
    page = opened(tab, render_in_format(replay(name), "html"))
    page.keyboard.press("End")
    assert_fits_a_projector(page, 24)


@pytest.mark.parametrize("name", ["commit-quorum-half", "write-on-one-disk"])
def test_lecture_view_is_accessible(tab, name):
    """Axe reads hidden steps too, so these traces are short. One has logs, and the other has pictures."""
    page = opened(tab, page_of(name))
    page.keyboard.press("End")
    page.click("#lecture")
    assert_accessible(page)


def test_lecture_view_of_a_crowded_play_page(tab):
    replayed = replay("figure-8")
    with served(tab, recorded_case(replayed.trace), f"#0/{encode_run(replayed)}") as page:
        page.wait_for_selector(".figures")
        assert_fits_a_projector(page, 20)


def test_the_play_page_keeps_its_scale_and_counts_etcd_once(tab):
    scales = set()
    with served(tab, make_case("kubernetes-stacked", {}, None)) as page:
        for moves, target in enumerate(("w1", "cp1", "cp2 below"), 1):
            page.click(f'[data-focus="{target}"]')
            page.wait_for_selector(f"#moves li:nth-child({moves})")
            scales.add(page.evaluate("getComputedStyle(document.querySelector('#stage')).fontSize"))
        assert {"1 of 3"} == set(re.findall(r"\d of 3", page.inner_text("main")))
    assert 1 == len(scales)


@pytest.mark.parametrize(
    ("name", "ends"),
    [
        ("figure-7", {}),
        ("figure-8", {"a": 3, "b": 10, "c": 28, "d": 59}),
        ("figure-8-e", {"a": 3, "b": 10, "c": 28, "e": 34}),
        ("figure-8-mistake", {"a": 3, "b": 10, "c": 28}),
    ],
)
def test_summaries_have_only_the_papers_letters(name, ends):
    assert ends == {phase.label: phase.numbers[-1] for phase in summarize(replay(name)).phases if phase.label}


@pytest.mark.parametrize("command", ["show", "replay", "cite"])
def test_a_name_opens_like_an_id_unless_it_is_a_file(run, tmp_path, command):
    assert "ST-EKHU7BTMZV" in run(command, "figure-7").out
    assert_usage_error(run(command, "figure7"), "did you mean the built-in trace figure-7?")
    (tmp_path / "figure-7").write_text("notes", encoding="utf-8")
    assert_usage_error(run(command, "figure-7"), "not JSON")


@pytest.mark.usefixtures("converter")
@pytest.mark.parametrize(
    "command",
    ["show election --summary --lang zh-TW -o", "check raft --mutant vote-twice -o", "sizing --plot"],
)
def test_pdf_and_png(run, tmp_path, command):
    assert 1 == len({run(command, name).code for name in ("f.svg", "f.pdf", "f.PNG")})
    svg = fromstring((tmp_path / "f.svg").read_bytes())  # noqa: S314  # our own
    signature, width = struct.unpack_from(">4s12xI", (tmp_path / "f.PNG").read_bytes())
    assert (b"\x89PNG", 2 * int(svg.get("width"))) == (signature, width)
    pdf = (tmp_path / "f.pdf").read_bytes()
    assert pdf.startswith(b"%PDF")
    assert b"/FontFile" in pdf


@pytest.mark.parametrize(
    ("command", "cause"),
    [
        ("cite", "no format for .pdf"),
        ("show --format json", "only a figure"),
        ("show --lang zh-TW", "Noto Sans CJK"),
    ],
)
@pytest.mark.usefixtures("converter")
def test_no_misleading_pdf_is_written(run, tmp_path, monkeypatch, command, cause):
    monkeypatch.setattr("vl_convert.svg_to_png", lambda _: b"the box for a missing character")
    result = run(command, "election", "-o", "f.pdf")
    assert (2, True, False) == (result.code, cause in result.err, (tmp_path / "f.pdf").exists())


def test_the_missing_extra_is_named(run, monkeypatch):
    monkeypatch.setitem(sys.modules, "vl_convert", None)
    assert_usage_error(run("show election -o f.pdf"), "seatrial[figures]")
