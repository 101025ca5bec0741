"""The figure that a notebook displays for a trace."""

from seatrial.checker.narration.narrator import narrate
from seatrial.checker.narration.summary import summarize
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.replay import Replay, replay
from seatrial.render.svg.panels import summary_svg
from seatrial.render.svg.trace import trace_svg


def notebook_svg(run: Trace | Replay) -> str:
    """Return the figure of a trace or a replay: a panel for each captioned phase, or else every step."""
    replayed = run if isinstance(run, Replay) else replay(run)
    narrative = narrate(replayed)
    return summary_svg(summarize(replayed), narrative) if replayed.trace.captions else trace_svg(narrative)
