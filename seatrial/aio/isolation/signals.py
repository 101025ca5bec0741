"""Keep the signal handlers of the test process, such as pytest-timeout's, out of the simulation.

A handler runs in the middle of whatever code is active. If that is a host's code, the handler would get the
patched functions, and its exception would look like a bug in the program or be caught by it.

Each handler is therefore wrapped to run outside any host. Its exception is stored, and a `KeyboardInterrupt`
unwinds the stack in its place. The stored exception is raised once the patches have been undone.
"""

import signal
import threading
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from inspect import unwrap
from traceback import walk_stack
from types import CodeType, FrameType
from typing import Any

from seatrial.aio.kernel.loop import current
from seatrial.support.shrinking import until_interrupted

_raised: list[BaseException] = []
"""The exceptions of signal handlers during the current test."""


class _Interrupt(KeyboardInterrupt):
    """Stands in for a handler's exception, which asyncio and Hypothesis would blame on the program."""


def raise_if_interrupted() -> None:
    """Raise if a signal handler's exception is pending, because it was postponed or a program caught it."""
    if _raised:
        raise _Interrupt


@contextmanager
def until_ctrl_c(has_failure: Callable[[], bool] = lambda: True) -> Iterator[None]:
    """Return a context that Ctrl-C ends early without ending the test, if `has_failure` returns true.

    Use it inside a sandbox, for work such as shrinking. Other signals still end the test.
    """
    try:
        yield
    except KeyboardInterrupt as interrupt:
        if not has_failure():
            raise
        error = _raised[0] if isinstance(interrupt, _Interrupt) else interrupt
        _raised.clear()
        with until_interrupted():
            raise error from None


def _handle(
    handler: Callable[..., object], critical: Collection[CodeType], number: int, frame: FrameType | None
) -> None:
    loop = current.loop
    current.loop = None
    try:
        handler(number, frame)
    except BaseException as error:  # noqa: BLE001  # raised again when the patches are undone
        _raised.append(error)
        if loop is not None:
            loop.world.is_stopped = True
        if len(_raised) > 1 or not any(caller.f_code in critical for caller, _ in walk_stack(frame)):
            raise _Interrupt from None
    finally:
        current.loop = loop


@contextmanager
def outside_signals(*critical: Callable[..., Any]) -> Iterator[None]:
    """Return a context that runs signal handlers outside the simulation, and re-raises their exceptions.

    If a handler raises while one of the `critical` functions is running, the interruption is postponed. A
    second exception is never postponed.
    """
    codes = [unwrap(function).__code__ for function in critical]
    is_main = threading.current_thread() is threading.main_thread()
    try:
        with ExitStack() as undo:
            for number in signal.Signals if is_main else ():
                handler = signal.getsignal(number)
                if callable(handler) and number.name != "SIGURG":  # the watchdog's
                    undo.callback(signal.signal, number, handler)
                    signal.signal(number, partial(_handle, handler, codes))
            yield
    except _Interrupt as interrupt:
        _raised[0].with_traceback(interrupt.__traceback__)
    finally:
        if _raised:
            error = _raised[0]
            _raised.clear()
            raise error from None
