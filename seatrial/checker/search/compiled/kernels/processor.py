"""What machine code can do and Python has no word for; only kernels call it.

`instructions` says how each is compiled: apart, as that needs numba.
"""

from typing import Any

LINE = 8
"""So many numbers of 64 bits come from the memory together."""


def equal_in_line(array, place, key) -> Any:
    """Return a bit for each of the `LINE` numbers of 64 bits from a place on: whether it is the key.

    The first has the lowest bit.
    """


def flat(table) -> Any:
    """Return all rows of a table as one, without a copy."""


def lowest_bit(bits) -> Any:
    """Return the place of the lowest bit that is set, from 0; 64 if none is."""


def prefetch(array, place) -> Any:
    """Ask for the line of memory that has this place of an array: it is there when it is needed."""


def scratch(length, dtype) -> Any:
    """Return an array on the stack, with anything in it; `limits` keeps it below 2 MB."""
