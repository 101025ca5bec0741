"""Commands work without the facilities that Windows and macOS lack."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(sys.platform != "linux", reason="other platforms are simulated on Linux"),
]

ROOT = Path(__file__).parents[1]
DRIVER = shlex.join([sys.executable, str(ROOT / "examples" / "python" / "toy_raft.py")])
NEVER = "--never leader-replaced --never entry-overwritten"

SOME = {
    "list --all": (0, "vote-twice"),
    "check raft-election --symmetry --workers 2 --max-memory 4096 --time-limit 3600": (0, "HOLDS"),
    "check raft --mutant quorum-half -o trace.json": (12, "VIOLATED"),
    "show trace.json": (0, "election-safety"),
    "replay trace.json": (12, "reproduced"),
    "cite trace.json": (0, "ST-"),
    "check raft --checkpoint run --max-states 100": (20, "INCOMPLETE"),
    "status run": (0, "raft"),
    "check raft --no-deepen --resume run": (0, "28,048 states"),
    "new work --like work-queue": (0, "work.py"),
    "check work:work --mutant eager": (12, "no-job-is-lost"),
    "simulate raft --mutant vote-twice": (12, "VIOLATED"),
    "prove majorities-intersect": (0, "1 proved"),
    f"check raft --terms 1 {NEVER} --real {shlex.quote(DRIVER)}": (0, "HOLDS"),
}
"""The exit code of each command, and a part of its output."""

ALL = SOME | {
    "check raft --workers 2": (0, "HOLDS"),
    "check raft-partial": (13, "a-leader-stays"),
    "play raft --servers 2 -o play.html": (0, ""),
    "zoo vote-twice": (0, "election-safety"),
    "prove raft": (0, "election-safety"),
    "table tolerance": (0, "9"),
    "gallery site": (0, "site"),
    "claims must-be-odd": (0, "Four members work"),
    f"driver check {shlex.quote(DRIVER)}": (0, ""),
}


@pytest.mark.parametrize(
    ("mode", "commands"),
    [
        *(pytest.param(mode, SOME, id=mode) for mode in ("win", "mac")),
        *(
            pytest.param(mode, ALL, id=f"{mode}-all", marks=pytest.mark.deep)
            for mode in ("win", "win2", "win3", "mac")
        ),
    ],
)
def test_commands(mode, commands, tmp_path):
    environment = os.environ | {"SEATRIAL_KERNELS": ""}
    if commands is ALL:
        environment["SEATRIAL_CACHE_DIR"] = str(tmp_path / "empty-cache")
    process = subprocess.run(
        [sys.executable, ROOT / "tests" / "support" / "simulate_platform.py", mode, *commands],
        cwd=tmp_path,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert process.returncode == 0, process.stderr
    assert "seatrial: warning" not in process.stderr
    results = json.loads(process.stdout)
    for command, (code, text) in commands.items():
        assert code == results[command][0], f"{command}\n{process.stderr}"
        assert text in results[command][1], command
