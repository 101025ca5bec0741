"""Record which tasks hold and wait for locks, and which futures they combine, for deadlock detection."""

import asyncio
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from typing import Any
from weakref import ref

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.waits import Join


def _running_task(loop: HostLoop) -> ref[asyncio.Task[Any]] | None:
    task = asyncio.current_task(loop)
    return None if task is None else ref(task)


@contextmanager
def _joining(join: Join) -> Iterator[None]:
    loop = current.loop
    if loop is None or (task := _running_task(loop)) is None:
        yield
        return
    loop.world.waits.pending[task] = join
    try:
        yield
    finally:
        loop.world.waits.pending.pop(task, None)


async def _acquire(loop: HostLoop, original: Any, lock: asyncio.Lock) -> Any:
    task = _running_task(loop)
    if task is None:
        return await original(lock)
    waits = loop.world.waits
    call = waits.begin(lock, task, loop.world.now)
    if lock.locked():
        loop.world.on_contention()
    try:
        result = await original(lock)
    except asyncio.CancelledError:
        call.record.abandoned_by = loop
        call.is_cancelled = True
        for step in call.nest:
            step.is_abandoned = True
        raise
    finally:
        call.ended = loop.world.now
        waits.pending.pop(task, None)
    waits.grant(call)
    return result


def _release(loop: HostLoop, original: Any, lock: object) -> None:
    original(lock)
    loop.world.waits.record_of(lock).release(asyncio.current_task(loop))


def _gather(loop: HostLoop, original: Any, *awaitables: Any, **options: Any) -> Any:
    futures = {}
    for item in awaitables:
        if item not in futures:
            futures[item] = asyncio.ensure_future(item)
    outer = original(*map(futures.get, awaitables), **options)
    loop.world.waits.parts[outer] = [*map(ref, futures.values())]
    return outer


def _shield(loop: HostLoop, original: Any, arg: Any) -> Any:
    inner = asyncio.ensure_future(arg)
    outer = original(inner)
    if outer is not inner:
        loop.world.waits.parts[outer] = [ref(inner)]
    return outer


def _create_task(loop: HostLoop, original: Any, group: object, *args: Any, **options: Any) -> Any:
    task = original(group, *args, **options)
    loop.world.waits.parts.setdefault(group, []).append(ref(task))
    return task


async def _exit_group(loop: HostLoop, original: Any, group: object, *exception: Any) -> Any:
    parent = _running_task(loop)  # `_joining` hashes this reference, which is impossible once it is dead
    try:
        with _joining(Join([ref(group)])):
            return await original(group, *exception)
    except BaseExceptionGroup:
        if parent is not None:
            waits = loop.world.waits
            waits.parents |= {member: parent for member in waits.parts.get(group, ()) if member()}
        raise
    finally:
        del exception  # its traceback may lead back to this call


async def _wait(_loop: HostLoop, original: Any, fs: Any, **options: Any) -> Any:
    is_refused = asyncio.isfuture(fs) or asyncio.iscoroutine(fs)  # in Python 3.11, so is a generator
    if isinstance(fs, Iterable) and not (is_refused or isinstance(fs, Collection)):
        fs = [*fs]
    is_valid = isinstance(fs, Collection) and all(map(asyncio.isfuture, fs))
    if not is_valid or options.get("timeout") is not None:
        return await original(fs, **options)
    with _joining(Join([*map(ref, fs)], options.get("return_when") != asyncio.FIRST_COMPLETED)):
        return await original(fs, **options)


def watch_waits(patches: Patches) -> None:
    """Keep the `Waits` of each run up to date."""
    for cls in (
        asyncio.Lock,
        asyncio.Semaphore,
    ):  # in place, since a Condition keeps its lock's bound methods
        patches.function(cls, "acquire", _acquire)
        patches.function(cls, "release", _release)
    patches.function(asyncio, "gather", _gather)
    patches.function(asyncio, "shield", _shield)
    patches.function(asyncio, "wait", _wait)
    patches.method(asyncio.TaskGroup, "__aexit__", _exit_group)
    patches.method(asyncio.TaskGroup, "create_task", _create_task)
