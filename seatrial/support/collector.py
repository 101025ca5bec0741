"""Run the garbage collector less often while tables grow."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager

THRESHOLDS = (2_000, 3_000, 1)
"""Scan new objects while the processor still caches them, and older ones only after six million more."""


@contextmanager
def collecting_rarely() -> Iterator[None]:
    """Apply `THRESHOLDS` within a block, unless the program has turned collections off or made them rarer."""
    before = gc.get_threshold()
    # Only the first of several blocks restores the thresholds, since threads may end theirs in any order.
    if before == THRESHOLDS or not 0 < before[0] <= THRESHOLDS[0]:
        yield
        return
    gc.set_threshold(*THRESHOLDS)
    try:
        yield
    finally:
        gc.set_threshold(*before)
