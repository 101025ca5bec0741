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
    """Mark a helper that only kernels call. It is compiled into each of them."""
    return function


def cold_path(function: Callable[..., Any]) -> Any:
    """Mark a rarely called helper. It is not inlined, which keeps the calling loop small."""
    function.__name__ = COLD_PREFIX + function.__name__
    return function


def rebind(function: Callable[..., Any], translate: Callable[[Any], Any]) -> FunctionType:
    """Copy a function, replacing each global that it uses with a backend's version of it."""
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
    """Give an argument the type that it has in native code: every number is a float, uint64 or int."""
    if isinstance(value, np.ndarray):
        return convert_array(value)
    if isinstance(value, tuple):
        return type(value)(*(normalize(field, convert_array) for field in value))
    return value if isinstance(value, float | np.uint64) else int(value)
