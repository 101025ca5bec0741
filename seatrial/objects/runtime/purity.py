"""Detect and refuse impure calls: clocks, randomness, I/O and object addresses."""

import builtins
import io
import random
import sys
from collections import defaultdict, deque
from collections.abc import Callable, Iterator
from functools import partial
from types import BuiltinFunctionType, FrameType, ModuleType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import is_internal, is_user_code, user_location
from seatrial.objects.runtime.attempt import running_attempt
from seatrial.objects.runtime.sets import FrozenStateSet, SetMirror, StateSet, has_stable_hash
from seatrial.support.platform import is_idle_poller

_IMPURE_MODULES = {
    "time", "posix", "nt", "io", "_io", "_socket", "socket", "select", "_uuid", "_posixsubprocess", "_winapi",
    "resource",
}  # fmt: skip
_PURE_NAMES = {"fspath", "_path_normpath", "_path_splitroot", "_path_splitroot_ex", "text_encoding"}
_IMPURE_NAMES = {
    "builtins": {"input"},
    "datetime": {"now", "today", "utcnow"},
    "_thread": {"start_new_thread", "start_joinable_thread"},
}
OUTPUT_PACKAGES = {"logging", "warnings", "_py_warnings", "traceback", "loguru", "structlog", "rich"}
_TOOL_PACKAGES = {
    "importlib",
    "_frozen_importlib",
    "_pytest",
    "coverage",
    "ipykernel",
    "bdb",
    "pdb",
    "inspect",
    "linecache",
}
# A whole module name would count as an import in the contracts of import-linter.
_GUARDS = {f"seatrial.objects.guard.{name}" for name in ("monitor", "runner")}
_IDENTITY_METHODS = {"__hash__", "__eq__", "__deepcopy__"}

CHOICE_REMEDY = (
    "make the value a parameter of an action, or use choose(), so that every possibility is checked"
)

PURE_OWNERS = frozenset(
    {
        StateSet,
        FrozenStateSet,
        SetMirror,
        deque,
        defaultdict,
        list,
        dict,
        set,
        frozenset,
        tuple,
        str,
        int,
        bytes,
        float,
    }
)
"""Types whose methods need no inspection."""

GLOBAL_RANDOM = random.random.__self__  # type: ignore[attr-defined]


def impure_name(function: Any) -> str | None:
    """Return the name of a C function if it reads a clock, shared randomness or the outside world."""
    owner: Any = getattr(function, "__self__", None)
    name = function.__name__
    if owner is GLOBAL_RANDOM:
        return f"random.{name}"
    is_plain = type(owner) in PURE_OWNERS or (owner is builtins and name != "input")
    if is_plain or isinstance(owner, io.StringIO | io.BytesIO) or name in _PURE_NAMES:
        return None
    if name in {"write", "writelines", "flush", "isatty"} and owner in (sys.stdout, sys.stderr):
        return None
    if name == "poll" and is_idle_poller(owner):
        return None  # the idle event loop of a library whose transport the model has replaced
    cls = owner if isinstance(owner, type) else type(owner)
    module = owner.__name__ if isinstance(owner, ModuleType) else cls.__module__
    if module in _IMPURE_MODULES or name in _IMPURE_NAMES.get(module, ()):
        return f"{module.lstrip('_')}.{name}"
    return None


def _callers(frame: FrameType | None) -> Iterator[FrameType]:
    """Yield a frame and its callers, up to the frame of seatrial that called the model's code."""
    while frame is not None and frame.f_globals.get("__name__") not in _GUARDS:
        yield frame
        frame = frame.f_back


def is_exempt(frame: FrameType) -> bool:
    """Return whether a frame runs on behalf of logging, printing, an import or a development tool."""
    for caller in _callers(frame):
        package = str(caller.f_globals.get("__name__")).partition(".")[0]
        if package in OUTPUT_PACKAGES or package in _TOOL_PACKAGES:
            return True
        if caller.f_code.co_name in {"write", "flush"}:
            stream = caller.f_locals.get("self")
            if stream is sys.stdout or stream is sys.stderr:
                return True
    return False


def refuse_call(name: str, frame: FrameType, remedy: str = CHOICE_REMEDY) -> None:
    """Raise ModelError because the model calls the impure function `name`, such as ``time.time``.

    Nothing happens if no model code is running, or if `frame` runs for logging, an import or a tool.
    """
    attempt = running_attempt()
    if attempt is None or is_exempt(frame):
        return
    for caller in _callers(frame):
        if is_user_code(caller.f_code, caller.f_globals):
            break
        if not is_internal(module := caller.f_globals.get("__name__")):
            name = f"{module}.{caller.f_code.co_name}"  # the function that the model called
    model_error = ModelError(
        f"it calls {name}, which is not determined by the state; {remedy} ({user_location()})"
    )
    attempt.model_error = attempt.model_error or model_error
    raise model_error


def guard_impure(function: Any) -> Any:
    """Return a wrapper that refuses calls of an impure C function, or a pure function unchanged.

    The profile hook alone would miss a call from C code such as `map`.
    """
    target = function.func if type(function) is partial else function
    if type(target) is BuiltinFunctionType and type(target.__self__) in PURE_OWNERS:
        return function
    attempt = running_attempt()
    if attempt is None or type(target) is not BuiltinFunctionType:
        return function
    if target is hash or target is id:
        check = _checked_hash if target is hash else _checked_id
        return check if function is target else partial(check, *function.args)
    if attempt.is_setup or (name := impure_name(target)) is None:
        return function

    def call(*args: Any, **kwargs: Any) -> Any:
        refuse_call(name, sys._getframe(1))
        return function(*args, **kwargs)

    return call


def _identity_check(function: Callable[[Any], int], remedy: str) -> Callable[[Any], int]:
    """Wrap `hash` or `id`, so that a result that varies between runs is refused."""

    def call(value: Any, /) -> int:
        frame = sys._getframe(1)
        is_in_identity_method = any(caller.f_code.co_name in _IDENTITY_METHODS for caller in _callers(frame))
        if not is_in_identity_method and not (function is hash and has_stable_hash(value)):
            refuse_call(f"builtins.{function.__name__}", frame, remedy)
        return function(value)

    return call


_checked_hash = _identity_check(hash, "use a stable hash such as zlib.crc32(text.encode())")
_checked_id = _identity_check(id, "compare objects with `is`, or give them a numbered field")
