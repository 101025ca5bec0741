"""The fuzzer's memoized execution and its shrinker, compared with plain `System.step` on random systems."""

# ruff: noqa: S311  # seeded, and not for secrets

from random import Random

import pytest
from random_systems import seeded
from test_fuzz import large_bounds

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.explorer import FAILURES, Explorer
from seatrial.checker.fuzzing.shrink import replayed, shrink
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.search.inspection import Inspector


@pytest.mark.slow_except("0", "9", "20", "31", "41", "50", "60", "70")
@pytest.mark.parametrize("seed", range(80))
def test_execution_agrees_with_the_system(seed):
    """Both enable the same actions, and report the same witnesses and violations."""
    scenario, random = seeded(seed), Random(seed)
    system, inspector = scenario.build({}, None), Inspector(scenario.properties)
    table = Table(system, scenario.properties)
    for _ in range(4):  # later runs use what earlier ones memoized
        execution, state = Execution(table), system.initial()
        seen = [*inspector.of_state(state)]
        for _ in range(25):
            assert any(observation.is_violation for observation in seen) == execution.is_violated
            if execution.is_violated:
                break
            assert {observation.prop.name for observation in seen} == table.witnesses(execution.reached)
            successors = {action: after for action, after, exceeded in system.actions(state) if not exceeded}
            here, moves = execution.snapshot(), []
            for move in list(execution.all_candidates()):
                moves += [] if execution.take(move) is None else [move]
                execution.restore(here)
            assert successors.keys() == {move.action for move in moves}
            if not moves:
                break
            execution.take(move := random.choice(moves))
            before, state = state, successors[move.action]
            seen += [*inspector.of_step(before, state), *inspector.of_state(state)]
            assert state.locals == tuple(node.value for node in execution.nodes)


def first_violation(system, properties, seed, runs):
    random, execution = Random(seed), Execution(Table(system, properties))
    try:
        explorer = Explorer(execution, random)
        for _ in range(runs):
            getattr(explorer, random.choice(FAILURES))()
    except Violated as violated:
        return violated.violation
    return None


def assert_minimal(system, properties, violation):
    """Shrink a violation, check that removing any step makes it pass, and return its length."""
    prop = next(prop for prop in properties if prop.name == violation.property)
    actions = shrink(system, prop, violation, properties).actions
    inspector = Inspector(properties)
    assert len(actions) <= len(violation.actions)
    assert actions == replayed(system, inspector, actions).actions
    for index in range(len(actions)):
        assert replayed(system, inspector, actions[:index] + actions[index + 1 :]) is None
    return len(actions)


@pytest.mark.slow
def test_no_step_can_be_removed_from_a_shrunk_run():
    shrunk = 0
    for seed in range(150):
        scenario = seeded(seed)
        system = scenario.build({}, None)
        violation = first_violation(system, scenario.properties, seed, runs=10)
        if violation is not None and violation.actions:
            shrunk += assert_minimal(system, scenario.properties, violation) < len(violation.actions)
    assert shrunk >= 5


@pytest.mark.slow_except("0", "1")
@pytest.mark.parametrize("seed", range(8))
def test_shrinking_is_dependable(seed):
    case = make_case("raft", large_bounds(3), "vote-twice")
    violation = first_violation(case.system, case.checked, seed, runs=500)
    assert assert_minimal(case.system, case.checked, violation) in {3, 4}
