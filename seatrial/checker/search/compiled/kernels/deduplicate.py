"""Deduplicate successors.

Steps are filtered through a small cache and sorted before the lookup in the visited set. If that set is
partly on disk or on other machines, they are collected in a pending table first.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import kernel
from seatrial.checker.search.compiled.kernels.hashing import PREFETCH_DISTANCE, look_up, prefetch_slot


class StepBuffer(NamedTuple):
    """A buffer of generated steps, as parallel arrays."""

    fingerprints: Any
    """uint64: fingerprint of the target state."""
    buckets: Any
    """uint16: the bucket of that state."""
    keys: Any
    """int64: source row << ORDINAL_BITS | index of the action among that row's candidate actions."""
    action_ids: Any
    """int32."""


@inline
def _copy(steps, i, into, position):
    into.fingerprints[position], into.buckets[position] = steps.fingerprints[i], steps.buckets[i]
    into.keys[position], into.action_ids[position] = steps.keys[i], steps.action_ids[i]


@kernel
def drop_recent(steps, found, recent, taken):
    """Remove from the first `found` steps those whose target was seen recently, and return the number left.

    `recent` is a direct-mapped cache of fingerprints, with one row per bucket. Its width is a power of two.
    `taken` counts every step by its action id, including the removed ones.
    """
    count, mask = 0, np.uint64(recent.shape[1] - 1)
    for i in range(found):
        key, bucket, action_id = steps.fingerprints[i], steps.buckets[i], steps.action_ids[i]
        cached = recent[bucket]
        taken[action_id] += 1
        # `_copy` would load these values again.
        steps.fingerprints[count], steps.buckets[count], steps.action_ids[count] = key, bucket, action_id
        steps.keys[count] = steps.keys[i]
        count += cached[key & mask] != key
        cached[key & mask] = key
    return count


@kernel
def interleave(steps, early, late, taken):
    """Merge the buffer `late` into the first `early` entries of `steps`, keeping them sorted by key.

    `taken` counts the late steps by their action ids.
    """
    for i in range(len(late.keys) - 1, -1, -1):
        while early and steps.keys[early - 1] > late.keys[i]:
            _copy(steps, early - 1, steps, early + i)
            early -= 1
        _copy(late, i, steps, early + i)
        taken[late.action_ids[i]] += 1


@kernel
def count_locals(rows, columns, into):
    """Increment ``into[id]`` for each local state id in the first `columns` columns of `rows`."""
    for i in range(len(rows)):
        for j in range(columns):
            into[rows[i, j]] += 1


@kernel
def add_pending(visited, pending, min_keys, fingerprints, buckets, keys, found, base):
    """Add to the table `pending` those of the first `found` fingerprints that are not in `visited`.

    `min_keys` has the same slots as `pending`, and keeps the smallest step key, ``base + keys[i]``, of each
    fingerprint. Returns the number added. If a bucket is full, returns -1 minus that number, and the call can
    be repeated with a larger table.
    """
    new = 0
    for i in range(found):
        if i + PREFETCH_DISTANCE < found:
            prefetch_slot(visited[buckets[i + PREFETCH_DISTANCE]], fingerprints[i + PREFETCH_DISTANCE])
            prefetch_slot(pending[buckets[i + PREFETCH_DISTANCE]], fingerprints[i + PREFETCH_DISTANCE])
        key, bucket = fingerprints[i], buckets[i]
        slot = look_up(visited[bucket], key)
        if slot >= 0 and visited[bucket, slot]:
            continue
        slot = look_up(pending[bucket], key)
        if slot < 0:
            return -1 - new
        step_key = np.uint64(base + keys[i])
        if not pending[bucket, slot]:
            pending[bucket, slot], min_keys[bucket, slot] = key, step_key
            new += 1
        elif step_key < min_keys[bucket, slot]:
            min_keys[bucket, slot] = step_key
    return new


@kernel
def discard_pending(pending, min_keys, fingerprints, buckets, sentinel):
    """Mark as duplicates those `fingerprints` that are in `pending`, by writing `sentinel` to `min_keys`."""
    for i in range(len(fingerprints)):
        if i + PREFETCH_DISTANCE < len(fingerprints):
            prefetch_slot(pending[buckets[i + PREFETCH_DISTANCE]], fingerprints[i + PREFETCH_DISTANCE])
        slot = look_up(pending[buckets[i]], fingerprints[i])
        if slot >= 0 and pending[buckets[i], slot]:
            min_keys[buckets[i], slot] = sentinel
