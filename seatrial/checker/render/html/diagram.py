"""The geometry of a space-time diagram: one lane per process, one row per step, arrows for messages.

`layout` computes it, ``diagram.svg.jinja`` renders it and ``style.css`` styles it. Step descriptions are
placed beside the lanes so that no arrow crosses them. Lengths are in pixels.
"""

from collections.abc import Iterator, Sequence
from math import hypot
from typing import Literal

from attrs import frozen

from seatrial.checker.trace.narrative import Flight, Moment, ProcessView

MessageStatus = Literal["received", "lost", "still", "copy"]


@frozen
class Size:
    """Minimum lane width, row height, left and top margins, character width and dot radius."""

    lane: float = 66
    row: float = 40
    gutter: float = 18
    top: float = 20
    letter: float = 9
    dot: float = 5


PAGE = Size()
THUMBNAIL = Size(lane=24, row=12, gutter=4, top=8, letter=0, dot=1.8)


@frozen
class Lane:
    """A process's lifeline. `name` has one or two lines; `downs` are the intervals when it is down."""

    process: str
    name: tuple[str, ...]
    x: float
    bottom: float
    downs: tuple[tuple[float, float], ...]

    @property
    def ups(self) -> Iterator[tuple[float, float]]:
        """The intervals between the `downs`."""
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


def lanes_of(*runs: DiagramRun) -> tuple[ProcessView, ...]:
    """Return the processes that act, send or receive in any of the runs; all if none does."""
    busy = {
        name
        for run in runs
        for moment in run.moments[1:]
        for name in (*moment.actors, *moment.others, *(end for cut in moment.cuts for end in cut))
    }
    busy |= {
        name for run in runs for flight in flights_of(run) for name in (flight.source, flight.destination)
    }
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
