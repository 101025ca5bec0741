"""Track which host's code is running, and refuse actions that cannot be simulated."""

import sys
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from inspect import currentframe
from traceback import walk_stack, walk_tb
from types import FrameType
from typing import Generic, NoReturn, Protocol, TypeVar

from seatrial.core.errors import ModelError
from seatrial.registry.modules import is_installed

Frames = Iterable[tuple[FrameType, int]]
"""Frames with their line numbers, the innermost first."""

_PACKAGE = __file__.rpartition("kernel")[0]
"""The beginning of the simulator's file names, exactly as the import system spells it."""


class _Machine(Protocol):
    name: str


class _World(Protocol):
    def refuse(self, message: str) -> None: ...


class _Loop(Protocol):
    """The part of an event loop's interface that a refusal uses."""

    @property
    def machine(self) -> _Machine: ...

    @property
    def world(self) -> _World: ...


Loop = TypeVar("Loop", bound=_Loop)


class ThreadState(threading.local, Generic[Loop]):
    """`loop` is the event loop of the host that this thread is running, or None."""

    loop: Loop | None = None
    job_origin = ""


this_thread: ThreadState[_Loop] = ThreadState()
"""The state of this thread. Higher modules use it as `loop.current`, which has a more exact type."""

ORIGIN = ContextVar("origin", default="")
"""The user's line that started the running task or callback. It is set only while a refusal is traced."""


class WithoutUserLine(str):
    """The message of a refusal that names no line of the user's own code."""

    __slots__ = ()


@contextmanager
def as_no_host() -> Iterator[None]:
    """Return a context in which no host is running, so that patched functions call the originals."""
    loop = this_thread.loop
    this_thread.loop = None
    try:
        yield
    finally:
        this_thread.loop = loop


def is_own(frame: FrameType) -> bool:
    """Return whether a frame runs the simulator's code.

    This checks the file and not the module, because a patched function keeps its original globals.
    """
    return frame.f_code.co_filename.startswith(_PACKAGE)


def package_of(frame: FrameType) -> str:
    """Return the top-level package of a frame's module."""
    return str(frame.f_globals.get("__name__")).partition(".")[0]


def program_frames(frames: Frames) -> list[tuple[FrameType, int]]:
    """Return the frames of the program under test, without the standard library and the code around a run."""
    found = []
    for frame, line in frames:
        if is_own(frame) and frame.f_code.co_name in {"run_until", "_simulate", "dispose"}:
            break
        package = package_of(frame)
        if not is_own(frame) and (package not in sys.stdlib_module_names or package == "__main__"):
            found.append((frame, line))
    return found


def program_stack() -> list[tuple[FrameType, int]]:
    """Return the frames of the program under test that are on the stack, innermost first."""
    return program_frames(walk_stack(currentframe()))


def traceback_frames(error: BaseException) -> list[tuple[FrameType, int]]:
    """Return the frames of an exception's traceback, innermost first."""
    return [*walk_tb(error.__traceback__)][::-1]


def locate(frames: Frames) -> str:
    """Return the ``file:line`` of the program's innermost frame, or ``""`` if it has none.

    If that frame is in a library, the user's line that called it is added.
    """
    lines = [(frame.f_code.co_filename, line) for frame, line in program_frames(frames)]
    own = [(file, line) for file, line in lines if _is_users(file)]
    return ", called from ".join(f"{file}:{line}" for file, line in dict.fromkeys([*lines[:1], *own[:1]]))


def user_line() -> str:
    """Return the user's innermost line on the stack, or else the one that started this task, if known."""
    for frame, line in program_stack():
        if _is_users(frame.f_code.co_filename):
            return f"{frame.f_code.co_filename}:{line}"
    return this_thread.job_origin or ORIGIN.get()


def _is_users(file: str) -> bool:
    return not is_installed(file) and not file.startswith("<")  # generated code, as in a dataclass


def describe_refusal(action: str, remedy: str) -> str:
    """Return the message of a refusal, in the form "<place>: <host> <action>; <remedy>"."""
    loop = this_thread.loop
    frames = program_stack()
    place = locate(frames)
    origin = user_line()
    if origin not in place:
        place = f"{place}, started from {origin}" if place else origin
    subject = "a host that has stopped" if loop is None else loop.machine.name
    message = f"{place}{': ' if place else ''}{subject} {action}; {remedy}"
    if imports := [frame.f_globals["__name__"] for frame, _ in frames if frame.f_code.co_name == "<module>"]:
        message += f". If only the import of {imports[-1]} does that, import it at the top of the test module"
    return message if origin else WithoutUserLine(message)


def refuse(action: str, remedy: str) -> NoReturn:
    """End the run with a usage error, even if the program catches the exception that this raises."""
    message = describe_refusal(action, remedy)
    if this_thread.loop is not None:
        this_thread.loop.world.refuse(message)
    raise ModelError(message)
