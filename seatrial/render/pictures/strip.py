"""Draw the `Picture` of one state, or a strip of captioned states in the proportions of a slide."""

from collections.abc import Sequence

from attrs import evolve, frozen

from seatrial.core.picture import Picture
from seatrial.render.language import ENGLISH, localize
from seatrial.render.pictures.blocks import (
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
from seatrial.render.pictures.hosts import draw_pictures, picture_legend, picture_width

PADDING = 6


@frozen
class Panel:
    """A picture with its sentence. `remarks` are drawn below it, and `kind` styles its border."""

    picture: Picture
    caption: str
    remarks: Block = Block()  # noqa: RUF009  # it is immutable
    kind: str = "frame"


def picture_svg(
    picture: Picture,
    previous: Picture | None = None,
    language: str = ENGLISH,
    *,
    has_legend: bool = False,
    width: float = 0,
) -> str:
    """Return the picture of one state as an SVG file, with the changes since `previous` marked."""
    return picture_series([(picture, previous)], language, has_legend=has_legend, width=width)[0]


def picture_series(
    changes: Sequence[tuple[Picture, Picture | None]], language: str, *, has_legend: bool, width: float = 0
) -> list[str]:
    """Return SVG files of one size, for pictures that are each paired with the one before."""
    pictures = [picture for pair in changes for picture in pair if picture]
    width = max([width, *map(picture_width, pictures)])
    blocks = [draw_pictures([picture], previous, language, width)[0] for picture, previous in changes]
    area = Block(width, max(block.height for block in blocks))
    legend = draw_legend(picture_legend(pictures, language), width) if has_legend else Block()
    titles = ("; ".join(localize(fact.text, language) for fact in picture.facts) for picture, _ in changes)
    return [
        document(stack((overlay(block, area), legend), PADDING), title, language, has_classes=False)
        for block, title in zip(blocks, titles, strict=True)
    ]


def strip_svg(panels: Sequence[tuple[Picture, str]], title: str = "", language: str = ENGLISH) -> str:
    """Return pictures with their captions, a legend and an optional title as an SVG file."""
    body = draw_strip([Panel(*panel) for panel in panels], language)
    entries = picture_legend([picture for picture, _ in panels], language)
    return titled(body, entries, title, language)


def titled(body: Block, entries: Legend, title: str, language: str) -> str:
    """Return panels below a title and above a legend, as an SVG file that a page can embed."""
    heading = text(localize(title, language), body.width, TITLE, "bold")
    content = stack((heading, body, draw_legend(entries, body.width)), PADDING)
    return document(content, localize(title, language), language, has_classes=False)


def draw_strip(panels: Sequence[Panel], language: str, initial: Picture | None = None) -> Block:
    """Arrange panels in the number of columns that is most legible.

    The first panel marks the changes since `initial`.
    """
    if not any(panel.picture.client in route.stops for panel in panels for route in panel.picture.routes):
        panels = [evolve(panel, picture=evolve(panel.picture, client="")) for panel in panels]
    width = max(picture_width(panel.picture) for panel in panels)
    titles = [text(localize(panel.caption, language), width, SMALL, "bold") for panel in panels]

    def grid(columns: int) -> Block:
        rows = []
        for start in range(0, len(panels), columns):
            row, headings = panels[start : start + columns], titles[start : start + columns]
            previous = panels[start - 1].picture if start else initial
            pictures = draw_pictures([panel.picture for panel in row], previous, language, width)
            top = Block(0, max(title.height for title in headings))
            cells = [
                stack((overlay(title, top), picture, panel.remarks), 7).at(PADDING, 6)
                for title, picture, panel in zip(headings, pictures, row, strict=True)
            ]
            height = max(cell.height for cell in cells) + 6
            framed = (
                overlay(rectangle(width + 2 * PADDING, height, panel.kind), cell).grouped("panel")
                for cell, panel in zip(cells, row, strict=True)
            )
            rows.append(beside(framed, PADDING))
        return stack(rows, PADDING)

    return best_layout(grid, len(panels))
