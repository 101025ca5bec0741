"""Apply one action to one encoded state. The breadth-first and macro-step kernels share these helpers."""

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.search.compiled.kernels.hashing import find_slot, pack_key
from seatrial.checker.search.compiled.kernels.program import (
    ANY_ENABLED,
    COUNT_CHANGE,
    DELTA_BOUNDS,
    DISABLED,
    EFFECTIVE,
    EXCEEDS,
    FIRST,
    FIRST_SENT,
    FULL_BLOOM,
    KIND_COLUMN,
    KIND_FIRST,
    KIND_LAST,
    KIND_PRIORITY,
    LAST,
    LAST_SENT,
    LOWER_HALF,
    MASK_COLUMNS,
    NEXT_LOCAL,
    NO_MESSAGE,
    ONE,
    OUTCOME_BOUNDS,
    PART_EVENT,
    PART_PROCESS,
    PASSED,
    POSSIBLE,
    PRIMARY_CHANGE,
    PROGRESS,
    RESULT_BOUNDS,
    RESULT_EVENT,
    RESULT_LOCAL,
    SECONDARY_CHANGE,
    SELF_LOOPS,
    SENDS,
    UNKNOWN,
    UNTAKEN,
    URGENT,
    ZERO,
)


@inline
def lookup_outcome(p, local, event_id):
    """Return the outcome of an event in a local state, or DISABLED, UNKNOWN or REQUESTED."""
    if p.slots[event_id] >= 0:
        return p.dense[local, p.slots[event_id]]
    index = find_slot(p.map_keys, pack_key(local, event_id))
    return p.map_values[index] if p.map_keys[index] else UNKNOWN


@inline
def try_action(p, rows, r, action_id, current, sends, used, result):
    """Apply an action to the local states in `current`; return the send count, DISABLED or UNKNOWN.

    `sends` receives the messages, `used` the outcomes and `result` the exceeded bounds. On failure, `current`
    is restored from row `r`, and `result` also holds the local state and the event of the failing part.
    """
    parts, outcomes, sent = p.parts, p.outcomes, p.sent
    first, last = p.actions[action_id, FIRST], p.actions[action_id, LAST]
    count = 0
    mask = 0
    outcome = 0
    i = first
    while i < last:
        process = parts[i, PART_PROCESS]
        event_id = parts[i, PART_EVENT]
        if event_id == PASSED:
            event_id = sent[outcomes[outcome, LAST_SENT]] + process
        local = current[process]
        outcome = lookup_outcome(p, local, event_id)
        if outcome < 0:
            result[RESULT_LOCAL] = local
            result[RESULT_EVENT] = event_id
            for j in range(first, i):
                current[parts[j, PART_PROCESS]] = rows[r, parts[j, PART_PROCESS]]
            count = outcome
            break
        used[i - first] = outcome
        current[process] = outcomes[outcome, NEXT_LOCAL]
        mask |= outcomes[outcome, OUTCOME_BOUNDS]
        for j in range(outcomes[outcome, FIRST_SENT], outcomes[outcome, LAST_SENT]):
            sends[count] = sent[j]
            count += 1
        i += 1
    result[RESULT_BOUNDS] = mask
    return count


@inline
def filter_sends(rows, r, begin, end, removed, bag, sends, sent):
    """Filter ``sends[:sent]`` in place to the messages that the network accepts.

    A set network drops messages that are already in flight, not counting `removed`. Returns the number left
    and, for a multiset (`bag`), the highest resulting copy count among them.
    """
    count, max_copies = 0, 0
    for j in range(sent):
        message = sends[j]
        copies = -1 if message == removed else 0
        for k in range(begin, end):
            copies += rows[r, k] == message
        for k in range(count):
            copies += sends[k] == message
        if bag:
            max_copies = max(max_copies, copies + 1)
        elif copies > 0:
            continue
        sends[count] = message
        count += 1
    return count, max_copies


@inline
def canonical_fingerprint(p, row, current, removed, sends, count, base):
    """Return a successor's smallest fingerprint over all renamings, and the matching secondary hash.

    `base` holds both hashes of the source row under each renaming.
    """
    local_hashes, message_hashes = p.local_hashes, p.message_hashes
    best_primary, best_secondary = ZERO, ZERO
    for k in range(0, len(base), 2):
        primary, secondary = base[k], base[k + 1]
        for j in range(p.processes):
            if current[j] != row[j]:
                primary += local_hashes[current[j], k] - local_hashes[row[j], k]
                secondary += local_hashes[current[j], k + 1] - local_hashes[row[j], k + 1]
        if removed >= 0:
            primary -= message_hashes[removed, k]
            secondary -= message_hashes[removed, k + 1]
        for i in range(count):
            primary += message_hashes[sends[i], k]
            secondary += message_hashes[sends[i], k + 1]
        if k == 0 or primary < best_primary:
            best_primary, best_secondary = primary, secondary
    return best_primary, best_secondary


