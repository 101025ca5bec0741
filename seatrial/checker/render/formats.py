"""Select the renderer for a trace by format name."""

import json
from collections.abc import Callable
from typing import TYPE_CHECKING

from seatrial.checker.render import TRACE_FORMATS
from seatrial.checker.render.dot import trace_dot
from seatrial.checker.render.itf import trace_itf
from seatrial.checker.render.markdown import trace_markdown
from seatrial.checker.render.mermaid import trace_mermaid
from seatrial.checker.render.regression_test import trace_pytest
from seatrial.checker.render.shiviz import trace_shiviz
from seatrial.checker.trace.narrative import Narrative
from seatrial.checker.trace.narrator import narrate
from seatrial.checker.trace.replay import Replay

if TYPE_CHECKING:
    from seatrial.checker.render.html.bilingual import Caption


def render_in_format(
    replayed: Replay, format_name: str, language: str | None = None, claim: "Caption | None" = None
) -> str:
    """Render a replayed trace in one of the `TRACE_FORMATS`.

    For HTML, `language` overrides the browser's, and `claim` is a caption shown above the trace.
    """
    if format_name == "html":
        # Jinja and Z3 are slow to import.
        from seatrial.checker.proof.mutant import with_nonconformance  # noqa: PLC0415
        from seatrial.checker.render.html.page import trace_html  # noqa: PLC0415

        return trace_html(with_nonconformance(narrate(replayed), replayed), claim=claim, language=language)
    return _RENDERERS[format_name](narrate(replayed), replayed)


_RENDERERS: dict[str, Callable[[Narrative, Replay], str]] = {
    "markdown": trace_markdown,
    "mermaid": lambda narrative, _: trace_mermaid(narrative),
    "itf": lambda _, replayed: json.dumps(trace_itf(replayed), indent=2),
    "shiviz": lambda narrative, _: trace_shiviz(narrative),
    "dot": lambda narrative, _: trace_dot(narrative),
    "pytest": lambda _, replayed: trace_pytest(replayed),
}
assert {*_RENDERERS, "html"} == {*TRACE_FORMATS}
