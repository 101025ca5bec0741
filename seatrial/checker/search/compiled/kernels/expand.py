"""Generate successors: try every action in each state, and fingerprint the result.

Most successors have been visited before, so building them would be wasted work. A fingerprint is a sum of
hashes, and each memoized reaction stores the amount by which it changes that sum. A successor's fingerprint
is therefore its source's plus a *delta*, and only the new states are built later.

An action is tried on up to three paths, each more general than the last:

1. `_take` adds the delta of an action that has one part.
2. `_take_any` adds up the deltas of several parts, and handles priorities and most pruned steps.
3. `_take_slow_path` applies the action to a copy of the local states.

A delta is used only where it is exact. It may not be if a sent message is already in flight, which a Bloom
filter of the row's messages detects, or under symmetry reduction. The first use of a reaction also takes the
slow path, which flags it for the step properties.

Searches spend most of their time here. Adjacent rows are similar enough for branches to predict well, so the
code minimizes instruction count. `program` describes the data layout.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.jit.decorators import cold_path, inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.jit.primitives import flat, lowest_bit, scratch
from seatrial.checker.search.compiled.kernels.candidates import branches_of, listed_action
from seatrial.checker.search.compiled.kernels.hashing import QUEUED, add_key, pack_key
from seatrial.checker.search.compiled.kernels.program import (
    ANY_ENABLED,
    BUCKET_SHIFT,
    COLUMN,
    CONSUMED,
    COPIES_BIT,
    COUNT_CHANGE,
    DELTA_BOUNDS,
    DISABLED,
    EFFECTIVE,
    EXCEEDS,
    FIRST,
    FORM,
    HALF,
    IN_FLIGHT_BIT,
    INEXACT,
    LAST,
    LOWER_HALF,
    MASK_COLUMNS,
    MAX_PARTS,
    MAX_SENDS,
    MESSAGE_DELTA,
    ONE,
    ORDINAL_BITS,
    PART_COLUMN,
    PART_PROCESS,
    PLAIN,
    POSSIBLE,
    PRIMARY_CHANGE,
    PRIMARY_DELTA,
    PRIORITY,
    PROCESS,
    PROGRESS,
    REPEATS,
    REQUESTED,
    RESULT_BOUNDS,
    RESULT_EVENT,
    RESULT_LOCAL,
    RESULT_SIZE,
    SECONDARY_CHANGE,
    SECONDARY_DELTA,
    SENDS,
    SINGLE,
    STORED_ORDINAL_BITS,
    UNKNOWN,
    UNTAKEN,
    URGENT,
    WAITS_FOR_URGENT,
    ZERO,
)
from seatrial.checker.search.compiled.kernels.steps import canonical_fingerprint, filter_sends, try_action

# Indices into `WorkItem.counters`.
REMAINING = 0  # rows still to expand
FOUND = 1  # steps generated
BOUNDS = 2  # mask of the bounds reached
ORBITS = 3  # states represented, counting all symmetric ones
DEADLOCKED = 4  # the first deadlocked row, or -1
MISSED = 5  # reactions missing from the tables
TOO_WIDE = 6  # message slots required, if the rows are too narrow
PRUNED = 7  # steps pruned by a bound
TOO_MANY = 8  # the candidate actions of a row, if their ordinals would overflow
COUNTERS = 9

BLOOM_SENTINEL = np.uint64(1 << 63)
"""Set in every row's Bloom filter, so that even an empty one intersects a full one."""

ENABLED, RETRY, BRANCHED = 4, 8, 16
"""Row flags, combined with the priorities of the enabled actions. ENABLED: an action other than a fault was
enabled but produced no step. RETRY: the row must be expanded again. BRANCHED: an action has branches."""


class WorkItem(NamedTuple):
    """One worker's portion of a batch."""

    remaining: Any
    """int64: indices of the rows still to expand, ascending."""
    missing: Any
    """int64 [capacity, 2]: (local state, event) pairs whose reaction is unknown."""
    pruned: Any
    """int64 [capacity, 2]: (row, action) pairs pruned by a bound. An empty array turns recording off."""
    counters: Any


