"""Simulation: the runs are real, the same for the same seed, and what they reach is counted right."""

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
from seatrial.checker.render.text.simulation import render_simulation
from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.compiled.walks import _Walker, walk
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.shrink import shrink
from seatrial.checker.search.simulation import SELDOM, Plan, Strategy, usual_weights
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.checker.simulate import simulate
from seatrial.core.catalogue import find_scenario
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Property, Shape, always, sometimes
from seatrial.core.scenario import Hunt, Scenario
from seatrial.core.system import Action, ActionKind, System


def actions_of(system: System, stated: tuple[Property, ...], plan: Plan, run: int) -> list[Any]:
    """Walk one run again, and return its actions; it may end before the plan's steps are taken."""
    walker = _Walker(system, stated, plan, lambda _: None)
    walker.state[0] = run
    walker._walk(run + 1)
    return [walker.tables.actions[aid] for aid in walker.record[: int(walker.kinds.sum())]]


def is_a_run(system: System, actions: list[Any]) -> bool:
    """Return whether each action is enabled and within the bounds where it is taken."""
    world = system.initial()
    for action in actions:
        stepped = system.step(world, action)
        if stepped is None or stepped[1]:
            return False
        world = stepped[0]
    return True


def witnesses_of(system: System, stated: tuple[Property, ...], actions: list[Any]) -> set[str]:
    """Return what a run sees, by the model and the properties alone."""
    return {one.stated.name for one in Inspector(stated).of_run(system, actions)}


@given(scenarios())
def test_walks_any_system(scenario: Scenario) -> None:
    """In any system a walk takes enabled actions only, and reports what its runs see, no more, no less."""
    system, stated = scenario.build({}, None), scenario.properties
    plan = Plan(runs=6, steps=12, seed=1, strategy=Strategy.UNIFORM)
    result = walk(system, stated, plan)
    seen: Counter[str] = Counter()
    for run in range(result.runs):
        actions = actions_of(system, stated, plan, run)
        if result.failed_run == run:
            assert result.violation is not None
            assert list(result.violation.actions) == actions[: len(result.violation.actions)]
            actions = list(result.violation.actions)
        assert is_a_run(system, actions)
        objections = {s.stated.name for s in Inspector(stated).of_run(system, actions) if s.is_violation}
        assert bool(objections) == (result.failed_run == run)
        seen.update(witnesses_of(system, stated, actions))
    if result.violation is None:
        assert result.witnesses == {name: seen[name] for name in result.witnesses}


@pytest.mark.parametrize("strategy", list(Strategy))
def test_witnesses_are_counted_by_run(strategy: Strategy) -> None:
    """The number of runs that reached each witness is what replaying every run finds."""
    case = make_case("raft", {"crashes": 1, "cuts": 1})
    plan = Plan(runs=25, steps=60, seed=3, strategy=strategy)
    result = walk(case.system, case.checked, plan)
    seen: Counter[str] = Counter()
    kinds: Counter[str] = Counter()
    for run in range(plan.runs):
        actions = actions_of(case.system, case.checked, plan, run)
        assert is_a_run(case.system, actions)
        seen.update(witnesses_of(case.system, case.checked, actions))
        kinds.update(action.kind for action in actions)
    assert result.witnesses == {name: seen[name] for name in result.witnesses}
    assert result.kinds == {name: kinds[name] for name in result.kinds}
    assert result.steps == kinds.total()


def rings(count: int) -> System:
    """Return clocks that each go 0, 1, 2, 0, …: soon every reaction is known, long before every world is."""
    who = tuple(ProcessId(f"c{number}") for number in range(count))
    ticks = tuple(Action("tick", ((clock, Tick()),), sentence=f"{clock} ticks") for clock in who)
    kinds = (ActionKind("tick", "one ticks", ticks),)
    return System(who, (Count(),) * count, lambda _, at, __: Outcome(Count((at.number + 1) % 3)), kinds)


def all_at_two(clocks: tuple[Count, ...]) -> str | None:
    """Say when all clocks show two."""
    return "all show two" if all(clock.number == 2 for clock in clocks) else None


def test_a_witness_that_is_first_seen_late_counts_for_every_later_run() -> None:
    """When all reactions are known long since, what is seen anew counts for the next runs, too."""
    system, stated = rings(5), (sometimes(Shape.ALL, Count)(all_at_two),)
    plan = Plan(runs=200, steps=40)
    walker = _Walker(system, stated, plan, lambda _: None)
    seen = 0
    for run in range(plan.runs):
        walked = int(walker.kinds.sum())
        walker._walk(run + 1)
        actions = [walker.tables.actions[aid] for aid in walker.record[: int(walker.kinds.sum()) - walked]]
        seen += bool(witnesses_of(system, stated, actions))
    assert seen > 1
    assert {"all-at-two": seen} == walk(system, stated, plan).witnesses


