"""Compute the coordinates of a space-time diagram."""

from collections.abc import Iterator, Sequence
from itertools import accumulate, pairwise
from math import hypot

from attrs import evolve

from seatrial.checker.description.views import StateView
from seatrial.render.narration.narrative import Flight, Moment
from seatrial.render.pictures.diagram import (
    PAGE,
    Arrow,
    Connector,
    Diagram,
    DiagramRun,
    Lane,
    Mark,
    MessageStatus,
    Size,
    StepRow,
    flights_of,
    lanes_of,
)
from seatrial.render.pictures.measure import cell_count
from seatrial.support.printable import printable

LOST_FRACTION = 0.6
"""Where a lost message is crossed out: far enough to show its direction, and clearly short of arriving."""


STUB_LENGTH = 0.75
"""Length of an undelivered message's arrow, in rows and in half lanes. Below 1, it reaches no other step."""


MAX_NAME_LENGTH = 9
"""Longer process names are wrapped, so that one name does not widen every lane."""


def lay_out(run: DiagramRun, size: Size = PAGE, heights: Sequence[float] | None = None) -> Diagram:
    """Lay out a run, or a part of one, from top to bottom. `heights` gives each row its own height."""
    return _Layout(run, size, heights).diagram()


def lay_out_beside(run: DiagramRun, other: DiagramRun) -> tuple[Diagram, Diagram]:
    """Lay out two runs with identical lanes, for side-by-side display."""
    lanes = lanes_of(run, other)
    first, second = (lay_out(evolve(side, processes=lanes, shows_idle=True)) for side in (run, other))
    return first, second


