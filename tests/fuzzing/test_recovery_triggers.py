"""A recovery check counts a leads-to property as met only if its goal has followed its trigger."""

from itertools import product
from random import Random

import pytest
from attrs import evolve
from hypothesis import settings
from reports import fuzz_details, unwrapped
from searches import simulate

from seatrial import Fuzz, Process, System, WrongUsage, scenario, will
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.recovery import check_recovery
from seatrial.checker.fuzzing.table import Table
from seatrial.core.liveness import TemporalOperator
from seatrial.render.text.simulation import render_simulation

pytestmark = pytest.mark.slow

NEVER = 9


class Dial(Process):
    """Counts 0, 1, 2, 3, 4, and then repeats 2, 3, 4."""

    trigger: int
    goal: int
    value = 0

    @will
    def turn(self):
        self.value = 2 if self.value == 4 else self.value + 1


@scenario
def turning(trigger=0, goal=0):
    return System(dial=Dial(trigger=trigger, goal=goal))


@turning.eventually(after=lambda dial: dial.value == dial.trigger)
def answered(dial):
    return dial.value == dial.goal


@turning.sometimes
def turned(dial):
    return dial.value == 1


def recover(trigger, goal, steps):
    case = make_case(turning, {"trigger": trigger, "goal": goal})
    return outcome_of(case, case.liveness, steps)


def outcome_of(case, liveness, steps):
    execution = Execution(Table(case.system, case.checked))
    try:
        outcome = check_recovery(execution, liveness, Random(0), steps)  # noqa: S311  # not for secrets
    except Violated:
        return "violated"
    if outcome.unmet:
        return "unmet"
    return "inconclusive" if outcome.is_inconclusive else "met"


@pytest.mark.parametrize(("trigger", "goal"), [*product(range(5), [*range(5), NEVER])])
def test_every_position_of_the_trigger_and_the_goal(trigger, goal):
    follows_at_once = goal in range(trigger, 5)
    assert ("met" if follows_at_once or goal in {2, 3, 4} else "violated") == recover(trigger, goal, 50)
    waiting = "unmet" if trigger <= 2 else "inconclusive"
    assert ("met" if follows_at_once else waiting) == recover(trigger, goal, 4)


@pytest.mark.parametrize("trigger", [1, NEVER])
def test_simulate_names_a_property_without_a_trigger(trigger):
    report = simulate(turning, {"trigger": trigger, "goal": 3}, Plan(runs=3, steps=2, recovery_steps=20))
    text = unwrapped(render_simulation(report))
    assert (["answered"] if trigger == NEVER else []) == report.as_json()["untriggered"]
    assert (trigger == NEVER) == ("answered (its condition never occurred)" in text)
    assert (trigger != NEVER) == ("3 of 3 recoveries met the goals" in text)
    assert (trigger != NEVER) == ("also counts as met" in text)


def test_a_violation_leaves_no_property_untriggered():
    def stays_below_two(cluster):
        return cluster.dial.value < 2

    plan = Plan(runs=3, steps=5, recovery_steps=20)
    report = simulate(turning, {"trigger": 4, "goal": 3}, plan, properties=[stays_below_two])
    assert report.trace is not None
    assert [] == report.untriggered


def fuzzed(trigger):
    members = {
        "scenario": turning,
        "parameters": {"trigger": trigger, "goal": 3},
        "recovery_steps": 20,
        "settings": settings(max_examples=2, stateful_step_count=3, derandomize=True, database=None),
    }
    test = type("TestTurning", (Fuzz,), members)
    test().test_keeps_its_properties()
    return test.fuzzed


@pytest.mark.quick
@pytest.mark.parametrize("trigger", [1, NEVER])
def test_fuzz_names_a_property_without_a_trigger(trigger):
    lines = fuzz_details(fuzzed(trigger))
    assert (trigger == NEVER) == ("recovery goals that were never checked: answered" in lines)


def test_fuzz_does_not_call_a_property_met_because_it_was_triggered():
    assert {"triggered": ["answered"]} == fuzzed(1)["recovery goals"]


def test_a_trigger_in_the_starting_run_counts():
    start = check(turning, {"trigger": 0, "goal": 3}, property="turned").trace
    report = simulate(turning, {}, Plan(runs=3, steps=2, recovery_steps=20), start_from=start)
    assert [] == report.untriggered
    assert "3 of 3 recoveries met the goals" in render_simulation(report)


@pytest.mark.parametrize("operator", TemporalOperator)
def test_only_none_means_that_a_low_level_goal_is_met(operator):
    trigger = (lambda _: "") if operator is TemporalOperator.LEADS_TO else None
    (original,) = make_case(turning, {}).liveness

    def outcome(result):
        prop = evolve(original, when=operator, trigger=trigger, unmet_goal=lambda _: result)
        return outcome_of(make_case(turning, {}), [prop], 50)

    assert "met" == outcome(None)
    assert "violated" == outcome("")
    if operator is TemporalOperator.EVENTUALLY_ALWAYS:
        with pytest.raises(WrongUsage, match="answered returned False; return None"):
            outcome(result=False)
    else:
        assert "violated" == outcome(result=False)


class Clock(Process):
    end: int
    time = 0

    @will
    def tick(self):
        self.time += 1


@scenario
def busy(end=1000):
    return System(clock=Clock(end=end))


@busy.eventually(after=lambda clock: clock.time % 4 == 1)
def served(clock):
    return clock.time % 4 == 0 and clock.time < clock.end


@pytest.mark.parametrize("steps", range(40, 44))
@pytest.mark.parametrize(("end", "expected"), [(1000, "met"), (40, "inconclusive"), (10, "unmet")])
def test_a_busy_system_may_end_with_a_request_that_is_not_overdue(end, expected, steps):
    case = make_case(busy, {"end": end})
    assert expected == outcome_of(case, case.liveness, steps)
    recurring = evolve(case.liveness[0], when=TemporalOperator.ALWAYS_EVENTUALLY, trigger=None)
    assert expected == outcome_of(case, [recurring], steps)
