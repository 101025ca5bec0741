"""Show the progress of shrinking, and keep the failure if Ctrl-C ends it.

A shrinker runs in `until_interrupted`, calls `begin_attempt` for each candidate, and returns its best result
so far. The code that finds and reports the failure runs in `keeping_failure`.
"""

import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from attrs import define

from seatrial.support.text import plural


@define
class Shrinking:
    """The state of all shrinkers that work on one failure."""

    attempts: int = 0
    is_interrupted: bool = False


_CURRENT: ContextVar[Shrinking | None] = ContextVar("shrinking", default=None)

SHOW_STATUS: ContextVar[Callable[[str], None] | None] = ContextVar("show status", default=None)
"""Replaces the status line. It is set only while there is a terminal."""


@contextmanager
def keeping_failure() -> Iterator[Shrinking]:
    """Run a block that finds, shrinks and reports a failure, so that Ctrl-C ends only the shrinking.

    The block then goes on to report the best result so far. If the yielded `Shrinking` has `is_interrupted`,
    the caller must end as interrupted. In that case, a failure that the outermost block raises is printed,
    and KeyboardInterrupt is raised instead.
    """
    __tracebackhide__ = True
    outer = _CURRENT.get()
    shrinking = outer or Shrinking()
    token = _CURRENT.set(shrinking)
    try:
        yield shrinking
    except Exception as failure:
        if outer is not None or not shrinking.is_interrupted:
            raise
        traceback.print_exception(failure, limit=0)
        raise KeyboardInterrupt from failure
    finally:
        _CURRENT.reset(token)


@contextmanager
def until_interrupted() -> Iterator[None]:
    """Catch Ctrl-C in a shrinker's block, and record it for the enclosing `keeping_failure`.

    Outside `keeping_failure`, KeyboardInterrupt propagates as usual.
    """
    shrinking = _CURRENT.get()
    try:
        yield
    except KeyboardInterrupt:
        if shrinking is None:
            raise
        shrinking.is_interrupted = True


def skip_shrinking() -> None:
    """Record a Ctrl-C that came after a failure was found, but before its shrinking."""
    if shrinking := _CURRENT.get():
        shrinking.is_interrupted = True


def begin_attempt(steps: int) -> None:
    """Count a shrinking attempt, and show it in the status line with the best run's length, `steps`.

    Raises KeyboardInterrupt if Ctrl-C was pressed earlier. Does nothing outside `keeping_failure`.
    """
    shrinking = _CURRENT.get()
    if shrinking is None:
        return
    if shrinking.is_interrupted:
        raise KeyboardInterrupt
    shrinking.attempts += 1
    if show := SHOW_STATUS.get():
        show(
            f"shrinking a failure (Ctrl-C keeps it): {plural(steps, 'step')}, attempt {shrinking.attempts:,}"
        )
