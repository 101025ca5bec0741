"""Find the exceptions that are left in a future, which asyncio does not always report."""

import asyncio
import gc
from collections.abc import Callable, Iterator
from typing import Any

from seatrial.aio.isolation.patches import Patches, instances_of
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World


def _cancel(_loop: HostLoop, original: Callable[..., bool], future: Any, *args: Any, **options: Any) -> bool:
    return not future.done() and original(future, *args, **options)


def keep_exceptions(patches: Patches) -> None:
    """Make ``cancel`` leave a finished future alone. asyncio would mark its exception as retrieved."""
    for cls in (asyncio.Task, asyncio.Future):
        patches.method(cls, "cancel", _cancel)


def unretrieved_exceptions(world: World[HostLoop]) -> Iterator[tuple[HostLoop, asyncio.Future[Any]]]:
    """Yield each future whose exception has not been retrieved, with its loop.

    asyncio itself reports such a future only when the future is released.

    A program that has crashed is left out, since it might have gone on to handle them.
    """
    objects = gc.get_objects(0)  # all objects of the run, since the collector is off
    for future in instances_of([asyncio.Future], objects):
        loop = future.get_loop() if getattr(future, "_log_traceback", False) else None
        if isinstance(loop, HostLoop) and loop.world is world and loop.is_alive:
            yield loop, future
