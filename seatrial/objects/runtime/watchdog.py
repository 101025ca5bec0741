"""Interrupt a step or a property that does not return."""

from collections.abc import Callable, Hashable
from time import process_time
from types import TracebackType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import drop_calls_by_seatrial, user_location
from seatrial.support.cleanup import on_finish, on_start
from seatrial.support.platform import POLL_SECONDS, call_with_watchdog

MAX_CALL_SECONDS = 5.0
"""The CPU time that one call may take, in seconds."""

REPEAT_FRACTION = 0.1
"""A call that has timed out gets this part of the time when it is repeated, for example to build its trace.

It must run again, because its key does not tell a mutant from the correct model.
"""

CLEANUP_POLLS = 4
"""The watchdog polls that a call gets for cleanup after its first interruption. Then each poll interrupts."""

_timeouts: dict[Hashable, TracebackType | None] = {}
"""The traceback of each call that timed out, so that a repetition fails with the same message."""
on_start(_timeouts.clear)  # a replay leaves its entries
on_finish(_timeouts.clear)


class Interrupted(BaseException):
    """Raised by the watchdog inside a call that has used up its CPU time."""


class CallTimeoutError(TimeoutError):
    """A call did not return in time. A model may raise a plain TimeoutError of its own."""


class _Timer:
    """Measures the CPU time of a call against `limit`, starting at the watchdog's first poll."""

    used = 0.0
    limit = 0.0
    _overdue_polls = 0
    _previous: float | None = None

    def is_overdue(self) -> bool:
        now = process_time()
        if self._previous is not None:  # capped, so that a long garbage collection is not charged to the call
            self.used += min(now - self._previous, 10 * POLL_SECONDS)
        self._previous = now
        return self.used >= self.limit

    def should_interrupt(self) -> bool:
        if self.is_overdue():
            self._overdue_polls += 1
        return self._overdue_polls == 1 or self._overdue_polls > CLEANUP_POLLS


def call_with_timeout(function: Callable[[], Any], key: Hashable) -> Any:
    """Call a function and return its result. Raises CallTimeoutError after `MAX_CALL_SECONDS`.

    A later call with the same `key` times out sooner, and with the same traceback. The key may be None.
    """
    timer = _Timer()
    timer.limit = MAX_CALL_SECONDS
    if _timeouts and key in _timeouts:
        timer.limit *= REPEAT_FRACTION
    traceback = None
    try:
        result = call_with_watchdog(function, timer.should_interrupt, Interrupted)
        if timer.used < timer.limit:  # otherwise a bare ``except`` swallowed the interruption
            return result
    except BaseException as error:
        if timer.used < timer.limit or isinstance(error, KeyboardInterrupt | ModelError):
            raise
        traceback = _first_interruption(error)
    if key is not None:
        traceback = _timeouts.setdefault(key, traceback)
    raise CallTimeoutError(f"it does not end within {MAX_CALL_SECONDS:g} seconds").with_traceback(traceback)


def _first_interruption(error: BaseException) -> TracebackType | None:
    """Return the traceback of the place where the watchdog first interrupted the model's code.

    The watchdog may also have interrupted the cleanup that followed.
    """
    while not user_location(error) and isinstance(error.__context__, Interrupted):
        error = error.__context__
    drop_calls_by_seatrial(error)
    return error.__traceback__
