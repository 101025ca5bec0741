"""The import hook is installed by a project's first import of seatrial, and not by the pytest plugin."""

import os
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
from prerequisites import required_module

PROJECT = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text(encoding="utf-8"))["project"]
PLUGIN = PROJECT["entry-points"]["pytest11"]["seatrial"]

UNRELATED = """
import sys

def test_own():
    assert not [name for name in sys.modules if name.partition(".")[0] == "seatrial"]
    print([getattr(finder, "__name__", type(finder).__name__) for finder in sys.meta_path])
"""
# pytest does this for the packages of an installed plugin, and then loads them with its own import hook.
REWRITE = "import pytest; pytest.register_assert_rewrite('seatrial')\n"
OLD_IMPORTS = (
    "import seatrial.core.text",
    "from seatrial.checker import cli",
    "from seatrial.core import hunt",
    "from seatrial.core.system import World",
)


def run(directory, test, *arguments, conftest="", before=""):
    (directory / "conftest.py").write_text(conftest)
    (directory / "test_own.py").write_text(test)
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    done = subprocess.run(
        [
            sys.executable,
            "-c",
            f"{before}\nimport pytest; raise SystemExit(pytest.main())",
            "-qs",
            *arguments,
        ],
        cwd=directory,
        env=inherited | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        text=True,
        capture_output=True,
        check=False,
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    return done.stdout


def test_an_unrelated_project_keeps_its_import_hooks(tmp_path):
    hooks = run(tmp_path, UNRELATED).splitlines()[0]
    assert "PathFinder" in hooks
    assert hooks == run(tmp_path, UNRELATED, "-p", PLUGIN).splitlines()[0]


@pytest.mark.parametrize("statement", OLD_IMPORTS)
def test_an_old_path_is_the_first_import_of_a_test(statement, tmp_path):
    run(tmp_path, f"def test_own(): {statement}", "-p", PLUGIN, conftest=REWRITE)


@pytest.mark.parametrize("statement", OLD_IMPORTS)
def test_an_old_path_is_the_first_import_of_a_conftest(statement, tmp_path):
    run(tmp_path, "def test_own(): pass", "-p", PLUGIN, conftest=REWRITE + statement)


def test_seatrial_was_imported_before_pytest_started(tmp_path):
    test = f"def test_own(): {'; '.join(OLD_IMPORTS)}"
    run(tmp_path, test, "-p", PLUGIN, conftest=REWRITE, before="import seatrial")


@pytest.mark.parametrize("arguments", [[], ["-p", "xdist", "-n", "1"]])
def test_the_rest_of_the_plugin_loads_for_a_fuzz_test(arguments, tmp_path):
    required_module("xdist")
    test = "import seatrial\nclass TestLock(seatrial.Fuzz):\n    scenario = 'lease-lock'"
    assert "fuzzed by seatrial" in run(tmp_path, test, "-p", PLUGIN, *arguments)
