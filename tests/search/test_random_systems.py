"""Differential testing: all engines agree on random scenarios, and injected engine bugs are detected."""

from collections import Counter
from collections.abc import Sequence
from itertools import permutations
from typing import Any

import pytest
from attrs import evolve
from engine_oracles import EdgeListGraph, comparable, naive_liveness_status
from random_systems import State
from sampling import sample
from test_symmetry import count_orbits, distances

from seatrial.checker.case import Case, make_case
from seatrial.checker.fuzzing import walks
from seatrial.checker.fuzzing.plan import Plan, Strategy
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.state_machine import Violated
from seatrial.checker.search.compiled.worker import WorkerPool
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.graph import Graph
from seatrial.checker.search.liveness import decision as liveness_check
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.checker.trace.file import make_trace
from seatrial.checker.trace.replay import NotPossible, replay
from seatrial.core.liveness import LivenessProperty
from seatrial.core.property import Shape, always
from seatrial.core.system import GlobalState, System

pytestmark = pytest.mark.slow

MAX_STATES = 1_000
"""Larger scenarios are skipped, because the reference engine would be too slow."""

MAX_STATES_FOR_ORBITS = 200
"""The largest state space whose symmetry orbits are counted by brute force."""

COMPILED = (Engine(), Engine(workers=2))


def compare_engines(seed: int, mutant: str | None = None) -> Counter[str]:
    """Assert that all engines agree on a scenario, and return a tally of the outcomes."""
    case = make_case(f"random_systems:seed_{seed}", {}, mutant)
    limits = Limits(deadlock=seed % 2 == 0)
    with case.checking_determinism():
        expected = Engine(REFERENCE).search(case.system, case.checked, evolve(limits, states=MAX_STATES))
        if expected.stopped_by is not None:
            return Counter(["too large"])
        for engine in COMPILED:
            assert comparable(expected) == comparable(engine.search(case.system, case.checked, limits))
        assert_replays(case, expected.violation)
        if case.system.symmetries:
            assert_agrees_under_symmetry(case, expected, limits)
        assert_agrees_with_random_runs(case, expected, seed)
        outcomes = Counter(f"liveness {status}" for status in liveness_statuses(case).values())
        return outcomes + Counter({expected.verdict.value: 1, "states": expected.states})


def assert_replays(case: Case, violation: Violation | None) -> None:
    """Assert that replaying a violation's trace reproduces it."""
    if violation is not None:
        replayed = replay(make_trace(case.name, case.parameters, case.mutant, case.system, violation))
        assert violation.message == replayed.finding


def assert_agrees_under_symmetry(case: Case, expected: Result, limits: Limits) -> None:
    """Assert that symmetry reduction changes only the state count."""
    for workers in (1, 2):
        result = Engine(workers=workers, symmetric=True).search(case.system, case.checked, limits)
        for field in ("verdict", "depth", "violated", "bounds_reached", "evaluated"):
            assert getattr(expected, field) == getattr(result, field), field
        assert sorted(expected.witnesses) == sorted(result.witnesses)
        assert_replays(case, result.violation)
        if expected.violation is None:
            assert expected.states == result.unreduced_states
            assert expected.states > MAX_STATES_FOR_ORBITS or result.states == count_orbits(case.system)
        else:
            assert result.violation is not None
            assert len(expected.violation.actions) == len(result.violation.actions)


def assert_agrees_with_random_runs(case: Case, expected: Result, seed: int) -> None:
    """Assert that random runs find nothing that a search misses, and no shorter counterexample."""
    plain = (Strategy.KINDS, Strategy.UNIFORM, Strategy.SWARM)[seed % 3]
    violations, seen = [], set()
    for strategy in (Strategy.FAILURES, plain):
        simulation = walks.walk(case.system, case.checked, Plan(20, 15, seed, strategy))
        violations.append(simulation.violation)
        seen |= {name for name, runs in (*simulation.witnesses.items(), *simulation.kinds.items()) if runs}
    if seed % 10 == 0:
        try:
            for run in sample(case.system, case.checked, runs=2, steps=3, seed=seed):
                seen |= {*run.witnesses, *run.taken}
        except Violated as violated:
            violations.append(violated.violation)
    if expected.verdict is Verdict.HOLDS:
        assert seen <= {*expected.witnesses, *expected.taken}
    for violation in filter(None, violations):
        prop = next(prop for prop in case.checked if prop.name == violation.property)
        shrunk = shrink(case.system, prop, violation)
        result = Engine().search(case.system, [prop], Limits(depth=len(shrunk.actions)))
        assert result.violation is not None
        assert len(result.violation.actions) <= len(shrunk.actions) <= len(violation.actions)
        for counterexample in (violation, shrunk, result.violation):
            assert_replays(case, counterexample)


def liveness_statuses(case: Case) -> dict[str, str]:
    """Assert that all engines agree on liveness, and return each property's status."""
    witnesses = [prop for prop in case.checked if prop.is_witness]
    result, graph = Engine(REFERENCE).explore(case.system, witnesses, Limits(states=MAX_STATES))
    if graph is None:
        return {}
    expected = liveness_check.check_liveness(result, graph, case.liveness)
    assert_replays(case, expected.violation)
    for engine in COMPILED:
        result, compiled_graph = engine.explore(case.system, witnesses)
        assert compiled_graph is not None
        assert comparable(expected) == comparable(
            liveness_check.check_liveness(result, compiled_graph, case.liveness)
        )
    if graph.size <= 6:
        assert {prop.name: brute_force_status(graph, prop) for prop in case.liveness} == expected.liveness
    return dict(expected.liveness)


