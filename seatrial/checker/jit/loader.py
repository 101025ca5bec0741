"""The native backend: cache kernels as object files, and load them with LLVM.

Importing Numba takes longer than most searches, so it is imported only for a kernel that is neither cached
nor in `GENERATED`. The cache is keyed by content, so identical installations share it.
"""

import os
import struct
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from ctypes import CFUNCTYPE, c_char_p, c_int64
from functools import cache
from hashlib import sha256
from importlib.util import find_spec
from logging import getLogger
from pathlib import Path
from typing import Any
from warnings import catch_warnings

import numpy as np

from seatrial.support.atomic import write_atomically
from seatrial.support.cache import cache as user_cache_directory
from seatrial.support.cache import mark_created, mark_used

LOG = getLogger("seatrial")

COMPILING = "compiling the engine's kernels: this takes a few seconds, once per machine"

NO_CACHE = (
    "compiling the engine's kernels on every run, because no cache directory is writable. "
    "Set SEATRIAL_CACHE_DIR to a writable directory"
)

HERE = Path(__file__).parent

KERNEL_SOURCES = HERE.parent / "search" / "compiled" / "kernels"
"""Kernels may use only code and constants from this directory and `HERE`, which the cache key covers."""

GENERATED = HERE / "generated"
"""The LLVM IR of the common kernels, from ``make kernels``. It is valid if ``key.txt`` matches `ir_key`."""

CHECKSUM_SIZE = 32
"""Length of the trailing SHA-256 checksum, in bytes."""

LOCK_TIMEOUT = 60
"""Seconds to wait for another process that compiles the same kernel: it may be suspended."""

FUNCTION = CFUNCTYPE(c_int64, c_char_p)

Entry = Callable[[tuple[Any, ...], list[Any]], int]
"""A loaded kernel. It gets its arguments twice: as Python values, and flattened to machine words."""

_ENGINES: list[Any] = []
"""LLVM's execution engines, which own the memory of the loaded code."""

notify_once = cache(LOG.warning)


def load(function: Callable[..., Any], kinds: tuple[str, ...], arguments: tuple[Any, ...]) -> Entry:
    """Return a callable that runs a kernel as machine code, without holding the GIL.

    `kinds` are the type codes of the arguments. The sample `arguments` are used only if the kernel has to be
    compiled.
    """
    name = f"{function.__name__}-{sha256(repr(kinds).encode()).hexdigest()[:16]}"
    engine = _load_object(_object_code(function, name, arguments))
    address = engine.get_function_address(name)
    if not address:
        raise LookupError(f"LLVM did not find {name} in its object file")
    _ENGINES.append(engine)
    # A kind starts with its `struct` format character, or with "(" for a tuple, which takes no word itself.
    code, packing = FUNCTION(address), struct.Struct("".join(kind[0] for kind in kinds if kind[0] != "("))
    return lambda _, words: code(packing.pack(*words))


def _object_code(function: Callable[..., Any], name: str, arguments: tuple[Any, ...]) -> bytes:
    """Return the object code of a kernel, compiling it if it is not cached."""
    code = next(filter(None, (_read_verified(directory / name) for directory in _cache_directories())), None)
    if code is not None:
        return code
    if path := _generated().get(name):
        return _emit_and_store(name, _llvm().parse_assembly(path.read_text(encoding="utf-8")))
    with catch_warnings(action="ignore"):  # it warns where it has only lock files, which suffice here
        from filelock import FileLock  # noqa: PLC0415  # both are slow to import

    from seatrial.checker.jit.compiler import compile_kernel  # noqa: PLC0415

    directory = writable_directory()
    notify_once(COMPILING if directory else NO_CACHE)
    if directory is None:
        return _emit_and_store(name, compile_kernel(function, name, arguments))
    with ExitStack() as stack:
        # The lock only avoids duplicate work, so a file system without locks can do without it.
        with suppress(OSError, NotImplementedError):
            stack.enter_context(FileLock(directory / f".{name}.lock", timeout=LOCK_TIMEOUT))
            mark_created(directory / f".{name}.lock")
        code = _read_verified(directory / name)
        if code is None:
            code = _emit_and_store(name, compile_kernel(function, name, arguments))
    return code


def _llvm() -> Any:
    from llvmlite import binding  # noqa: PLC0415  # other backends must work without it

    binding.initialize_native_target()
    binding.initialize_native_asmprinter()
    return binding


