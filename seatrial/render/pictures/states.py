"""Draw the local states of processes: a `Figure` with its boxes, or else text."""

from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from itertools import zip_longest

from attrs import evolve, frozen

from seatrial.checker.description.views import StateView
from seatrial.core.scenario import Box, Figure
from seatrial.render.language import ENGLISH, localize
from seatrial.render.pictures.blocks import (
    NORMAL,
    SMALL,
    Block,
    beside,
    cross,
    flow,
    overlay,
    rectangle,
    stack,
    text,
)
from seatrial.render.pictures.style import epoch_fill
from seatrial.support.text import as_typed, clauses, say

NAME_WIDTH = 170
"""The width at which the name of a process is wrapped."""

BOX_TEXT_WIDTH = 150
"""The width at which the text of a box is wrapped, so that one long value leaves room for the other boxes."""

BOX_STYLES = ((NORMAL, BOX_TEXT_WIDTH), (SMALL, BOX_TEXT_WIDTH), (SMALL, 70))
"""The font size and the text width of boxes, for logs that have less and less room."""


def draw_box(box: Box, min_width: float = 24, style: tuple[int, int] = BOX_STYLES[0]) -> Block:
    """Draw one box, such as a log entry, labelled ``epoch:text`` and coloured by its epoch.

    A final box, such as a committed entry, has a thick border. So nothing is lost when printed in greyscale.
    """
    label = ":".join(str(part) for part in (box.epoch, box.text) if part)
    font_size, wrap_width = style
    size = text(label, wrap_width, font_size)
    width = max(size.width + 6, min_width)
    height = max(size.height + 3, font_size + 7)
    border = rectangle(width, height, "box final" if box.is_final else "box", fill=epoch_fill(box.epoch))
    return overlay(border, text(label, width, font_size, centred=True).at(0, 1)).grouped("cell")


def _localized_boxes(figure: Figure, language: str) -> list[Box]:
    return [evolve(box, text=localize(as_typed(box.text), language)) for box in figure.boxes]


@frozen
class LogGrid:
    """The columns that several logs share, so that entries with the same index line up."""

    widths: tuple[float, ...]
    language: str
    style: tuple[int, int] = BOX_STYLES[0]

    @classmethod
    def of(
        cls, figures: Iterable[Figure | None], language: str, style: tuple[int, int] = BOX_STYLES[0]
    ) -> "LogGrid":
        """Return the grid for the logs of some figures. Each column is as wide as its widest box."""
        columns = zip_longest(*(_localized_boxes(figure, language) for figure in figures if figure))
        widths = (max(draw_box(box, style=style).width for box in set(column) if box) for column in columns)
        return cls(tuple(widths), language, style)

    def indices(self, first: int = 1) -> Block:
        """Draw the row of log indexes that heads the columns, counting from `first`."""
        columns = enumerate(self.widths, first)
        numbers = (text(str(index), width, SMALL, "quiet", centred=True) for index, width in columns)
        return beside(numbers, 3).grouped("indices")

    def row(self, figure: Figure) -> Block:
        """Draw the boxes of a figure on one line."""
        return beside(
            map(partial(draw_box, style=self.style), _localized_boxes(figure, self.language), self.widths), 3
        )


def draw_note(figure: Figure, width: float, language: str) -> Block:
    """Write the note of a figure, which is its additional line of text."""
    return text(localize(figure.note, language), width, SMALL, "quiet") if figure.note else Block()


def draw_role(state: StateView, width: float, language: str, size: float = NORMAL) -> Block:
    """Draw a process's role and era, such as "leader, term 2", or its summary if it has no figure.

    The role of a process that is down is white on black.
    """
    figure = state.figure
    if figure is None:
        return text(localize(state.summary, language), width, SMALL)
    role = localize(clauses(figure.role, figure.era), language)
    if not state.down:
        return text(role, width, size, "bold" if figure.stands_out else "")
    label = text(role, width - 20, size, "bold inverse").at(17, 0)
    mark = cross(9, 9, "crossed").at(4, size / 3)
    return overlay(rectangle(label.width + 4, label.height + 1, "banner"), mark, label)


def draw_state(
    state: StateView, width: float, language: str, role_width: float = 0, grid: LogGrid | None = None
) -> Block:
    """Draw a state on one line, with its note if that fits. Boxes start after `role_width`."""
    role = draw_role(state, width, language)
    if state.figure is None:
        return role
    grid = grid or LogGrid.of([state.figure], language)
    row = beside((overlay(role, Block(role_width)), grid.row(state.figure)), 8, centred=True)
    note = draw_note(state.figure, width, language)
    # Beside a long log there is no reason to wrap: the figure is wide anyway.
    return beside((row, note), 8, centred=True) if row.width > width else flow((row, note), width, 8, 3)


def labelled(rows: Sequence[tuple[str, Block]], name_width: float = 0) -> Block:
    """Stack blocks, each after the name of its process."""
    names = [draw_name(name) for name, _ in rows]
    column = Block(max([name_width, *(name.width for name in names)]))
    pairs = zip(names, rows, strict=True)
    return stack((beside((overlay(name, column), block), 8, centred=True) for name, (_, block) in pairs), 4)


def draw_name(name: str, language: str = ENGLISH) -> Block:
    """Write the name of a process."""
    return text(localize(as_typed(name), language), NAME_WIDTH, SMALL, "bold")


def box_legend(states: Iterable[StateView], language: str) -> Iterator[tuple[Block, str]]:
    """Yield sample boxes and their meanings: the number in a box, and the thick border."""
    figures = [state.figure for state in states if state.figure is not None]
    boxes = [box for figure in figures for box in _localized_boxes(figure, language)]
    eras = {figure.epoch: figure.era for figure in figures if figure.epoch and figure.era}
    sample = next((box for box in boxes if box.epoch in eras), None)
    if sample is not None:
        meaning = say("{} ({})", sample.text, eras[sample.epoch]) if sample.text else eras[sample.epoch]
        yield draw_box(Box(sample.text, sample.epoch)), localize(meaning, language)
    if any(box.is_final for box in boxes):
        yield draw_box(Box("", is_final=True)), localize(say("committed entry"), language)