class _Layout:
    def __init__(self, run: DiagramRun, size: Size, heights: Sequence[float] | None) -> None:
        self.moments = run.moments
        self.size = size
        self.loop = run.loop
        self.violating_step = run.violating_step
        self.first, self.last = self.moments[0].number, self.moments[-1].number
        self.flights = {flight.id: flight for flight in flights_of(run)}
        self.shown = tuple(run.processes) if run.shows_idle else lanes_of(run)
        self.lane_x: dict[str, float] = {}
        self.lane_width: dict[str, float] = {}
        self.width = size.gutter
        for process in self.shown:
            lane = max(size.lane, max(map(cell_count, _wrap_name(printable(process.name)))) * size.letter)
            lane = self.lane_width[process.id] = min(lane, size.max_lane)
            self.lane_x[process.id] = round(self.width + lane / 2, 1)
            self.width += lane
        top = heights[0] / 2 if heights else size.top
        heights = heights or [size.row] * len(self.moments)
        self.row_y = list(
            accumulate(((above + below) / 2 for above, below in pairwise(heights)), initial=top)
        )
        self.bottom = round(self.y(self.last) + heights[-1] / 2, 1)

    def x(self, process: str) -> float:
        return self.lane_x[process]

    def y(self, number: int) -> float:
        """Return the y of the centre of a step's row, or 0 for a step before the displayed range."""
        return round(self.row_y[number - self.first], 1) if number >= self.first else 0.0

    def diagram(self) -> Diagram:
        rows = tuple(
            StepRow(
                moment.number,
                self.y(moment.number),
                is_violating=moment.number == self.violating_step,
                repeated=self.loop is not None and moment.number > self.loop,
            )
            for moment in self.moments
        )
        loop_span = None
        if self.loop is not None and self.first <= self.loop < self.last:
            loop_span = (self.y(self.last), self.y(self.loop))
        return Diagram(
            size=self.size,
            width=round(self.width, 1),
            height=self.bottom,
            lanes=tuple(self._lanes()),
            rows=rows,
            arrows=tuple(self._arrows()),
            marks=tuple(self._marks()),
            lines=tuple(self._lines()),
            loop=loop_span,
        )

    def _lanes(self) -> Iterator[Lane]:
        for process in self.shown:
            yield Lane(
                process.id,
                _wrap_name(process.name),
                self.x(process.id),
                self.bottom,
                tuple(self._downs(process.id)),
                self.lane_width[process.id],
            )

    def _downs(self, process: str) -> Iterator[tuple[float, float]]:
        since: int | None = None
        for moment in self.moments:
            is_down = moment.state(process).down
            if is_down and since is None:
                since = moment.number
            elif not is_down and since is not None:
                yield self.y(since), self.y(moment.number)
                since = None
        if since is not None:
            yield self.y(since), self.bottom

    def _arrows(self) -> Iterator[Arrow]:
        for flight in self.flights.values():
            if not self._is_shown(flight) or (flight.ended_at is None and flight.sent_after < self.first):
                continue
            status: MessageStatus = flight.ending
            if flight.copy_of is not None and status == "received":
                status = "copy"
            yield self._arrow(
                flight, status, flight.ended_at if flight.ended_at is not None else self.last + 1
            )
        for moment in self.moments:
            if moment.read is not None and moment.read in self.flights:
                flight = self.flights[moment.read]
                if self._is_shown(flight):
                    yield self._arrow(flight, "copy", moment.number)

    def _arrow(self, flight: Flight, status: MessageStatus, at: int) -> Arrow:
        x1, x2 = self.x(flight.source), self.x(flight.destination)
        y1, y2 = self.y(flight.sent_after), self.y(min(at, self.last))
        bend: tuple[float, float] | None = None
        if at > self.last or status == "still":
            # Not delivered in this run: draw a stub towards the destination.
            y2 = min(y1 + self.size.row * STUB_LENGTH, self.bottom - 4)
            x2 = x1 + max(-1.0, min(1.0, (x2 - x1) / self.size.lane)) * self.size.lane * STUB_LENGTH / 2
        elif status == "lost":
            x2 = self._loss_x(flight)
        else:
            if x1 == x2:
                bend = (x1 + self.size.lane / 2, (y1 + y2) / 2)
            elif any(min(x1, x2) < x < max(x1, x2) for x in self.lane_x.values()):
                bend = ((x1 + x2) / 2, (y1 + y2) / 2 + self.size.row / 2)
            # End the arrow at the edge of the receiver's dot.
            from_x, from_y = bend or (x1, y1)
            dx, dy = x2 - from_x, y2 - from_y
            length, trim = hypot(dx, dy) or 1.0, self.size.dot + 1.5
            x2, y2 = x2 - dx / length * trim, y2 - dy / length * trim
        x1, y1, x2, y2 = (round(length, 1) for length in (x1, y1, x2, y2))
        return Arrow(status, flight.text, flight.sent_after, at, x1, y1, x2, y2, bend)

    def _changed_cuts(self, moment: Moment) -> Iterator[tuple[str, ...]]:
        index = moment.number - self.first
        before = self.moments[index - 1].cuts if index > 0 else ()
        yield from (ends for ends in moment.cuts if ends not in before)
        yield from (ends for ends in before if ends not in moment.cuts)

    def _isolation_marks(self) -> Iterator[Mark]:
        for moment in self.moments:
            for ends in self._changed_cuts(moment):
                if len(ends) == 1 and ends[0] in self.lane_x:
                    yield Mark("ring", moment.number, self.x(ends[0]), self.y(moment.number))

    def _marks(self) -> Iterator[Mark]:
        for before, moment in pairwise(self.moments):
            y = self.y(moment.number)
            for process in self.shown:
                state, x = moment.state(process.id), self.x(process.id)
                kind = self._mark_kind(before.state(process.id), state, moment)
                if kind is not None:
                    yield Mark(kind, moment.number, x, y)
                if any(deviation.process == process.id for deviation in moment.deviations):
                    yield Mark("wrong", moment.number, x, y)
        yield from self._isolation_marks()
        for flight in self.flights.values():
            at = flight.ended_at
            if flight.ending == "lost" and at is not None and at >= self.first and self._is_shown(flight):
                yield Mark("lost", at, self._loss_x(flight), self.y(at))

    def _is_shown(self, flight: Flight) -> bool:
        return {flight.source, flight.destination} <= self.lane_x.keys()

    def _loss_x(self, flight: Flight) -> float:
        """Return the x at which a lost message is crossed out."""
        x1, x2 = self.x(flight.source), self.x(flight.destination)
        return round(x1 + (x2 - x1) * LOST_FRACTION, 1)

    def _mark_kind(self, before: StateView, after: StateView, moment: Moment) -> str | None:
        """Return the kind of mark that a step leaves on a process's lane, if any."""
        if before.down != after.down:
            return "crash" if after.down else "up"
        if after.changed:
            return "changes"
        sends = any(self.flights[key].source == after.process for key in moment.sent if key in self.flights)
        return "acts" if sends or after.process in moment.actors else None

    def _lines(self) -> Iterator[Connector]:
        for moment in self.moments:
            y = self.y(moment.number)
            for ends in self._changed_cuts(moment):
                if len(ends) == 2 and set(ends) <= self.lane_x.keys():
                    kind = "cut" if ends in moment.cuts else "healed"
                    left, right = sorted(map(self.x, ends))
                    yield Connector(kind, moment.number, left, right, y)
            actors = [name for name in moment.actors if name in self.lane_x]
            if len(actors) > 1 and moment.number > self.first:
                xs = sorted(map(self.x, actors))
                yield Connector("joint", moment.number, xs[0], xs[-1], y)


def _wrap_name(name: str) -> tuple[str, ...]:
    """Wrap a long name at its last hyphen."""
    head, dash, tail = name.rpartition("-")
    return (f"{head}{dash}", tail) if head and len(name) > MAX_NAME_LENGTH else (name,)