def _emit_and_store(name: str, module: Any) -> bytes:
    """Return the object code of an LLVM module for this processor, and cache it as `name` if possible."""
    binding = _llvm()
    host = binding.get_host_cpu_name(), binding.get_host_cpu_features().flatten()
    target = binding.Target.from_default_triple().create_target_machine(
        *host, opt=3, reloc="pic", codemodel="small", jit=True
    )
    code = bytes(target.emit_object(module))
    if directory := writable_directory():
        with suppress(OSError):  # the disk may be full
            write_atomically(directory / name, code + sha256(code).digest())
            mark_created(directory / name)
    return code


def ir_key() -> list[str]:
    """Return the lines of ``key.txt`` that shipped IR must have to be valid for this installation.

    They identify the sources, LLVM's major version, the platform and the size of a Python object's header.
    """
    binding = _llvm()
    return [
        f"sources {source_digest()}",
        f"LLVM {binding.llvm_version_info[0]}",
        binding.get_process_triple(),
        f"object header of {object.__basicsize__} bytes",
    ]


def _generated() -> dict[str, Path]:
    """Return the shipped IR files by kernel name, or an empty dict if they do not match `ir_key`."""
    with suppress(OSError):
        if _cache_directories() and (GENERATED / "key.txt").read_text("utf-8").splitlines() == ir_key():
            return {path.stem: path for path in GENERATED.glob("*.ll")}
    return {}


def _load_object(code: bytes) -> Any:
    """Load object code into a new LLVM execution engine."""
    binding = _llvm()
    target = binding.Target.from_default_triple().create_target_machine(jit=True)
    engine = binding.create_mcjit_compiler(binding.parse_assembly(""), target)
    engine.add_object_file(binding.ObjectFileRef.from_data(code))
    engine.finalize_object()
    return engine


def source_digest() -> str:
    """Hash every source file that affects the machine code: the compiler and the kernels."""
    sources = [*sorted(HERE.glob("*.py")), *sorted(KERNEL_SOURCES.glob("*.py"))]
    return sha256(b"".join(source.read_bytes() for source in sources)).hexdigest()[:16]


def _numba_version() -> list[str]:
    """Return the names of Numba's metadata directories, which contain its version, for the cache key.

    The list is empty if Numba is not installed. `importlib.metadata` is not used because it is slow to
    import.
    """
    try:
        spec = find_spec("numba")
    except (ImportError, ValueError):
        return []
    if spec is None or spec.origin is None:
        return []
    return sorted(path.name for path in Path(spec.origin).parent.parent.glob("numba-*-info"))


@cache
def _cache_directories() -> tuple[Path, ...]:
    """Return the cache directories for these sources, libraries and processor; none if LLVM is unusable."""
    try:
        from llvmlite import __version__, binding  # noqa: PLC0415  # other backends must work without it

        target = __version__, binding.get_host_cpu_name(), binding.get_host_cpu_features().flatten()
    except Exception:  # noqa: BLE001  # `load` meets the same error, and it is reported there
        return ()
    versions = sys.version, np.__version__, _numba_version()
    key = sha256(repr((source_digest(), versions, target)).encode()).hexdigest()[:16]
    directories = tuple(
        parent / f"kernels-{key}" for parent in (user_cache_directory(), HERE / "__pycache__")
    )
    mark_used(directories[0])
    return directories


def writable_directory() -> Path | None:
    """Return the first writable cache directory, or None."""
    for directory in _cache_directories():
        with suppress(OSError):
            directory.mkdir(parents=True, exist_ok=True)
            if os.access(directory, os.W_OK):
                return directory
    return None


def _read_verified(path: Path) -> bytes | None:
    """Return the object code in a file, or None if the file is missing or its checksum is wrong."""
    try:
        content = path.read_bytes()
    except OSError:
        return None
    code, digest = content[:-CHECKSUM_SIZE], content[-CHECKSUM_SIZE:]
    return code if sha256(code).digest() == digest else None


def is_generated(name: str) -> bool:
    """Return whether the package has usable IR for the named kernel."""
    return any(key.startswith(f"{name}-") for key in _generated())


def is_cached(name: str) -> bool:
    """Return whether the cache has object code for the named kernel."""
    return any(True for directory in _cache_directories() for _ in directory.glob(f"{name}-*"))
