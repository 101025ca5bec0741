"""Find the background tasks that an exception has ended, and that nothing has started again.

Network errors are tolerated, because they may rightly end a task that sends one message or serves one
connection. The same error is a bug if it ends a heartbeat loop: the host stays up, but never sends a
heartbeat again.

The source code tells the two apart. A task counts as a background task if the exception leaves a loop that
was meant to go on (see `source_loops`). Its death is reported only if the program has not started the same
function again, and no other task runs the function with that loop. If another task may have taken over its
work as a fallback, or if the loop might have been meant to end, the result is only a warning. A loop was not
meant to end if its condition still holds after overtime.

A task may end on purpose: when it has waited too long for work, or when it catches an exception and returns.
"""

import asyncio
import gc
import re
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from contextvars import ContextVar
from functools import partial
from inspect import currentframe
from traceback import walk_stack, walk_tb
from types import CodeType, CoroutineType, FrameType
from typing import NamedTuple
from weakref import ref

from attrs import define, evolve

from seatrial.aio.checking.failure import Failure, failure_from
from seatrial.aio.checking.logged import is_expected
from seatrial.aio.checking.stacks import Task, describe_wait, note_origin, waiting_frames
from seatrial.aio.checking.tolerance import IN_CHECK, Tolerance, leaves
from seatrial.aio.kernel.current import program_frames, traceback_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.network import IS_SERVING
from seatrial.aio.liveness.overtime import Suspect
from seatrial.aio.liveness.source_loops import service_loop_at, service_loops

ON_PURPOSE = "catch the exception around the loop, and return without logging it"
REMEDY = "Nothing starts it again. Catch the exception inside its loop, or restart the task."

START_SECONDS = 0.1
"""How long after its own start a task from boot can create tasks that also count as started by boot."""

Key = tuple[HostLoop, CodeType | None]
"""A program, and the code of one of its coroutine functions."""

_FAILED: ContextVar[ref[Task] | None] = ContextVar("failed task", default=None)
"""The task whose exception has led to the running callback."""


@define(eq=False)
class _Start:
    """The tasks of one function that a program has created at one time.

    The references are weak, because asyncio reports an exception when its task is released.
    """

    time: float
    tasks: list[ref[Task]]
    is_from_boot: bool
    is_serving: bool


class _Death(NamedTuple):
    """A background task that an exception has ended.

    Attributes:
        function: The code of the function whose loop the exception has left.
        remedy: The advice that follows the message of `failure`.
        is_certain: Whether the death fails the run if nothing replaces the task. Otherwise it is a warning,
            unless `should_go_on` returns true.
        should_go_on: Evaluates the condition of the loop.
    """

    key: Key
    start: _Start
    function: CodeType
    failure: Failure
    remedy: str
    is_certain: bool
    should_go_on: Callable[[], bool] | None


