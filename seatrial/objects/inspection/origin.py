"""Distinguish a model's code from that of libraries and of seatrial."""

import sys
from collections.abc import Iterator, Mapping
from functools import cache
from inspect import unwrap
from pathlib import Path
from traceback import walk_tb
from types import CodeType, FrameType
from typing import Any

from seatrial.registry.modules import is_installed

STDLIB = str(Path(walk_tb.__code__.co_filename).parent)

ORIGINALS: dict[int, CodeType] = {}
"""The original of each instrumented code object, by the id of the latter."""

_INTERNAL = tuple(
    f"seatrial.{package}."
    for package in (
        "_compat",
        "checker",
        "cli",
        "core",
        "objects",
        "registry",
        "render",
        "support",
        "teaching",
        "testing",
    )
)

_model_packages: set[str] = set()


def original_code(code: CodeType) -> CodeType:
    """Return code as it was before instrumentation."""
    return ORIGINALS.get(id(code), code)


def add_model_package(module: str) -> None:
    """Treat the package of a module as part of the model, even if it is installed."""
    package = module.partition(".")[0]
    if package not in _model_packages:
        _model_packages.add(package)
        _is_user_file.cache_clear()


_NEVER_IMPLICIT = frozenset({"__annotate__", "__annotate_func__", "__init__", "__post_init__", "__replace__"})


def is_internal(module: object) -> bool:
    """Return whether a module name belongs to the checker itself."""
    return f"{module}.".startswith(_INTERNAL)


def is_process(value: object) -> bool:
    """Return whether a value is a process, a shared object or a reference to either."""
    return hasattr(type(value), "name_")


@cache
def _is_user_file(module: str, file: str | None) -> bool:
    package = module.partition(".")[0]
    if is_internal(module) or module == "seatrial":
        return False
    if file and is_installed(file):
        return package in _model_packages
    return package not in sys.stdlib_module_names or bool(file and not file.startswith(STDLIB))


def is_user_module(namespace: Mapping[str, Any]) -> bool:
    return _is_user_file(str(namespace.get("__name__")), namespace.get("__file__"))


def is_user_class(cls: type) -> bool:
    return _is_user_file(str(cls.__module__), getattr(sys.modules.get(cls.__module__), "__file__", None))


def is_user_code(code: CodeType, namespace: Mapping[str, Any]) -> bool:
    """Return whether code belongs to the model. A generated ``__init__`` does: it calls default factories."""
    return is_user_module(namespace) and (code.co_name == "__init__" or not is_generated(code))


def is_generated(code: CodeType) -> bool:
    return code.co_filename.startswith("<attrs ") or code.co_qualname.startswith("__create_fn__")


def is_implicitly_called(name: str, member: object) -> bool:
    """Return whether a member of a class is a user's special method, which Python calls by itself."""
    if not (name.startswith("__") and name.endswith("__") and callable(member)) or name in _NEVER_IMPLICIT:
        return False
    code = getattr(unwrap(member), "__code__", None)
    return code is None or not is_generated(code)


def user_location(error: BaseException | None = None) -> str:
    """Return the model's innermost file and line, in a traceback or on the stack; "" if there is none."""
    frames = reversed(list(walk_tb(error.__traceback__))) if error else _callers(sys._getframe(1))
    for frame, line in frames:
        if is_user_module(frame.f_globals) and not is_generated(frame.f_code):
            return location(frame.f_code, line)
    return ""


def _callers(frame: FrameType | None) -> Iterator[tuple[FrameType, int]]:
    """Like `walk_stack`, but only for the model's frames, since finding the line of a frame takes long."""
    while frame:
        if is_user_module(frame.f_globals):
            yield frame, frame.f_lineno
        frame = frame.f_back


def drop_internal_frames(error: BaseException) -> None:
    """End the traceback of an exception at the last line outside seatrial, if it has one."""
    entry = error.__traceback__
    last = None
    while entry is not None:
        if not is_internal(entry.tb_frame.f_globals.get("__name__")):
            last = entry
        entry = entry.tb_next
    if last is not None:
        last.tb_next = None


def drop_calls_by_seatrial(error: BaseException) -> None:
    """End a traceback where the model last entered seatrial. Beyond that may be a library's audit hook."""
    entry = error.__traceback__
    end = None
    in_model = False
    while entry is not None:
        namespace = entry.tb_frame.f_globals
        in_model = is_user_module(namespace) or (in_model and not is_internal(namespace.get("__name__")))
        if in_model:
            end = entry
        entry = entry.tb_next
    if end is not None:
        end.tb_next = None


def location(code: CodeType, line: int | None = None) -> str:
    return f"{_base_name(code.co_filename)}, line {line or code.co_firstlineno}"


@cache
def _base_name(path: str) -> str:
    return Path(path).name
