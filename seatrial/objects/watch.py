"""Watching a method: it may ask no clock, no chance, no file and no network, as engines remember answers."""

import gc
import sys
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path
from sysconfig import get_path
from time import process_time
from traceback import walk_tb
from types import FrameType, FunctionType, ModuleType
from typing import Any

from seatrial.core.errors import Mistake
from seatrial.core.platform import POLL_SECONDS, call_with_watchdog
from seatrial.objects.fields import user_bases as own_bases
from seatrial.objects.process import NotNow
from seatrial.objects.snapshot import Freezer

IMPURE = {"time", "random", "_random", "secrets", "posix", "nt", "_socket", "_io", "io", "_uuid", "_thread"}
"""The modules in C whose functions do not depend on their arguments alone."""

CHANGING = {"hash", "id"}
"""What differs from one run of Python to the next; a class may ask it for its own hash."""

CLOCKS = {"now", "today", "utcnow"}
"""The methods of classes that read a clock: ``datetime.now``."""


HARMLESS = {"logging", "importlib._bootstrap"}
"""What may ask for the time or open a file, as no method learns of it."""

ASKING = "seatrial.objects.reaction"
"""The module that calls the methods."""

LIBRARY = get_path("stdlib")

LONGEST = 5.0
"""How many seconds of the processor a method may take: engines ask thousands in a second."""

WRONG: dict[Hashable, str] = {}
"""What is wrong with the answer to a question, where that would take long, or not be seen, a second time."""


class _Endless(BaseException):
    """Raised by the watchdog in a method that has used up its processor time."""


def call_method(kind: type, question: Hashable, method: Callable[[], None]) -> None:
    """Call a method that answers a `question` to a class; raise Mistake if it does not return."""
    if WRONG and (kind, question) in WRONG:
        raise Mistake(WRONG[kind, question])
    used = 0.0
    previous: float | None = None

    def is_overdue() -> bool:
        nonlocal used, previous
        now = process_time()
        if previous is not None:  # capped, so that a long garbage collection is not charged to the method
            used += min(now - previous, 10 * POLL_SECONDS)
        previous = now
        return used >= LONGEST

    where = ""
    try:
        call_with_watchdog(method, is_overdue, _Endless)
    except (Exception, NotNow):
        if used < LONGEST:
            raise
    except _Endless as error:
        for frame, line in walk_tb(error.__traceback__):
            if not str(frame.f_globals.get("__name__")).startswith(("seatrial.objects.", "seatrial.core.")):
                where = f"{Path(frame.f_code.co_filename).name}, line {line or frame.f_code.co_firstlineno}; "
    if used >= LONGEST:  # also if a bare ``except`` swallowed the interruption
        WRONG[kind, question] = f"it does not end ({where}expected less than {LONGEST:g} seconds)"
        raise Mistake(WRONG[kind, question])


@contextmanager
def watched(kind: type, question: Hashable) -> Iterator[None]:
    """Raise Mistake where what is inside calls such a function, before it is called.

    The same goes for a global that the methods of a class name, if it changes. A debugger or a profiler that
    is at work already stays, and no call is watched.
    """
    try:
        with globals_kept(methods_of(kind), "a field of a process"), calls_watched():
            yield
    except Mistake as error:  # next time a global has its new value already
        WRONG[kind, question] = str(error)
        raise


@contextmanager
def calls_watched() -> Iterator[None]:
    """Raise Mistake where what is inside calls such a function, and nothing else watches calls already."""
    if sys.getprofile() is not None:
        yield
        return

    def look(frame: FrameType, what: str, called: Any) -> None:
        if what != "c_call":
            return
        owner = getattr(called, "__self__", None)
        module = getattr(called, "__module__", None) or type(owner).__module__
        clock = owner.__name__ if isinstance(owner, type) and called.__name__ in CLOCKS else None
        if clock or module in IMPURE or (called.__name__ in CHANGING and _is_asked_by_user(frame)):
            name = f"{clock or module.strip('_')}.{called.__name__}"
            stack = _stack(frame)
            if any(one.f_globals.get("__name__") in HARMLESS for one in stack):
                return
            own = next((number for number, one in enumerate(stack) if not _is_of_library(one)), 0)
            if own:  # what was called there tells more than what that called in the end
                name = f"{stack[own - 1].f_globals['__name__']}.{stack[own - 1].f_code.co_name}"
            sys.setprofile(None)
            raise Mistake(
                f"it calls {name} ({Path(stack[own].f_code.co_filename).name}, line {stack[own].f_lineno}; "
                "expected a method that depends on its process and its arguments alone: what is left to "
                "chance can be an argument of a method with @may)"
            )

    collects = gc.isenabled()
    gc.disable()  # else what others do when garbage is collected would be taken for the method's doing
    sys.setprofile(look)
    try:
        yield
    finally:
        sys.setprofile(None)
        if collects:
            gc.enable()


def _is_asked_by_user(frame: FrameType) -> bool:
    """Return whether a line is neither of a library, nor of a class that makes its own hash."""
    is_ours = str(frame.f_globals.get("__name__")).startswith("seatrial.")
    return not is_ours and not _is_of_library(frame) and frame.f_code.co_name != "__hash__"


def _stack(frame: FrameType) -> list[FrameType]:
    """Return the calls that led to a frame, the last first, since the engine called the method."""
    stack = [frame]
    while (back := stack[-1].f_back) is not None and back.f_globals.get("__name__") != ASKING:
        stack.append(back)
    return stack


def _is_of_library(frame: FrameType) -> bool:
    """Return whether a line is in Python's own library: whoever called it is told instead."""
    file = frame.f_code.co_filename
    return file.startswith("<frozen ") or (file.startswith(LIBRARY) and "site-packages" not in file)


def _global_values(functions: Iterable[FunctionType]) -> Mapping[str, str]:
    """Return what the globals are that functions name, and what is around them, as text."""
    found: dict[str, Any] = {}
    for one in functions:
        found |= {name: one.__globals__[name] for name in one.__code__.co_names if name in one.__globals__}
        for name, cell in zip(one.__code__.co_freevars, one.__closure__ or (), strict=True):
            with suppress(ValueError):  # it has no value yet
                found[name] = cell.cell_contents
    plain = {name: one for name, one in found.items() if not isinstance(one, ModuleType | FunctionType)}
    return {name: _text_of(one) for name, one in plain.items()}


@contextmanager
def globals_kept(functions: Iterable[FunctionType], expected: str) -> Iterator[None]:
    """Raise Mistake if a global that functions name has changed after what is inside."""
    functions = tuple(functions)
    before = _global_values(functions)
    yield
    changed = [name for name, value in _global_values(functions).items() if before.get(name) != value]
    if changed:
        raise Mistake(f"it changes the global {changed[0]} (expected {expected})")


def _text_of(value: Any) -> str:
    """Return a value as text that differs if anything in it does; of a class the values that it has."""
    if isinstance(value, type):
        own = {name: one for name, one in vars(value).items() if not name.startswith("__")}
        value = {name: one for name, one in own.items() if not callable(one) and not hasattr(one, "__get__")}
    try:
        return repr(Freezer().freeze(value))
    except Mistake:
        return repr(value)


def _methods_of(kind: type) -> tuple[FunctionType, ...]:
    """Return the methods that users wrote for a class."""
    written = (one for base in own_bases(kind) for one in vars(base).values())
    return tuple(one for one in written if isinstance(one, FunctionType))


methods_of: Callable[[type], tuple[FunctionType, ...]] = cache(_methods_of)
