"""Run AnyIO's worker threads as executor jobs. FastAPI uses them for everything that is not ``async``."""

import asyncio
from collections.abc import Callable
from contextvars import copy_context
from functools import partial
from importlib import import_module
from typing import Any

from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.loop import HostLoop

_POOL = object()
"""Stands for AnyIO's pool of workers, which is separate from the loop's default executor."""


async def _run_sync(
    loop: HostLoop,
    _original: object,
    func: Callable[..., Any],
    *args: Any,
    abandon_on_cancel: bool = False,
    cancellable: bool | None = None,
    limiter: Any = None,
) -> Any:
    anyio = import_module("anyio")
    may_abandon = abandon_on_cancel if cancellable is None else cancellable
    await import_module("anyio.lowlevel").checkpoint()
    async with limiter or anyio.to_thread.current_default_thread_limiter():
        with anyio.CancelScope(shield=not may_abandon):
            job = loop.run_in_executor(_POOL, copy_context().run, func, *args)
            job.add_done_callback(asyncio.Future.exception)  # AnyIO ignores that of an abandoned thread
            await asyncio.wait([job])  # cancelling the caller does not stop a thread
            return job.result()


def _call_in_loop(
    loop: HostLoop, original: Callable[..., Any], func: Callable[..., Any], *args: Any, **options: Any
) -> Any:
    if asyncio._get_running_loop() is not None:  # noqa: SLF001  # documented for event loops
        return original(func, *args, **options)  # it raises outside a worker
    try:
        return loop.call_as_host(partial(copy_context().run, func, *args))
    finally:
        loop.enter(has_loop=False)


def _patch_from_thread(patches: Patches, module: object) -> None:
    patches.function(module, "run_sync", _call_in_loop)
    patches.function(module, "check_cancelled", lambda *_: None)  # nothing is cancelled during a job


def patch_anyio(patches: Patches) -> None:
    """Replace the functions that enter and leave a worker thread, whenever AnyIO is imported."""
    imports.when_imported("anyio.to_thread", lambda module: patches.function(module, "run_sync", _run_sync))
    imports.when_imported("anyio.from_thread", partial(_patch_from_thread, patches))