@kernel
def expand(p, rows, work, begin, end, steps, watched):
    """Expand the rows in ``work.remaining[begin:end]``, appending the steps within bounds to `steps`.

    Returns the index reached, which is less than `end` if `steps` is full. Known self-loops are skipped
    unless pruned steps are being recorded. A row that needs a missing reaction or a larger buffer produces no
    steps and stays in `work.remaining`. `watched` collects the net changes of processes that react more than
    once in an action, for step properties.
    """
    remaining, counters = work.remaining, work.counters
    message_slots, base = rows.shape[1] - p.processes, scratch(p.local_hashes.shape[1], np.uint64)
    messages, max_steps = (
        scratch(message_slots, np.int64),
        64 * p.action_masks.shape[1] // MASK_COLUMNS + message_slots * p.message_actions.shape[1],
    )
    max_steps += p.max_branches
    capacity = p.capacity if message_slots > p.capacity >= 0 else message_slots
    for index in range(begin, end):
        r, found, pruned = remaining[index], counters[FOUND], counters[PRUNED]
        if max(found, pruned) + max_steps > len(steps.fingerprints):
            return index
        in_flight, distinct, bloom = _hash_row(p, rows[r], base, messages)
        orbit_size = _hash_renamings(p, rows[r], in_flight, base) if len(base) > 2 else 1
        source = rows, r, in_flight, capacity - in_flight, bloom, base, base[0], base[1]
        steps_end, flags = _take_all(p, source, messages, distinct, found, work, steps, watched)
        if flags & (BRANCHED | RETRY) == BRANCHED:
            steps_end, flags = _take_branches(
                p, rows, r, in_flight, base, steps_end, flags, work, steps, watched
            )
        if flags & RETRY:
            counters[PRUNED] = pruned
            remaining[counters[REMAINING]] = r
            counters[REMAINING] += 1
            continue
        counters[FOUND] = steps_end
        counters[ORBITS] += orbit_size
        if not flags & ENABLED and (counters[DEADLOCKED] < 0 or r < counters[DEADLOCKED]):
            while found < steps_end and not p.actions[steps.action_ids[found], PROGRESS]:
                found += 1
            if found == steps_end:
                counters[DEADLOCKED] = r
    return end


@inline
def _hash_row(p, row, base, messages):
    """Write a row's hashes to `base`, and each distinct message's action offset to `messages`.

    Returns the message count, the distinct message count and the Bloom filter of the messages.
    """
    primary, secondary, bloom = ZERO, ZERO, BLOOM_SENTINEL
    for j in range(p.processes):
        hashes = p.local_hashes[row[j]]
        primary += hashes[0]
        secondary += hashes[1]
    end, distinct, previous = p.processes, 0, -1
    while end < len(row) and row[end] >= 0:
        message = row[end]
        hashes = p.message_hashes[message]
        primary += hashes[0]
        secondary += hashes[1]
        bloom |= hashes[1]
        messages[distinct] = message * p.message_actions.shape[1]
        distinct += message != previous
        previous = message
        end += 1
    base[0], base[1] = primary, secondary
    return end - p.processes, distinct, bloom >> HALF << HALF


@cold_path
def _hash_renamings(p, row, in_flight, base):
    """Write a row's hashes under every renaming to `base`, and return the size of its orbit."""
    # Orbit-stabilizer theorem: divide by the number of renamings that fix the state.
    fixed = 0
    for k in range(len(base)):
        primary = ZERO
        for j in range(p.processes + in_flight):
            primary += p.local_hashes[row[j], k] if j < p.processes else p.message_hashes[row[j], k]
        base[k] = primary
        fixed += k & 1 == 0 and primary == base[0]
    return len(base) // 2 // fixed


