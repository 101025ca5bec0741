"""Show the progress of a long `Fuzz` or `FuzzAsyncio` test. The pytest plugin provides the terminal."""

from collections.abc import Callable
from contextvars import ContextVar
from time import monotonic

DELAY = 2.0
"""The seconds for which a test runs before it shows anything."""

INTERVAL = 0.5
"""The least seconds between two updates."""

LOG_INTERVAL = 15.0


class ProgressLine:
    """A text to the right of the cursor, which stays where pytest will write the test's outcome."""

    def __init__(self, write: Callable[[str], None]) -> None:
        self._write = write
        self._started = monotonic()
        self._due = self._started + DELAY
        self._is_shown = False

    def update(self, text: str) -> None:
        """Replace the text, unless it is too soon."""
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
    """Whole lines at long intervals, for a pipe."""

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
"""The line of the current test, under pytest."""


def show_progress(text: str) -> None:
    """Show how far the current test is, if anybody is watching."""
    if line := PROGRESS_LINE.get():
        line.update(text)
