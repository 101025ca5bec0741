"""The failures that each release left in a Hypothesis database are replayed."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree as ET

import hypothesis
import pytest
from children import installed_copy
from console import ROOT, SUPPORT_DIR
from seatrial.checker.hypothesis_internals import SUPPORTED_VERSION

pytestmark = pytest.mark.slow

DATABASES = Path(__file__).with_name("databases")
RECORDED_WITH = ["6.170.15", "6.187.2"]
WITHOUT_FIXED_KEYS = ["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"]
"""The releases in which the keys of `Fuzz` depended on Hypothesis's own source."""

ASYNCIO = {"TestCrash": "booted twice", "TestDrawnValue": "paid too much"}
SINCE_0_3 = {"TestMutant": "one-vote-per-term", "TestDrawnSize": "one-vote-per-term", **ASYNCIO}
SINCE_0_4 = {"TestWide": "terms-stay-within-the-default-bound", **SINCE_0_3}
WITH_STEERED = {"TestSteered": "terms-do-not-alternate", **SINCE_0_4}
FAILURES = {
    "0.3.0": SINCE_0_3,
    "0.4.0": SINCE_0_4,
    "0.5.0": SINCE_0_4,
    "0.6.0": WITH_STEERED,
    "0.7.0": WITH_STEERED,
    "0.8.0": WITH_STEERED,
    "0.9.0": WITH_STEERED,
    "1.0.0": WITH_STEERED,
}

PARAMETRIZED = {
    "TestMark": "one-vote-per-term",
    "TestInherited": "one-vote-per-term",
    "TestFixture": "one-vote-per-term",
    "TestOwnAttribute": "terms-are-within-the-limit",
    "TestAsyncioMark": "paid too much",
    "TestAsyncioFixture": "paid too much",
}


def replayed_failures(directory, database, *options, program="stored_failures.py", path=None):
    """Run only the examples of a stored database, and return the message of each class that fails."""
    shutil.copytree(DATABASES / "programs", directory, dirs_exist_ok=True)
    shutil.copy(SUPPORT_DIR / "unshrunk.py", directory)
    shutil.copytree(DATABASES / database, directory / "examples")
    command = [sys.executable, "-m", "pytest", program, "--hypothesis-profile=replay", "-p", "unshrunk"]
    environment = os.environ | {"PYTHONPATH": path or installed_copy()}
    subprocess.run(
        [*command, *options, "--junit-xml=results.xml"], cwd=directory, env=environment, check=False
    )
    cases = ET.parse(directory / "results.xml").findall(".//testcase[failure]")  # noqa: S314
    assert not [case for case in cases if case.get("name").endswith("[good]")]
    return {case.get("classname").partition(".")[2]: case.find("failure").get("message") for case in cases}


def assert_replayed(expected, failures):
    assert expected.keys() == failures.keys()
    for name, message in expected.items():
        assert message in failures[name]


def test_the_databases_are_from_the_supported_hypothesis():
    """If this fails, add examples to them, as README.md describes."""
    assert SUPPORTED_VERSION in RECORDED_WITH


@pytest.mark.parametrize("release", FAILURES)
def test_exactly_the_stored_failures_are_replayed(release, tmp_path):
    options = [] if "TestSteered" in FAILURES[release] else ["-k", "not TestSteered"]
    expected, failures = FAILURES[release], replayed_failures(tmp_path, release, *options)
    if release in WITHOUT_FIXED_KEYS and hypothesis.__version__ not in RECORDED_WITH:
        expected, failures = ASYNCIO, {name: failures[name] for name in ASYNCIO}
    assert_replayed(expected, failures)


@pytest.mark.parametrize("version", ["6.170.15", "6.187.2"])
def test_a_failure_of_a_parametrized_test_is_replayed_after_its_sibling_has_passed(version, tmp_path):
    failures = replayed_failures(
        tmp_path, f"1.0.0-parametrized-{version}", program="parametrized_failures.py"
    )
    assert_replayed(PARAMETRIZED, failures)


def test_no_key_depends_on_our_source(tmp_path):
    edits = {
        "aio/fuzz.py": ("run_example", "try_example"),
        "checker/fuzzing/state_machine.py": ("__init__(self) -> None", "__init__(self, unused=0)"),
    }
    package = shutil.copytree(ROOT / "seatrial", tmp_path / "site-packages" / "seatrial")
    for name, (old, new) in edits.items():
        source = (package / name).read_text(encoding="utf-8")
        assert old in source
        (package / name).write_text(source.replace(old, new), encoding="utf-8")
    assert_replayed(
        FAILURES["0.5.0"], replayed_failures(tmp_path / "user", "0.5.0", path=str(package.parent))
    )
