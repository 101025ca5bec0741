"""Calm search: the kernel takes the steps that plain Python takes, and what it finds are real runs."""

from typing import Any

import calm_by_hand
import pytest

from seatrial.checker.case import make_case
from seatrial.checker.render.text.simulation import render_simulation
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.compiled.calm import _Search, search_calmly
from seatrial.checker.search.simulation import Plan
from seatrial.checker.search.verdict import Limits, Verdict, untold
from seatrial.checker.simulate import simulate
from seatrial.core.system import System, World

ONE_ELECTION = {"terms": 1, "entries": 0, "requests": 0, "in-flight": None}


def levels(system: System, late: int) -> list[set[calm_by_hand.Calmed]]:
    """Return the states that the kernel finds step by step, where each looks like no other."""
    search = _Search(system, (), late, lambda value: value)
    search.run(Budget(), untold)
    found = []
    for level in search.levels:
        states = ((search.tables.world_of(row[: search.width]), int(row[search.width])) for row in level)
        found.append({calm_by_hand.Calmed(World(w.locals, _sorted(w.messages)), late) for w, late in states})
    return [level for level in found if level]


def _sorted(messages: Any) -> Any:
    return tuple(sorted(messages, key=repr))


@pytest.mark.parametrize(
    ("scenario", "given", "late"),
    [
        ("raft", {"terms": 1, "entries": 1, "requests": 1, "in-flight": None}, 0),
        ("raft", {**ONE_ELECTION, "duplicates": 1}, 1),
        ("raft", {**ONE_ELECTION, "servers": 2, "crashes": 1, "cuts": 1}, 2),
        ("kubernetes-two-leaders", {}, 1),
    ],
)
def test_takes_the_steps_of_plain_python(scenario: str, given: dict[str, int | None], late: int) -> None:
    """Step by step, both reach the same states, with the same late messages."""
    system = make_case(scenario, given).system
    expected = [
        {calm_by_hand.Calmed(World(one.world.locals, _sorted(one.world.messages)), one.late) for one in level}
        for level in calm_by_hand.levels(system, late)
    ]
    assert sum(map(len, expected)) > 20
    assert expected == levels(system, late)


def test_one_state_is_kept_of_those_that_look_alike() -> None:
    """Without their names, the states of each depth are fewer; where all look alike, there is one."""
    case = make_case("raft", ONE_ELECTION)
    every, some, one = (
        search_calmly(case.system, (), 0, look=look)
        for look in (lambda value: value, lambda _: None, lambda _: "alike")
    )
    assert every.stopped_by is some.stopped_by is one.stopped_by is None
    assert 2 * some.states < every.states
    assert one.states == one.depth


@pytest.mark.parametrize(("mutant", "late"), [("no-log-check-in-vote", 0), ("stale-term-vote-counted", 1)])
def test_finds_mutants_without_a_single_run(mutant: str, late: int) -> None:
    """A violation is shrunk and replayed as that of a run is; a vote that counts too late must be late."""
    report = simulate("raft", {"in-flight": None}, Plan(runs=0), mutant=mutant)
    assert Verdict.VIOLATED == report.verdict
    assert report.trace is not None
    assert [one.violation is not None for one in report.calm] == [False] * late + [True]
    assert "in the calm search" in render_simulation(report)


def test_a_limit_or_an_interrupt_ends_it() -> None:
    """What ended a calm search is said, and what it found so far."""
    case = make_case("raft", {"in-flight": None})
    assert "the limit of 10 states" == search_calmly(case.system, (), 0, Limits(states=10)).stopped_by

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    interrupted = search_calmly(case.system, (), 0, tell=interrupt)
    assert interrupted.interrupted
    assert interrupted.states > 0
