"""Charts plot the right values and are accessible."""

import re
from fractions import Fraction
from functools import cache
from xml.etree import ElementTree as ET

import pytest

from seatrial.article.render.charts import CLAIM_CHARTS, election_chart, practice_chart
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.plot import BOTTOM, COLOURS, LEFT, RIGHT, TOP, draw
from seatrial.article.studies import elections
from seatrial.article.studies.study import StudyResult, run_study
from seatrial.teaching.timing.clock import MS

pytestmark = pytest.mark.slow

SVG = "{http://www.w3.org/2000/svg}"


@cache
def study_result() -> StudyResult:
    """Run a study with one range in both of the paper's panels, one in the first, and one in neither."""
    spans = ((150, 300), (150, 150), (20, 30))
    return run_study(elections.STUDY, {"timeouts": tuple((low * MS, high * MS) for low, high in spans)}, 20)


def paths(chart):
    return {label: path for path, label in re.findall(r' d="([^"]+)">\s*<title>(.*?)</title>', draw(chart))}


def test_hosts_chart():
    """Tolerating f failures takes 2f + 1 hosts with stacked etcd, or 3f + 2 with external etcd."""
    chart = CLAIM_CHARTS["external-double-cost"](Fraction(99, 100))
    assert [[y for _, y in curve.points] for curve in chart.panels[0].curves] == [
        [3, 5, 7, 9],
        [5, 8, 11, 14],
        [6, 10, 14, 18],
    ]
    assert paths(chart)["twice stacked"].endswith(f"L{RIGHT} {TOP}")


def test_cost_chart():
    """One control-plane node is down 87.6 hours a year. At a host-day per hour, that adds 0.24 hosts."""
    chart = CLAIM_CHARTS["three-to-five"](Fraction(99, 100))
    assert chart.panels[0].curves[0].points[0] == (1, 1.24)
    assert "總成本（主機台數）" in draw(chart, Formatter("zh-TW"))


@pytest.mark.parametrize(
    "up", [Fraction(1, 10**9), Fraction(1, 2), Fraction(99, 100), 1 - Fraction(1, 10**400)]
)
def test_practice_chart_fits_its_axes(up):
    """Every point is inside its panel, at extreme availabilities too."""
    points = re.findall(r"[ML]([-\d.]+) ([-\d.]+)", "".join(paths(practice_chart(up)).values()))
    assert len(points) == 9 + 5 + 9 + 9
    assert all(LEFT <= float(x) <= RIGHT and TOP <= float(y) <= BOTTOM for x, y in points)


def test_cumulative_curve_matches_trials() -> None:
    """The curve rises from 0 to 100% with a step per trial, and stays at 0 if no leader is elected."""
    wide, curves = study_result().rows[0], paths(election_chart(study_result()))
    steps = [tuple(map(float, step)) for step in re.findall(r"H([\d.]+)V([\d.]+)", curves["150-300"])]
    assert steps == sorted(steps, key=lambda step: (step[0], -step[1]))
    assert len(steps) == 20
    assert steps[9][1] == (TOP + BOTTOM) / 2
    worst = wide.summary["worst_ms"]
    assert 5 * 2000 ** ((steps[-1][0] - LEFT) / (RIGHT - LEFT)) == pytest.approx(worst, rel=0.01)
    assert curves["150-150"] == f"M{LEFT} {BOTTOM}H{RIGHT}V{BOTTOM}"


def test_svg_has_panels_and_description() -> None:
    root = ET.fromstring(draw(election_chart(study_result())))  # noqa: S314  # trusted input
    texts = [text.text for text in root.iter(f"{SVG}text")]
    assert {"Varying the randomness", "Varying the minimum timeout", "Custom timeouts"} <= set(texts)
    assert (texts.count("150-300"), texts.count("20-30")) == (2, 1)
    assert root.attrib["aria-labelledby"].split() == [
        child.attrib["id"] for child in root if "id" in child.attrib
    ]
    assert "150-150: median above the time limit" in (root.findtext(f"{SVG}desc") or "")
    styles = {
        (path.findtext(f"{SVG}title"), path.attrib["class"])
        for path in root.iter(f"{SVG}path")
        if path.find(f"{SVG}title") is not None
    }
    assert len(styles) == 3, "a label has the same style in every panel"


def luminance(colour: str) -> float:
    """Return a colour's relative luminance, as defined by the Web Content Accessibility Guidelines."""
    channels = [int(colour[index : index + 2], 16) / 255 for index in (1, 3, 5)]
    linear = [
        channel / 12.92 if channel <= 0.04045 else ((channel + 0.055) / 1.055) ** 2.4 for channel in channels
    ]
    return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]


@pytest.mark.parametrize(("light", "dark", "_"), COLOURS)
def test_colours_have_enough_contrast(light: str, dark: str, _: str) -> None:
    """Curves meet the 4.5:1 contrast ratio required for text, on light and dark backgrounds."""
    light_page, dark_page = luminance("#ffffff"), luminance("#0d1117")
    assert (light_page + 0.05) / (luminance(light) + 0.05) >= 4.5
    assert (luminance(dark) + 0.05) / (dark_page + 0.05) >= 4.5
