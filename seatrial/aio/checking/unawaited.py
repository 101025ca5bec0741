"""Judge the coroutines that a program drops without awaiting them.

A correct program drops one too if a cancellation or a network error comes between its creation and its
``await``. A missing ``await`` differs in that the coroutine is dropped by the statement that has created it,
or when the function with that statement returns. Only a run without faults shows the latter reliably, because
the function may also return from an exception handler.
"""

from collections.abc import Collection
from inspect import currentframe
from traceback import walk_stack
from types import CodeType, CoroutineType
from typing import Any

from seatrial.aio.checking.failure import failure_at
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.definition import Definition
from seatrial.aio.kernel.current import as_no_host, is_own, program_stack, refuse
from seatrial.aio.kernel.loop import HostLoop

MAX_ORIGINS = 3
"""The number of frames that are recorded for a new coroutine in a run without faults. Each one costs time."""


def judge_unawaited(
    loop: HostLoop,
    coroutine: "CoroutineType[Any, Any, Any]",
    *,
    definition: Definition,
    outcome: Outcome,
    wrapped: Collection[CodeType],
) -> bool:
    """Fail the run if a dropped coroutine shows a missing ``await``. Return False if that is unclear.

    `wrapped` has the code of the coroutines that were passed to tasks. A cancelled task keeps its own alive,
    possibly until a function returns.
    """
    if loop.world.is_stopped or outcome.is_overtime or not loop.is_alive:
        return False
    stack = program_stack()
    if stack and stack[0][0].f_code in definition.codes:  # such a check could never fail
        refuse("calls a coroutine function without awaiting it", "add await")
    if issubclass(RuntimeWarning, definition.tolerates):
        return True
    # This may be a frame of asyncio, as after call_later with a coroutine function.
    frame, line = next(item for item in walk_stack(currentframe()) if not is_own(item[0]))
    origins = [origin[:2] for origin in coroutine.cr_origin or ()]
    if coroutine.cr_code in wrapped or (frame, line) not in stack:
        del origins[1:]
    if (frame.f_code.co_filename, line) not in origins:
        return False
    title = f"the coroutine {coroutine.__name__} is never awaited"
    message = "Await it, or pass it to create_task. If it is no bug, add RuntimeWarning to tolerates."
    with as_no_host():
        outcome.defer(failure_at(loop.world.now, loop.machine.name, title, message, stack))
    return True
