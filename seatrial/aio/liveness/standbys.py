"""Tell whether a program takes a lock in order to keep it, as a leader does, or leaks it.

An operation such as ``campaign`` may acquire a lock and return without releasing it. Later calls then wait
forever, as *standbys*, which is intended. A ``put`` that forgets to release its lock looks the same from
outside, but is a bug.

The difference is what the waiting tasks would do with the lock, so after overtime they are woken and watched.
A standby only announces what the leader has announced before, which changes nothing. A task behind a leak has
work to do.
"""

import asyncio
from collections.abc import Callable, Iterator
from enum import IntEnum
from functools import cache, partial
from typing import Any

from seatrial.aio.checking.stacks import Task, awaited_future, waiting_frames
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.current import program_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.waits import LockRecord
from seatrial.aio.kernel.world import World
from seatrial.aio.liveness.overtime import Overtime, Suspect
from seatrial.aio.liveness.wait_graph import WaitGraph
from seatrial.aio.restoring.cells import Cell, CellFinder, Content, Namespace, is_library, program_modules
from seatrial.aio.restoring.module_state import are_equal


class _Work(IntEnum):
    """What a task does once it has a lock, from the least to the most telling.

    Attributes:
        SOME: It changes a variable, writes to a file or a socket, starts a task or a timer, or waits again.
            Or its operation returns data, or something else than the holder's did.
        AS_MUTEX: It changes a collection or an integer, or releases the lock. Or the holder's operation has
            failed.
    """

    NONE = 0
    SOME = 1
    AS_MUTEX = 2


def without_standbys(
    suspects: list[Suspect], test: object, world: World[HostLoop], overtime: Overtime
) -> Iterator[Suspect]:
    """Yield the confirmed suspects, except that those which turn out to be standbys count for less.

    An operation that hangs is a bug by default, so it must do no work at all, and still causes a warning. A
    timeout is harmless by default, so it counts only if the lock is plainly a mutex.
    """
    work_at = cache(lambda record: _Handover(record, test, world).run(overtime))
    for suspect in suspects:
        if suspect.kept_lock and suspect.call:
            yield suspect._replace(is_certain=work_at(suspect.kept_lock) > _Work.NONE)
        elif not suspect.kept_lock or work_at(suspect.kept_lock) is _Work.AS_MUTEX:
            yield suspect


class _Handover:
    """Lets every waiting task have a lock that was never released, and watches each step of those tasks."""

    def __init__(self, record: LockRecord, test: object, world: World[HostLoop]) -> None:
        self._record = record
        self._test = test
        self._world = world
        self._woken: set[Task] = set()
        self._work = _Work.NONE

    def run(self, overtime: Overtime) -> _Work:
        """Return the most that a task does. Every operation is called again, since waits may time out."""
        world = self._world
        with Patches() as patches:
            patches.set(world, "on_contention", lambda: world.at(world.now, self._wake))
            for loop in world.loops:
                patches.set(loop, "call_soon", partial(self._call_soon, loop))
            self._wake()
            overtime.call_each_operation()
        requests = [hold.request for hold in self._record.holds if hold.request]
        if self._record.was_released or any(request.has_failed for request in requests):
            return _Work.AS_MUTEX
        results = {request.result for request in requests}
        if len(results) > 1 or any(request.returns_data for request in requests):
            self._note(_Work.SOME)
        return self._work

    def _wake(self) -> None:
        graph = WaitGraph(self._world)
        for task, wait in graph.lock_waits.items():
            if wait.record is self._record and (future := awaited_future(task)) and not future.done():
                self._woken.add(wait.caller)
                future.set_result(True)  # as a release would
                graph.tasks[task].wake()

    def _call_soon(self, loop: HostLoop, callback: Any, *args: object, context: Any = None) -> object:
        task = getattr(callback, "__self__", None)
        if isinstance(task, asyncio.Task) and task in self._woken:
            callback = partial(self._watch, loop, task, callback)
        return HostLoop.call_soon(loop, callback, *args, context=context)

    def _watch(self, loop: HostLoop, task: Task, step: Callable[..., object], *args: object) -> None:
        """Run one step of a task. Nothing else runs meanwhile, so every change is its own."""
        frames = [frame for frame, _ in program_frames(waiting_frames(task))]
        names = [frame.f_globals["__name__"] for frame in frames]
        modules = [item for item in program_modules(type(self._test), names) if not is_library(item)]
        roots = Cell("", [loop.process.app, *(dict(frame.f_locals) for frame in frames)])
        cells = CellFinder(modules, lambda _path: False).cells([id(self._record.lock)], [roots])
        others = asyncio.all_tasks(loop) - {task}
        timers = len(loop.timer_delays())
        with Patches() as patches:
            patches.set(loop.machine, "on_write", lambda _action: self._note(_Work.SOME))
            step(*args)
        if asyncio.all_tasks(loop) != others or len(loop.timer_delays()) > timers:
            self._note(_Work.SOME)
        for cell in cells:
            if are_equal(cell.initial, cell.read()):
                continue
            if not isinstance(cell, Namespace) or _integers(cell.initial) != _integers(cell.read()):
                self._note(_Work.AS_MUTEX)
            elif cell.owner is not self._test:  # the leaders of all hosts may overwrite one record of it
                self._note(_Work.SOME)

    def _note(self, work: _Work) -> None:
        self._work = max(self._work, work)


def _integers(content: Content) -> list[int]:
    return [item for item in content if type(item) is int]
