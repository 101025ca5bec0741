"""The kernel cache: machine code is shared between installations, compiled once and loaded without numba."""

import math
import os
import shutil
import subprocess
import sys
from importlib import metadata
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pytest
from filelock import FileLock

from seatrial.checker.jit import compiler, dispatch, loader
from seatrial.checker.jit.decorators import inline
from seatrial.checker.jit.dispatch import Kernel
from seatrial.checker.jit.primitives import scratch
from seatrial.core.errors import WrongUsage
from seatrial.support import platform

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(platform.WINDOWS, reason="the native backend is not used on Windows"),
]


class Pair(NamedTuple):
    numbers: Any
    factor: int


@inline
def times(number: Any, factor: Any) -> Any:
    return number * factor


@Kernel
def total(pair: Any, table: Any, key: Any, share: Any) -> Any:
    """Use every supported argument type and a scratch array."""
    sums = scratch(2, np.int64)
    sums[0], sums[1] = 0, 0
    for i in range(table.shape[0]):
        sums[1] += table[i, 2] + np.int64(key) + np.int64(share * 4)
    for i in range(len(pair.numbers)):
        sums[0] += times(pair.numbers[i], pair.factor)
    return sums[0] + sums[1]


@Kernel
def new_array(length: int) -> int:
    return np.empty(length).shape[0]


@Kernel
def exponent(number: float) -> int:
    return math.frexp(number)[1]


@Kernel
def checks(number: int) -> None:
    assert number > 0


PAIR = Pair(np.array([1, 2, 3], np.int32), 10)
TABLE = np.arange(6, dtype=np.uint8).reshape(2, 3)
ARGUMENTS = PAIR, TABLE, np.uint64(100), 0.5


@pytest.fixture(autouse=True)
def cache_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Use an empty cache directory and reset the loaded backends."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.delenv("SEATRIAL_CACHE_DIR", raising=False)
    monkeypatch.setenv("SEATRIAL_KERNELS", "native")
    monkeypatch.setattr(dispatch, "backends", dispatch.Backends)
    monkeypatch.setattr(loader, "HERE", tmp_path / "installed")
    shutil.copytree(Path(loader.__file__).parent, loader.HERE, ignore=shutil.ignore_patterns("__pycache__"))
    loader._cache_directories.cache_clear()
    yield loader._cache_directories()[0]
    loader._cache_directories.cache_clear()


def reloaded(kernel: Kernel) -> Kernel:
    """Return a fresh copy of a kernel, as a new process would have."""
    return Kernel(kernel.function)


def compiles(kernel: Kernel, *arguments: Any) -> bool:
    """Call a kernel and return whether the call compiled it."""
    calls = []
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(compiler, "compile_kernel", lambda *args: calls.append(1) or REAL_COMPILE(*args))
        assert kernel(*arguments) == 60 + 7 + 2 * 102
    return bool(calls)


REAL_COMPILE = compiler.compile_kernel

WITHOUT_GENERATED_IR = "from seatrial.checker.jit import loader; loader.GENERATED /= 'missing'\n"


def test_compiles_once_per_signature(cache_dir: Path) -> None:
    assert compiles(total, *ARGUMENTS)
    assert compiles(total, Pair(np.array([1, 2, 3], np.int64), 10), *ARGUMENTS[1:]), (
        "int64 is a new signature"
    )
    assert not compiles(total, *ARGUMENTS)
    assert not compiles(reloaded(total), *ARGUMENTS), "loaded from the cache"
    assert len([*cache_dir.glob("total-*")]) == 2
    assert dispatch.is_cached("total")
    assert not dispatch.is_cached("tot")


def test_unsupported_arguments_and_operations_are_rejected() -> None:
    with pytest.raises(AssertionError, match="kernels require contiguous arrays"):
        total(PAIR, TABLE[:, ::2], *ARGUMENTS[2:])
    with pytest.raises(WrongUsage, match="TypingError"):
        new_array(3)
    with pytest.raises(WrongUsage, match="may call nothing outside"):
        exponent(0.5)
    with pytest.raises(WrongUsage, match="UnsupportedError"):
        checks(1)


def test_corrupt_cache_file_is_recompiled(cache_dir: Path) -> None:
    assert compiles(reloaded(total), *ARGUMENTS)
    files = [*cache_dir.glob("total-*")]
    for corrupt in (
        lambda content: content[:-1],
        lambda _: b"",
        lambda content: content[:100] + b"?" + content[101:],
    ):
        for file in files:
            content = file.read_bytes()
            file.write_bytes(corrupt(content))
        assert compiles(reloaded(total), *ARGUMENTS)
        assert not compiles(reloaded(total), *ARGUMENTS)


