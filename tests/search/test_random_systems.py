"""Scenarios drawn at random, put through every engine: all come to the same, and a planted bug is seen."""

from collections import Counter
from collections.abc import Sequence
from itertools import permutations
from typing import Any

import pytest
from attrs import evolve
from engines import Plain, comparable, standing
from random_systems import State
from test_symmetry import distances, orbits

from seatrial.checker.case import Case, make_case
from seatrial.checker.search.compiled import walks
from seatrial.checker.search.compiled.worker import Crew
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.liveness import settle as settling
from seatrial.checker.search.liveness.graph import Graph
from seatrial.checker.search.shrink import shrink
from seatrial.checker.search.simulation import Plan, Strategy
from seatrial.checker.search.state_machine import Violated, sample
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.checker.trace.file import make_trace
from seatrial.checker.trace.replay import NotPossible, replay
from seatrial.core.liveness import LivenessProperty
from seatrial.core.property import Shape, always
from seatrial.core.system import System, World

MOST = 1_000
"""What has more states is left out: the reference search would take the time of many others."""

FEW = 200
"""Of up to so many states the classes under renaming are counted one by one."""

COMPILED = (Engine(), Engine(workers=2))


def all_agree(seed: int, mutant: str | None = None) -> Counter[str]:
    """Put a scenario through every engine and assert that they agree; return what they come to."""
    case = make_case(f"random_systems:seed_{seed}", {}, mutant)
    limits = Limits(deadlock=seed % 2 == 0)
    with case.confirming():
        expected = Engine(REFERENCE).search(case.system, case.checked, evolve(limits, states=MOST))
        if expected.stopped_by is not None:
            return Counter(["too large"])
        for engine in COMPILED:
            assert comparable(expected) == comparable(engine.search(case.system, case.checked, limits))
        assert_replays(case, expected.violation)
        if case.system.symmetries:
            assert_agrees_under_symmetry(case, expected, limits)
        assert_agrees_with_random_runs(case, expected, seed)
        came_to = Counter(f"in the end {standing}" for standing in standings(case).values())
        return came_to + Counter({expected.verdict.value: 1, "states": expected.states})


def assert_replays(case: Case, violation: Violation | None) -> None:
    """Assert that the trace of a violation shows it again."""
    if violation is not None:
        again = replay(make_trace(case.name, case.parameters, case.mutant, case.system, violation))
        assert violation.finding == again.finding


def assert_agrees_under_symmetry(case: Case, expected: Result, limits: Limits) -> None:
    """Assert that with renamed states counted once all else is as without."""
    for workers in (1, 2):
        result = Engine(workers=workers, symmetric=True).search(case.system, case.checked, limits)
        for same in ("verdict", "depth", "violated", "bounds_reached", "asked"):
            assert getattr(expected, same) == getattr(result, same), same
        assert sorted(expected.witnesses) == sorted(result.witnesses)
        assert_replays(case, result.violation)
        if expected.violation is None:
            assert expected.states == result.stands_for
            assert expected.states > FEW or result.states == orbits(case.system)
        else:
            assert result.violation is not None
            assert len(expected.violation.actions) == len(result.violation.actions)


def assert_agrees_with_random_runs(case: Case, expected: Result, seed: int) -> None:
    """Assert that random runs see nothing that a search does not, and shrink to what it finds, or more."""
    simulation = walks.walk(case.system, case.checked, Plan(20, 15, seed, [*Strategy][seed % 3]))
    found = [simulation.violation]
    seen = {name for name, runs in (*simulation.witnesses.items(), *simulation.kinds.items()) if runs}
    if seed % 10 == 0:
        try:
            for run in sample(case.system, case.checked, runs=3, steps=8, seed=seed):
                seen |= {*run.witnesses, *run.kinds()}
        except Violated as violated:
            found.append(violated.violation)
    if expected.verdict is Verdict.HOLDS:
        assert seen <= {*expected.witnesses, *expected.taken}
    for violation in filter(None, found):
        stated = next(one for one in case.checked if one.name == violation.property)
        shrunk = shrink(case.system, stated, violation)
        result = Engine().search(case.system, [stated], Limits(depth=len(shrunk.actions)))
        assert result.violation is not None
        assert len(result.violation.actions) <= len(shrunk.actions) <= len(violation.actions)
        for one in (violation, shrunk, result.violation):
            assert_replays(case, one)


def standings(case: Case) -> dict[str, str]:
    """Return how each liveness property stands, and assert that whoever settles it says the same."""
    witnesses = [one for one in case.checked if one.is_witness]
    result, graph = Engine(REFERENCE).explore(case.system, witnesses, Limits(states=MOST))
    if graph is None:
        return {}
    expected = settling.settle(result, graph, case.liveness)
    assert_replays(case, expected.violation)
    for engine in COMPILED:
        result, same = engine.explore(case.system, witnesses)
        assert same is not None
        assert comparable(expected) == comparable(settling.settle(result, same, case.liveness))
    if graph.size <= 6:
        assert {one.name: by_trying_everything(graph, one) for one in case.liveness} == expected.liveness
    return dict(expected.liveness)


