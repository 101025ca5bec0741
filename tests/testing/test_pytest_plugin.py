"""The pytest plugin leaves unrelated runs alone, and keeps to ``--fuzz-time``.

Set ``SEATRIAL_PYTEST_PYTHON`` to an interpreter with seatrial and another version of pytest to test that one.
"""

import ast
import os
import subprocess
import sys
from pathlib import Path

import pytest
from prerequisites import required_module

import _seatrial_pytest
from seatrial.testing import pytest_plugin
from seatrial.testing.time_budget import share

pytestmark = pytest.mark.slow

PYTHON = os.environ.get("SEATRIAL_PYTEST_PYTHON", sys.executable)

OWN_OPTION = """
def pytest_addoption(parser):
    parser.addoption("--fuzz-time", type=int, default=1)
"""
READS_OPTION = """
def test_own(request):
    print("own option", request.config.getoption("--fuzz-time"))
"""
RECORDS_BUDGET = """
import os
from seatrial.testing.time_budget import TIME_BUDGET, FuzzTest

class Recording(FuzzTest):
    def test_keeps_its_properties(self):
        with open(os.environ.get("PYTEST_XDIST_WORKER", "main") + ".budgets", "a") as file:
            print(TIME_BUDGET.get(), file=file)

class TestA(Recording): pass
class TestB(Recording): pass
class TestC(Recording): pass
class TestD(Recording): pass
"""


def run_pytest(directory, files, *arguments, code=0, **environment):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    result = subprocess.run(
        [PYTHON, "-m", "pytest", *arguments],
        cwd=directory,
        env=inherited | environment,
        text=True,
        capture_output=True,
        check=False,
    )
    assert code == result.returncode, result.stdout + result.stderr
    return result.stdout + result.stderr


def budgets(directory):
    """Return the budgets of the tests that each process ran."""
    return [path.read_text().split() for path in directory.glob("*.budgets")]


@pytest.mark.parametrize("module", [_seatrial_pytest, pytest_plugin])
def test_uses_only_the_api_of_pytest_7_and_old_pluggy(module):
    tree = ast.parse(Path(module.__file__).read_text(encoding="utf-8"))
    nodes = list(ast.walk(tree))
    annotations = {id(node.annotation) for node in nodes if isinstance(node, ast.arg)}
    used = {
        node.attr
        for node in nodes
        if isinstance(node, ast.Attribute) and ast.unparse(node.value) == "pytest"
        if id(node) not in annotations
    }
    assert used <= {"CallInfo", "Function", "Item", "StashKey", "TestReport", "hookimpl"}
    assert "from __future__ import annotations" in map(ast.unparse, tree.body)
    assert not {"wrapper", "specname"} & {node.arg for node in nodes if isinstance(node, ast.keyword)}


def test_no_assignment_of_tests_to_a_worker_exceeds_the_time():
    for tests in range(1, 9):
        for taken in range(1, tests + 1):
            shares = [share(840, tests, index, is_last=index == taken - 1) for index in range(taken)]
            assert (840, True) == (sum(shares), min(shares) >= 840 / tests)


def test_project_keeps_its_own_option(tmp_path):
    files = {"conftest.py": OWN_OPTION, "test_own.py": READS_OPTION}
    assert "own option 7" in run_pytest(tmp_path, files, "-s", "--fuzz-time", "7")


@pytest.mark.parametrize(
    ("file", "arguments", "environment"),
    [
        ("tests/conftest.py", [], {}),
        ("other.py", ["-p", "other"], {}),  # loaded before seatrial
        ("other.py", [], {"PYTEST_PLUGINS": "other"}),  # loaded after it
    ],
)
def test_both_options_can_be_set(file, arguments, environment, tmp_path):
    files = {file: OWN_OPTION, "tests/test_both.py": READS_OPTION + RECORDS_BUDGET}
    out = run_pytest(
        tmp_path, files, *arguments, "-s", "--fuzz-time=7", "--seatrial-fuzz-time=8", **environment
    )
    assert "own option 7" in out
    assert [["2.0"] * 4] == budgets(tmp_path)


def test_option_of_a_conftest_that_is_loaded_during_collection(tmp_path):
    files = {"a/b/conftest.py": OWN_OPTION, "a/b/test_own.py": READS_OPTION}
    assert "own option 1" in run_pytest(tmp_path, files, "-s")
    assert "own option 7" in run_pytest(tmp_path, files, "-s", "a/b", "--fuzz-time", "7")


