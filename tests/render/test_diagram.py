"""The space-time diagram: which processes get a lane, and where each message is drawn.

The SVG is parsed and compared with the trace by rules implemented independently here. Lane and row positions
are measured from the drawing itself.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import pairwise
from math import dist
from typing import Any
from xml.etree import ElementTree as ET

import pytest
from attrs import frozen
from hypothesis import given, settings
from hypothesis import strategies as st
from narratives import replay_of_run, runs
from pages import zoo_narrative
from postmen import letters_narrative
from random_systems import scenarios
from toys import one_token

from seatrial.checker.case import make_case
from seatrial.checker.description.describer import Describer
from seatrial.checker.description.views import ProcessView, StateView
from seatrial.core.scenario import Scenario
from seatrial.render.html.page import trace_html
from seatrial.render.html.view import Page
from seatrial.render.narration.narrative import Flight, Moment
from seatrial.render.narration.narrator import Narrator, narrate
from seatrial.render.pictures.diagram import Diagram, DiagramRun
from seatrial.render.pictures.layout import lay_out
from seatrial.render.templating import environment
from seatrial.render.templating import read as read_file

pytestmark = pytest.mark.slow

COMPLEX_TRACES = (
    "vote-twice",
    "partial-connectivity-livelock",
    "duplicate-votes-counted",
    "remove-without-kubelet",
    "take-name-for-pod",
    "trust-cache-after-restart",
    "reconfig-before-own-term-commit",
    "restore-keeps-later-writes",
)
"""Traces with many lanes, steps or in-flight messages."""

TIP_TOLERANCE = 8.0
"""Maximum distance from an arrow's tip to its target. Arrows stop short so as not to cover the dot."""

RUNS = (
    ("raft-faults", {}),
    ("raft-partition", {"losses": 2}),
    ("ongaro", {"copies": 2, "in-flight": 3}),
    ("kubernetes-writes", {}),
    ("kubernetes-stateful-set", {}),
    ("postmen:scenario", {}),
)

Point = tuple[float, float]


@frozen
class DrawnMessage:
    """A message as drawn: its outcome, label, first and last step, endpoints and arrow tip."""

    fate: str
    text: str
    since: int
    at: int
    start: Point
    end: Point
    tip: Point | None


@frozen
class Drawing:
    """A parsed diagram: lane and row positions, messages, and crosses and dots with their step numbers."""

    lanes: tuple[tuple[str, float], ...]
    rows: dict[int, float]
    messages: tuple[DrawnMessage, ...]
    crosses: tuple[tuple[int, Point], ...]
    dots: tuple[tuple[int, Point], ...]
    width: float
    height: float


def parse_numbers(text: str) -> list[float]:
    return [float(number) for number in re.findall(r"-?\d+(?:\.\d+)?", text)]


def parse_drawing(markup: str) -> Drawing:
    """Parse a diagram's lane headings, its equally tall rows and its SVG."""
    heads, svg = (ET.fromstring(source) for source in re.findall(r"<svg.*?</svg>", markup, re.DOTALL))  # noqa: S314  # trusted input
    names = list(heads.iter("text"))
    lanes = [
        parse_numbers(element.get("d", ""))[0]
        for element in svg.iter("path")
        if element.get("class") == "lane"
    ]
    assert [float(element.get("x", "")) for element in names] == lanes, "each name is above its lane"
    steps = [int(number) for number in re.findall(r"<b>(\d+)</b>", markup)]
    row_height = float(svg.get("height", "")) / len(steps)
    assert read_file("style.css").count(f".row {{ height: {row_height:g}px; }}") == 1, (
        "same height as in the CSS"
    )
    rows = {number: row_height * (index + 0.5) for index, number in enumerate(steps)}
    return Drawing(
        lanes=tuple(("".join(element.itertext()), float(element.get("x", ""))) for element in names),
        rows=rows,
        messages=tuple(
            _parse_message(element)
            for element in svg.iter("g")
            if str(element.get("class")).startswith("flight")
        ),
        crosses=tuple(_parse_crosses(svg)),
        dots=tuple(
            (int(element.get("data-at", "")), (float(dot.get("cx", "")), float(dot.get("cy", ""))))
            for element in svg.iter("g")
            if element.get("class") == "mark"
            for dot in element.iter("circle")
        ),
        width=float(svg.get("width", "")),
        height=float(svg.get("height", "")),
    )


