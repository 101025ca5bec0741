"""A mutant may replace a Shared class."""

import subprocess
import sys
from pathlib import Path

import pytest

from seatrial import (
    CheckFailed,
    Cluster,
    Fuzz,
    Process,
    Shared,
    System,
    WrongUsage,
    check,
    may,
    replay,
    scenario,
)

pytestmark = pytest.mark.slow


class Counter(Shared):
    value = 0
    size = 1

    def add(self):
        self.value = self.size


class NamedCounter(Counter):
    label = "jobs"


class Overshoots(Counter):
    def add(self):
        self.value = 2


class Larger(Counter):
    size = 2


class Unchanged(Counter):
    def restart(self):
        """Only a process has this hook."""


class Unused(NamedCounter):
    label = "other"


class Worker(Process):
    counter: Counter

    @may
    def work(self):
        self.counter.add()


@scenario
def counting(*, named=False):
    return System(counter=NamedCounter() if named else Counter(), worker=Worker())


@counting.always
def at_most_one(counter: Counter):
    return counter.value <= 1


@pytest.mark.parametrize("named", [False, True])
@pytest.mark.parametrize("mutant", [Overshoots, Larger])
def test_check_and_replay(mutant, named):
    report = check(counting, mutant=mutant, violates=at_most_one, named=named)
    assert replay(report.trace).finding is not None
    check(counting, named=named)


def test_cluster():
    with pytest.raises(CheckFailed, match="at-most-one"):
        Cluster(counting, mutant=Overshoots).take("work")


def test_fuzz(tmp_path, monkeypatch):
    class Counting(Fuzz):
        scenario = counting
        mutant = Overshoots

    monkeypatch.chdir(tmp_path)
    with pytest.raises(CheckFailed, match="at-most-one"):
        Counting().test_keeps_its_properties()


def test_command_line(tmp_path):
    (tmp_path / "counters.py").write_bytes(Path(__file__).read_bytes())
    for arguments in (
        "check counters:counting --mutant counters:Overshoots -o trace.json",
        "simulate counters:counting --mutant counters:Overshoots",
        "replay trace.json --import counters",
    ):
        command = [sys.executable, "-m", "seatrial", *arguments.split()]
        result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
        assert result.returncode == 12, result.stdout + result.stderr
        assert "counter.value is 2" in result.stdout


@pytest.mark.parametrize(
    ("mutant", "reason"),
    [
        (Unchanged, "it overrides nothing"),
        (Unused, "replaces no process or shared object, because counting has no NamedCounter"),
        (dict, "a subclass of one of the model's Process or Shared classes"),
    ],
)
def test_a_mutant_without_effect_is_refused(mutant, reason):
    with pytest.raises(WrongUsage, match=reason):
        check(counting, mutant=mutant)
