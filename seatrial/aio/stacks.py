"""Find and describe the places at which tasks wait."""

import asyncio
from collections import Counter
from collections.abc import Iterable, Iterator
from linecache import getline
from pathlib import Path
from types import CoroutineType
from typing import Any

from seatrial.aio.kernel.current import Frames, is_own, program_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.registry.modules import is_installed
from seatrial.support.text import plural

MAX_PLACES = 8
"""The places that are listed for one machine."""


def awaited_coroutines(task: asyncio.Task[Any]) -> Iterator[Any]:
    """Yield the coroutine of an unfinished task, the one that it awaits, and so on."""
    coroutine: Any = task.get_coro()
    while isinstance(coroutine, CoroutineType) and coroutine.cr_frame is not None:
        yield coroutine
        coroutine = coroutine.cr_await


def waiting_frames(task: asyncio.Task[Any]) -> Frames:
    """Return the stack of a suspended task."""
    frames = [coroutine.cr_frame for coroutine in awaited_coroutines(task)]
    return [(frame, frame.f_lineno) for frame in reversed(frames) if not is_own(frame)]


def describe_tasks(loops: Iterable[HostLoop]) -> str:
    """List where the tasks of some programs wait. Those that only sleep come last."""
    lines = ["Where the tasks wait:"]
    for loop in sorted(loops, key=lambda loop: loop.machine.name):
        counts = Counter(filter(None, map(_describe_wait, asyncio.all_tasks(loop))))
        places = sorted(counts, key=lambda place: ("sleep(" in place, place))
        lines += [
            f"  {loop.machine.name}: {plural(counts[place], 'task')} {place}" for place in places[:MAX_PLACES]
        ]
        if len(places) > MAX_PLACES:
            lines.append(f"  {loop.machine.name}: {plural(len(places) - MAX_PLACES, 'other place')}")
    return "\n".join(lines)


def _describe_wait(task: asyncio.Task[Any]) -> str | None:
    frames = program_frames(waiting_frames(task))
    if not frames:
        return None
    own = (item for item in frames if not is_installed(item[0].f_code.co_filename))
    frame, line = next(own, frames[0])
    code = frame.f_code
    source = getline(code.co_filename, line).strip()
    return f"in {code.co_name}, {Path(code.co_filename).name}:{line}: {source}"