def by_trying_everything(graph: Graph, stated: LivenessProperty) -> str:
    """Return how a liveness property stands in a graph of a few states, by the plain checker."""
    steps = zip(graph.sources().tolist(), map(str, graph.labels), graph.targets.tolist(), strict=True)
    forbidden = tuple((world, str(label)) for world, label in graph.forbidden.tolist())
    weak, strong = (
        frozenset(str(label) for label, action in enumerate(graph.actions) if action.kind in kinds)
        for kinds in (stated.fairness.weak, stated.fairness.strong)
    )
    assert stated.trigger is not None
    goal, trigger = (
        frozenset(states.nonzero()[0].tolist())
        for states in (graph.ask(stated, stated.lack), ~graph.ask(stated, stated.trigger))
    )
    plain = Plain(graph.size, tuple(steps), forbidden)
    return standing(plain, stated.when.value, goal, trigger, weak, strong)


@pytest.mark.parametrize(
    "seeds", [range(12, 25), pytest.param([*range(12), *range(25, 1000)], marks=pytest.mark.deep)]
)
def test_all_engines_agree(seeds: Sequence[int]) -> None:
    """Whatever is drawn, mutated or not, all engines come to the same, and not always to one thing."""
    came_to = {(seed, mutant): all_agree(seed, mutant) for seed in seeds for mutant in (None, "other")}
    counted = sum(came_to.values(), Counter[str]())
    in_the_end = (f"in the end {one}" for one in ("holds", "violated", "undetermined"))
    assert all(counted[one] for one in ("holds", "violated", "deadlock", *in_the_end)), counted
    assert sum(came_to[seed, None] != came_to[seed, "other"] for seed in seeds) > len(seeds) / 4
    assert counted["too large"] < len(seeds) / 4


@pytest.mark.parametrize("seed", [0, 1, *range(3, 10)])  # 2 has too many states
def test_a_planted_state_is_found_at_its_depth(seed: int) -> None:
    """A state that is forbidden is found by each engine, by a run of as many steps as lead to it."""
    system = make_case(f"random_systems:seed_{seed}", {}).system

    def numbers(states: tuple[State, ...]) -> list[int]:
        return sorted(one.number for one in states if isinstance(one, State))

    farthest = numbers([*distances(system)][-1].locals)
    steps = next(steps for world, steps in distances(system).items() if numbers(world.locals) == farthest)

    @always(Shape.ALL, State, cites="")
    def planted(states: tuple[State, ...]) -> str | None:
        return "it is there" if numbers(states) == farthest else None

    renaming = [Engine(symmetric=True)] if system.symmetries else []
    for engine in (Engine(REFERENCE), *COMPILED, *renaming):
        violation = engine.search(system, [planted]).violation
        assert violation is not None
        assert steps == len(violation.actions)
    found = walks.walk(system, [planted], Plan(runs=20_000, steps=60)).violation
    assert found is not None
    assert len(shrink(system, planted, found).actions) >= steps


def forgets_a_step(system: System, world: World) -> list[Any]:
    """Return what can happen in a state, but not the last of many."""
    return list(ACTIONS(system, world))[:6]


def forgets_a_state(crew: Crew, visited: Any) -> None:
    """Mark what is new, but not the last of many."""
    ADMIT(crew, visited)
    for worker in crew.workers:
        worker.fresh[worker.fresh.cumsum() > 6] = False


ACTIONS, ADMIT, FAIR_PARTS, TABLES = System.actions, Crew.admit, settling.fair_parts, walks.Tables
PLANTED: dict[str, Any] = {
    "seatrial.core.system.System.actions": forgets_a_step,
    "seatrial.checker.search.compiled.worker.Crew.admit": forgets_a_state,
    # Only some renamings: two of them, one after the other, are none of them.
    "seatrial.checker.search.compiled.symmetry.permutations": lambda group: [*permutations(group)][:3],
    # What only a bound forbids is no longer owed.
    "seatrial.checker.search.liveness.settle.fair_parts": lambda *given, owed, visit: FAIR_PARTS(
        *given, owed=owed[:0], visit=visit
    ),
    # Random runs that go beyond the bounds.
    "seatrial.checker.search.compiled.walks.Tables": lambda system, *given: TABLES(
        evolve(system, bounds=()), *given
    ),
}
"""Bugs in the engines, by what they replace."""


@pytest.mark.parametrize("where", PLANTED)
def test_a_planted_bug_is_seen(where: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """With a bug in one of the engines, they soon disagree."""
    monkeypatch.setattr(where, PLANTED[where])
    with pytest.raises((AssertionError, NotPossible)):
        sum(map(all_agree, range(50)), Counter())