@inline
def _candidate_mask(p, row, in_flight, word, work):
    """Return a bit mask of the static actions worth trying in a row, and a row flag.

    The mask covers the 64 actions at offset `word` of `Program.action_masks`. Actions that are known to be
    disabled are left out. So are known self-loops and pruned actions, unless pruned steps are being recorded;
    their bounds are added to `work`. The flag is ENABLED if one of those shows that the row is not
    deadlocked, and otherwise 0.
    """
    records_pruned, bounds = len(work.pruned) > 0, work.counters[BOUNDS]
    wanted, bits, sending, exceeded = POSSIBLE if records_pruned else EFFECTIVE, ZERO, ZERO, 0
    for j in range(p.processes):
        action_masks = p.action_masks[row[j]]
        bits |= action_masks[word + wanted]
        sending |= action_masks[word + SENDS]
        exceeded |= np.int64(action_masks[word + EXCEEDS])
    work.counters[BOUNDS] = bounds | exceeded & ~ANY_ENABLED
    if p.network_bounds & ~bounds:
        bits |= sending  # a step pruned by another bound may be the first to reach a network bound
    elif in_flight == p.capacity and p.bag and not records_pruned:
        exceeded |= ANY_ENABLED if sending else 0
        bits &= ~sending  # the network is full, and its bounds are already recorded as reached
    return bits, ENABLED if exceeded & ANY_ENABLED else 0


@inline
def _take_all(p, source, messages, distinct, found, work, steps, watched):
    """Write a row's steps starting at index `found`. Return the next free index and the row flags.

    `source` is (rows, row index, message count, free message slots, Bloom filter, hashes under all renamings,
    primary hash, secondary hash).
    """
    rows, r, in_flight = source[0], source[1], source[2]
    segments, message_actions, flags, key = p.segments, flat(p.message_actions), 0, r << ORDINAL_BITS
    for index in range(len(segments)):
        segment = segments[index]
        word, first, last = segment[0], segment[1], segment[2]
        if word >= 0:  # static actions
            bits, skipped_flags = _candidate_mask(p, rows[r], in_flight, word, work)
            # Keep the bits of actions `first` to `last`, shifted down to bit 0.
            bits = bits << np.uint64(-last & 63) >> np.uint64((first - last) & 63)
            flags |= skipped_flags
            while bits:
                i = lowest_bit(bits)
                found, flags = _take(p, source, first + i, key + i, found, flags, work, steps, watched)
                bits &= bits - ONE
            key += last - first
            continue
        i = 0
        while distinct and first < last:  # one loop for kinds and messages: most rows have few
            action_id = message_actions[messages[i] + first]
            if action_id >= 0:
                found, flags = _take(p, source, action_id, key, found, flags, work, steps, watched)
                key += 1
            i += 1
            if i == distinct:
                first, i = first + 1, 0
    return found, flags


@cold_path
def _take_branches(p, rows, r, in_flight, base, found, flags, work, steps, watched):
    """Write the steps for the branches of row `r`'s actions, after the steps that `_take_all` has written.

    Like that function, start at index `found` of `steps`, and return the next free index and the row flags.
    """
    listed = 0
    while listed_action(p, rows, r, listed) >= 0:
        listed += 1
    ordinal, priorities = listed, 0
    for index in range(listed):
        offset, priorities = branches_of(p, rows, r, listed_action(p, rows, r, index), priorities)
        if offset and offset != p.start_branches and ordinal + p.branches[offset] > 1 << STORED_ORDINAL_BITS:
            work.counters[TOO_MANY] = ordinal + p.branches[offset]
            return found, flags | RETRY
        for i in range(p.branches[offset]):
            action_id = p.branches[offset + 1 + i]
            status, primary, secondary = _take_slow_path(
                p, rows, r, action_id, in_flight, base, work, watched
            )
            if status == 0:
                _write(steps, found, action_id, (r << ORDINAL_BITS) + ordinal, primary, secondary)
                found += 1
            elif status != DISABLED:
                flags |= ENABLED * p.actions[action_id, PROGRESS] if status == ENABLED else status
            ordinal += 1
    return found, flags


