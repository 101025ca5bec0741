"""The python backend: kernels run as ordinary Python, where Numba or LLVM does not work at all.

Arithmetic must match the machine code. A uint64 is NumPy's, which wraps around. Every other integer is read
as a Python int, because NumPy would compute with an int32 in 32 bits and the machine code uses 64.
"""

from collections.abc import Callable
from functools import cache
from types import FunctionType, SimpleNamespace
from typing import Any

import numpy as np

from seatrial.checker.jit.decorators import normalize, rebind
from seatrial.checker.jit.loader import Entry


def load(function: Callable[..., Any], _kinds: tuple[str, ...], _arguments: tuple[Any, ...]) -> Entry:
    """Return a callable that runs a kernel's source as ordinary Python, with machine arithmetic."""
    interpreted = _adapt(function)

    def run(arguments: tuple[Any, ...], _words: list[Any]) -> int:
        with np.errstate(over="ignore"):
            return int(interpreted(*(normalize(argument, _Array) for argument in arguments)) or 0)

    return run


class _Array:
    """A wrapper of a NumPy array that returns items as Python numbers, except those of type uint64.

    Storing a number that does not fit raises OverflowError.
    """

    __slots__ = ("_array", "_has_rows", "_read", "shape")

    def __init__(self, array: Any) -> None:
        self._array, self.shape, self._has_rows = array, array.shape, array.ndim > 1
        self._read = array.__getitem__ if array.dtype == np.uint64 else array.item

    def __len__(self) -> int:
        return len(self._array)

    def __getitem__(self, index: Any) -> Any:
        if self._has_rows and type(index) is not tuple:
            return _Array(self._array[index])
        return self._read(index)

    def __setitem__(self, index: Any, value: Any) -> None:
        self._array[index] = value

    def ravel(self) -> "_Array":
        return _Array(self._array.ravel())


def _uint64(number: Any) -> np.uint64:
    return np.uint64(int(number) % 2**64)


def _int64(number: Any) -> int:
    return (int(number) + 2**63) % 2**64 - 2**63


def _empty(length: int, kind: Any) -> _Array:
    return _Array(np.empty(length, {_uint64: np.uint64, _int64: np.int64}.get(kind, kind)))


_NUMPY = SimpleNamespace(uint64=_uint64, int64=_int64, int32=np.int32, float64=float, empty=_empty)
"""The replacement for `np` in interpreted kernels. Its casts wrap around, as in C."""


def _translate(value: Any) -> Any:
    if value is np:
        return _NUMPY
    return _adapt(value) if isinstance(value, FunctionType) else value


@cache
def _adapt(function: Callable[..., Any]) -> FunctionType:
    return rebind(function, _translate)
