"""The random-walk kernel: take randomly chosen actions, without a visited set.

Each run depends only on the seed and its index, so it can be reproduced.
"""

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.jit.primitives import scratch
from seatrial.checker.search.compiled.kernels.hashing import find_slot, pack_key
from seatrial.checker.search.compiled.kernels.program import (
    CONSUMED,
    FIRST,
    FORM,
    GOLDEN,
    LAST,
    MAX_PARTS,
    MAX_SENDS,
    NO_MESSAGE,
    ONE,
    REPEATS,
    UNKNOWN,
    WAITS_FOR_URGENT,
    ZERO,
)
from seatrial.checker.search.compiled.kernels.steps import (
    filter_sends,
    merge,
    try_action,
    urgent_enabled,
)

# Indices into `state`: current run and step, random generator state, reason for returning, queued checks,
# total steps, the missing reaction, the required message slots, and the witnesses reached in this run.
RUN, STEP, RANDOM, STATUS, CHECKS, TAKEN, LOCAL, EVENT, WIDTH, SEEN, STATE_SIZE = range(11)

DONE, TABLE_MISS, TOO_NARROW, CHECKS_QUEUED = range(4)

# Kinds of queued property check.
CHECK_LOCAL, CHECK_MESSAGE, CHECK_PAIR, CHECK_GLOBAL, CHECK_OUTCOME, CHECK_STEP, VIEW = range(7)
"""A check of global properties has the kind ``CHECK_GLOBAL + VIEW * view_index``."""

TRIES = 48
"""Attempts at rejection sampling before all actions are enumerated."""