class BackgroundTasks:
    """Watches the tasks of one run.

    Attributes:
        wrapped: For a task that was given a coroutine, as in ``guarded(beat())``, the code of that coroutine.
    """

    def __init__(self, tolerance: Tolerance) -> None:
        self._tolerance = tolerance
        self._latest: dict[Key, _Start] = {}
        self._from_boot: dict[ref[Task], _Start] = {}
        self._deaths: dict[ref[Task], _Death] = {}
        self._successors: dict[ref[Task], list[ref[Task]]] = {}
        self._may_go_on: list[ref[Task]] = []
        self._plain: set[CodeType | None] = set()
        self.wrapped: dict[ref[Task], CodeType] = {}

    def is_from_boot(self, task: Task) -> bool:
        """Return whether a task was created while its program started."""
        return ref(task) in self._from_boot

    def on_start(self, loop: HostLoop, task: Task) -> None:
        """Record a task that a program has created.

        The task either joins the latest group of tasks of the same function, or starts a new group, which
        then counts as the replacement of the old one.
        """
        self._note_successor(loop, task)
        code = _code_of(task)
        key = loop, code if code in self._plain else self._unwrap(task)
        start = self._latest.get(key)
        # It is slow, and only a failure's recorded run or a warning about a standby from boot shows it.
        if loop.world.timeline is not None or self._is_booting(loop, is_first=True):
            note_origin(loop, task)
        now = loop.world.now
        if start is None or (start.time < now and not (start.is_from_boot and _is_sibling(loop, start))):
            is_serving = IS_SERVING.get()
            is_from_boot = not is_serving and self._is_booting(loop, is_first=start is None)
            start = _Start(now, [], is_from_boot, is_serving)
            self._latest[key] = start
        elif start.is_from_boot and not self._is_booting(loop, is_first=True):
            return  # it is neither one of them nor a replacement
        if not IN_CHECK.get():
            start.tasks.append(ref(task))
            if start.is_from_boot:
                self._from_boot[ref(task)] = start

    def _note_successor(self, loop: HostLoop, task: Task) -> None:
        """Record a new task as a possible fallback if the handling of a task's error has led to it."""
        error = sys.exception()
        if error is None and not self._successors:
            return
        running = asyncio.current_task(loop)
        is_from_loop = error is not None and service_loops(walk_tb(error.__traceback__))
        if running and is_from_loop and ref(running) not in self._deaths:
            self._on_caught(loop, ref(running))
        parent = ref(running) if running else _FAILED.get()
        if parent in self._successors:
            self._successors[parent].append(ref(task))
            self._successors.setdefault(ref(task), [])

    def on_retrieved(self, task: Task) -> None:
        """Record that the running callback has read a task's exception, and so may start a fallback."""
        _FAILED.set(ref(task))
        self._successors.setdefault(ref(task), [])

    def _on_caught(self, loop: HostLoop, task: ref[Task]) -> None:
        """Note that the running code handles an exception from the loop of a task."""
        _FAILED.set(task)
        self._successors.setdefault(task, [])
        if service_loops(walk_stack(currentframe())):
            self._may_go_on.append(task)
            if self._forget_survivors not in loop.world.on_switch:
                loop.world.on_switch.append(self._forget_survivors)

    def _unwrap(self, task: Task) -> CodeType | None:
        """Return the code that identifies a new task: that of a coroutine argument, or else its own.

        For ``guarded(beat())``, this is the code of ``beat``.
        """
        for item in gc.get_referents(task.get_coro()):
            if type(item) is CoroutineType:
                self.wrapped[ref(task)] = item.cr_code
                return item.cr_code
        self._plain.add(_code_of(task))
        return _code_of(task)

    def _is_booting(self, loop: HostLoop, *, is_first: bool) -> bool:
        """Return whether boot is running, or a task that it started is still starting others."""
        if not loop.process.is_booted:
            return True
        parent = asyncio.current_task(loop) if is_first else None
        if parent is None or parent is loop.process.main:
            return parent is not None
        entry = self._from_boot.get(ref(parent))
        return entry is not None and loop.world.now - entry.time < START_SECONDS

    def on_uncaught(self, loop: HostLoop, task: Task, error: BaseException) -> None:
        """Note that an exception has ended a task, and nothing has retrieved it."""
        key = loop, self.wrapped.get(ref(task), _code_of(task))
        start = self._latest.get(key)
        if start is not None and ref(task) in start.tasks:
            for part in leaves(error):
                self._record(key, start, ref(task), part)

    def on_logged(self, loop: HostLoop, error: BaseException) -> None:
        """Note an exception that may end a task, whether the task or a callback logs it."""
        codes: list[CodeType | None] = [frame.f_code for frame, _ in walk_tb(error.__traceback__)]
        running = asyncio.current_task(loop)
        # A function that it calls may have caught the exception. In a dying task, that is only cleanup.
        if running is not None and ref(running) not in self._deaths:
            codes.append(self.wrapped.get(ref(running), _code_of(running)))
        for key, start, reference in self._tasks_of((loop, code) for code in dict.fromkeys(codes)):
            task = reference()
            if task is None:
                continue
            if task is running or (running is None and task.done()):
                self._record(key, start, reference, error, is_caught=task is running)
                if reference in self._deaths:
                    self._on_caught(loop, reference)

    def _tasks_of(self, keys: Iterable[Key]) -> Iterator[tuple[Key, _Start, ref[Task]]]:
        for key in keys:
            if start := self._latest.get(key):
                yield from ((key, start, reference) for reference in start.tasks)

    def _forget_survivors(self, _loop: HostLoop) -> None:
        """Forget the deaths of tasks that handled an exception inside a loop and are still running.

        This is called at the next switch, so only a task that has ended right after the exception stays dead.
        """
        while self._may_go_on:
            reference = self._may_go_on.pop()
            if _is_running(reference):
                self._deaths.pop(reference, None)
                self._successors.pop(reference, None)

    def suspects(self) -> Iterator[Suspect]:
        """Yield the dead tasks. Call it after the exceptions that nothing retrieves have been reported."""
        for key, start, reference in self._tasks_of(key for key in self._latest if key[0].is_alive):
            task = reference()
            if task is not None and task.done() and not task.cancelled():
                error = task.exception()
                if error is not None and _outermost_code(error) is _code_of(task):  # nothing has awaited it
                    self._record(key, start, reference, error)
        # If a fallback has died too, that is the bug, so it comes first.
        fallbacks = {task for tasks in self._successors.values() for task in tasks}
        for reference in sorted(self._deaths, key=lambda task: task not in fallbacks):
            death = self._deaths[reference]
            if not _is_running(reference) and not self._is_replaced(death):
                now = round(death.key[0].world.now, 6)
                yield Suspect(
                    evolve(death.failure, time=now, message=f"{death.failure.message}\n{death.remedy}"),
                    partial(self._is_replaced, death),
                    is_certain=death.is_certain,
                    excuse=partial(self._fallback_warning, reference, death),
                    is_proven=death.should_go_on,
                )

    def _fallback_warning(self, dead: ref[Task], death: _Death) -> str | None:
        """Return a warning that names a task which may have taken over from the dead one, or None.

        Only the user knows whether that task does the same work.
        """
        loop, _ = death.key
        failure = death.failure
        family = [dead]
        if parent := loop.world.waits.parents.get(dead):
            family.append(parent)
        for member in family:
            family += self._successors.get(member, ())  # a breadth-first search
            task = member()
            if task and any(not item.is_idle for item in service_loops(waiting_frames(task))):
                name = _name_of(self.wrapped.get(member, _code_of(task)))
                return (
                    f"{failure.title} or hands over at {failure.place}: {failure.message}\n"
                    f"The task {name} is taken for its fallback, and waits {describe_wait(task)}\n"
                    "If it does other work, catch the exception inside the loop, or restart the dead task."
                )
        return None

    def _is_replaced(self, death: _Death) -> bool:
        loop, _ = death.key
        if self._latest[death.key] is not death.start or not loop.is_alive:
            return True
        others = [task for task in asyncio.all_tasks(loop) if ref(task) not in death.start.tasks]
        return any(frame.f_code is death.function for task in others for frame, _ in waiting_frames(task))

    def _record(
        self, key: Key, start: _Start, task: ref[Task], error: BaseException, *, is_caught: bool = False
    ) -> None:
        """Record the death of a task if the traceback of `error` passes through a loop meant to go on."""
        program, code = key
        frames = program_frames(traceback_frames(error))
        for frame, line in reversed(frames):
            if loop := service_loop_at(frame.f_code.co_filename, line):
                break
        else:
            return
        if is_caught and loop.is_at_start and _is_idle_timeout(error):
            return
        if start.is_serving and not (loop.sleeps and isinstance(error, ConnectionRefusedError)):
            return  # it ends with its connection
        is_main_loop = start.is_from_boot and (loop.sleeps or frame.f_code is code)
        if is_caught:
            is_certain = loop.is_endless and (loop.sleeps or not isinstance(error, EOFError))
        else:
            is_certain = loop.is_endless or is_main_loop
        # A class may be in `tolerates` for the sake of operations, so it excuses no certain death.
        if is_certain or ((is_main_loop or loop.sleeps) and not self._tolerance.may_end_task(error)):
            title = f"the background task {_name_of(code)} dies"
            failure = failure_from(0, program.machine.name, title, error)
            intended = ON_PURPOSE if is_certain else f"add {type(error).__name__} to tolerates"
            remedy = f"{REMEDY} If it is no bug, {intended}."
            # A task may give up on purpose after a network error, unless it has been periodic since boot.
            is_surprise = self._tolerance.unexpected(error) or not is_caught
            is_needed = (start.is_from_boot and loop.sleeps) or is_surprise
            should_go_on = _evaluator(loop.condition, frame) if is_needed and not is_certain else None
            self._deaths[task] = _Death(key, start, frame.f_code, failure, remedy, is_certain, should_go_on)


