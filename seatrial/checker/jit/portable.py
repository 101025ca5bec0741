"""The numba backend: kernels compiled with `numba.njit`, using only Numba's public interface."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache
from pathlib import Path
from types import FunctionType
from typing import Any

import numba
from numba.extending import register_jitable

from seatrial.checker.jit.decorators import normalize, rebind
from seatrial.checker.jit.loader import COMPILING, Entry, notify_once, source_digest


def load(function: Callable[..., Any], _kinds: tuple[str, ...], arguments: tuple[Any, ...]) -> Entry:
    """Compile a kernel for arguments like these, or load it from Numba's cache."""
    signature = tuple(numba.typeof(normalize(argument)) for argument in arguments)
    compiled = _compile(rebind(function, _translate), signature)
    return lambda values, _: int(compiled(*map(normalize, values)) or 0)


def _compile(function: FunctionType, signature: tuple[Any, ...]) -> Any:
    # Numba invalidates its cache only when the function's own file changes. Kernels span several files.
    function.__qualname__ += f"_{source_digest()}"
    with suppress(Exception):  # the cache may be read-only or damaged; any other error recurs below
        compiled: Any = numba.njit(function, nogil=True, error_model="numpy", cache=True)
        if not any(Path(compiled.stats.cache_path).glob(f"*.{function.__qualname__}-*")):
            notify_once(COMPILING)
        compiled.compile(signature)
        return compiled
    compiled = numba.njit(function, nogil=True, error_model="numpy")
    compiled.compile(signature)
    return compiled


def _translate(value: Any) -> Any:
    return _adapt(value) if isinstance(value, FunctionType) else value


@cache
def _adapt(function: FunctionType) -> Any:
    return register_jitable(error_model="numpy")(rebind(function, _translate))
