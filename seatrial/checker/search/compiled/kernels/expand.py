"""Expanding rows: every action of each, and the fingerprint of the state it leads to.

Most of a search's time is spent here. What counts is the number of instructions: neighbouring rows are so
alike that the processor foresees the branches.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import kernel, part, seldom
from seatrial.checker.search.compiled.kernels.hashing import key_of, remember
from seatrial.checker.search.compiled.kernels.processor import flat, lowest_bit, scratch
from seatrial.checker.search.compiled.kernels.program import (
    ASKED,
    BUCKET_SHIFT,
    COLUMN,
    CONSUMED,
    COPIES_BIT,
    DISABLED,
    EXCEEDS,
    FIRST,
    FORM,
    HALF,
    IN_FLIGHT_BIT,
    LAST,
    LOWER_HALF,
    MORE,
    MOST_PARTS,
    MOST_SENDS,
    MOVES,
    OFFER,
    ONE,
    PACE,
    PATIENT,
    PLAIN,
    PROCESS,
    PROGRESS,
    REPEATS,
    SECOND,
    SENDS,
    SINGLE,
    SOME,
    TAKES,
    TOTAL,
    UNKNOWN,
    UNSURE,
    UNTAKEN,
    URGENT,
    ZERO,
)
from seatrial.checker.search.compiled.kernels.steps import add, attempt, least_print

LEFT, FOUND, BOUNDS, ORBITS, STUCK, MISSED, TOO_WIDE, FORBIDDEN, COUNTERS = range(9)
"""How many rows are LEFT, how many steps were FOUND, which BOUNDS were reached, how many states the rows
stand for with all renamings (ORBITS), which row is STUCK (-1: none), how many steps are FORBIDDEN by a bound.
Why rows are left: reactions are MISSED, or they need room for as many messages as TOO_WIDE says."""

ANY_MARK = np.uint64(1 << 63)
"""Every row has it: so it has a mark in common with an outcome that has all."""

ENABLED, LACKS = 4, 8
"""What is known of a row, beside the paces of its enabled actions: one that is no fault was enabled but gave
no step; the row must be expanded again."""


class Share(NamedTuple):
    """A worker's share of a batch."""

    which: Any
    """int64: the rows that are left to expand, ascending."""
    missing: Any
    """int64 [room, 2]: local states and events whose reaction is unknown."""
    forbidden: Any
    """int64 [room, 2]: rows and the aids that only a bound forbids there; without room, nobody asks."""
    counters: Any


@kernel
def expand(p, rows, share, begin, end, steps, watched):
    """Take every action of the rows `share.which[begin:end]`; append those within the bounds to the `steps`.

    Returns how far it came: not to the end if the steps need more room. Actions that are known to change
    nothing are left out, unless what is forbidden is asked for. A row that lacks something gives no step, and
    is LEFT. The set `watched` gets what a process does in several parts of one action.
    """
    which, counters = share.which, share.counters
    room, base = rows.shape[1] - p.processes, scratch(p.local_numbers.shape[1], np.uint64)
    messages, most = scratch(room, np.int64), 64 * p.offers.shape[1] // OFFER + room * p.about.shape[1]
    capacity = p.capacity if room > p.capacity >= 0 else room
    for place in range(begin, end):
        r, found, forbidden = which[place], counters[FOUND], counters[FORBIDDEN]
        if max(found, forbidden) + most > len(steps.prints):
            return place
        in_flight, distinct, marks = _read(p, rows[r], base, messages)
        stands_for = _renamed(p, rows[r], in_flight, base) if len(base) > 2 else 1
        here = rows, r, in_flight, capacity - in_flight, marks, base, base[0], base[1]
        behind, known = _take_all(p, here, messages, distinct, found, share, steps, watched)
        if known & LACKS:
            counters[FORBIDDEN] = forbidden
            which[counters[LEFT]] = r
            counters[LEFT] += 1
            continue
        counters[FOUND] = behind
        counters[ORBITS] += stands_for
        if not known & ENABLED and (counters[STUCK] < 0 or r < counters[STUCK]):
            while found < behind and not p.actions[steps.aids[found], PROGRESS]:
                found += 1
            if found == behind:
                counters[STUCK] = r
    return end


@part
def _read(p, row, base, messages):
    """Write a row's sums, and where in `about` the actions of each of its distinct messages begin.

    Returns how many messages it has, how many of them differ, and their marks.
    """
    first, second, marks = ZERO, ZERO, ANY_MARK
    for j in range(p.processes):
        numbers = p.local_numbers[row[j]]
        first += numbers[0]
        second += numbers[1]
    end, distinct, before = p.processes, 0, -1
    while end < len(row) and row[end] >= 0:
        message = row[end]
        numbers = p.message_numbers[message]
        first += numbers[0]
        second += numbers[1]
        marks |= numbers[1]
        messages[distinct] = message * p.about.shape[1]
        distinct += message != before
        before = message
        end += 1
    base[0], base[1] = first, second
    return end - p.processes, distinct, marks >> HALF << HALF


