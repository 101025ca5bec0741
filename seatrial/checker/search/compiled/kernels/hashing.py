"""Open-addressing hash tables of 64-bit keys, including the visited set. Zero marks an empty slot."""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.jit.primitives import WORDS_PER_LINE, equal_in_line, lowest_bit, prefetch, scratch
from seatrial.checker.search.compiled.kernels.program import GOLDEN, HALF, LOWER_HALF, ONE, ZERO

PREFETCH_DISTANCE = 24
"""How many fingerprints ahead of the current lookup to prefetch."""

BATCH_SIZE = 2048
"""Fingerprints per lookup batch."""

TOTAL, QUEUED = range(2)
"""Indices into `KeySetArrays.sizes`: the number of keys in the set, and the number in `pending`."""


class KeySetArrays(NamedTuple):
    """The arrays of a `KeySet`. `pending` queues the new keys, and `rows` holds their payloads."""

    table: Any
    pending: Any
    rows: Any
    sizes: Any


@inline
def mix64(number):
    """Scramble a 64-bit integer with the SplitMix64 finalizer."""
    number = (number ^ (number >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
    number = (number ^ (number >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
    return number ^ (number >> np.uint64(31))


@inline
def pack_key(high, low):
    """Pack two 32-bit integers into a nonzero key."""
    return np.uint64((high << 32 | low) + 1)


@kernel
def find_slot(table, key):
    """Return the slot that holds a key, or the empty slot where it belongs."""
    mask = np.uint64(table.shape[0] - 1)
    slot = ((key * GOLDEN) >> HALF) & mask
    while table[slot] != ZERO and table[slot] != key:
        slot = (slot + ONE) & mask
    return slot


@kernel
def put_in_map(keys, values, new_keys, new_values):
    """Insert entries into a map, which must have enough capacity."""
    for i in range(len(new_keys)):
        slot = find_slot(keys, new_keys[i])
        keys[slot], values[slot] = new_keys[i], new_values[i]


@kernel
def put_keys(table, keys):
    """Insert keys into a set, which must have enough capacity."""
    for i in range(len(keys)):
        table[find_slot(table, keys[i])] = keys[i]


@inline
def add_key(keys, key):
    """Add a key to a set with spare capacity. If it is new, append it to `pending` and return True."""
    slot = find_slot(keys.table, key)
    if keys.table[slot]:
        return False
    keys.table[slot] = keys.pending[keys.sizes[QUEUED]] = key
    keys.sizes[TOTAL] += 1
    keys.sizes[QUEUED] += 1
    return True


@inline
def home_slot(bucket, key):
    """Return the index at which probing for `key` starts in a bucket. It is the first of a cache line."""
    return np.int64((key & LOWER_HALF) * np.uint64(len(bucket)) >> HALF) & -WORDS_PER_LINE


@inline
def look_up(bucket, key):
    """Return the slot of a fingerprint, the empty slot where it belongs, or -1 if the bucket is full.

    Comparing a whole cache line at once avoids an unpredictable branch per slot.
    """
    home = slot = home_slot(bucket, key)
    while True:
        bits = equal_in_line(bucket, slot, key) | equal_in_line(bucket, slot, ZERO)
        if bits:
            return slot + lowest_bit(bits)
        slot = slot + WORDS_PER_LINE if slot + WORDS_PER_LINE < len(bucket) else 0
        if slot == home:
            return -1


@kernel
def insert_visited(table, first, last, fingerprints, buckets, fresh):
    """Insert the fingerprints whose bucket is in ``range(first, last)``, and flag new ones in `fresh`.

    Only the first occurrence is flagged. Returns False if a bucket is full, in which case the call can be
    repeated with a larger table.
    """
    selected, has_capacity = scratch(BATCH_SIZE, np.int64), True
    for begin in range(0, len(fingerprints), BATCH_SIZE):
        count, new = 0, 0
        for i in range(begin, min(begin + BATCH_SIZE, len(fingerprints))):
            selected[count] = i
            count += (first <= buckets[i]) & (buckets[i] < last)
        for k in range(-PREFETCH_DISTANCE, count):
            if k + PREFETCH_DISTANCE < count:
                prefetch_slot(
                    table[buckets[selected[k + PREFETCH_DISTANCE]]],
                    fingerprints[selected[k + PREFETCH_DISTANCE]],
                )
            if k < 0:
                continue
            i = selected[k]
            bucket, key = table[buckets[i]], fingerprints[i]
            slot = look_up(bucket, key)
            if slot < 0:
                has_capacity = False
                break
            selected[new] = i
            new += bucket[slot] != key
            bucket[slot] = key
        for k in range(new):  # batched, because other threads write to the same cache lines
            fresh[selected[k]] = 1
        if not has_capacity:
            break
    return has_capacity


@inline
def prefetch_slot(bucket, key):
    """Prefetch the cache line at which `look_up` will start probing for `key` in a bucket."""
    prefetch(bucket, home_slot(bucket, key))


@kernel
def rehash(old, new, first, last):
    """Copy the buckets in ``range(first, last)`` into a larger table."""
    for index in range(first, last):
        source, bucket = old[index], new[index]
        for i in range(0, len(bucket), WORDS_PER_LINE):
            bucket[i] = ZERO  # reading a fresh page before writing it would cause two page faults
        # Stride across cache lines: a vector load just after a store to the same line stalls.
        for offset in range(WORDS_PER_LINE):
            for i in range(offset, len(source), WORDS_PER_LINE):
                bucket[look_up(bucket, source[i])] = source[i]  # copying 0 to an empty slot is harmless


@kernel
def get_values(keys, values, wanted, count, into):
    """Write to `into` the values of the first `count` keys in `wanted`, all of which must be in the map."""
    for i in range(count):
        into[i] = values[find_slot(keys, wanted[i])]