def _parse_message(group: ET.Element) -> DrawnMessage:
    lines = [child for child in group if child.tag in {"line", "path"} and child.get("class") is None]
    heads = [parse_numbers(child.get("d", "")) for child in group if child.get("class") == "head"]
    (line,) = lines
    if line.tag == "line":
        x1, y1, x2, y2 = (float(line.get(name, "")) for name in ("x1", "y1", "x2", "y2"))
    else:
        x1, y1, *_, x2, y2 = parse_numbers(line.get("d", ""))
    (title,) = group.iter("title")
    return DrawnMessage(
        fate=str(group.get("class")).removeprefix("flight "),
        text=title.text or "",
        since=int(group.get("data-since", "")),
        at=int(group.get("data-at", "")),
        start=(x1, y1),
        end=(x2, y2),
        tip=(heads[0][0], heads[0][1]) if heads else None,
    )


def _parse_crosses(svg: ET.Element) -> Iterator[tuple[int, Point]]:
    for path in svg.iter("path"):
        if path.get("class") == "mark cross":
            x, y, width, height, *_ = parse_numbers(path.get("d", ""))
            yield int(path.get("data-at", "")), (x + width / 2, y + height / 2)


def drawing_of(diagram: Diagram) -> Drawing:
    """Render a diagram as SVG and parse it."""
    macros: Any = environment().get_template("diagram.svg.jinja").module
    return parse_drawing(macros.drawing(diagram))


# Expected drawing


@frozen
class ExpectedMessage:
    """A message that must be drawn. `at` is None if it is still in flight when the run ends."""

    fate: str
    text: str
    source: str
    destination: str
    since: int
    at: int | None


def expected_messages(run: DiagramRun) -> list[ExpectedMessage]:
    """Return the messages to draw: each message once, plus a copy for each time it was read.

    For a suffix of a run, messages that stay in flight throughout the suffix are omitted.
    """
    first, last = run.moments[0].number, run.moments[-1].number
    background = {process.id for process in run.processes if process.background}
    messages = []
    for flight in run.flights:
        ends = (flight.source, flight.destination)
        fate = "copy" if flight.copy_of is not None and flight.ending == "received" else flight.ending
        if flight.sent_after <= last and not set(ends) & background:
            if flight.ended_at is None and flight.sent_after >= first:
                messages.append(ExpectedMessage("still", flight.text, *ends, flight.sent_after, None))
            elif flight.ended_at is not None and flight.ended_at >= first:
                messages.append(ExpectedMessage(fate, flight.text, *ends, flight.sent_after, flight.ended_at))
            messages += [
                ExpectedMessage("copy", flight.text, *ends, flight.sent_after, moment.number)
                for moment in run.moments
                if moment.read == flight.id
            ]
    return messages


def assert_messages_drawn(run: DiagramRun, drawing: Drawing) -> None:
    """Assert that each message is drawn exactly once, from its send to its delivery or loss."""
    names = {process.id: process.name for process in run.processes}
    lanes = dict(drawing.lanes)
    assert len(lanes) == len(drawing.lanes), "lane names are unique"
    first, last = run.moments[0].number, run.moments[-1].number
    assert list(drawing.rows) == list(range(first, last + 1))
    assert all(above < below for above, below in pairwise(drawing.rows.values()))
    unmatched = list(drawing.messages)
    for expected in expected_messages(run):
        x1, x2 = lanes[names[expected.source]], lanes[names[expected.destination]]
        start = (x1, drawing.rows[expected.since] if expected.since >= first else 0.0)
        drawn = next(
            (candidate for candidate in unmatched if _matches(candidate, expected, start, x2, drawing)), None
        )
        assert drawn is not None, f"{expected} is not among {unmatched}"
        unmatched.remove(drawn)
    assert unmatched == [], "nothing else is drawn"


def _matches(
    drawn: DrawnMessage, expected: ExpectedMessage, start: Point, x2: float, drawing: Drawing
) -> bool:
    """Return whether a drawn line has the endpoints and style of the expected message."""
    if (drawn.fate, drawn.text, drawn.since) != (
        expected.fate,
        expected.text,
        expected.since,
    ) or drawn.start != start:
        return False
    (x1, y1), (x, y) = start, drawn.end
    if expected.at is None:
        # An in-flight message points at its destination and stops less than halfway to the next lane.
        nearest = min((abs(lane - x1) for _, lane in drawing.lanes if lane != x1), default=1000)
        towards = x == x1 if x1 == x2 else 0 < (x - x1) * (1 if x2 > x1 else -1) < nearest / 2
        undelivered = drawn.at > max(drawing.rows) and drawn.tip is None
        return undelivered and towards and y1 < y < drawing.height
    if drawn.at != expected.at:
        return False
    if expected.fate == "lost":
        # A lost message ends at a cross between the two lanes.
        is_midway = x1 == x2 or 0.4 <= (x - x1) / (x2 - x1) <= 0.8
        crosses = [point for at, point in drawing.crosses if at == expected.at]
        return y == drawing.rows[expected.at] and is_midway and (x, y) in crosses and drawn.tip is None
    target = (x2, drawing.rows[expected.at])
    return drawn.tip == drawn.end and 0 < dist(drawn.end, target) < TIP_TOLERANCE


