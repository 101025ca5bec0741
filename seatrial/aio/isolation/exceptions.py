"""Find the exceptions that asyncio does not report: failed assertions, and those left in a future."""

import asyncio
import gc
import sys
from collections.abc import Callable, Iterator
from inspect import currentframe
from itertools import compress
from traceback import walk_stack
from types import TracebackType
from typing import Any

from seatrial.aio.isolation.patches import Patches, with_subclasses
from seatrial.aio.kernel.current import is_own
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World

stored_assertions: list[BaseException] = []
"""The assertion errors that were created before the test but not raised, such as a mock's side effect."""


def assertion_classes() -> tuple[type[BaseException], ...]:
    """Return the classes of failed assertions."""
    pytest = sys.modules.get("pytest")
    return (AssertionError, *([pytest.fail.Exception] if pytest else []))


def _initialize(
    loop: HostLoop, original: Callable[..., None], error: Any, /, *args: Any, **options: Any
) -> None:
    for frame, line in walk_stack(currentframe()):
        if not is_own(frame):
            loop.world.on_assertion(loop, error, TracebackType(None, frame, frame.f_lasti, line or 0))
            break
    original(error, *args, **options)


def _cancel(_loop: HostLoop, original: Callable[..., bool], future: Any, *args: Any, **options: Any) -> bool:
    """Leave a finished future alone. asyncio would mark its exception as retrieved."""
    return not future.done() and original(future, *args, **options)


def watch_exceptions(patches: Patches) -> None:
    """Report each assertion error when it is created, because a program has many ways to lose one."""
    for assertion in assertion_classes():
        patches.initializer(assertion, _initialize)
        found = _instances(assertion, gc.get_objects())
        stored_assertions.extend(error for error in found if error.__traceback__ is None)
    patches.callback(stored_assertions.clear)
    for future in (asyncio.Task, asyncio.Future):
        patches.method(future, "cancel", _cancel)


def reset_stored_assertions() -> None:
    """Forget that a run has raised them."""
    for error in stored_assertions:
        error.__traceback__ = error.__context__ = None


def _instances(cls: type, objects: list[Any]) -> Iterator[Any]:
    """Select by type, because `isinstance` could run the code of a proxy."""
    return compress(objects, map({*with_subclasses(cls)}.__contains__, map(type, objects)))


def unretrieved_exceptions(world: World) -> Iterator[tuple[HostLoop, BaseException]]:
    """Yield the exceptions that nobody has taken from a future. asyncio reports one only on its release.

    A program that has crashed is left out, since it might have gone on to handle them.
    """
    for future in _instances(asyncio.Future, gc.get_objects(0)):  # all of the run, since the collector is off
        loop = future.get_loop() if getattr(future, "_log_traceback", False) else None
        if isinstance(loop, HostLoop) and loop.world is world and loop.is_alive:
            yield loop, future.exception()
