"""Find the operations and tasks that may wait forever."""

import asyncio
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial
from itertools import pairwise
from math import inf
from typing import Any

from seatrial.aio.definition import Definition
from seatrial.aio.failure import failure_at
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.operations import Pending
from seatrial.aio.overtime import MIN_SECONDS, Suspect
from seatrial.aio.plan import Call
from seatrial.aio.source_loops import service_loop_at
from seatrial.aio.stacks import awaited_coroutines, describe_tasks, pending_timeouts, waiting_frames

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
                f"If that is intended, give it a timeout, or set may_hang = [{name!r}].\n{overview()}"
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
        waiters = {task: call for task in asyncio.all_tasks(loop) if (call := _acquisition(task))}
        suspects = []
        for task, call in waiters.items():
            title = "a task waits forever for a lock"
            message = f"{NO_HELP}\n{overview()}"
            failure = failure_at(world.now, loop.machine.name, title, message, waiting_frames(task))
            may_be_standby = len(waiters) == 1 and is_from_boot(task)
            suspects.append(Suspect(failure, partial(_has_ended, loop, call), is_certain=not may_be_standby))
        yield from sorted(suspects, key=lambda suspect: suspect.failure.traceback)


def _has_long_timeout(task: asyncio.Task[Any]) -> bool:
    """Return whether a timeout will end a wait. Overtime sits out a short one, which may be retried."""
    return any(MIN_SECONDS < seconds < inf for seconds in pending_timeouts(task))


def _acquisition(task: asyncio.Task[Any]) -> Any:
    """Return the call in which a task waits for a lock, or for a semaphore other than as a signal to work."""
    for (_, caller), (coroutine, frame) in pairwise(awaited_coroutines(task)):
        if frame.f_code is asyncio.Lock.acquire.__code__:
            return coroutine
        if frame.f_code is asyncio.Semaphore.acquire.__code__:
            return None if service_loop_at(caller.f_code.co_filename, caller.f_lineno) else coroutine
    return None


def _has_ended(loop: HostLoop, coroutine: Any) -> bool:
    return coroutine.cr_frame is None or not loop.is_alive
