"""The declared version ranges are true: tests pass at both ends of them.

Each case installs a copy of the project into a new environment, so it needs a package index.
"""

import os
import shutil
import subprocess
from pathlib import Path

import pytest
from prerequisites import missing, required_module

pytestmark = pytest.mark.deep

ROOT = Path(__file__).parents[1]

OLDEST_PYTHON = ("3.11",)
NEWEST_PYTHON = ("3.15", "3.14")

TESTS = (
    *("aio", "core", "objects", "testing", "cli/test_cli.py", "trace/test_file.py", "trace/test_mutant.py"),
    *(
        "search/test_backends.py",
        "search/test_kernel_cache.py",
        "proof/test_smt.py",
        "proof/test_generated_lemmas.py",
        "proof/test_lemma_meaning.py",
        "fuzzing/test_stateful.py",
    ),
    *("properties/test_lemmas.py", "properties/test_raft_proof.py", "render/test_text.py"),
    *("real/test_driver.py", "test_platforms.py", "compatibility/test_database_keys.py"),
)
"""Together these use every dependency, and the code that inspects Python's frames and annotations."""


def run_captured(*command, **options):
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False, **options)


def find_python(uv, versions):
    for version in versions:
        found = run_captured(uv, "python", "find", "--no-python-downloads", version)
        if found.returncode == 0:
            return found.stdout.strip()
    return missing(
        f"Python {versions[0]} is missing: put it on PATH, or run: uv python install {versions[0]}"
    )


@pytest.mark.parametrize(
    ("versions", "resolution"),
    [
        pytest.param(OLDEST_PYTHON, "lowest-direct", id="oldest-python-and-dependencies"),
        pytest.param(NEWEST_PYTHON, "highest", id="newest-python-and-dependencies"),
    ],
)
def test_versions(versions, resolution, tmp_path):
    uv = required_module("uv", "pip install '.[deep]'").find_uv_bin()
    project, venv = tmp_path / "project", tmp_path / "venv"
    run_captured(uv, "venv", "--python", find_python(uv, versions), venv).check_returncode()
    generated = shutil.ignore_patterns(".*", "build", "target", "__pycache__", "*.egg-info")
    shutil.copytree(ROOT, project, symlinks=True, ignore=generated)

    installed = run_captured(
        uv, "pip", "install", "--python", venv, "--resolution", resolution, "-e", ".[test]", cwd=project
    )
    if installed.returncode and "Failed to fetch" in installed.stderr:
        missing("the package index cannot be reached")
    assert installed.returncode == 0, installed.stderr

    own = ("PYTEST", "PYTHON", "SEATRIAL_REQUIRE_TOOLS")  # the copy has only the test extra
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(own)}
    tested = run_captured(
        *(
            find_python(uv, [venv]),
            "-m",
            "pytest",
            "-q",
            "--tb=short",
            "-m",
            "not deep",
            f"--basetemp={tmp_path / 'tests'}",
        ),
        *(f"tests/{name}" for name in TESTS),
        cwd=project,
        env=inherited | {"SEATRIAL_CACHE_DIR": str(tmp_path / "cache"), "HYPOTHESIS_PROFILE": "ci"},
    )
    if tested.returncode:
        pytest.fail(installed.stderr + tested.stdout + tested.stderr, pytrace=False)
