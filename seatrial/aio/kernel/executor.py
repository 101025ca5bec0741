"""The thread pools of a program. A job runs in one piece, between two iterations of the event loop."""

import asyncio
from collections import deque
from collections.abc import Callable
from contextvars import Context
from typing import TYPE_CHECKING, Any

from seatrial.aio.kernel.current import current

if TYPE_CHECKING:
    from seatrial.aio.kernel.loop import HostLoop

MAX_WAIT = 2e-3
"""The most seconds until a job has its effects, and from then until its result arrives."""

LATE_RESULTS = 0.25
"""The share of jobs after whose effects the loop runs for a while before it gets the result."""

Job = tuple[asyncio.Future[Any], Callable[..., Any], tuple[Any, ...]]


class Executors:
    """Runs the jobs of ``run_in_executor``. They overtake each other, except in a pool with one worker."""

    def __init__(self, loop: "HostLoop") -> None:
        self._loop, self._world, self._random = loop, loop.world, loop.scheduling.random
        self.queues: dict[object, deque[Job]] = {}
        self.abandoned: list[object] = []

    def submit(self, executor: object, job: Job) -> None:
        """Start a job, or queue it behind the others of a single worker."""
        queue = None
        if executor is not None and getattr(executor, "_max_workers", None) == 1:
            queue = self.queues.setdefault(executor, deque())
            queue.append(job)
        if queue is None or len(queue) == 1:
            self._world.at(self._world.now + MAX_WAIT * self._random(), self._work, job, queue)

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
