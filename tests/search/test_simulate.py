"""Random simulation: runs are valid and reproducible, and their statistics are correct."""

from collections import Counter
from typing import Any

import manifest
import numpy as np
import pytest
from attrs import evolve
from hypothesis import given
from random_systems import scenarios
from toys import Count, Tick, counters, reaches

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.plan import LOW_WEIGHT, Plan, Strategy, default_weights
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.simulate import simulate
from seatrial.checker.fuzzing.walks import _Walker, walk
from seatrial.checker.render.text.simulation import render_simulation
from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.core.catalogue import find_scenario
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Property, Shape, always, sometimes
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.system import Action, ActionKind, System


def actions_of(system: System, properties: tuple[Property, ...], plan: Plan, run: int) -> list[Any]:
    """Repeat one run and return its actions, which may be fewer than the plan's steps."""
    walker = _Walker(system, properties, plan, lambda _: None)
    walker.state[0] = run
    walker._walk(run + 1)
    return [walker.tables.actions[aid] for aid in walker.record[: int(walker.kinds.sum())]]


def is_valid_run(system: System, actions: list[Any]) -> bool:
    """Return whether each action is enabled and within the bounds where it is taken."""
    state = system.initial()
    for action in actions:
        step_result = system.step(state, action)
        if step_result is None or step_result[1]:
            return False
        state = step_result[0]
    return True


def witnesses_of(system: System, properties: tuple[Property, ...], actions: list[Any]) -> set[str]:
    """Return the names of the properties that a run triggers, without using the compiled engine."""
    return {observation.prop.name for observation in Inspector(properties).of_run(system, actions)}


@given(scenarios())
def test_simulates_any_system(scenario: Scenario) -> None:
    """Runs take only enabled actions, and the result reports exactly their witnesses and violations."""
    system, properties = scenario.build({}, None), scenario.properties
    plan = Plan(runs=6, steps=12, seed=1, strategy=Strategy.UNIFORM)
    result = walk(system, properties, plan)
    seen: Counter[str] = Counter()
    for run in range(result.runs):
        actions = actions_of(system, properties, plan, run)
        if result.failed_run == run:
            assert result.violation is not None
            assert list(result.violation.actions) == actions[: len(result.violation.actions)]
            actions = list(result.violation.actions)
        assert is_valid_run(system, actions)
        violations = {s.prop.name for s in Inspector(properties).of_run(system, actions) if s.is_violation}
        assert bool(violations) == (result.failed_run == run)
        seen.update(witnesses_of(system, properties, actions))
    if result.violation is None:
        assert result.witnesses == {name: seen[name] for name in result.witnesses}


@pytest.mark.parametrize("strategy", list(Strategy))
def test_witnesses_are_counted_by_run(strategy: Strategy) -> None:
    """The counts match those from replaying every run."""
    case = make_case("raft", {"crashes": 1, "cuts": 1})
    plan = Plan(runs=25, steps=60, seed=3, strategy=strategy)
    result = walk(case.system, case.checked, plan)
    seen: Counter[str] = Counter()
    kinds: Counter[str] = Counter()
    for run in range(plan.runs):
        actions = actions_of(case.system, case.checked, plan, run)
        assert is_valid_run(case.system, actions)
        seen.update(witnesses_of(case.system, case.checked, actions))
        kinds.update(action.kind for action in actions)
    assert result.witnesses == {name: seen[name] for name in result.witnesses}
    assert result.kinds == {name: kinds[name] for name in result.kinds}
    assert result.steps == kinds.total()


def rings(count: int) -> System:
    """Return clocks that count modulo 3. All local steps are memoized long before all states are seen."""
    ids = tuple(ProcessId(f"c{number}") for number in range(count))
    ticks = tuple(Action("tick", ((clock, Tick()),), description=f"{clock} ticks") for clock in ids)
    kinds = (ActionKind("tick", "a clock ticks", ticks),)
    return System(ids, (Count(),) * count, lambda _, local, __: Outcome(Count((local.number + 1) % 3)), kinds)


def all_at_two(clocks: tuple[Count, ...]) -> str | None:
    """Return a message if all clocks show two."""
    return "all show two" if all(clock.number == 2 for clock in clocks) else None


def test_late_witness_is_counted_in_later_runs() -> None:
    """The witness is first reached long after all local steps have been memoized."""
    system, properties = rings(5), (sometimes(Shape.ALL, Count)(all_at_two),)
    plan = Plan(runs=200, steps=40)
    walker = _Walker(system, properties, plan, lambda _: None)
    seen = 0
    for run in range(plan.runs):
        walked = int(walker.kinds.sum())
        walker._walk(run + 1)
        actions = [walker.tables.actions[aid] for aid in walker.record[: int(walker.kinds.sum()) - walked]]
        seen += bool(witnesses_of(system, properties, actions))
    assert seen > 1
    assert {"all-at-two": seen} == walk(system, properties, plan).witnesses


def test_nothing_is_counted_after_the_violation() -> None:
    """The counts stop at the violating step, even if the kernel ran far beyond it."""
    system, properties = rings(5), (always(Shape.ALL, Count, cites="")(all_at_two),)
    result = walk(system, properties, Plan(runs=200, steps=40))
    assert result.violation is not None
    assert result.failed_run is not None
    assert result.failed_run > 0
    assert result.failed_run + 1 == result.runs
    assert result.failed_run * 40 + len(result.violation.actions) == result.steps
    assert {"tick": result.steps} == result.kinds


def witnesses(count: int) -> tuple[Property, ...]:
    """Return `count` witnesses: a counter reaches 1, reaches 2, and so on."""
    return tuple(evolve(reaches(number), name=f"reaches-{number}") for number in range(1, count + 1))


