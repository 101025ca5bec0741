"""Describe the steps of a run as text: the action, the changed fields and the sent messages.

``seatrial cite`` compares changes and messages with stored traces exactly, so their format is fixed.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import pairwise

from attrs import frozen

from seatrial.checker.changes import FieldChange, changes
from seatrial.checker.search.runs import states_of
from seatrial.core.faults import Environment
from seatrial.core.system import Action, System


@frozen
class Step:
    """One step of a trace: the action's description (`sentence`), its changes and the messages it sent."""

    sentence: str
    changes: tuple[FieldChange, ...]
    sent: tuple[str, ...] = ()


def steps_of(system: System, run: Sequence[Action]) -> tuple[Step, ...]:
    """Return the steps of a run, each action of which must be enabled."""
    steps = []
    for action, (before, after) in zip(run, pairwise(states_of(system, run)), strict=True):
        locals_ = zip(system.processes, before.locals, after.locals, strict=True)
        changed = [
            change
            for process, old, new in locals_
            if not (action.starts and isinstance(new, Environment))  # it always starts without faults
            for change in changes(process, old, new)
        ]
        remaining = Counter(before.messages)
        if action.message is not None and action.consumes:
            remaining[action.message] -= 1
        sent = (Counter(after.messages) - remaining).elements()
        steps.append(Step(str(action), tuple(changed), tuple(map(str, sent))))
    return tuple(steps)