@inline
def _take(p, source, action_id, key, found, flags, work, steps, watched):
    """Try one action, and write its step at index `found` of `steps` if it is enabled and within bounds.

    Return the next free index and the updated row flags. This is the fast path, for an action with a single
    part and an exact delta. Any other goes to `_take_any`.
    """
    rows, r, _, spare, bloom, _base, row_primary, row_secondary = source
    action, row = p.actions[action_id], rows[r]
    if action[FORM] == SINGLE:
        outcome = p.dense[row[action[PROCESS]], action[COLUMN]]
        if outcome >= 0:
            deltas = p.deltas[outcome]
            if (
                np.int64(deltas[COUNT_CHANGE]) + action[MESSAGE_DELTA] <= spare
                and not deltas[SECONDARY_CHANGE] & bloom | deltas[DELTA_BOUNDS]
            ):
                primary, secondary = (
                    np.uint64(action[PRIMARY_DELTA]) + deltas[PRIMARY_CHANGE],
                    np.uint64(action[SECONDARY_DELTA]) + deltas[SECONDARY_CHANGE],
                )
                _write(steps, found, action_id, key, row_primary + primary, row_secondary + secondary)
                return found + 1, flags
        elif outcome == DISABLED:
            return found, flags
    return _take_any(p, source, action_id, key, found, flags, work, steps, watched)


@inline
def _take_any(p, source, action_id, key, found, flags, work, steps, watched):
    """Like `_take`, for an action of any form."""
    rows, r, in_flight, spare, bloom, base, row_primary, row_secondary = source
    action, row = p.actions[action_id], rows[r]
    if flags & URGENT and action[PRIORITY] == WAITS_FOR_URGENT:
        return found, flags
    outcome, primary, secondary, added, mask = _sum_deltas(p, row, action, bloom)
    if outcome == DISABLED:
        return found, flags
    primary, secondary = primary + row_primary, secondary + row_secondary
    if mask or added > spare:
        after = added + in_flight
        is_exact = after < INEXACT
        mask |= IN_FLIGHT_BIT * (is_exact and after % UNTAKEN > p.capacity >= 0)
        # A pruned step needs the slow path only if it may reach a bound for the first time.
        possible_bounds = mask if is_exact else mask | p.network_bounds
        if mask and not possible_bounds & ~work.counters[BOUNDS] and not len(work.pruned):
            return found, flags | ENABLED * action[PROGRESS] | action[PRIORITY]
        outcome, primary, secondary = _take_slow_path(p, rows, r, action_id, in_flight, base, work, watched)
        if outcome == ENABLED:
            return found, flags | ENABLED * action[PROGRESS] | action[PRIORITY]
        if outcome:
            # An unknown urgent action may be enabled, so actions that wait for it must not be taken yet.
            return found, flags | (0 if outcome == DISABLED else outcome | action[PRIORITY])
    _write(steps, found, action_id, key, primary, secondary)
    return found + 1, flags | action[PRIORITY]


@inline
def _write(steps, index, action_id, key, primary, secondary):
    steps.keys[index], steps.action_ids[index] = key, action_id
    steps.fingerprints[index], steps.buckets[index] = primary or ONE, (secondary & LOWER_HALF) >> BUCKET_SHIFT


