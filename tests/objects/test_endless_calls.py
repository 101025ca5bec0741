"""Steps and properties that never return: their location, their traces, and later checks."""

import itertools
import json
import re
import sys
from dataclasses import dataclass
from types import FunctionType

import pytest

from seatrial import Process, System, WrongUsage, check, choose, may, replay, scenario
from seatrial.checker.case import make_case
from seatrial.checker.trace.file import serialize
from seatrial.objects.guard.monitor import Monitor
from seatrial.objects.runtime import watchdog
from seatrial.objects.steps.events import Do
from seatrial.objects.steps.step import Stepper, snapshots_of

pytestmark = pytest.mark.slow


class Switch(Process):
    is_on: bool = False

    @may
    def toggle(self):
        self.is_on = self.opposite()

    def opposite(self):
        return not self.is_on

    def is_sound(self):
        return True


class StuckProperty(Switch):
    def is_sound(self):
        while self.is_on:
            pass
        return True


class StuckStep(Switch):
    def opposite(self):
        while True:
            pass


class StuckOverSet(Switch):
    def opposite(self):
        items = [item.upper() for item in set("abc")]
        while items:
            pass


STUCK_PROPERTY = f"{__name__}:StuckProperty"


@scenario
def switching():
    return System(switch=Switch())


@switching.always
def sound(switch: Switch):
    return switch.is_sound()


def trace_of(mutant):
    return check(switching, mutant=mutant, violates=sound if mutant is StuckProperty else "no-failure").trace


@pytest.fixture(autouse=True)
def waits(monkeypatch):
    """Time every call, with a shorter limit. Return the limits of the calls that time out."""
    limits = []

    class Timer(watchdog._Timer):
        def is_overdue(self):
            was_overdue = self.used >= self.limit
            is_overdue = super().is_overdue()
            if is_overdue and not was_overdue:
                limits.append(self.limit)
            return is_overdue

    monkeypatch.setattr("seatrial.objects.guard.runner.MAX_POLLS", 0)
    monkeypatch.setattr(watchdog, "MAX_CALL_SECONDS", 0.2)
    monkeypatch.setattr(watchdog, "POLL_SECONDS", 0.01)  # a garbage collection counts as at most ten polls
    watchdog._timeouts.clear()
    monkeypatch.setattr(watchdog, "_Timer", Timer)
    return limits


def test_the_location_survives_a_second_interruption(monkeypatch):
    finish = Monitor._finish

    def finish_slowly(monitor, attempt):
        while isinstance(sys.exception(), watchdog.Interrupted):
            pass
        finish(monitor, attempt)

    internal = globals() | {"__name__": Monitor.__module__}
    replacement = FunctionType(finish_slowly.__code__, internal, closure=finish_slowly.__closure__)
    monkeypatch.setattr(Monitor, "_finish", replacement)
    finding = trace_of(StuckProperty).finding
    assert re.search(r"does not end .*\(test_endless_calls.py, line \d+, in is_sound\)", finding)


@pytest.mark.parametrize(("caller", "place"), [(Monitor.__module__, "step"), (__name__, "reduce_forever")])
def test_the_location_is_in_a_library_only_if_the_model_called_it(caller, place):
    def reduce_forever():
        while True:
            pass

    def call(function):
        function()

    library = FunctionType(reduce_forever.__code__, {"__name__": "functools"})

    def step():
        FunctionType(call.__code__, {"__name__": caller})(library)

    with pytest.raises(watchdog.CallTimeoutError) as caught:
        watchdog.call_with_timeout(step, None)
    assert place == caught.traceback[-1].name


def test_a_replay_waits_only_briefly(waits, run):
    assert 12 == run("check", f"{__name__}:switching", "--mutant", STUCK_PROPERTY).code
    assert 1 == waits.count(watchdog.MAX_CALL_SECONDS)


@pytest.mark.parametrize("mutant", [StuckProperty, StuckStep])
def test_a_timeout_does_not_carry_over_to_the_correct_model(mutant):
    assert "does not end" in replay(trace_of(mutant)).finding
    assert "holds" == check(switching).verdict


@pytest.mark.parametrize("mutant", [StuckProperty, StuckStep])
def test_a_trace_replays_wherever_the_loop_was_interrupted(mutant, run, tmp_path):
    stored = json.loads(re.sub(r"line \d+", "line 9999", serialize(trace_of(mutant))))
    assert "line 9999" in stored["finding"]
    assert stored["finding"] == replay(stored).finding
    path = tmp_path / "trace.json"
    path.write_text(json.dumps(stored))
    assert 0 == run("cite", path, "--import", __name__).code


def test_a_new_check_waits_in_full(waits):
    replay(trace_of(StuckProperty))
    waits.clear()
    trace_of(StuckProperty)
    assert watchdog.MAX_CALL_SECONDS == waits[0]


def test_an_endless_call_is_not_repeated_for_each_order_of_a_set(waits):
    trace_of(StuckStep)
    expected = len(waits)
    waits.clear()
    trace_of(StuckOverSet)
    assert expected == len(waits)


def test_an_interrupted_call_has_time_to_clean_up():
    """A long garbage collection often follows, and an exception in one of its callbacks is a warning."""
    timer = watchdog._Timer()
    assert [True, False, False, False, True, True] == [timer.should_interrupt() for _ in range(6)]


@dataclass(frozen=True)
class Node:
    number: int

    @property
    def is_rooted(self):
        while self.number == 2:
            pass
        return True


class Tree(Switch):
    nodes: frozenset = frozenset({Node(1), Node(2)})


def test_a_loop_in_one_order_of_a_set_is_refused():
    """The shortcut for `any` times out and is abandoned. The next attempt returns, but only in its order."""

    @scenario
    def forest():
        return System(tree=Tree())

    @forest.always
    def rooted(tree: Tree):
        return any(node.is_rooted for node in tree.nodes)

    with pytest.raises(WrongUsage, match="iteration order"):
        check(forest)


class StuckAfterChoosing(Switch):
    def opposite(self):
        number = choose([1, 2])
        while number == 1:
            pass
        return not self.is_on


def test_a_trace_keeps_the_choices_before_the_loop():
    trace = trace_of(StuckAfterChoosing)
    assert [[1]] == [list(action["choices"]) for action in trace.actions]
    assert "does not end" in replay(trace).finding


def test_a_repeated_step_has_the_same_branches_wherever_it_is_interrupted(monkeypatch):
    repetitions = itertools.count(1)

    def choose_until_interrupted(*_):
        for _ in range(next(repetitions)):
            choose([1])
        raise watchdog.CallTimeoutError

    system = make_case(switching.as_scenario(), {}).system
    monkeypatch.setattr(Stepper, "_call", choose_until_interrupted)
    (state,) = system.initial().locals
    stepper = Stepper(state.system_, "switch")
    first = dict(stepper.results((state,), Do("toggle")))
    assert [(1,)] == list(map(snapshots_of, first))
    assert first == dict(stepper.results((state,), Do("toggle")))
    assert next(repetitions) > 2