def test_nothing_is_counted_after_the_step_that_fails() -> None:
    """Runs, steps and kinds are those up to the objection, even where it was far from any halt."""
    system, stated = rings(5), (always(Shape.ALL, Count, cites="")(all_at_two),)
    result = walk(system, stated, Plan(runs=200, steps=40))
    assert result.violation is not None
    assert result.failed_run is not None
    assert result.failed_run > 0
    assert result.failed_run + 1 == result.runs
    assert result.failed_run * 40 + len(result.violation.actions) == result.steps
    assert {"tick": result.steps} == result.kinds


def witnesses(count: int) -> tuple[Property, ...]:
    """Return so many witnesses: that a counter reaches 1, that it reaches 2, and so on."""
    return tuple(evolve(reaches(number), name=f"reaches-{number}") for number in range(1, count + 1))


def test_as_many_witnesses_as_there_is_room_for() -> None:
    """Of 63 witnesses each is counted, the last, too."""
    result = walk(counters(63), witnesses(63), Plan(runs=3, steps=100))
    assert dict.fromkeys((stated.name for stated in witnesses(63)), 3) == result.witnesses


def test_too_many_witnesses_are_refused() -> None:
    """More witnesses than there are bits for are refused with a sentence, not with an overflow."""
    with pytest.raises(WrongUsage, match="there are 64 witnesses; the compiled engine takes 63"):
        walk(counters(1), witnesses(64), Plan())


def test_nothing_can_happen() -> None:
    """In a system without a single kind of action, each run is over before its first step."""
    result = walk(System((), (), lambda *_: None, ()), (), Plan(runs=3))
    assert (3, 0, {}) == (result.runs, result.steps, result.kinds)


def test_the_seed_decides() -> None:
    """The same plan gives the same runs; another seed gives others."""
    case = make_case("raft", {})
    once, again, other = (
        walk(case.system, case.checked, Plan(runs=200, steps=50, seed=seed)) for seed in (5, 5, 6)
    )
    assert once.kinds == again.kinds
    assert once.witnesses == again.witnesses
    assert once.kinds != other.kinds


def test_uniform_is_uniform() -> None:
    """Each of the actions that are enabled in a world is drawn as often as any other."""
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


def test_swarm_leaves_kinds_out() -> None:
    """Under swarm, some runs have no delivery at all, and others have many."""
    case = make_case("raft", {})
    plan = Plan(runs=60, steps=60, strategy=Strategy.SWARM)
    deliveries = [
        sum(action.kind == "deliver" for action in actions_of(case.system, case.checked, plan, run))
        for run in range(plan.runs)
    ]
    assert min(deliveries) == 0
    assert max(deliveries) > 20


def test_weights_are_factors() -> None:
    """A kind with the weight 0 is never taken, and one with a large weight more often."""
    case = make_case("raft", {"crashes": 9})
    none = walk(case.system, case.checked, Plan(runs=200, weights={"crash": 0.0}))
    plain = walk(case.system, case.checked, Plan(runs=200, steps=20))
    many = walk(case.system, case.checked, Plan(runs=200, steps=20, weights={"crash": 50.0}))
    assert none.kinds["crash"] == 0
    assert many.kinds["crash"] > plain.kinds["crash"]


@pytest.mark.deep
def test_what_uses_up_a_bound_at_once_is_rare_in_every_other_run() -> None:
    """Time-outs and crashes are possible from the first state on, requests are not; a weight overrides."""
    case = make_case("raft", {"terms": 50, "crashes": 1})
    assert {"time-out": SELDOM, "crash": SELDOM} == usual_weights(case.system)
    plan = Plan(runs=40, steps=60)
    runs = [Counter(one.kind for one in actions_of(case.system, (), plan, run)) for run in range(plan.runs)]
    often, seldom = (sum(run["time-out"] for run in runs[first::2]) for first in (0, 1))
    assert often > 2 * seldom
    told = evolve(plan, weights={"time-out": 1.0})
    runs = [Counter(one.kind for one in actions_of(case.system, (), told, run)) for run in range(plan.runs)]
    often, seldom = (sum(run["time-out"] for run in runs[first::2]) for first in (0, 1))
    assert 2 * often < 3 * seldom


QUICK = {
    Strategy.KINDS: {"quorum-half", "vote-twice", "commit-quorum-half", "vote-not-persisted"},
    Strategy.SWARM: {"vote-twice"},
    Strategy.UNIFORM: {"vote-twice"},
}
"""What is looked for each time; `make deep` looks for each mutant with each strategy."""


@pytest.mark.parametrize(
    ("strategy", "hunt"),
    [
        pytest.param(
            strategy,
            hunt,
            id=f"{strategy.value}-{hunt.mutant.name}",
            marks=[pytest.mark.deep] * (hunt.mutant.name not in QUICK[strategy]),
        )
        for strategy in Strategy
        for hunt in find_scenario("raft").hunts
        if hunt.late is None
    ],
)
def test_finds_each_mutant(hunt: Hunt, strategy: Strategy) -> None:
    """Each mutant fails in some run, which is shrunk, and a search confirms the shortest trace."""
    plan = Plan(runs=60_000, steps=100, strategy=strategy)
    report = simulate("raft", {}, plan, mutant=hunt.mutant.name, property=hunt.killed_by)
    assert Verdict.VIOLATED == report.verdict
    assert report.trace is not None
    assert report.shortened is not None
    assert report.shortened.shortest
    shortest = manifest.read()[f"raft {hunt.mutant.name}"]["depth"]
    assert shortest == len(report.trace.actions)
    assert report.shortened.found >= report.shortened.shrunk >= shortest


