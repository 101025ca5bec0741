"""Fuzz tests follow the rules of Hypothesis's profiles and seeds, and of pytest's JUnit files."""

import os
import re
import subprocess
import sys
from xml.etree import ElementTree as ET

import pytest
from children import path_with_stages
from hypothesis import settings
from hypothesis.stateful import invariant

from seatrial import CheckFailed, Fuzz
from seatrial.testing.fuzz import SETTINGS

pytestmark = pytest.mark.slow

CI_VARIABLES = {"CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "BUILDKITE", "CIRCLECI"}

IS_CHOSEN = """
from hypothesis import settings
early = settings(deadline=None)
from seatrial import Fuzz
from seatrial.testing.examples import is_chosen

def test_it():
    print("chosen:", is_chosen(settings()), is_chosen(early))
"""

FUZZ_TEST = """
from hypothesis import settings
from seatrial import Fuzz

class TestLock(Fuzz):
    scenario = "lease-lock"
    settings = settings(max_examples=2)
"""

ASYNCIO_TEST = """
from hypothesis import settings
from seatrial import FuzzAsyncio, operation

class TestStore(FuzzAsyncio):
    hosts = 1
    seconds = 2
    never = ["message"]
    settings = settings(max_examples=5)

    async def boot(self, host):
        host.app = {}

    @operation
    async def put(self, host, value):
        host.app["x"] = value
"""


def run_pytest(directory, test, *options, conftest="", **variables):
    (directory / "test_it.py").write_text(test, encoding="utf-8")
    (directory / "conftest.py").write_text(conftest, encoding="utf-8")
    environment = {name: value for name, value in os.environ.items() if name not in CI_VARIABLES}
    command = [sys.executable, "-m", "pytest", "-s", *options]
    return subprocess.run(
        command, cwd=directory, env=environment | variables, capture_output=True, encoding="utf-8", check=True
    ).stdout


def profile(arguments):
    return f"from hypothesis import settings\nsettings.register_profile('own', {arguments})\n"


@pytest.mark.parametrize(
    ("options", "conftest", "variables", "is_chosen"),
    [
        (["--hypothesis-verbosity=quiet"], "", {"CI": "1"}, False),
        (["--hypothesis-profile=ci"], "", {}, False),
        ([], profile("deadline=None") + "settings.load_profile('own')", {}, False),
        (["--hypothesis-profile=own"], profile("max_examples=100"), {}, True),
        ([], "", {"HYPOTHESIS_NO_PLUGINS": "1"}, False),
    ],
    ids=["verbosity in CI", "built in", "deadline", "explicit 100", "no plugins"],
)
def test_only_max_examples_overrides_the_scenario(tmp_path, options, conftest, variables, is_chosen):
    output = run_pytest(tmp_path, IS_CHOSEN, *options, conftest=conftest, **variables)
    # Without the plugin, settings from before the import of seatrial have a plain number.
    assert f"chosen: {is_chosen} {is_chosen or 'HYPOTHESIS_NO_PLUGINS' in variables}" in output


def test_seed_option_has_its_effect_in_ci(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", path_with_stages(tmp_path, "examples"), prepend=os.pathsep)

    def summary(seed, **variables):
        source = FUZZ_TEST + ASYNCIO_TEST
        output = run_pytest(tmp_path, source, f"--hypothesis-seed={seed}", "-W", "error", **variables)
        return re.findall(r"(?m)^Test\w+ +\d.*", output)

    first, again, other = summary(1), summary(1, CI="1"), summary(2, CI="1")
    assert first == again
    assert [True, True] == [one.split() != two.split() for one, two in zip(first, other, strict=True)]


def test_junit_file_has_no_properties_in_a_test_case(run_pytest_here, tmp_path):
    """The schema of pytest's default family, xunit2, allows none."""
    assert re.search(r"TestStore +5 ", run_pytest_here(ASYNCIO_TEST, "--junitxml=report.xml"))
    (case,) = ET.parse(tmp_path / "report.xml").iter("testcase")  # noqa: S314  # pytest wrote it
    assert [] == list(case)


@pytest.mark.parametrize("name", sorted({*SETTINGS} - {"fuzzed"}))
def test_invariant_may_have_the_name_of_a_setting(tmp_path, name):
    class Base(Fuzz):
        scenario = "lease-lock"
        traces = tmp_path
        settings = settings(max_examples=1, stateful_step_count=2, database=None)

    def is_false(self):
        assert self.cluster is None, "it was checked"

    is_false.__name__ = name
    with pytest.raises(CheckFailed, match="it was checked"):
        type("Trial", (Base,), {name: invariant()(is_false)})().test_keeps_its_properties()
