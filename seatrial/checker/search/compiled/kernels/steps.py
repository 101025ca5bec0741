"""What one action does to one row: the parts that expanding, building and walking share."""

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import kernel, part
from seatrial.checker.search.compiled.kernels.hashing import key_of, place_of
from seatrial.checker.search.compiled.kernels.program import (
    ALL_MARKS,
    DISABLED,
    EXCEEDS,
    FIRST,
    LAST,
    LOWER_HALF,
    MOVES,
    NO_MESSAGE,
    OFFER,
    ONE,
    PASSED,
    PROGRESS,
    RESTS,
    SENDS,
    SOME,
    TAKES,
    UNKNOWN,
    UNTAKEN,
    URGENT,
    ZERO,
)


@part
def outcome_of(p, local, eid):
    """Return the outcome of an event in a local state, or DISABLED, UNKNOWN or ASKED."""
    if p.slots[eid] >= 0:
        return p.dense[local, p.slots[eid]]
    place = place_of(p.map_keys, key_of(local, eid))
    return p.map_values[place] if p.map_keys[place] else UNKNOWN


@part
def attempt(p, rows, r, aid, current, sends, used, result):
    """Take the parts of an action in `current`: the number of messages sent, DISABLED or UNKNOWN.

    Writes the mask of bounds into result[0]; for UNKNOWN the local and the eid into result[1:3]. If
    nothing is taken, `current` is as it was: as in row `r`.
    """
    parts, outcomes, sent = p.parts, p.outcomes, p.sent
    first, last = p.actions[aid, FIRST], p.actions[aid, LAST]
    count = 0
    mask = 0
    outcome = 0
    i = first
    while i < last:
        process = parts[i, 0]
        eid = parts[i, 1]
        if eid == PASSED:
            eid = sent[outcomes[outcome, 3]] + process
        local = current[process]
        outcome = outcome_of(p, local, eid)
        if outcome < 0:
            result[1] = local
            result[2] = eid
            for j in range(first, i):
                current[parts[j, 0]] = rows[r, parts[j, 0]]
            count = outcome
            break
        used[i - first] = outcome
        current[process] = outcomes[outcome, 0]
        mask |= outcomes[outcome, 1]
        for j in range(outcomes[outcome, 2], outcomes[outcome, 3]):
            sends[count] = sent[j]
            count += 1
        i += 1
    result[0] = mask
    return count


@part
def add(rows, r, begin, end, removed, bag, sends, sent):
    """Add messages to those of a row, without the removed one; in a set, what is there stays as it is.

    They are the first `sent` of `sends`, which keeps those that are added. Returns how many these are, and in
    a bag how many copies there are then of the one that has the most.
    """
    count, most = 0, 0
    for j in range(sent):
        message = sends[j]
        there = -1 if message == removed else 0
        for k in range(begin, end):
            there += rows[r, k] == message
        for k in range(count):
            there += sends[k] == message
        if bag:
            most = max(most, there + 1)
        elif there > 0:
            continue
        sends[count] = message
        count += 1
    return count, most


@part
def least_print(p, row, current, removed, sends, count, base):
    """Return the least fingerprint of the state that an action leads to, and the second sum of that renaming.

    `base` has both sums of the row for each renaming.
    """
    numbers, message_numbers = p.local_numbers, p.message_numbers
    least, second = ZERO, ZERO
    for k in range(0, len(base), 2):
        total, other = base[k], base[k + 1]
        for j in range(p.processes):
            if current[j] != row[j]:
                total += numbers[current[j], k] - numbers[row[j], k]
                other += numbers[current[j], k + 1] - numbers[row[j], k + 1]
        if removed >= 0:
            total -= message_numbers[removed, k]
            other -= message_numbers[removed, k + 1]
        for i in range(count):
            total += message_numbers[sends[i], k]
            other += message_numbers[sends[i], k + 1]
        if k == 0 or total < least:
            least, second = total, other
    return least, second


