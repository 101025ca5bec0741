"""Each test is in one tier, and the command line selects the tiers that a developer expects."""

import json
import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from unittest.mock import ANY, Mock

import pytest
from costs import CHEAP_SECONDS, FILE, QUICK_SECONDS, Costs, seconds_by_case
from tiers import ROTATION, SLOW_STATES, marks_for

ROOT = Path(__file__).parents[1]

SUITE = """
import pytest

def test_quick(): pass

@pytest.mark.slow
def test_slow(): pass

@pytest.mark.parametrize("n", [
    1, pytest.param(2, marks=pytest.mark.slow), pytest.param(3, marks=pytest.mark.deep)
])
def test_sweep(n): pass
"""

QUICK, SLOW, DEEP = {"quick", "sweep[1]"}, {"slow", "sweep[2]"}, {"sweep[3]"}


def run_suite(directory, files, *arguments):
    """Run pytest on some files with this project's configuration."""
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")
    (directory / "pyproject.toml").write_bytes((ROOT / "pyproject.toml").read_bytes())
    options = ["-o", f"pythonpath={(ROOT / 'tests' / 'support').as_posix()}", "--disable-plugin-autoload"]
    return subprocess.run(
        [sys.executable, "-m", "pytest", *options, "-p", "costs", "-p", "tiers", "-q", *arguments],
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
        (["-m", "slow"], SLOW),
        (["-m", "deep"], DEEP),
        (["-m", "not deep"], QUICK | SLOW),
        pytest.param(["tests/test_it.py"], QUICK | SLOW, id="file"),
        (["tests/test_it.py", "-m", "not slow"], QUICK),
        (["tests/test_it.py::test_sweep"], {"sweep[1]", "sweep[2]"}),
        (["tests/test_it.py::test_sweep[3]"], DEEP),
    ],
)
def test_selection(arguments, expected, tmp_path):
    assert expected == names_in(collect(tmp_path, SUITE, *arguments))


def names_in(result):
    return {line.partition("::test_")[2] for line in result.stdout.splitlines() if "::" in line}


PRICED = """
import pytest

def test_new(): pass
def test_free(): pass
def test_cheap(): pass

@pytest.mark.quick
def test_guard(): pass

@pytest.mark.parametrize("n", range(20))
def test_costly(n): pass
"""
COSTLY = {f"costly[{n}]" for n in range(20)}


def write_priced_suite(directory, file):
    for folder in ("tests/support", Path(file).parent):
        (directory / folder).mkdir(parents=True, exist_ok=True)
    (directory / file).write_text(PRICED, encoding="utf-8")
    seconds = {"free": QUICK_SECONDS, "cheap": CHEAP_SECONDS, "guard": 9, **dict.fromkeys(COSTLY, 9)}
    costs = Costs(directory)
    costs.record(file, {f"test_{name}": cost for name, cost in seconds.items()})
    costs.save()


@pytest.mark.parametrize(
    ("folder", "arguments", "expected"),
    [
        ("other", [], {"new", "free", "guard"}),
        ("other", ["-m", "slow"], {"cheap", *COSTLY}),
        ("fuzz", [], {"new", "free", "guard", "cheap", *COSTLY}),
        ("compatibility", ["-m", "slow", "--sample=1"], {"cheap", *COSTLY}),
    ],
)
def test_the_recorded_cost_decides_the_tier(folder, arguments, expected, tmp_path):
    write_priced_suite(tmp_path, f"tests/{folder}/test_it.py")
    assert expected == names_in(run_suite(tmp_path, {}, "--collect-only", *arguments))


def test_each_sample_has_the_cheap_cases_and_its_own_costly_ones(tmp_path):
    write_priced_suite(tmp_path, "tests/test_it.py")
    runs = Counter()
    for sample in range(100, 100 + ROTATION):
        runs.update(names_in(collect(tmp_path, PRICED, "-m", "slow", f"--sample={sample}")))
    assert {"cheap": ROTATION, **dict.fromkeys(COSTLY, 1)} == runs


def test_a_sample_has_all_of_a_changed_file(tmp_path):
    write_priced_suite(tmp_path, "tests/test_it.py")
    assert {"cheap", *COSTLY} == names_in(collect(tmp_path, f"{PRICED}# edited", "-m", "slow", "--sample=1"))


def test_only_changed_files_are_measured_and_only_passing_ones_recorded(tmp_path):
    write_priced_suite(tmp_path, "tests/test_it.py")
    files = {"tests/test_good.py": SUITE, "tests/test_bad.py": "def test_fails(): assert False"}
    assert "1 failed, 4 passed" in run_suite(tmp_path, files, "--record-costs").stdout
    changed = filter(Costs(tmp_path).has_changed, ["tests/test_it.py", *files])
    assert ["tests/test_bad.py"] == list(changed)


def test_the_record_names_slow_tests_but_neither_cases_nor_seconds(tmp_path):
    write_priced_suite(tmp_path, "tests/test_it.py")
    costs = Costs(tmp_path)
    seconds = {"test_fast[a]": 0.03, "test_fast[b]": 0, "test_uneven[a]": 1, "test_uneven[b]": 0}
    costs.record("tests/test_it.py", seconds)
    costs.save()
    record = json.loads((tmp_path / FILE).read_bytes())["tests/test_it.py"]
    assert {"digest": ANY, "cheap": [], "expensive": ["test_uneven"]} == record


def test_part_of_a_file_is_not_recorded(tmp_path):
    result = run_suite(tmp_path, {"tests/test_it.py": SUITE}, "--record-costs", "-k", "quick")
    assert "measures whole files" in result.stderr


def test_the_users_of_a_shared_fixture_divide_its_cost():
    reports = [
        Mock(case="first", duration=9, shared={"gallery": 8}, fixtures=["gallery"]),
        Mock(case="second", duration=2, shared={}, fixtures=["gallery"]),
        Mock(case="other", duration=3, shared={}, fixtures=[]),
    ]
    assert {"first": 5, "second": 6, "other": 3} == seconds_by_case(reports)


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
        pytest.param([], "1 failed, 4 passed, 3 deselected in", id="plain"),
        (["-x"], "1 failed, 1 passed in"),
        (["tests"], "2 failed, 3 passed, 3 deselected in"),
        (["-k", "test"], "2 failed, 3 passed, 3 deselected in"),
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


def test_the_stateful_tests_run_first_and_each_has_a_summary():
    arguments = ["tests/core/test_system.py", "tests/fuzz", "--fuzz-time", "1"]
    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-v", "--hypothesis-profile=ci", *arguments],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    )
    lines = result.stdout.splitlines()
    directories = [line.split("/")[1] for line in lines if " PASSED" in line]
    assert [*["fuzz"] * 6, "core"] == directories[:7]
    assert 6 == sum(bool(re.match(r"Test\w+ +\d", line)) for line in lines)
    rows = result.stdout.partition("fuzzed by seatrial")[2].partition("Not covered")[0]
    assert max(map(len, rows.splitlines())) <= 120
