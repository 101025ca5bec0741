"""The orders in which the members of a set are tried. Order 0 is the one that they are given in."""

from functools import cache
from itertools import accumulate, permutations
from typing import TypeVar

T = TypeVar("T")

MAX_PERMUTED = 4
"""Sets up to this size are tried in every order, larger ones in every rotation, forward and backward."""

MAX_COVERED = 7
"""Up to this size, the orders are chosen so that every subset, such as a quorum, comes first in one."""


@cache
def count_of_orders(size: int) -> int:
    """Return the number of orders in which a set of this size is tried."""
    return len(_orders(size)) if size <= MAX_COVERED else 2 * size


def arranged(items: list[T], number: int) -> list[T]:
    """Return the permutation of `items` with this number: 0 is the given order, and -1 is its reverse.

    Other numbers must be below ``count_of_orders(len(items))``.
    """
    if number == 0:
        return items
    if number == -1:
        return items[::-1]
    if len(items) <= MAX_COVERED:
        return [*map(items.__getitem__, _orders(len(items))[number])]
    return _rotated(items, number)


def _rotated(items: list[T], number: int) -> list[T]:
    is_backward, start = divmod(number, len(items))
    rotated = items[start:] + items[:start]
    return rotated[::-1] if is_backward else rotated


@cache
def _orders(size: int) -> list[tuple[int, ...]]:
    """Return the permutations to try for a set of this size, as tuples of indexes."""
    if size <= MAX_PERMUTED:
        return list(permutations(range(size)))
    orders = [tuple(_rotated(list(range(size)), number)) for number in range(2 * size)]
    covered = set[int]().union(*map(_prefixes, orders))
    candidates = {order: _prefixes(order) for order in permutations(range(size))}
    for gain in range(size, 0, -1):  # greedily, to need few orders
        for order, prefixes in candidates.items():
            if len(prefixes - covered) >= gain:
                orders.append(order)
                covered |= prefixes
    return orders


def _prefixes(order: tuple[int, ...]) -> set[int]:
    """Return every nonempty prefix of a permutation of indexes, each as a bit mask of its indexes."""
    return set(accumulate(1 << index for index in order))
