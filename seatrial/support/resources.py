"""Interpreter-level support for searches: a contiguous frame stack, and deferred Ctrl-C."""

import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from types import FrameType
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")


def with_large_stack(function: Callable[P, T]) -> Callable[P, T]:
    """Decorate a function so that the frames of its callees fit in one chunk of memory.

    CPython allocates frames in 16 KB chunks and frees a chunk as soon as it is empty. A loop that runs at a
    chunk boundary pays two system calls and a page fault per call. A 256 KB frame gets a chunk of twice its
    size, which leaves the rest for its callees.
    """

    @wraps(function)
    def call(*args: P.args, **kwargs: P.kwargs) -> T:
        return function(*args, **kwargs)

    call.__code__ = call.__code__.replace(co_stacksize=1 << 15)  # type: ignore[attr-defined]
    return call


@contextmanager
def defer_sigint() -> Iterator[None]:
    """Defer Ctrl-C until the end of the block. A second Ctrl-C interrupts immediately.

    Does nothing outside the main thread, which is the only one that handles signals.
    """
    previous_handler = signal.getsignal(signal.SIGINT)
    if threading.current_thread() is not threading.main_thread() or not callable(previous_handler):
        yield
        return
    pending: list[tuple[int, FrameType | None]] = []

    def defer(signum: int, frame: FrameType | None) -> None:
        pending.append((signum, frame))
        signal.signal(signal.SIGINT, previous_handler)

    signal.signal(signal.SIGINT, defer)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, previous_handler)
    for signum, frame in pending:
        previous_handler(signum, frame)