def _is_idle_timeout(error: BaseException) -> bool:
    """Return whether an exception has interrupted a wait at an empty queue, and the program expects it."""
    codes = (frame.f_code for frame, _ in traceback_frames(error.__cause__ or error))
    return asyncio.Queue.get.__code__ in codes and is_expected(error)


def _evaluator(condition: str, frame: FrameType) -> Callable[[], bool]:
    """Return a function that evaluates a condition later, with the variables of a frame.

    It keeps only those that the condition names, because asyncio reports an error when a task is released.
    """
    names = re.findall(r"\w+", condition)
    variables = frame.f_globals | {name: value for name, value in frame.f_locals.items() if name in names}

    def evaluate() -> bool:
        with suppress(Exception):  # for example, it is empty or has an await
            return bool(eval(condition, variables))  # noqa: S307  # the program's own code
        return False

    return evaluate


def _is_running(reference: ref[Task]) -> bool:
    task = reference()
    return task is not None and not task.done()


def _is_sibling(loop: HostLoop, start: _Start) -> bool:
    """Return whether a new task is an addition to the tasks in `start`, and not a replacement for one.

    That is so if all of them are still running and none is creating it, as with one task for each peer.
    """
    running = asyncio.current_task(loop)
    return all(_is_running(task) and task() is not running for task in start.tasks)


def _code_of(task: Task) -> CodeType | None:
    return getattr(task.get_coro(), "cr_code", None)


def _name_of(code: CodeType | None) -> str:
    return "" if code is None else code.co_qualname.rpartition("<locals>.")[2]


def _outermost_code(error: BaseException) -> CodeType | None:
    return None if error.__traceback__ is None else error.__traceback__.tb_frame.f_code
