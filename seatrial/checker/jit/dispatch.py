"""Kernels and the choice of the backend that runs them.

A kernel returns an integer or nothing, and takes contiguous arrays, numbers, and named tuples of these. It
allocates only with `scratch` and raises nothing. No index is negative, and none is checked.

All backends run the same source on the same arrays. If one cannot compile or load a kernel, the next takes
over, even in the middle of a search.
"""

import os
from collections.abc import Callable, Iterable
from functools import cache
from logging import getLogger
from threading import RLock
from typing import Any

import numpy as np

from seatrial.checker.jit import loader
from seatrial.checker.jit.decorators import KernelSource
from seatrial.core.errors import WrongUsage
from seatrial.support import platform
from seatrial.support.clock import clock

LOG = getLogger("seatrial")

VARIABLE = "SEATRIAL_KERNELS"

BACKENDS = ("native", "numba", "python")
"""The names of the backends, fastest first."""

FALLBACK = (
    "warning: cannot use the %s kernels (%s). Continuing with a slower backend; results are the same. "
    f"Reinstall numba, or set {VARIABLE} to numba or python to choose a backend."
)


def _import_backend(name: str) -> Callable[..., loader.Entry]:
    """Return a backend's `load` function. Fallbacks are imported on demand, since Numba may be broken."""
    if name == "numba":
        from seatrial.checker.jit.portable import load as load_numba  # noqa: PLC0415

        return load_numba
    if name == "python":
        from seatrial.checker.jit.interpreter import load as load_python  # noqa: PLC0415

        return load_python
    return loader.load


class Backends:
    """The backends that have not failed in this process, in the order in which they are tried.

    If the user selects a backend with ``SEATRIAL_KERNELS``, it is the only one, so there is no fallback.
    """

    def __init__(self) -> None:
        selected = os.environ.get(VARIABLE, "").strip().lower()
        if selected and selected not in BACKENDS:
            raise WrongUsage(f"invalid {VARIABLE}: {selected}. Use one of {', '.join(BACKENDS)}, or unset it")
        # On Windows, llvmlite emits COFF for the native backend but loads ELF. LLVM may abort the process
        # rather than raise, so that backend is not tried.
        usable = [name for name in BACKENDS if not (platform.WINDOWS and name == "native")]
        self.remaining = [selected] if selected else usable
        self.loaded: set[str] = set()
        self._warned = False

    def load(self, function: Callable[..., Any], kinds: tuple[str, ...], arguments: Any) -> loader.Entry:
        """Return a kernel as a callable, from the first backend that can load it.

        A backend that fails is not tried again in this process. `kinds` are the type codes of the sample
        `arguments`. Raises WrongUsage if the last backend fails.
        """
        while True:
            name = self.remaining[0]
            try:
                entry = _import_backend(name)(function, kinds, arguments)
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


class Kernel(KernelSource):
    """A function that is compiled on its first call with each combination of argument types."""

    def __init__(self, function: Callable[..., Any]) -> None:
        super().__init__(function)
        self._entries: dict[tuple[str, ...], loader.Entry] = {}

    def __call__(self, *arguments: Any) -> int:
        kinds: list[str] = []
        words: list[Any] = []
        _flatten(arguments, kinds, words)
        key = tuple(kinds)
        if key not in self._entries:
            with clock.paused(), LOADING:
                if key not in self._entries:
                    self._entries[key] = backends().load(self.function, key, arguments)
        return self._entries[key](arguments, words)


def _flatten(values: Iterable[Any], kinds: list[str], words: list[Any]) -> None:
    """Append each value's type code to `kinds` and its machine word to `words`. Arrays go by address."""
    for value in values:
        if type(value) is np.ndarray:
            assert value.flags.c_contiguous, "kernels require contiguous arrays"
            kinds.append(f"P{value.dtype.char}{value.ndim}")
            words.append(id(value))
        elif isinstance(value, tuple):
            kinds.append(f"({type(value).__name__}")
            _flatten(value, kinds, words)
        else:
            kinds.append("d" if isinstance(value, float) else "Q" if isinstance(value, np.uint64) else "q")
            words.append(value)


kernel = Kernel


def is_cached(name: str) -> bool:
    """Return whether a kernel is ready to run without seconds of compilation."""
    backend = backends().remaining[0]
    if backend == "native":
        return loader.is_cached(name) or loader.is_generated(name)
    return backend == "python" or name in backends().loaded


def can_share_cache() -> bool:
    """Return whether a subprocess can compile kernels for this process, through a writable disk cache."""
    return backends().remaining[0] == "native" and loader.writable_directory() is not None
