"""Random simulation: runs are valid and reproducible, and their statistics are correct."""

from collections import Counter
from contextlib import suppress
from typing import Any

import manifest
import pytest
from attrs import evolve, frozen
from hypothesis import given
from random_systems import scenarios
from searches import simulate
from toys import Count, Tick, counters, reaches

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.plan import LOW_WEIGHT, Plan, Strategy, default_weights
from seatrial.checker.fuzzing.samplers import RUNS_PER_TREE, Sampler
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Property, Shape, always, sometimes
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.system import Action, ActionKind, System
from seatrial.registry.catalogue import find_scenario
from seatrial.render.text.simulation import render_simulation

pytestmark = [pytest.mark.slow, pytest.mark.stages("random-runs")]

each_strategy = pytest.mark.parametrize("strategy", Strategy, ids=lambda strategy: strategy.value)
default_and_plain = pytest.mark.parametrize(
    "strategy", [Strategy.FAILURES, Strategy.KINDS], ids=lambda strategy: strategy.value
)


@frozen
class RecordedRun:
    """The actions that a run took, even if it undid them, and its paths from the initial state.

    A plain walk has one path, which consists of the actions that it took.
    """

    taken: list[Action]
    paths: list[list[Action]]


def record_runs(system: System, properties: tuple[Property, ...], plan: Plan) -> list[RecordedRun]:
    """Repeat the runs up to the first that fails, observing each step instead of trusting the counters."""
    sampler, runs, apply = Sampler(Table(system, properties), plan), [], Execution.apply

    def record_path(execution: Execution) -> None:
        path, paths = [move.action for move in execution.moves()], runs[-1].paths
        if paths and paths[-1] == path[: len(paths[-1])]:
            paths.pop()
        paths.append(path)

    def recording_apply(execution: Execution, move: Any, effect: Any) -> Any:
        sent = apply(execution, move, effect)
        if sent is not None:
            runs[-1].taken.append(move.action)
            record_path(execution)
        return sent

    if sampler.execution.is_violated:
        return [RecordedRun([], [[]])]
    with pytest.MonkeyPatch.context() as patch, suppress(Violated):
        patch.setattr(Execution, "apply", recording_apply)
        for index in range(plan.runs):
            runs.append(RecordedRun([], []))
            sampler.run(index)
            record_path(sampler.execution)
    return runs


def is_valid_run(system: System, actions: list[Any]) -> bool:
    """Return whether each action is enabled and within the bounds where it is taken."""
    state = system.initial()
    for action in actions:
        step_result = system.step(state, action)
        if step_result is None or step_result[1]:
            return False
        state = step_result[0]
    return True


def witnesses_of(system: System, properties: tuple[Property, ...], run: RecordedRun) -> set[str]:
    """Return the names of the properties that a run triggers, without using the transition table."""
    inspector = Inspector(properties)
    return {observation.prop.name for path in run.paths for observation in inspector.of_run(system, path)}


@pytest.mark.parametrize("strategy", [Strategy.FAILURES, Strategy.UNIFORM])
@given(scenarios())
def test_simulates_any_system(strategy: Strategy, scenario: Scenario) -> None:
    """Runs take only enabled actions, and the result reports exactly their witnesses and violations."""
    system, properties = scenario.build({}, None), scenario.properties
    plan = Plan(runs=6, steps=12, seed=1, strategy=strategy)
    result, runs = walk(system, properties, plan), record_runs(system, properties, plan)
    assert len(runs) == result.runs
    seen: Counter[str] = Counter()
    for index, run in enumerate(runs):
        assert all(is_valid_run(system, path) for path in run.paths)
        failing = [
            path
            for path in run.paths
            if any(observation.is_violation for observation in Inspector(properties).of_run(system, path))
        ]
        if result.failed_run == index:
            assert result.violation is not None
            assert [list(result.violation.actions)] == failing
        else:
            assert [] == failing
        seen.update(witnesses_of(system, properties, run))
    if result.violation is None:
        assert result.witnesses == {name: seen[name] for name in result.witnesses}


@each_strategy
def test_witnesses_are_counted_by_run(strategy: Strategy) -> None:
    """The counts match those from replaying every run."""
    case = make_case("raft", {"crashes": 1, "cuts": 1})
    plan = Plan(runs=25, steps=60, seed=3, strategy=strategy)
    result = walk(case.system, case.checked, plan)
    seen: Counter[str] = Counter()
    kinds: Counter[str] = Counter()
    for run in record_runs(case.system, case.checked, plan):
        assert all(is_valid_run(case.system, path) for path in run.paths)
        seen.update(witnesses_of(case.system, case.checked, run))
        kinds.update(action.kind for action in run.taken)
    assert result.witnesses == {name: seen[name] for name in result.witnesses}
    assert result.kinds == {name: kinds[name] for name in result.kinds}
    assert result.steps == kinds.total()


