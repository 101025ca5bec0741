"""Draw the summary of a trace: a panel for each phase, with the state at its end."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from math import fsum, inf

from attrs import evolve

from seatrial.checker.description.views import StateView
from seatrial.checker.trace.file import SCRIPTED
from seatrial.core.picture import Picture, requests_in
from seatrial.render import phrases
from seatrial.render.language import ENGLISH, localize
from seatrial.render.narration.narrative import Moment, Narrative, picture_after, routes_since_failure
from seatrial.render.narration.summary import Phase, Summary
from seatrial.render.outage import is_outage
from seatrial.render.pictures.blocks import (
    MAX_COLUMNS,
    PAPER_WIDTH,
    SMALL,
    Block,
    Legend,
    beside,
    best_layout,
    document,
    overlay,
    rectangle,
    stack,
    text,
)
from seatrial.render.pictures.detail import essentials
from seatrial.render.pictures.hosts import picture_legend, picture_width
from seatrial.render.pictures.links import draw_network, network_legend, networks_of
from seatrial.render.pictures.states import BOX_STYLES, LogGrid, box_legend, draw_name, draw_note, draw_role
from seatrial.render.pictures.strip import Layouts, Panel, strip_layouts, titled_svg
from seatrial.render.summary import heading, notes, number_ranges
from seatrial.render.svg.frame import MIN_WIDTH, draw_frame, symbol, violation_note
from seatrial.support.text import Identifier, joined, say

MIN_PANEL_WIDTH, MAX_PANEL_WIDTH = 126, 360
"""The panels of a row share a paper's width, within these limits, unless their logs need more."""

MAX_PICTURES = 8
"""As many pictures of the whole system as fit on a slide."""

PADDING = 6


def summary_svg(
    summary: Summary,
    narrative: Narrative,
    language: str = ENGLISH,
    *,
    for_paper: bool = False,
    has_classes: bool = True,
    max_width: float = inf,
) -> str:
    """Return the summary of a trace as an SVG file. `narrative` is that of the full trace."""
    draw = _pictures if narrative.moments[0].picture else _processes
    layouts, legend = draw(narrative, _merged(narrative, summary.phases), violation_note(narrative), language)
    # The heading already has the notice on a trace that no longer reproduces.
    notice = phrases.stale_notice(narrative)
    remarks = (localize(note, language) for note in notes(summary, lists_steps=False) if note != notice)
    remark = localize(" ".join(remarks), language)
    extent = say("summary, steps kept: {} of {}", len(summary.kept), summary.length)

    def frame(panels: Block) -> Block:
        body = stack((panels, text(remark, max(panels.width, MIN_WIDTH), SMALL, "quiet")), PADDING)
        return draw_frame(narrative, body, legend, extent, language)

    figure = frame(best_layout(layouts, frame, for_paper=for_paper, max_width=max_width))
    return document(figure, narrative.id, language, has_classes=has_classes)


def _merged(narrative: Narrative, phases: Sequence[Phase]) -> list[Phase]:
    """Merge consecutive phases whose panels would look the same.

    If a later phase looks like an earlier one, its states are replaced by a reference such as "as in (a)".
    """
    shown = _shown(narrative, phases)

    def look(phase: Phase) -> object:
        if phase.picture is not None:
            return phase.picture, phase.picture.routes
        states = (phase.states[index] for index in shown)
        return phase.cuts, [(state.figure or state.summary, state.down) for state in states]

    merged = []
    for drawn, group in groupby(phases, look):
        same = list(group)
        steps = tuple(step for phase in same for step in phase.steps)
        title = joined("; ", map(heading, same)) if len(same) > 1 else heading(same[0])
        states = same[-1].states
        first = next(phase for phase in phases if look(phase) == drawn)
        if first is not same[0] and first.label:
            reference = say("as in ({})", Identifier(first.label))
            states = tuple(evolve(state, figure=None, summary=reference) for state in states)
        merged.append(evolve(same[-1], label="", title=title, steps=steps, states=states))
    return merged


def with_requests(narrative: Narrative, moments: Sequence[Moment]) -> list[Moment]:
    """Return the given moments, each with the route of one request drawn in its picture.

    The request is chosen from the steps of `narrative` since the previous of these moments.
    """
    starts = [0, *(moment.number + 1 for moment in moments)]
    return [
        evolve(moment, picture=_with_one_request([*narrative.moments[start : moment.number], moment]))
        for start, moment in zip(starts, moments, strict=False)
    ]


def _with_one_request(steps: Sequence[Moment]) -> Picture | None:
    """Return the picture after some steps, with the numbered hops of the user's last request.

    If the user made none, it shows the last request of a component. If there is none either, it keeps the
    routes of `picture_after`.
    """
    picture = picture_after(steps)
    requests = requests_in(routes_since_failure(steps))
    if picture is None or not requests:
        return picture
    own = [hops for hops in requests if hops[0].stops[0] == picture.client]
    return evolve(picture, routes=(own or requests)[-1])


