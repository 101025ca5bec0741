"""Building the rows of new states, and noting what they show."""

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import kernel, part
from seatrial.checker.search.compiled.kernels.hashing import key_of, remember
from seatrial.checker.search.compiled.kernels.processor import scratch
from seatrial.checker.search.compiled.kernels.program import (
    COLUMN,
    CONSUMED,
    FORM,
    GOLDEN,
    MOST_PARTS,
    MOST_SENDS,
    ONE,
    PROCESS,
    SINGLE,
)
from seatrial.checker.search.compiled.kernels.steps import add, attempt, merge


@kernel
def build(p, rows, steps, chosen, into, parents, ordinals, level_start, pairs, alls):
    """Write the rows of the chosen steps, and where each came from; mark what the new states show.

    What the properties over pairs see of two processes, and those over all of all, is remembered once.
    Returns how many rows it built: fewer than are chosen if one of these sets needs more room.
    """
    sends, used, result = scratch(MOST_SENDS, np.int32), scratch(MOST_PARTS, np.int32), scratch(3, np.int64)
    most_pairs, most_alls = (
        len(pairs.pending) - 2 * MOST_PARTS * p.processes,
        len(alls.pending) - p.views.shape[1],
    )
    for at in range(len(chosen)):
        if pairs.state[1] > most_pairs or alls.state[1] > most_alls:
            return at
        key, aid = steps.keys[chosen[at]], steps.aids[chosen[at]]
        r, removed = key >> 16, p.actions[aid, CONSUMED]
        parents[at], ordinals[at] = level_start + r, key & 0xFFFF
        old, new, action = rows[r], into[at], p.actions[aid]
        for j in range(p.processes):
            new[j] = old[j]
        if action[FORM] == SINGLE:
            first, last, count = action[PROCESS], action[PROCESS] + 1, 0
            outcome = p.outcomes[p.dense[old[first], action[COLUMN]]]
            new[first] = outcome[0]
            while outcome[2] + count < outcome[3]:
                sends[count] = p.sent[outcome[2] + count]
                count += 1
        else:
            first, last, count = 0, p.processes, attempt(p, rows, r, aid, new, sends, used, result)
        if count and not p.bag:
            count, _ = add(rows, r, p.processes, len(old), removed, 0, sends, count)
        merge(rows, r, p.processes, p.rank, removed, sends, count, into, at)
        for j in range(count):
            # To write what is there already would take the line from the other workers.
            if not p.message_seen[sends[j]]:
                p.message_seen[sends[j]] = 1
        # In the order of the processes, as the reference search: a witness is told by its first pair.
        for j in range(first, last):
            if new[j] != old[j]:
                _note(p, old, new, j, pairs, alls)
    return len(chosen)


@part
def _note(p, old, new, process, pairs, alls):
    """Note what a new row shows of a process. What looks as it did before was noted with the old row."""
    faces, views, before, local = p.faces, p.views, old[process], new[process]
    if not p.local_seen[local]:
        p.local_seen[local] = 1
    face = faces[local]
    if face != faces[before] and face >= 0:
        for j in range(p.processes):
            other = faces[new[j]]
            if other >= 0 and j != process and remember(pairs, key_of(face, other)):
                remember(pairs, key_of(other, face))
    for view in range(views.shape[1]):
        if views[local, view] != views[before, view]:
            total = np.uint64(view + 1) * GOLDEN
            for j in range(p.processes):
                total += views[new[j], view]
            if remember(alls, total or ONE):
                kept = alls.rows[alls.state[1] - 1]
                kept[0] = view
                for j in range(p.processes):
                    kept[1 + j] = new[j]