@default_and_plain
def test_step_limit(strategy: Strategy) -> None:
    """The limit applies to the steps that a run takes, and to its distance from the initial state."""
    system = make_case("raft", {}).system
    runs = record_runs(system, (), Plan(runs=RUNS_PER_TREE + 10, steps=8, strategy=strategy))
    assert 8 == max(len(run.taken) for run in runs)
    assert 8 == max(len(path) for run in runs for path in run.paths)


def rings(count: int) -> System:
    """Return clocks that count modulo 3. All local steps are memoized long before all states are seen."""
    ids = tuple(ProcessId(f"c{number}") for number in range(count))
    ticks = tuple(Action("tick", ((clock, Tick()),), description=f"{clock} ticks") for clock in ids)
    kinds = (ActionKind("tick", "a clock ticks", ticks),)
    return System(ids, (Count(),) * count, lambda _, local, __: Outcome(Count((local.number + 1) % 3)), kinds)


def all_at_two(clocks: tuple[Count, ...]) -> str | None:
    """Return a message if all clocks show two."""
    return "all show two" if all(clock.number == 2 for clock in clocks) else None


@default_and_plain
def test_late_witness_is_counted_in_later_runs(strategy: Strategy) -> None:
    """The witness is first reached long after all local steps have been memoized."""
    system, properties = rings(5), (sometimes(Shape.ALL, Count)(all_at_two),)
    plan = Plan(runs=200, steps=40, strategy=strategy)
    seen = sum(bool(witnesses_of(system, properties, run)) for run in record_runs(system, properties, plan))
    assert seen > 1
    assert {"all-at-two": seen} == walk(system, properties, plan).witnesses


@default_and_plain
def test_nothing_is_counted_after_the_violation(strategy: Strategy) -> None:
    """The counts stop at the violating step."""
    system, properties = rings(5), (always(Shape.ALL, Count, cites="")(all_at_two),)
    plan = Plan(runs=200, steps=40, strategy=strategy)
    result, runs = walk(system, properties, plan), record_runs(system, properties, plan)
    assert result.violation is not None
    assert result.failed_run is not None
    assert result.failed_run > 0
    assert result.failed_run + 1 == result.runs == len(runs)
    assert runs[-1].paths[-1] == list(result.violation.actions)
    assert sum(len(run.taken) for run in runs) == result.steps
    if strategy is Strategy.KINDS:
        assert result.failed_run * 40 + len(result.violation.actions) == result.steps
    assert {"tick": result.steps} == result.kinds


def witnesses(count: int) -> tuple[Property, ...]:
    """Return `count` witnesses: a counter reaches 1, reaches 2, and so on."""
    return tuple(evolve(reaches(number), name=f"reaches-{number}") for number in range(1, count + 1))


@pytest.mark.parametrize("count", [63, 64, 70])
def test_more_witnesses_than_bits_in_a_word(count: int) -> None:
    result = walk(counters(count), witnesses(count), Plan(runs=3, steps=100, strategy=Strategy.KINDS))
    assert dict.fromkeys((prop.name for prop in witnesses(count)), 3) == result.witnesses


@each_strategy
def test_system_without_actions_has_empty_runs(strategy: Strategy) -> None:
    result = walk(System((), (), lambda *_: None, ()), (), Plan(runs=30, strategy=strategy))
    assert (30, 0, {}) == (result.runs, result.steps, result.kinds)


@default_and_plain
def test_seed_determines_the_runs(strategy: Strategy) -> None:
    case = make_case("raft", {})
    first, second, other = (
        walk(case.system, case.checked, Plan(runs=40, steps=50, seed=seed, strategy=strategy))
        for seed in (5, 5, 6)
    )
    assert first.kinds == second.kinds
    assert first.witnesses == second.witnesses
    assert first.kinds != other.kinds


def test_a_full_table_is_replaced_without_changing_the_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    case = make_case("raft", {})
    plan = Plan(runs=4, steps=20, strategy=Strategy.KINDS)
    expected = walk(case.system, case.checked, plan)
    monkeypatch.setattr("seatrial.checker.fuzzing.table.MAX_SIZE", 1)
    result = walk(case.system, case.checked, plan)
    assert (expected.kinds, expected.evaluated) == (result.kinds, result.evaluated)


