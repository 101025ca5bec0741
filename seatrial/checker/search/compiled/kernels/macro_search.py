"""Expand one level of a macro-step search, keeping one state per equivalence class.

`macro_step` executes the individual steps.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.search.compiled.kernels.hashing import add_key, find_slot, mix64
from seatrial.checker.search.compiled.kernels.macro_step import (
    CHOICES,
    DELAYED,
    END,
    HISTORY_HEADER,
    PARENT,
    TAKEN,
    TOTAL_DELAYED,
    advance_choices,
    queue_state_checks,
    run_macro_step,
)
from seatrial.checker.search.compiled.kernels.program import (
    DISABLED,
    GOLDEN,
    NO_MESSAGE,
    ONE,
    PROCESS,
    UNKNOWN,
    URGENT,
    WAITS_FOR_URGENT,
    ZERO,
)
from seatrial.checker.search.compiled.kernels.steps import urgent_enabled

MAX_CHOICES = 31
"""Limit per macro step. A choice takes two bits, so that all of them fit in an int64."""

SOURCE, KIND, POSITION, FIXED, CHOSEN, LOCAL, EVENT, TASK_SIZE = range(8)
"""Columns of a task: enumerate the macro steps that start in row `SOURCE` with the action given by `KIND` and
`POSITION`, holding the first `FIXED` choices of `CHOSEN` constant. A deferred task needs the reaction of
`LOCAL` to `EVENT`, or buffer space if `LOCAL` is -1."""


class EquivalenceClasses(NamedTuple):
    """Equivalence class ids. Column 0 is the coarse abstraction; column 1 ignores only names."""

    local_states: Any
    """uint64 [locals, 2]."""
    messages: Any
    """uint64 [messages, 2]."""
    destinations: Any
    """int64 [messages]: index of the destination process."""
    peers: Any
    """int64 [static actions]: the previous action that differs only in its process, or -1."""


@inline
def _begin(p, step, classes, level, source):
    """Reset the scratch space `step` to the state and the history in row `source` of a level."""
    width = level.shape[1] - len(step.history)
    for i in range(step.row.shape[1]):
        step.row[0, i] = level[source, i] if i < width else NO_MESSAGE
    for j in range(p.processes):
        step.current[j] = level[source, j]
        step.classes[j] = classes.local_states[level[source, j], 0]
    for i in range(HISTORY_HEADER):
        step.history[i] = level[source, width + i]
    step.history[PARENT], step.history[TAKEN] = source, 0
    step.counts[END] = p.processes
    while step.counts[END] < width and level[source, step.counts[END]] >= 0:
        step.counts[END] += 1
    step.counts[DELAYED], step.counts[CHOICES] = step.counts[END] - p.processes, 0


@inline
def _is_blocked(p, step, kind):
    """Return 1 if an enabled urgent action blocks this kind of action, 0 if not, or UNKNOWN."""
    if p.kinds[kind, 3] != WAITS_FOR_URGENT:
        return 0
    return urgent_enabled(p, step.row, 0, step.current, step.sends, step.used, step.result)


@inline
def _abstract_hash(p, step, classes, column, salt):
    """Return a hash of the current state that ignores the order of its processes and messages.

    Each local state and message counts only by its equivalence class, in column `column` of `classes`.
    """
    total = salt
    for j in range(p.processes):
        total += mix64(classes.local_states[step.row[0, j], column])
    for j in range(p.processes, step.counts[END]):
        total += mix64(classes.messages[step.row[0, j], column] + GOLDEN)
    return mix64(total) | ONE


@inline
def _add_successor(p, step, classes, depth, visited, successors):
    """Add the current row to `successors`, unless it was visited or is equivalent to one at this depth."""
    state = _abstract_hash(p, step, classes, 1, np.uint64(step.history[TOTAL_DELAYED]))
    abstract_state = _abstract_hash(p, step, classes, 0, np.uint64(depth) * GOLDEN)
    if visited.table[find_slot(visited.table, state)] != ZERO:
        return
    if add_key(successors, abstract_state):
        add_key(visited, state)
        row = successors.rows[successors.sizes[1] - 1]
        width = len(row) - len(step.history)
        for i in range(len(row)):
            row[i] = step.row[0, i] if i < width else step.history[i - width]


@inline
def _is_full(max_checks, deferred, left, successors, checks):
    """Return whether a buffer lacks room for another macro step. `left` tasks are already in `deferred`.

    The last row of `deferred` is held back, so that the current task can still be deferred.
    """
    return (
        left + 1 >= len(deferred)
        or successors.sizes[1] == len(successors.pending)
        or checks.sizes[1] + max_checks > len(checks.pending)
    )


@inline
def _run_task(
    p,
    step,
    classes,
    level,
    task,
    max_late,
    has_urgent,
    depth,
    max_checks,
    deferred,
    left,
    visited,
    successors,
    checks,
    count,
):
    """Run the macro steps that start with a task's action, for every vector of choices.

    New states go to `successors`. A macro step that needs a missing reaction or more buffer space is appended
    to `deferred`, which has `left` tasks so far. Return the new number of deferred tasks.
    """
    source, kind, position = task[SOURCE], task[KIND], task[POSITION]
    has_message = p.kinds[kind, 0] >= 0
    action_id = p.message_actions[level[source, position], p.kinds[kind, 0]] if has_message else position
    for i in range(MAX_CHOICES):
        step.choices[i] = (task[CHOSEN] >> (2 * i)) & 3
    more = action_id >= 0
    while more:
        fixed, step.result[1] = task[FIXED], -1
        is_full = _is_full(max_checks, deferred, left, successors, checks)
        status = UNKNOWN
        if not is_full:
            _begin(p, step, classes, level, source)
            status = _is_blocked(p, step, kind)
            if status == 1:
                break
            if status == 0:
                status = run_macro_step(
                    p,
                    step,
                    action_id,
                    position if has_message else -1,
                    classes.destinations,
                    max_late,
                    has_urgent,
                    checks,
                )
            fixed = max(fixed, step.counts[CHOICES])
        if status == UNKNOWN:
            deferred[left, SOURCE], deferred[left, KIND], deferred[left, POSITION], deferred[left, FIXED] = (
                source,
                kind,
                position,
                fixed,
            )
            deferred[left, CHOSEN] = 0
            for i in range(MAX_CHOICES):
                deferred[left, CHOSEN] |= step.choices[i] << (2 * i)
            deferred[left, LOCAL], deferred[left, EVENT] = step.result[1], step.result[2]
            left += 1
            if is_full:
                break
        elif status != DISABLED:
            count[1] += 1
            queue_state_checks(p, step, checks, level[source])
            _add_successor(p, step, classes, depth, visited, successors)
        more = advance_choices(step, task[FIXED])
    return left


@inline
def _is_redundant(p, classes, level, source, action_id):
    """Return whether a static action can be skipped in row `source` of a level.

    It can if an earlier action differs only in its process, and that process is in an equivalent state.
    """
    own_class = classes.local_states[level[source, p.actions[action_id, PROCESS]], 0]
    peer = classes.peers[action_id]
    while peer >= 0:
        if classes.local_states[level[source, p.actions[peer, PROCESS]], 0] == own_class:
            return True
        peer = classes.peers[peer]
    return False


@kernel
def expand_macro_steps(
    p,
    step,
    classes,
    level,
    cursor,
    tasks,
    max_late,
    depth,
    max_checks,
    deferred,
    visited,
    successors,
    checks,
    count,
):
    """Run `tasks`, then expand `level` from `cursor` until it ends or a buffer is full.

    One macro step may queue up to `max_checks` checks. Returns the number of tasks written to `deferred`.
    `count` accumulates the tasks completed and the macro steps taken.
    """
    left, has_urgent = 0, 0
    for kind in range(p.kinds.shape[0]):
        if p.kinds[kind, 3] == URGENT:
            has_urgent = 1
    width = level.shape[1] - len(step.history)
    while not _is_full(max_checks, deferred, left, successors, checks):
        if count[0] < len(tasks):
            task = tasks[count[0]]
            count[0] += 1
            left = _run_task(
                p, step, classes, level, task, max_late, has_urgent, depth,
                max_checks, deferred, left, visited, successors, checks, count,
            )  # fmt: skip
            continue
        source, kind = cursor[SOURCE], cursor[KIND]
        if source == len(level):
            break
        if kind == p.kinds.shape[0]:
            cursor[SOURCE], cursor[KIND] = source + 1, 0
            continue
        has_message = p.kinds[kind, 0] >= 0
        first, last = (p.processes, width) if has_message else (p.kinds[kind, 1], p.kinds[kind, 2])
        position = max(cursor[POSITION], first)
        if position >= last or (has_message and level[source, position] < 0):
            cursor[KIND], cursor[POSITION] = kind + 1, 0
            continue
        cursor[POSITION] = position
        if has_message or not _is_redundant(p, classes, level, source, position):
            left = _run_task(
                p, step, classes, level, cursor, max_late, has_urgent, depth,
                max_checks, deferred, left, visited, successors, checks, count,
            )  # fmt: skip
        cursor[POSITION] += 1
    return left
