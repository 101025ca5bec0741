"""Select the renderer for a trace by format name."""

import json
from collections.abc import Callable, Iterable
from functools import cache
from io import StringIO
from typing import TYPE_CHECKING
from xml.etree.ElementTree import fromstring

from attrs import evolve

from seatrial.checker.reproduction import command_and_files
from seatrial.checker.trace.embedded import embed_trace
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.replay import Replay, replay
from seatrial.core.errors import WrongUsage
from seatrial.render import TRACE_FORMATS
from seatrial.render.dot import trace_dot
from seatrial.render.itf import trace_itf
from seatrial.render.language import ENGLISH
from seatrial.render.markdown import trace_markdown
from seatrial.render.mermaid import trace_mermaid
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate
from seatrial.render.regression_test import trace_pytest
from seatrial.render.shiviz import trace_shiviz
from seatrial.render.text.trace import render_trace
from seatrial.support.printable import printable

if TYPE_CHECKING:
    from seatrial.render.bilingual import Caption
    from seatrial.render.svg.excerpt import StepRange


def render_in_format(
    replayed: Replay,
    format_name: str,
    language: str | None = None,
    claim: "Caption | None" = None,
    steps: "StepRange | None" = None,
) -> str:
    """Render a replayed trace in one of the `TRACE_FORMATS`.

    `language` applies to HTML, where it overrides the browser's, and to SVG and Markdown. `claim` is a
    caption above an HTML page, and `steps` limits an SVG figure.
    """
    if format_name == "html":
        # Jinja and Z3 are slow to import.
        from seatrial.render.bilingual import HTML_LANGUAGES  # noqa: PLC0415
        from seatrial.render.html.citation import page_citation  # noqa: PLC0415
        from seatrial.render.html.page import trace_html  # noqa: PLC0415
        from seatrial.render.narration.nonconformance import with_nonconformance  # noqa: PLC0415

        tag = language and HTML_LANGUAGES.get(language, language)
        narrative = with_nonconformance(narrate(replayed), replayed)
        return trace_html(narrative, claim=claim, language=tag, citation=page_citation(replayed))
    if format_name == "svg":
        from seatrial.render.svg.trace import trace_svg  # noqa: PLC0415  # it imports Jinja

        return trace_svg(narrate(replayed), steps, language or ENGLISH)
    if format_name == "markdown":
        return trace_markdown(_handout(replayed), replayed, language or ENGLISH)
    return _RENDERERS[format_name](narrate(replayed), replayed)


def mermaid_for_file(replayed: Replay) -> str:
    """Return a Mermaid diagram that stays within Mermaid's limit once the trace is embedded in it."""
    comment = embed_trace("", "mermaid", replayed.trace.as_json())
    return trace_mermaid(narrate(replayed), reserved=len(comment))


def _handout(replayed: Replay) -> Narrative:
    """Narrate a trace for readers who do not have its file. Its command is that of a citation."""
    from seatrial.checker.sequences.command import event_command  # noqa: PLC0415  # as above

    def find_command() -> str:
        command, _ = command_and_files(replayed, None, event_command)
        return command

    return evolve(narrate(replayed), find_command=cache(find_command))


def render_summary(
    replayed: Replay, format_names: Iterable[str], language: str = ENGLISH, *, for_paper: bool = False
) -> list[str]:
    """Summarize a replayed trace once, and render it in each of the given `SUMMARY_FORMATS`.

    A figure is laid out for a screen, unless it is `for_paper`.
    """
    # Imported late, because most commands do not need them.
    from seatrial.render.narration.summary import summarize  # noqa: PLC0415
    from seatrial.render.summary import summary_markdown, summary_text  # noqa: PLC0415
    from seatrial.render.svg.panels import summary_svg  # noqa: PLC0415

    summary = summarize(replayed)
    renderers: dict[str, Callable[[], str]] = {
        "text": lambda: summary_text(summary, language),
        "markdown": lambda: summary_markdown(summary, language),
        "svg": lambda: summary_svg(summary, narrate(replayed), language, for_paper=for_paper),
    }
    return [renderers[name]() for name in format_names]


def _itf_text(replayed: Replay) -> str:
    text = StringIO()  # `json.dumps` keeps every token until the end, which takes ten times the memory
    json.dump(trace_itf(replayed), text, indent=2)
    return text.getvalue()


_RENDERERS: dict[str, Callable[[Narrative, Replay], str]] = {
    "mermaid": lambda narrative, _: trace_mermaid(narrative),
    "itf": lambda _, replayed: _itf_text(replayed),
    "shiviz": lambda narrative, _: trace_shiviz(narrative),
    "dot": lambda narrative, _: trace_dot(narrative),
    "pytest": lambda _, replayed: trace_pytest(replayed),
}
assert {*_RENDERERS, "html", "svg", "markdown"} == {*TRACE_FORMATS}


def trace_text(trace: Trace) -> str:
    """Return a trace as ``seatrial show`` prints it, or its recorded steps if the model cannot replay it."""
    try:
        replayed = replay(trace)
    except WrongUsage:
        steps = (f"  {number}. {step.sentence}" for number, step in enumerate(trace.steps, start=1))
        return printable("\n".join([f"Trace {trace.id}, as recorded:", *steps, trace.finding]))
    return render_trace(replayed.trace, replayed.scenario, narrate(replayed))


def notebook_svg(run: Trace | Replay) -> str:
    """Return the figure of a trace or a replay: every step, or a summary if it has phases or is too wide."""
    # Imported late, as above.
    from seatrial.render.narration.summary import summarize  # noqa: PLC0415
    from seatrial.render.pictures.blocks import NOTEBOOK_WIDTH  # noqa: PLC0415
    from seatrial.render.svg.panels import summary_svg  # noqa: PLC0415

    replayed = run if isinstance(run, Replay) else replay(run)
    if not replayed.trace.captions:
        svg = render_in_format(replayed, "svg")
        if int(fromstring(svg).attrib["width"]) <= NOTEBOOK_WIDTH:  # noqa: S314  # our own output
            return svg
    return summary_svg(summarize(replayed), narrate(replayed), max_width=NOTEBOOK_WIDTH)