@kernel
def precompute(p, local_states, events, outcomes, begins, static):
    """Precompute the hash deltas and action masks for newly memoized reactions.

    ``static[begins[e]:begins[e + 1]]`` lists the static actions that start with event ``e``, each as its id
    and a flag that is 1 if it has a single part and no priority.
    """
    for i in range(events.shape[0]):
        local, outcome, mask, is_change, count = local_states[i], outcomes[i], 0, False, 0
        if outcome >= 0:
            _compute_deltas(p, local, outcome)
            mask = p.outcomes[outcome, OUTCOME_BOUNDS]
            count = p.outcomes[outcome, LAST_SENT] - p.outcomes[outcome, FIRST_SENT]
            is_change = count > 0 or p.outcomes[outcome, NEXT_LOCAL] != local
        if events[i] + 1 >= begins.shape[0]:
            continue  # only message actions use this event
        for k in range(begins[events[i]], begins[events[i] + 1]):
            action_id, is_simple = static[k, 0], static[k, 1]
            action_masks, offset = p.action_masks[local], (action_id >> 6) * MASK_COLUMNS
            bit = ONE << np.uint64(action_id & 63)
            progress = p.actions[action_id, PROGRESS]
            if outcome == DISABLED:
                action_masks[offset + POSSIBLE] &= ~bit
                action_masks[offset + EFFECTIVE] &= ~bit
            elif is_simple and not p.branching[outcome] and (progress or not count):  # SENDS implies progress
                if count:
                    action_masks[offset + SENDS] |= bit
                if mask or not is_change:
                    action_masks[offset + EXCEEDS] |= np.uint64(mask | ANY_ENABLED * progress)
                    action_masks[offset + EFFECTIVE] &= ~bit
                if mask == 0 and not is_change:
                    action_masks[offset + SELF_LOOPS] |= bit


@inline
def _compute_deltas(p, before, outcome):
    """Store in `p.deltas` how an outcome of the local state `before` changes the hashes and message count."""
    after = p.outcomes[outcome, NEXT_LOCAL]
    primary = p.local_hashes[after, 0] - p.local_hashes[before, 0]
    secondary = p.local_hashes[after, 1] - p.local_hashes[before, 1]
    bloom = ZERO
    for i in range(p.outcomes[outcome, FIRST_SENT], p.outcomes[outcome, LAST_SENT]):
        primary += p.message_hashes[p.sent[i], 0]
        secondary += p.message_hashes[p.sent[i], 1]
        bit = p.message_hashes[p.sent[i], 1] & FULL_BLOOM
        # The outcome may send a message twice. A full filter always forces the slow path.
        bloom |= FULL_BLOOM if bloom & bit else bit
    if p.bag and p.copies < 0:
        bloom = ZERO  # duplicates need no special handling
    deltas = p.deltas[outcome]
    deltas[PRIMARY_CHANGE], deltas[SECONDARY_CHANGE] = primary, bloom | (secondary & LOWER_HALF)
    deltas[COUNT_CHANGE] = p.outcomes[outcome, LAST_SENT] - p.outcomes[outcome, FIRST_SENT] + UNTAKEN
    deltas[DELTA_BOUNDS] = p.outcomes[outcome, OUTCOME_BOUNDS]


@inline
def merge(rows, r, processes, rank, removed, sends, count, into, target):
    """Write a successor's messages to row `target` of `into`, sorted by `rank` and padded with -1.

    They are the messages of row `r` of `rows`, without one copy of `removed`, and with ``sends[:count]``.
    """
    size = processes
    j = processes
    while j < rows.shape[1] and rows[r, j] >= 0:
        if rows[r, j] == removed:
            removed = NO_MESSAGE
        else:
            into[target, size] = rows[r, j]
            size += 1
        j += 1
    for i in range(count):
        message = sends[i]
        index = size
        while index > processes and rank[into[target, index - 1]] > rank[message]:
            into[target, index] = into[target, index - 1]
            index -= 1
        into[target, index] = message
        size += 1
    for j in range(size, into.shape[1]):
        into[target, j] = -1


@inline
def urgent_enabled(p, rows, r, current, sends, used, result):
    """Return 1 if an urgent action is enabled in a row, 0 if none is, or UNKNOWN as `try_action` does.

    `current` must hold the row's local states, and is left unchanged.
    """
    kinds, message_actions, processes = p.kinds, p.message_actions, p.processes
    for kind in range(len(kinds)):
        if kinds[kind, KIND_PRIORITY] != URGENT:
            continue
        column = kinds[kind, KIND_COLUMN]
        position = processes if column >= 0 else kinds[kind, KIND_FIRST]
        while position < (rows.shape[1] if column >= 0 else kinds[kind, KIND_LAST]):
            if column >= 0 and rows[r, position] < 0:
                break
            action_id = message_actions[rows[r, position], column] if column >= 0 else position
            position += 1
            if action_id < 0:
                continue
            count = try_action(p, rows, r, action_id, current, sends, used, result)
            if count == UNKNOWN:
                return UNKNOWN
            if count != DISABLED:
                for j in range(processes):
                    current[j] = rows[r, j]
                return 1
    return 0