def moments_svg(
    narrative: Narrative,
    moments: Sequence[tuple[Moment, str]],
    title: str = "",
    language: str = ENGLISH,
    *,
    labels: Sequence[str] = (),
    by_epoch: bool = False,
) -> str:
    """Return chosen states of a trace, each with a caption, as an SVG file.

    `labels` precede the captions instead of "(a)", "(b)" and so on.
    With `by_epoch`, a box shows only its epoch.
    """
    labels = labels or [f"({chr(ord('a') + index)})" for index in range(len(moments))]
    chosen = with_requests(narrative, [moment for moment, _ in moments])
    phases = [
        Phase("", f"{label} {localize(caption, language)}", (), at.states, (), at.cuts, picture=at.picture)
        for label, at, (_, caption) in zip(labels, chosen, moments, strict=True)
    ]
    if by_epoch:
        phases = [evolve(phase, states=tuple(map(_epochs_only, phase.states))) for phase in phases]
    if pictures := [Panel(phase.picture, phase.title) for phase in phases if phase.picture]:
        layouts: Layouts = strip_layouts(pictures, language)
        legend: Legend = picture_legend([panel.picture for panel in pictures], language)
    else:
        layouts, legend = _processes(narrative, phases, None, language)
    return titled_svg(layouts, legend, title, language)


def _epochs_only(state: StateView) -> StateView:
    if state.figure is None:
        return state
    boxes = tuple(evolve(box, text="") if box.epoch else box for box in state.figure.boxes)
    return evolve(state, figure=evolve(state.figure, boxes=boxes))


def _pictures(
    narrative: Narrative, phases: Sequence[Phase], violation: str | None, language: str
) -> tuple[Layouts, Legend]:
    """Return candidate layouts and the legend for a picture of the whole system after each phase.

    The initial state gets a panel too, if there is room and the run has no captions.
    """
    initial = narrative.moments[0].picture
    assert initial is not None
    if is_outage(narrative.captions):
        return _outage(narrative, phases, violation, language)
    panels, width = list[Panel](), picture_width(initial, is_narrow=True)
    for phase in phases:
        assert phase.picture is not None
        note = violation if phase is phases[-1] else None
        kind = "fatal" if note else "recurring" if phase.repeats else "frame"
        picture = phase.picture
        if narrative.property == SCRIPTED:  # a counterexample may be a race of several requests
            steps = [narrative.moments[number] for number in phase.numbers]
            picture = _with_one_request(steps) or picture
        panels.append(Panel(picture, heading(phase), _remarks(phase, (), note, width, language), kind))
    if len(panels) < MAX_PICTURES and not narrative.captions and all(p.picture != initial for p in panels):
        panels.insert(0, Panel(initial, say("The initial state")))
    legend = picture_legend([initial, *(panel.picture for panel in panels)], language)
    return strip_layouts(panels, language, initial), list(legend)


def _outage(
    narrative: Narrative, phases: Sequence[Phase], violation: str | None, language: str
) -> tuple[Layouts, Legend]:
    """Return layouts and the legend for a cluster's outage: reduced pictures with the user's requests."""
    panels = []
    for phase in phases:
        assert phase.picture is not None
        moments = (narrative.moments[number] for number in phase.numbers)
        requests = requests_in(
            route for moment in moments if moment.picture for route in moment.picture.routes
        )
        own = [hops for hops in requests if hops[0].stops[0] == phase.picture.client]
        picture = essentials(evolve(phase.picture, routes=own[-1] if own else ()), is_brief=True)
        note = violation if phase is phases[-1] else None
        remarks = _remarks(phase, (), note, picture_width(picture, is_narrow=True), language)
        panels.append(Panel(picture, heading(phase), remarks, "fatal" if note else "frame"))
    legend = picture_legend([panel.picture for panel in panels], language, marks_changes=False)
    return strip_layouts(panels, language, marks_changes=False), list(legend)


