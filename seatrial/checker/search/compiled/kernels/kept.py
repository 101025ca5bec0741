"""Kernels: functions in machine code, which the user's cache folder keeps for all copies of these sources.

Kept code is a shared library, which the system loads; where there is no linker, an object file, which LLVM
loads. Numba takes longer to load than most searches take, and a second to compile a kernel: both are needed
only where there is no code yet for arguments of these kinds. So that the code runs without numba, a kernel
and its parts make no array but by `scratch`, and raise nothing. It returns an integer or nothing, and takes
arrays without gaps, numbers, and named tuples of these. No index is negative, and none is checked.
"""

import os
import re
import struct
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from ctypes import CDLL, CFUNCTYPE, c_char_p, c_int64
from functools import cache
from hashlib import sha256
from logging import getLogger
from pathlib import Path
from threading import RLock
from typing import Any

import numpy as np

from seatrial.core.cache import cache as users_cache
from seatrial.core.cache import note_use

try:
    import fcntl
except ImportError:  # Windows: there, two processes may compile the same at once
    fcntl = None

LOG = getLogger("seatrial")

COMPILING = "compiling the engine's kernels: this takes some seconds, once on this machine"

NOWHERE = (
    "compiling the engine's kernels, which takes some seconds in each run: there is no folder to keep them "
    "in (expected a writable ~/.cache, or XDG_CACHE_HOME to name another)"
)

HERE = Path(__file__).parent

DIGEST = 32
"""So many bytes at the end of a file tell whether the others are as they were written."""

FUNCTION = CFUNCTYPE(c_int64, c_char_p)

LOADING = RLock()


class Kernel:
    """A function in machine code that Python calls. It runs without the interpreter's lock."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self.function = function
        self._codes: dict[tuple[str, ...], tuple[struct.Struct, Callable[[bytes], int]]] = {}
        self._machines: list[Any] = []

    def __call__(self, *arguments: Any) -> int:
        kinds: list[str] = []
        words: list[Any] = []
        _read(arguments, kinds, words)
        key = tuple(kinds)
        if key not in self._codes:
            with LOADING:
                self._codes[key] = self._load(key, arguments)
        packing, code = self._codes[key]
        return code(packing.pack(*words))

    def name_of(self, kinds: tuple[str, ...]) -> str:
        """Return the name of the code for arguments of these kinds."""
        return f"{self.function.__name__}-{sha256(repr(kinds).encode()).hexdigest()[:16]}"

    def _load(self, kinds: tuple[str, ...], arguments: tuple[Any, ...]) -> Any:
        name = self.name_of(kinds)
        packing = struct.Struct("".join(kind[0] for kind in kinds if kind[0] != "("))
        library = _library(name)
        if library is None:
            code = self._code(name, arguments)
            library = _library(name)
        if library is not None:
            return packing, FUNCTION((name, library))
        machine = _machine(code)
        self._machines.append(machine)  # with it, the code would go
        return packing, FUNCTION(machine.get_function_address(name))

    def _code(self, name: str, arguments: tuple[Any, ...]) -> bytes:
        """Return the code for such arguments, compiled if it is not kept."""
        found = next(filter(None, (_whole(folder / name) for folder in _folders())), None)
        if found is not None:
            return found
        # Only here, as numba takes half a second to load.
        from seatrial.checker.search.compiled.kernels.compiler import compiled, linked  # noqa: PLC0415

        folder = _writable()
        _tell(COMPILING if folder else NOWHERE)
        if folder is None:
            return compiled(self.function, name, arguments)
        with _alone(folder / f".{name}.lock"):
            found = _whole(folder / name)
            if found is None:
                found = compiled(self.function, name, arguments)
                _keep(folder / name, found)
                if library := linked(found):
                    _keep(folder / f"{name}.so", library)
        return found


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


def _library(name: str) -> CDLL | None:
    """Return the code of a kernel, loaded by the system; None: it is not kept like that."""
    for path in (folder / f"{name}.so" for folder in _folders()):
        if _whole(path):
            with suppress(OSError):  # what is in this folder may not be run
                return CDLL(str(path))
    return None


def _machine(code: bytes) -> Any:
    """Return the code of an object file, loaded by LLVM."""
    from llvmlite import binding  # noqa: PLC0415  # it takes as long to load as all kernels do

    binding.initialize_native_target()
    binding.initialize_native_asmprinter()
    target = binding.Target.from_default_triple().create_target_machine(jit=True)
    machine = binding.create_mcjit_compiler(binding.parse_assembly(""), target)
    machine.add_object_file(binding.ObjectFileRef.from_data(code))
    machine.finalize_object()
    return machine


@cache
def _folders() -> tuple[Path, ...]:
    """Return where the code of just these sources, for this Python and processor, may be kept."""
    sources = [source.read_bytes() for source in sorted(HERE.glob("*.py"))]
    key = sha256(repr((sources, sys.version, np.__version__, _processor())).encode()).hexdigest()[:16]
    folders = tuple(parent / f"kernels-{key}" for parent in (users_cache(), HERE / "__pycache__"))
    note_use(folders[0])
    return folders


def _processor() -> object:
    """Return what the code depends on of the processor that it is compiled for."""
    with suppress(OSError), Path("/proc/cpuinfo").open("rb", buffering=0) as told:
        first = told.read(4096)  # the others are like it
        if found := re.findall(rb"^(?:cpu family|model|flags|CPU \w+|Features)\s*:.*", first, re.MULTILINE):
            return found
    from llvmlite import binding  # noqa: PLC0415  # as above

    return binding.get_host_cpu_name(), binding.get_host_cpu_features().flatten()


def _writable() -> Path | None:
    """Return the first folder that code can be written to; None: there is none."""
    for folder in _folders():
        with suppress(OSError):
            folder.mkdir(parents=True, exist_ok=True)
            if os.access(folder, os.W_OK):
                return folder
    return None


def _whole(path: Path) -> bytes | None:
    """Return the code that a file has; None: there is no file, or it is damaged."""
    try:
        content = path.read_bytes()
    except OSError:
        return None
    code, digest = content[:-DIGEST], content[-DIGEST:]
    return code if sha256(code).digest() == digest else None


def _keep(path: Path, code: bytes) -> None:
    """Write the code to a file, whole or not at all."""
    with suppress(OSError):  # the disk may be full
        new = path.with_name(f".{path.name}.{os.getpid()}")
        new.write_bytes(code + sha256(code).digest())
        new.replace(path)


@contextmanager
def _alone(path: Path) -> Iterator[None]:
    """Let one process compile a kernel, and the others wait for what it keeps."""
    with path.open("wb") as lock:
        if fcntl is not None:
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield


_tell = cache(LOG.warning)
"""Once is enough."""


kernel = Kernel


def part(function: Callable[..., Any]) -> Any:
    """Mark a function that only kernels call: it is compiled with each of them."""
    return function


SELDOM = "seldom_"


def seldom(function: Callable[..., Any]) -> Any:
    """Mark a part that is seldom called: it stays apart, so that a loop which does not call it is as fast."""
    function.__name__ = SELDOM + function.__name__
    return function


def is_kept(name: str) -> bool:
    """Return whether there is code of a kernel: else it takes seconds to compile."""
    return any(True for folder in _folders() for _ in folder.glob(f"{name}-*"))


def are_shared() -> bool:
    """Return whether other processes get what one compiles."""
    return _writable() is not None
