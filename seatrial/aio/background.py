"""Find the background tasks that an exception has ended, and that nothing has started again.

A network error may end a task that sends one message, or that serves one connection. A task counts as a
background task if the exception leaves a loop that was meant to go on.
"""

import asyncio
from collections.abc import Iterator
from functools import partial
from inspect import currentframe
from traceback import walk_stack, walk_tb
from typing import Any, NamedTuple
from weakref import ref

from attrs import evolve

from seatrial.aio.failure import Failure, failure_from
from seatrial.aio.kernel.current import program_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.network import IS_SERVING
from seatrial.aio.overtime import Suspect
from seatrial.aio.source_loops import service_loop_at

REMEDY = "Nothing starts it again. Catch the exception inside its loop, or restart the task."

START_SECONDS = 0.1
"""A task that one from boot creates within this time of its own start also counts as from boot."""

Task = asyncio.Task[Any]
Key = tuple[HostLoop, str]
"""A program, and the name of one of its coroutine functions."""


class _Start(NamedTuple):
    """The tasks of one function that a program has created at one time.

    The references are weak, because asyncio reports an exception when its task is released.
    """

    time: float
    tasks: list[ref[Task]]
    is_from_boot: bool
    is_serving: bool


class _Death(NamedTuple):
    start: _Start
    failure: Failure
    is_certain: bool


class BackgroundTasks:
    """Watches the tasks of one run."""

    def __init__(self) -> None:
        self._latest: dict[Key, _Start] = {}
        self._from_boot: dict[ref[Task], tuple[Key, _Start]] = {}
        self._deaths: dict[ref[Task], tuple[Key, _Death]] = {}

    def on_start(self, loop: HostLoop, task: Task) -> None:
        """Note that a program has created a task."""
        key = loop, _name_of(task)
        start = self._latest.get(key)
        if start is None or start.time < loop.world.now:
            is_serving = IS_SERVING.get()
            is_from_boot = not is_serving and self._is_booting(loop, is_first=start is None)
            start = _Start(loop.world.now, [], is_from_boot, is_serving)
            self._latest[key] = start
        start.tasks.append(ref(task))
        if start.is_from_boot:
            self._from_boot[ref(task)] = key, start

    def _is_booting(self, loop: HostLoop, *, is_first: bool) -> bool:
        """Return whether boot is running, or a task that it started is still starting others."""
        if not loop.process.is_booted:
            return True
        parent = asyncio.current_task(loop) if is_first else None
        if parent is None or parent is loop.process.main:
            return parent is not None
        entry = self._from_boot.get(ref(parent))
        return entry is not None and loop.world.now - entry[1].time < START_SECONDS

    def on_uncaught(self, loop: HostLoop, task: Task, error: BaseException) -> None:
        """Note that an exception has ended a task, and nothing has retrieved it."""
        key = loop, _name_of(task)
        start = self._latest.get(key)
        if start is not None and ref(task) in start.tasks:
            self._record(key, start, ref(task), error)

    def on_logged(self, loop: HostLoop, error: BaseException) -> None:
        """Note an exception that may end a task from boot, whether the task or a callback logs it."""
        names = {frame.f_code.co_qualname for frame, _ in walk_tb(error.__traceback__)}
        running = asyncio.current_task(loop)
        for reference, (key, start) in self._from_boot.items():
            task = reference()
            if task is None or key[0] is not loop or key[1] not in names:
                continue
            if (task is running and _is_outside_loops()) or (running is None and task.done()):
                self._record(key, start, reference, error)

    def suspects(self) -> Iterator[Suspect]:
        """Yield the dead tasks. Call it after the exceptions that nothing retrieves have been reported."""
        for reference, (key, start) in self._from_boot.items():
            task = reference()
            if task is not None and task.done() and not task.cancelled():
                error = task.exception()
                if error is not None and _outermost_name(error) == key[1]:  # else another has awaited it
                    self._record(key, start, reference, error)
        for reference, (key, death) in self._deaths.items():
            task = reference()
            is_cleared = partial(self._is_replaced, key, death.start)
            if not is_cleared() and (task is None or (task.done() and not task.cancelled())):
                failure = evolve(death.failure, time=round(key[0].world.now, 6))
                yield Suspect(failure, is_cleared, is_certain=death.is_certain)

    def _is_replaced(self, key: Key, start: _Start) -> bool:
        return self._latest[key] is not start or not key[0].is_alive

    def _record(self, key: Key, start: _Start, task: ref[Task], error: BaseException) -> None:
        frames = program_frames(reversed([*walk_tb(error.__traceback__)]))
        found = (service_loop_at(frame.f_code.co_filename, line) for frame, line in reversed(frames))
        depth, loop = next(((depth, loop) for depth, loop in enumerate(found) if loop), (0, None))
        if loop is None:
            return
        if start.is_serving and not (loop.sleeps and isinstance(error, ConnectionRefusedError)):
            return  # it ends with its connection
        is_certain = loop.is_endless or (start.is_from_boot and (loop.sleeps or depth == 0))
        if is_certain or loop.sleeps:
            program, name = key
            title = f"the background task {name.rpartition('<locals>.')[2]} dies"
            failure = failure_from(0, program.machine.name, title, error)
            failure = evolve(failure, message=f"{failure.message}\n{REMEDY}")
            self._deaths[task] = key, _Death(start, failure, is_certain)


def _is_outside_loops() -> bool:
    frames = program_frames(walk_stack(currentframe()))
    return not any(service_loop_at(frame.f_code.co_filename, line) for frame, line in frames)


def _name_of(task: Task) -> str:
    code = getattr(task.get_coro(), "cr_code", None)
    return "" if code is None else str(code.co_qualname)


def _outermost_name(error: BaseException) -> str | None:
    return None if error.__traceback__ is None else error.__traceback__.tb_frame.f_code.co_qualname
