"""Execute one macro step: an action, followed by the deliveries that it triggers.

Each message is delivered, lost or delayed, according to a vector of choices. Between macro steps, a state is
a row (see `program`) that holds only the delayed messages, followed by its history. New property arguments
are queued in `checks`, with the history needed to reconstruct a trace.

Explicit loops replace slice assignments, which take seconds to compile.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.search.compiled.kernels.hashing import QUEUED, add_key, mix64, pack_key
from seatrial.checker.search.compiled.kernels.program import (
    CONSUMED,
    DISABLED,
    FIRST,
    GOLDEN,
    KIND_COLUMN,
    LAST,
    NO_MESSAGE,
    ONE,
    PART_PROCESS,
    RESULT_BOUNDS,
    UNKNOWN,
)
from seatrial.checker.search.compiled.kernels.steps import filter_sends, try_action

MAX_ACTIONS = 32
"""Limit per macro step. Messages still in flight after that are lost."""

TOTAL_DELAYED, LOST, PARENT, TAKEN, HISTORY_HEADER = range(5)
"""History header: messages delayed and lost in the whole run, the parent's index in its level, and the number
of actions since the parent. Their ids follow the header."""

CHECK_KIND, FIRST_ID, SECOND_ID, CHECK_HEADER = range(4)
"""Header of a queued check: its kind and up to two ids. The history and the local states follow."""

CHECK_STEP, CHECK_MESSAGE, CHECK_PAIR, CHECK_GLOBAL = range(4)

END, DELAYED, CHOICES = range(3)
"""Indices into `MacroStep.counts`: end of the messages in `row`, delayed messages, choices made."""


class MacroStep(NamedTuple):
    """Scratch space for a macro step. In `row`, delayed messages precede those still to be delivered."""

    row: Any
    current: Any
    sends: Any
    used: Any
    result: Any
    """Like `current`, `sends` and `used`, a buffer for `try_action`."""
    classes: Any
    """uint64 [processes]: the equivalence class of each local state at the start of the macro step."""
    reached: Any
    """int64 [processes]: 1 if the process receives this step's messages, -1 if not, 0 if undecided."""
    history: Any
    counts: Any
    choices: Any
    """int64: the alternative taken at each choice point."""
    options: Any
    """int64: the number of alternatives at each choice point."""


@inline
def _queue_check(step, checks, kind, first, second, key):
    """Queue a property check unless it has been queued before."""
    key = mix64(key + np.uint64(kind + 1) * GOLDEN) | ONE
    if add_key(checks, key):
        row = checks.rows[checks.sizes[QUEUED] - 1]
        row[CHECK_KIND], row[FIRST_ID], row[SECOND_ID] = kind, first, second
        for i in range(len(step.history)):
            row[CHECK_HEADER + i] = step.history[i]
        for j in range(len(step.current)):
            row[CHECK_HEADER + len(step.history) + j] = step.current[j]


@inline
def _queue_step_checks(p, step, checks, action_id, sent):
    """Queue checks for the local state changes and the sent messages of an action."""
    for i in range(p.actions[action_id, FIRST], p.actions[action_id, LAST]):
        old, new = step.row[0, p.parts[i, PART_PROCESS]], step.current[p.parts[i, PART_PROCESS]]
        if old != new:
            _queue_check(step, checks, CHECK_STEP, old, new, pack_key(old, new))
    for i in range(sent):
        _queue_check(step, checks, CHECK_MESSAGE, step.sends[i], 0, np.uint64(step.sends[i]))


@inline
def queue_state_checks(p, step, checks, before):
    """Queue checks of the pairwise and global properties."""
    for j in range(p.processes):
        a = p.projections[step.current[j]]
        if step.current[j] == before[j] or a < 0:
            continue
        for k in range(p.processes):
            b = p.projections[step.current[k]]
            if k != j and b >= 0:
                _queue_check(step, checks, CHECK_PAIR, a, b, pack_key(a, b))
                _queue_check(step, checks, CHECK_PAIR, b, a, pack_key(b, a))
    for view in range(p.views.shape[1]):
        key = np.uint64(view) * GOLDEN
        for j in range(p.processes):
            key += p.views[step.current[j], view]
        _queue_check(step, checks, CHECK_GLOBAL, view, 0, key)


@inline
def _remove(step, index):
    """Remove a message from the current row."""
    for i in range(index, step.counts[END] - 1):
        step.row[0, i] = step.row[0, i + 1]
    step.counts[END] -= 1
    step.row[0, step.counts[END]] = NO_MESSAGE


