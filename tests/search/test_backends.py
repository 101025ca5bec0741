"""If kernels cannot be compiled or loaded, another backend gives the same result after one warning."""

import re
import sys
from functools import cache

import numpy as np
import pytest
from console import ROOT, assert_usage_error, start_subprocess, wait_for_exit

from seatrial.checker.jit import dispatch, loader
from seatrial.checker.search.compiled import kernels
from seatrial.support import platform

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(platform.WINDOWS, reason="the native backend is not used on Windows"),
]

KERNELS = {name: value for name, value in vars(kernels).items() if isinstance(value, dispatch.Kernel)}

COMMANDS = {
    "holds": "check raft --servers 2 --no-deepen",
    "violated": "check raft --mutant quorum-half --servers 2",
    "workers": "check raft --servers 2 --no-deepen --workers 2 --symmetry",
    "checkpoint": "check raft --servers 2 --no-deepen --checkpoint checkpoint",
    "liveness": "check raft-split-votes",
    "simulate": "simulate raft --servers 2 --runs 10 --steps 30 --max-delays 1",
    "play": "play raft --servers 2 --requests 0 -o page.html",
}


@pytest.fixture
def restart(monkeypatch):
    """Return a function that resets loaded kernels and failed backends, as in a new process."""

    def reset():
        monkeypatch.delenv(dispatch.VARIABLE, raising=False)
        monkeypatch.setattr(dispatch, "backends", cache(dispatch.Backends))
        for kernel in KERNELS.values():
            monkeypatch.setattr(kernel, "_entries", {})

    return reset


def fail(*_):
    raise RuntimeError("incompatible object format\nsecond line")


def break_numba(monkeypatch):
    monkeypatch.setitem(sys.modules, "seatrial.checker.jit.portable", None)


def without_measurements(value):
    if isinstance(value, list):
        return [*map(without_measurements, value)]
    if isinstance(value, dict):
        keys = [key for key in value if not re.search("second|memory|bytes", key)]
        return {key: without_measurements(value[key]) for key in keys}
    return value


@pytest.fixture
def outcome_of(run, run_json, monkeypatch, tmp_path_factory):
    """Return a function that runs a command in a new directory and returns its result and its warnings."""

    def result_of(name):
        directory = tmp_path_factory.mktemp(name)
        monkeypatch.chdir(directory)
        result = (run if name == "play" else run_json)(COMMANDS[name])
        assert result.code not in {1, 2}, result.err
        output = (
            (directory / "page.html").read_bytes() if name == "play" else without_measurements(result.json)
        )
        return (result.code, output), re.findall(r"warning: .*", result.err)

    return result_of


@pytest.mark.parametrize("name", COMMANDS)
@pytest.mark.parametrize("backend", ["python", pytest.param("numba", marks=pytest.mark.deep)])
def test_fallback_gives_the_same_result(backend, name, outcome_of, restart, monkeypatch):
    monkeypatch.setattr("seatrial.teaching.transition_table.MAX_REACTIONS", 0)  # so that play searches
    expected, _ = outcome_of(name)
    restart()
    monkeypatch.setattr(loader, "_load_object", fail)
    if backend == "python":
        break_numba(monkeypatch)
    actual, (warning,) = outcome_of(name)
    assert expected == actual
    assert "(RuntimeError: incompatible object format)" in warning
    assert backend == dispatch.backends().remaining[0]


@pytest.mark.parametrize(
    ("name", "kernel"), [("workers", "build"), ("liveness", "nearest"), ("simulate", "expand_macro_steps")]
)
def test_compilation_fails_in_the_middle_of_a_search(name, kernel, outcome_of, restart, monkeypatch):
    expected, _ = outcome_of(name)
    restart()
    code = loader._object_code
    monkeypatch.setattr(
        loader, "_object_code", lambda *args: (fail if args[0].__name__ == kernel else code)(*args)
    )
    break_numba(monkeypatch)
    actual, warnings = outcome_of(name)
    assert (expected, 1) == (actual, len(warnings))


def test_llvm_cannot_be_imported(tmp_path, outcome_of):
    (tmp_path / "llvmlite.py").write_text("raise OSError('cannot load the shared library')")
    args = [*COMMANDS["violated"].split(), "--format", "json"]
    result = wait_for_exit(start_subprocess(*args, PYTHONPATH=f"{tmp_path}:{ROOT}", SEATRIAL_KERNELS=""))
    assert outcome_of("violated")[0] == (result.code, without_measurements(result.json))
    assert result.err.count("seatrial: ") == result.err.count("cannot load the shared library") == 1


def test_windows_uses_numba_without_a_warning(restart, monkeypatch, caplog):
    restart()
    monkeypatch.setattr(platform, "WINDOWS", True)
    monkeypatch.setattr(loader, "load", fail)
    table = np.zeros(8, np.uint64)
    kernels.put_keys(table, np.array([2**64 - 1], np.uint64))
    assert table.sum() == 2**64 - 1
    assert dispatch.backends().remaining[0] == "numba"
    assert "warning:" not in caplog.text


@pytest.mark.parametrize(
    ("selected", "message"), [("gpu", "Use one of native, numba, python"), ("native", "to allow a fallback")]
)
def test_an_unusable_selection_is_refused(selected, message, restart, monkeypatch, run):
    restart()
    monkeypatch.setenv(dispatch.VARIABLE, selected)
    monkeypatch.setattr(loader, "load", fail)
    assert_usage_error(run(COMMANDS["holds"]), message)
