"""The holders of locks, and the waits of tasks, which asyncio does not record.

References to tasks are weak, because asyncio reports an exception when its task is released.
"""

from asyncio import Future, Task
from contextvars import ContextVar
from types import CodeType
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary, ref

from attrs import Factory, define


@define
class Request:
    """One call of an operation."""

    operation: str
    has_timed_out: bool = False


REQUEST = ContextVar[Request | None]("request", default=None)
"""The call that the running task performs, or that has started it."""


class Hold(NamedTuple):
    """An acquisition that has not been released."""

    task: ref[Task[Any]]
    since: float


@define(eq=False)
class LockRecord:
    """The holders of a lock or semaphore, and how it has been used.

    Attributes:
        is_signal: Whether anything but a holder has released it, which suggests that it is used for
            signalling.
    """

    lock: Any
    holds: list[Hold] = Factory(list)
    was_released: bool = False
    is_signal: bool = False
    counts_items: bool = False
    """Whether it was released while nothing held it, as by a producer."""
    abandoned_by: object = None
    """The event loop on which a wait was cancelled since the last release."""

    def is_orphaned(self) -> bool:
        """Return whether it is locked, and only finished tasks hold it."""
        holders = filter(None, (hold.task() for hold in self.holds))
        return bool(self.holds) and self.lock.locked() and all(holder.done() for holder in holders)

    def release(self, task: Task[Any] | None) -> None:
        """End the hold of a task, or else the oldest one."""
        self.was_released = True
        self.abandoned_by = None
        self.counts_items |= not self.holds
        for hold in self.holds:
            if task is not None and hold.task() is task:
                self.holds.remove(hold)
                return
        self.is_signal = True
        if self.holds:
            del self.holds[0]


@define(eq=False)
class Acquisition:
    """A call of ``acquire``, on behalf of the task `caller`."""

    record: LockRecord
    caller: ref[Task[Any]]
    request: Request | None = Factory(REQUEST.get)
    is_cancelled: bool = False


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
        callers: For a task that only calls ``acquire``, the task on whose behalf it does so. Python 3.11
            creates one for ``wait_for(lock.acquire(), 1)``.
        successes: The name of each operation that has returned, and a reference to its task.
        origins: For a task that runs only asyncio's code, the line that created it.
    """

    def __init__(self) -> None:
        self.pending: dict[ref[Task[Any]], Acquisition | Join] = {}
        self.parts: WeakKeyDictionary[object, list[ref[Future[Any]]]] = WeakKeyDictionary()
        self.parents: dict[object, ref[Task[Any]]] = {}
        self.callers: dict[object, ref[Task[Any]]] = {}
        self.successes: list[tuple[str, object]] = []
        self.origins: WeakKeyDictionary[Task[Any], tuple[CodeType, int]] = WeakKeyDictionary()
        self._locks: dict[int, LockRecord] = {}

    def record_of(self, lock: object) -> LockRecord:
        """Return the record of a lock or semaphore, which need not be hashable."""
        if id(lock) not in self._locks:
            self._locks[id(lock)] = LockRecord(lock)
        return self._locks[id(lock)]
