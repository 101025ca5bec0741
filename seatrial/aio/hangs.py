"""Find the operations and tasks that may wait forever."""

import asyncio
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial
from itertools import pairwise
from math import inf
from typing import Any, NamedTuple

from seatrial.aio.definition import Definition
from seatrial.aio.failure import failure_at
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.operations import Pending
from seatrial.aio.overtime import MIN_SECONDS, Suspect
from seatrial.aio.plan import Call
from seatrial.aio.source_loops import service_loop_at
from seatrial.aio.stacks import (
    awaited_coroutines,
    context_managers,
    describe_tasks,
    pending_timeouts,
    waiting_frames,
)

NO_HELP = "Neither more time nor further operations wake it."


def hanging(
    definition: Definition,
    world: World[HostLoop],
    operations: Iterable[Pending],
    is_from_boot: Callable[[asyncio.Task[Any]], bool],
) -> Iterator[Suspect]:
    """Yield the unfinished operations, and the tasks that wait for a lock.

    A deadlock in a server leaves no operation unfinished if its clients time out. Whatever may be waiting
    for a message that was lost without notice is left out.
    """
    overview = cache(partial(describe_tasks, world.loops))
    may_hold_locks = world.last_silent_loss >= 0
    for operation in operations:
        name = operation.name
        if name in definition.may_hang or name in definition.never:
            may_hold_locks |= name in definition.may_hang
        elif operation.started > world.last_silent_loss and not _has_long_timeout(operation.task):
            message = (
                f"It has waited since {operation.started:.4f} s. {NO_HELP}\n"
                f"If that is intended, set may_hang = [{name!r}].\n{overview()}"
            )
            title = f"the operation {name} never finishes"
            frames = waiting_frames(operation.task)
            failure = failure_at(world.now, operation.loop.machine.name, title, message, frames)
            arguments = {key: repr(value) for key, value in operation.arguments.items()}
            yield Suspect(
                failure, operation.has_ended, Call(operation.started, name, operation.host, arguments)
            )
    if may_hold_locks:
        return
    for loop in world.loops:
        suspects = []
        for wait, is_certain in _lock_waits(loop, is_from_boot):
            title = "a task waits forever for a lock"
            message = f"{NO_HELP}\n{overview()}"
            failure = failure_at(world.now, loop.machine.name, title, message, waiting_frames(wait.task))
            suspects.append(Suspect(failure, partial(_has_ended, loop, wait.call), is_certain=is_certain))
        yield from sorted(suspects, key=lambda suspect: suspect.failure.traceback)


class _Wait(NamedTuple):
    """A task's call of ``acquire``. A semaphore that a loop acquires directly may be its signal to work."""

    task: asyncio.Task[Any]
    call: Any
    lock: object
    is_entering: bool
    may_be_signal: bool


def _lock_waits(
    loop: HostLoop, is_from_boot: Callable[[asyncio.Task[Any]], bool]
) -> Iterator[tuple[_Wait, bool]]:
    """Yield the waits that may be endless, with whether that would be a bug.

    A task from boot may be a standby or one of a pool, unless the holder of its lock waits for a lock too.
    """
    tasks = asyncio.all_tasks(loop)
    waits = {task: wait for task in tasks if (wait := _acquisition(task))}
    for wait in waits.values():
        if not is_from_boot(wait.task):
            yield wait, not wait.may_be_signal
            continue
        holders = [task for task in tasks if _holds(task, waits.get(task), wait.lock)]
        if not holders:
            locks = {other.lock for other in waits.values() if isinstance(other.lock, asyncio.Lock)}
            yield wait, wait.lock in locks and len(locks) > 1
        elif all(holder in waits for holder in holders):
            yield wait, not any(waits[holder].may_be_signal for holder in holders)
        elif not any(
            service_loop_at(frame.f_code.co_filename, frame.f_lineno)
            for _, frame in awaited_coroutines(wait.task)
        ):
            yield wait, False


def _holds(task: asyncio.Task[Any], wait: _Wait | None, lock: object) -> bool:
    statements = sum(manager is lock for manager in context_managers(task))
    is_entering = wait is not None and wait.lock is lock and wait.is_entering
    return statements > (1 if is_entering else 0)


def _has_long_timeout(task: asyncio.Task[Any]) -> bool:
    """Return whether a timeout will end a wait. Overtime sits out a short one, which may be retried."""
    return any(MIN_SECONDS < seconds < inf for seconds in pending_timeouts(task))


def _acquisition(task: asyncio.Task[Any]) -> _Wait | None:
    for (_, caller), (call, frame) in pairwise(awaited_coroutines(task)):
        is_semaphore = frame.f_code is asyncio.Semaphore.acquire.__code__
        if is_semaphore or frame.f_code is asyncio.Lock.acquire.__code__:
            is_entering = caller.f_code.co_name == "__aenter__"
            may_be_signal = is_semaphore and bool(service_loop_at(caller.f_code.co_filename, caller.f_lineno))
            return _Wait(task, call, frame.f_locals["self"], is_entering, may_be_signal)
    return None


def _has_ended(loop: HostLoop, coroutine: Any) -> bool:
    return coroutine.cr_frame is None or not loop.is_alive