def assert_actors_marked(run: DiagramRun, drawing: Drawing) -> None:
    """Assert that each process that acts in a step has a dot or a cross in that step's row."""
    names, lanes = {process.id: process.name for process in run.processes}, dict(drawing.lanes)
    for before, moment in pairwise(run.moments):
        for process in {member.id for member in run.processes if member.name in lanes}:
            point = (lanes[names[process]], drawing.rows[moment.number])
            was_down, is_down = before.state(process).down, moment.state(process).down
            crossed = (moment.number, point) in drawing.crosses
            assert not (is_down and not was_down) or crossed, f"{process} crashes in {moment.number}"
            dotted = (moment.number, point) in drawing.dots
            acts = moment.state(process).changed or process in moment.actors
            assert not acts or dotted or crossed, f"{process} acts in {moment.number}"
            assert not dotted or acts or was_down != is_down or moment.sent


# Single runs


@pytest.mark.parametrize(
    "name", ["vote-twice", "ack-before-fsync", "remove-without-kubelet", "duplicate-votes-counted"]
)
def test_page_draws_every_message(name: str) -> None:
    narrative, page = zoo_narrative(name), trace_html(zoo_narrative(name))
    stage = page[page.index('<section class="stage"') : page.index('<ul class="legend">')]
    run = DiagramRun(narrative.processes, narrative.moments, narrative.flights)
    assert [message for message in expected_messages(run) if message.at is not None]
    assert_messages_drawn(run, parse_drawing(stage))
    assert_actors_marked(run, parse_drawing(stage))


def test_idle_process_has_no_lane() -> None:
    """The failed worker's kubelet takes no part in this trace."""
    narrative = zoo_narrative("remove-without-kubelet")
    lanes = lay_out(DiagramRun(narrative.processes, narrative.moments, narrative.flights)).lanes
    assert "kubelet-w1" in [process.id for process in narrative.processes]
    assert ["etcd", "apiserver-cp1", "scheduler-cp1", "statefulset-cp1", "kubelet-w2", "user"] == [
        lane.process for lane in lanes
    ]


def test_coordinates_of_delivered_and_lost_messages() -> None:
    """Anna sends three letters, of which the second is lost."""
    narrative = letters_narrative()
    drawing = drawing_of(lay_out(DiagramRun(narrative.processes, narrative.moments, narrative.flights)))
    (anna, x1), (bert, x2) = drawing.lanes
    assert ("anna", "bert") == (anna, bert)
    assert x1 < x2
    y = drawing.rows
    assert ["hello 1", "hello 2", "hello 3"] == [message.text for message in drawing.messages]
    assert ["received", "lost", "received"] == [message.fate for message in drawing.messages]
    assert [(x1, y[1]), (x1, y[3]), (x1, y[5])] == [message.start for message in drawing.messages]
    first, second, third = drawing.messages
    assert dist(first.end, (x2, y[2])) < TIP_TOLERANCE
    assert dist(third.end, (x2, y[6])) < TIP_TOLERANCE
    assert (y[4], True) == (second.end[1], x1 < second.end[0] < x2)
    assert ((4, second.end),) == drawing.crosses


@pytest.mark.parametrize(("scenario", "parameters"), RUNS)
def test_messages_of_random_runs_are_drawn(scenario: str, parameters: dict[str, int]) -> None:
    """Also covers diagrams that start in the middle of a run."""
    system = make_case(scenario, parameters).system

    @settings(max_examples=8, deadline=None)
    @given(st.data())
    def draw(data: st.DataObject) -> None:
        narrative = narrate(replay_of_run(scenario, data.draw(runs(system, 25)), **parameters))
        offset = data.draw(st.integers(0, len(narrative.moments) - 1))
        run = DiagramRun(narrative.processes, narrative.moments[offset:], narrative.flights)
        drawing = drawing_of(lay_out(run))
        assert_messages_drawn(run, drawing)
        assert_actors_marked(run, drawing)

    draw()