@inline
def _sum_deltas(p, row, action, bloom):
    """Add up the precomputed effects of an action's parts in a row.

    Returns the last outcome that was looked up, the changes in the primary hash, the secondary hash and the
    message count, and the mask of exceeded bounds. The change in the count includes the flag INEXACT if the
    sums cannot be trusted, and UNTAKEN if an outcome is used for the first time.
    """
    primary, secondary, added, mask = (
        np.uint64(action[PRIMARY_DELTA]),
        np.uint64(action[SECONDARY_DELTA]),
        action[MESSAGE_DELTA],
        0,
    )
    outcome = p.dense[row[action[PROCESS]], action[COLUMN]] if action[FORM] <= PLAIN else UNKNOWN
    index = action[FIRST]
    while outcome >= 0 and not (p.max_branches and p.branching[outcome]):
        deltas = p.deltas[outcome]
        primary += deltas[PRIMARY_CHANGE]
        secondary += deltas[SECONDARY_CHANGE]
        added += np.int64(deltas[COUNT_CHANGE])
        mask |= np.int64(deltas[DELTA_BOUNDS])
        if (bloom & deltas[SECONDARY_CHANGE]) >> HALF:  # a sent message may already be in flight
            added += INEXACT
        index += 1
        if index == action[LAST]:
            return outcome, primary, secondary, added, mask
        bloom |= deltas[SECONDARY_CHANGE]
        outcome = p.dense[row[p.parts[index, PART_PROCESS]], p.parts[index, PART_COLUMN]]
    return outcome, ZERO, ZERO, INEXACT, 0


@cold_path
def _take_slow_path(p, rows, r, action_id, in_flight, base, work, watched):
    """Apply an action part by part, recording missing reactions and changes for the step properties.

    Returns a status and the successor's two hashes. The status is 0 on success, DISABLED, ENABLED if a bound
    prunes the step, BRANCHED, or RETRY.
    """
    sends, used = scratch(MAX_SENDS, np.int32), scratch(MAX_PARTS, np.int32)
    result = scratch(RESULT_SIZE, np.int64)
    current, counters, action = scratch(p.processes, np.int32), work.counters, p.actions[action_id]
    for j in range(p.processes):
        current[j] = rows[r, j]
    count = try_action(p, rows, r, action_id, current, sends, used, result)
    mask, local, event = result[RESULT_BOUNDS], result[RESULT_LOCAL], result[RESULT_EVENT]
    if count == UNKNOWN and counters[MISSED] < len(work.missing):  # otherwise the retry reports it
        work.missing[counters[MISSED], 0], work.missing[counters[MISSED], 1] = local, event
        counters[MISSED] += 1
        if p.slots[event] >= 0:
            p.dense[local, p.slots[event]] = REQUESTED
    if count < 0 or watched.sizes[QUEUED] + MAX_PARTS > len(watched.pending):
        return DISABLED if count == DISABLED else RETRY, ZERO, ZERO
    if p.max_branches:
        for i in range(action[LAST] - action[FIRST]):
            if p.branching[used[i]]:  # never marked as taken, so it always comes here
                return BRANCHED, ZERO, ZERO
    removed = action[CONSUMED]
    count, copies = filter_sends(rows, r, p.processes, p.processes + in_flight, removed, p.bag, sends, count)
    after = in_flight + count - (removed >= 0)
    mask |= (copies > p.copies > 0) * COPIES_BIT | (after > p.capacity >= 0) * IN_FLIGHT_BIT
    if mask:
        counters[BOUNDS] |= mask
        if len(work.pruned):
            work.pruned[counters[PRUNED], 0], work.pruned[counters[PRUNED], 1] = r, action_id
            counters[PRUNED] += 1
        return ENABLED, ZERO, ZERO
    if after > rows.shape[1] - p.processes:
        counters[TOO_WIDE] = max(counters[TOO_WIDE], after)
        return RETRY, ZERO, ZERO
    for i in range(action[LAST] - action[FIRST]):
        if action[FORM] == REPEATS:  # no single outcome describes the process's net change
            process = p.parts[action[FIRST] + i, PART_PROCESS]
            old, new = rows[r, process], current[process]
            if old != new and p.steps_watched[old]:
                add_key(watched, pack_key(old, new))
        elif not p.taken[used[i]]:
            p.taken[used[i]] = 1  # a benign race: all workers write the same value
            p.deltas[used[i], COUNT_CHANGE] &= ~np.uint64(UNTAKEN)
    primary, secondary = canonical_fingerprint(p, rows[r], current, removed, sends, count, base)
    return 0, primary, secondary
