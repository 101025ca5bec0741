"""Type checkers know the verbs and views of the built-in scenarios, and accept those of any other."""

import re
import runpy
import subprocess
import sys
from pathlib import Path

import pytest
from prerequisites import required_module, required_program

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
SCRIPT = Path(__file__).with_name("typed_script.py")


def test_the_stub_is_up_to_date():
    generator = runpy.run_path(str(ROOT / "tools" / "generate_types.py"))
    stored = generator["STUB"].read_text(encoding="utf-8")
    assert generator["generate"]() == stored, "run python -m tools.generate_types"


def assert_reports_marked_lines(*command):
    result = subprocess.run([*command, SCRIPT], cwd=ROOT, capture_output=True, text=True, check=False)
    lines = SCRIPT.read_text(encoding="utf-8").splitlines()
    marked = {number for number, line in enumerate(lines, start=1) if line.endswith("# error")}
    reported = set(map(int, re.findall(r"typed_script.py:(\d+):(?:\d+ -)? error", result.stdout)))
    assert marked == reported, result.stdout + result.stderr


def test_mypy():
    required_module("mypy", "pip install mypy")
    assert_reports_marked_lines(sys.executable, "-m", "mypy")


def test_the_mypy_plugin_knows_any_combination(tmp_path):
    required_module("mypy", "pip install mypy")
    config = tmp_path / "mypy.ini"
    config.write_text("[mypy]\nplugins = seatrial.support.mypy_plugin\nfollow_imports = silent\n")
    program = """from seatrial import Cluster
Cluster("raft+snapshots+learners+transfer+joint", servers=4).elct("n1")
Cluster("raft-prevote+sessions+joint").elect(1)
Cluster("raft-prevote+sessions+joint").elect("n1")
Cluster("raft+mine.py:clock").tick()
Cluster(input()).tick()
"""
    command = [sys.executable, "-m", "mypy", "--config-file", config, "--cache-dir", tmp_path, "-c", program]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert re.findall(r":(\d+): error", result.stdout) == ["2", "3"], result.stdout + result.stderr


def test_pyright():
    pyright = required_program("pyright", "npm install -g pyright")
    assert_reports_marked_lines(pyright, "--pythonpath", sys.executable)
