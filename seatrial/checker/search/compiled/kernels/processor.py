"""Primitives that only kernels call.

These are the portable definitions. The native backend replaces them with those of `instructions`.
"""

from typing import Any

import numpy as np

LINE = 8
"""So many numbers of 64 bits come from the memory together."""


def equal_in_line(array, place, key) -> Any:
    """Return a bit for each of the `LINE` numbers of 64 bits from a place on: whether it is the key.

    The first has the lowest bit.
    """
    bits = 0
    for offset in range(LINE):
        if array[place + offset] == key:
            bits |= 1 << offset
    return np.uint64(bits)


def flat(table) -> Any:
    """Return all rows of a table as one, without a copy."""
    return table.ravel()


def lowest_bit(bits) -> Any:
    """Return the place of the lowest bit that is set, from 0; 64 if none is."""
    index = 0
    while index < 64 and not bits >> np.uint64(index) & np.uint64(1):
        index += 1
    return index


def prefetch(array, place) -> Any:
    """Ask for the line of memory that has this place of an array: it is there when it is needed."""


def scratch(length, dtype) -> Any:
    """Return an array on the stack, with anything in it; `limits` keeps it below 2 MB."""
    return np.empty(length, dtype)
