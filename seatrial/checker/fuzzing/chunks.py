"""The order in which delta debugging tries to remove the steps of a failing run."""

from collections.abc import Callable, Iterator


def chunks_to_remove(length: Callable[[], int]) -> Iterator[tuple[int, int]]:
    """Yield the start and size of adjacent steps, down to single steps. `length` may fall meanwhile."""
    size = max(1, length() // 2)
    # Large chunks are aligned and halved, for speed. The few smallest sizes are tried at every offset.
    while size:
        for start in range(length() - size, -1, -1 if size < 4 else -size):
            if start < length():
                yield start, size
        size = size - 1 if size < 4 else size // 2
