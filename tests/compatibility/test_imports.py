"""Neither seatrial nor its pytest plugin changes how a project imports its modules."""

import os
import subprocess
import sys
import tomllib

import pytest
from children import installed_copy
from console import ROOT
from prerequisites import required_module

pytestmark = pytest.mark.slow

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
PLUGIN = PROJECT["entry-points"]["pytest11"]["seatrial"]


def run_pytest(directory, test, *arguments):
    (directory / "test_own.py").write_text(test, encoding="utf-8")
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-qs", "-p", PLUGIN, *arguments],
        cwd=directory,
        env=inherited | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTHONPATH": installed_copy()},
        text=True,
        capture_output=True,
        check=False,
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    return done.stdout


def test_importing_seatrial_installs_no_import_hook():
    program = "import sys; old = [*sys.meta_path]; import seatrial.core; assert old == sys.meta_path"
    subprocess.run([sys.executable, "-c", program], check=True)


def test_the_plugin_imports_nothing_of_seatrial_in_an_unrelated_project(tmp_path):
    run_pytest(tmp_path, "import sys\ndef test_own(): assert 'seatrial' not in sys.modules")


@pytest.mark.parametrize("arguments", [[], ["-p", "xdist", "-n", "1"]])
def test_the_rest_of_the_plugin_loads_for_a_fuzz_test(arguments, tmp_path):
    required_module("xdist")
    test = """
import hypothesis, seatrial
class TestLock(seatrial.Fuzz):
    scenario = "lease-lock"
    settings = hypothesis.settings(max_examples=2)
"""
    assert "fuzzed by seatrial" in run_pytest(tmp_path, test, *arguments)
