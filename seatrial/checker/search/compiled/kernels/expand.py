"""Expanding rows: every action of each, and the fingerprint of the state it leads to.

It is more than 300 lines: most are one loop, as it is what a search spends its time on.
"""

import numpy as np

from seatrial.checker.search.compiled.kernels.hashing import remember
from seatrial.checker.search.compiled.kernels.kept import kernel, seldom
from seatrial.checker.search.compiled.kernels.processor import flat, lowest_bit, scratch
from seatrial.checker.search.compiled.kernels.program import (
    ALL_MARKS,
    ASKED,
    BUCKET_SHIFT,
    BUCKETS,
    COPIES_BIT,
    DISABLED,
    EIGHT,
    FIVE,
    FOUR,
    HALF,
    IN_FLIGHT_BIT,
    LOWER_HALF,
    MOST_PARTS,
    MOST_SENDS,
    ONE,
    PATIENT,
    PLAIN,
    REPEATS,
    SIX,
    SIXTEEN,
    SOME,
    THREE,
    TWO,
    UNKNOWN,
    URGENT,
    ZERO,
)
from seatrial.checker.search.compiled.kernels.steps import add, attempt, least_print

# What `expand` writes into its counters: see there.
LEFT, FOUND, STEPS, BOUNDS, ORBITS, STUCK, MISSED, TOO_WIDE, TOO_MANY, FORBIDDEN, PASSES, COUNTERS = range(12)

ANY_MARK = np.uint64(1 << 63)
"""Every row has it: so it has a mark in common with an outcome that has all."""

MASK, LOCAL, EVENT, MORE, TAKEN, RESULTS = range(6)
"""What `_closely` writes of an action: the bounds that it exceeds; for which local state and event the
reaction is unknown; how many messages there are more; whether all its reactions are marked as taken."""


