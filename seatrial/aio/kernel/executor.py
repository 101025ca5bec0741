"""The thread pools of a program. A job runs in one piece, between two iterations of the event loop."""

import asyncio
from collections import deque
from collections.abc import Callable
from contextvars import Context
from typing import TYPE_CHECKING, Any, cast

from seatrial.aio.kernel.current import current, refuse
from seatrial.aio.plan import JOB_SECONDS

if TYPE_CHECKING:
    from seatrial.aio.kernel.loop import HostLoop

LATE_RESULTS = 0.25
"""The share of jobs after whose effects the loop runs for a while before it gets the result."""

Job = tuple[asyncio.Future[Any], Callable[..., Any], tuple[Any, ...]]


class _Future(asyncio.Future[Any]):
    """A future whose hash does not depend on its address."""

    _hash: int | None = None

    def __hash__(self) -> int:
        if self._hash is None:
            self._hash = cast("HostLoop", self.get_loop()).process.scheduling.getrandbits(30)
        return self._hash


def _initialize(executor: Any) -> None:
    """Run the initializer of a thread pool. All its simulated workers are one thread."""
    if any(
        cls.__name__ in {"ProcessPoolExecutor", "InterpreterPoolExecutor"} for cls in type(executor).__mro__
    ):
        refuse("starts a subprocess or an interpreter", "give it a ThreadPoolExecutor for the test")
    if hasattr(executor, "_create_worker_context"):  # since Python 3.14
        executor._create_worker_context().initialize()  # noqa: SLF001
    elif initializer := getattr(executor, "_initializer", None):
        initializer(*executor._initargs)  # noqa: SLF001


def submit(
    loop: "HostLoop", executor: Any, function: Callable[..., Any], arguments: tuple[Any, ...]
) -> asyncio.Future[Any]:
    """Start a job of ``run_in_executor``. Jobs overtake each other, except in a pool with one worker."""
    future, world, queues = _Future(loop=loop), loop.world, loop.process.pools
    job, queue = (future, function, arguments), None
    if loop.machine.job_seconds > JOB_SECONDS and not loop.process.has_waited_for_disk:
        loop.process.has_waited_for_disk = True
        text = f"slow disk: a job of an executor waits up to {loop.machine.job_seconds:g} s"
        world.note("fault", loop.machine.name, text)
    if executor is not None:
        if executor not in queues:
            queues[executor] = deque() if getattr(executor, "_max_workers", None) == 1 else None
            _initialize(executor)
        if (queue := queues[executor]) is not None:
            queue.append(job)
    if queue is None or len(queue) == 1:
        world.at(
            world.now + loop.machine.job_seconds * loop.process.scheduling.random(), _work, loop, job, queue
        )
    return future


def _work(loop: "HostLoop", job: Job, queue: deque[Job] | None) -> None:
    world, process, (future, function, arguments) = loop.world, loop.process, job
    if not loop.is_alive:
        process.remains.append(job)
        return
    if world.now < process.paused_until:
        world.at(process.paused_until, _work, loop, job, queue)
        return
    result = error = None
    if not future.cancelled():
        loop.enter(has_loop=False)
        try:
            result = Context().run(function, *arguments)
        except KeyboardInterrupt:
            raise
        except BaseException as raised:  # noqa: BLE001  # the future raises it
            error = raised
        if process.is_interrupted and world.after_iteration is not None:
            world.after_iteration()
        current.loop = None
    if (draw := process.scheduling.random()) < LATE_RESULTS:
        delay = loop.machine.job_seconds * draw / LATE_RESULTS
        world.at(world.now + delay, _finish, loop, future, result, error, queue)
    else:
        _finish(loop, future, result, error, queue)


def _finish(
    loop: "HostLoop",
    future: asyncio.Future[Any],
    result: object,
    error: BaseException | None,
    queue: deque[Job] | None,
) -> None:
    if queue is not None:
        queue.popleft()
        if queue:
            loop.world.at(loop.world.now, _work, loop, queue[0], queue)
    if not loop.is_alive:
        loop.process.remains.append((future, result, error))
    elif not future.done():
        if error is None:
            future.set_result(result)
        else:
            future.set_exception(RuntimeError(error) if isinstance(error, StopIteration) else error)
        loop.run()
