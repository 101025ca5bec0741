"""Kill a program in the middle of a callback.

Python can leave a callback only by unwinding its stack, which runs ``finally`` and ``except`` blocks that a
killed process would never reach. By then the program has lost its disk and its sockets. The run ignores
whatever else it does, and what it changes in the test's own records is put back.
"""

import sys
from asyncio import Handle
from collections import deque
from collections.abc import Iterator
from inspect import currentframe
from traceback import walk_stack
from types import FrameType, SimpleNamespace
from typing import Any, NoReturn

from seatrial.aio.kernel.current import is_own, program_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.restoring.cells import Cell, Namespace
from seatrial.registry.modules import is_installed

MAX_RETRIES = 20
"""How often a dead program may catch its own death and try again, before its handler is interrupted too."""


def can_interrupt() -> bool:
    """Return whether the stack is only a host's: not in ``host.call``, nor in an import, which runs once."""
    for frame, _ in walk_stack(currentframe()):
        name = frame.f_code.co_name
        if name == "<module>" or (is_own(frame) and name == "call_as_host"):
            return False
        if is_own(frame) and name == "run_until":
            return True
    return False


class Interruption:
    """Suspends the run from a crash inside a callback or job until that has returned."""

    def __init__(self, loop: HostLoop, test: object) -> None:
        self._loop = loop
        self._records = [*_records(test)]
        self._after_iteration = loop.world.after_iteration
        self._tracer = sys.gettrace()
        self._retries = 0

    def start(self) -> NoReturn:
        """Unwind the stack of the program, which has crashed."""
        loop = self._loop
        loop.process.is_interrupted = True
        loop.world.is_stopped = True
        loop.world.after_iteration = self._finish
        loop.machine.on_write = self._unwind
        ready = loop._ready  # noqa: SLF001  # the iteration goes on if the program catches the exception
        loop.process.remains += ready
        for index in range(len(ready)):
            ready[index] = Handle(bool, (), loop)
        raise SystemExit

    def _unwind(self, _action: str) -> NoReturn:
        self._retries += 1
        if self._retries > MAX_RETRIES:
            for frame, _ in program_frames(walk_stack(currentframe())):
                frame.f_trace = _exit_at_next_line
            sys.settrace(lambda *_: None)
        raise SystemExit

    def _finish(self) -> None:
        loop = self._loop
        if self._retries > MAX_RETRIES:
            sys.settrace(self._tracer)
        for cell in self._records:
            if cell.changes_since(cell.initial):
                cell.write(cell.initial)
        loop.machine.on_write = None
        loop.machine.restore_disk()
        loop.world.is_stopped = False
        loop.world.after_iteration = self._after_iteration
        if self._after_iteration is not None:
            self._after_iteration()


def _exit_at_next_line(_frame: FrameType, event: str, _argument: object) -> Any:
    if event == "line":
        raise SystemExit
    return _exit_at_next_line


def _records(test: object) -> Iterator[Cell]:
    """Yield a cell for each collection and object of the test and of its module."""
    module = type(test).__module__
    variables = getattr(sys.modules.get(module), "__dict__", {})
    yield Cell("", variables)
    pending = [test, *(value for name, value in variables.items() if not name.startswith("__"))]
    seen = set()
    while pending:
        value = pending.pop()
        cls = type(value)
        if id(value) in seen:
            continue
        seen.add(id(value))
        if issubclass(cls, (dict, list, set, deque)) and cls.__module__ in {"builtins", "collections"}:
            collection = Cell("", value)
            yield collection
            pending += collection.initial
        elif cls is tuple:
            pending += value
        elif cls is SimpleNamespace or value is test or _is_of_user(cls):
            namespace = Namespace("", value, lambda *_: True)
            yield namespace
            pending += namespace.initial


def _is_of_user(cls: type) -> bool:
    package = cls.__module__.partition(".")[0]
    if package == "seatrial" or package in sys.stdlib_module_names:
        return False
    return not is_installed(getattr(sys.modules.get(cls.__module__), "__file__", None) or "")
