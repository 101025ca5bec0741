"""Simulate the thread pools of a program without threads.

A job runs from start to end between two iterations of the event loop, after a random delay.
"""

import asyncio
import socket
from collections import deque
from collections.abc import Callable
from contextvars import Context
from typing import Any, Protocol

from seatrial.aio.kernel.current import refuse, this_thread
from seatrial.aio.kernel.machine import JOB_SECONDS, Loop, Machine, Program
from seatrial.aio.kernel.world import World

LATE_RESULTS = 0.25
"""The share of jobs whose result is delivered after a further delay, during which the event loop runs."""

Job = tuple[asyncio.Future[Any], Callable[..., Any], tuple[Any, ...]]


class _Owner(Program, Protocol[Loop]):
    """The part of an event loop's interface that its jobs use."""

    world: World[Loop]
    machine: Machine[Loop]

    def enter(self, *, has_loop: bool) -> None: ...

    def run(self) -> None: ...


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


def submit(loop: _Owner[Loop], executor: Any, job: Job) -> None:
    """Start a job of ``run_in_executor``. Jobs overtake each other, except in a pool with one worker."""
    world = loop.world
    queues = loop.process.pools
    queue = None
    seconds = _longest_wait(loop, job)
    if seconds > JOB_SECONDS and not loop.process.has_waited_for_disk:
        loop.process.has_waited_for_disk = True
        text = f"slow disk: a job of an executor waits up to {seconds:g} s"
        world.note("fault", loop.machine.name, text)
    if executor is not None:
        if executor not in queues:
            queues[executor] = deque() if getattr(executor, "_max_workers", None) == 1 else None
            _initialize(executor)
        if (queue := queues[executor]) is not None:
            queue.append(job)
    if queue is None or len(queue) == 1:
        world.at(world.now + seconds * loop.process.scheduling.random(), _work, loop, job, queue)


def _longest_wait(loop: _Owner[Loop], job: Job) -> float:
    _, function, _ = job
    return JOB_SECONDS if function is socket.getaddrinfo else loop.machine.job_seconds


def _work(loop: _Owner[Loop], job: Job, queue: deque[Job] | None) -> None:
    world = loop.world
    process = loop.process
    future, function, arguments = job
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
        this_thread.loop = None
    if (draw := process.scheduling.random()) < LATE_RESULTS:
        delay = _longest_wait(loop, job) * draw / LATE_RESULTS
        world.at(world.now + delay, _finish, loop, future, result, error, queue)
    else:
        _finish(loop, future, result, error, queue)


def _finish(
    loop: _Owner[Loop],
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