def _processes(
    narrative: Narrative, phases: Sequence[Phase], violation: str | None, language: str
) -> tuple[Layouts, Legend]:
    """Return layouts and the legend for panels with a row for each process, and the network if it is cut."""
    shown = _shown(narrative, phases)
    networks = networks_of(narrative.processes, [(phase.states, phase.cuts) for phase in phases])
    drawn = [phase.states[index] for phase in phases for index in shown]
    legend = [*box_legend(drawn, language), *network_legend(networks, language)]
    rings = [draw_network(network) for network in networks]
    names = [Block(), *(draw_name(narrative.processes[index].name, language) for index in shown), Block()]

    def cells(place: int, grid: LogGrid, width: float) -> list[Block]:
        phase = phases[place]
        note = violation if phase is phases[-1] else None
        ring = rings[place].at((width - rings[place].width) / 2, 0) if rings else Block()
        cuts = () if rings else phrases.partitions(narrative.processes, phase.cuts)
        return [
            text(localize(heading(phase), language), width, SMALL, "bold"),
            *(_state(phase.states[index], grid, width, language).grouped("state") for index in shown),
            stack((ring, _remarks(phase, cuts, note, width, language)), PADDING),
        ]

    def row(places: range, grid: LogGrid, width: float) -> Block:
        columns = [cells(place, grid, width) for place in places]
        indices = grid.indices().at(0, max(column[0].height for column in columns) + 2)
        columns = [[overlay(title, indices), *rest] for title, *rest in columns]
        # Each process has a row of the same height in all panels, so that it can be followed across them.
        heights = [max(cell.height for cell in line) + PADDING for line in zip(names, *columns, strict=True)]
        panels = []
        for place, column in zip(places, columns, strict=True):
            phase = phases[place]
            is_violating = violation is not None and phase is phases[-1]
            kind = "broken" if is_violating else "frame looped" if phase.repeats else "frame"
            border = rectangle(width + 2 * PADDING, fsum(heights), kind)
            crashed = (
                rectangle(border.width, heights[line], "crashed").at(0, fsum(heights[:line]))
                for line, index in enumerate(shown, 1)
                if phase.states[index].down
            )
            content = _column(column, heights).at(PADDING, 0)
            panels.append(overlay(border, *crashed, _rules(heights, border.width), content).grouped("panel"))
        return beside((_column(names, heights), *panels), PADDING)

    def layout(grid: LogGrid, count: int) -> Block:
        share = (PAPER_WIDTH - overlay(*names).width) / count - 3 * PADDING
        width = max(min(share, MAX_PANEL_WIDTH), MIN_PANEL_WIDTH, overlay(grid.indices(), *rings).width)
        starts = range(0, len(phases), count)
        return stack(
            (row(range(start, min(start + count, len(phases))), grid, width) for start in starts), PADDING
        )

    grids = (LogGrid.of((state.figure for state in drawn), language, style) for style in BOX_STYLES)
    counts = range(1, min(len(phases), MAX_COLUMNS) + 1)
    return ([layout(grid, count) for count in counts] for grid in grids), legend


def _shown(narrative: Narrative, phases: Sequence[Phase]) -> list[int]:
    """Return the indices of the foreground processes that have a figure, act or change; all if none does."""
    actors = {actor for phase in phases for step in phase.steps for actor in step.actors}
    return [
        index
        for index, process in enumerate(narrative.processes)
        if not process.background
        if process.id in {*actors, *narrative.named}
        or any(phase.states[index].figure or phase.states[index].changed for phase in phases)
    ] or list(range(len(narrative.processes)))


def _column(cells: Sequence[Block], heights: Sequence[float]) -> Block:
    return stack(
        overlay(cell.at(0, PADDING / 2), Block(0, height))
        for cell, height in zip(cells, heights, strict=True)
    )


def _rules(heights: Sequence[float], width: float) -> Block:
    """Draw a line above the row of each process, and one below the last."""
    return overlay(
        *(rectangle(width, 0.6, "rule").at(0, fsum(heights[:row])) for row in range(1, len(heights)))
    )


def _state(state: StateView, grid: LogGrid, width: float, language: str) -> Block:
    role = draw_role(state, width, language, SMALL)
    if state.figure is None:
        return role
    log, note = grid.row(state.figure), draw_note(state.figure, width, language)
    fits = role.width + PADDING + note.width <= width
    return stack((beside((role, note), PADDING), log) if fits else (role, log, note), 2)


def _remarks(phase: Phase, cuts: Iterable[str], violation: str | None, width: float, language: str) -> Block:
    """List the steps of a phase and the cut links, and mark the faulty step and the violation."""

    def note(message: str, kind: str, indent: float = 0) -> Block:
        return text(localize(message, language), width - indent, SMALL, kind)

    def lines() -> Iterator[Block]:
        if phase.steps:
            yield note(
                say("step {}" if len(phase.steps) == 1 else "steps {}", number_ranges(phase.numbers)), "quiet"
            )
        yield from (note(cut, "") for cut in cuts)
        for step in phase.steps:
            if step.is_faulty:
                mark = symbol("wrong").at(0, 3)
                divergence = say("the correct protocol diverges at step {}", step.number)
                yield beside((mark, note(divergence, "bad", mark.width + 3)), 3)
        if violation is not None:
            yield note(violation, "bad bold")

    return stack(lines(), 2)
