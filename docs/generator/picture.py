"""Draw a committed trace as an animated SVG sequence diagram, for the README.

The image has its own background, so it is legible on light and dark pages. Without animation it shows the
complete run.
"""

from collections.abc import Iterator
from html import escape
from pathlib import Path

from seatrial import replay
from seatrial.checker.trace.narrative import Moment, Narrative
from seatrial.checker.trace.narrator import narrate

WIDTH, TOP, ROW, LANE, LEFT = 840, 96, 42, 110, 70

STEP, PAUSE = 1.6, 5
"""Seconds per step, and the pause before the animation repeats."""

STYLE = """
  text { font: 14px system-ui, "Segoe UI", Roboto, "Noto Sans", "DejaVu Sans", sans-serif; fill: #1d2125 }
  .ground { fill: #fbfaf6; stroke: #dedad0 } .band { fill: #fbeae7 } .quiet { fill: #5a626c }
  .title { font-size: 19px; font-weight: 600 } .small { font-size: 12.5px } .name { font-weight: 600 }
  .bad { fill: #a3271c } .lane { stroke: #bdb8ac; stroke-width: 1.5 } .dot { fill: #1d2125 }
  .arrow { stroke: #1d2125; stroke-width: 1.5; fill: none } .head { fill: #1d2125 }
  .diamond { fill: none; stroke: #a3271c; stroke-width: 2.4 }
"""

DARK = {
    "#1d2125": "#e8e6e1",
    "#fbfaf6": "#1a1e23",
    "#dedad0": "#30363d",
    "#fbeae7": "#3a2120",
    "#5a626c": "#a3abb5",
    "#a3271c": "#f29387",
    "#bdb8ac": "#4c545d",
}
"""Maps each light-theme colour to its dark-theme replacement."""


def picture(trace: Path) -> str:
    """Return the picture of a trace as SVG."""
    narrative = narrate(replay(trace))
    height = TOP + ROW * len(narrative.moments[1:]) + 20
    dark = STYLE
    for light, colour in DARK.items():
        dark = dark.replace(light, colour)
    size = f'viewBox="0 0 {WIDTH} {height}" width="{WIDTH}"'
    return "\n".join(
        (
            f'<svg xmlns="http://www.w3.org/2000/svg" {size} role="img">',
            f"<title>{escape(str(narrative.message))}</title>",
            f"<style>{STYLE}@media (prefers-color-scheme: dark) {{{dark}}}",
            f"@media (prefers-reduced-motion: no-preference) {{\n{_motion(narrative)}\n}}</style>",
            f'<rect class="ground" x=".5" y=".5" width="{WIDTH - 1}" height="{height - 1}" rx="10"/>',
            *_elements(narrative),
            "</svg>\n",
        )
    )


def _motion(narrative: Narrative) -> str:
    """Return the CSS that fades in each step and animates each message."""
    duration = STEP * (len(narrative.moments) - 1) + PAUSE

    def keyframes(name: str, style: str, begin: float, end: float) -> str:
        start_percent, end_percent = (f"{100 * STEP * steps / duration:.1f}%" for steps in (begin, end))
        before, after = style.split(" to ")
        return (
            f".{name} {{ animation: {name} {duration:g}s infinite }} "
            f"@keyframes {name} {{ 0%, {start_percent} {{ {before} }} {end_percent}, 100% {{ {after} }} }}"
        )

    return "\n".join(
        [
            ".arrow { stroke-dasharray: 1 }",
            *(
                keyframes(
                    f"s{moment.number}", "opacity: 0 to opacity: 1", moment.number - 1, moment.number - 0.8
                )
                for moment in narrative.moments[1:]
            ),
            *(
                keyframes(
                    f"m{flight.ended_at}",
                    "stroke-dashoffset: 1 to stroke-dashoffset: 0",
                    flight.sent_after - 0.8,
                    flight.ended_at - 1,
                )
                for flight in narrative.flights
                if flight.ended_at is not None
            ),
        ]
    )


