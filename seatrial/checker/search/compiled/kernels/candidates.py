"""Number the candidate actions of a state in the order of `System.candidates`.

The *listed* actions come first: for each kind of action, its static actions or its actions on the messages in
flight. The *branches* follow. They are the alternatives that replace a listed action whose reaction makes a
choice. An action's position in this order is its *ordinal*.
"""

import numpy as np

from seatrial.checker.jit.decorators import cold_path, inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.jit.primitives import scratch
from seatrial.checker.search.compiled.kernels.program import (
    FIRST,
    KIND_COLUMN,
    KIND_FIRST,
    KIND_LAST,
    LAST,
    MAX_PARTS,
    MAX_SENDS,
    ORDINAL_BITS,
    ORDINAL_MASK,
    PRIORITY,
    RESULT_SIZE,
    URGENT,
    WAITS_FOR_URGENT,
)
from seatrial.checker.search.compiled.kernels.steps import try_action


@kernel
def decode_actions(p, rows, keys, count, into):
    """Write to `into` the action id for each of the first `count` step keys (see `StepBuffer.keys`)."""
    for i in range(count):
        r, ordinal = keys[i] >> ORDINAL_BITS, keys[i] & ORDINAL_MASK
        action_id = listed_action(p, rows, r, ordinal)
        if action_id < 0:
            ordinal, listed, priorities = -1 - action_id, 0, 0
            while action_id < 0:
                offset, priorities = branches_of(p, rows, r, listed_action(p, rows, r, listed), priorities)
                if ordinal < p.branches[offset]:
                    action_id = p.branches[offset + 1 + ordinal]
                ordinal -= p.branches[offset]
                listed += 1
        into[i] = action_id


@inline
def listed_action(p, rows, r, ordinal):
    """Return the id of the candidate action of row `r` that has the index `ordinal`.

    If that index lies beyond the listed actions, return -1 for the first branch, -2 for the second, and so
    on.
    """
    for kind in range(p.kinds.shape[0]):
        column, first, last = p.kinds[kind, KIND_COLUMN], p.kinds[kind, KIND_FIRST], p.kinds[kind, KIND_LAST]
        if column < 0:
            if ordinal < last - first:
                return np.int64(first + ordinal)
            ordinal -= last - first
            continue
        position = p.processes
        while position < rows.shape[1] and rows[r, position] >= 0:
            is_copy = position > p.processes and rows[r, position - 1] == rows[r, position]
            if not is_copy and p.message_actions[rows[r, position], column] >= 0:
                if ordinal == 0:
                    return np.int64(p.message_actions[rows[r, position], column])
                ordinal -= 1
            position += 1
    return np.int64(-1 - ordinal)


@cold_path
def branches_of(p, rows, r, action_id, priorities):
    """Return the offset in `p.branches` of an action's branches in row `r`, and updated `priorities`.

    The offset is 0 if the action is disabled or does not branch. Its reactions must already be in the tables.
    `priorities` is the mask of the priorities of the enabled actions before this one, to which the action's
    own is added if it is enabled.
    """
    action, offset = p.actions[action_id], np.int64(0)
    if priorities & URGENT and action[PRIORITY] == WAITS_FOR_URGENT:
        return offset, np.int64(priorities)
    sends, used = scratch(MAX_SENDS, np.int32), scratch(MAX_PARTS, np.int32)
    current, result = scratch(p.processes, np.int32), scratch(RESULT_SIZE, np.int64)
    for j in range(p.processes):
        current[j] = rows[r, j]
    if try_action(p, rows, r, action_id, current, sends, used, result) < 0:
        return offset, np.int64(priorities)
    for i in range(action[LAST] - action[FIRST]):
        offset = max(offset, p.branching[used[i]])
    return offset, np.int64(priorities | action[PRIORITY])