def test_cache_directory_depends_only_on_the_source_text(cache_dir: Path, tmp_path: Path) -> None:
    with (loader.HERE / "walk.py").open("a") as source:
        loader._cache_directories.cache_clear()
        assert loader._cache_directories()[0] == cache_dir
        source.write("# changed\n")
    loader._cache_directories.cache_clear()
    assert loader._cache_directories()[0] != cache_dir


def test_cache_directory_depends_on_the_version_of_numba(
    cache_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert any(metadata.version("numba") in name for name in loader._numba_version())
    monkeypatch.setattr(loader, "_numba_version", lambda: ["numba-0.0.dist-info"])
    loader._cache_directories.cache_clear()
    assert loader._cache_directories()[0] != cache_dir


def test_unwritable_cache_directory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "file"))
    (tmp_path / "file").touch()
    loader._cache_directories.cache_clear()
    assert compiles(reloaded(total), *ARGUMENTS)
    assert not compiles(reloaded(total), *ARGUMENTS), "cached next to the sources"
    shutil.rmtree(loader.HERE / "__pycache__")
    (loader.HERE / "__pycache__").touch()
    loader.notify_once.cache_clear()
    assert compiles(reloaded(total), *ARGUMENTS)
    assert compiles(reloaded(total), *ARGUMENTS)
    assert caplog.text.count("Set SEATRIAL_CACHE_DIR") == 1


def test_code_that_appears_while_waiting_for_the_lock_is_used(cache_dir, monkeypatch):
    assert compiles(reloaded(total), *ARGUMENTS)
    (file,) = cache_dir.glob("total-*")
    hidden = file.rename(cache_dir / "hidden")
    monkeypatch.setattr(FileLock, "acquire", lambda _: hidden.rename(file))
    assert not compiles(reloaded(total), *ARGUMENTS)


def test_a_lock_that_is_never_released_is_ignored(cache_dir, monkeypatch):
    assert compiles(reloaded(total), *ARGUMENTS)
    (file,) = cache_dir.glob("total-*")
    file.unlink()
    monkeypatch.setattr(loader, "LOCK_TIMEOUT", 0)
    with FileLock(cache_dir / f".{file.name}.lock"):
        assert compiles(reloaded(total), *ARGUMENTS)


@pytest.mark.deep
def test_background_process_compiles_the_other_kernels(tmp_path: Path) -> None:
    """While the first search compiles `expand`, a background process compiles the other kernels."""
    script = "from seatrial.checker.search.compiled.expansion import compile_others; compile_others()"
    env = os.environ | {"XDG_CACHE_HOME": str(tmp_path)}
    subprocess.run([sys.executable, "-c", script], env=env, check=True)
    compiled = {path.name.partition("-")[0] for path in tmp_path.glob("seatrial/kernels-*/[!.]*")}
    assert compiled == {"build", "count_locals", "drop_recent", "interleave", "precompute", "rehash"}


@pytest.mark.deep
def test_background_process_does_not_import_user_files(tmp_path: Path) -> None:
    """A file in the working directory may shadow a standard library module."""
    (tmp_path / "queue.py").write_text("open('imported', 'w')")
    script = WITHOUT_GENERATED_IR + "from seatrial.__main__ import main; main()"
    command = [sys.executable, "-P", "-c", script, "check", "lease-lock", "--leases", "1", "--writes", "1"]
    subprocess.run(command, cwd=tmp_path, env=os.environ | {"XDG_CACHE_HOME": str(tmp_path)}, check=False)
    assert [*tmp_path.glob("seatrial/kernels-*/build-*")]
    assert not (tmp_path / "imported").exists()


FILL_A_SET = """
import sys
from numpy import ones, uint64, zeros
from seatrial.checker.search.compiled.kernels.hashing import put_keys

table = zeros(8, uint64)
put_keys(table, ones(1, uint64))
print(table.sum(), "numba" in sys.modules)
"""


def test_cached_code_runs_without_numba() -> None:
    results = [
        subprocess.run(
            [sys.executable, "-c", WITHOUT_GENERATED_IR + FILL_A_SET], capture_output=True, check=True
        )
        for _ in "12"
    ]
    assert [result.stdout for result in results] == [b"1 True\n", b"1 False\n"]
