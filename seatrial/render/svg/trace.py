"""Draw a trace in three columns: the steps, the space-time diagram, and the states that the steps change.

If the scenario has a picture of the whole system, the first and the last state are drawn above them.
"""

from collections.abc import Iterator
from itertools import groupby

from attrs import evolve

from seatrial.checker.description.views import StateView
from seatrial.checker.monitoring.deviation import format_fields
from seatrial.render import phrases
from seatrial.render.bilingual import Bilingual
from seatrial.render.language import ENGLISH, localize
from seatrial.render.narration.narrative import Moment, Narrative
from seatrial.render.pictures.blocks import (
    NORMAL,
    SMALL,
    Block,
    beside,
    document,
    draw_legend,
    markup,
    overlay,
    rectangle,
    stack,
    text,
)
from seatrial.render.pictures.diagram import Diagram, Size, StepRow, lanes_of, legend_of
from seatrial.render.pictures.hosts import changes_between, picture_legend
from seatrial.render.pictures.layout import lay_out
from seatrial.render.pictures.measure import text_width
from seatrial.render.pictures.states import LogGrid, box_legend, draw_name, draw_role, draw_state, labelled
from seatrial.render.pictures.strip import Panel, draw_strip
from seatrial.render.steps import DOTS, ChangedField, StepView, steps_of
from seatrial.render.svg.excerpt import StepRange, excerpt
from seatrial.render.svg.frame import draw_frame, macros, step_notes, symbol
from seatrial.support.text import say

FIGURE = Size(lane=68, max_lane=130, row=30, gutter=20, letter=10)
"""The diagram's dimensions in a figure. A row grows if the text beside it needs more height."""


STEP_WIDTH, STATE_WIDTH = 440, 400
"""The widths at which the descriptions of steps and the states are wrapped."""

LEGEND_WIDTH = 260
"""The width of the legend beside the first and the last picture."""

PADDING = 8


def trace_svg(narrative: Narrative, steps: StepRange | None = None, language: str = ENGLISH) -> str:
    """Return a trace, or a range of its steps, as an SVG file.

    Raises:
        WrongUsage: The trace has no such steps.
    """
    return _TraceFigure(narrative, steps, language).svg()


