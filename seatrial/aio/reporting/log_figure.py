"""Draw the logs of a Raft failure as a row of panels, like Figure 8 of the paper."""

from string import ascii_lowercase

from seatrial.aio.checking.failure import Moment
from seatrial.aio.reporting.log_grid import abbreviations, figure_of, visible_indexes
from seatrial.aio.reporting.saved import SavedFailure
from seatrial.aio.reporting.timeline import caption, headline
from seatrial.checker.description.views import StateView
from seatrial.core.scenario import Box
from seatrial.render.language import ENGLISH
from seatrial.render.pictures.blocks import (
    NORMAL,
    PAPER_WIDTH,
    SMALL,
    TITLE,
    Block,
    best_layout,
    document,
    draw_legend,
    flow,
    overlay,
    stack,
    text,
)
from seatrial.render.pictures.states import LogGrid, draw_box, draw_state, labelled

ROLE_WIDTH = 140
ROW_HEIGHT = 23


def logs_svg(saved: SavedFailure) -> str:
    """Return an SVG file with the logs at the last elections, and at the violation."""
    moments = saved.failure.moments
    indexes = visible_indexes(moments)
    names = abbreviations(moments, indexes)
    grid = LogGrid.of((figure_of(row, indexes, names) for moment in moments for row in moment.rows), ENGLISH)
    panels = [_panel(*item, grid, indexes, names) for item in zip(ascii_lowercase, moments, strict=False)]
    legend = [
        (draw_box(Box("command", 1)), "an entry of term 1"),
        (draw_box(Box("command", 1, is_final=True)), "committed"),
    ]

    def frame(body: Block) -> Block:
        width = max(body.width, PAPER_WIDTH)
        parts = (
            text(headline(saved), width, TITLE, "bold"),
            text(saved.failure.message.partition("\n")[0], width),
            body,
            draw_legend(legend if indexes else (), width),
            stack(text(f"{name} is {command}", width, SMALL) for command, name in names.items()),
            text(caption(saved), width, SMALL, "quiet"),
        )
        return stack(parts, 12)

    column = max(panel.width for panel in panels) + 32
    layouts = [flow(panels, count * column, 32, 16, centred=False) for count in (1, 2, 3)]
    return document(frame(best_layout([layouts], frame)), saved.id, ENGLISH)


def _panel(letter: str, moment: Moment, grid: LogGrid, indexes: range, names: dict[str, str]) -> Block:
    width = ROLE_WIDTH + sum(grid.widths) + 3 * len(grid.widths) + 100
    rows = [("", grid.indices(indexes.start).at(ROLE_WIDTH + 8, 0))]
    for row in moment.rows:
        state = StateView(row.host, "", (), down=row.role == "down", figure=figure_of(row, indexes, names))
        rows.append(
            (row.host, overlay(draw_state(state, width, ENGLISH, ROLE_WIDTH, grid), Block(0, ROW_HEIGHT)))
        )
    title = text(f"({letter}) {moment.caption}", width + 100, NORMAL, "bold")
    return stack((title, labelled(rows)), 4)
