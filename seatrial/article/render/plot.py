"""Line and step charts as SVG, on linear or logarithmic axes.

Colours follow the reader's light or dark theme, curves differ in dash pattern as well as colour, and each
chart has a title and description for screen readers. No plotting library fits: matplotlib adds eight
dependencies and draws text as outlines, pygal has no step charts, and leather has no logarithmic axes.
"""

from collections.abc import Callable, Iterator, Sequence
from math import ceil, floor, log10
from xml.etree.ElementTree import Element, indent, tostring

from attrs import frozen

from seatrial.render.pictures.blocks import svg_element, svg_root

WIDTH, LEFT, RIGHT, TITLE_HEIGHT, TOP, BOTTOM, PANEL_HEIGHT = 800, 72, 624, 44, 40, 280, 332
"""Layout in pixels. LEFT, RIGHT, TOP and BOTTOM are the edges of the plot area within a panel."""


MIN_DISTANCE = 0.4
"""Points closer than this many pixels are merged."""

COLOURS = (
    # (light theme, dark theme, dash pattern)
    ("#0b62a8", "#6cb6ff", "none"),
    ("#c2410c", "#ff9a66", "7 3"),
    ("#0f7a4f", "#4fd1a1", "2 2.5"),
    ("#8a3fa0", "#d2a8ff", "9 3 2 3"),
    ("#a16207", "#e3b341", "4 3"),
    ("#be185d", "#ff8fb8", "12 3"),
    ("#475569", "#a9b4c2", "8 2 2 2 2 2"),
    ("#4d7c0f", "#a3d95b", "1.5 4"),
    ("#1d4ed8", "#93b4ff", "14 4"),
    ("#0e7490", "#5fd3e6", "5 2"),
)

STYLE = (
    "text{font:12px system-ui,-apple-system,'Segoe UI',Helvetica,Arial,sans-serif;fill:#334155}"
    ".title{font-size:16px;font-weight:600}.head{font-weight:600}.middle{text-anchor:middle}"
    ".end{text-anchor:end}.paper{fill:#fff}.grid{stroke:#e2e8f0}.curve{fill:none;stroke-width:2}"
)
DARK_STYLE = "text{fill:#b6c2cf}.paper{fill:#0d1117}.grid{stroke:#262c36}"


@frozen
class Axis:
    """An axis from its first tick to its last."""

    label: str
    ticks: Sequence[float]
    is_log: bool = False

    def pixel(self, value: float, start: int, end: int) -> float:
        """Return the position of a value to a tenth of a pixel, clamped to the first tick."""
        values = self.ticks[0], self.ticks[-1], max(value, self.ticks[0])
        low, high, scaled = map(log10, values) if self.is_log else values
        return round(start + (end - start) * (scaled - low) / (high - low), 1)


@frozen
class Curve:
    """A labelled line through points that are sorted by x. `description` is for screen readers."""

    label: str
    points: Sequence[tuple[float, float]]
    description: str
    is_stepped: bool = False


@frozen
class Panel:
    """Curves on one pair of axes; `legend` is the heading above their labels."""

    title: str
    x: Axis
    y: Axis
    curves: Sequence[Curve]
    legend: str = ""


@frozen
class Chart:
    """A vertical stack of panels."""

    title: str
    panels: Sequence[Panel]


def fitted_panel(
    title: str, x: str, y: str, curves: Sequence[Curve], *, log_x: bool = False, log_y: bool = False
) -> Panel:
    """Return a panel whose axes, labelled `x` and `y`, cover all points."""
    xs, ys = zip(*(point for curve in curves for point in curve.points), strict=True)
    return Panel(title, _fitted_axis(x, xs, is_log=log_x), _fitted_axis(y, ys, is_log=log_y), curves)


def _fitted_axis(label: str, values: Sequence[float], *, is_log: bool) -> Axis:
    """Return an axis of at most ten intervals between round numbers."""
    if is_log:
        powers = [log10(max(value, 1e-300)) for value in values]  # an exact fraction may underflow to 0
        low = floor(min(powers))
        high = max(ceil(max(powers)), low + 1)
        stride = ceil((high - low) / 10)
        return Axis(label, [10.0**power for power in range(low, high + stride, stride)], is_log=True)
    min_step = max(values) / 10
    if all(isinstance(value, int) for value in values):
        min_step = max(min_step, 1)
    unit = 10.0 ** floor(log10(min_step))
    step = next(digit * unit for digit in (1, 2, 5, 10) if digit * unit >= min_step)
    return Axis(label, [index * step for index in range(ceil(max(values) / step) + 1)])


