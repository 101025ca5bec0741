"""Draw each `History` of a run as a timeline."""

from collections.abc import Sequence
from typing import Any

from seatrial.core.timeline import draw_operations
from seatrial.objects.history import History, operations_of
from seatrial.objects.system import State


def timelines(run: Sequence[tuple[Any, ...]]) -> list[str]:
    """Return lines of text that draw the operations of each `History` in a run as a timeline.

    `run` has the local states of all processes after each step.
    """
    by_name: dict[str, list[tuple[int, State]]] = {}
    for step, local_states in enumerate(run):
        for state in local_states:
            if isinstance(state, State) and isinstance(state.system_.participants[state.place_], History):
                by_name.setdefault(state.place_, []).append((step, state))
    lines: list[str] = []
    for name, states in by_name.items():
        steps = [(step, operations_of(state.system_.thaw([state])[name])) for step, state in states]
        if steps[-1][1]:
            lines += [*[""] * bool(lines), f"Operations in {name}:", *draw_operations(steps)]
    return lines