@settings(max_examples=60, deadline=None)
@given(st.data())
def test_messages_of_random_systems_are_drawn(data: st.DataObject) -> None:
    """Random systems include messages to self, forged senders and messages that disappear."""
    system = data.draw(scenarios()).build({}, None)
    run = data.draw(runs(system, 12))
    moments, flights = make_narrator().describe_run(system, run)
    processes = tuple(ProcessView(str(process), str(process)) for process in system.processes)
    assert_messages_tracked(system, run, moments, flights)
    for offset in {0, len(moments) // 2}:
        suffix = DiagramRun(processes, moments[offset:], flights)
        drawing = drawing_of(lay_out(suffix))
        assert_messages_drawn(suffix, drawing)
        assert_actors_marked(suffix, drawing)


def make_narrator() -> Narrator:
    return Narrator(Describer(Scenario("", "", (), lambda *_: None, (one_token,))), ())  # type: ignore[arg-type,return-value]


def assert_messages_tracked(
    system: Any, run: Sequence[Any], moments: Sequence[Moment], flights: Sequence[Flight]
) -> None:
    """Assert that the narrative records every send, and agrees with the network after each step."""
    state = system.initial()
    for moment in moments:
        if moment.number:
            action = run[moment.number - 1]
            sends = list(sends_of(system, state, action))
            state = system.step(state, action)[0]
            reported = [
                flight for flight in flights if flight.id in (*moment.sent, *moment.resent, moment.duplicated)
            ]
            assert {(m.source, m.destination, str(m.payload)) for m in sends} <= {
                (flight.source, flight.destination, flight.text) for flight in reported
            }
        in_network = Counter((str(m.source), str(m.destination), str(m.payload)) for m in state.messages)
        tracked = Counter(
            (flight.source, flight.destination, flight.text)
            for flight in flights
            if (flight.sent_after if flight.copied_at is None else flight.copied_at) <= moment.number
            and (flight.ended_at is None or moment.number < flight.ended_at)
        )
        assert in_network == tracked
    for flight in flights:
        ends = [m.number for m in moments if flight.id in (m.received, m.lost)]
        assert ends in ([], [flight.ended_at])
        assert (flight.ending == "received") == (flight.id in [m.received for m in moments])
        assert (flight.ending == "still") == (flight.ended_at is None)


def sends_of(system: Any, state: Any, action: Any) -> Iterator[Any]:
    """Yield the messages that an action's parts send, in order."""
    local = dict(zip(system.processes, state.locals, strict=True))
    for process, event in action.parts:
        outcome = system.react(process, local[process], event)
        yield from outcome.sends
        local[process] = outcome.local


def test_layout_of_loop_and_downtime() -> None:
    """The run loops back to step 2. Process a is down from step 1 to step 3, and again from step 4."""

    def states(is_down):
        return StateView("a", "a", (), is_down), StateView("b", "b", ())

    down = (False, True, True, False, True)
    moments = tuple(
        Moment(number, "a step", "step", ("a",), partial(states, is_down), ())
        for number, is_down in enumerate(down)
    )
    diagram = lay_out(
        DiagramRun((ProcessView("a", "a"), ProcessView("b", "b")), moments, (), loop=2, shows_idle=True)
    )
    y = [row.y for row in diagram.rows]
    assert y == sorted(set(y))
    assert [False, False, False, True, True] == [row.repeated for row in diagram.rows]
    assert (y[4], y[2]) == diagram.loop, "from the last step back to the loop's start"
    assert [((y[1], y[3]), (y[4], diagram.height)), ()] == [lane.downs for lane in diagram.lanes]
    restarted = lay_out(DiagramRun((ProcessView("a", "a"),), moments[:4], (), shows_idle=True))
    assert ((y[1], y[3]),) == restarted.lanes[0].downs
    assert None is restarted.loop


# Mutated and correct runs side by side


@pytest.mark.parametrize("name", [name for name in COMPLEX_TRACES if not name.startswith("reconfig")])
def test_side_by_side_diagrams_are_aligned(name: str) -> None:
    """Both diagrams start at the same row and have the same lanes, for the involved processes only."""
    narrative = zoo_narrative(name)
    diagrams = Page(narrative).two_diagrams()
    divergence = narrative.divergence
    assert diagrams is not None
    assert divergence is not None
    mutated, correct = diagrams
    assert correct is not None, "the correct run continues"
    assert [(lane.process, lane.x) for lane in mutated.lanes] == [
        (lane.process, lane.x) for lane in correct.lanes
    ]
    acting = {
        name
        for moment in (*narrative.moments[divergence.at :], *divergence.moments)
        for name in (*moment.actors, *moment.others)
    }
    shown, background = (
        {lane.process for lane in mutated.lanes},
        {process.id for process in narrative.processes if process.background},
    )
    assert acting - background <= shown
    used = {flight.source for flight in narrative.flights} | {
        flight.destination for flight in narrative.flights
    }
    assert shown <= acting | used
    for diagram in (mutated, correct):
        assert divergence.at - 1 == diagram.rows[0].number
        drawn = {x for arrow in diagram.arrows for x in (arrow.x1, arrow.x2)}
        marked = {mark.x for mark in diagram.marks} | {
            x for line in diagram.lines for x in (line.x1, line.x2)
        }
        assert drawn | marked, "the diagram is not empty"


def test_side_by_side_diagrams_omit_uninvolved_processes() -> None:
    diagrams = Page(zoo_narrative("trust-cache-after-restart")).two_diagrams()
    assert diagrams is not None
    assert ["apiserver-cp2", "kubelet-w1"] == [lane.process for lane in diagrams[0].lanes]