@inline
def _take(p, step, action_id, index, checks):
    """Apply one action to the state in `step`, and queue the checks of its changes and its messages.

    `index` is the position of the action's message in the row, or -1. Return 1 on success, UNKNOWN if a
    reaction is not in the tables, or DISABLED if the action is disabled or exceeds a bound.
    """
    sent = try_action(p, step.row, 0, action_id, step.current, step.sends, step.used, step.result)
    if sent < 0:
        return sent
    removed = p.actions[action_id, CONSUMED]
    is_pruned = step.result[RESULT_BOUNDS] != 0 or step.history[TAKEN] == MAX_ACTIONS
    sent, copies = filter_sends(step.row, 0, p.processes, step.counts[END], removed, p.bag, step.sends, sent)
    is_pruned |= copies > p.copies > 0
    after = step.counts[END] - p.processes + sent - (removed >= 0)
    is_pruned |= p.capacity >= 0 and after + step.history[LOST] > p.capacity
    if is_pruned or p.processes + after + 1 > step.row.shape[1]:
        for j in range(p.processes):
            step.current[j] = step.row[0, j]
        return DISABLED
    step.history[HISTORY_HEADER + step.history[TAKEN]] = action_id
    step.history[TAKEN] += 1
    _queue_step_checks(p, step, checks, action_id, sent)
    for j in range(p.processes):
        step.row[0, j] = step.current[j]
    if removed >= 0:
        _remove(step, index)
    for i in range(sent):
        step.row[0, step.counts[END]] = step.sends[i]
        step.counts[END] += 1
    return 1


@inline
def _deliver(p, step, index, process, checks):
    """Deliver a message with the first enabled action at its destination. Returns like `_take`."""
    message = step.row[0, index]
    while True:
        status, action_id = DISABLED, -1
        for kind in range(p.kinds.shape[0]):
            column = p.kinds[kind, KIND_COLUMN]
            action_id = p.message_actions[message, column] if column >= 0 else -1
            at_destination = False
            for i in range(
                p.actions[action_id, FIRST] if action_id >= 0 else 0,
                p.actions[action_id, LAST] if action_id >= 0 else 0,
            ):
                at_destination |= p.parts[i, PART_PROCESS] == process
            if at_destination:
                status = _take(p, step, action_id, index, checks)
                if status != DISABLED:
                    break
        # An action that does not consume the message leaves it to be delivered again.
        if status < 0 or p.actions[action_id, CONSUMED] >= 0:
            return status


@inline
def _choose(step, options):
    """Return which of `options` alternatives to take at the next choice point, according to `step.choices`.

    The number of alternatives is recorded for `advance_choices`. Beyond the last choice point that the vector
    can hold, the result is 0.
    """
    if options == 1 or step.counts[CHOICES] == len(step.choices):
        return 0
    step.options[step.counts[CHOICES]] = options
    step.counts[CHOICES] += 1
    return step.choices[step.counts[CHOICES] - 1]


@inline
def advance_choices(step, fixed):
    """Advance the choices after the first `fixed` like an odometer. Return False when they are exhausted."""
    for i in range(step.counts[CHOICES] - 1, fixed - 1, -1):
        step.choices[i] += 1
        if step.choices[i] < step.options[i]:
            return True
        step.choices[i] = 0
    return False


@inline
def run_macro_step(p, step, action_id, index, destinations, max_late, has_urgent, checks):
    """Apply an action, then deliver, lose or delay each resulting message as `step.choices` says.

    At most `max_late` messages are delayed in a whole run. Return 1 on success, UNKNOWN if a reaction is not
    in the tables, or DISABLED if the first action is disabled or exceeds a bound.
    """
    status = _take(p, step, action_id, index, checks)
    if status < 0:
        return status
    if index >= 0 and p.actions[action_id, CONSUMED] >= 0:
        step.counts[DELAYED] -= 1
    for j in range(p.processes):
        step.reached[j] = has_urgent
    for i in range(p.actions[action_id, FIRST], p.actions[action_id, LAST]):
        step.reached[p.parts[i, PART_PROCESS]] = 1
    while p.processes + step.counts[DELAYED] < step.counts[END]:
        index = p.processes + step.counts[DELAYED]
        process = destinations[step.row[0, index]]
        can_delay = step.history[TOTAL_DELAYED] < max_late and not has_urgent
        is_undecided = step.reached[process] == 0
        # The alternatives, in order: deliver, disconnect the destination, delay.
        chosen = _choose(step, 1 + is_undecided + can_delay)
        if can_delay and chosen == 1 + is_undecided:
            step.counts[DELAYED] += 1
            step.history[TOTAL_DELAYED] += 1
            continue
        if is_undecided:
            step.reached[process] = 1
            if chosen == 1:
                # Disconnect equivalent processes too: only the number of reachable ones matters.
                for j in range(p.processes):
                    if step.classes[j] == step.classes[process] and (step.reached[j] == 0 or j == process):
                        step.reached[j] = -1
        status = _deliver(p, step, index, process, checks) if step.reached[process] == 1 else DISABLED
        if status == UNKNOWN:
            return status
        if status == DISABLED:
            _remove(step, index)
            step.history[LOST] += 1
    return 1
