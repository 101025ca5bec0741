"""Draw the summary of a trace: a panel for each phase, with the state of each process at its end."""

from collections.abc import Iterator, Sequence

from seatrial.checker.render import phrases
from seatrial.checker.render.language import ENGLISH, localize
from seatrial.checker.render.summary import heading, notes, number_ranges
from seatrial.checker.render.svg.blocks import NORMAL, SMALL, Block, beside, overlay, rectangle, stack, text
from seatrial.checker.render.svg.frame import framed, symbol, violation_note
from seatrial.checker.render.svg.states import box_legend, draw_boxes, draw_name, draw_note, draw_role
from seatrial.checker.trace.narrative import Narrative, StateView
from seatrial.checker.trace.summary import Phase, Summary
from seatrial.core.text import say

CONTENT_WIDTH, MIN_PANEL_WIDTH, MAX_PANEL_WIDTH = 1100, 220, 360
"""The panels share the content width, within these limits."""

PADDING = 8


def summary_svg(summary: Summary, narrative: Narrative, language: str = ENGLISH) -> str:
    """Return the summary of a trace as an SVG file. `narrative` is that of the full trace."""
    shown = _shown(summary)
    width = min(max(CONTENT_WIDTH / len(summary.phases), MIN_PANEL_WIDTH), MAX_PANEL_WIDTH)
    names = [Block(), *(draw_name(summary.processes[index].name) for index in shown), Block()]
    violation = violation_note(narrative)
    columns = [
        [
            _title(phase, width, language),
            *(_state(phase.states[index], width, language) for index in shown),
            _remarks(phase, narrative, violation if phase is summary.phases[-1] else None, width, language),
        ]
        for phase in summary.phases
    ]
    # Each process has a row of the same height in all panels, so that it can be followed from left to right.
    heights = [max(cell.height for cell in row) + PADDING for row in zip(names, *columns, strict=True)]
    panels = [_column(names, heights)]
    for phase, cells in zip(summary.phases, columns, strict=True):
        is_violating = violation is not None and phase is summary.phases[-1]
        kind = "broken" if is_violating else "frame looped" if phase.repeats else "frame"
        border = rectangle(width + 2 * PADDING, sum(heights), kind)
        panels.append(
            overlay(border, _rules(heights, border.width), _column(cells, heights).at(PADDING, 0)).grouped(
                "panel"
            )
        )
    row = beside(panels, PADDING)
    # The heading already has the notice on a trace that no longer reproduces.
    remarks = (localize(note, language) for note in notes(summary) if note != phrases.stale_notice(narrative))
    body = stack((row, text(localize(" ".join(remarks), language), row.width, SMALL, "quiet")), PADDING)
    states = [phase.states[index] for phase in summary.phases for index in shown]
    extent = say("summary, steps kept: {} of {}", len(summary.kept), summary.length)
    return framed(narrative, body, box_legend(states, language), extent, language)


def _shown(summary: Summary) -> list[int]:
    """Return the indices of the foreground processes that have a figure, act or change; all if none does."""
    actors = {actor for phase in summary.phases for step in phase.steps for actor in step.actors}
    return [
        index
        for index, process in enumerate(summary.processes)
        if not process.background
        if process.id in actors
        or any(phase.states[index].figure or phase.states[index].changed for phase in summary.phases)
    ] or list(range(len(summary.processes)))


def _column(cells: Sequence[Block], heights: Sequence[float]) -> Block:
    return stack(
        overlay(cell.at(0, PADDING / 2), Block(0, height))
        for cell, height in zip(cells, heights, strict=True)
    )


def _rules(heights: Sequence[float], width: float) -> Block:
    """Draw a line above the row of each process, and one below the last."""
    return overlay(
        *(rectangle(width, 0.6, "rule").at(0, sum(heights[:row])) for row in range(1, len(heights)))
    )


def _title(phase: Phase, width: float, language: str) -> Block:
    return text(localize(heading(phase), language), width, NORMAL, "bold")


def _state(state: StateView, width: float, language: str) -> Block:
    role = draw_role(state, width, language)
    if state.figure is None:
        return role
    return stack((role, draw_boxes(state.figure, width), draw_note(state.figure, width, language)), 3)


def _remarks(phase: Phase, narrative: Narrative, violation: str | None, width: float, language: str) -> Block:
    """List the steps of a phase and the cut links, and mark the faulty step and the violation."""

    def note(message: str, kind: str, indent: float = 0) -> Block:
        return text(localize(message, language), width - indent, SMALL, kind)

    def lines() -> Iterator[Block]:
        if phase.steps:
            yield note(
                say("step {}" if len(phase.steps) == 1 else "steps {}", number_ranges(phase.numbers)), "quiet"
            )
        yield from (note(cut, "") for cut in phrases.partitions(narrative.processes, phase.cuts))
        for step in phase.steps:
            if step.is_faulty:
                mark = symbol("wrong").at(0, 3)
                divergence = say("the correct protocol diverges at step {}", step.number)
                yield beside((mark, note(divergence, "bad", mark.width + 3)), 3)
        if violation is not None:
            yield note(violation, "bad bold")

    return stack(lines(), 2)
