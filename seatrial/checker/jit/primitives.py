"""Low-level operations for use in kernels.

These are the portable definitions. The native backend replaces them with those in `intrinsics`.
"""

from typing import Any

import numpy as np

WORDS_PER_LINE = 8
"""The number of 64-bit words in a cache line."""


def equal_in_line(array, index, key) -> Any:
    """Return a mask in which bit ``i`` is set if ``array[index + i] == key``, within one cache line."""
    bits = 0
    for offset in range(WORDS_PER_LINE):
        if array[index + offset] == key:
            bits |= 1 << offset
    return np.uint64(bits)


def flat(table) -> Any:
    """Return a one-dimensional view of an array."""
    return table.ravel()


def lowest_bit(bits) -> Any:
    """Return the index of the lowest set bit, or 64 if there is none."""
    index = 0
    while index < 64 and not bits >> np.uint64(index) & np.uint64(1):
        index += 1
    return index


def prefetch(array, index) -> Any:
    """Hint that ``array[index]`` will be read soon."""


def scratch(length, dtype) -> Any:
    """Return an uninitialized array, on the stack in native code. The engine's limits keep it below 2 MB."""
    return np.empty(length, dtype)
