"""Draw the `Picture` of one state, or a strip of captioned states in the proportions of a slide."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cache

from attrs import evolve, frozen

from seatrial.core.picture import Picture
from seatrial.render.language import localize
from seatrial.render.pictures.blocks import (
    MAX_COLUMNS,
    SMALL,
    TITLE,
    Block,
    Legend,
    beside,
    best_layout,
    document,
    draw_legend,
    overlay,
    rectangle,
    stack,
    text,
)
from seatrial.render.pictures.detail import only_changes
from seatrial.render.pictures.hosts import draw_changes, picture_legend, picture_width
from seatrial.render.pictures.routes import with_routes
from seatrial.support.text import say

PADDING = 6

Layouts = Iterable[Iterable[Block]]
"""The arrangements of a figure's panels, grouped from the most to the least detailed."""


@frozen
class Panel:
    """A picture with its sentence. `remarks` are drawn below it, and `kind` styles its border."""

    picture: Picture
    caption: str
    remarks: Block = Block()  # noqa: RUF009  # it is immutable
    kind: str = "frame"


def picture_series(
    changes: Sequence[tuple[Picture, Picture | None]], language: str, *, has_legend: bool, width: float = 0
) -> list[str]:
    """Return an SVG file for each (picture, previous) pair, with changes marked. All have the same size."""
    pictures = [picture for pair in changes for picture in pair if picture]
    width = max([width, *map(picture_width, pictures)])

    @cache  # most steps change only the routes, which are ignored when pictures are compared
    def hosts(picture: Picture, previous: Picture | None) -> Block:
        return draw_changes([(evolve(picture, routes=()), previous)], language, width)[0]

    # A numbered request may move the client, so its hosts are drawn anew.
    blocks = [
        draw_changes([(picture, previous)], language, width)[0]
        if any(route.number for route in picture.routes)
        else with_routes(hosts(picture, previous), picture.routes)
        for picture, previous in changes
    ]
    area = Block(width, max(block.height for block in blocks))
    legend = draw_legend(picture_legend(pictures, language), width) if has_legend else Block()
    titles = ("; ".join(localize(fact.text, language) for fact in picture.facts) for picture, _ in changes)
    return [
        document(stack((overlay(block, area), legend), PADDING), title, language, has_classes=False)
        for block, title in zip(blocks, titles, strict=True)
    ]


def titled_svg(layouts: Layouts, entries: Legend, title: str, language: str) -> str:
    """Return an SVG file for a page to embed: the most legible layout, between a title and a legend."""
    title = localize(title, language)
    legend = list(entries)

    def frame(body: Block) -> Block:
        return stack((text(title, body.width, TITLE, "bold"), body, draw_legend(legend, body.width)), PADDING)

    return document(frame(best_layout(layouts, frame)), title, language, has_classes=False)


def draw_strip(panels: Sequence[Panel], language: str) -> Block:
    """Arrange whole pictures in the number of columns that is most legible."""
    return best_layout([next(strip_layouts(panels, language))], lambda body: body)


def strip_layouts(
    panels: Sequence[Panel], language: str, initial: Picture | None = None, *, marks_changes: bool = True
) -> Iterator[list[Block]]:
    """Yield candidate arrangements of panels, from the most to the least detailed, for `best_layout`.

    The levels are full pictures, narrow pictures, and pictures reduced to their changes. Each is a list with
    one block for each number of columns. The first panel is always whole, and marks the changes since
    `initial`.
    """
    pictures = [panel.picture for panel in panels]
    if not any(picture.client in route.stops for picture in pictures for route in picture.routes):
        pictures = [evolve(picture, client="") for picture in pictures]
    previous = [initial, *pictures[:-1]] if marks_changes else [None] * len(pictures)
    counts = range(1, min(len(panels), MAX_COLUMNS) + 1)
    narrow = max(picture_width(picture, is_narrow=True) for picture in pictures)
    widths = dict.fromkeys((max(map(picture_width, pictures)), narrow))

    def row(shown: Sequence[Picture], places: slice, width: float) -> Block:
        drawings = draw_changes(zip(shown[places], previous[places], strict=True), language, width)
        return _row(panels[places], drawings, width, language)

    def grid(width: float, columns: int) -> Block:
        starts = range(0, len(panels), columns)
        return stack((row(pictures, slice(start, start + columns), width) for start in starts), PADDING)

    for width in widths:
        yield [grid(width, columns) for columns in counts]
    reduced = [pictures[0], *map(only_changes, pictures[1:], pictures)]
    reduced[-1] = evolve(reduced[-1], facts=pictures[-1].facts)
    if len({(picture, picture.routes) for picture in reduced}) == len(reduced) > 1:
        note = localize(say("Read down each column. Later panels omit what has not changed."), language)
        for width in widths:
            cells = [row(reduced, slice(at, at + 1), width) for at in range(len(panels))]
            bodies = (_in_columns(cells, columns) for columns in counts)
            yield [stack((body, text(note, body.width, SMALL, "quiet")), PADDING) for body in bodies]


def _in_columns(cells: Sequence[Block], count: int) -> Block:
    """Fill at most `count` columns one after the other, as a newspaper does, and keep them short."""
    limit = max(stack(cells).height / count, *(cell.height for cell in cells))
    while True:
        columns: list[list[Block]] = [[]]
        for cell in cells:
            if sum(above.height + PADDING for above in columns[-1]) + cell.height > limit:
                columns.append([])
            columns[-1].append(cell)
        if len(columns) <= count:
            return beside((stack(column, PADDING) for column in columns), PADDING)
        limit *= 1.01


def _row(panels: Sequence[Panel], drawings: Sequence[Block], width: float, language: str) -> Block:
    titles = [text(localize(panel.caption, language), width, SMALL, "bold") for panel in panels]
    top = Block(0, max(title.height for title in titles))
    cells = [
        stack((overlay(title, top), drawing, panel.remarks), 7).at(PADDING, 6)
        for title, drawing, panel in zip(titles, drawings, panels, strict=True)
    ]
    height = max(cell.height for cell in cells) + 6
    framed = (
        overlay(rectangle(width + 2 * PADDING, height, panel.kind), cell).grouped("panel")
        for cell, panel in zip(cells, panels, strict=True)
    )
    return beside(framed, PADDING)
