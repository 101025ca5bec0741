"""Calm search: breadth first over whole exchanges, for mistakes that need many actions and few surprises.

A step is an action and all that follows from it: messages arrive at once, and so do the answers. Only some
processes are reached during a step, and every choice of them is tried; what is sent to others is lost. So
many messages of a run may be *late*: they arrive in any later step. Of the states of one depth that look
alike one is kept, so a calm search that finds nothing shows nothing.
"""

from collections.abc import Callable, Hashable, Sequence
from enum import Enum
from functools import cache, partial
from time import monotonic
from typing import Any

import numpy as np

from seatrial.checker.search.budget import (
    STOPPED,
    Budget,
    LimitReached,
    stop_reason,
)
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeySet
from seatrial.checker.search.compiled.kernels.calm import EVENT, LOCAL, MOST_CHOICES, TASK, Looks
from seatrial.checker.search.compiled.kernels.exchange import (
    A_MESSAGE,
    A_PAIR,
    A_STEP,
    ABOUT,
    MARKS,
    MOST_ACTIONS,
    ORIGIN,
    TAKEN,
    Exchange,
)
from seatrial.checker.search.compiled.kernels.program import MOST_PARTS, MOST_SENDS
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.resources import held_back
from seatrial.checker.search.shrink import replayed
from seatrial.checker.search.simulation import Calm
from seatrial.checker.search.verdict import Limits, Progress, Tell, Violation, untold
from seatrial.core.encoding import fields_of
from seatrial.core.property import Property
from seatrial.core.system import System

ROOM = 64
"""So many messages at most are on their way in a step."""

AT_ONCE = 1 << 15
"""So many states, tasks left and pieces of news at most between two looks at the clock."""

ROWS_PER_CALL = 64
"""A kernel cannot be interrupted, so it gets a level in slices. Their size does not affect the result."""


@cache
def _without_names(value: Any) -> Hashable:
    """Return a value with every name blanked out."""
    if isinstance(value, str):
        return ""
    if isinstance(value, frozenset):
        return tuple(sorted(map(_without_names, value), key=repr))
    if isinstance(value, tuple):
        return tuple(map(_without_names, value))
    names = None if isinstance(value, Enum) else fields_of(type(value))
    if names is None:
        return value  # type: ignore[no-any-return]  # frozen, as all values are
    return (type(value).__name__, *(_without_names(getattr(value, name)) for name in names))


def search_calmly(
    system: System,
    properties: Sequence[Property],
    late: int,
    limits: Limits = Limits(),
    *,
    tell: Tell = untold,
    look: Callable[[Any], Any] = lambda _: None,
) -> Calm:
    """Search with so many late messages at most, until a property is violated or nothing new is found.

    `look` returns of a local state, and of a message, what states must have in common to look
    alike; None: all but the names.
    """
    budget = Budget(limits)
    try:
        search = budget.call(partial(_Search, system, properties, late, look))
    except LimitReached as error:
        return Calm(late, 0, 0, 0.0, stopped_by=str(error))
    return search.run(budget, tell)