@inline
def mix64(number):
    """Scramble a 64-bit integer with the SplitMix64 finalizer."""
    number = (number ^ (number >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
    number = (number ^ (number >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
    return number ^ (number >> np.uint64(31))


def max_checks_per_step(processes, views):
    """Return the maximum number of checks that one step can queue."""
    return 2 * processes * processes + processes * (3 + views) + MAX_PARTS + MAX_SENDS


@inline
def _queue_check(checks, state, kind, key):
    """Queue a new property argument for evaluation in Python."""
    checks[state[CHECKS], 0] = kind
    checks[state[CHECKS], 1] = np.int64(key)
    state[CHECKS] += 1


@kernel
def walk(
    p, first_row, rows, runs, steps, seed, weights, omit_probability,
    local_bits, message_bits, outcome_bits, pairs, pair_bits, combinations, combination_bits,
    step_keys, step_bits,
    checks, run_bits, kinds_taken, record, state,
):  # fmt: skip
    """Perform up to `runs` runs of up to `steps` steps, returning early when Python is needed.

    ``rows[0]`` is the current state and ``rows[1]`` is scratch space. `weights` has one row per action kind:
    its weight in even runs, its weight in odd runs, and whether the weight is per kind rather than per
    action. Each run omits each kind with `omit_probability`. `record` receives the run's actions.

    The ``*_bits`` arrays cache the witnesses that each property argument satisfies, and `run_bits`
    accumulates them per run. A step that meets an uncached argument queues it in `checks` and returns, so
    that later runs can use the result and no step follows a violation.
    """
    actions, parts = p.actions, p.parts
    kinds, message_actions, taken, rank = p.kinds, p.message_actions, p.taken, p.rank
    local_seen, message_seen, projections, views = p.local_seen, p.message_seen, p.projections, p.views
    processes, bag, capacity, max_copies = p.processes, p.bag, p.capacity, p.copies
    width = rows.shape[1]
    current = scratch(processes, np.int32)
    sends = scratch(MAX_SENDS, np.int32)
    used = scratch(MAX_PARTS, np.int32)
    result = scratch(3, np.int64)
    enabled = scratch(2, np.int64)
    kind_count = kinds.shape[0]
    cumulative = scratch(kind_count, np.float64)
    while state[RUN] < runs:
        if state[STEP] == 0:
            for j in range(width):
                rows[0, j] = first_row[j]
            state[RANDOM] = np.int64(mix64(np.uint64(seed) + np.uint64(state[RUN] + 1) * GOLDEN))
            state[SEEN] = 0
        while state[STEP] < steps:
            in_flight = 0
            while processes + in_flight < width and rows[0, processes + in_flight] >= 0:
                in_flight += 1
            for j in range(processes):
                current[j] = rows[0, j]
            # The omitted kinds derive from the run's seed, so they are the same at every step.
            total_weight = 0.0
            omit_random = mix64(np.uint64(seed) ^ mix64(np.uint64(state[RUN] + 1) * GOLDEN))
            for k in range(kind_count):
                size = in_flight if kinds[k, 0] >= 0 else kinds[k, 2] - kinds[k, 1]
                weight = weights[k, state[RUN] & 1] * (min(size, 1) if weights[k, 2] else size)
                if omit_probability > 0.0:
                    omit_random = mix64(omit_random + GOLDEN)
                    if np.float64(omit_random >> np.uint64(11)) * 2.0**-53 < omit_probability:
                        weight = 0.0
                total_weight += weight
                cumulative[k] = total_weight
            random = np.uint64(state[RANDOM])
            chosen = -1
            count = 0
            removed = NO_MESSAGE
            chosen_kind = 0
            tries = 0
            number_enabled = 0
            weight_enabled = 0.0
            scan_kind, scan_index = 0, 0
            urgent = -1
            # Try rejection sampling first, then enumerate the enabled actions.
            while chosen < 0:
                kind, index = 0, 0
                scanning = tries >= TRIES or total_weight <= 0.0
                if not scanning:
                    tries += 1
                    random += GOLDEN
                    draw = np.float64(mix64(random) >> np.uint64(11)) * 2.0**-53 * total_weight
                    while kind < kind_count - 1 and cumulative[kind] <= draw:
                        kind += 1
                    before = cumulative[kind - 1] if kind > 0 else 0.0
                    size = in_flight if kinds[kind, 0] >= 0 else kinds[kind, 2] - kinds[kind, 1]
                    if cumulative[kind] <= before or size == 0:
                        continue
                    index = min(size - 1, np.int64((draw - before) / (cumulative[kind] - before) * size))
                else:
                    while scan_kind < kind_count:
                        size = (
                            in_flight
                            if kinds[scan_kind, 0] >= 0
                            else kinds[scan_kind, 2] - kinds[scan_kind, 1]
                        )
                        before = cumulative[scan_kind - 1] if scan_kind > 0 else 0.0
                        if scan_index < size and cumulative[scan_kind] > before:
                            break
                        scan_kind += 1
                        scan_index = 0
                    if scan_kind == kind_count:
                        break
                    kind, index = scan_kind, scan_index
                    scan_index += 1
                if kinds[kind, 0] >= 0:
                    if index > 0 and rows[0, processes + index - 1] == rows[0, processes + index]:
                        continue
                    action_id = message_actions[rows[0, processes + index], kinds[kind, 0]]
                    if action_id < 0:
                        continue
                else:
                    action_id = kinds[kind, 1] + index
                if kinds[kind, 3] == WAITS_FOR_URGENT:
                    if urgent < 0:
                        urgent = urgent_enabled(p, rows, 0, current, sends, used, result)
                        if urgent == UNKNOWN:
                            state[LOCAL], state[EVENT] = result[1], result[2]
                            state[STATUS] = TABLE_MISS
                            return
                    if urgent == 1:
                        continue
                sending = try_action(p, rows, 0, action_id, current, sends, used, result)
                if sending == UNKNOWN:
                    state[LOCAL], state[EVENT] = result[1], result[2]
                    state[STATUS] = TABLE_MISS
                    return
                if sending < 0:
                    continue
                if not result[0]:
                    removed = actions[action_id, CONSUMED]
                    end = processes + in_flight
                    too_many = False
                    if sending > 0:
                        sending, copies = filter_sends(rows, 0, processes, end, removed, bag, sends, sending)
                        too_many = copies > max_copies > 0
                    after = in_flight + sending - (1 if removed >= 0 else 0)
                    if not too_many and (capacity < 0 or after <= capacity):
                        if after > width - processes:
                            state[WIDTH] = after
                            state[STATUS] = TOO_NARROW
                            return
                        if not scanning:
                            chosen, chosen_kind, count = action_id, kind, sending
                            continue
                        # Weighted reservoir sampling.
                        before = cumulative[scan_kind - 1] if scan_kind > 0 else 0.0
                        weight = (cumulative[scan_kind] - before) / size
                        weight_enabled += weight
                        number_enabled += 1
                        random += GOLDEN
                        if np.float64(mix64(random) >> np.uint64(11)) * 2.0**-53 * weight_enabled < weight:
                            enabled[0], enabled[1] = action_id, kind
                for j in range(actions[action_id, FIRST], actions[action_id, LAST]):
                    current[parts[j, 0]] = rows[0, parts[j, 0]]
            if chosen < 0 and number_enabled > 0:
                # Apply the sampled action, which is known to be enabled.
                chosen, chosen_kind = enabled[0], enabled[1]
                count = try_action(p, rows, 0, chosen, current, sends, used, result)
                removed = actions[chosen, CONSUMED]
                end = processes + in_flight
                count, _ = filter_sends(rows, 0, processes, end, removed, bag, sends, count)
            state[RANDOM] = np.int64(random)
            if chosen < 0:
                break
            for j in range(processes):
                rows[1, j] = current[j]
            merge(rows, 0, processes, rank, removed, sends, count, rows, 1)
            record[state[STEP]] = chosen
            kinds_taken[chosen_kind] += 1
            state[TAKEN] += 1
            state[STEP] += 1
            seen = state[SEEN]
            if actions[chosen, FORM] == REPEATS:
                for j in range(processes):
                    old, new = rows[0, j], rows[1, j]
                    if old != new and p.steps_watched[old]:
                        key = pack_key(old, new)
                        slot = find_slot(step_keys, key)
                        if step_keys[slot] == ZERO:
                            step_keys[slot] = key
                            _queue_check(checks, state, CHECK_STEP, key)
                        seen |= step_bits[slot]
            else:
                for i in range(actions[chosen, LAST] - actions[chosen, FIRST]):
                    outcome = used[i]
                    if not taken[outcome]:
                        taken[outcome] = 1
                        _queue_check(checks, state, CHECK_OUTCOME, outcome)
                    seen |= outcome_bits[outcome]
            for i in range(count):
                if not message_seen[sends[i]]:
                    message_seen[sends[i]] = 1
                    _queue_check(checks, state, CHECK_MESSAGE, sends[i])
                seen |= message_bits[sends[i]]
            changed = False
            for j in range(processes):
                a = rows[1, j]
                if a == rows[0, j]:
                    continue
                changed = True
                if not local_seen[a]:
                    local_seen[a] = 1
                    _queue_check(checks, state, CHECK_LOCAL, a)
                seen |= local_bits[a]
                projection = projections[a]
                if projection < 0:
                    continue
                for k in range(processes):
                    other = projections[rows[1, k]]
                    if other < 0 or k == j:
                        continue
                    for order in range(2):
                        x, y = (projection, other) if order == 0 else (other, projection)
                        key = pack_key(x, y)
                        slot = find_slot(pairs, key)
                        if pairs[slot] == ZERO:
                            pairs[slot] = key
                            _queue_check(checks, state, CHECK_PAIR, key)
                        seen |= pair_bits[slot]
            if changed:
                for view in range(views.shape[1]):
                    key = np.uint64(view + 1) * GOLDEN
                    for j in range(processes):
                        key += views[rows[1, j], view]
                    if key == ZERO:
                        key = ONE
                    slot = find_slot(combinations, key)
                    if combinations[slot] == ZERO:
                        combinations[slot] = key
                        _queue_check(checks, state, CHECK_GLOBAL + VIEW * view, key)
                    seen |= combination_bits[slot]
            state[SEEN] = seen
            for j in range(width):
                rows[0, j] = rows[1, j]
            if state[CHECKS] > 0:
                state[STATUS] = CHECKS_QUEUED
                return
        run_bits[state[RUN]] |= state[SEEN]
        state[RUN] += 1
        state[STEP] = 0
    state[STATUS] = DONE
