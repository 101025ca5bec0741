"""Find and describe the places at which tasks wait."""

import ast
import asyncio
import gc
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import reduce
from inspect import currentframe
from itertools import pairwise
from linecache import getline
from operator import attrgetter
from pathlib import Path
from traceback import walk_stack
from types import (
    AsyncGeneratorType,
    CodeType,
    CoroutineType,
    FrameType,
    FunctionType,
    GeneratorType,
    MethodType,
)
from typing import Any, cast

from seatrial.aio.kernel.current import Frames, is_own, program_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.registry.modules import is_installed
from seatrial.support.text import plural

MAX_PLACES = 8
"""The maximum number of places that `describe_tasks` lists for one machine."""

Task = asyncio.Task[Any]

_LINKS = {
    CoroutineType: attrgetter("cr_frame", "cr_await"),
    GeneratorType: attrgetter("gi_frame", "gi_yieldfrom"),
    AsyncGeneratorType: attrgetter("ag_frame", "ag_await"),
}


def awaited_coroutines(task: Task) -> Iterator[tuple[Any, FrameType]]:
    """Yield the coroutine of an unfinished task, the one that it awaits, and so on, with their frames."""
    awaited: Any = task.get_coro()
    while awaited is not None:
        if type(awaited) not in _LINKS:  # such as the result of ``anext``, which hides its generator
            awaited = next((item for item in gc.get_referents(awaited) if type(item) in _LINKS), None)
            continue
        frame, inner = _LINKS[type(awaited)](awaited)
        if frame is not None:
            yield awaited, frame
        awaited = inner


def awaited_future(task: Task) -> asyncio.Future[Any] | None:
    """Return the future at which a task is suspended."""
    iterator = None
    for coroutine, _ in awaited_coroutines(task):
        _, iterator = _LINKS[type(coroutine)](coroutine)
    return next(filter(asyncio.isfuture, gc.get_referents(iterator)), None)


def timed_future(task: Task) -> object:
    """Return the future that a task has passed to ``wait_for``, which Python 3.11 awaits only indirectly."""
    frames = (frame for _, frame in awaited_coroutines(task) if frame.f_code is asyncio.wait_for.__code__)
    return next(filter(asyncio.isfuture, (frame.f_locals["fut"] for frame in frames)), None)


def waiting_frames(task: Task) -> Frames:
    """Return the frames of a suspended task, innermost first, without those of the simulator."""
    frames = [frame for _, frame in awaited_coroutines(task)]
    return [(frame, frame.f_lineno) for frame in reversed(frames) if not is_own(frame)]


def waiting_places(task: Task) -> list[tuple[str, int]]:
    """Return the file and line of each of the program's frames in a suspended task, innermost first."""
    return [(frame.f_code.co_filename, line) for frame, line in program_frames(waiting_frames(task))]


def value_of(
    node: ast.AST, variables: Mapping[str, object], look_up: Callable[[object, str], object] = getattr
) -> object:
    """Return the value of a variable or of its attribute, or None if that is unknown."""
    with suppress(Exception):  # such as another kind of node, or a property that raises
        name, *attributes = ast.unparse(node).split(".")
        return reduce(look_up, attributes, variables[name])
    return None


def pending_timeouts(task: Task) -> Iterator[float]:
    """Yield the timeouts that apply to a suspended task, in seconds.

    For ``asyncio.wait_for``, this is the whole timeout, or 0 if it has none. For an ``asyncio.timeout``
    block, it is the time that remains.
    """
    for _, frame in awaited_coroutines(task):
        if frame.f_code is asyncio.wait_for.__code__:
            yield frame.f_locals["timeout"] or 0
    for manager in _context_managers(task):
        if type(manager) is asyncio.Timeout and (deadline := manager.when()) is not None:
            yield deadline - task.get_loop().time()


def _context_managers(task: Task) -> Iterator[object]:
    """Yield the objects of the ``async with`` statements that a task is in, or is entering."""
    for coroutine, _ in awaited_coroutines(task):
        for item, following in pairwise([*gc.get_referents(coroutine), None]):
            if type(item) is MethodType and item.__name__ == "__aexit__":
                yield item.__self__
            elif type(item) is FunctionType and item.__name__ == "__aexit__":  # since Python 3.14
                yield following


def describe_tasks(loops: Iterable[HostLoop]) -> str:
    """List where the tasks of some programs wait. Those that only sleep come last."""
    lines = ["Where the tasks wait:"]
    for loop in sorted(loops, key=lambda loop: loop.machine.name):
        counts = Counter(map(describe_wait, asyncio.all_tasks(loop)))
        places = sorted(counts, key=lambda place: ("sleep(" in place, place))
        lines += [
            f"  {loop.machine.name}: {plural(counts[place], 'task')} {place}" for place in places[:MAX_PLACES]
        ]
        if len(places) > MAX_PLACES:
            lines.append(f"  {loop.machine.name}: {plural(len(places) - MAX_PLACES, 'other place')}")
    return "\n".join(lines)


def describe_wait(task: Task) -> str:
    """Describe the line of the program at which a task waits, or else the line that created the task."""
    if place := _place_in(waiting_frames(task)):
        return f"in {_describe_line(*place)}"
    name = getattr(task.get_coro(), "__name__", "an awaitable")
    origin = cast("HostLoop", task.get_loop()).world.waits.origins.get(task)
    return f"in asyncio's {name}" + (f", created in {_describe_line(*origin)}" if origin else "")


def note_origin(loop: HostLoop, task: Task) -> None:
    """Record where a task is created if it runs only asyncio's code.

    An example is ``create_task(lock.acquire())``, whose stack has no line of the program.
    """
    if not waiting_places(task):
        origins = loop.world.waits.origins
        parent = asyncio.current_task(loop) or task
        if origin := _place_in(walk_stack(currentframe())) or origins.get(parent):
            origins[task] = origin


def _place_in(frames: Frames) -> tuple[CodeType, int] | None:
    places = [(frame.f_code, line) for frame, line in program_frames(frames)]
    return min(places, key=lambda place: is_installed(place[0].co_filename), default=None)


def _describe_line(code: CodeType, line: int) -> str:
    return f"{code.co_name}, {Path(code.co_filename).name}:{line}: {getline(code.co_filename, line).strip()}"
