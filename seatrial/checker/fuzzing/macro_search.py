"""Macro-step search: find bugs that need long runs but few message delays.

This breadth-first search treats an action and all the deliveries that it triggers as one *macro step*. It
tries each choice of processes that are reachable during the step; messages to the others are lost. A bounded
number of messages per run may be delayed to a later step. Only one of the equivalent states at each depth is
expanded, so the search can find a violation but cannot prove that there is none.
"""

from collections.abc import Callable, Hashable, Sequence
from enum import Enum
from functools import cache, partial
from time import monotonic
from typing import Any

import numpy as np

from seatrial.checker.fuzzing.plan import MacroStepResult
from seatrial.checker.fuzzing.shrink import replayed
from seatrial.checker.search.budget import (
    STOPPED,
    Budget,
    LimitReached,
    stop_reason,
)
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeySet
from seatrial.checker.search.compiled.kernels.macro_search import (
    EVENT,
    LOCAL,
    MAX_CHOICES,
    TASK_SIZE,
    EquivalenceClasses,
)
from seatrial.checker.search.compiled.kernels.macro_step import (
    CHECK_HEADER,
    CHECK_MESSAGE,
    CHECK_PAIR,
    CHECK_STEP,
    HISTORY_HEADER,
    MAX_ACTIONS,
    PARENT,
    TAKEN,
    MacroStep,
)
from seatrial.checker.search.compiled.kernels.program import MAX_PARTS, MAX_SENDS
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Limits, Progress, ProgressCallback, Violation, ignore_progress
from seatrial.core.encoding import fields_of
from seatrial.core.property import Property, Shape
from seatrial.core.system import System
from seatrial.core.view import NeedsMessages
from seatrial.support.resources import defer_sigint

UNSUPPORTED = "{}, which macro steps do not support"

CAPACITY = 64
"""The maximum number of messages in flight during a macro step."""

BATCH_SIZE = 1 << 15
"""The maximum number of new states, deferred tasks or queued checks between two polls of the limits."""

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


def search_macro_steps(
    system: System,
    properties: Sequence[Property],
    late: int,
    limits: Limits = Limits(),
    *,
    on_progress: ProgressCallback = ignore_progress,
    look: Callable[[Any], Any] = lambda _: None,
) -> MacroStepResult:
    """Search with up to `late` delayed messages, until a violation is found or no new state is.

    `look` maps a local state or a message to an equivalence key. If it returns None, values that
    differ only in their names are equivalent.
    """
    budget = Budget(limits)
    try:
        return budget.call(partial(_Search, system, properties, late, look)).run(budget, on_progress)
    except LimitReached as error:
        return MacroStepResult(late, 0, 0, 0.0, stopped_by=str(error))
    except NeedsMessages:
        reason = UNSUPPORTED.format("properties that read the messages in flight")
        return MacroStepResult(late, 0, 0, 0.0, stopped_by=reason)