@seldom
def _renamed(p, row, in_flight, base):
    """Write both sums of a row for each renaming; return of how many states it is a renaming."""
    # The renamings that leave this state as it is are a group: the others come in its cosets.
    fixed = 0
    for k in range(len(base)):
        total = ZERO
        for j in range(p.processes + in_flight):
            total += p.local_numbers[row[j], k] if j < p.processes else p.message_numbers[row[j], k]
        base[k] = total
        fixed += k & 1 == 0 and total == base[0]
    return len(base) // 2 // fixed


@part
def _offer(p, row, in_flight, word, share):
    """Return a bit for each static action of a word that must be looked at; and ENABLED if another one is."""
    wants_all, bounds = len(share.forbidden) > 0, share.counters[BOUNDS]
    wanted, bits, sending, exceeded = TAKES if wants_all else MOVES, ZERO, ZERO, 0
    for j in range(p.processes):
        offers = p.offers[row[j]]
        bits |= offers[word + wanted]
        sending |= offers[word + SENDS]
        exceeded |= np.int64(offers[word + EXCEEDS])
    share.counters[BOUNDS] = bounds | exceeded & ~SOME
    if p.network_bounds & ~bounds:
        bits |= sending  # what exceeds another bound may show that one of the network is reached
    elif in_flight == p.capacity and p.bag and not wants_all:
        exceeded |= SOME if sending else 0
        bits &= ~sending  # it exceeds a bound, and could show no new one
    return bits, ENABLED if exceeded & SOME else 0


@part
def _take_all(p, here, messages, distinct, found, share, steps, watched):
    """Write a row's steps from the place `found` on; return the next place, and what is known of the row.

    `here` has the rows, which one it is, its messages' number, for how many more there is room, their marks,
    its sums for all renamings, and both for the first.
    """
    rows, r, in_flight = here[0], here[1], here[2]
    segments, abouts, known, key = p.segments, flat(p.about), 0, r << 16
    for number in range(len(segments)):
        segment = segments[number]
        first, last = segment[1], segment[2]
        if segment[0] >= 0:
            bits, others = _offer(p, rows[r], in_flight, segment[0], share)
            bits = bits << np.uint64(-last & 63) >> np.uint64((first - last) & 63)
            known |= others
            while bits:
                i = lowest_bit(bits)
                found, known = _take(p, here, first + i, key + i, found, known, share, steps, watched)
                bits &= bits - ONE
            key += last - first
            continue
        i = 0
        while distinct and first < last:  # one loop for kinds and messages: most rows have few
            aid = abouts[messages[i] + first]
            if aid >= 0:
                found, known = _take(p, here, aid, key, found, known, share, steps, watched)
                key += 1
            i += 1
            if i == distinct:
                first, i = first + 1, 0
    return found, known


@part
def _take(p, here, aid, key, found, known, share, steps, watched):
    """Write the step that an action is at the place `found`, if it is one; return what `_take_all` does.

    Most are of one part, and stay within the bounds: nothing else is looked at for these.
    """
    rows, r, _, spare, marks, _base, first, other = here
    action, row = p.actions[aid], rows[r]
    if action[FORM] == SINGLE:
        outcome = p.dense[row[action[PROCESS]], action[COLUMN]]
        if outcome >= 0:
            weights = p.weights[outcome]
            if np.int64(weights[2]) + action[MORE] <= spare and not weights[1] & marks | weights[3]:
                total, second = np.uint64(action[TOTAL]) + weights[0], np.uint64(action[SECOND]) + weights[1]
                _write(steps, found, aid, key, first + total, other + second)
                return found + 1, known
        elif outcome == DISABLED:
            return found, known
    return _take_any(p, here, aid, key, found, known, share, steps, watched)