def test_uniform_strategy_draws_actions_equally_often() -> None:
    case = make_case("raft", {"terms": 1, "entries": 0, "requests": 0, "in-flight": None})
    plan = Plan(runs=3000, steps=1, strategy=Strategy.UNIFORM)
    drawn = Counter(str(run.taken[0]) for run in record_runs(case.system, case.checked, plan))
    assert len(drawn) == 3
    assert all(abs(count - 1000) < 120 for count in drawn.values())


def test_swarm_strategy_disables_kinds() -> None:
    """Some runs have no deliveries, and others have many."""
    case = make_case("raft", {})
    plan = Plan(runs=60, steps=60, strategy=Strategy.SWARM)
    deliveries = [
        sum(action.kind == "deliver" for action in run.taken)
        for run in record_runs(case.system, case.checked, plan)
    ]
    assert min(deliveries) == 0
    assert max(deliveries) > 20


@default_and_plain
def test_weights_scale_how_often_a_kind_is_drawn(strategy: Strategy) -> None:
    case, plan = make_case("raft", {"crashes": 9}), Plan(runs=60, steps=20, strategy=strategy)
    none = walk(case.system, case.checked, evolve(plan, steps=200, weights={"crash": 0.0}))
    default = walk(case.system, case.checked, plan)
    many = walk(case.system, case.checked, evolve(plan, weights={"crash": 50.0}))
    assert none.kinds["crash"] == 0
    assert many.kinds["crash"] > default.kinds["crash"]


@default_and_plain
def test_weight_of_zero_disables_any_kind(strategy: Strategy) -> None:
    """This includes the deliveries, faults and repairs that a macro step takes without drawing a kind."""
    system = make_case("raft", {"crashes": 2, "cuts": 1, "losses": 2, "duplicates": 2}).system
    plan = Plan(runs=20, steps=60, strategy=strategy)
    taken = [kind for kind, count in walk(system, (), plan).kinds.items() if count]
    assert {"deliver", "duplicate", "lose", "crash", "restart"} <= set(taken)
    for kind in taken:
        assert 0 == walk(system, (), evolve(plan, weights={kind: 0.0})).kinds[kind], kind


@pytest.mark.deep
def test_kinds_that_exhaust_a_bound_are_rare_in_odd_runs() -> None:
    """Timeouts and crashes are enabled initially, unlike requests. An explicit weight overrides this."""
    case = make_case("raft", {"terms": 50, "crashes": 1})
    assert {"time-out": LOW_WEIGHT, "crash": LOW_WEIGHT} == default_weights(case.system)
    plan = Plan(runs=40, steps=60, strategy=Strategy.KINDS)
    runs = [Counter(action.kind for action in run.taken) for run in record_runs(case.system, (), plan)]
    even, odd = (sum(run["time-out"] for run in runs[first::2]) for first in (0, 1))
    assert even > 2 * odd
    weighted = evolve(plan, weights={"time-out": 1.0})
    runs = [Counter(action.kind for action in run.taken) for run in record_runs(case.system, (), weighted)]
    even, odd = (sum(run["time-out"] for run in runs[first::2]) for first in (0, 1))
    assert 2 * even < 3 * odd


FAST_MUTANTS = {
    Strategy.FAILURES: {"quorum-half", "vote-twice", "commit-quorum-half", "vote-not-persisted"},
    Strategy.KINDS: {"quorum-half", "vote-twice", "commit-quorum-half", "vote-not-persisted"},
    Strategy.SWARM: {"vote-twice"},
    Strategy.UNIFORM: {"vote-twice"},
}
"""The mutants tested by default. `make deep` tests every mutant with every strategy."""


@pytest.mark.stages("random-runs", "macro-steps", "wide-runs")
@pytest.mark.parametrize(
    ("strategy", "mutation"),
    [
        pytest.param(
            strategy,
            mutation,
            id=f"{strategy.value}-{mutation.mutant.name}",
            marks=[pytest.mark.deep] * (mutation.mutant.name not in FAST_MUTANTS[strategy]),
        )
        for strategy in Strategy
        for mutation in find_scenario("raft").mutation_tests
        if mutation.late is None
    ],
)
def test_finds_each_mutant(mutation: MutationTest, strategy: Strategy) -> None:
    """A run violates the property and is shrunk, and a search confirms the shortest trace."""
    plan = Plan(runs=60_000, steps=100, strategy=strategy)
    report = simulate("raft", {}, plan, mutant=mutation.mutant.name, property=mutation.killed_by)
    assert Verdict.VIOLATED == report.verdict
    assert report.trace is not None
    assert report.shortened is not None
    assert report.shortened.shortest
    shortest = manifest.read()[f"raft {mutation.mutant.name}"]["depth"]
    assert shortest == len(report.trace.actions)
    assert report.shortened.found >= report.shortened.shrunk >= shortest


