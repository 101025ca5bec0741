"""Each test is in one tier, and the command line selects the tiers that a developer expects."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from tiers import SLOW_STATES, marks_for

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[1]

SUITE = """
import pytest

def test_quick(): pass

@pytest.mark.slow
def test_slow(): pass

@pytest.mark.slow
class TestSlow:
    @pytest.mark.quick
    def test_guard(self): pass

@pytest.mark.parametrize("n", [
    1, pytest.param(2, marks=pytest.mark.slow), pytest.param(3, marks=pytest.mark.deep)
])
def test_sweep(n): pass
"""

QUICK, SLOW, DEEP = {"quick", "guard", "sweep[1]"}, {"slow", "sweep[2]"}, {"sweep[3]"}


def run_suite(directory, files, *arguments):
    """Run pytest on some files with this project's configuration."""
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")
    (directory / "pyproject.toml").write_bytes((ROOT / "pyproject.toml").read_bytes())
    options = ["-o", f"pythonpath={(ROOT / 'tests' / 'support').as_posix()}", "--disable-plugin-autoload"]
    return subprocess.run(
        [sys.executable, "-m", "pytest", *options, "-p", "tiers", "-q", *arguments],
        cwd=directory,
        env=os.environ | {"PYTEST_ADDOPTS": ""},
        capture_output=True,
        text=True,
        check=False,
    )


def collect(directory, suite, *arguments):
    return run_suite(directory, {"tests/test_it.py": suite}, "--collect-only", *arguments)


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        pytest.param([], QUICK, id="no arguments"),
        (["tests"], QUICK),
        (["-m", "slow and not quick"], SLOW),
        (["-m", "deep"], DEEP),
        (["-m", "not deep"], QUICK | SLOW),
        pytest.param(["tests/test_it.py"], QUICK | SLOW, id="file"),
        (["tests/test_it.py", "-m", "quick or not slow"], QUICK),
        (["tests/test_it.py::test_sweep"], {"sweep[1]", "sweep[2]"}),
        (["tests/test_it.py::test_sweep[3]"], DEEP),
    ],
)
def test_selection(arguments, expected, tmp_path):
    assert expected == names_in(collect(tmp_path, SUITE, *arguments))


@pytest.mark.parametrize(
    ("line", "arguments", "is_imported"),
    [
        ("", ["tests"], False),
        ("guard = pytest.mark.quick", ["tests"], True),
        ("", ["-m", "slow"], True),
        ("", ["tests/test_it.py"], True),
        ("", ["tests", "tests/test_it.py"], True),
    ],
)
def test_a_slow_file_is_imported_only_if_it_may_have_a_selected_test(line, arguments, is_imported, tmp_path):
    suite = f"import pytest\npytestmark = pytest.mark.slow\n{line}\nimport missing"
    assert is_imported == ("No module named 'missing'" in collect(tmp_path, suite, *arguments).stdout)


def names_in(result):
    return {line.partition("::test_")[2] for line in result.stdout.splitlines() if "::" in line}


STAGES = {
    "tests/conftest.py": "import pytest\n@pytest.fixture\ndef shared(): return 1",
    "tests/fuzz/test_first.py": """
import sys
def test_runs_before_the_others_are_imported(shared): assert "test_it" not in sys.modules
def test_fails(): assert False
""",
    "tests/other/conftest.py": "import pytest\n@pytest.fixture\ndef own(shared): return shared",
    "tests/other/test_it.py": SUITE + "def test_fixtures(own): pass",
}


@pytest.mark.parametrize(
    ("arguments", "outcome"),
    [
        pytest.param([], "1 failed, 5 passed, 3 deselected in", id="plain"),
        (["-x"], "1 failed, 1 passed in"),
        (["tests"], "2 failed, 4 passed, 3 deselected in"),
        (["-k", "test"], "2 failed, 4 passed, 3 deselected in"),
    ],
)
def test_plain_pytest_fuzzes_before_it_collects_the_rest(arguments, outcome, tmp_path):
    result = run_suite(tmp_path, STAGES, "-p", "fuzz_first", *arguments)
    assert (pytest.ExitCode.TESTS_FAILED, True) == (result.returncode, outcome in result.stdout), (
        result.stdout
    )


def test_an_error_in_the_second_collection_fails_the_run(tmp_path):
    files = {"tests/fuzz/test_first.py": "def test_passes(): pass", "tests/test_it.py": "import missing"}
    result = run_suite(tmp_path, files, "-p", "fuzz_first")
    assert (pytest.ExitCode.TESTS_FAILED, True) == (result.returncode, "1 passed, 1 error" in result.stdout)


def test_the_state_count_decides_the_tier():
    assert [[], [pytest.mark.deep]] == [marks_for(SLOW_STATES), marks_for(SLOW_STATES + 1)]


def pytest_output(*arguments):
    command = [sys.executable, "-m", "pytest", "--hypothesis-profile=ci", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout


def test_the_stateful_tests_run_first():
    lines = pytest_output("--collect-only", "-q", "tests/core/test_system.py", "tests/fuzz").splitlines()
    assert [*["fuzz"] * 6, "core"] == [line.split("/")[1] for line in lines[:7]]


def test_a_plain_machine_has_a_row_in_the_summary_like_a_fuzz_test():
    files = ["tests/fuzz/test_raft_machine.py", "tests/fuzz/test_etcd_raft.py"]
    output = pytest_output(*files, "--fuzz-time", "1")
    rows = output.partition("fuzzed by seatrial")[2].partition("Not covered")[0]
    assert ["TestRaftMachine", "TestEtcdRaft"] == re.findall(r"^(Test\w+) +\d", rows, re.MULTILINE)
    assert max(map(len, rows.splitlines())) <= 120
