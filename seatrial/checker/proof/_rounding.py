"""Decide whether Python's floats compare in the same way as the exact fractions that represent them.

A path is recorded with exact fractions, but the lemma is about floats. For n = 3, ``0.1 * n <= n / 10``
is true of fractions, and false in Python. A comparison is safe if its two sides are further apart than a
bound on their rounding errors, or if neither side is rounded at all.

These functions compute with the symbolic numbers of `_numbers`, so each of their own comparisons becomes a
condition of the path. Their answer therefore holds for all arguments on that path. They assume that no float
overflows or underflows.
"""

from itertools import starmap
from typing import Any

from seatrial.checker.proof._numbers import MAX_DENOMINATOR, Path, Ratio, parts_of

PRECISION = 2**52
"""The inverse of twice the relative error of one rounding. The factor covers the products of errors."""

MAX_EXACT = 2**40
"""A float holds every multiple of ``1 / MAX_DENOMINATOR`` up to this size, and the floor of a quotient."""


class _CancellationError(Exception):
    """A divisor is the difference of rounded numbers, so its relative error has no bound."""


def is_unaffected_by_rounding(path: Path) -> bool:
    """Return whether rounded floats are certain to take the same path as the exact fractions did.

    Call this before recording ends, because it adds conditions to `path`.
    """
    try:
        # A path that has become too long stands for a single call, which has run on real floats.
        return not path.is_recording or all(starmap(_compares_exactly, path.comparisons))
    except (_CancellationError, RecursionError):
        return False


def _compares_exactly(left: Any, right: Any) -> bool:
    """Return True if two numbers are further apart than their errors, or if neither is rounded.

    If `right` is None, return True if `left` is not rounded.
    """
    if right is None:
        return _is_exact(left)
    a, b = parts_of(left)
    c, d = parts_of(right)
    left_size, left_roundings = _error(left)
    right_size, right_roundings = _error(right)
    error = left_roundings * left_size * d + right_roundings * right_size * b
    return abs(a * d - c * b) * PRECISION >= error or (_is_exact(left) and _is_exact(right))


def _error(number: Any) -> tuple[Any, int]:
    """Return a magnitude and a number of roundings, which together bound a number's rounding error.

    The magnitude is the value that the number's expression would have without any minus sign, as a numerator
    over the number's own denominator. The error is at most
    ``magnitude / denominator * roundings / PRECISION``. An int or a constant counts as rounded once.
    """
    name, *operands = number.origin if isinstance(number, Ratio) else (None,)
    if name not in {"add", "sub", "mul", "truediv"}:  # the result of `//` or `%` is required to be exact
        return abs(parts_of(number)[0]), 1
    (left_size, left_roundings), (right_size, right_roundings) = map(_error, operands)
    (_, b), (c, d) = map(parts_of, operands)
    roundings = left_roundings + right_roundings + 1
    if name == "mul":
        return left_size * right_size, roundings
    if name != "truediv":
        return left_size * d + right_size * b, roundings
    if right_size != abs(c) and not _is_exact(operands[1]):
        raise _CancellationError
    return left_size * d, roundings


def _is_exact(number: Any) -> bool:
    """Return whether a number and all its intermediate results certainly fit in a float without rounding."""
    top, bottom = parts_of(number)
    _, *operands = number.origin if isinstance(number, Ratio) else (None,)
    is_short = top * MAX_DENOMINATOR % bottom == 0 and abs(top) <= MAX_EXACT * bottom
    return is_short and all(map(_is_exact, operands))
