"""The stages of a simulation do not disturb each other."""

from unittest.mock import Mock

import pytest
from attrs import evolve
from searches import simulate
from toys import below, counters

from seatrial import Process, System, WrongUsage, may, require, scenario
from seatrial.checker.fuzzing import simulate as stages
from seatrial.checker.fuzzing.plan import Plan
from seatrial.core import Parameter, Scenario
from seatrial.support.clock import clock


class Node(Process):
    is_first: bool
    step = 0

    @may
    def begin(self, other: "Node"):
        require(self.is_first)
        self.is_first = False
        other.ping()

    def ping(self):
        self.step = 1

    @may
    def answer(self, other: "Node"):
        require(self.step == 1)
        self.step = 2
        other.stuck()

    def stuck(self):
        require(self.step > 2)


@scenario
def pair():
    return System(nodes=[Node(is_first=True), Node(is_first=False)])


def test_a_message_that_only_the_search_for_vacuity_sends_is_not_expected_of_the_runs():
    report = simulate(pair, {}, Plan(runs=2, steps=2, late=None))
    assert ("answer",) == report.unexercised


def test_the_wide_runs_get_one_turn_even_if_nothing_can_be_widened(monkeypatch):
    wide_values = Mock(return_value={})
    monkeypatch.setattr(stages, "wide_values", wide_values)
    simulate(pair, {}, Plan(runs=2, steps=1, seconds=3600))
    assert 1 == wide_values.call_count


@pytest.mark.slow
@pytest.mark.parametrize(("runs", "remedy"), [(1, "add --recovery-steps"), (0, "replace --strategy with")])
def test_a_liveness_property_is_refused_without_recoveries(runs, remedy):
    with pytest.raises(WrongUsage, match=f"it-ends is a liveness property.*{remedy}"):
        simulate("saga", {}, Plan(runs=runs), property="it-ends")


COUNTER = Scenario(
    "counter",
    "A counter must stay below 4, which its default limit guarantees.",
    (Parameter("limit", "the highest count", 2, wide=5),),
    lambda values, _: counters(values["limit"]),
    (below(4),),
)


@pytest.fixture
def simulate_for_a_minute(monkeypatch):
    """Return a function that simulates with a time limit, of which each batch of runs takes over a third."""
    now = [0.0]
    monkeypatch.setattr("seatrial.support.clock.monotonic", lambda: now[0])
    monkeypatch.setattr(clock, "_state", (0.0, None))

    def tick(_):
        now[0] += 21

    def simulate_for_a_minute(model, given):
        return simulate(model, given, Plan(runs=1000, seconds=60, late=None), on_progress=tick)

    return simulate_for_a_minute


@pytest.mark.slow
@pytest.mark.stages("random-runs", "wide-runs")
def test_a_failure_of_the_wide_runs_does_not_wait_for_the_time_limit(simulate_for_a_minute):
    report = simulate_for_a_minute(COUNTER, {})
    assert ("violated", {"limit": 5}) == (report.verdict.value, report.trace.parameters)
    assert 1 == report.simulation.runs


@pytest.mark.slow
@pytest.mark.stages("random-runs")
def test_a_time_limit_leaves_time_for_the_trace_of_an_independent_property(simulate_for_a_minute):
    model = evolve(COUNTER, independent_properties=("below-limit",))
    report = simulate_for_a_minute(model, {"limit": 5})
    assert ("violated", "below-limit") == (report.verdict.value, report.trace.property)
    assert clock.now() < 60