def draw(chart: Chart, translate: Callable[[str], str] = str) -> str:
    """Return a chart as SVG text. The output is deterministic."""
    labels = list(dict.fromkeys(curve.label for panel in chart.panels for curve in panel.curves))
    description = " ".join(
        f"{translate(panel.x.label)} → {translate(panel.y.label)}. "
        + " ".join(f"{translate(curve.label)}: {translate(curve.description)}." for curve in panel.curves)
        for panel in chart.panels
    )
    light, dark = (
        "".join(f".c{index}{{stroke:{COLOURS[index % len(COLOURS)][theme]}}}" for index in range(len(labels)))
        for theme in (0, 1)
    )
    height = TITLE_HEIGHT + PANEL_HEIGHT * len(chart.panels)
    root = svg_root(WIDTH, height)
    del root.attrib["height"]  # it follows the width
    root.set("aria-labelledby", "title description")
    style = f"{STYLE}{light}@media(prefers-color-scheme:dark){{{DARK_STYLE}{dark}}}"
    root.append(svg_element("title", "", translate(chart.title), id="title"))
    root.append(svg_element("desc", "", description, id="description"))
    root.append(svg_element("style", "", style))
    root.append(svg_element("rect", "paper", width="100%", height="100%"))
    root.append(svg_element("text", "title", translate(chart.title), x=LEFT, y=28))
    for index, panel in enumerate(chart.panels):
        group = svg_element("g", transform=f"translate(0 {TITLE_HEIGHT + PANEL_HEIGHT * index})")
        group.extend(_panel(panel, labels, translate))
        root.append(group)
    indent(root, space="")
    return tostring(root, encoding="unicode") + "\n"


def _panel(panel: Panel, labels: Sequence[str], translate: Callable[[str], str]) -> Iterator[Element]:
    """Yield the axes, the curves and the legend. Curves with the same label look the same in every panel."""
    yield svg_element("text", "head", translate(panel.title), x=LEFT, y=TOP - 14)
    for tick in panel.x.ticks:
        x = panel.x.pixel(tick, LEFT, RIGHT)
        yield svg_element("path", "grid", d=f"M{x:g} {TOP}V{BOTTOM}")
        yield svg_element("text", "middle", f"{tick:,g}", x=x, y=BOTTOM + 18)
    for tick in panel.y.ticks:
        y = panel.y.pixel(tick, BOTTOM, TOP)
        yield svg_element("path", "grid", d=f"M{LEFT} {y:g}H{RIGHT}")
        yield svg_element("text", "end", f"{tick:,g}", x=LEFT - 8, y=y + 4)
    yield svg_element("text", "middle", translate(panel.x.label), x=(LEFT + RIGHT) / 2, y=BOTTOM + 38)
    centre = (TOP + BOTTOM) / 2
    yield svg_element("text", "middle", translate(panel.y.label), x=-centre, y=14, transform="rotate(-90)")
    yield svg_element("text", "", translate(panel.legend), x=RIGHT + 20, y=TOP + 4)
    for index, curve in enumerate(panel.curves):
        number = labels.index(curve.label)
        height = TOP + 24 + 20 * index
        *_, dashes = COLOURS[number % len(COLOURS)]
        path = svg_element("path", f"curve c{number}", stroke_dasharray=dashes, d=_path(curve, panel))
        path.append(svg_element("title", "", translate(curve.label)))
        yield path
        yield Element("path", path.attrib, d=f"M{RIGHT + 20} {height}h28")
        yield svg_element("text", "", translate(curve.label), x=RIGHT + 56, y=height + 4)


def _path(curve: Curve, panel: Panel) -> str:
    """Return the SVG path of a curve, without points too close to the previous one to be seen."""
    last, *rest = ((panel.x.pixel(x, LEFT, RIGHT), panel.y.pixel(y, BOTTOM, TOP)) for x, y in curve.points)
    path = f"M{last[0]:g} {last[1]:g}"
    for number, (x, y) in enumerate(rest, start=1):
        if number == len(rest) or abs(x - last[0]) >= MIN_DISTANCE or abs(y - last[1]) >= MIN_DISTANCE:
            path += f"H{x:g}V{y:g}" if curve.is_stepped else f"L{x:g} {y:g}"
            last = x, y
    return path
