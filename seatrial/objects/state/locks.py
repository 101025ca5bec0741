"""Snapshots of the locks of `threading`, and so of queues, events and semaphores.

Nothing else runs during a step, so waiting would never end. It is refused instead.
"""

import threading
from collections.abc import Callable
from typing import Any, Never

from seatrial.core.errors import ModelError


class Lock:
    """Stands in for a `threading.Lock` in the state."""

    def __init__(self, is_held: bool) -> None:  # noqa: FBT001  # recipes have no keywords
        self._is_held = is_held

    def locked(self) -> bool:
        return self._is_held

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:  # noqa: FBT001, FBT002  # as threading's
        if self._is_held and blocking and timeout < 0:
            raise ModelError("it waits for a lock that is held; call require(not lock.locked()) first")
        was_held, self._is_held = self._is_held, True
        return not was_held

    def release(self) -> None:
        if not self._is_held:
            raise RuntimeError("release unlocked lock")
        self._is_held = False

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self.release()


def condition(lock: Any) -> threading.Condition:
    """Return a `threading.Condition` on a lock, whose ``wait`` raises ModelError instead of blocking."""
    rebuilt = threading.Condition(lock)
    vars(rebuilt)["wait"] = _refuse_waiting
    return rebuilt


def _refuse_waiting(*_: object, **__: object) -> Never:
    raise ModelError(
        "it waits for another thread; test first, as in `if event.is_set()` or require(not queue.empty())"
    )


def _reduce_reentrant(lock: Any) -> tuple[Any, ...]:
    if lock._is_owned():  # noqa: SLF001  # there is no public method before Python 3.14
        raise ModelError("an RLock is held between steps; use a Lock, or keep its owner in a field")
    return threading.RLock, ()


LOCK_REDUCERS: dict[type, Callable[[Any], tuple[Any, ...]]] = {
    **dict.fromkeys((Lock, type(threading.Lock())), lambda lock: (Lock, (lock.locked(),))),
    type(threading.RLock()): _reduce_reentrant,
    threading.Condition: lambda value: (condition, (vars(value)["_lock"],)),
}
