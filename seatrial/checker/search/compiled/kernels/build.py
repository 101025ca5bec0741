"""Materialize the rows of new states, and queue their contents for property checking."""

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.jit.primitives import scratch
from seatrial.checker.search.compiled.kernels.hashing import QUEUED, add_key, pack_key
from seatrial.checker.search.compiled.kernels.program import (
    COLUMN,
    CONSUMED,
    FIRST_SENT,
    FORM,
    GOLDEN,
    LAST_SENT,
    MAX_PARTS,
    MAX_SENDS,
    NEXT_LOCAL,
    ONE,
    ORDINAL_BITS,
    ORDINAL_MASK,
    PROCESS,
    RESULT_SIZE,
    SINGLE,
    STORED_ORDINAL_BITS,
)
from seatrial.checker.search.compiled.kernels.steps import filter_sends, merge, try_action


@kernel
def build(p, rows, steps, chosen, into, parents, ordinals, level_start, pairs, combinations):
    """Build the successor states of the `chosen` steps, and queue their new property arguments.

    Args:
        p: The `Program`.
        rows: The block of source states.
        steps: A `StepBuffer` of steps from those rows.
        chosen: The indices in `steps` of the steps to build.
        into: Receives the row of each successor.
        parents: Receives the index of each source state in its level.
        ordinals: Receives the index of each action among the candidates of its source state.
        level_start: The index of ``rows[0]`` in its level.
        pairs: A key set that receives the new arguments of pairwise properties.
        combinations: The same for global properties, which take one local state per process.

    Returns:
        The number of rows built, which is less than ``len(chosen)`` if either set is full.
    """
    sends, used = scratch(MAX_SENDS, np.int32), scratch(MAX_PARTS, np.int32)
    result = scratch(RESULT_SIZE, np.int64)
    max_pairs, max_combinations = (
        len(pairs.pending) - 2 * MAX_PARTS * p.processes,
        len(combinations.pending) - p.views.shape[1],
    )
    for index in range(len(chosen)):
        if pairs.sizes[QUEUED] > max_pairs or combinations.sizes[QUEUED] > max_combinations:
            return index
        key, action_id = steps.keys[chosen[index]], steps.action_ids[chosen[index]]
        r, removed = key >> ORDINAL_BITS, p.actions[action_id, CONSUMED]
        parents[index] = level_start + r + ((key & ORDINAL_MASK) >> STORED_ORDINAL_BITS)
        ordinals[index] = key & ((1 << STORED_ORDINAL_BITS) - 1)
        old, new, action = rows[r], into[index], p.actions[action_id]
        for j in range(p.processes):
            new[j] = old[j]
        if action[FORM] == SINGLE:
            first, last, count = action[PROCESS], action[PROCESS] + 1, 0
            outcome = p.outcomes[p.dense[old[first], action[COLUMN]]]
            new[first] = outcome[NEXT_LOCAL]
            while outcome[FIRST_SENT] + count < outcome[LAST_SENT]:
                sends[count] = p.sent[outcome[FIRST_SENT] + count]
                count += 1
        else:
            first, last, count = 0, p.processes, try_action(p, rows, r, action_id, new, sends, used, result)
        if count and not p.bag:
            count, _ = filter_sends(rows, r, p.processes, len(old), removed, 0, sends, count)
        merge(rows, r, p.processes, p.rank, removed, sends, count, into, index)
        for j in range(count):
            # A redundant write would invalidate the cache line for the other workers.
            if not p.message_seen[sends[j]]:
                p.message_seen[sends[j]] = 1
        # Use the reference search's process order: a witness's description comes from its first pair.
        for j in range(first, last):
            if new[j] != old[j]:
                _queue_checks(p, old, new, j, pairs, combinations)
    return len(chosen)


@inline
def _queue_checks(p, old, new, process, pairs, combinations):
    """Queue the property arguments that involve `process`, which differs between the rows `old` and `new`.

    A projection that has not changed is skipped, because it was queued with the parent state.
    """
    projections, views, before, local = p.projections, p.views, old[process], new[process]
    if not p.local_seen[local]:
        p.local_seen[local] = 1
    projection = projections[local]
    if projection != projections[before] and projection >= 0:
        for j in range(p.processes):
            other = projections[new[j]]
            if other >= 0 and j != process and add_key(pairs, pack_key(projection, other)):
                add_key(pairs, pack_key(other, projection))
    for view in range(views.shape[1]):
        if views[local, view] != views[before, view]:
            total = np.uint64(view + 1) * GOLDEN
            for j in range(p.processes):
                total += views[new[j], view]
            if add_key(combinations, total or ONE):
                entry = combinations.rows[combinations.sizes[QUEUED] - 1]
                entry[0] = view  # followed by the local states
                for j in range(p.processes):
                    entry[1 + j] = new[j]
