"""The programs in the user docs of 1.0 keep working, and the names that those docs show stay public.

``1.0.0/programs/manual/`` has frozen copies, so that a rewrite of the manual cannot drop one.
"""

import json
import os
import shlex
import shutil
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import pytest
from children import installed_copy, path_with_stages

pytestmark = pytest.mark.slow

RELEASE = Path(__file__).with_name("1.0.0")
PUBLIC_NAMES = json.loads((RELEASE / "public-names.json").read_bytes())
LINES = (RELEASE / "commands.txt").read_text(encoding="utf-8").splitlines()
EXIT_CODES = {line.partition(" ")[2]: int(line.split()[0]) for line in LINES if not line.startswith("#")}

PASSING_TESTS = [
    command
    for command, code in EXIT_CODES.items()
    if command.startswith("pytest") and code == 0 and "--collect-only" not in command
]
BRIEF_STAGES = ("states", "events", "examples", "faulty-runs", "vacuity")
"""The stages of those tests outside the deep tier, where they also have few examples."""

FEW_EXAMPLES = """
from hypothesis import settings

settings.register_profile("few", max_examples=5)
settings.load_profile("few")
"""


@pytest.mark.parametrize("path", PUBLIC_NAMES)
def test_a_shown_name_is_public(path):
    module = import_module(path)
    assert set(PUBLIC_NAMES[path]) <= set(module.__all__)
    assert [] == [name for name in module.__all__ if not hasattr(module, name)]


@pytest.mark.parametrize(
    ("command", "is_brief"),
    [
        *((command, command in PASSING_TESTS) for command in EXIT_CODES),
        *(pytest.param(command, False, marks=pytest.mark.deep) for command in PASSING_TESTS),
    ],
)
def test_a_program_gives_its_exit_code(command, is_brief, tmp_path):
    shutil.copytree(RELEASE / "programs" / "manual", tmp_path, dirs_exist_ok=True)
    program, *arguments = shlex.split(command)
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST")}
    path = [installed_copy()]
    if is_brief:
        path.append(path_with_stages(tmp_path, *BRIEF_STAGES))
        (tmp_path / "conftest.py").write_text(FEW_EXAMPLES, encoding="utf-8")
    variables = {
        "PYTHONPATH": os.pathsep.join(path),
        "PYTHONUTF8": "1",
        "PYTEST_ADDOPTS": "--hypothesis-seed=0",
    }
    done = subprocess.run(
        [sys.executable, *([] if program == "python" else ["-m", program]), *arguments],
        cwd=tmp_path,
        env=inherited | variables,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    output = done.stdout + done.stderr
    assert EXIT_CODES[command] == done.returncode, output
    if done.returncode == 1:  # as a crash does too
        assert "CheckFailed" in output or "To replay it: seatrial replay" in output, output