@kernel
def learn(p, local_states, events, outcomes, begins, static):
    """Note for reactions what they add to the sums of a state, and which static actions need no more looks.

    Those that begin with the event e are the rows from `begins[e]` to `begins[e + 1]` of `static`: [aid, 1 if
    it has one part and is neither urgent nor patient].
    """
    for i in range(events.shape[0]):
        local, outcome, mask, is_change, count = local_states[i], outcomes[i], 0, False, 0
        if outcome >= 0:
            _weigh(p, local, outcome)
            mask, count = p.outcomes[outcome, 1], p.outcomes[outcome, 3] - p.outcomes[outcome, 2]
            is_change = count > 0 or p.outcomes[outcome, 0] != local
        if events[i] + 1 >= begins.shape[0]:
            continue  # it is about a message
        for k in range(begins[events[i]], begins[events[i] + 1]):
            offers, at = p.offers[local], (static[k, 0] >> 6) * OFFER
            bit = ONE << np.uint64(static[k, 0] & 63)
            progress = p.actions[static[k, 0], PROGRESS]
            if outcome == DISABLED:
                offers[at + TAKES] &= ~bit
                offers[at + MOVES] &= ~bit
            elif static[k, 1] and (progress or not count):  # an action in SENDS counts as progress
                if count:
                    offers[at + SENDS] |= bit
                if mask or not is_change:
                    offers[at + EXCEEDS] |= np.uint64(mask | SOME * progress)
                    offers[at + MOVES] &= ~bit
                if mask == 0 and not is_change:
                    offers[at + RESTS] |= bit


@part
def _weigh(p, before, outcome):
    """Write what an outcome adds to the sums of a state."""
    after = p.outcomes[outcome, 0]
    total = p.local_numbers[after, 0] - p.local_numbers[before, 0]
    second = p.local_numbers[after, 1] - p.local_numbers[before, 1]
    marks = ZERO
    for i in range(p.outcomes[outcome, 2], p.outcomes[outcome, 3]):
        total += p.message_numbers[p.sent[i], 0]
        second += p.message_numbers[p.sent[i], 1]
        mark = p.message_numbers[p.sent[i], 1] & ALL_MARKS
        # Perhaps it sends a message twice: then it is always looked at closely.
        marks |= ALL_MARKS if marks & mark else mark
    if p.bag and p.copies < 0:
        marks = ZERO  # it does not matter what is there already
    weights = p.weights[outcome]
    weights[0], weights[1] = total, marks | (second & LOWER_HALF)
    weights[2], weights[3] = p.outcomes[outcome, 3] - p.outcomes[outcome, 2] + UNTAKEN, p.outcomes[outcome, 1]


@part
def merge(rows, r, processes, rank, removed, sends, count, into, at):
    """Write the messages of row `r`, without the removed one and with the sent, in order, into a row."""
    size = processes
    j = processes
    while j < rows.shape[1] and rows[r, j] >= 0:
        if rows[r, j] == removed:
            removed = NO_MESSAGE
        else:
            into[at, size] = rows[r, j]
            size += 1
        j += 1
    for i in range(count):
        message = sends[i]
        place = size
        while place > processes and rank[into[at, place - 1]] > rank[message]:
            into[at, place] = into[at, place - 1]
            place -= 1
        into[at, place] = message
        size += 1
    for j in range(size, into.shape[1]):
        into[at, j] = -1


@part
def hurries(p, rows, r, current, sends, used, result):
    """Return whether an urgent action is enabled in a row: 1, 0, or UNKNOWN (as `attempt`).

    `current` must be as in the row, and is left so.
    """
    kinds, abouts, processes = p.kinds, p.about, p.processes
    for kind in range(len(kinds)):
        if kinds[kind, 3] != URGENT:
            continue
        about = kinds[kind, 0]
        at = processes if about >= 0 else kinds[kind, 1]
        while at < (rows.shape[1] if about >= 0 else kinds[kind, 2]):
            if about >= 0 and rows[r, at] < 0:
                break
            aid = abouts[rows[r, at], about] if about >= 0 else at
            at += 1
            if aid < 0:
                continue
            count = attempt(p, rows, r, aid, current, sends, used, result)
            if count == UNKNOWN:
                return UNKNOWN
            if count != DISABLED:
                for j in range(processes):
                    current[j] = rows[r, j]
                return 1
    return 0
