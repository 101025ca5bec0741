"""The holders of locks, and the waits of tasks, which asyncio does not record.

References to tasks are weak, because asyncio reports an exception when its task is released.
"""

from asyncio import Future, Task, current_task
from contextvars import ContextVar
from inspect import currentframe
from math import inf
from types import CodeType
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary, ref

from attrs import Factory, define


@define
class Request:
    """One call of an operation.

    Attributes:
        result: The ``repr`` of its result, if it has returned while it holds a lock.
        returns_data: Whether that result says more than which host has the lock.
    """

    operation: str
    result: str | None = None
    returns_data: bool = False
    has_failed: bool = False
    has_timed_out: bool = False
    ended: float = inf


REQUEST = ContextVar[Request | None]("request", default=None)
"""The call that the running task performs, or that has started it."""


Site = list[tuple[CodeType, int]]
"""The function and the line of each frame on a task's stack."""


def call_site() -> Site:
    """Return the point that the running task has reached in its code."""
    task = current_task()
    outermost = task and getattr(task.get_coro(), "cr_frame", None)
    frame = currentframe()
    site = []
    while frame is not outermost and frame is not None and (frame := frame.f_back):
        site.append((frame.f_code, frame.f_lineno))
    return site


@define(eq=False)
class LockRecord:
    """The holders of a lock or semaphore, and how it has been used.

    Attributes:
        is_signal: Whether anything but a holder has released it, which suggests that it is used for
            signalling.
    """

    lock: Any
    holds: list["Acquisition"] = Factory(list)
    was_released: bool = False
    is_signal: bool = False
    counts_items: bool = False
    """Whether it was released while nothing held it, as by a producer."""
    abandoned_by: object = None
    """The event loop on which a wait was cancelled since the last release."""

    def is_orphaned(self) -> bool:
        """Return whether it is locked, and only finished tasks hold it."""
        holders = filter(None, (hold.caller() for hold in self.holds))
        return bool(self.holds) and self.lock.locked() and all(holder.done() for holder in holders)

    def release(self, task: Task[Any] | None) -> None:
        """End the hold of a task, or else the oldest one."""
        self.was_released = True
        self.abandoned_by = None
        self.counts_items |= not self.holds
        own = [hold for hold in self.holds if task is not None and hold.caller() is task]
        self.is_signal |= not own
        for hold in (own or self.holds)[:1]:
            hold.is_released = True
            self.holds.remove(hold)


@define(eq=False)
class Acquisition:
    """A call of ``acquire``, on behalf of the task `caller`.

    Attributes:
        outer: The acquisitions whose locks the caller held when it made this call.
        ended: The time at which it got the lock or was cancelled.
        is_abandoned: Whether this call, or one that the caller made while it held the lock, was cancelled.
    """

    record: LockRecord
    caller: ref[Task[Any]]
    site: Site
    outer: list["Acquisition"]
    started: float
    ended: float = inf
    request: Request | None = Factory(REQUEST.get)
    is_cancelled: bool = False
    is_abandoned: bool = False
    is_released: bool = False

    @property
    def nest(self) -> list["Acquisition"]:
        """The outer acquisitions, and this one."""
        return [*self.outer, self]


class Join(NamedTuple):
    """An unfinished call of ``asyncio.wait``, or the end of a task group's block."""

    targets: list[ref[Any]]
    needs_all: bool = True


class Waits:
    """The locks and waits of all tasks in one run.

    Attributes:
        pending: The call in which each task waits.
        parts: The futures of each ``gather``, ``shield`` and task group.
        parents: For the members of a failed task group, the task that gets their exceptions.
        callers: For a task that only calls ``acquire``, the task on whose behalf it does so, and its site.
            Python 3.11 creates one for ``wait_for(lock.acquire(), 1)``.
        granted: The acquisitions that have got their lock, in that order.
        origins: For a task that runs only asyncio's code, the line that created it.
    """

    def __init__(self) -> None:
        self.pending: dict[ref[Task[Any]], Acquisition | Join] = {}
        self.parts: WeakKeyDictionary[object, list[ref[Future[Any]]]] = WeakKeyDictionary()
        self.parents: dict[object, ref[Task[Any]]] = {}
        self.callers: dict[object, tuple[ref[Task[Any]], Site]] = {}
        self.granted: list[Acquisition] = []
        self.origins: WeakKeyDictionary[Task[Any], tuple[CodeType, int]] = WeakKeyDictionary()
        self._locks: dict[int, LockRecord] = {}
        self._latest: dict[int, Acquisition] = {}  # by the id of `caller`, since a dead reference has no hash

    def begin(self, lock: object, task: ref[Task[Any]], now: float) -> Acquisition:
        """Record that the running task calls ``acquire``."""
        caller, site = self.callers.get(task) or (task, call_site())
        self.pending[task] = call = Acquisition(
            self.record_of(lock), caller, site, self.holds_of(caller), now
        )
        return call

    def holds_of(self, task: object) -> list[Acquisition]:
        """Return the unreleased acquisitions of a task, given a weak reference to it."""
        latest = self._latest.get(id(task))
        return [hold for hold in latest.nest if not hold.is_released] if latest else []

    def grant(self, call: Acquisition) -> None:
        """Record that a call has got its lock."""
        call.record.holds.append(call)
        self.granted.append(call)
        self._latest[id(call.caller)] = call

    def record_of(self, lock: object) -> LockRecord:
        """Return the record of a lock or semaphore, which need not be hashable."""
        if id(lock) not in self._locks:
            self._locks[id(lock)] = LockRecord(lock)
        return self._locks[id(lock)]