@pytest.mark.parametrize(
    "hunt",
    [
        pytest.param(one, id=name, marks=[pytest.mark.deep] * (name not in QUICK[Strategy.KINDS]))
        for one in find_scenario("raft").hunts
        for name in [one.mutant.name]
        if one.late is None
    ],
)
def test_the_control_survives(hunt: Hunt) -> None:
    """The correct protocol survives the simulation that a mutant does not."""
    report = simulate("raft", hunt.parameters, Plan(runs=2000, steps=100), property=hunt.killed_by)
    # What suffices for a mutant may leave out much of what the correct protocol can do.
    assert report.verdict in {Verdict.INCOMPLETE, Verdict.VACUOUS}
    assert report.trace is None


def test_shrinking_is_one_minimal() -> None:
    """Without any one of its actions, a shrunk run fails no more."""
    given_values = {"terms": 4, "crashes": 2, "losses": 2, "duplicates": 2, "in-flight": None}
    case = make_case("raft", given_values, "ack-before-fsync", "leader-completeness")
    stated = next(one for one in case.checked if one.name == "leader-completeness")
    found = walk(case.system, [stated], Plan(runs=20_000, steps=150)).violation
    assert found is not None
    shrunk = shrink(case.system, stated, found)
    assert len(shrunk.actions) < len(found.actions)
    assert is_a_run(case.system, list(shrunk.actions))
    for left_out in range(len(shrunk.actions)):
        kept = [*shrunk.actions[:left_out], *shrunk.actions[left_out + 1 :]]
        world, before, seen = case.system.initial(), None, []
        inspector = Inspector([stated])
        for action in kept:
            stepped = case.system.step(world, action)
            if stepped is None or stepped[1]:
                continue
            before, world = world, stepped[0]
            seen += [*inspector.of_step(before, world), *inspector.of_world(world)]
        assert not [one for one in seen if one.is_violation]


def interrupted_search(_: Engine, *given: Any) -> Result:
    """Search until somebody presses Ctrl-C, which is at once."""

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    return search(*given, interrupt)


@pytest.mark.parametrize(
    ("name", "instead", "why"),
    [
        ("CONFIRM", Limits(states=10), "the limit of 10 states"),
        ("CONFIRM", Limits(seconds=0), "the limit of 0 seconds"),
        ("Engine.search", interrupted_search, "the search was interrupted"),
    ],
)
def test_says_why_it_is_not_known_to_be_the_shortest(
    monkeypatch: pytest.MonkeyPatch, name: str, instead: Any, why: str
) -> None:
    """What ended the search for a shorter run is told: a limit, or an interrupt."""
    monkeypatch.setattr(f"seatrial.checker.simulate.{name}", instead)
    report = simulate("raft", {}, Plan(runs=2000), mutant="vote-twice", property="election-safety")
    assert report.shortened is not None
    assert not report.shortened.shortest
    told = " ".join(render_simulation(report).split())
    assert f"may not be the shortest: the search for a shorter run stopped at {why}" in told


def test_an_objection_to_the_first_world_is_found() -> None:
    """A property that objects to the initial world fails in run 0, after no action."""
    case = make_case("raft", {})
    election = next(one for one in case.checked if one.name == "leader-elected")
    broken = evolve(election, kind=type(election.kind).ALWAYS, check=lambda server: f"{server.id} is there")
    result = walk(case.system, [broken], Plan(runs=10))
    assert result.violation is not None
    assert result.violation.actions == ()
    assert result.failed_run == 0


def test_an_interrupt_keeps_what_is_known() -> None:
    """Ctrl-C ends a simulation with what was walked so far."""
    case = make_case("raft", {})

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    result = walk(case.system, case.checked, Plan(runs=200_000, steps=200), interrupt)
    assert result.interrupted
    assert 0 < result.runs < 200_000
    assert result.steps > 0


def test_the_time_limit_ends_it(monkeypatch: pytest.MonkeyPatch) -> None:
    """A time limit that is reached ends a simulation."""
    case = make_case("raft", {})
    batches: list[Any] = []
    monkeypatch.setattr("seatrial.checker.clock.monotonic", lambda: 0.04 * len(batches))
    result = walk(case.system, case.checked, Plan(runs=500_000, steps=100, seconds=0.1), batches.append)
    assert len(batches) == 3
    assert result.stopped_by == "the limit of 0.1 seconds"
    assert np.sum(list(result.kinds.values())) == result.steps
