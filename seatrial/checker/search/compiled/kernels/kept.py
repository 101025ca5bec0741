"""The native backend: object files, cached for all copies of these sources and loaded by LLVM.

Importing Numba takes longer than most searches, so it is imported only if an object file is missing.
"""

import os
import struct
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from ctypes import CFUNCTYPE, c_char_p, c_int64
from functools import cache
from hashlib import sha256
from logging import getLogger
from pathlib import Path
from typing import Any
from warnings import catch_warnings

import numpy as np

from seatrial.core.cache import cache as users_cache
from seatrial.core.cache import note_use

LOG = getLogger("seatrial")

COMPILING = "compiling the engine's kernels: this takes some seconds, once on this machine"

NOWHERE = (
    "compiling the engine's kernels, which takes some seconds in each run: there is no folder to keep them "
    "in. Set SEATRIAL_CACHE_DIR to a writable directory"
)

HERE = Path(__file__).parent

DIGEST = 32
"""So many bytes at the end of a file tell whether the others are as they were written."""

LOCK_TIMEOUT = 60
"""Seconds to wait for another process that compiles the same kernel: it may be suspended."""

FUNCTION = CFUNCTYPE(c_int64, c_char_p)

Entry = Callable[[tuple[Any, ...], list[Any]], int]
"""A loaded kernel. It gets its arguments twice: as Python values, and flattened to machine words."""

_MACHINES: list[Any] = []
"""LLVM's execution engines, which own the memory of the loaded code."""

notify_once = cache(LOG.warning)


def load(function: Callable[..., Any], kinds: tuple[str, ...], arguments: tuple[Any, ...]) -> Entry:
    """Load the machine code of a kernel for arguments of these kinds. It runs without the GIL."""
    name = f"{function.__name__}-{sha256(repr(kinds).encode()).hexdigest()[:16]}"
    machine = _machine(_code(function, name, arguments))
    address = machine.get_function_address(name)
    if not address:
        raise LookupError(f"LLVM did not find {name} in its object file")
    _MACHINES.append(machine)
    code, packing = FUNCTION(address), struct.Struct("".join(kind[0] for kind in kinds if kind[0] != "("))
    return lambda _, words: code(packing.pack(*words))


def _code(function: Callable[..., Any], name: str, arguments: tuple[Any, ...]) -> bytes:
    """Return the object code of a kernel, compiling it if it is not cached."""
    found = next(filter(None, (_whole(folder / name) for folder in _folders())), None)
    if found is not None:
        return found
    with catch_warnings(action="ignore"):  # it warns where it has only lock files, which suffice here
        from filelock import FileLock  # noqa: PLC0415  # both are slow to import

    from seatrial.checker.search.compiled.kernels.compiler import compiled  # noqa: PLC0415

    directory = writable_directory()
    notify_once(COMPILING if directory else NOWHERE)
    if directory is None:
        return compiled(function, name, arguments)
    with ExitStack() as stack:
        # The lock only avoids duplicate work, so a file system without locks can do without it.
        with suppress(OSError, NotImplementedError):
            stack.enter_context(FileLock(directory / f".{name}.lock", timeout=LOCK_TIMEOUT))
        found = _whole(directory / name)
        if found is None:
            found = compiled(function, name, arguments)
            _keep(directory / name, found)
    return found


def _machine(code: bytes) -> Any:
    """Return the code of an object file, loaded by LLVM."""
    from llvmlite import binding  # noqa: PLC0415  # other backends must work without it

    binding.initialize_native_target()
    binding.initialize_native_asmprinter()
    target = binding.Target.from_default_triple().create_target_machine(jit=True)
    machine = binding.create_mcjit_compiler(binding.parse_assembly(""), target)
    machine.add_object_file(binding.ObjectFileRef.from_data(code))
    machine.finalize_object()
    return machine


def source_digest() -> str:
    """Return a hash of the source of all kernels."""
    return sha256(b"".join(source.read_bytes() for source in sorted(HERE.glob("*.py")))).hexdigest()[:16]


@cache
def _folders() -> tuple[Path, ...]:
    """Return the cache directories for these sources, libraries and processor; none if LLVM is unusable."""
    try:
        from llvmlite import __version__, binding  # noqa: PLC0415  # as above

        target = __version__, binding.get_host_cpu_name(), binding.get_host_cpu_features().flatten()
    except Exception:  # noqa: BLE001  # `load` meets the same error, and it is reported there
        return ()
    key = sha256(repr((source_digest(), sys.version, np.__version__, target)).encode()).hexdigest()[:16]
    folders = tuple(parent / f"kernels-{key}" for parent in (users_cache(), HERE / "__pycache__"))
    note_use(folders[0])
    return folders


def writable_directory() -> Path | None:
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


def is_cached(name: str) -> bool:
    """Return whether there is code of a kernel: else it takes seconds to compile."""
    return any(True for folder in _folders() for _ in folder.glob(f"{name}-*"))
