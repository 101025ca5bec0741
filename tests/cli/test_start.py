"""What a command keeps so that the next one starts sooner."""

import marshal
import os
import subprocess
import sys
from pathlib import Path

import pytest

PROGRAM = """
import sys, pathlib, attrs
from seatrial.__main__ import keep_methods

path, module, field = sys.argv[1:]
keep_methods(pathlib.Path(path))
sys.addaudithook(lambda event, of: event == "compile" and "Point" in str(of[1]) and print("compiled"))
Point = attrs.frozen(type("Point", (), {"__module__": module, "__annotations__": {field: int}}))
print(*{Point(1), Point(1)})
"""


def start(path: Path, module: str = "seatrial.some", field: str = "x", **variables: str) -> list[str]:
    usual = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    command = [sys.executable, "-c", PROGRAM, str(path), module, field]
    done = subprocess.run(command, env=usual | variables, capture_output=True, text=True, check=True)
    assert not done.stderr
    return done.stdout.split()


def test_methods_are_compiled_once_for_each_text(tmp_path: Path) -> None:
    assert start(tmp_path / "kept") == ["compiled", "Point(x=1)"]
    assert start(tmp_path / "kept") == ["Point(x=1)"]
    assert start(tmp_path / "kept", field="y") == ["compiled", "Point(y=1)"]


@pytest.mark.parametrize("length", [0, 100])
def test_a_file_that_is_cut_off_is_made_anew(tmp_path: Path, length: int) -> None:
    start(tmp_path / "kept")
    os.truncate(tmp_path / "kept", length)
    assert start(tmp_path / "kept") == ["compiled", "Point(x=1)"]
    assert start(tmp_path / "kept") == ["Point(x=1)"]


def test_damaged_code_is_made_anew(tmp_path: Path) -> None:
    path = tmp_path / "kept"
    start(path)
    kept = marshal.loads(path.read_bytes())  # noqa: S302
    path.write_bytes(marshal.dumps({name: (text, b"?") for name, (text, _) in kept.items()}))
    assert start(path) == ["compiled", "Point(x=1)"]
    assert start(path) == ["Point(x=1)"]


def test_what_is_not_kept(tmp_path: Path) -> None:
    """A user's records; anything, where hashes have a seed, or Python is to write no bytecode, or cannot."""
    start(tmp_path / "kept", "mine")
    start(tmp_path / "kept", PYTHONDONTWRITEBYTECODE="1")
    start(tmp_path / "kept", PYTHONHASHSEED="1")
    start(tmp_path / "nowhere" / "kept")
    assert not any(tmp_path.iterdir())
