"""Render the result of a recovery check as text."""

from seatrial.checker.finding import Finding, FindingKind
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import paragraph
from seatrial.support.text import say

SHOWN_STEPS = 10
"""Steps shown from the end of the failures and of the recovery. Together they fill about one screen."""


def render_unmet(unmet: Finding, language: str = ENGLISH) -> str:
    """List the last steps before the recovery, and the last steps of it. A shrunk run is listed in full."""
    actions = unmet.violation.actions
    total = len(actions)
    start = total - unmet.recovery_steps

    def steps(title: str, first: int, end: int) -> list[str]:
        lines = [localize(title, language)] if first < end else []
        for index in range(first, end):
            lines += paragraph(str(actions[index]), f"{index + 1:5}. ", " " * 7, language=language)
        return lines

    if unmet.kind is FindingKind.LIVENESS:
        lines = steps(say("The last steps before the recovery:"), max(0, start - SHOWN_STEPS), start)
    else:
        lines = steps(say("The steps before the recovery:"), 0, start)
    lines += steps(say("The last steps of the recovery:"), max(start, total - SHOWN_STEPS), total)
    if unmet.final_state:
        lines.append(localize(say("The state after the recovery:"), language))
        for line in unmet.final_state:
            lines += paragraph(line, "  ", " " * 6, language=language)
    return "\n".join([*lines, localize(_conclusion(unmet), language)])


def _conclusion(unmet: Finding) -> str:
    if unmet.is_unsafe:
        return say("The recovery took steps that the bounds rule out. For a trace, raise the bounds.")
    if unmet.kind is FindingKind.LIVENESS:
        return say("The goal may still be met later. Allow more steps, or decide it with seatrial check.")
    if unmet.kind is FindingKind.OUT_OF_STEPS:
        return say("The recovery used all its steps, so the goal may still be met later. Allow more.")
    return say("The recovery gave up before its limit, so more steps would not change the result.")
