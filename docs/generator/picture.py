"""Draw committed traces for the README.

The figure of a counterexample is animated, and has a dark theme. Without animation it shows the complete run.
"""

from pathlib import Path

from seatrial import replay
from seatrial.checker.narration.narrator import narrate
from seatrial.checker.narration.summary import summarize
from seatrial.render.pictures import style
from seatrial.render.svg.panels import summary_svg
from seatrial.render.svg.trace import trace_svg

STEP, PAUSE = 1.6, 5
"""Seconds per step, and the pause before the animation repeats."""

DARK = {
    style.PAPER: "#1a1e23",
    style.INK: "#e8e6e1",
    style.QUIET: "#a3abb5",
    style.LANE: "#5c656f",
    style.STRIPE: "#22272d",
    style.BAD: "#f29387",
    style.BAD_SOFT: "#3a2120",
}
"""Maps each light-theme colour to its dark-theme replacement."""


def summary_picture(trace: str) -> str:
    """Return the panels of a trace's summary as SVG."""
    replayed = replay(trace)
    return summary_svg(summarize(replayed), narrate(replayed)) + "\n"


def picture(trace: Path) -> str:
    """Return the picture of a trace as SVG."""
    narrative = narrate(replay(trace))
    colours = "\n".join(
        f'[fill="{light}"] {{ fill: {dark} }} [stroke="{light}"] {{ stroke: {dark} }}'
        for light, dark in DARK.items()
    )
    sheet = (
        f"<style>\n@media (prefers-color-scheme: dark) {{\n{colours}\n}}\n"
        f"@media (prefers-reduced-motion: no-preference) {{\n{_motion(len(narrative.steps()))}\n}}\n</style>"
    )
    return trace_svg(narrative).replace("</title>", f"</title>\n{sheet}", 1) + "\n"


def _motion(steps: int) -> str:
    """Return the CSS that fades in each step with its message, and then the undelivered messages."""
    duration = STEP * steps + PAUSE

    def fade_in(number: int) -> str:
        start, end = (f"{100 * STEP * (number - lead) / duration:.1f}%" for lead in (1, 0.7))
        return (
            f'[data-at="{number}"] {{ animation: s{number} {duration:g}s infinite }} '
            f"@keyframes s{number} {{ 0%, {start} {{ opacity: 0 }} {end}, 100% {{ opacity: 1 }} }}"
        )

    return "\n".join(map(fade_in, range(1, steps + 2)))