def brute_force_status(graph: Graph, prop: LivenessProperty) -> str:
    """Return a liveness property's status in a small graph, according to the brute-force checker."""
    steps = zip(graph.sources().tolist(), map(str, graph.labels), graph.targets.tolist(), strict=True)
    forbidden = tuple((state, str(label)) for state, label in graph.pruned.tolist())
    weak, strong = (
        frozenset(str(label) for label, action in enumerate(graph.actions) if action.kind in kinds)
        for kinds in (prop.fairness.weak, prop.fairness.strong)
    )
    assert prop.trigger is not None
    goal, trigger = (
        frozenset(states.nonzero()[0].tolist())
        for states in (graph.evaluate(prop, prop.unmet_goal), ~graph.evaluate(prop, prop.trigger))
    )
    simple = EdgeListGraph(graph.size, tuple(steps), forbidden)
    return naive_liveness_status(simple, prop.when.value, goal, trigger, weak, strong)


@pytest.mark.parametrize(
    "seeds", [range(12, 25), pytest.param([*range(12), *range(25, 400)], marks=pytest.mark.deep)]
)
def test_all_engines_agree(seeds: Sequence[int]) -> None:
    """The engines agree with and without mutation, and the scenarios cover every outcome."""
    outcomes = {(seed, mutant): compare_engines(seed, mutant) for seed in seeds for mutant in (None, "other")}
    totals = sum(outcomes.values(), Counter[str]())
    liveness = (f"liveness {status}" for status in ("holds", "violated", "undetermined"))
    assert all(totals[status] for status in ("holds", "violated", "deadlock", *liveness)), totals
    assert sum(outcomes[seed, None] != outcomes[seed, "other"] for seed in seeds) > len(seeds) / 4
    assert totals["too large"] < len(seeds) / 4


@pytest.mark.parametrize("seed", [0, 1, *range(3, 10)])  # 2 has too many states
def test_forbidden_state_is_found_at_its_depth(seed: int) -> None:
    system = make_case(f"random_systems:seed_{seed}", {}).system

    def numbers(states: tuple[State, ...]) -> list[int]:
        return sorted(local.number for local in states if isinstance(local, State))

    farthest = numbers([*distances(system)][-1].locals)
    steps = next(steps for state, steps in distances(system).items() if numbers(state.locals) == farthest)

    @always(Shape.ALL, State, cites="")
    def forbidden(states: tuple[State, ...]) -> str | None:
        return "the forbidden state is reached" if numbers(states) == farthest else None

    symmetric = [Engine(symmetric=True)] if system.symmetries else []
    for engine in (Engine(REFERENCE), *COMPILED, *symmetric):
        violation = engine.search(system, [forbidden]).violation
        assert violation is not None
        assert steps == len(violation.actions)
    for strategy in (Strategy.FAILURES, Strategy.KINDS):
        simulated = walks.walk(system, [forbidden], Plan(runs=20_000, steps=60, strategy=strategy)).violation
        assert simulated is not None
        assert len(shrink(system, forbidden, simulated).actions) >= steps


def drops_actions(system: System, state: GlobalState) -> list[Any]:
    """Return only the first six enabled actions."""
    return list(ACTIONS(system, state))[:6]


def drops_states(pool: WorkerPool, visited: Any) -> None:
    """Mark only the first six new states of each worker as new."""
    ADMIT(pool, visited)
    for worker in pool.workers:
        worker.fresh[worker.fresh.cumsum() > 6] = False


ACTIONS, ADMIT, FAIR_PARTS, TABLE = (
    System.actions,
    WorkerPool.insert_successors,
    liveness_check.find_fair_components,
    walks.Table,
)
INJECTED_BUGS: dict[str, Any] = {
    "seatrial.core.system.System.actions": drops_actions,
    "seatrial.checker.search.compiled.worker.WorkerPool.insert_successors": drops_states,
    # A subset of the permutations that is not closed under composition.
    "seatrial.checker.search.compiled.symmetry.permutations": lambda group: [*permutations(group)][:3],
    # Actions pruned by a bound lose their fairness obligation.
    "seatrial.checker.search.liveness.decision.find_fair_components": lambda *args, pruned, visit: FAIR_PARTS(
        *args, pruned=pruned[:0], visit=visit
    ),
    # Random runs ignore the bounds.
    "seatrial.checker.fuzzing.walks.Table": lambda system, *args: TABLE(evolve(system, bounds=()), *args),
}
"""Buggy replacements, keyed by the import path to patch."""


@pytest.mark.parametrize("target", INJECTED_BUGS)
def test_injected_bug_is_detected(target: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(target, INJECTED_BUGS[target])
    with pytest.raises((AssertionError, NotPossible)):
        sum(map(compare_engines, (16, *range(16))), Counter())  # 16 is the first that needs every permutation
