"""The fuzzer's memoized execution and its shrinker, compared with plain `System.step` on random systems."""

# ruff: noqa: S311  # seeded, and not for secrets

import gc
from contextlib import ExitStack, suppress
from functools import partial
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
from seatrial.support.collector import collecting_rarely

pytestmark = pytest.mark.slow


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


def test_no_step_can_be_removed_from_a_shrunk_run():
    shrunk = 0
    for seed in range(150):
        scenario = seeded(seed)
        system = scenario.build({}, None)
        violation = first_violation(system, scenario.properties, seed, runs=10)
        if violation is not None and violation.actions:
            shrunk += assert_minimal(system, scenario.properties, violation) < len(violation.actions)
    assert shrunk >= 5


@pytest.mark.parametrize("seed", range(8))
def test_shrinking_is_dependable(seed):
    case = make_case("raft", large_bounds(3), "vote-twice")
    violation = first_violation(case.system, case.checked, seed, runs=500)
    assert assert_minimal(case.system, case.checked, violation) in {3, 4}


class WithoutShortcuts(Execution):
    def effect(self, move, **_):
        effect = super().effect(move)
        move.obstacle = None
        return effect


def runs_of(execution, seed, max_steps):
    random = Random(seed)
    runs = []
    with suppress(Violated):
        explorer = Explorer(execution, random, max_steps=max_steps)
        for failure in FAILURES:
            getattr(explorer, failure)()
            runs.append([move.action for move in execution.moves()])
    return runs, execution.taken, random.random()


@pytest.mark.parametrize("source", [*range(80), "raft", "kubernetes-stacked"])
def test_skipping_obstructed_moves_changes_no_run(source):
    if isinstance(source, int):
        system = seeded(source).build({}, None)
    else:
        system = make_case(source, {"crashes": 1, "duplicates": 1} if source == "raft" else {}).system
    table = Table(system, ())
    for seed, max_steps in enumerate([5, 200, 200]):
        expected = runs_of(WithoutShortcuts(Table(system, ())), seed, max_steps)
        assert expected == runs_of(Execution(table), seed, max_steps)


def test_a_cleared_table_is_empty_and_still_finds_violations():
    case = make_case("raft", {}, "quorum-half")
    table = Table(case.system, case.checked)
    expected = runs_of(Execution(table), 0, 200)
    table.clear()
    assert 0 == table.size
    execution = Execution(table)
    assert expected == runs_of(execution, 0, 200)
    assert execution.is_violated


@pytest.mark.parametrize(("first", "is_changed"), [(700, True), (0, False), (100_000, False)])
def test_the_collector_gets_its_thresholds_back(first, is_changed, request):
    request.addfinalizer(partial(gc.set_threshold, *gc.get_threshold()))
    gc.set_threshold(first, 10, 10)
    before = gc.get_threshold()
    with suppress(KeyError), collecting_rarely():
        assert is_changed == (gc.get_threshold() != before)
        raise KeyError
    assert before == gc.get_threshold()


def test_the_collector_gets_its_thresholds_back_from_searches_that_overlap(request):
    request.addfinalizer(partial(gc.set_threshold, *gc.get_threshold()))
    gc.set_threshold(700, 10, 10)
    before = gc.get_threshold()
    with ExitStack() as second, collecting_rarely():
        second.enter_context(collecting_rarely())
    assert before == gc.get_threshold()