@kernel
def expand(
    p, rows, which, count, prints, buckets, keys, aids, recent, tally, missing, steps, steps_pending,
    steps_state, forbidden, counters,
):  # fmt: skip
    """Take every action of the first `count` rows that `which` has; write what each leads to, in order.

    For each step within the bounds: the fingerprint and bucket of the state it leads to, the key (row << 16 |
    place of the action among the candidates), the action. What leads to a state that was found a moment ago
    is only counted: `recent` has fingerprints of each bucket, as many as a power of two. `tally` counts how
    often each action was taken, but for those that change nothing: these are not looked at.

    The counters say how many steps were FOUND so far, how many STEPS there were in all, which BOUNDS were
    reached, how many states the rows stand for with all renamings (ORBITS), which row is STUCK (-1: none),
    how many steps are FORBIDDEN by a bound. Rows that lack something are LEFT, in the beginning of `which`:
    reactions are MISSED, rows must be as wide as TOO_WIDE says, or there are TOO_MANY steps for the buffers.
    """
    # Arrays of one dimension and indices without a sign: else most of the time goes into finding the place in
    # an array.
    actions, dense, outcomes, weights = flat(p.actions), flat(p.dense), flat(p.outcomes), flat(p.weights)
    abouts, parts, sending = flat(p.about), flat(p.parts), flat(p.sends)
    segments, exceeds = p.segments, p.exceeds
    notes_forbidden = forbidden.shape[0] > 0
    offers = flat(p.offers) if notes_forbidden else flat(p.moves)
    local_numbers, message_numbers, cells = flat(p.local_numbers), flat(p.message_numbers), flat(rows)
    taken, capacity = p.taken, p.capacity
    processes, columns, width = np.uint64(p.processes), np.uint64(p.dense.shape[1]), np.uint64(rows.shape[1])
    words, about_kinds = np.uint64(p.offers.shape[1]), np.uint64(p.about.shape[1])
    numbers, is_symmetric = np.uint64(p.local_numbers.shape[1]), p.local_numbers.shape[1] > 2
    room = rows.shape[1] - p.processes
    most_in_flight = capacity if capacity >= 0 else np.int64(1) << 40
    of_network = (IN_FLIGHT_BIT if capacity >= 0 else 0) | (COPIES_BIT if p.bag and p.copies > 0 else 0)
    # In a bag without a bound on copies, it does not matter what is there already.
    all_marks = ALL_MARKS if not p.bag or p.copies > 0 else ZERO
    result = scratch(RESULTS, np.int64)
    base = scratch(p.local_numbers.shape[1], np.uint64)
    sums = scratch(2, np.uint64)
    plainest = -1 if is_symmetric else PLAIN
    offered = scratch(p.offers.shape[1], np.uint64)
    found, most_found = np.uint64(counters[FOUND]), np.uint64(len(prints))
    bounds, orbits, beyond = counters[BOUNDS], counters[ORBITS], counters[FORBIDDEN]
    # Rows that were left come after others that are behind them: then, what is recent may have to be first.
    recent_ones = np.uint64(len(recent) // BUCKETS)
    skips = counters[PASSES] == 0 and not notes_forbidden
    taken_here = scratch(64 * p.offers.shape[1] + rows.shape[1] * (p.about.shape[1] + 1), np.int32)
    left, taken_in_all = 0, ZERO
    counters[MISSED], counters[TOO_WIDE], counters[TOO_MANY] = 0, 0, 0
    for place_of_row in range(count):
        r = which[place_of_row]
        if counters[TOO_MANY]:
            which[left] = r
            left += 1
            continue
        found_before, beyond_before, bounds_before, here = found, beyond, bounds, ZERO
        row = np.uint64(r) * width
        first_message = row + processes
        first_base, second_base, marks, exceeded = ZERO, ZERO, ANY_MARK, 0
        # What exceeds another bound and sends something may show that one of the network is reached.
        is_known = notes_forbidden or bounds & of_network == of_network
        for word in range(words):
            offered[word] = ZERO
        for at in range(row, first_message):
            local = np.uint64(cells[at])
            first_base += local_numbers[local * numbers]
            second_base += local_numbers[local * numbers + ONE]
            exceeded |= exceeds[local]
            for word in range(words):
                offered[word] |= offers[local * words + word]
                if not is_known:
                    offered[word] |= sending[local * words + word]
        end_of_row = first_message
        while end_of_row < row + width and cells[end_of_row] >= 0:
            number = np.uint64(cells[end_of_row]) * numbers
            first_base += message_numbers[number]
            second_base += message_numbers[number + ONE]
            marks |= message_numbers[number + ONE] & ALL_MARKS
            end_of_row += ONE
        in_flight = np.int64(end_of_row - first_message)
        base[0], base[1] = first_base, second_base
        stands_for = _sums(p, rows, r, in_flight, base) if is_symmetric else 1
        if in_flight >= most_in_flight and p.bag and is_known and not notes_forbidden:
            # What sends something exceeds a bound, and could show no other.
            for at in range(row, first_message):
                for word in range(words):
                    bits = offered[word] & sending[np.uint64(cells[at]) * words + word]
                    exceeded |= SOME if bits != ZERO else 0
                    offered[word] ^= bits
        if not notes_forbidden:
            bounds |= exceeded & ~SOME
        is_complete, is_stuck, hurries = True, notes_forbidden or exceeded == 0, False
        next_ordinal = 0
        for segment in range(segments.shape[0]):
            about, at = segments[segment, 0], segments[segment, 1]
            upto, pace = segments[segment, 2], segments[segment, 3]
            waits = hurries and pace == PATIENT
            place = first_message
            word = np.uint64(at >> 6)
            bits = ZERO
            first_ordinal = next_ordinal - at
            if about < 0:
                next_ordinal += upto - at
                if waits:
                    continue
                bits = offered[word] & ~((ONE << np.uint64(at & 63)) - ONE)
            while True:
                if about >= 0:
                    if place == end_of_row:
                        break
                    message = cells[place]
                    place += ONE
                    aid = abouts[np.uint64(message) * about_kinds + np.uint64(about)]
                    if aid < 0 or (place > first_message + ONE and cells[place - TWO] == message):
                        continue
                    ordinal = next_ordinal
                    next_ordinal += 1
                    if waits:
                        continue
                else:
                    if bits == ZERO:
                        word += ONE
                        if np.int64(word) << 6 >= upto:
                            break
                        bits = offered[word]
                        continue
                    aid = np.int32((np.int64(word) << 6) + lowest_bit(bits))
                    if aid >= upto:
                        break
                    bits &= bits - ONE
                    ordinal = first_ordinal + aid
                action = np.uint64(aid) * SIX
                mask, more = 0, 0
                total, second, seen, common = first_base, second_base, marks, ZERO
                outcome, is_taken = np.int32(UNKNOWN), 1
                if actions[action + THREE] <= plainest:
                    # Nearly every step is one like this: it is what the search spends its time on.
                    part = np.uint64(actions[action])
                    last = np.uint64(actions[action + ONE])
                    process, column = np.uint64(actions[action + FOUR]), np.uint64(actions[action + FIVE])
                    while True:
                        outcome = dense[np.uint64(cells[row + process]) * columns + column]
                        if outcome < 0:
                            break
                        first = np.uint64(outcome) * EIGHT
                        mask |= outcomes[first + ONE]
                        more += outcomes[first + THREE] - outcomes[first + TWO]
                        total += weights[np.uint64(outcome) * FOUR + TWO]
                        added = weights[np.uint64(outcome) * FOUR + THREE]
                        second += added
                        common |= seen & added
                        seen |= added
                        is_taken = min(is_taken, taken[np.uint64(outcome)])
                        part += ONE
                        if part == last:
                            break
                        process, column = np.uint64(parts[part * THREE]), np.uint64(parts[part * THREE + TWO])
                    if outcome == DISABLED:
                        continue
                    removed = actions[action + TWO]
                    if removed >= 0:
                        more -= 1
                        number = np.uint64(removed) * TWO
                        total -= message_numbers[number]
                        second -= message_numbers[number + ONE]
                    # Perhaps a message is there already. What is beyond a bound is not looked at further if
                    # all that it could show is known.
                    if common & all_marks and (mask == 0 or (bounds | mask) & of_network != of_network):
                        outcome = np.int32(UNKNOWN)
                if outcome < 0:
                    outcome = np.int32(_closely(p, rows, r, aid, in_flight, base, sums, result))
                    if outcome == DISABLED:
                        continue
                    if outcome < 0:
                        if outcome == UNKNOWN:
                            _miss(p, result, missing, counters)
                        is_complete = False
                        # What is unknown may hurry: then no property may see what waits.
                        hurries |= pace == URGENT
                        continue
                    total, second, mask, more = sums[0], sums[1], result[MASK], result[MORE]
                    is_taken = result[TAKEN]
                is_stuck = False
                hurries |= pace == URGENT
                after_it = in_flight + more
                if after_it > most_in_flight:
                    mask |= IN_FLIGHT_BIT
                if mask:
                    bounds |= mask
                    if notes_forbidden:
                        if beyond == forbidden.shape[0]:
                            counters[TOO_MANY] = 1
                            is_complete = False
                        else:
                            forbidden[beyond, 0], forbidden[beyond, 1] = r, aid
                            beyond += 1
                    continue
                if after_it > room or found == most_found:
                    is_complete = False
                    if after_it > room:
                        counters[TOO_WIDE] = max(counters[TOO_WIDE], after_it)
                    else:
                        counters[TOO_MANY] = 1
                    continue
                if not is_taken and not _note_steps(p, rows, r, aid, steps, steps_pending, steps_state):
                    is_complete = False
                    counters[TOO_MANY] = 1
                    continue
                total = max(total, ONE)
                bucket = (second & LOWER_HALF) >> BUCKET_SHIFT
                prints[found] = total
                buckets[found] = bucket
                keys[found] = np.int64(np.uint64(r) << SIXTEEN) | ordinal
                aids[found] = aid
                place_in_recent = bucket * recent_ones + (total & (recent_ones - ONE))
                found += np.uint64(not (skips and recent[place_in_recent] == total))
                recent[place_in_recent] = total
                taken_here[here] = aid
                here += ONE
        if not is_complete:
            found, beyond, bounds = found_before, beyond_before, bounds_before
            which[left] = r
            left += 1
            continue
        orbits += stands_for
        taken_in_all += here
        for i in range(here):
            tally[np.uint64(taken_here[i])] += 1
        if is_stuck and (counters[STUCK] < 0 or r < counters[STUCK]):
            counters[STUCK] = r
    counters[STEPS] += taken_in_all
    counters[PASSES] += 1
    counters[LEFT] = left
    counters[FOUND] = found
    counters[BOUNDS] = bounds
    counters[ORBITS] = orbits
    counters[FORBIDDEN] = beyond


@seldom
def _sums(p, rows, r, in_flight, base):
    """Write both sums of a row for each renaming; return of how many states it is a renaming."""
    permutations = len(base) // 2
    # The renamings that leave this state as it is are a group: the others come in its cosets.
    fixed = 0
    for k in range(2 * permutations):
        base[k] = ZERO
        for j in range(p.processes):
            base[k] += p.local_numbers[rows[r, j], k]
        for j in range(p.processes, p.processes + in_flight):
            base[k] += p.message_numbers[rows[r, j], k]
        fixed += k & 1 == 0 and base[k] == base[0]
    return permutations // fixed


@seldom
def _closely(p, rows, r, aid, in_flight, base, sums, result):
    """Take any action of a row, part by part; return 0, DISABLED or UNKNOWN (or ASKED: it is known to be so).

    Writes both sums of the state that it leads to, and a `result`.
    """
    current = scratch(p.processes, np.int32)
    sends, used = scratch(MOST_SENDS, np.int32), scratch(MOST_PARTS, np.int32)
    for j in range(p.processes):
        current[j] = rows[r, j]
    count = attempt(p, rows, r, aid, current, sends, used, result)
    if count < 0:
        return count
    removed = p.actions[aid, 2]
    count, copies = add(rows, r, p.processes, p.processes + in_flight, removed, p.bag, sends, 0, count, sends)
    if copies > p.copies > 0:
        result[MASK] |= COPIES_BIT
    result[MORE] = count - (removed >= 0)
    # What a process does in several parts is no single reaction: `_note_steps` looks at it each time.
    result[TAKEN] = p.actions[aid, 3] != REPEATS
    for i in range(p.actions[aid, 1] - p.actions[aid, 0]):
        result[TAKEN] = min(result[TAKEN], p.taken[used[i]])
    sums[0], sums[1] = least_print(
        rows, r, p.processes, current, removed, sends, count, base, p.local_numbers, p.message_numbers
    )
    return 0


@seldom
def _miss(p, result, missing, counters):
    """Note a reaction as missed, if there is room: else the row that lacks it misses it again."""
    at, column = counters[MISSED], p.slots[result[EVENT]]
    if at < missing.shape[0]:
        missing[at, 0], missing[at, 1] = result[LOCAL], result[EVENT]
        counters[MISSED] += 1
        if column >= 0:
            p.dense[result[LOCAL], column] = ASKED


@seldom
def _note_steps(p, rows, r, aid, steps, pending, state):
    """Mark the reactions of a step as taken; of a process with several, remember what they do together.

    Returns whether there was room.
    """
    first, last = p.actions[aid, 0], p.actions[aid, 1]
    if p.actions[aid, 3] == REPEATS and state[1] + last - first > pending.shape[0]:
        return False
    current = scratch(p.processes, np.int32)
    for j in range(p.processes):
        current[j] = rows[r, j]
    used, result = scratch(MOST_PARTS, np.int32), scratch(RESULTS, np.int64)
    attempt(p, rows, r, aid, current, scratch(MOST_SENDS, np.int32), used, result)
    for i in range(first, last):
        old, new = rows[r, p.parts[i, 0]], current[p.parts[i, 0]]
        if p.actions[aid, 3] != REPEATS:
            p.taken[used[i - first]] = max(p.taken[used[i - first]], 1)
        elif old != new and p.steps_watched[old]:
            remember(steps, ((np.uint64(old) << HALF) | np.uint64(new)) + ONE, pending, state)
    return True
