"""Show the progress of a long `Fuzz` or `FuzzAsyncio` test. The pytest plugin provides the terminal."""

from collections.abc import Callable
from contextvars import ContextVar
from time import monotonic

DELAY = 2.0
"""The seconds for which a test runs before it shows anything."""

INTERVAL = 0.5
"""The minimum number of seconds between two updates in a terminal."""

LOG_INTERVAL = 15.0
"""The minimum number of seconds between two lines in a pipe."""


class ProgressLine:
    """Shows a test's progress in a terminal, leaving the cursor where pytest will write the outcome."""

    def __init__(self, write: Callable[[str], None]) -> None:
        self._write = write
        self._started = monotonic()
        self._due = self._started + DELAY
        self._is_shown = False

    def update(self, text: str) -> None:
        """Show new text and the elapsed time, unless the start or the last update is too recent."""
        now = monotonic()
        if now >= self._due:
            self._due = now + INTERVAL
            self._is_shown = True
            # Save the cursor, erase the rest of the line, write without wrapping, and restore the cursor.
            self._write(f"\x1b7\x1b[K\x1b[?7l {text}, {now - self._started:.0f} s\x1b[?7h\x1b8")

    def clear(self) -> None:
        """Erase the text."""
        if self._is_shown:
            self._write("\x1b[K")


class ProgressLog(ProgressLine):
    """Shows a test's progress in a pipe, as whole lines at long intervals."""

    def __init__(self, write: Callable[[str], None], test: str) -> None:
        super().__init__(write)
        self._test = test
        self._due = self._started + LOG_INTERVAL

    def update(self, text: str) -> None:
        now = monotonic()
        if now >= self._due:
            self._due = now + LOG_INTERVAL
            self._write(f"{self._test}: {text}, {now - self._started:.0f} s\n")


PROGRESS_LINE: ContextVar[ProgressLine | None] = ContextVar("progress line", default=None)
"""The progress display of the current test, or None outside pytest."""


def show_progress(text: str) -> None:
    """Update the current test's progress display. Outside pytest, do nothing."""
    if line := PROGRESS_LINE.get():
        line.update(text)
