"""Kernels and the choice of the backend that runs them.

A kernel returns an integer or nothing, and takes contiguous arrays, numbers, and named tuples of these. It
allocates only with `scratch` and raises nothing. No index is negative, and none is checked.

All backends run the same source on the same arrays. If one cannot compile or load a kernel, the next takes
over, even in the middle of a search.
"""

import os
from collections.abc import Callable, Iterable
from functools import cache
from importlib import import_module
from logging import getLogger
from threading import RLock
from types import FunctionType
from typing import Any

import numpy as np

from seatrial.checker.search.budget import clock
from seatrial.checker.search.compiled.kernels import kept
from seatrial.core import platform
from seatrial.core.errors import WrongUsage

LOG = getLogger("seatrial")

VARIABLE = "SEATRIAL_KERNELS"

MODULES = {"native": "kept", "numba": "portable", "python": "interpreter"}
"""The module of each backend, fastest first. Each has a function `load`."""

FALLBACK = (
    "warning: cannot use the %s kernels (%s). Continuing with a slower backend; results are the same. "
    f"Reinstall numba, or set {VARIABLE} to numba or python to choose a backend."
)


class Backends:
    """The backends that have not failed in this process. One that the user selects has no fallback."""

    def __init__(self) -> None:
        selected = os.environ.get(VARIABLE, "").strip().lower()
        if selected and selected not in MODULES:
            raise WrongUsage(f"invalid {VARIABLE}: {selected}. Use one of {', '.join(MODULES)}, or unset it")
        # On Windows, llvmlite emits COFF for the native backend but loads ELF. LLVM may abort the process
        # rather than raise, so that backend is not tried.
        usable = [name for name in MODULES if not (platform.WINDOWS and name == "native")]
        self.remaining = [selected] if selected else usable
        self.loaded: set[str] = set()
        self._warned = False

    def load(self, function: Callable[..., Any], kinds: tuple[str, ...], arguments: Any) -> kept.Entry:
        """Load a kernel with the first backend that can."""
        while True:
            name = self.remaining[0]
            try:
                backend = import_module(f"{__package__}.{MODULES[name]}")
                entry: kept.Entry = backend.load(function, kinds, arguments)
            except MemoryError:
                raise
            except Exception as error:  # Numba and LLVM have no common exception type
                reason = f"{type(error).__name__}: {error}".splitlines()[0]
                if len(self.remaining) == 1:
                    raise WrongUsage(
                        f"cannot use the {name} kernels ({reason}). Unset {VARIABLE} to allow a fallback"
                    ) from error
                if not self._warned:
                    LOG.warning(FALLBACK, name, reason)
                    self._warned = True
                del self.remaining[0]
            else:
                self.loaded.add(function.__name__)
                return entry


backends = cache(Backends)

LOADING = RLock()


class Kernel:
    """A function that is compiled on its first call with each combination of argument types."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self.function = function
        self._entries: dict[tuple[str, ...], kept.Entry] = {}

    def __call__(self, *arguments: Any) -> int:
        kinds: list[str] = []
        words: list[Any] = []
        _read(arguments, kinds, words)
        key = tuple(kinds)
        if key not in self._entries:
            with clock.paused(), LOADING:
                if key not in self._entries:
                    self._entries[key] = backends().load(self.function, key, arguments)
        return self._entries[key](arguments, words)


def _read(values: Iterable[Any], kinds: list[str], words: list[Any]) -> None:
    """Append the kind of each value, and the word that code gets for it: of an array, where Python has it."""
    for value in values:
        if type(value) is np.ndarray:
            assert value.flags.c_contiguous, "a kernel takes arrays without gaps"
            kinds.append(f"P{value.dtype.char}{value.ndim}")
            words.append(id(value))
        elif isinstance(value, tuple):
            kinds.append(f"({type(value).__name__}")
            _read(value, kinds, words)
        else:
            kinds.append("d" if isinstance(value, float) else "Q" if isinstance(value, np.uint64) else "q")
            words.append(value)


kernel = Kernel


def part(function: Callable[..., Any]) -> Any:
    """Mark a function that only kernels call: it is compiled with each of them."""
    return function


SELDOM = "seldom_"


def seldom(function: Callable[..., Any]) -> Any:
    """Mark a part that is seldom called: it stays apart, so that a loop which does not call it is as fast."""
    function.__name__ = SELDOM + function.__name__
    return function


def rebind(function: Callable[..., Any], translate: Callable[[Any], Any]) -> FunctionType:
    """Copy a function, replacing each global that it uses with a backend's version of it."""
    used = {name: value for name, value in function.__globals__.items() if name in function.__code__.co_names}
    names = {
        name: translate(value.function if isinstance(value, Kernel) else value)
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


def is_kept(name: str) -> bool:
    """Return whether a kernel is ready to run without seconds of compilation."""
    backend = backends().remaining[0]
    if backend == "native":
        return kept.is_cached(name)
    return backend == "python" or name in backends().loaded


def are_shared() -> bool:
    """Return whether another process can compile kernels for this one."""
    return backends().remaining[0] == "native" and kept.writable_directory() is not None