class _Search:
    def __init__(
        self, system: System, properties: Sequence[Property], late: int, look: Callable[[Any], Hashable]
    ) -> None:
        self.system, self.late, self.look = system, late, look
        self.inspector = Inspector([stated for stated in properties if not stated.is_witness], refuses=True)
        self.tables = Tables(system, properties, renamings(system, symmetric=False))
        processes, parts = len(system.processes), MOST_PARTS
        marks = MARKS + MOST_ACTIONS
        self.width = processes + late
        self.known, self.made = KeySet(), KeySet(self.width + marks)
        self.news = KeySet(ABOUT + marks + processes)
        self.exchange = Exchange(
            here=np.zeros((1, processes + ROOM), np.int32),
            current=np.zeros(processes, np.int32),
            sends=np.zeros(MOST_SENDS, np.int32),
            used=np.zeros(parts, np.int32),
            result=np.zeros(3, np.int64),
            alike=np.zeros(processes, np.uint64),
            reached=np.zeros(processes, np.int64),
            marks=np.zeros(marks, np.int32),
            at=np.zeros(3, np.int64),
            choices=np.zeros(MOST_CHOICES, np.int64),
            options=np.zeros(MOST_CHOICES, np.int64),
        )
        first = np.zeros((1, self.width + marks), np.int32)
        first[0, : self.width] = self.tables.row_of(system.initial(), self.width)
        self.levels = [first]
        self.cursor, self.tasks = np.zeros(TASK, np.int64), np.zeros((0, TASK), np.int64)
        # Each action may show a step and messages; the state after the last, each pair and each view.
        self.news_a_step = MOST_ACTIONS * (MOST_PARTS + ROOM) + 2 * processes**2 + len(self.tables.views)
        self.steps = 0
        self.numbers: dict[Hashable, int] = {}
        self.looks = Looks(
            np.zeros((0, 2), np.uint64), np.zeros((0, 2), np.uint64), np.zeros(0, np.int64), self._twins()
        )

    def run(self, budget: Budget, tell: Tell) -> Calm:
        began, states = monotonic(), 1
        violation, stopped_by, interrupted = None, None, False
        try:
            while len(self.levels[-1]) and violation is None and stopped_by is None:
                with held_back():
                    violation = budget.call(self._go_on)
                if not len(self.tasks) and self.cursor[0] == len(self.levels[-1]):
                    self.levels.append(self.made.take()[1])
                    self.cursor[:] = 0
                    states += len(self.levels[-1])
                found, seconds = states + int(self.made.state[1]), monotonic() - began
                tell(Progress(found, self.steps, len(self.levels), 0, seconds))
                stopped_by = budget.reached(found, len(self.levels))
        except STOPPED as error:
            stopped_by = stop_reason(error)
        except KeyboardInterrupt:
            stopped_by, interrupted = "the search was interrupted", True
        if violation is not None:
            stopped_by = None
        depth, seconds = len(self.levels) - 1, monotonic() - began
        return Calm(self.late, states, depth, seconds, violation, stopped_by, interrupted)

    def _go_on(self) -> Violation | None:
        """Take steps from states of the last level, as far as there is room; return a violation."""
        self._look_at_values()
        self.made.make_room(AT_ONCE)
        self.news.make_room(AT_ONCE + self.news_a_step)
        self.known.take()
        self.known.make_room(len(self.made.pending))
        again, count = np.zeros((AT_ONCE, TASK), np.int64), np.zeros(2, np.int64)
        left, end, level = 0, int(self.cursor[0]), self.levels[-1]
        while True:
            end = min(end + ROWS_PER_CALL, len(level))
            left += kernels.calm(
                self.tables.program, self.exchange, self.looks, level[:end], self.cursor, self.tasks,
                self.late, len(self.levels), self.news_a_step,
                again[left:], self.known.arrays, self.made.arrays, self.news.arrays, count,
            )  # fmt: skip
            if self.cursor[0] < end or end == len(level):
                break
        self.tasks = np.concatenate([again[:left], self.tasks[count[0] :]])
        self.steps += int(count[1])
        missing = again[:left][again[:left, LOCAL] >= 0]
        if len(missing):
            self.tables.fill(missing[:, [LOCAL, EVENT]])
        return self._look_at_news()

    def _twins(self) -> Array:
        """Return for each action without a message the last one that is the same at another process."""
        twins, last = [], dict[Hashable, int]()
        for number, action in enumerate(self.tables.actions):
            (_, event), *others = action.parts
            same = action.kind, event, tuple(others)
            twins.append(last.get(same, -1))
            last[same] = number
        return np.array(twins, np.int64)

    def _look_at_values(self) -> None:
        """Note how each new local state and message looks, and where a message goes."""
        tables, looks, places = self.tables, self.looks, self.system.processes
        messages = tables.messages[len(looks.destinations) :]
        going = np.array([places.index(one.destination) for one in messages], np.int64)
        self.looks = Looks(
            np.concatenate([looks.of_locals, self._numbers_of(tables.locals[len(looks.of_locals) :])]),
            np.concatenate([looks.of_messages, self._numbers_of(messages)]),
            np.concatenate([looks.destinations, going]),
            looks.twins,
        )

    def _numbers_of(self, values: Sequence[Any]) -> Array:
        """Return two numbers for each value: as it looks, and in all but its names."""
        found = []
        for value in values:
            look, nameless = self.look(value), _without_names(value)
            both = nameless if look is None else look, (look, nameless)
            found.append([self.numbers.setdefault(one, len(self.numbers)) for one in both])
        return np.array(found, np.uint64).reshape(-1, 2)

    def _look_at_news(self) -> Violation | None:
        """Ask the properties about what was met for the first time; return the first violation."""
        tables = self.tables
        for row in self.news.take()[1].tolist():
            if any(one.is_violation for one in self._said(row)):
                at, taken = row[ABOUT + ORIGIN], row[ABOUT + TAKEN]
                aids = row[ABOUT + MARKS :][:taken]
                for level in reversed(self.levels):
                    origin = level[at, self.width :].tolist()
                    aids[:0] = origin[MARKS:][: origin[TAKEN]]
                    at = origin[ORIGIN]
                # What was lost in a set and sent again was one message, not two: then the run may not fail.
                found = replayed(self.system, self.inspector, [tables.actions[aid] for aid in aids])
                if found is not None:
                    return found
        return None

    def _said(self, row: Sequence[int]) -> Observations:
        tables, inspector = self.tables, self.inspector
        what, one, other = row[:ABOUT]
        if what == A_STEP:
            old, new = tables.locals[one], tables.locals[other]
            return inspector.of_local_step(old, new) + inspector.of_one(new)
        if what == A_MESSAGE:
            return inspector.of_message(tables.messages[one])
        if what == A_PAIR:
            return inspector.of_pair(tables.faces[one], tables.faces[other])
        local_states = tuple(tables.locals[number] for number in row[-len(self.system.processes) :])
        return inspector.of_all(tables.views[one], local_states)
