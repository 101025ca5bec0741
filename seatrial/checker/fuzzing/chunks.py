"""The order in which delta debugging tries to remove the steps of a failing run."""

from collections.abc import Callable, Iterator


def chunks_to_remove(length: Callable[[], int], *, restarts: bool = False) -> Iterator[tuple[int, int]]:
    """Yield the start and size of adjacent steps, down to single steps. `length` may fall meanwhile.

    With `restarts`, the chunks of the current size then begin again.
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
