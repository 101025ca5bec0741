"""The thread pools of a program. A job runs in one piece, between two iterations of the event loop."""

import asyncio
from collections import deque
from collections.abc import Callable
from contextvars import Context
from typing import TYPE_CHECKING, Any, cast

from seatrial.aio.kernel.current import Frames, current, locate, refuse

if TYPE_CHECKING:
    from seatrial.aio.kernel.loop import HostLoop

MAX_WAIT = 2e-3
"""The most seconds until a job has its effects, and from then until its result arrives."""

LATE_RESULTS = 0.25
"""The share of jobs after whose effects the loop runs for a while before it gets the result."""

Job = tuple[asyncio.Future[Any], Callable[..., Any], tuple[Any, ...]]


class _Future(asyncio.Future[Any]):
    """A future whose hash does not depend on its address."""

    _hash: int | None = None

    def __hash__(self) -> int:
        if self._hash is None:
            self._hash = cast("HostLoop", self.get_loop()).scheduling.getrandbits(30)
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


def _awaiting(loop: "HostLoop", future: object) -> Frames:
    """Return the frames of the task that waits for a future."""
    frames = []
    for task in asyncio.all_tasks(loop):
        coroutine: Any = task.get_coro() if getattr(task, "_fut_waiter", None) is future else None
        while frame := getattr(coroutine, "cr_frame", None):
            frames.append((frame, frame.f_lineno))
            coroutine = coroutine.cr_await
    return frames[::-1]


class Executors:
    """Runs the jobs of ``run_in_executor``. They overtake each other, except in a pool with one worker."""

    def __init__(self, loop: "HostLoop") -> None:
        self._loop, self._world, self._random = loop, loop.world, loop.scheduling.random
        self._queues: dict[object, deque[Job] | None] = {}
        self.abandoned: list[object] = []

    def submit(
        self, executor: Any, function: Callable[..., Any], arguments: tuple[Any, ...]
    ) -> asyncio.Future[Any]:
        """Start a job, or queue it behind the others of a single worker."""
        future = _Future(loop=self._loop)
        job, queue = (future, function, arguments), None
        if executor is not None:
            if executor not in self._queues:
                self._queues[executor] = deque() if getattr(executor, "_max_workers", None) == 1 else None
                _initialize(executor)
            if (queue := self._queues[executor]) is not None:
                queue.append(job)
        if queue is None or len(queue) == 1:
            self._world.at(self._world.now + MAX_WAIT * self._random(), self._work, job, queue)
        return future

    def _work(self, job: Job, queue: deque[Job] | None) -> None:
        loop, world, (future, function, arguments) = self._loop, self._world, job
        if not loop.is_alive:
            self.abandoned.append(job)  # releasing it could run the dead program's finalizers
            return
        if world.now < loop.paused_until:
            world.at(loop.paused_until, self._work, job, queue)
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
                if world.refusal is not None and world.refusal.startswith(f"{loop.machine.name} "):
                    place = locate(_awaiting(loop, future))  # the job has no line of the program
                    world.refusal = f"{place or 'in an executor'}: {world.refusal}"
            current.loop = None
        if (draw := self._random()) < LATE_RESULTS:
            world.at(world.now + MAX_WAIT * draw / LATE_RESULTS, self._finish, future, result, error, queue)
        else:
            self._finish(future, result, error, queue)

    def _finish(
        self,
        future: asyncio.Future[Any],
        result: object,
        error: BaseException | None,
        queue: deque[Job] | None,
    ) -> None:
        if queue is not None:
            queue.popleft()
            if queue:
                self._world.at(self._world.now, self._work, queue[0], queue)
        if not self._loop.is_alive:
            self.abandoned.append((future, result, error))
        elif not future.done():
            if error is None:
                future.set_result(result)
            else:
                future.set_exception(RuntimeError(error) if isinstance(error, StopIteration) else error)
            self._loop.run()
