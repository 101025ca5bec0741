"""Draw a saved failure as a space-time diagram, with the symbols and styles of every other figure."""

from bisect import bisect_left
from collections.abc import Iterator

from seatrial.aio.kernel.world import Event
from seatrial.aio.plan import CLIENT
from seatrial.aio.reporting.log_figure import logs_svg
from seatrial.aio.reporting.saved import SavedFailure
from seatrial.aio.reporting.timeline import (
    Rows,
    Span,
    caption,
    describe_gap,
    event_text,
    headline,
    select_events,
)
from seatrial.render.language import ENGLISH
from seatrial.render.pictures.blocks import (
    SMALL,
    TITLE,
    Block,
    circle,
    document,
    draw_legend,
    markup,
    overlay,
    rectangle,
    stack,
    text,
)
from seatrial.render.pictures.diagram import Arrow, Diagram, Lane, Mark, Size, legend_of
from seatrial.render.pictures.layout import LOST_FRACTION
from seatrial.render.svg.frame import macros, symbol

SIZE = Size(lane=72, row=24, gutter=120, dot=3.5)
"""The dimensions of the diagram. The gutter holds the numbers and times of the events."""

TEXT_WIDTH, TEXT_LENGTH, MAX_MESSAGE_LINES = 720, 90, 12

_STYLES = {
    "fault": "bad",
    "down": "bad",
    "failure": "bad bold",
    "call": "bold",
    "outcome": "bold",
    "log": "quiet",
}

_MARKS = {
    "down": "crash",
    "up": "up",
    "fault": "ring",
    "call": "changes",
    "outcome": "changes",
} | dict.fromkeys(("log", "check", "repair", "election"), "acts")


def failure_svg(saved: SavedFailure, span: Span | None = None) -> str:
    """Return an SVG diagram of the events in `span`, or of the abridged timeline if that is None.

    Without a span, a violation of a Raft property is drawn as the servers' logs instead.
    """
    if saved.failure.moments and span is None:
        return logs_svg(saved)
    rows = select_events(saved.events, span)
    body, diagram = _Figure(saved, rows, has_gaps=span is None).draw()
    width = max(body.width, TEXT_WIDTH)
    entries = [(symbol(name), str(meaning)) for name, meaning in legend_of(diagram) if name != "cut"]
    if any(mark.kind == "ring" for mark in diagram.marks):
        entries.append((Block(14, 14, circle(7, 7, 6, "ring").elements), "fault"))
    parts = (
        text(headline(saved), width, TITLE, "bold"),
        stack(text(line, width, SMALL) for line in saved.failure.message.splitlines()[:MAX_MESSAGE_LINES]),
        body,
        draw_legend(entries, width),
        text(caption(saved), width, SMALL, "quiet"),
    )
    return document(stack(parts, 10), saved.id, ENGLISH)


class _Figure:
    def __init__(self, saved: SavedFailure, rows: Rows, *, has_gaps: bool) -> None:
        self._saved = saved
        self._rows = rows
        used = {name for _, event in rows if event.kind != "failure" for name in (event.host, event.source)}
        names = [*saved.hosts, *([CLIENT] if CLIENT in used else [])]
        self._x = {name: SIZE.gutter + SIZE.lane * (index + 0.5) for index, name in enumerate(names)}
        self._width = SIZE.gutter + SIZE.lane * len(names)
        self._times = [event.time for _, event in rows]
        self._y: list[float] = []
        self._labels: list[Block] = []
        self._height = 0.0
        previous = 0
        for number, event in rows:
            if has_gaps and number > previous + 1:
                self._add_label(
                    text(describe_gap(saved.events[previous : number - 1]), TEXT_WIDTH, SMALL, "quiet")
                )
            label = text(event_text(event, TEXT_LENGTH), TEXT_WIDTH, SMALL, _STYLES.get(event.kind, ""))
            self._y.append(self._add_label(label))
            previous = number

    def _add_label(self, label: Block) -> float:
        height = max(SIZE.row, label.height + 4)
        self._labels.append(label.at(self._width + 8, self._height + (height - label.height) / 2))
        self._height += height
        return self._height - height / 2

    def draw(self) -> tuple[Block, Diagram]:
        lanes = tuple(
            Lane(name, (name,), x, self._height, tuple(self._downs(name))) for name, x in self._x.items()
        )
        placed = [(y, number, event) for y, (number, event) in zip(self._y, self._rows, strict=True)]
        arrows = {
            number: self._arrow(y, number, event) for y, number, event in placed if event.source is not None
        }
        marks = [
            Mark("lost", number, arrow.x2, arrow.y2)
            for number, arrow in arrows.items()
            if arrow.status == "lost"
        ]
        marks += [
            Mark(_MARKS[event.kind], number, self._x[event.host], y)
            for y, number, event in placed
            if event.kind in _MARKS
        ]
        diagram = Diagram(
            SIZE, self._width, self._height, lanes, (), tuple(arrows.values()), tuple(marks), ()
        )
        width = max((label.width for label in self._labels), default=0) + 8
        shades = [
            rectangle(width, SIZE.row - 1, "broken" if event.kind == "failure" else "stripe").at(
                0, y - SIZE.row / 2
            )
            for index, (y, _, event) in enumerate(placed)
            if index % 2 or event.kind == "failure"
        ]
        stamps = [
            text(content, SIZE.gutter, SMALL, "quiet").at(x, y - 9)
            for y, number, event in placed
            for x, content in ((4, str(number)), (58, f"{event.time:.4f}"))
        ]
        names = [
            text(name, SIZE.lane, SMALL, "bold", centred=True).at(x - SIZE.lane / 2, 0)
            for name, x in self._x.items()
        ]
        heads = overlay(
            text("event", 45, SMALL, "bold").at(4, 0), text("seconds", 70, SMALL, "bold").at(58, 0), *names
        )
        table = overlay(
            *shades, markup(macros().lanes(diagram), self._width, self._height), *stamps, *self._labels
        )
        return stack((heads, table), 4), diagram

    def _arrow(self, y: float, number: int, event: Event) -> Arrow:
        x1 = self._x[event.source or event.host]
        x2 = self._x[event.host]
        y1 = min(y, self._y_at(event.sent or 0.0))
        is_lost = event.kind == "lost"
        bend = (x1 + SIZE.lane / 2, (y1 + y) / 2) if x1 == x2 else None
        end = x1 + (x2 - x1) * LOST_FRACTION if is_lost else x2
        return Arrow(
            "lost" if is_lost else "received", event_text(event), number, number, x1, y1, end, y, bend
        )

    def _y_at(self, time: float) -> float:
        """Return the y coordinate for a message that was sent at `time`.

        This is the last row up to that time, or half a row lower if the message was sent noticeably later.
        """
        index = bisect_left(self._times, time + 1e-9)
        return (
            self._y[index - 1] + (0 if time - self._times[index - 1] < 1e-3 else SIZE.row / 2)
            if index
            else 0.0
        )

    def _downs(self, name: str) -> Iterator[tuple[float, float]]:
        """Yield the ranges of y coordinates in which a host is down."""
        earlier = self._saved.events[: self._rows[0][0] - 1] if self._rows else ()
        changes = [(0.0, event) for event in earlier] + [
            (y, event) for y, (_, event) in zip(self._y, self._rows, strict=True)
        ]
        since = None
        for y, event in changes:
            if event.host == name and event.kind == "down":
                since = y
            elif event.host == name and event.kind == "up" and since is not None:
                if y:
                    yield since, y
                since = None
        if since is not None:
            yield since, self._height
