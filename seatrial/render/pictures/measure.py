"""Measure and wrap text without a font, since SVG does not wrap text and the viewer chooses the font.

Widths are estimated for DejaVu Sans, the widest common fallback, so that text fits in the other fonts too.
"""

import re
import unicodedata
from collections.abc import Iterator
from math import fsum

from seatrial.render.lines import UNITS
from seatrial.support.printable import printable

BOLD_FACTOR = 1.15
"""Bold text is wider. Too high an estimate only leaves a gap, whereas too low a one makes text overlap."""


_ASCII_WIDTHS = {
    character: width
    for characters, width in (
        (" ijlIJ.,'", 0.32),
        ("ftr:;|!()[]-/\\", 0.41),
        ("cszkvxy", 0.59),
        ("ABCDGHKNOQRUVXZ&", 0.79),
        ("wM+<=>#~^", 0.87),
        ("mW@%", 1.0),
    )
    for character in characters
}
"""Widths in ems. Other ASCII characters have the width of a digit."""


def one_line(text: str) -> str:
    """Return `printable` text without line breaks."""
    return printable(re.sub("[ \t\r\n\u2028\u2029]+", " ", text)).strip()


def text_width(text: str, size: float, *, is_bold: bool = False) -> float:
    """Estimate the width of one line of text, in pixels."""
    return size * fsum(_character_width(character, BOLD_FACTOR if is_bold else 1) for character in text)


def cell_count(text: str) -> int:
    """Return the width of a text in a monospaced font, in which a Chinese character takes two cells."""
    spacing = (character for character in text if not unicodedata.combining(character))
    return sum(2 if unicodedata.east_asian_width(character) in {"W", "F"} else 1 for character in spacing)


def _character_width(character: str, weight: float) -> float:
    if character.isascii():
        return _ASCII_WIDTHS.get(character, 0.64) * weight
    if unicodedata.combining(character):
        return 0
    if unicodedata.category(character) == "So":  # emoji are wider than an em
        return 1.3
    return 1.0 if unicodedata.east_asian_width(character) in {"W", "F"} else weight


def wrap(text: str, width: float, size: float, *, is_bold: bool = False) -> list[str]:
    """Break text into lines that fit a width. A word is split only if it is wider than a line."""

    def fits(line: str) -> bool:
        return text_width(line.rstrip(), size, is_bold=is_bold) <= width

    def pieces() -> Iterator[str]:
        for unit in re.findall(UNITS, one_line(text)):
            yield from [unit] if fits(unit) else unit

    lines = [""]
    for piece in pieces():
        if lines[-1] and not fits(lines[-1] + piece):
            lines.append("")
        lines[-1] += piece
    return [line.strip() for line in lines if line.strip()]
