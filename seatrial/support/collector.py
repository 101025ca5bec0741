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
    if 0 < before[0] <= THRESHOLDS[0]:
        gc.set_threshold(*THRESHOLDS)
    try:
        yield
    finally:
        gc.set_threshold(*before)
