"""Find the operations and tasks that may wait forever."""

import asyncio
from collections.abc import Iterable, Iterator
from functools import cache, partial
from typing import Any

from seatrial.aio.definition import Definition
from seatrial.aio.failure import failure_at
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.operations import Pending
from seatrial.aio.overtime import Suspect
from seatrial.aio.stacks import awaited_coroutines, describe_tasks, waiting_frames

NO_HELP = "Neither more time nor further operations wake it."


def hanging(definition: Definition, world: World, operations: Iterable[Pending]) -> Iterator[Suspect]:
    """Yield the unfinished operations, and the tasks that wait for a lock.

    A deadlock in a server leaves no operation unfinished if its clients time out. Whatever may be waiting
    for a message that was lost without notice is left out.
    """
    overview = cache(partial(describe_tasks, world.loops))
    may_hold_locks = world.last_silent_loss >= 0
    for operation in operations:
        name = operation.name
        if name in definition.may_hang or name in definition.never:
            may_hold_locks = True
        elif operation.started > world.last_silent_loss:
            message = (
                f"It has waited since {operation.started:.4f} s. {NO_HELP}\n"
                f"If that is intended, give it a timeout, or set may_hang = [{name!r}].\n{overview()}"
            )
            title = f"the operation {name} never finishes"
            frames = waiting_frames(operation.task)
            failure = failure_at(world.now, operation.loop.machine.name, title, message, frames)
            arguments = {key: repr(value) for key, value in operation.arguments.items()}
            yield Suspect(failure, operation.has_ended, arguments)
    if may_hold_locks:
        return
    waiters = []
    for loop in world.loops:
        for task in asyncio.all_tasks(loop):
            for coroutine in awaited_coroutines(task):
                if coroutine.cr_code is asyncio.Lock.acquire.__code__:
                    title = "a task waits forever for a lock"
                    message = f"{NO_HELP}\n{overview()}"
                    failure = failure_at(world.now, loop.machine.name, title, message, waiting_frames(task))
                    waiters.append(Suspect(failure, partial(_has_ended, loop, coroutine)))
    yield from sorted(waiters, key=lambda waiter: (waiter.failure.host, waiter.failure.traceback))


def _has_ended(loop: HostLoop, coroutine: Any) -> bool:
    return coroutine.cr_frame is None or not loop.is_alive
