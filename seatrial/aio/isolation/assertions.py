"""Notice the failed assertions that a program catches. Servers catch whatever their handlers raise."""

import asyncio
from collections.abc import Callable
from traceback import TracebackException
from typing import Any

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.loop import HostLoop


def failed_assertion(error: BaseException | None) -> BaseException | None:
    """Return an exception if it is a failed assertion, or the part of a group that consists of them."""
    if isinstance(error, BaseExceptionGroup):
        return error.subgroup(AssertionError)
    return error if isinstance(error, AssertionError) else None


def notice(loop: HostLoop, error: BaseException | None) -> None:
    """Treat a failed assertion as if the program had not caught it."""
    if error is not None and (assertion := failed_assertion(error)) is not None:
        loop.world.on_error(loop, {"exception": assertion})


def _exception(loop: HostLoop, original: Callable[[object], Any], future: object) -> Any:
    notice(loop, error := original(future))
    return error


def _format(loop: HostLoop, original: Callable[..., None], self: object, *args: Any, **options: Any) -> None:
    original(self, *args, **options)
    notice(loop, args[1] if len(args) > 1 else options["exc_value"])


def watch_assertions(patches: Patches) -> None:
    """Notice those that are taken from a future, as by ``gather``, or whose traceback is formatted."""
    patches.method(asyncio.Task, "exception", _exception)
    patches.method(asyncio.Future, "exception", _exception)
    patches.method(TracebackException, "__init__", _format)
