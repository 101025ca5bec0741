"""Draw the pictures of the README. The figure of a counterexample also has a dark theme."""

from pathlib import Path

from seatrial import check, replay
from seatrial.render.narration.narrator import narrate
from seatrial.render.narration.summary import summarize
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

DARK_CLUSTER = DARK | {
    style.HOST: "#262c33",
    style.ZONE: "#1b2f40",
    style.DEAD: "#33373c",
    style.GATEWAY: "#173b39",
    style.STORE: "#1c3050",
    style.POD: "#1b3524",
    style.REQUEST: "#83bce8",
}


def zone_outage_picture() -> str:
    """Return the summary of the outage that the README's check finds, as SVG."""
    report = check("kubernetes-stacked", zones=2, events=1, violates="writes-succeed")
    replayed = replay(report.trace)
    return with_dark_theme(summary_svg(summarize(replayed), narrate(replayed)), DARK_CLUSTER)


def picture(trace: Path) -> str:
    """Return the picture of a trace as SVG."""
    return with_dark_theme(trace_svg(narrate(replay(trace))), DARK)


def with_dark_theme(svg: str, palette: dict[str, str]) -> str:
    """Return an SVG file whose colours follow the reader's theme."""
    colours = "\n".join(
        f'[fill="{light}"] {{ fill: {dark} }} [stroke="{light}"] {{ stroke: {dark} }}'
        for light, dark in palette.items()
    )
    sheet = f"<style>\n@media (prefers-color-scheme: dark) {{\n{colours}\n}}\n</style>"
    return svg.replace("</title>", f"</title>\n{sheet}", 1) + "\n"
