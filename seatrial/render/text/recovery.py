"""Render the result of a recovery check as text."""

from seatrial.checker.fuzzing.recovery import Unmet
from seatrial.render.lines import paragraph

SHOWN_STEPS = 10
"""Steps shown from the end of the failures and of the recovery. Together they fill about one screen."""


def render_unmet(unmet: Unmet) -> str:
    """List the last steps before the recovery, and the last steps of it. A shrunk run is listed in full."""
    total = len(unmet.actions)
    start = total - unmet.fair_steps
    stall = unmet.stall
    if stall is None and not unmet.is_unsafe:
        lines = _steps(unmet, "The last steps before the recovery:", max(0, start - SHOWN_STEPS), start)
    else:
        lines = _steps(unmet, "The steps before the recovery:", 0, start)
    lines += _steps(unmet, "The last steps of the recovery:", max(start, total - SHOWN_STEPS), total)
    if unmet.is_unsafe:
        lines.append("The recovery took steps that the bounds rule out. For a trace, raise the bounds.")
    elif stall is None:
        lines.append("The goal may still be met later. Allow more steps, or decide it with seatrial check.")
    else:
        lines += ["The state after the recovery:"] if stall.final_state else []
        for line in stall.final_state:
            lines += paragraph(line, "  ", " " * 6)
        if stall.is_out_of_steps:
            lines.append("The recovery used all its steps, so the goal may still be met later. Allow more.")
        else:
            lines.append("The recovery gave up before its limit, so more steps would not change the result.")
    return "\n".join(lines)


def _steps(unmet: Unmet, title: str, first: int, end: int) -> list[str]:
    lines = [title] if first < end else []
    for index in range(first, end):
        lines += paragraph(f"{index + 1:5}. {unmet.actions[index]}", "", " " * 7)
    return lines
