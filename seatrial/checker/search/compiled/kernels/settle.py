"""Settling what of the steps that were found is new.

Before the visited set is asked, they are sifted and put in order. Where it is not, or not only, in this
memory, they wait.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import kernel, part
from seatrial.checker.search.compiled.kernels.hashing import AHEAD, ask_for, look_up


class Steps(NamedTuple):
    """Steps that were found, and room for more: each has one place in all four arrays."""

    prints: Any
    """uint64: the fingerprint of the state that it leads to."""
    buckets: Any
    """uint16: the bucket of that state."""
    keys: Any
    """int64: row << 16 | the place of the action among the candidates there."""
    aids: Any
    """int32."""


@part
def _copy(steps, i, into, at):
    into.prints[at], into.buckets[at] = steps.prints[i], steps.buckets[i]
    into.keys[at], into.aids[at] = steps.keys[i], steps.aids[i]


@kernel
def sift(steps, found, recent, taken):
    """Count the actions as `taken`; drop steps to a state found a moment ago, and return how many stay.

    `recent` has a row of fingerprints for each bucket, as many as a power of two.
    """
    kept, mask = 0, np.uint64(recent.shape[1] - 1)
    for i in range(found):
        key, bucket, aid = steps.prints[i], steps.buckets[i], steps.aids[i]
        lately = recent[bucket]
        taken[aid] += 1
        # Not `_copy`, which would read them again.
        steps.prints[kept], steps.buckets[kept], steps.aids[kept] = key, bucket, aid
        steps.keys[kept] = steps.keys[i]
        kept += lately[key & mask] != key
        lately[key & mask] = key
    return kept


@kernel
def interleave(steps, early, late, taken):
    """Count the actions of `late` steps as `taken`, and put these among the first `early`, by their keys."""
    for i in range(len(late.keys) - 1, -1, -1):
        while early and steps.keys[early - 1] > late.keys[i]:
            _copy(steps, early - 1, steps, early + i)
            early -= 1
        _copy(late, i, steps, early + i)
        taken[late.aids[i]] += 1


@kernel
def tally(rows, across, into):
    """Count how often each number is among the first `across` of the rows."""
    for i in range(len(rows)):
        for j in range(across):
            into[rows[i, j]] += 1


@kernel
def offer(visited, waiting, firsts, prints, buckets, keys, found, base):
    """Put what is not visited among the waiting; `firsts` has the least key that it came with, plus `base`.

    Returns how many came in; if a bucket of the waiting is full, -1 less that: then all can be done again,
    with more room.
    """
    new = 0
    for i in range(found):
        if i + AHEAD < found:
            ask_for(visited[buckets[i + AHEAD]], prints[i + AHEAD])
            ask_for(waiting[buckets[i + AHEAD]], prints[i + AHEAD])
        key, bucket = prints[i], buckets[i]
        place = look_up(visited[bucket], key)
        if place >= 0 and visited[bucket, place]:
            continue
        place = look_up(waiting[bucket], key)
        if place < 0:
            return -1 - new
        first = np.uint64(base + keys[i])
        if not waiting[bucket, place]:
            waiting[bucket, place], firsts[bucket, place] = key, first
            new += 1
        elif first < firsts[bucket, place]:
            firsts[bucket, place] = first
    return new


@kernel
def strike(waiting, firsts, prints, buckets, settled):
    """Write `settled` as the key of those of the waiting that are among these fingerprints."""
    for i in range(len(prints)):
        if i + AHEAD < len(prints):
            ask_for(waiting[buckets[i + AHEAD]], prints[i + AHEAD])
        place = look_up(waiting[buckets[i]], prints[i])
        if place >= 0 and waiting[buckets[i], place]:
            firsts[buckets[i], place] = settled


@kernel
def actions_of(p, rows, keys, count, into):
    """Write which action each of the first `count` keys (row << 16 | place among the candidates) means."""
    for i in range(count):
        r, left = keys[i] >> 16, keys[i] & 0xFFFF
        for kind in range(p.kinds.shape[0]):
            about, first, last = p.kinds[kind, 0], p.kinds[kind, 1], p.kinds[kind, 2]
            if about < 0:
                if left < last - first:
                    into[i] = first + left
                    break
                left -= last - first
                continue
            at, is_found = p.processes, False
            while at < rows.shape[1] and rows[r, at] >= 0 and not is_found:
                is_copy = at > p.processes and rows[r, at - 1] == rows[r, at]
                if not is_copy and p.about[rows[r, at], about] >= 0:
                    is_found = left == 0
                    if is_found:
                        into[i] = p.about[rows[r, at], about]
                    left -= 1
                at += 1
            if is_found:
                break
