"""Find the exceptions that asyncio does not report: those that a program catches, erases or still holds."""

import asyncio
import gc
from collections.abc import Callable, Iterator
from itertools import compress
from traceback import TracebackException
from typing import Any

from seatrial.aio.isolation.patches import Patches, with_subclasses
from seatrial.aio.kernel.current import current
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World


def notice(loop: HostLoop, *values: object) -> None:
    """Tell the test about the exceptions among some values. Servers catch whatever their handlers raise."""
    for value in values:
        if issubclass(type(value), BaseException):  # isinstance could run the code of a proxy
            loop.world.on_caught(loop, value)


def _watched(original: Callable[[Any], Any]) -> Callable[[Any], Any]:
    def exception(future: object) -> Any:  # too frequent for `dispatcher`
        if (error := original(future)) is not None and current.loop is not None:
            notice(current.loop, error)
        return error

    return exception


def _cancel(_loop: HostLoop, original: Callable[..., bool], future: Any, *args: Any, **options: Any) -> bool:
    """Leave a finished future alone. asyncio would mark its exception as retrieved."""
    return not future.done() and original(future, *args, **options)


def _format(loop: HostLoop, original: Callable[..., None], *args: Any, **options: Any) -> None:
    original(*args, **options)
    notice(loop, *args, *options.values())


def watch_exceptions(patches: Patches) -> None:
    """Notice those that are taken from a future, as by ``gather``, or whose traceback is formatted."""
    for cls in (asyncio.Task, asyncio.Future):
        patches.set(cls, "exception", _watched(cls.exception))
        patches.method(cls, "cancel", _cancel)
    patches.method(TracebackException, "__init__", _format)


def unretrieved_exceptions(world: World) -> Iterator[tuple[HostLoop, BaseException]]:
    """Yield the exceptions that nobody has taken from a future. asyncio reports one only on its release."""
    objects = gc.get_objects(0)  # all objects of the run, since the collector is off
    classes = {*with_subclasses(asyncio.Future)}
    for future in compress(objects, map(classes.__contains__, map(type, objects))):
        loop = future.get_loop() if getattr(future, "_log_traceback", False) else None
        if isinstance(loop, HostLoop) and loop.world is world:
            yield loop, future.exception()


def suspended_exceptions(loop: HostLoop) -> Iterator[BaseException]:
    """Yield the exceptions of tasks that wait, such as one in a ``finally`` block that never ends."""
    for task in sorted(asyncio.all_tasks(loop), key=hash):
        coroutine: Any = task.get_coro()
        while hasattr(coroutine, "cr_await"):
            yield from (item for item in gc.get_referents(coroutine) if issubclass(type(item), BaseException))
            coroutine = coroutine.cr_await