@pytest.mark.parametrize(
    ("files", "arguments", "environment"),
    [
        ({}, ["--fuzz-time", "8", "test_mine.py", "-p", "no:terminal"], {}),
        ({}, ["-p", pytest_plugin.__name__, "--fuzz-time", "8"], {}),
        ({}, ["-p", "no:seatrial", "-p", pytest_plugin.__name__, "--fuzz-time", "8"], {}),
        ({"pytest.ini": "[pytest]\naddopts = --fuzz-time 8"}, [], {}),
        (
            {"conftest.py": f"pytest_plugins = [{pytest_plugin.__name__!r}]"},
            ["--fuzz-time", "8"],
            {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        ),
    ],
)
def test_time_is_shared_equally(files, arguments, environment, tmp_path):
    run_pytest(tmp_path, {"test_mine.py": RECORDS_BUDGET, **files}, *arguments, **environment)
    assert [["2.0"] * 4] == budgets(tmp_path)


def test_time_is_not_taken_for_a_path(tmp_path):
    """The conftest files of ``testpaths`` must still load early, as they do in pytest 7.4 and later."""
    files = {
        "pytest.ini": "[pytest]\ntestpaths = src/suite",
        "src/suite/conftest.py": "def pytest_addoption(parser): parser.addoption('--mine')",
        "src/suite/test_mine.py": RECORDS_BUDGET,
    }
    run_pytest(tmp_path, files, "--fuzz-time", "10m", "--mine=1")
    assert [["150.0"] * 4] == budgets(tmp_path)


def test_the_plugin_can_be_disabled(tmp_path):
    assert "unrecognized arguments" in run_pytest(tmp_path, {}, "-p", "no:seatrial", "--fuzz-time=8", code=4)


def test_invalid_time_is_a_usage_error(tmp_path):
    assert "'soon' is not a duration" in run_pytest(tmp_path, {}, "--fuzz-time", "soon", code=4)


@pytest.mark.parametrize("mode", ["load", "loadfile", "each"])
def test_no_worker_exceeds_the_time(mode, tmp_path):
    """A worker gets some of the tests, all of a file, or all. The other modes are like the first two."""
    required_module("xdist")
    run_pytest(tmp_path, {"test_mine.py": RECORDS_BUDGET}, "-n", "2", "--dist", mode, "--fuzz-time", "8")
    workers = [list(map(float, worker)) for worker in budgets(tmp_path)]
    assert {8} == {sum(worker) for worker in workers}
    assert (8 if mode == "each" else 4) == sum(map(len, workers))


@pytest.mark.parametrize("arguments", [["-W", "error"], ["-p", "no:terminal"], ["--import-mode=importlib"]])
def test_unrelated_project_is_unaffected(arguments, tmp_path):
    """Its packages have the names that seatrial's had in the first release."""
    files = {f"{name}/__init__.py": "OWN = True" for name in ("model", "properties", "checker")}
    files["test_own.py"] = """
import sys
import checker, model, properties

def test_own():
    assert checker.OWN and model.OWN and properties.OWN
    assert not {"numpy", "z3", "seatrial.testing.fuzz"} & sys.modules.keys()
"""
    run_pytest(tmp_path, files, *arguments)


def test_a_test_can_read_the_time(tmp_path):
    files = {
        "conftest.py": "def pytest_collection_modifyitems(config): assert config.option.fuzz_time == 60",
        "test_own.py": "def test_own(request): assert request.config.getoption('--fuzz-time') == 60",
    }
    assert "1 passed" in run_pytest(tmp_path, files, "--fuzz-time", "1m")


ONE_TEST = """
import os
import pytest
from hypothesis import seed, settings, strategies as st
from seatrial import Fuzz
from seatrial.testing.examples import OutOfTime
from seatrial.testing.time_budget import TIME_BUDGET

drawn = []

def record(number):
    drawn.append(number)
    if len(drawn) == 4:
        with open(os.environ["PYTEST_XDIST_WORKER"] + ".drawn", "w") as file:
            print(TIME_BUDGET.get(), *drawn, file=file)
    if len(drawn) >= 4:
        raise OutOfTime
    return 3

{decorator}
class TestRaft(Fuzz):
    scenario = "raft"
    settings = settings(stateful_step_count=2)
    parameters = dict(servers=st.integers(0, 2**40).map(record))

def test_other():
    pass
"""


@pytest.mark.parametrize(
    ("decorator", "arguments"),
    [("", ["--hypothesis-seed=1"]), ("@seed(1)", ["--dist", "each"])],
)
def test_one_test_keeps_every_worker_busy_with_other_examples(decorator, arguments, tmp_path):
    required_module("xdist")
    files = {"test_mine.py": ONE_TEST.format(decorator=decorator)}
    run_pytest(tmp_path, files, "-n", "2", "--fuzz-time", "1h", *arguments)
    first, second = (path.read_text().split() for path in tmp_path.glob("*.drawn"))
    assert "3600.0" == first[0] == second[0]
    assert first != second


PLAIN_TESTS = "".join(f"def test_{name}(): pass\n" for name in "abcdefgh")


def test_workers_repeat_only_the_last_failure(tmp_path):
    """One of the two workers is left without a test."""
    required_module("xdist")
    files = {"test_mine.py": f"def test_bad(): assert False\n{PLAIN_TESTS}"}
    run_pytest(tmp_path, files, code=1)
    output = run_pytest(tmp_path, {}, "-n", "2", "--fuzz-time", "8", "--lf", "test_mine.py", code=1)
    assert "1 failed in" in output


def test_other_tests_run_once_even_if_a_worker_crashes(tmp_path):
    required_module("xdist")
    files = {"test_mine.py": f"import os\ndef test_crash(): os._exit(1)\n{PLAIN_TESTS}"}
    assert "1 failed, 8 passed" in run_pytest(tmp_path, files, "-n", "2", "--fuzz-time", "8", code=1)
