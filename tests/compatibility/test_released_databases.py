"""The failures that each release left in a Hypothesis database are replayed."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree as ET

import hypothesis
import pytest
from console import ROOT
from seatrial.checker.hypothesis_internals import SUPPORTED_VERSION

DATABASES = Path(__file__).with_name("databases")
RECORDED_WITH = "6.170.15"

ASYNCIO = {"TestCrash": "booted twice", "TestDrawnValue": "paid too much"}
SINCE_0_3 = {"TestMutant": "one-vote-per-term", "TestDrawnSize": "one-vote-per-term", **ASYNCIO}
SINCE_0_4 = {"TestWide": "terms-stay-within-the-default-bound", **SINCE_0_3}
SINCE_0_6 = {"TestSteered": "terms-do-not-alternate", **SINCE_0_4}
FAILURES = {
    "0.3.0": SINCE_0_3,
    "0.4.0": SINCE_0_4,
    "0.5.0": SINCE_0_4,
    "0.6.0": SINCE_0_6,
    "0.7.0": SINCE_0_6,
    "0.8.0": SINCE_0_6,
    "0.9.0": SINCE_0_6,
    "1.0.0": SINCE_0_6,
}


def replayed_failures(directory, release):
    """Run only the examples that a release has stored, and return the message of each class that fails."""
    shutil.copytree(DATABASES / "programs", directory, dirs_exist_ok=True)
    shutil.copytree(DATABASES / release, directory / "examples")
    command = [sys.executable, "-m", "pytest", "stored_failures.py", "--hypothesis-profile=replay"]
    subprocess.run([*command, "--junit-xml=results.xml"], cwd=directory, check=False)
    cases = ET.parse(directory / "results.xml").findall(".//testcase[failure]")  # noqa: S314
    return {case.get("classname").partition(".")[2]: case.find("failure").get("message") for case in cases}


def assert_replayed(expected, failures):
    if hypothesis.__version__ == RECORDED_WITH:
        assert expected.keys() == failures.keys()
    else:  # up to release 0.7, the keys of `Fuzz` depended on Hypothesis's own source
        expected = ASYNCIO
    for name, message in expected.items():
        assert message in failures[name]


def test_the_databases_are_from_the_supported_hypothesis():
    """If this fails, record them again, as README.md describes."""
    assert RECORDED_WITH == SUPPORTED_VERSION


@pytest.mark.parametrize("release", FAILURES)
def test_exactly_the_stored_failures_are_replayed(release, tmp_path):
    assert_replayed(FAILURES[release], replayed_failures(tmp_path, release))


def test_no_key_depends_on_our_source(tmp_path, monkeypatch):
    edits = {
        "aio/fuzz.py": ("run_example", "try_example"),
        "checker/fuzzing/state_machine.py": ("__init__(self) -> None", "__init__(self, unused=0)"),
    }
    package = shutil.copytree(ROOT / "seatrial", tmp_path / "edited" / "seatrial")
    for name, (old, new) in edits.items():
        source = (package / name).read_text(encoding="utf-8")
        assert old in source
        (package / name).write_text(source.replace(old, new), encoding="utf-8")
    monkeypatch.setenv("PYTHONPATH", str(package.parent), prepend=os.pathsep)
    assert_replayed(FAILURES["0.5.0"], replayed_failures(tmp_path / "user", "0.5.0"))
