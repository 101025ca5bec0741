"""Draw a `Picture`, or several, as an SVG file without a trace."""

from collections.abc import Sequence

from seatrial.core.picture import Picture
from seatrial.render.pictures.hosts import picture_legend
from seatrial.render.pictures.strip import Panel, picture_series, strip_layouts, titled_svg


def picture_svg(
    picture: Picture, previous: Picture | None = None, language: str = "en", *, has_legend: bool = False
) -> str:
    """Return the picture of one state, with the changes since `previous` marked."""
    (svg,) = picture_series([(picture, previous)], language, has_legend=has_legend)
    return svg


def strip_svg(panels: Sequence[tuple[Picture, str]], title: str) -> str:
    """Return pictures with their captions, a title and a legend."""
    layouts = strip_layouts([Panel(*panel) for panel in panels], "en")
    return titled_svg(layouts, picture_legend([picture for picture, _ in panels], "en"), title, "en")
