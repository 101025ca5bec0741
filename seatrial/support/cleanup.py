"""Undo process-wide changes when the last running check ends."""

from collections.abc import Callable
from functools import wraps
from threading import RLock
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")

_callbacks: list[Callable[[], object]] = []
_start_callbacks: list[Callable[[], object]] = []
_running: list[object] = []
_lock = RLock()


def on_start(callback: Callable[[], object]) -> None:
    """Register a callback to run each time that a check starts while no other is running."""
    _start_callbacks.append(callback)


def on_finish(callback: Callable[[], object]) -> None:
    """Register a callback to run each time that the last running check ends."""
    _callbacks.append(callback)


def with_cleanup(function: Callable[P, T]) -> Callable[P, T]:
    """Decorate a function that runs a check, so that the `on_start` and `on_finish` callbacks run around it.

    Checks may be nested or run in several threads. The callbacks run only before the first and after the
    last.
    """

    @wraps(function)
    def run(*args: P.args, **kwargs: P.kwargs) -> T:
        __tracebackhide__ = True
        with _lock:
            if not _running:
                for callback in _start_callbacks:
                    callback()
            _running.append(function)
        try:
            return function(*args, **kwargs)
        finally:
            with _lock:
                _running.remove(function)
                if not _running:
                    for callback in _callbacks:
                        callback()

    return run
