"""The stages of a simulation do not disturb each other."""

from unittest.mock import Mock

from searches import simulate

from seatrial import Process, System, may, require, scenario
from seatrial.checker.fuzzing import simulate as stages
from seatrial.checker.fuzzing.plan import Plan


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
