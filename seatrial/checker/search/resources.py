"""The program that searches: its stack, and Ctrl-C, held back while figures are changed."""

import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from types import FrameType
from typing import ParamSpec, TypeVar

Given = ParamSpec("Given")
T = TypeVar("T")


def with_large_stack(function: Callable[Given, T]) -> Callable[Given, T]:
    """Let all that a function calls have its frames in one piece of memory.

    CPython keeps frames in pieces of 16 KB, and gives a piece back to the system as soon as it is empty. A
    loop that happens to run at the end of one pays for two system calls and a page fault with each call. A
    frame of 256 KB gets a piece of twice its size, whose rest is for the frames above it.
    """

    @wraps(function)
    def call(*given: Given.args, **named: Given.kwargs) -> T:
        return function(*given, **named)

    call.__code__ = call.__code__.replace(co_stacksize=1 << 15)  # type: ignore[attr-defined]
    return call


@contextmanager
def held_back() -> Iterator[None]:
    """Let a Ctrl-C wait for the end of the block, and raise KeyboardInterrupt there.

    A second one does not wait. Outside of the main thread nothing is done: Python raises it elsewhere.
    """
    before = signal.getsignal(signal.SIGINT)
    if threading.current_thread() is not threading.main_thread() or not callable(before):
        yield
        return
    came: list[tuple[int, FrameType | None]] = []

    def note(number: int, frame: FrameType | None) -> None:
        came.append((number, frame))
        signal.signal(signal.SIGINT, before)

    signal.signal(signal.SIGINT, note)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, before)
    for number, frame in came:
        before(number, frame)
