"""Unmodified packages from PyPI. The bugs were found by simulation, and are not yet reported upstream."""

import re
import subprocess
from pathlib import Path

import pytest
from console import ROOT
from prerequisites import missing

pytestmark = pytest.mark.deep

PYTHON = ROOT / "build" / "libraries" / "bin" / "python"
HARNESSES = Path(__file__).with_name("libraries")


def python(directory, *arguments):
    if not (PYTHON.parents[1] / "ready").exists():
        missing("the libraries need Python 3.13: run make libraries")
    return subprocess.run(
        [PYTHON, "-m", *arguments], cwd=directory, capture_output=True, encoding="utf-8", check=False
    )


def fuzz(directory, test):
    (directory / "pytest.ini").touch()
    options = "-c", "pytest.ini", "--noconftest", "--hypothesis-seed=1"
    return python(directory, "pytest", *options, f"{HARNESSES / test}").stdout


@pytest.mark.parametrize(
    ("test", "finding"),
    [
        (
            "fuzz_swim.py::TestSwim",
            r"no_member_suspects_itself fails after recovery\.\s+n\d is SUSPECT in its own view",
        ),
        ("fuzz_swim.py::TestRestarts", r"(?s)An assertion fails\..*assert clock <= self\._next_clock"),
        (
            "fuzz_aiocluster.py::TestLargeValues",
            r"every_host_has_every_key fails after recovery\.\s+n\d has .* sees",
        ),
    ],
    ids=["swim-protocol", "swim-protocol after a restart", "aiocluster"],
)
def test_a_real_bug_is_found_and_replays(test, finding, tmp_path):
    output = fuzz(tmp_path, test)
    assert re.search(finding, output), output
    replayed = python(tmp_path, *re.search("To replay it: (.*)", output)[1].split())
    assert (12, True) == (replayed.returncode, ": reproduced after" in replayed.stdout), replayed.stdout


def test_aiocluster_passes_while_its_deltas_fit(tmp_path):
    assert "1 passed" in fuzz(tmp_path, "fuzz_aiocluster.py::TestSmallValues")


def test_grpc_and_uvloop_are_refused(tmp_path):
    refused = re.findall(
        r"^E .*fuzz_native\.py:\d+: n\d uses (gRPC|uvloop)", fuzz(tmp_path, "fuzz_native.py"), re.MULTILINE
    )
    assert ["gRPC", "gRPC", "uvloop"] == refused
