"""Kernels are kept as machine code: for all copies of the sources, made by one process, run without numba."""

import math
import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pytest
from filelock import FileLock

from seatrial.checker.search.compiled.kernels import compiler, dispatch, kept
from seatrial.checker.search.compiled.kernels.dispatch import Kernel, part
from seatrial.checker.search.compiled.kernels.processor import scratch
from seatrial.core import platform
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.skipif(platform.WINDOWS, reason="the native backend is not used on Windows")


class Pair(NamedTuple):
    numbers: Any
    factor: int


@part
def times(number: Any, factor: Any) -> Any:
    return number * factor


@Kernel
def total(pair: Any, table: Any, key: Any, share: Any) -> Any:
    """Every kind of argument, and an array of its own."""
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
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Keep code in a new folder, and forget what is loaded."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.delenv("SEATRIAL_CACHE_DIR", raising=False)
    monkeypatch.setenv("SEATRIAL_KERNELS", "native")
    monkeypatch.setattr(dispatch, "backends", dispatch.Backends)
    monkeypatch.setattr(kept, "HERE", tmp_path / "installed")
    shutil.copytree(Path(kept.__file__).parent, kept.HERE, ignore=shutil.ignore_patterns("__pycache__"))
    kept._folders.cache_clear()
    yield kept._folders()[0]
    kept._folders.cache_clear()


def loaded(kernel: Kernel) -> Kernel:
    """Return a kernel as another process would have it."""
    return Kernel(kernel.function)


def is_made(kernel: Kernel, *arguments: Any) -> bool:
    """Call a kernel; return whether it was compiled, which loads the compiler."""
    made = []
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(compiler, "compiled", lambda *given: made.append(1) or COMPILED(*given))
        assert kernel(*arguments) == 60 + 7 + 2 * 102
    return bool(made)


COMPILED = compiler.compiled


def test_all_kinds_of_arguments(folder: Path) -> None:
    assert is_made(total, *ARGUMENTS)
    assert is_made(total, Pair(np.array([1, 2, 3], np.int64), 10), *ARGUMENTS[1:]), "for numbers of 64 bits"
    assert not is_made(total, *ARGUMENTS)
    assert not is_made(loaded(total), *ARGUMENTS), "it is kept"
    assert len([*folder.glob("total-*")]) == 2
    assert dispatch.is_kept("total")
    assert not dispatch.is_kept("tot")


def test_what_a_kernel_may_not_do() -> None:
    with pytest.raises(AssertionError, match="arrays without gaps"):
        total(PAIR, TABLE[:, ::2], *ARGUMENTS[2:])
    with pytest.raises(WrongUsage, match="TypingError"):
        new_array(3)
    with pytest.raises(WrongUsage, match="may call nothing outside"):
        exponent(0.5)
    with pytest.raises(WrongUsage, match="UnsupportedError"):
        checks(1)


def test_a_damaged_file_is_made_anew(folder: Path) -> None:
    assert is_made(loaded(total), *ARGUMENTS)
    files = [*folder.glob("total-*")]
    for damage in (lambda whole: whole[:-1], lambda _: b"", lambda whole: whole[:100] + b"?" + whole[101:]):
        for file in files:
            whole = file.read_bytes()
            file.write_bytes(damage(whole))
        assert is_made(loaded(total), *ARGUMENTS)
        assert not is_made(loaded(total), *ARGUMENTS)


def test_another_copy_has_the_same_folder(folder: Path, tmp_path: Path) -> None:
    with (kept.HERE / "walk.py").open("a") as source:
        kept._folders.cache_clear()
        assert kept._folders()[0] == folder
        source.write("# changed\n")
    kept._folders.cache_clear()
    assert kept._folders()[0] != folder


def test_where_nothing_can_be_written(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "file"))
    (tmp_path / "file").touch()
    kept._folders.cache_clear()
    assert is_made(loaded(total), *ARGUMENTS)
    assert not is_made(loaded(total), *ARGUMENTS), "it is kept beside the sources"
    shutil.rmtree(kept.HERE / "__pycache__")
    (kept.HERE / "__pycache__").touch()
    kept.notify_once.cache_clear()
    assert is_made(loaded(total), *ARGUMENTS)
    assert is_made(loaded(total), *ARGUMENTS)
    assert caplog.text.count("Set SEATRIAL_CACHE_DIR") == 1


def test_code_that_appears_while_waiting_for_the_lock_is_used(folder, monkeypatch):
    assert is_made(loaded(total), *ARGUMENTS)
    (file,) = folder.glob("total-*")
    hidden = file.rename(folder / "hidden")
    monkeypatch.setattr(FileLock, "acquire", lambda _: hidden.rename(file))
    assert not is_made(loaded(total), *ARGUMENTS)


def test_a_lock_that_is_never_released_is_ignored(folder, monkeypatch):
    assert is_made(loaded(total), *ARGUMENTS)
    (file,) = folder.glob("total-*")
    file.unlink()
    monkeypatch.setattr(kept, "LOCK_TIMEOUT", 0)
    with FileLock(folder / f".{file.name}.lock"):
        assert is_made(loaded(total), *ARGUMENTS)


@pytest.mark.deep
def test_what_another_process_compiles(tmp_path: Path) -> None:
    """While the first search compiles `expand`, another process does the rest that it needs."""
    others = "from seatrial.checker.search.compiled.expansion import compile_others; compile_others()"
    cache = os.environ | {"XDG_CACHE_HOME": str(tmp_path)}
    subprocess.run([sys.executable, "-c", others], env=cache, check=True)
    made = {path.name.partition("-")[0] for path in tmp_path.glob("seatrial/kernels-*/[!.]*")}
    assert made == {"build", "interleave", "learn", "rehash", "sift", "tally"}


@pytest.mark.deep
def test_the_other_process_runs_no_file_of_the_user(tmp_path: Path) -> None:
    """A user's file may have the name of a module of Python's."""
    (tmp_path / "queue.py").write_text("open('ran', 'w')")
    command = [
        sys.executable,
        "-P",
        "-m",
        "seatrial",
        "check",
        "lease-lock",
        "--leases",
        "1",
        "--writes",
        "1",
    ]
    subprocess.run(command, cwd=tmp_path, env=os.environ | {"XDG_CACHE_HOME": str(tmp_path)}, check=False)
    assert [*tmp_path.glob("seatrial/kernels-*/build-*")]
    assert not (tmp_path / "ran").exists()


FILL_A_SET = """
import sys
from numpy import ones, uint64, zeros
from seatrial.checker.search.compiled.kernels.hashing import put_keys

table = zeros(8, uint64)
put_keys(table, ones(1, uint64))
print(table.sum(), "numba" in sys.modules)
"""


def test_kept_code_needs_no_compiler() -> None:
    ran = [subprocess.run([sys.executable, "-c", FILL_A_SET], capture_output=True, check=True) for _ in "12"]
    assert [one.stdout for one in ran] == [b"1 True\n", b"1 False\n"]
