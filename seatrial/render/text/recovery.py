"""Render the result of a recovery check as text."""

from seatrial.checker.fuzzing.recovery import Unmet
from seatrial.render.lines import paragraph

SHOWN_STEPS = 10
"""Steps shown from the end of the failures and of the recovery. Together they fill about one screen."""


def render_unmet(unmet: Unmet) -> str:
    """List the last steps before the recovery, and the last steps of it."""
    total = len(unmet.actions)
    start = total - unmet.fair_steps
    lines = []
    for title, first, end in (("before the recovery", 0, start), ("of the recovery", start, total)):
        numbers = range(max(first, end - SHOWN_STEPS), end)
        lines += [f"The last steps {title}:"] if numbers else []
        for index in numbers:
            lines += paragraph(f"{index + 1:5}. {unmet.actions[index]}", "", " " * 7)
    if unmet.is_property:
        lines.append("The goal may still be met later. Allow more steps, or decide it with seatrial check.")
    else:
        lines.append(
            "If the recovery has used all its steps, allow more. Otherwise, it could do nothing else."
        )
    return "\n".join(lines)
