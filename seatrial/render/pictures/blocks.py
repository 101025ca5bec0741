"""Rectangular pieces of a figure that know their size, and so can be arranged without overlapping."""

import re
from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from math import inf
from xml.etree.ElementTree import Element, fromstring, indent, tostring
from xml.sax.saxutils import quoteattr

from attrs import evolve, field, frozen

from seatrial.render.pictures.measure import one_line, text_width, wrap
from seatrial.render.pictures.style import FONTS, INK, apply_style

TITLE, NORMAL, SMALL = 19, 15, 13
"""Font sizes, in pixels."""

NAMESPACE = "http://www.w3.org/2000/svg"
LINE_HEIGHT = 1.3
MARGIN = 16

PAPER_WIDTH = 608
"""With its margins, a figure of this width has `SMALL` text of 7 pt in a LaTeX line of 345 pt."""

NOTEBOOK_WIDTH = 1444
"""The widest figure whose `SMALL` text keeps 9 px when a notebook shrinks it to a column of 1,000 px."""

MAX_COLUMNS = 8

COORDINATES = {
    "text": ("x", "y"),
    "rect": ("x", "y"),
    "line": ("x1", "y1", "x2", "y2"),
    "circle": ("cx", "cy"),
    "title": (),
}


@frozen
class Area:
    """The edges of a rectangle."""

    left: float
    top: float
    right: float
    bottom: float

    def at(self, x: float, y: float) -> "Area":
        return Area(self.left + x, self.top + y, self.right + x, self.bottom + y)


@frozen
class Block:
    """SVG elements within a rectangle whose top left corner is the origin. `areas` locates named parts."""

    width: float = 0
    height: float = 0
    elements: tuple[Element, ...] = ()
    areas: Mapping[str, Area] = field(factory=dict, eq=False)

    def named(self, *names: str) -> "Block":
        """Return the block with its whole rectangle added to `areas` under each name, for arrows to find."""
        return evolve(self, areas={**self.areas, **dict.fromkeys(names, Area(0, 0, self.width, self.height))})

    def at(self, x: float, y: float) -> "Block":
        """Return the block moved right and down. Its size includes the offset."""
        if not (x or y) or not self.elements:
            return evolve(self, width=self.width + x, height=self.height + y)
        moved = Element("g", transform=f"translate({_number(x)} {_number(y)})")
        moved.extend(self.elements)
        areas = {name: area.at(x, y) for name, area in self.areas.items()}
        return Block(self.width + x, self.height + y, (moved,), areas)

    def grouped(self, kind: str, step: int | None = None, *, target: str = "") -> "Block":
        """Wrap the block in an SVG group of the class `kind`.

        `step` becomes its ``data-at`` attribute. `target` becomes ``data-target``, by which a page makes the
        group clickable.
        """
        group = Element("g", {"class": kind})
        if step is not None:
            group.set("data-at", str(step))
        if target:
            group.set("data-target", target)
        group.extend(self.elements)
        return evolve(self, elements=(group,))


Legend = Iterable[tuple[Block, str]]
"""The entries of a legend: a drawn sample of each symbol, and its meaning."""


def _number(value: float) -> str:
    return f"{value:.1f}".removesuffix(".0")


def svg_element(
    tag: str, kind: str = "", content: str | None = None, /, **attributes: float | str
) -> Element:
    """Return an element of the class `kind`. Underscores in the names of attributes become hyphens."""
    element = Element(tag, {"class": kind} if kind else {})
    element.text = content
    for name, value in attributes.items():
        element.set(name.replace("_", "-"), value if isinstance(value, str) else _number(value))
    return element


def svg_root(width: int, height: int) -> Element:
    """Return an empty ``<svg>`` element of this size."""
    box = f"0 0 {width} {height}"
    return svg_element("svg", xmlns=NAMESPACE, width=width, height=height, viewBox=box, role="img")


@lru_cache(maxsize=4096)
def text(content: str, width: float, size: float = NORMAL, kind: str = "", *, centred: bool = False) -> Block:
    """Draw text, wrapped at `width`. `kind` has class names from `style`. Centred text fills the width."""
    is_bold = "bold" in kind.split()
    lines, elements = wrap(content, width, size, is_bold=is_bold), []
    for index, line in enumerate(lines):
        element = svg_element("text", kind, line, y=size * (1 + LINE_HEIGHT * index), font_size=size)
        if centred:
            element.attrib |= {"x": _number(width / 2), "text-anchor": "middle"}
        elements.append(element)
    widest = max((text_width(line, size, is_bold=is_bold) for line in lines), default=0)
    return Block(width if centred else widest, size * LINE_HEIGHT * len(lines), tuple(elements))


def rectangle(width: float, height: float, kind: str, **attributes: float | str) -> Block:
    """Draw a rectangle."""
    return Block(width, height, (svg_element("rect", kind, width=width, height=height, **attributes),))


def line(x1: float, y1: float, x2: float, y2: float, kind: str) -> Block:
    """Draw a straight line."""
    return Block(max(x1, x2), max(y1, y2), (svg_element("line", kind, x1=x1, y1=y1, x2=x2, y2=y2),))


def cross(width: float, height: float, kind: str) -> Block:
    """Draw both diagonals of a rectangle."""
    return overlay(line(0, 0, width, height, kind), line(0, height, width, 0, kind))


def circle(x: float, y: float, radius: float, kind: str) -> Block:
    """Draw a circle around a point."""
    return Block(x + radius, y + radius, (svg_element("circle", kind, cx=x, cy=y, r=radius),))