@part
def _take_any(p, here, aid, key, found, known, share, steps, watched):
    """Do what `_take` does, for an action of any form."""
    rows, r, in_flight, spare, marks, base, first, other = here
    action, row = p.actions[aid], rows[r]
    if known & URGENT and action[PACE] == PATIENT:
        return found, known
    outcome, total, second, more, mask = _quickly(p, row, action, marks)
    if outcome == DISABLED:
        return found, known
    total, second = total + first, second + other
    if mask or more > spare:
        after = more + in_flight
        is_sure = after < UNSURE
        mask |= IN_FLIGHT_BIT * (is_sure and after % UNTAKEN > p.capacity >= 0)
        # What is beyond a bound needs no closer look, unless it may show a new one.
        may_show = mask if is_sure else mask | p.network_bounds
        if mask and not may_show & ~share.counters[BOUNDS] and not len(share.forbidden):
            return found, known | ENABLED * action[PROGRESS] | action[PACE]
        outcome, total, second = _closely(p, rows, r, aid, in_flight, base, share, watched)
        if outcome == ENABLED:
            return found, known | ENABLED * action[PROGRESS] | action[PACE]
        if outcome:
            # What is unknown may hurry, too: then no property may see what waits.
            return found, known | (0 if outcome == DISABLED else outcome | action[PACE])
    _write(steps, found, aid, key, total, second)
    return found + 1, known | action[PACE]


@part
def _write(steps, at, aid, key, total, second):
    steps.keys[at], steps.aids[at] = key, aid
    steps.prints[at], steps.buckets[at] = total or ONE, (second & LOWER_HALF) >> BUCKET_SHIFT


@part
def _quickly(p, row, action, marks):
    """Add up the weights of an action and of its parts' outcomes; return the last outcome, and these sums."""
    total, second, more, mask = np.uint64(action[TOTAL]), np.uint64(action[SECOND]), action[MORE], 0
    outcome = p.dense[row[action[PROCESS]], action[COLUMN]] if action[FORM] <= PLAIN else UNKNOWN
    at = action[FIRST]
    while outcome >= 0:
        weights = p.weights[outcome]
        total += weights[0]
        second += weights[1]
        more += np.int64(weights[2])
        mask |= np.int64(weights[3])
        if (marks & weights[1]) >> HALF:  # perhaps a message is there already
            more += UNSURE
        at += 1
        if at == action[LAST]:
            return outcome, total, second, more, mask
        marks |= weights[1]
        outcome = p.dense[row[p.parts[at, 0]], p.parts[at, 2]]
    return outcome, ZERO, ZERO, UNSURE, 0


@seldom
def _closely(p, rows, r, aid, in_flight, base, share, watched):
    """Take any action of a row, part by part; note what is missing, or what the properties are to see of it.

    Returns 0 and both sums of the state that it leads to; or that it is DISABLED, ENABLED but beyond a bound,
    or LACKS something.
    """
    sends, used, result = scratch(MOST_SENDS, np.int32), scratch(MOST_PARTS, np.int32), scratch(3, np.int64)
    current, counters, action = scratch(p.processes, np.int32), share.counters, p.actions[aid]
    for j in range(p.processes):
        current[j] = rows[r, j]
    count = attempt(p, rows, r, aid, current, sends, used, result)
    mask, local, event = result[0], result[1], result[2]
    if count == UNKNOWN and counters[MISSED] < len(share.missing):  # else the row misses it again
        share.missing[counters[MISSED], 0], share.missing[counters[MISSED], 1] = local, event
        counters[MISSED] += 1
        if p.slots[event] >= 0:
            p.dense[local, p.slots[event]] = ASKED
    if count < 0 or watched.state[1] + MOST_PARTS > len(watched.pending):
        return DISABLED if count == DISABLED else LACKS, ZERO, ZERO
    removed = action[CONSUMED]
    count, copies = add(rows, r, p.processes, p.processes + in_flight, removed, p.bag, sends, count)
    after = in_flight + count - (removed >= 0)
    mask |= (copies > p.copies > 0) * COPIES_BIT | (after > p.capacity >= 0) * IN_FLIGHT_BIT
    if mask:
        counters[BOUNDS] |= mask
        if len(share.forbidden):
            share.forbidden[counters[FORBIDDEN], 0], share.forbidden[counters[FORBIDDEN], 1] = r, aid
            counters[FORBIDDEN] += 1
        return ENABLED, ZERO, ZERO
    if after > rows.shape[1] - p.processes:
        counters[TOO_WIDE] = max(counters[TOO_WIDE], after)
        return LACKS, ZERO, ZERO
    for i in range(action[LAST] - action[FIRST]):
        if action[FORM] == REPEATS:  # what a process does in several parts is no single reaction
            process = p.parts[action[FIRST] + i, 0]
            old, new = rows[r, process], current[process]
            if old != new and p.steps_watched[old]:
                remember(watched, key_of(old, new))
        elif not p.taken[used[i]]:
            p.taken[used[i]] = 1  # another worker may write at the same time, but it writes the same
            p.weights[used[i], 2] &= ~np.uint64(UNTAKEN)
    total, second = least_print(p, rows[r], current, removed, sends, count, base)
    return 0, total, second
