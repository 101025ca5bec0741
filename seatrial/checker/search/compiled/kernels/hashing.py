"""Hash tables of 64-bit keys in open addressing, 0 for a free place; and the visited set, which is one."""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import kernel, part
from seatrial.checker.search.compiled.kernels.processor import (
    LINE,
    equal_in_line,
    lowest_bit,
    prefetch,
    scratch,
)
from seatrial.checker.search.compiled.kernels.program import GOLDEN, HALF, LOWER_HALF, ONE, ZERO

AHEAD = 24
"""So many fingerprints ahead, the memory of the visited set is asked for."""

AT_ONCE = 2048
"""So many fingerprints are looked up at once."""


class Keys(NamedTuple):
    """A `KeySet` as a kernel takes it; `state` has how many keys there are, and how many are `pending`."""

    table: Any
    pending: Any
    rows: Any
    state: Any


@part
def key_of(one, other):
    """Return the key for two numbers of 32 bits."""
    return np.uint64((one << 32 | other) + 1)


@kernel
def place_of(table, key):
    """Return the place of a key in a table, or the free place where it belongs."""
    mask = np.uint64(table.shape[0] - 1)
    place = ((key * GOLDEN) >> HALF) & mask
    while table[place] != ZERO and table[place] != key:
        place = (place + ONE) & mask
    return place


@kernel
def put_in_map(keys, values, new_keys, new_values):
    """Put keys into a map that is large enough."""
    for i in range(len(new_keys)):
        place = place_of(keys, new_keys[i])
        keys[place], values[place] = new_keys[i], new_values[i]


@kernel
def put_keys(table, keys):
    """Put keys into a set that is large enough."""
    for i in range(len(keys)):
        table[place_of(table, keys[i])] = keys[i]


@part
def remember(keys, key):
    """Put a key into a set that has room; return whether it is new, and so one of the pending."""
    place = place_of(keys.table, key)
    if keys.table[place]:
        return False
    keys.table[place] = keys.pending[keys.state[1]] = key
    keys.state[0] += 1
    keys.state[1] += 1
    return True


@part
def place_in(bucket, key):
    """Return where in a bucket the line begins that a fingerprint belongs in."""
    return np.int64((key & LOWER_HALF) * np.uint64(len(bucket)) >> HALF) & -LINE


@part
def look_up(bucket, key):
    """Return the place of a fingerprint in its bucket, or the free place where it belongs; -1: it is full.

    A whole line is compared at once: how far to go in it is a branch that the processor cannot foresee.
    """
    home = place = place_in(bucket, key)
    while True:
        bits = equal_in_line(bucket, place, key) | equal_in_line(bucket, place, ZERO)
        if bits:
            return place + lowest_bit(bits)
        place = place + LINE if place + LINE < len(bucket) else 0
        if place == home:
            return -1


@kernel
def admit(table, first, last, prints, buckets, fresh):
    """Put fingerprints into their buckets, if these are from `first` to `last`; mark in `fresh` what is new.

    That is the first appearance of a state that was not visited. Returns whether there was room: if not, a
    bucket is full, and all can be done again with a larger table.
    """
    mine, has_room = scratch(AT_ONCE, np.int64), True
    for begin in range(0, len(prints), AT_ONCE):
        count, new = 0, 0
        for i in range(begin, min(begin + AT_ONCE, len(prints))):
            mine[count] = i
            count += (first <= buckets[i]) & (buckets[i] < last)
        for k in range(-AHEAD, count):
            if k + AHEAD < count:
                ask_for(table[buckets[mine[k + AHEAD]]], prints[mine[k + AHEAD]])
            if k < 0:
                continue
            i = mine[k]
            bucket, key = table[buckets[i]], prints[i]
            place = look_up(bucket, key)
            if place < 0:
                has_room = False
                break
            mine[new] = i
            new += bucket[place] != key
            bucket[place] = key
        for k in range(new):  # together, as other threads write to the same lines
            fresh[mine[k]] = 1
        if not has_room:
            break
    return has_room


@part
def ask_for(bucket, key):
    """Ask for the memory where a fingerprint will soon be looked up."""
    prefetch(bucket, place_in(bucket, key))


@kernel
def rehash(old, new, first, last):
    """Move the fingerprints of some buckets into a table with more places in each."""
    for number in range(first, last):
        source, bucket = old[number], new[number]
        for i in range(0, len(bucket), LINE):
            bucket[i] = ZERO  # a page that is read before it is written is given twice
        # Across the lines: to compare one just after it was written to, the processor would have to wait.
        for within in range(LINE):
            for i in range(within, len(source), LINE):
                bucket[look_up(bucket, source[i])] = source[i]  # a 0 finds a free place, and leaves it so


@kernel
def values_of(keys, values, wanted, count, into):
    """Write the values of the first `count` of the wanted keys; each must be in the map."""
    for i in range(count):
        into[i] = values[place_of(keys, wanted[i])]
