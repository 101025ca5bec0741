"""Virtual time: a queue of future events, and the timeline of those that have happened.

This is a discrete-event simulation. `World.run_until` takes the earliest event from the queue, sets the clock
to its time, and calls its function, so waiting costs no real time. Events for the same time run in the order
in which they were scheduled, which keeps a run deterministic.
"""

from asyncio import Task
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from heapq import heappop, heappush
from math import inf
from random import Random
from types import TracebackType
from typing import Any, Generic, Literal, NamedTuple, TypeVar

from seatrial.aio.kernel.waits import Waits

Loop = TypeVar("Loop")

EventKind = Literal[
    "fault",
    "repair",
    "down",
    "up",
    "call",
    "outcome",
    "message",
    "lost",
    "log",
    "check",
    "failure",
    "election",
]


class Event(NamedTuple):
    """An entry of a timeline. A message is entered when it arrives at `host`, or when it is lost."""

    time: float
    kind: EventKind
    host: str
    text: str
    source: str | None = None
    sent: float | None = None


class SeededRandom(Random):
    """A generator of the simulator, as opposed to one of the program."""


class World(Generic[Loop]):
    """The state that all machines of one run share. Times are in seconds since its start.

    Attributes:
        events: A heap of times, serial numbers, functions and their arguments.
        loops: The event loops of the programs that are running.
        timeline: The events so far, or None if the run is not recorded.
        after_iteration: Called after each iteration of any event loop.
        on_switch: Called before the code of a host runs.
        on_error: Called with a loop and the context that asyncio gives to exception handlers.
        on_assertion: Called with a loop, an assertion error that its program is creating, and the place.
        on_exit: Called if a program ends its own process.
        on_task: Called with a loop and a task that its program has created.
        on_retrieved: Called with a failed task whose exception a callback reads.
        on_logged: Called with a loop and an exception that its program logs.
        on_unawaited: Called with a loop and a coroutine that its program drops. Returns whether Python
            must not warn of it.
        on_contention: Called when a task has to wait for a lock.
        on_read: Called with a loop and the path, below the run's directory, of a file that it reads.
        on_change: The same for a path that it creates, changes or removes, and whether the content remains.
        on_inspect: Called with a loop whose program the test is about to access.
        around_check: Takes a loop, and returns a context manager for a check after recovery on it.
        last_silent_loss: The last time at which a fault lost a message without any program being told.
        test: The run's copy of the test.
        running: The name of the machine that ran last.
        refusal: The message of the usage error that has stopped the run, if any.
    """

    def __init__(self, seed: int, log_level: int, *, is_recorded: bool) -> None:
        self.seed = seed
        self.log_level = log_level
        self.now = 0.0
        self.iterations = 0
        self.events: list[tuple[float, int, Callable[..., object], tuple[Any, ...]]] = []
        self.loops: list[Loop] = []
        self.timeline: list[Event] | None = [] if is_recorded else None
        self.after_iteration: Callable[[], object] | None = None
        self.on_switch: list[Callable[[Loop], object]] = []
        self.on_error: Callable[[Loop, dict[str, Any]], object] = _ignore
        self.on_assertion: Callable[[Loop, BaseException, TracebackType], object] = _ignore
        self.on_exit: Callable[[Loop, BaseException], object] = _ignore
        self.on_task: Callable[[Loop, Task[Any]], object] = _ignore
        self.on_retrieved: Callable[[Any], object] = _ignore
        self.on_logged: Callable[[Loop, BaseException], object] = _ignore
        self.on_unawaited: Callable[[Loop, Any], object] = _ignore
        self.on_contention: Callable[[], object] = _ignore
        self.on_read: Callable[[Loop, str], object] = _ignore
        self.on_change: Callable[[Loop, str, bool], object] = _ignore
        self.around_check: Callable[[Loop], AbstractContextManager[object]] = nullcontext
        self.on_inspect: Callable[[Loop], object] | None = None
        self.last_silent_loss = -inf
        self.waits = Waits()
        self.test: Any = None
        self.running = ""
        self.is_stopped = False
        self.refusal: str | None = None
        self._serial = 0

    def random(self, purpose: str) -> Random:
        """Return a generator that depends only on the seed and on `purpose`."""
        return SeededRandom(f"{self.seed}/{purpose}")

    def at(self, time: float, function: Callable[..., object], *arguments: Any) -> None:
        """Schedule a call. Calls for the same time keep their order."""
        self._serial += 1
        heappush(self.events, (time, self._serial, function, arguments))

    def run_until(self, end: float) -> None:
        """Execute events until the time `end`, or until the run is stopped."""
        events = self.events
        marker = object
        self.at(end, marker)  # a host relies on there being a next event
        while not self.is_stopped:
            time, _, function, arguments = heappop(events)
            if time > self.now:  # noqa: PLR1730  # faster than max
                self.now = time
            if function is marker:
                return
            function(*arguments)

    def note(
        self, kind: EventKind, host: str, text: str, source: str | None = None, sent: float | None = None
    ) -> None:
        """Add to the timeline, if there is one."""
        if self.timeline is not None and not self.is_stopped:
            departure = None if sent is None else round(sent, 6)
            self.timeline.append(Event(round(self.now, 6), kind, host, text, source, departure))

    def refuse(self, message: str) -> None:
        """Stop the run with a usage error, unless it has ended."""
        if not self.is_stopped:
            self.refusal = message
            self.is_stopped = True


def _ignore(*_: object) -> None:
    pass
