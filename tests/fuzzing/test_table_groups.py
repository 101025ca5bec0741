"""A table memoizes properties by their projections. The oracle evaluates them on every whole state."""

# ruff: noqa: S311  # seeded runs

from itertools import pairwise
from random import Random

import pytest
from attrs import evolve

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing._random_incidents import RandomSequence
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.incidents import Sequences
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.runs import states_of
from seatrial.core.process import Outcome
from seatrial.core.property import Shape, always, sometimes
from seatrial.core.system import Action, ActionKind, System

pytestmark = pytest.mark.slow

NAMES = ("a", "b", "c", "d")
TICKS = ActionKind("tick", "a counter rises", tuple(Action("tick", ((name, "tick"),)) for name in NAMES))
COUNTERS = System(NAMES, (0,) * len(NAMES), lambda _, count, __: Outcome(count + 1), (TICKS,))


def halved(count):
    return count // 2


def fails_at_three(count):
    return count // 2 + 0 // (count - 3)


@sometimes(Shape.ALL, int, projection=halved)
def first_trails_last(halves):
    return "it does" if halves[0] < halves[-1] else None


@sometimes(Shape.PAIR, int, projection=halved)
def far_apart(first, second):
    return "they are" if first - second > 1 else None


@sometimes(Shape.PAIR, int, projection=halved, include_self=True)
def sum_is_four(first, second):
    return "it is" if first + second == 4 else None


@always(Shape.ALL, int, cites="", projection=fails_at_three)
def never_fails(_):
    return None


NEEDS_LOCAL_STATES = evolve(
    first_trails_last, name="above-five", check=lambda counts: "one is" if max(counts) > 5 else None
)


def assert_same_results(table, actions):
    execution = Execution(table)
    states = states_of(table.system, actions)
    oracle = Inspector(table.properties)
    expected = table.mask(oracle.of_state(states[0]))
    for action, (before, after) in zip(actions, pairwise(states), strict=True):
        execution.take(table.move_of(action))
        expected |= table.mask(oracle.of_step(before, after) + oracle.of_state(after))
        assert expected == execution.reached
    return expected


@pytest.mark.parametrize(
    "properties",
    [[first_trails_last], [far_apart], [sum_is_four], [never_fails], [first_trails_last, NEEDS_LOCAL_STATES]],
)
def test_runs_that_share_a_table_get_the_results_of_whole_states(properties):
    table = Table(COUNTERS, properties)
    random = Random(0)
    # The first runs leave some processes out, so that results are stored before those change.
    runs = [random.choices(TICKS.static[: 1 + run // 8], k=random.randint(1, 14)) for run in range(60)]
    assert len({assert_same_results(table, run) for run in runs}) > 1


def test_a_cluster_gets_the_results_of_whole_states():
    case = make_case("kubernetes-stacked", {"workers": 2})
    recovery = case.recovery()
    sequences = Sequences(RecoveryCheck(case, recovery, 0, recovery.goals, ()))
    table = Table(sequences.run.system, case.checked)
    random = Random(0)
    results = set()
    for _ in range(4):
        sequences.begin()
        sequence = RandomSequence(sequences, random, {})
        for _ in range(4):
            sequence.take(sequence.offer()[0])
        sequence.finish()
        results.add(assert_same_results(table, sequences.run.actions))
    assert len(results) > 1
