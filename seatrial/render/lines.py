"""Text layout helpers: line wrapping for English and Chinese, and parameter lists."""

import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from io import StringIO
from itertools import zip_longest
from shutil import get_terminal_size
from textwrap import wrap
from typing import TYPE_CHECKING, Any

from seatrial.core.scenario import Scenario
from seatrial.core.suggestion import suggestions_in
from seatrial.render.language import ENGLISH, localize
from seatrial.support.printable import FAILURE_WIDTH, printable
from seatrial.support.text import Identifier, as_typed, joined

if TYPE_CHECKING:
    from rich.console import RenderableType

Line = tuple[str, str | None]
"""A line of text and its colour on a terminal."""

WIDTH = 100
"""The maximum line width. A narrower terminal lowers it, and long words are never split."""

LABEL_WIDTH = 13

_GLUE = "\ufdd0"
"""A noncharacter that stands for the spaces of a command while a line is wrapped."""

_width: ContextVar[int | None] = ContextVar("width", default=None)

HAN = "[\u3400-\u9fff]"
_OPENING, _CLOSING = "「『（", "，。、；：！？）」』"  # noqa: RUF001  # Chinese marks
UNITS = f"[{_OPENING}]*(?:[^\\s\u3000-\u9fff\uff00-\uffef]+|[^\\s{_CLOSING}])?[{_CLOSING}]*\\s*"
"""An unbreakable unit: a Chinese character or a Latin word, with its adjacent punctuation."""


def terminal_width() -> int | None:
    """Return the terminal's width, or None if standard output is not a terminal."""
    return get_terminal_size().columns if sys.stdout.isatty() else None


def line_width() -> int:
    """Return the width to which text is wrapped."""
    return min(WIDTH, _width.get() or terminal_width() or WIDTH)


@contextmanager
def fitting_failure() -> Iterator[None]:
    """Wrap the text of a failed test to `FAILURE_WIDTH`."""
    token = _width.set(FAILURE_WIDTH.get())
    try:
        yield
    finally:
        _width.reset(token)


def names_of(names: Iterable[str]) -> str:
    """List names that the command line accepts, and that therefore stay in English."""
    return joined(", ", map(Identifier, names))


def cited(source: str) -> str:
    """Return a citation in parentheses, or an empty string."""
    return f" ({source})" if source else ""


def format_pairs(parameters: Mapping[str, Any]) -> str:
    """Format parameters as ``name value, name value``."""
    return ", ".join(f"{name} {'none' if value is None else value}" for name, value in parameters.items())


def format_parameters(scenario: Scenario, parameters: Mapping[str, Any]) -> str:
    """Format a scenario's parameters, with names and values spelled as on the command line."""
    values = scenario.display_values(parameters, is_brief=True)
    return format_pairs({label_of(scenario, name): value for name, value in values.items()})


def label_of(scenario: Scenario, name: str) -> str:
    """Return the label of the parameter, or of the bound, with this name. Without one, return the name."""
    labels = {parameter.name: parameter.label for parameter in scenario.parameters}
    return labels.get(name.replace("_", "-")) or name


def meanings_of(scenario: Scenario) -> dict[str, str]:
    """Return the descriptions of a scenario's parameters by their labels, if they say more than the name."""
    return {
        label_of(scenario, parameter.name): as_typed(text) if scenario.description.is_verbatim else text
        for parameter in scenario.parameters
        if (text := parameter.description).replace(" ", "-").replace("_", "-") not in {"", parameter.name}
    }


def paragraph(
    text: str, first: str, rest: str | None = None, *, language: str = ENGLISH, width: int | None = None
) -> list[str]:
    """Translate and wrap text, indenting the first line with `first` and the others with `rest`.

    A suggested command or option stays on one line, so that it can be copied.
    """
    shown = printable(localize(text, language))
    for suggestion in suggestions_in(text):
        shown = shown.replace(suggestion.words, suggestion.words.replace(" ", _GLUE))
    width = width or line_width()
    rest = f"{first}  " if rest is None else rest
    if re.search(HAN, shown):
        lines = wrap_chinese(shown, width, first, rest)
    else:
        lines = wrap(
            shown,
            width,
            initial_indent=first,
            subsequent_indent=rest,
            break_long_words=False,
            break_on_hyphens=False,
        )
    return [line.replace(_GLUE, " ") for line in lines]


def row_lines(label: str, texts: Sequence[str], language: str) -> list[str]:
    """Return a label with its texts beside it. If there are several, each has a hanging indent."""
    margin = " " * (2 + LABEL_WIDTH)
    label = localize(label, language)
    start = f"  {label.ljust(LABEL_WIDTH - len(re.findall(HAN, label)))}"
    rest = f"{margin}  " if len(texts) > 1 else margin
    lines: list[str] = []
    for text in texts:
        lines += paragraph(text, margin if lines else start, rest, language=language)
    return lines


def coloured(lines: Iterable[str], colour: str | None = None) -> list[Line]:
    """Pair each line with a colour. None is the terminal's own."""
    return [(line, colour) for line in lines]


def as_text(lines: Iterable[Line]) -> str:
    """Join lines without their colours."""
    return "\n".join(line for line, _ in lines)


def wrap_chinese(text: str, width: int, first: str = "", rest: str = "") -> list[str]:
    """Wrap Chinese text. A line can break after any character, but not before closing punctuation."""
    from rich.cells import cell_len  # noqa: PLC0415  # slow to import

    lines = [first]
    for part in re.findall(UNITS, text):
        if cell_len(lines[-1] + part.rstrip()) > width:
            lines[-1] = lines[-1].rstrip()
            lines.append(rest)
        lines[-1] += part if lines[-1] != rest else part.lstrip()
    return lines


def grid_lines(rows: Sequence[Sequence[str]], language: str, widths: Sequence[int] = ()) -> list[str]:
    """Translate and align an indented table, whose first row has the headings. `widths` limit its columns."""
    from rich.table import Table  # noqa: PLC0415  # slow to import
    from rich.text import Text as Cell  # noqa: PLC0415

    # A plain string would be read as markup.
    headings, *body = ([Cell(printable(localize(cell, language))) for cell in row] for row in rows)
    table = Table(box=None, pad_edge=False, header_style="")
    for heading, width in zip_longest(headings, widths):
        table.add_column(heading, overflow="fold", max_width=width)
    for cells in body:
        table.add_row(*cells)
    return [f"  {line}" for line in render_rich(table, line_width() - 2)]


def render_rich(renderable: "RenderableType", width: int = WIDTH) -> list[str]:
    """Render a Rich object, such as a table, to lines of text."""
    from rich.console import Console  # noqa: PLC0415  # slow to import

    console = Console(file=StringIO(), width=width)
    with console.capture() as capture:
        console.print(renderable)
    return [line.rstrip() for line in capture.get().strip("\n").splitlines()]
