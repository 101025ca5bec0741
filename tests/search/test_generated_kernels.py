"""The generated LLVM IR spares the first search from compiling, and is used only where it is valid."""

import os
import shutil
import subprocess
import sys
from importlib import metadata

import pytest
from console import ROOT

from seatrial.checker.jit import loader

SOURCES, *TARGET = (loader.GENERATED / "key.txt").read_text().splitlines()

on_its_target = pytest.mark.skipif(
    not set(TARGET) <= set(loader.ir_key()), reason=f"the generated IR needs: {', '.join(TARGET)}"
)


@on_its_target
def test_it_is_up_to_date():
    assert SOURCES in loader.ir_key(), "run: make kernels"


@on_its_target
@pytest.mark.parametrize("line", [SOURCES, *TARGET], ids=["sources", "llvm", "platform", "layout"])
def test_any_difference_disables_it(line, tmp_path, monkeypatch):
    monkeypatch.setattr(loader, "GENERATED", shutil.copytree(loader.GENERATED, tmp_path / "generated"))
    assert loader.is_generated("expand")
    key = loader.GENERATED / "key.txt"
    key.write_text(key.read_text().replace(line, "other"))
    assert not loader.is_generated("expand")


@pytest.mark.slow
@on_its_target
def test_the_first_check_needs_no_numba(tmp_path):
    (tmp_path / "numba.py").write_text("raise ImportError")
    environment = os.environ | {
        "SEATRIAL_CACHE_DIR": str(tmp_path),
        "SEATRIAL_KERNELS": "native",
        "PYTHONPATH": str(tmp_path),
    }
    command = [sys.executable, "-m", "seatrial", "check", "raft", "--no-deepen"]
    output = subprocess.check_output(command, env=environment, cwd=ROOT, encoding="utf-8")
    assert "28,048 states" in output


@pytest.mark.deep
@on_its_target
def test_numba_generates_the_same_ir(tmp_path):
    """This compiles every kernel. `test_it_is_up_to_date` already notices a change of their source."""
    pinned = (ROOT / "constraints.txt").read_text().split()
    if sys.version_info >= (3, 12) or f"numba=={metadata.version('numba')}" not in pinned:
        pytest.skip("the IR was generated with Python 3.11 and the Numba of constraints.txt")
    command = [sys.executable, "-m", "tools.generate_kernels", tmp_path]
    subprocess.run(command, env=os.environ | {"PYTHONHASHSEED": "0"}, cwd=ROOT, check=True)

    def contents(directory):
        return {path.name: hash(path.read_text()) for path in directory.iterdir()}

    assert contents(loader.GENERATED) == contents(tmp_path)