class _Search:
    def __init__(
        self,
        system: System,
        properties: Sequence[Property],
        late: int,
        abstraction: Callable[[Any], Hashable],
    ) -> None:
        if system.initial_messages or any(prop.shape is Shape.TRANSITION for prop in properties):
            raise _unsupported("start-up messages or step properties of the whole system")
        self.system, self.late, self.abstraction = system, late, abstraction
        self.inspector = Inspector(
            [prop for prop in properties if not prop.is_witness], raise_model_errors=True, has_messages=False
        )
        self.tables = Tables(system, properties, renamings(system, symmetric=False))
        processes = len(system.processes)
        history_size = HISTORY_HEADER + MAX_ACTIONS
        self.width = processes + late
        self.visited, self.successors = KeySet(), KeySet(self.width + history_size)
        self.checks = KeySet(CHECK_HEADER + history_size + processes)
        self.step = MacroStep(
            row=np.zeros((1, processes + CAPACITY), np.int32),
            current=np.zeros(processes, np.int32),
            sends=np.zeros(MAX_SENDS, np.int32),
            used=np.zeros(MAX_PARTS, np.int32),
            result=np.zeros(3, np.int64),
            classes=np.zeros(processes, np.uint64),
            reached=np.zeros(processes, np.int64),
            history=np.zeros(history_size, np.int32),
            counts=np.zeros(3, np.int64),
            choices=np.zeros(MAX_CHOICES, np.int64),
            options=np.zeros(MAX_CHOICES, np.int64),
        )
        first = np.zeros((1, self.width + history_size), np.int32)
        first[0, : self.width] = self.tables.row_of(system.initial(), self.width)
        self.levels = [first]
        self.cursor, self.tasks = np.zeros(TASK_SIZE, np.int64), np.zeros((0, TASK_SIZE), np.int64)
        # Each action can queue local steps and messages, and the final state every pair and every view.
        self.max_checks_per_step = (
            MAX_ACTIONS * (MAX_PARTS + CAPACITY) + 2 * processes**2 + len(self.tables.views)
        )
        self.steps = 0
        self.class_ids: dict[Hashable, int] = {}
        self.classes = EquivalenceClasses(
            np.zeros((0, 2), np.uint64),
            np.zeros((0, 2), np.uint64),
            np.zeros(0, np.int64),
            self._find_peers(),
        )

    def run(self, budget: Budget, on_progress: ProgressCallback) -> MacroStepResult:
        started, states = monotonic(), 1
        violation = None
        stop = None
        try:
            while len(self.levels[-1]) and violation is None and stop is None:
                with defer_sigint():
                    violation = budget.call(self._expand_batch)
                if not len(self.tasks) and self.cursor[0] == len(self.levels[-1]):
                    self.levels.append(self.successors.drain()[1])
                    self.cursor[:] = 0
                    states += len(self.levels[-1])
                found, seconds = states + int(self.successors.sizes[1]), monotonic() - started
                on_progress(Progress(found, self.steps, len(self.levels), 0, seconds))
                stop = budget.reached(found, len(self.levels))
        except STOPPED as error:
            stop = stop_reason(error)
        except KeyboardInterrupt:
            stop = CTRL_C
        if violation is not None:
            stop = None
        depth, seconds = len(self.levels) - 1, monotonic() - started
        return MacroStepResult(
            self.late, states, depth, seconds, violation, stop.text if stop else None, stop == CTRL_C
        )

    def _expand_batch(self) -> Violation | None:
        """Expand the last level until a buffer is full. Return a violation if one is found."""
        self._classify_new_values()
        self.successors.reserve(BATCH_SIZE)
        self.checks.reserve(BATCH_SIZE + self.max_checks_per_step)
        self.visited.drain()
        self.visited.reserve(len(self.successors.pending))
        deferred, count = np.zeros((BATCH_SIZE, TASK_SIZE), np.int64), np.zeros(2, np.int64)
        left, end, level = 0, int(self.cursor[0]), self.levels[-1]
        while True:
            end = min(end + ROWS_PER_CALL, len(level))
            left += kernels.expand_macro_steps(
                self.tables.program, self.step, self.classes, level[:end], self.cursor, self.tasks,
                self.late, len(self.levels), self.max_checks_per_step,
                deferred[left:], self.visited.arrays, self.successors.arrays, self.checks.arrays, count,
            )  # fmt: skip
            if self.cursor[0] < end or end == len(level):
                break
        self.tasks = np.concatenate([deferred[:left], self.tasks[count[0] :]])
        self.steps += int(count[1])
        missing = deferred[:left][deferred[:left, LOCAL] >= 0]
        if len(missing):
            self.tables.fill(missing[:, [LOCAL, EVENT]])
            if self.tables.program.max_branches:
                raise _unsupported("choose() or several initial states")
        return self._run_checks()

    def _find_peers(self) -> Array:
        """Map each static action to the previous one that differs only in its process, or to -1."""
        peers, last = [], dict[Hashable, int]()
        for index, action in enumerate(self.tables.actions):
            (_, event), *others = action.parts
            signature = action.kind, event, tuple(others)
            peers.append(last.get(signature, -1))
            last[signature] = index
        return np.array(peers, np.int64)

    def _classify_new_values(self) -> None:
        """Compute the equivalence classes of new local states and messages, and message destinations."""
        tables, classes, processes = self.tables, self.classes, self.system.processes
        messages = tables.messages[len(classes.destinations) :]
        destinations = np.array([processes.index(message.destination) for message in messages], np.int64)
        self.classes = EquivalenceClasses(
            np.concatenate(
                [classes.local_states, self._classify(tables.locals[len(classes.local_states) :])]
            ),
            np.concatenate([classes.messages, self._classify(messages)]),
            np.concatenate([classes.destinations, destinations]),
            classes.peers,
        )

    def _classify(self, values: Sequence[Any]) -> Array:
        """Return two class ids per value: under the abstraction, and with only names ignored."""
        found = []
        for value in values:
            key, nameless = self.abstraction(value), _without_names(value)
            keys = nameless if key is None else key, (key, nameless)
            found.append([self.class_ids.setdefault(each, len(self.class_ids)) for each in keys])
        return np.array(found, np.uint64).reshape(-1, 2)

    def _run_checks(self) -> Violation | None:
        """Evaluate the queued property checks, and return the first violation."""
        tables = self.tables
        for row in self.checks.drain()[1].tolist():
            if any(observation.is_violation for observation in self._evaluate(row)):
                index, taken = row[CHECK_HEADER + PARENT], row[CHECK_HEADER + TAKEN]
                action_ids = row[CHECK_HEADER + HISTORY_HEADER :][:taken]
                for level in reversed(self.levels):
                    origin = level[index, self.width :].tolist()
                    action_ids[:0] = origin[HISTORY_HEADER:][: origin[TAKEN]]
                    index = origin[PARENT]
                # A set network merges a lost message with its retransmission, so the replay may pass.
                violation = replayed(
                    self.system, self.inspector, [tables.actions[action_id] for action_id in action_ids]
                )
                if violation is not None:
                    return violation
        return None

    def _evaluate(self, row: Sequence[int]) -> Observations:
        tables, inspector = self.tables, self.inspector
        kind, first, second = row[:CHECK_HEADER]
        if kind == CHECK_STEP:
            old, new = tables.locals[first], tables.locals[second]
            return inspector.of_local_step(old, new) + inspector.of_local(new)
        if kind == CHECK_MESSAGE:
            return inspector.of_message(tables.messages[first])
        if kind == CHECK_PAIR:
            return inspector.of_pair(tables.projections[first], tables.projections[second])
        local_states = tuple(tables.locals[index] for index in row[-len(self.system.processes) :])
        return inspector.of_all(tables.views[first], local_states)


def _unsupported(feature: str) -> LimitReached:
    return LimitReached(Stop(StopReason.UNDECIDED, UNSUPPORTED.format(feature)))