def markup(source: str, width: float, height: float) -> Block:
    """Return a block of the given size from SVG source, such as the output of a template macro."""
    return Block(width, height, tuple(fromstring(f"<g>{source}</g>")))  # noqa: S314  # escaped by the template


def overlay(*blocks: Block) -> Block:
    """Draw blocks over each other, the last one on top."""
    return Block(
        max((block.width for block in blocks), default=0),
        max((block.height for block in blocks), default=0),
        tuple(element for block in blocks for element in block.elements),
        {name: area for block in blocks for name, area in block.areas.items()},
    )


def stack(blocks: Iterable[Block], gap: float = 0) -> Block:
    """Place blocks below each other, skipping empty ones."""
    placed: list[Block] = []
    for block in blocks:
        if block.height:
            placed.append(block.at(0, placed[-1].height + gap if placed else 0))
    return overlay(*placed)


def beside(blocks: Iterable[Block], gap: float = 0, *, centred: bool = False) -> Block:
    """Place blocks from left to right, aligned at their tops or their centres."""
    shown, placed = [block for block in blocks if block.width], list[Block]()
    height = max((block.height for block in shown), default=0)
    for block in shown:
        x = placed[-1].width + gap if placed else 0
        placed.append(block.at(x, (height - block.height) / 2 if centred else 0))
    return overlay(*placed)


def flow(blocks: Iterable[Block], width: float, gap: float, row_gap: float, *, centred: bool = True) -> Block:
    """Place blocks from left to right, in as many rows as the width requires."""
    rows: list[list[Block]] = [[]]
    for block in blocks:
        if rows[-1] and sum(other.width + gap for other in rows[-1]) + block.width > width + 0.1:
            rows.append([])
        rows[-1].append(block)
    return stack((beside(row, gap, centred=centred) for row in rows), row_gap)


def best_layout(
    levels: Iterable[Iterable[Block]],
    frame: Callable[[Block], Block],
    *,
    for_paper: bool = False,
    max_width: float = inf,
) -> Block:
    """Choose the most detailed layout whose text is legible when the figure is scaled to fit.

    `levels` has groups of alternative layouts, from the most to the least detailed. `frame` adds the heading
    and the legend, which count towards the size. Legible means 11 px at 1280 by 720, or with `for_paper` 7 pt
    on a page of 345 by 550 pt. If no layout reaches that, the one with the largest text wins. A figure that
    is wider than `max_width` is chosen only if all are.
    """
    width, height, target = (345, 550, 7) if for_paper else (1280, 720, 11)

    def legibility(block: Block) -> tuple[float, ...]:
        whole = frame(block).at(2 * MARGIN, 2 * MARGIN)
        size = SMALL * min(width / round(whole.width), height / round(whole.height))
        if whole.width > max_width:
            size = -whole.width
        return min(size, target), -max(round(block.width), PAPER_WIDTH), size

    best = []
    for layouts in levels:
        best.append(max(layouts, key=legibility))
        if legibility(best[-1])[0] == target:
            break
    return max(best, key=lambda block: legibility(block)[0])


def draw_legend(entries: Legend, width: float) -> Block:
    """Draw samples with their meanings, in as many rows as the width requires."""
    pairs = (
        beside((sample, text(meaning, width - 60, SMALL)), 6, centred=True) for sample, meaning in entries
    )
    return flow(pairs, width, 16, 4).grouped("legend")


def document(content: Block, title: str, language: str, *, has_classes: bool = True) -> str:
    """Return a block as an SVG file, with a margin and an opaque background.

    Without classes, the style sheet of a page that embeds it cannot restyle it by accident, and the file
    needs no groups, which makes it smaller.
    """
    width, height = round(content.width + 2 * MARGIN), round(content.height + 2 * MARGIN)
    root = svg_root(width, height)
    root.attrib |= {"font-family": FONTS, "fill": INK}
    root.set("xml:lang", language)  # selects the regional forms of Chinese characters
    name = svg_element("title", "", one_line(title))
    root.extend((name, *overlay(rectangle(width, height, "paper"), content.at(MARGIN, MARGIN)).elements))
    apply_style(root)
    if has_classes:
        return _serialized(root)
    attributes = " ".join(f"{name}={quoteattr(value)}" for name, value in root.items())
    shapes = "".join(_flattened(child, 0, 0) for child in root)
    return f'<svg {attributes} font-size="{SMALL}">\n{shapes}</svg>'


def _serialized(element: Element) -> str:
    indent(element, space="")
    return tostring(element, encoding="unicode")


@lru_cache(maxsize=4096)  # successive pictures share most elements
def _flattened(element: Element, x: float, y: float) -> str:
    """Serialize the shapes in an element at their final positions, without classes and default values."""
    attributes = {
        name: value
        for name, value in element.items()
        if name != "class" and (name, value) not in {("font-size", str(SMALL)), ("rx", "0")}
    }
    if element.tag == "g" and attributes.keys() <= {"transform"}:
        right, down = map(float, re.findall(r"[-\d.]+", attributes.get("transform", "0 0")))
        return "".join(_flattened(child, x + right, y + down) for child in element)
    for name in COORDINATES.get(element.tag, ()):
        attributes[name] = _number(float(attributes.get(name, 0)) + (x if "x" in name else y))
    if element.tag not in COORDINATES:
        attributes["transform"] = f"translate({_number(x)} {_number(y)})"
    leaf = Element(element.tag, attributes)
    leaf.text = element.text
    leaf.extend(element)
    return _serialized(leaf) + "\n"
