"""The clock that time limits are measured with."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from threading import Lock

monotonic = partial(time.monotonic)
"""`time.monotonic`, wrapped because freezegun replaces the function itself in every module."""


class _Clock:
    """The clock for time limits. It is paused during the one-time compilation of kernels."""

    def __init__(self) -> None:
        self.pauses = 0
        self._lock = Lock()
        self._state: tuple[float, float | None] = 0.0, None  # the offset, and the reading while paused

    def now(self) -> float:
        offset, paused_at = self._state
        return monotonic() - offset if paused_at is None else paused_at

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Exempt a block from time limits and from interruption."""
        with self._lock:
            self.pauses += 1
            self._state = 0.0, self.now()
        try:
            yield
        finally:
            with self._lock:
                self.pauses -= 1
                if not self.pauses:
                    self._state = monotonic() - self.now(), None


clock = _Clock()