class _TraceFigure:
    def __init__(self, narrative: Narrative, steps: StepRange | None, language: str) -> None:
        self.narrative, self.language, self.run = narrative, language, excerpt(narrative, steps)
        self.first, self.last = self.run.moments[0], self.run.moments[-1]
        self.processes = self.run.processes if self.run.shows_idle else lanes_of(self.run)
        self.states = [state for moment in self.run.moments for state in self._states(moment)]
        drawn = [state for state in self.states if state.figure is not None]
        self.role_width = max((draw_role(state, STATE_WIDTH, language).width for state in drawn), default=0)
        self.grid = LogGrid.of((state.figure for state in drawn), language)
        self.name_width = max((draw_name(process.name).width for process in self.processes), default=0)

    def svg(self) -> str:
        views = list(steps_of(self.narrative, self.run.moments, self.narrative.flights))
        steps, states = [self._step(view.moment) for view in views], list(map(self._changes, views))
        heights = [
            max(FIGURE.row, step.height + PADDING, state.height + PADDING)
            for step, state in zip(steps, states, strict=True)
        ]
        diagram = self._diagram(heights)
        lanes_x = max(step.width for step in steps) + PADDING
        states_x = lanes_x + diagram.width + PADDING
        width = states_x + max(state.width for state in states) + PADDING
        rows = list(zip(diagram.rows, heights, steps, states, strict=True))
        # The outline of the violating step must not be covered by the next row.
        shades = [
            _shade(row, width, height)
            for row, height, _, _ in sorted(rows, key=lambda item: item[0].is_violating)
        ]
        labels = [
            overlay(
                step.at(0, row.y - step.height / 2), state.at(states_x, row.y - state.height / 2)
            ).grouped("step", row.number)
            for row, _, step, state in rows
        ]
        lanes = markup(macros().lanes(diagram), diagram.width, diagram.height).at(lanes_x, 0)
        table = overlay(*shades, lanes, *labels, Block(width))
        body = stack((self._overview(), stack((self._names(diagram).at(lanes_x, 0), table), 4)), 2 * PADDING)
        figure = draw_frame(self.narrative, body, self._legend(diagram), self._extent(), self.language)
        return document(figure, self.narrative.id, self.language)

    def _overview(self) -> Block:
        """Draw the whole system before and after the steps, or once if they do not change its picture."""
        before, after = self.first.picture, self.last.picture
        if before is None or after is None:
            return Block()
        kind = "fatal" if self.last.number == self.run.violating_step else "frame"
        panels = [] if before == after else [Panel(before, _state_name(self.first))]
        panels.append(Panel(after, _state_name(self.last), kind=kind))
        strip = draw_strip(panels, self.language)
        entries = picture_legend([before, after], self.language)
        return beside((strip, draw_legend(entries, LEGEND_WIDTH)), 2 * PADDING)

    def _diagram(self, heights: list[float]) -> Diagram:
        diagram, loop = lay_out(self.run, FIGURE, heights), self.run.loop
        if loop is None or self.last.number < self.narrative.moments[-1].number:
            return evolve(diagram, loop=None)
        # The arrow points at the top edge if the loop starts before the range.
        return evolve(diagram, loop=(diagram.rows[-1].y, 5)) if loop < self.first.number else diagram

    def _names(self, diagram: Diagram) -> Block:
        """Write the name of each process above its lane."""
        names = [
            stack(text(part, lane.width - 6, SMALL, "bold", centred=True) for part in lane.name)
            for lane in diagram.lanes
        ]
        height = max((name.height for name in names), default=0)
        pairs = zip(diagram.lanes, names, strict=True)
        return overlay(*(name.at(lane.x - name.width / 2, height - name.height) for lane, name in pairs))

    def _step(self, moment: Moment) -> Block:
        """Write the number of a step, its description and the remarks on it."""
        column = text_width(str(self.last.number), NORMAL, is_bold=True) + 2 * PADDING
        is_context = moment is self.first
        summary = _state_name(moment) if is_context else moment.summary
        notes = [*self._origin(moment), *step_notes(self.narrative, moment)]
        lines = (
            text(localize(summary, self.language), STEP_WIDTH, NORMAL, "quiet" if is_context else ""),
            *(text(localize(note, self.language), STEP_WIDTH, SMALL, kind) for note, kind in notes),
        )
        number = (
            Block(column) if is_context else text(str(moment.number), column, NORMAL, "bold", centred=True)
        )
        return beside((number, stack(lines)))

    def _origin(self, moment: Moment) -> Iterator[tuple[str, str]]:
        """Say when a step's message was sent, if that was before the range."""
        flight_id = moment.received or moment.lost or moment.read
        if flight_id is not None and moment is not self.first:
            sent = self.narrative.flight(flight_id).sent_after
            if 0 < sent <= self.first.number:
                yield say("the message was sent in step {}", sent), "quiet"

    def _states(self, moment: Moment) -> list[StateView]:
        return [moment.state(process.id) for process in self.processes]

    def _changes(self, view: StepView) -> Block:
        """Draw the states that a step changes. The first row shows all, and the last row all figures."""
        moment, rows = view.moment, list[tuple[str, Block]]()
        if moment.picture is not None:
            return self._picture_changes(moment)
        if self.grid.widths and (moment is self.first or moment is self.last):
            rows.append(("", beside((Block(self.role_width), self.grid.indices()), 8)))
        changes = {name: list(group) for name, group in groupby(view.changes, lambda change: change.process)}
        for state in self._states(moment):
            name, old = (
                self.narrative.name(state.process),
                self.narrative.moments[moment.number - 1].state(state.process),
            )
            if state.figure is not None:
                is_whole = moment is self.first or moment is self.last or state.figure != old.figure
            else:
                is_whole = moment is self.first or state.down != old.down
            if is_whole:
                rows.append((name, draw_state(state, STATE_WIDTH, self.language, self.role_width, self.grid)))
            elif state.figure is None and name in changes:
                rows.append((name, text(self._change(old, state, changes[name]), STATE_WIDTH, SMALL)))
        return (
            labelled(rows, self.name_width) if len(self.processes) > 1 else stack(block for _, block in rows)
        )

    def _picture_changes(self, moment: Moment) -> Block:
        """Write what a step changes in the picture of the whole system."""
        before, after = self.narrative.moments[max(moment.number - 1, 0)].picture, moment.picture
        if moment is self.first or before is None or after is None:
            return Block()
        lines = (
            *(say("{}: {}", host, change) for host, change in changes_between(before, after)),
            *(fact.text for fact in after.facts if fact not in before.facts),
        )
        return stack(text(localize(line, self.language), STATE_WIDTH, SMALL) for line in lines)

    def _change(self, old: StateView, new: StateView, changes: list[ChangedField]) -> str:
        """Return the changed fields, or the scenario's summary if that is shorter and shows the change."""
        fields = localize("; ", self.language).join(self._field(item.field, item.after) for item in changes)
        summary = localize(new.summary, self.language)
        is_default = new.summary == format_fields(new.values.items())
        is_telling = new.summary != old.summary and not is_default and not summary.endswith(DOTS)
        return summary if is_telling and len(summary) < len(fields) else fields

    def _field(self, name: str, value: Bilingual | None) -> str:
        shown = "—" if value is None else (self.language != ENGLISH and value.chinese) or value.english
        return f"{localize(name, self.language)} = {shown}" if name else shown

    def _legend(self, diagram: Diagram) -> Iterator[tuple[Block, str]]:
        for name, meaning in legend_of(diagram):
            yield symbol(name), localize(meaning, self.language)
        yield from box_legend(self.states, self.language)

    def _extent(self) -> str:
        first, last, count = self.first.number + 1, self.last.number, len(self.narrative.steps())
        if (first, last) == (1, count):
            return phrases.describe_length(count)
        if first == last:
            return say("step {} of {}", first, count)
        return say("steps {} to {} of {}", first, last, count)


def _state_name(moment: Moment) -> str:
    return say("After step {}", moment.number) if moment.number else say("The initial state")


def _shade(row: StepRow, width: float, height: float) -> Block:
    """Draw the background of a row. Stripes lead the eye from a description to its state."""
    kind = "broken" if row.is_violating else "looped" if row.repeated else "stripe" if row.number % 2 else ""
    if not kind:
        return Block()
    return rectangle(width, height - 1, kind).at(0, row.y - height / 2 + 0.5).grouped("shade", row.number)
