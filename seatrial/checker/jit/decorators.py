"""Decorators for functions that kernels call, and the utilities that adapt them to a backend."""

from collections.abc import Callable
from types import FunctionType
from typing import Any

import numpy as np

COLD_PREFIX = "cold_path_"


class KernelSource:
    """The Python function behind a kernel. Other kernels call it directly, bypassing dispatch."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self.function = function


def inline(function: Callable[..., Any]) -> Any:
    """Mark a helper that only kernels call, and return it unchanged.

    The decorator is only a label: the native backend inlines every helper that is not a `cold_path`.
    """
    return function


def cold_path(function: Callable[..., Any]) -> Any:
    """Mark a rarely called helper. It is not inlined, which keeps the calling loop small."""
    function.__name__ = COLD_PREFIX + function.__name__
    return function


def rebind(function: Callable[..., Any], translate: Callable[[Any], Any]) -> FunctionType:
    """Return a copy of a function in which each global that it uses is replaced by ``translate(value)``.

    A backend uses this to substitute its own versions of the helpers and primitives that a kernel calls.
    """
    used = {name: value for name, value in function.__globals__.items() if name in function.__code__.co_names}
    names = {
        name: translate(value.function if isinstance(value, KernelSource) else value)
        for name, value in used.items()
    }
    names["__name__"] = function.__module__
    copy = FunctionType(function.__code__, names, function.__name__, closure=function.__closure__)
    copy.__qualname__ = function.__name__  # Numba names the machine code after it
    return copy


def normalize(value: Any, convert_array: Callable[[Any], Any] = np.asarray) -> Any:
    """Return a kernel argument with the types that it has in native code.

    Floats and uint64 values stay as they are, and other numbers become ints. An array is passed through
    `convert_array`, and a named tuple is converted field by field.
    """
    if isinstance(value, np.ndarray):
        return convert_array(value)
    if isinstance(value, tuple):
        return type(value)(*(normalize(field, convert_array) for field in value))
    return value if isinstance(value, float | np.uint64) else int(value)