def _elements(narrative: Narrative) -> Iterator[str]:
    lanes = [process for process in narrative.processes if not process.background]
    x = {process.id: LEFT + LANE * index for index, process in enumerate(lanes)}
    caption_x, last = LEFT + LANE * (len(lanes) - 1) + 60, narrative.moments[-1].number
    yield _text(24, 36, f"{narrative.message}.", "title")
    yield f'<rect class="band s{last}" x="1" y="{_y(last) - ROW / 2}" width="{WIDTH - 2}" height="{ROW}"/>'
    for process in lanes:
        yield f'<path class="lane" d="M{x[process.id]} {TOP - 14}V{_y(last) + ROW / 2}"/>'
        yield _text(x[process.id], TOP - 22, process.name, "name", "middle")
    for flight in narrative.flights:
        if flight.ended_at is not None:
            sent, received = (x[flight.source], flight.sent_after), (x[flight.destination], flight.ended_at)
            yield _arrow(sent, received)
    for before, moment in zip(narrative.moments, narrative.moments[1:], strict=False):
        y, deviations = _y(moment.number), moment.deviations
        yield f'<g class="s{moment.number}">'
        yield _text(24, y + 5, str(moment.number), "quiet", "middle")
        yield from (
            f'<circle class="dot" cx="{x[process]}" cy="{y}" r="5"/>'
            for process in moment.actors
            if process in x
        )
        yield from (
            f'<path class="diamond" d="M{x[call.process]} {y - 12}l12 12l-12 12l-12 -12z"/>'
            for call in deviations
        )
        notes = [
            f"mutated rule {call.rule} returned {call.mutated}; the correct rule returns {call.correct}"
            for call in deviations
        ]
        if moment.number == last:
            notes.append(f"{narrative.property} is violated")
        yield _text(caption_x, y + (-2 if notes else 5), _caption(narrative, before, moment))
        yield from (_text(caption_x, y + 15, label, "small bad") for label in notes[:1])
        yield "</g>"


def _caption(narrative: Narrative, before: Moment, moment: Moment) -> str:
    """Return a short caption for a step, including any change of role."""
    flight = next((flight for flight in narrative.flights if flight.id == moment.received), None)
    caption = f"{flight.destination} receives: {flight.label}" if flight else str(moment.description)
    (actor, *_) = moment.actors
    old_role, new_role = (str(snapshot.state(actor).summary).split(",")[0] for snapshot in (before, moment))
    return caption if old_role == new_role else f"{caption} → {new_role}"


def _y(number: int) -> float:
    return TOP + ROW * (number - 0.5)


def _text(x: float, y: float, label: str, kind: str = "", anchor: str = "start") -> str:
    return f'<text class="{kind}" x="{x}" y="{y}" text-anchor="{anchor}">{escape(label)}</text>'


def _arrow(sent: tuple[float, int], received: tuple[float, int]) -> str:
    """Draw a message from its sender to its receiver; the head ends at the edge of the receiver's dot."""
    (x1, y1), (x2, y2) = ((x, _y(number)) for x, number in (sent, received))
    length = ((x2 - x1) ** 2 + (y2 - y1) ** 2) ** 0.5
    dx, dy = (x2 - x1) / length, (y2 - y1) / length
    x2, y2 = x2 - 7 * dx, y2 - 7 * dy
    left, right = ((x2 - 10 * dx + side * dy, y2 - 10 * dy - side * dx) for side in (4.5, -4.5))
    corners = " ".join(f"{x:.1f},{y:.1f}" for x, y in ((x2, y2), left, right))
    path = f"M{x1} {y1}L{x2 - 6 * dx:.1f} {y2 - 6 * dy:.1f}"
    line = f'<path class="arrow m{received[1]}" pathLength="1" d="{path}"/>'
    return f'{line}<polygon class="head s{received[1]}" points="{corners}"/>'
