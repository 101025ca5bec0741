"""The geometry of a space-time diagram: one lane per process, one row per step, arrows for messages.

`layout` computes it and ``diagram.svg.jinja`` draws it, both for HTML pages and for SVG figures. Step
descriptions are placed beside the lanes so that no arrow crosses them. Lengths are in pixels.
"""

from collections.abc import Iterator, Sequence
from math import hypot, inf
from typing import Literal

from attrs import frozen

from seatrial.checker.description.views import ProcessView
from seatrial.core.property import PropertyKind
from seatrial.render.narration.narrative import Flight, Moment, Narrative
from seatrial.support.text import Text, say

MessageStatus = Literal["received", "lost", "still", "copy"]


@frozen
class Size:
    """Lane width (which grows to `max_lane`), row height, margins, character width and dot radius."""

    lane: float = 66
    row: float = 40
    gutter: float = 18
    top: float = 20
    letter: float = 9
    dot: float = 5
    max_lane: float = inf


PAGE = Size()
THUMBNAIL = Size(lane=24, row=12, gutter=4, top=8, letter=0, dot=1.8)
"""A diagram without labels, small enough for a card in the gallery."""


SYMBOL_WIDTHS = {
    **dict.fromkeys(("received", "still", "copy", "lost", "crash", "cut", "joint"), 26),
    "wrong": 14,
    "loop": 18,
}
"""The symbols of the legend."""


@frozen
class Lane:
    """A process's lifeline. `name` has one or two lines; `downs` are the intervals when it is down."""

    process: str
    name: tuple[str, ...]
    x: float
    bottom: float
    downs: tuple[tuple[float, float], ...]
    width: float = PAGE.lane

    @property
    def ups(self) -> Iterator[tuple[float, float]]:
        """The (top, bottom) intervals of the lane in which the process is up."""
        ends = (0.0, *(end for down in self.downs for end in down), self.bottom)
        yield from ((top, end) for top, end in zip(ends[::2], ends[1::2], strict=True) if top < end)


@frozen
class Arrow:
    """A message, sent at step `since` and delivered or lost at step `at`."""

    status: MessageStatus
    text: str
    since: int
    at: int
    x1: float
    y1: float
    x2: float
    y2: float
    bend: tuple[float, float] | None = None
    """Control point that curves the arrow around intermediate lanes."""

    @property
    def head(self) -> tuple[tuple[float, float], ...]:
        """The corners of the arrow's head, its tip first."""
        x, y = self.bend or (self.x1, self.y1)
        dx, dy = self.x2 - x, self.y2 - y
        length = hypot(dx, dy) or 1.0
        ux, uy = dx / length, dy / length
        return tuple(
            (round(self.x2 - 9 * ux + side * uy, 1), round(self.y2 - 9 * uy - side * ux, 1))
            if side
            else (self.x2, self.y2)
            for side in (0, 4, -4)
        )


@frozen
class Mark:
    """An event on a lane: ``acts``, ``changes``, ``wrong``, ``crash``, ``up``, ``lost`` or ``ring``."""

    kind: str
    at: int
    x: float
    y: float


@frozen
class Connector:
    """A line between two lanes: a ``joint`` action, or a link that is ``cut`` or ``healed``."""

    kind: str
    at: int
    x1: float
    x2: float
    y: float


@frozen
class StepRow:
    """A step's position, and whether it violates the property or is part of the loop."""

    number: int
    y: float
    is_violating: bool
    repeated: bool


@frozen
class Diagram:
    """A laid-out run. `loop` holds the start and end y of the loop's back arrow."""

    size: Size
    width: float
    height: float
    lanes: tuple[Lane, ...]
    rows: tuple[StepRow, ...]
    arrows: tuple[Arrow, ...]
    marks: tuple[Mark, ...]
    lines: tuple[Connector, ...]
    loop: tuple[float, float] | None = None


@frozen
class DiagramRun:
    """The run to lay out. `loop` is the step that it returns to."""

    processes: Sequence[ProcessView]
    moments: Sequence[Moment]
    flights: Sequence[Flight]
    loop: int | None = None
    violating_step: int | None = None
    shows_idle: bool = False
    """Whether idle processes also get a lane."""
    named: tuple[str, ...] = ()
    """The processes that the violation names, which always get a lane."""


def whole_run(narrative: Narrative) -> DiagramRun:
    """Return every step of a trace, as a run to lay out."""
    return DiagramRun(
        narrative.processes,
        narrative.moments,
        narrative.flights,
        narrative.loop,
        violating_step(narrative),
        named=narrative.named,
    )


def violating_step(narrative: Narrative) -> int | None:
    """Return the step that violates the property. None for liveness properties and witnesses."""
    if narrative.property_kind in {PropertyKind.LIVENESS, PropertyKind.SOMETIMES} or not narrative.reproduces:
        return None
    last = narrative.moments[-1]
    status = last.status_of(narrative.property)
    return last.number if status is None else status.since


def legend_of(diagram: Diagram) -> list[tuple[str, Text]]:
    """Return the symbols that a diagram uses, with their meanings."""
    statuses, marks = {arrow.status for arrow in diagram.arrows}, {mark.kind for mark in diagram.marks}
    lines = {line.kind for line in diagram.lines}
    entries = (
        ("received", say("message"), bool(statuses)),
        ("still", say("still in flight"), "still" in statuses),
        ("copy", say("duplicate"), "copy" in statuses),
        ("lost", say("lost"), "lost" in statuses),
        ("crash", say("crashed"), any(lane.downs for lane in diagram.lanes)),
        ("cut", say("link cut"), "cut" in lines or "ring" in marks),
        ("joint", say("one step of several processes"), "joint" in lines),
        ("wrong", say("the mutated rule takes effect"), "wrong" in marks),
        ("loop", say("repeats forever"), diagram.loop is not None),
    )
    return [(name, meaning) for name, meaning, is_used in entries if is_used]


def lanes_of(*runs: DiagramRun) -> tuple[ProcessView, ...]:
    """Return the processes that act, send, receive, have a log or are named in any run; all if none does."""
    busy = {
        name
        for run in runs
        for moment in run.moments[1:]
        for name in (*moment.actors, *moment.others, *(end for cut in moment.cuts for end in cut))
    }
    busy |= {
        name for run in runs for flight in flights_of(run) for name in (flight.source, flight.destination)
    }
    busy |= {name for run in runs for name in run.named}
    busy |= {state.process for state in runs[0].moments[0].states if state.figure and state.figure.boxes}
    processes = runs[0].processes
    visible = tuple(process for process in processes if process.id in busy and not process.background)
    return visible or tuple(processes)


def flights_of(run: DiagramRun) -> Iterator[Flight]:
    """Yield the messages that are sent, read, delivered or lost during the run."""
    first, last = run.moments[0].number, run.moments[-1].number
    read = {moment.read for moment in run.moments} | {moment.duplicated for moment in run.moments}
    for flight in run.flights:
        ends = flight.ended_at is not None and flight.ended_at >= first
        if flight.sent_after <= last and (ends or flight.sent_after >= first or flight.id in read):
            yield flight
