"""Kill a program in the middle of a callback.

A crash between a write and its ``fsync`` must stop the program at that very line. Python can leave a callback
only by unwinding its stack, which runs ``finally`` and ``except`` blocks that a killed process would never
reach.

The machine therefore crashes first: its sockets are closed, and the surviving content of its disk is
determined. Only then does `SystemExit` unwind the stack, while the run is suspended. Afterwards the disk is
replaced with the surviving content, and changes to the test's own records are undone. For example, a
``finally`` block that flushes a file and appends to ``self.acknowledged`` has no effect on either.

The invariant is that nothing the program does after the crash reaches its disk, the network or those records.
"""

import sys
from asyncio import Handle
from collections import deque
from collections.abc import Iterator
from inspect import currentframe
from traceback import walk_stack
from types import FrameType, SimpleNamespace
from typing import Any, NoReturn

from seatrial.aio.kernel.current import is_own, program_stack
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.restoring.cells import Cell, Namespace, package_of, reset_cells
from seatrial.registry.modules import is_installed

MAX_RETRIES = 20
"""How many system calls a crashed program may attempt before its exception handlers are interrupted too."""


def can_interrupt() -> bool:
    """Return whether the running code may be interrupted by a crash.

    It must be a callback or job of a host. It must not be inside ``host.call``, where the stack has another
    caller's frames, or inside an import, which runs only once.
    """
    for frame, _ in walk_stack(currentframe()):
        name = frame.f_code.co_name
        if name == "<module>" or (is_own(frame) and name == "call_as_host"):
            return False
        if is_own(frame) and name == "run_until":
            return True
    return False


class Interruption:
    """Suspends the run while the stack of a program that has crashed in a callback or job unwinds."""

    def __init__(self, loop: HostLoop, test: object) -> None:
        self._loop = loop
        self._records = [*_records(test)]
        self._after_iteration = loop.world.after_iteration
        self._tracer = sys.gettrace()
        self._retries = 0

    def start(self) -> NoReturn:
        """Suspend the run, and raise SystemExit to unwind the stack of the crashed program."""
        loop = self._loop
        loop.process.is_interrupted = True
        loop.world.is_stopped = True
        loop.world.after_iteration = self._finish
        loop.machine.on_write = self._unwind
        ready = loop._ready  # noqa: SLF001  # the iteration goes on if the program catches the exception
        loop.process.remains += ready
        # asyncio has already counted the handles of this iteration, so replace them instead of removing them.
        for index in range(len(ready)):
            ready[index] = Handle(bool, (), loop)
        raise SystemExit

    def _unwind(self, _action: str) -> NoReturn:
        """Raise SystemExit again, because the crashed program has attempted another system call.

        A program that retries in a loop would never finish unwinding. After `MAX_RETRIES` attempts, a trace
        function therefore raises at its next line, which is inside its handler.
        """
        self._retries += 1
        if self._retries > MAX_RETRIES:
            for frame, _ in program_stack():
                frame.f_trace = _exit_at_next_line
            sys.settrace(lambda *_: None)
        raise SystemExit

    def _finish(self) -> None:
        """Undo the effects of the unwinding, and resume the run."""
        loop = self._loop
        if self._retries > MAX_RETRIES:
            sys.settrace(self._tracer)
        reset_cells(self._records)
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
    """Yield a cell for each collection and each user's object that the test or its module can reach."""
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
        elif type(value) is tuple:
            pending += value
        elif cls is SimpleNamespace or value is test or _is_of_user(cls):
            namespace = Namespace("", value, lambda *_: True)
            yield namespace
            pending += namespace.initial


def _is_of_user(cls: type) -> bool:
    package = package_of(cls.__module__)
    if package == "seatrial" or package in sys.stdlib_module_names:
        return False
    return not is_installed(getattr(sys.modules.get(cls.__module__), "__file__", None) or "")
