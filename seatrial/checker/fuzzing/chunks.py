"""The order in which delta debugging tries to remove the steps of a failing run."""

from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

T = TypeVar("T")


def chunks_to_remove(length: Callable[[], int], *, restarts: bool = False) -> Iterator[tuple[int, int]]:
    """Yield ``(start, size)`` for each chunk of steps to try removing, the largest first.

    `length` returns the run's current length, which falls as removals succeed. With `restarts`, each
    successful removal begins the chunks of the current size again.
    """
    size = max(1, length() // 2)
    # Large chunks are aligned and halved, for speed. The few smallest sizes are tried at every offset.
    while size:
        before = length()
        for start in range(before - size, -1, -1 if size < 4 else -size):
            if start < length():
                yield start, size
            if restarts and length() < before:
                break
        else:
            size = size - 1 if size < 4 else size // 2


def shrink_list(
    items: list[T], fails: Callable[[list[T]], object], simpler: Callable[[T], Iterable[T]] = lambda _: ()
) -> None:
    """Remove items from a list, and replace them by `simpler` ones, for as long as it still `fails`.

    The list changes in place, so that an interrupt leaves the best one so far.
    """
    before = None
    while before != items:
        before = items.copy()
        for start, size in chunks_to_remove(lambda: len(items)):
            if fails(items[:start] + items[start + size :]):
                del items[start : start + size]
        for index, item in enumerate(items):
            for other in simpler(item):
                if fails([*items[:index], other, *items[index + 1 :]]):
                    items[index] = other
                    break
