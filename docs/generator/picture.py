"""Draw the pictures of the README. The figure of a counterexample also has a dark theme."""

from pathlib import Path

from seatrial import check, replay
from seatrial.checker.narration.narrator import narrate
from seatrial.checker.narration.summary import summarize
from seatrial.render.pictures import style
from seatrial.render.svg.panels import summary_svg
from seatrial.render.svg.trace import trace_svg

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


def zone_outage_picture() -> str:
    """Return the summary of the outage that the README's check finds, as SVG."""
    report = check("kubernetes-stacked", zones=2, events=1, violates="writes-succeed")
    replayed = replay(report.trace)
    return summary_svg(summarize(replayed), narrate(replayed)) + "\n"


def picture(trace: Path) -> str:
    """Return the picture of a trace as SVG."""
    narrative = narrate(replay(trace))
    colours = "\n".join(
        f'[fill="{light}"] {{ fill: {dark} }} [stroke="{light}"] {{ stroke: {dark} }}'
        for light, dark in DARK.items()
    )
    sheet = f"<style>\n@media (prefers-color-scheme: dark) {{\n{colours}\n}}\n</style>"
    return trace_svg(narrative).replace("</title>", f"</title>\n{sheet}", 1) + "\n"
