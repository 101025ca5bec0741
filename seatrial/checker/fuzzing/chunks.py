"""The order in which delta debugging tries to remove the steps of a failing run."""

from collections.abc import Callable, Iterator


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
