"""A property that never returns is reported at its own line, and waited for once."""

import itertools
import re
import sys
from types import FunctionType

import pytest
from console import run_in_process

from seatrial import Process, System, may, scenario
from seatrial.checker.check import check
from seatrial.objects.guard.monitor import Monitor
from seatrial.objects.runtime import watchdog

pytestmark = pytest.mark.slow


class Switch(Process):
    is_on: bool = False

    @may
    def toggle(self):
        self.is_on = not self.is_on


@scenario
def switching(rounds: int = 1):
    return System(switch=Switch())


@switching.always
def spins(switch: Switch, rounds):
    while switch.is_on and rounds:
        pass
    return True


@pytest.fixture(autouse=True)
def waits(monkeypatch):
    """Make calls time out after a few polls, and return a list with an item for each such call."""
    found = []
    first_interruption = watchdog._first_interruption

    def record(error):
        found.append(error)
        return first_interruption(error)

    monkeypatch.setattr(watchdog, "process_time", itertools.count().__next__)
    monkeypatch.setattr(watchdog, "_timeouts", [])
    monkeypatch.setattr(watchdog, "_first_interruption", record)
    return found


def test_the_location_survives_a_second_interruption(monkeypatch):
    finish = Monitor._finish

    def finish_slowly(monitor, attempt):
        while isinstance(sys.exception(), watchdog.Interrupted):
            pass
        finish(monitor, attempt)

    internal = globals() | {"__name__": Monitor.__module__}
    replacement = FunctionType(finish_slowly.__code__, internal, closure=finish_slowly.__closure__)
    monkeypatch.setattr(Monitor, "_finish", replacement)
    finding = check(switching.as_scenario()).trace.finding
    assert re.search(r"does not end .*\(test_endless_properties.py, line \d+, in spins\)", finding)


def test_a_replay_does_not_wait_again(waits, capsys):
    assert 12 == run_in_process(capsys, "check", f"{__name__}:switching").code
    assert 1 == len(waits)


def test_a_timeout_does_not_carry_over_to_other_parameters(capsys):
    assert 12 == run_in_process(capsys, "check", f"{__name__}:switching").code
    assert 0 == run_in_process(capsys, "check", f"{__name__}:switching", "--rounds", "0").code