@pytest.mark.parametrize(
    "mutation",
    [
        pytest.param(mutation, id=name, marks=[pytest.mark.deep] * (name not in FAST_MUTANTS[Strategy.KINDS]))
        for mutation in find_scenario("raft").mutation_tests
        for name in [mutation.mutant.name]
        if mutation.late is None
    ],
)
@default_and_plain
@pytest.mark.stages("random-runs", "macro-steps", "wide-runs")
def test_correct_protocol_passes(mutation: MutationTest, strategy: Strategy) -> None:
    plan = Plan(runs=100, steps=100, strategy=strategy)
    report = simulate("raft", mutation.parameters, plan, property=mutation.killed_by)
    assert Verdict.INCOMPLETE == report.verdict
    assert report.trace is None


def test_shrunk_run_is_1_minimal() -> None:
    """Removing any single action from a shrunk run removes the violation."""
    parameters = {"terms": 4, "crashes": 2, "losses": 2, "duplicates": 2, "in-flight": None}
    case = make_case("raft", parameters, "ack-before-fsync", "leader-completeness")
    prop = next(item for item in case.checked if item.name == "leader-completeness")
    found = walk(case.system, [prop], Plan(runs=20_000, steps=150)).violation
    assert found is not None
    shrunk = shrink(case.system, prop, found)
    assert len(shrunk.actions) < len(found.actions)
    assert is_valid_run(case.system, list(shrunk.actions))
    for omitted in range(len(shrunk.actions)):
        remaining = [*shrunk.actions[:omitted], *shrunk.actions[omitted + 1 :]]
        state, before, observations = case.system.initial(), None, []
        inspector = Inspector([prop])
        for action in remaining:
            step_result = case.system.step(state, action)
            if step_result is None or step_result[1]:
                continue
            before, state = state, step_result[0]
            observations += [*inspector.of_step(before, state), *inspector.of_state(state)]
        assert not [item for item in observations if item.is_violation]


def interrupted_search(_: Engine, *args: Any) -> Result:
    """Start a search and interrupt it immediately."""

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    return search(*args, interrupt)


@pytest.mark.parametrize(
    ("name", "replacement", "reason"),
    [
        ("CONFIRM", Limits(states=10), "the limit of 10 states"),
        ("CONFIRM", Limits(seconds=0), "the limit of 0 seconds"),
        ("Engine.search", interrupted_search, "the search was interrupted"),
    ],
)
def test_reports_why_the_trace_may_not_be_the_shortest(
    monkeypatch: pytest.MonkeyPatch, name: str, replacement: Any, reason: str
) -> None:
    monkeypatch.setattr(f"seatrial.checker.fuzzing.simulate.{name}", replacement)
    report = simulate("raft", {}, Plan(runs=2000), mutant="vote-twice", property="election-safety")
    assert report.shortened is not None
    assert not report.shortened.shortest
    text = " ".join(render_simulation(report).split())
    assert f"may not be the shortest: the search for a shorter run stopped at {reason}" in text


@default_and_plain
def test_violation_in_the_initial_state(strategy: Strategy) -> None:
    case = make_case("raft", {})
    election = next(prop for prop in case.checked if prop.name == "leader-elected")
    broken = evolve(election, kind=type(election.kind).ALWAYS, check=lambda server: f"{server.id} is there")
    result = walk(case.system, [broken], Plan(runs=10, strategy=strategy))
    assert result.violation is not None
    assert result.violation.actions == ()
    assert result.failed_run == 0


@default_and_plain
def test_interrupt_returns_partial_counts(strategy: Strategy) -> None:
    case = make_case("raft", {})

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    result = walk(case.system, case.checked, Plan(runs=200_000, steps=200, strategy=strategy), interrupt)
    assert result.interrupted
    assert 0 < result.runs < 200_000
    assert result.steps > 0


@default_and_plain
def test_time_limit(monkeypatch: pytest.MonkeyPatch, strategy: Strategy) -> None:
    case = make_case("raft", {})
    batches: list[Any] = []
    monkeypatch.setattr("seatrial.support.clock.monotonic", lambda: 0.04 * len(batches))
    plan = Plan(runs=500_000, steps=100, strategy=strategy, seconds=0.1)
    result = walk(case.system, case.checked, plan, batches.append)
    assert len(batches) == 3
    assert result.stopped_by == "the limit of 0.1 seconds"
    assert sum(result.kinds.values()) == result.steps
