"""Building the rows of new states, and noting what they show."""

import numpy as np

from seatrial.checker.search.compiled.kernels.hashing import remember
from seatrial.checker.search.compiled.kernels.kept import kernel
from seatrial.checker.search.compiled.kernels.processor import scratch
from seatrial.checker.search.compiled.kernels.program import (
    GOLDEN,
    HALF,
    MOST_PARTS,
    MOST_SENDS,
    ONE,
    PLAIN,
)
from seatrial.checker.search.compiled.kernels.steps import add, attempt, merge


@kernel
def build(
    p, rows, keys, aids, chosen, begin, end, into, offset, parents, ordinals, level_start,
    pairs, pairs_pending, pairs_state, alls, alls_pending, alls_rows, alls_state,
):  # fmt: skip
    """Write the rows of the chosen steps, and where each came from; mark what the new states show.

    What the properties over pairs see of two processes, and those over all of all, is remembered once.
    """
    actions, dense, outcomes, sent = p.actions, p.dense, p.outcomes, p.sent
    rank, local_seen, message_seen, faces, views = p.rank, p.local_seen, p.message_seen, p.faces, p.views
    processes, bag = p.processes, p.bag
    current = scratch(processes, np.int32)
    sends = scratch(MOST_SENDS, np.int32)
    used = scratch(MOST_PARTS, np.int32)
    result = scratch(3, np.int64)
    for c in range(begin, end):
        i = chosen[c]
        r = np.uint64(keys[i] >> 16)
        at = np.uint64(offset + c - begin)
        aid = np.uint32(aids[i])
        for j in range(processes):
            current[j] = rows[r, j]
        removed = actions[aid, 2]
        if actions[aid, 3] == PLAIN and actions[aid, 1] == actions[aid, 0] + 1:
            process = np.uint32(actions[aid, 4])
            outcome = np.uint32(dense[np.uint32(rows[r, process]), np.uint32(actions[aid, 5])])
            current[process] = outcomes[outcome, 0]
            first_sent = outcomes[outcome, 2]
            count = outcomes[outcome, 3] - first_sent
            for j in range(count):
                sends[j] = sent[first_sent + j]
        else:
            count = attempt(p, rows, r, aid, current, sends, used, result)
        if count and not bag:
            upto_message = processes
            while upto_message < rows.shape[1] and rows[r, upto_message] >= 0:
                upto_message += 1
            count, _ = add(rows, r, processes, upto_message, removed, bag, sends, 0, count, sends)
        for j in range(processes):
            into[at, j] = current[j]
        merge(rows, r, processes, rank, removed, sends, count, into, at)
        parents[c] = level_start + r
        ordinals[c] = keys[i] & 0xFFFF
        for j in range(count):
            # To write what is there already would take the line from the other workers.
            if not message_seen[sends[j]]:
                message_seen[sends[j]] = 1
        for j in range(processes):
            local = np.uint32(current[j])
            if local == np.uint32(rows[r, j]):
                continue
            if not local_seen[local]:
                local_seen[local] = 1
            # What looks as it did before was remembered with the state that this one was found from.
            a = faces[local]
            if a >= 0 and a != faces[np.uint32(rows[r, j])]:
                for k in range(processes):
                    b = faces[np.uint32(current[k])]
                    if b >= 0 and k != j:
                        key = ((np.uint64(a) << HALF) | np.uint64(b)) + ONE
                        remember(pairs, key, pairs_pending, pairs_state)
                        key = ((np.uint64(b) << HALF) | np.uint64(a)) + ONE
                        remember(pairs, key, pairs_pending, pairs_state)
        for view in range(views.shape[1]):
            total, before = np.uint64(view + 1) * GOLDEN, np.uint64(view + 1) * GOLDEN
            for j in range(processes):
                total += views[np.uint32(current[j]), view]
                before += views[np.uint32(rows[r, j]), view]
            if total != before and remember(alls, max(total, ONE), alls_pending, alls_state):
                kept = alls_state[1] - 1
                alls_rows[kept, 0] = view
                for j in range(processes):
                    alls_rows[kept, 1 + j] = current[j]