def test_maximum_number_of_witnesses() -> None:
    result = walk(counters(63), witnesses(63), Plan(runs=3, steps=100))
    assert dict.fromkeys((prop.name for prop in witnesses(63)), 3) == result.witnesses


def test_too_many_witnesses_are_rejected() -> None:
    with pytest.raises(
        WrongUsage, match="there are 64 witnesses, but the compiled engine supports at most 63"
    ):
        walk(counters(1), witnesses(64), Plan())


def test_system_without_actions_has_empty_runs() -> None:
    result = walk(System((), (), lambda *_: None, ()), (), Plan(runs=3))
    assert (3, 0, {}) == (result.runs, result.steps, result.kinds)


def test_seed_determines_the_runs() -> None:
    case = make_case("raft", {})
    first, second, other = (
        walk(case.system, case.checked, Plan(runs=200, steps=50, seed=seed)) for seed in (5, 5, 6)
    )
    assert first.kinds == second.kinds
    assert first.witnesses == second.witnesses
    assert first.kinds != other.kinds


def test_uniform_strategy_draws_actions_equally_often() -> None:
    case = make_case("raft", {"terms": 1, "entries": 0, "requests": 0, "in-flight": None})
    plan = Plan(runs=3000, steps=1, strategy=Strategy.UNIFORM)
    walker = _Walker(case.system, case.checked, plan, lambda _: None)
    drawn: Counter[str] = Counter()
    for run in range(plan.runs):
        walker.state[0] = run
        walker._walk(run + 1)
        drawn[str(walker.tables.actions[walker.record[0]])] += 1
    assert len(drawn) == 3
    assert all(abs(count - 1000) < 120 for count in drawn.values())


def test_swarm_strategy_disables_kinds() -> None:
    """Some runs have no deliveries, and others have many."""
    case = make_case("raft", {})
    plan = Plan(runs=60, steps=60, strategy=Strategy.SWARM)
    deliveries = [
        sum(action.kind == "deliver" for action in actions_of(case.system, case.checked, plan, run))
        for run in range(plan.runs)
    ]
    assert min(deliveries) == 0
    assert max(deliveries) > 20


def test_weights_scale_how_often_a_kind_is_drawn() -> None:
    case = make_case("raft", {"crashes": 9})
    none = walk(case.system, case.checked, Plan(runs=200, weights={"crash": 0.0}))
    default = walk(case.system, case.checked, Plan(runs=200, steps=20))
    many = walk(case.system, case.checked, Plan(runs=200, steps=20, weights={"crash": 50.0}))
    assert none.kinds["crash"] == 0
    assert many.kinds["crash"] > default.kinds["crash"]


@pytest.mark.deep
def test_kinds_that_exhaust_a_bound_are_rare_in_odd_runs() -> None:
    """Timeouts and crashes are enabled initially, unlike requests. An explicit weight overrides this."""
    case = make_case("raft", {"terms": 50, "crashes": 1})
    assert {"time-out": LOW_WEIGHT, "crash": LOW_WEIGHT} == default_weights(case.system)
    plan = Plan(runs=40, steps=60)
    runs = [
        Counter(action.kind for action in actions_of(case.system, (), plan, run)) for run in range(plan.runs)
    ]
    even, odd = (sum(run["time-out"] for run in runs[first::2]) for first in (0, 1))
    assert even > 2 * odd
    weighted = evolve(plan, weights={"time-out": 1.0})
    runs = [
        Counter(action.kind for action in actions_of(case.system, (), weighted, run))
        for run in range(plan.runs)
    ]
    even, odd = (sum(run["time-out"] for run in runs[first::2]) for first in (0, 1))
    assert 2 * even < 3 * odd


FAST_MUTANTS = {
    Strategy.KINDS: {"quorum-half", "vote-twice", "commit-quorum-half", "vote-not-persisted"},
    Strategy.SWARM: {"vote-twice"},
    Strategy.UNIFORM: {"vote-twice"},
}
"""The mutants tested by default. `make deep` tests every mutant with every strategy."""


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
def test_correct_protocol_passes(mutation: MutationTest) -> None:
    report = simulate("raft", mutation.parameters, Plan(runs=2000, steps=100), property=mutation.killed_by)
    # Bounds that suffice to kill a mutant may leave witnesses unreachable.
    assert report.verdict in {Verdict.INCOMPLETE, Verdict.VACUOUS}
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


def test_violation_in_the_initial_state() -> None:
    case = make_case("raft", {})
    election = next(prop for prop in case.checked if prop.name == "leader-elected")
    broken = evolve(election, kind=type(election.kind).ALWAYS, check=lambda server: f"{server.id} is there")
    result = walk(case.system, [broken], Plan(runs=10))
    assert result.violation is not None
    assert result.violation.actions == ()
    assert result.failed_run == 0


def test_interrupt_returns_partial_counts() -> None:
    case = make_case("raft", {})

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    result = walk(case.system, case.checked, Plan(runs=200_000, steps=200), interrupt)
    assert result.interrupted
    assert 0 < result.runs < 200_000
    assert result.steps > 0


def test_time_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    case = make_case("raft", {})
    batches: list[Any] = []
    monkeypatch.setattr("seatrial.checker.clock.monotonic", lambda: 0.04 * len(batches))
    result = walk(case.system, case.checked, Plan(runs=500_000, steps=100, seconds=0.1), batches.append)
    assert len(batches) == 3
    assert result.stopped_by == "the limit of 0.1 seconds"
    assert np.sum(list(result.kinds.values())) == result.steps
