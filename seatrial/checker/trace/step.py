"""Describe the steps of a run as text: the action, the changed fields and the sent messages.

``seatrial cite`` compares changes and messages with stored traces exactly, so their format is fixed.
"""

from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import pairwise

from attrs import frozen

from seatrial.checker.changes import FieldChange, changes
from seatrial.checker.search.runs import states_of
from seatrial.core.faults import Environment
from seatrial.core.process import ANONYMOUS, Message, ProcessId
from seatrial.core.system import Action, GlobalState, System


@frozen
class Step:
    """One step of a trace: the action's description (`sentence`), its changes and the messages it sent."""

    sentence: str
    changes: tuple[FieldChange, ...]
    sent: tuple[str, ...] = ()


def steps_of(system: System, run: Sequence[Action], *, abridge: bool = False) -> tuple[Step, ...]:
    """Return the steps of a run, each action of which must be enabled. `abridge` shortens long values."""
    steps, senders = [], _Senders(system)
    for action, (before, after) in zip(run, pairwise(states_of(system, run)), strict=True):
        locals_ = zip(system.processes, before.locals, after.locals, strict=True)
        changed = [
            change
            for process, old, new in locals_
            # The environment always starts without faults.
            if not (action.starts and (isinstance(new, Environment) or process == action.bookkeeper))
            for change in changes(process, old, new, abridge=abridge)
        ]
        remaining = Counter(before.messages)
        if action.message is not None and action.consumes:
            remaining[action.message] -= 1
        sent = (Counter(after.messages) - remaining).elements()
        sender = senders.follow(before, action, after)
        sentence = f"{action} (sent by {sender})" if sender else str(action)
        steps.append(Step(sentence, tuple(changed), tuple(map(str, sent))))
    return tuple(steps)


class _Senders:
    """Tracks the sender of each anonymous message of a run. Of equal messages, the oldest arrives first."""

    def __init__(self, system: System) -> None:
        self._system = system
        self._copies = defaultdict[Message, list[ProcessId | None]](list)
        for message in filter(_is_anonymous, system.initial_messages):
            self._copies[message].append(None)

    def follow(self, before: GlobalState, action: Action, after: GlobalState) -> ProcessId | None:
        """Update the senders for the next step of the run.

        Return the process that sent the anonymous message on which `action` acts. Return None if the action
        has no such message, or if the message was in flight from the start.
        """
        sender = None
        if action.message is not None and (copies := self._copies.get(action.message)):
            sender = copies.pop(0) if action.consumes else copies[0]
        for part in self._system.parts(before, action) if any(map(_is_anonymous, after.messages)) else ():
            for message in part.outcome.sends if part.outcome else ():
                if len(self._copies[message]) < after.messages.count(message):  # otherwise it was merged
                    self._copies[message].append(part.process)
        return sender


def _is_anonymous(message: object) -> bool:
    return getattr(message, "source", None) == ANONYMOUS  # a low-level model may have its own message class
