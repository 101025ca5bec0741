"""Expanding rows: every action of each, and the fingerprint of the state it leads to.

Most of a search's time is spent here. Each loop is short, so that what it needs stays in registers.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.kernels.hashing import key_of, remember
from seatrial.checker.search.compiled.kernels.kept import kernel, part, seldom
from seatrial.checker.search.compiled.kernels.processor import flat, lowest_bit, scratch
from seatrial.checker.search.compiled.kernels.program import (
    ASKED,
    BUCKET_SHIFT,
    COLUMN,
    CONSUMED,
    COPIES_BIT,
    DISABLED,
    FIRST,
    FORM,
    HALF,
    IN_FLIGHT_BIT,
    LAST,
    LOWER_HALF,
    MORE,
    MOST_PARTS,
    MOST_SENDS,
    ONE,
    PACE,
    PATIENT,
    PLAIN,
    PROCESS,
    REPEATS,
    SECOND,
    SOME,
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
"""What is known of a row, beside the paces of its enabled actions: it has one; it must be expanded again."""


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
    base, offered = scratch(p.local_numbers.shape[1], np.uint64), scratch(p.offers.shape[1], np.uint64)
    room = rows.shape[1] - p.processes
    candidates = scratch(64 * len(offered) + room * p.about.shape[1] + 1, np.int64)
    messages = scratch(room * (p.about.shape[1] + 1), np.int64)
    for place in range(begin, end):
        r, found, forbidden = which[place], counters[FOUND], counters[FORBIDDEN]
        if max(found, forbidden) + len(candidates) > len(steps.prints):
            return place
        in_flight, distinct, marks = _read(p, rows[r], base, messages)
        stands_for = _renamed(p, rows[r], in_flight, base) if len(base) > 2 else 1
        known = _offer(p, rows[r], in_flight, share, offered)
        count = _list(p, offered, messages, distinct, candidates)
        known |= _take(p, rows, r, in_flight, base, marks, candidates, count, share, steps, watched)
        if known & LACKS:
            counters[FOUND], counters[FORBIDDEN] = found, forbidden
            which[counters[LEFT]] = r
            counters[LEFT] += 1
            continue
        counters[ORBITS] += stands_for
        if not known and (counters[STUCK] < 0 or r < counters[STUCK]):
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
    return end - p.processes, distinct, marks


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
def _offer(p, row, in_flight, share, offered):
    """Write a bit for each static action that must be looked at; return ENABLED if another one is."""
    wants_all, exceeded = len(share.forbidden) > 0, 0
    offers = p.offers if wants_all else p.moves
    for word in range(len(offered)):
        bits, sending = ZERO, ZERO
        for j in range(p.processes):
            local = row[j]
            bits |= offers[local, word]
            sending |= p.sends[local, word]
            exceeded |= p.exceeds[local]
        if p.network_bounds & ~share.counters[BOUNDS]:
            bits |= sending  # what exceeds another bound may show that one of the network is reached
        elif p.bag and in_flight == p.capacity and not wants_all:
            exceeded |= SOME if sending else 0
            bits &= ~sending  # it exceeds a bound, and could show no new one
        offered[word] = bits
    share.counters[BOUNDS] |= exceeded & ~SOME
    return ENABLED if exceeded else 0


@part
def _list(p, offered, messages, distinct, candidates):
    """Write aid << 16 | place among all candidates for the actions to look at; return how many they are."""
    segments, abouts = p.segments, flat(p.about)
    count, skipped = 0, 0  # together, they are the next place
    for number in range(len(segments)):
        segment = segments[number]
        first, last = segment[1], segment[2]
        if segment[0] >= 0:
            bits = offered[segment[0]] << np.uint64(-last & 63) >> np.uint64((first - last) & 63)
            place = count + skipped
            while bits:
                candidates[count] = (first << 16) + place + lowest_bit(bits) * 0x10001
                count += 1
                bits &= bits - ONE
            skipped = place + last - first - count
            continue
        # One loop for kinds and messages, and no branch in it: the processor could foresee neither.
        for i in range(first * distinct, last * distinct):
            at = messages[i]
            messages[i + distinct], aid = at + 1, abouts[at]
            candidates[count] = (aid << 16) + count + skipped
            count += aid >= 0
    return count


@part
def _take(p, rows, r, in_flight, base, marks, candidates, count, share, steps, watched):
    """Append the steps that the candidates of a row are; return what is known of the row."""
    row, counters, known = rows[r], share.counters, 0
    found, room = counters[FOUND], len(row) - p.processes
    room = p.capacity if room > p.capacity >= 0 else room
    for i in range(count):
        aid = candidates[i] >> 16
        action = p.actions[aid]
        if known & URGENT and action[PACE] == PATIENT:
            continue
        outcome, total, second, after, mask = _quickly(p, row, action, marks)
        if outcome == DISABLED:
            continue
        total, second, after = total + base[0], second + base[1], after + in_flight
        if mask or after > room:
            is_sure = after < UNSURE
            mask |= IN_FLIGHT_BIT * (is_sure and after % UNTAKEN > p.capacity >= 0)
            # What is beyond a bound needs no closer look, unless it may show a new one.
            may_show = mask if is_sure else mask | p.network_bounds
            if mask and not may_show & ~counters[BOUNDS] and not len(share.forbidden):
                known |= ENABLED | action[PACE]
                continue
            outcome, total, second = _closely(p, rows, r, aid, in_flight, base, share, watched)
            if outcome:
                # What is unknown may hurry, too: then no property may see what waits.
                known |= 0 if outcome == DISABLED else outcome | action[PACE]
                continue
        known |= ENABLED | action[PACE]
        steps.keys[found] = r << 16 | candidates[i] & 0xFFFF
        steps.prints[found] = total or ONE
        steps.buckets[found] = (second & LOWER_HALF) >> BUCKET_SHIFT
        steps.aids[found] = aid
        found += 1
    counters[FOUND] = found
    return known


@part
def _quickly(p, row, action, marks):
    """Add up the weights of an action and of its parts' outcomes; return the last outcome, and these sums."""
    total, second, more, mask = np.uint64(action[TOTAL]), np.uint64(action[SECOND]), action[MORE], 0
    outcome = p.dense[row[action[PROCESS]], action[COLUMN]] if action[FORM] == PLAIN else UNKNOWN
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
            p.weights[used[i], 2] &= ~UNTAKEN
    total, second = least_print(p, rows[r], current, removed, sends, count, base)
    return 0, total, second
