"""Macro-step search: the kernel matches a pure Python implementation, and its counterexamples replay."""

from typing import Any

import macro_step_oracle
import pytest
from searches import simulate

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.macro_search import _Search, search_macro_steps
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.verdict import Limits, Verdict, ignore_progress
from seatrial.core.system import GlobalState, System

pytestmark = pytest.mark.slow

ONE_ELECTION = {"terms": 1, "entries": 0, "requests": 0, "in-flight": None}


def levels(system: System, late: int) -> list[set[macro_step_oracle.MacroState]]:
    """Return the states that the kernel finds at each depth, without abstraction."""
    search = _Search(system, (), late, lambda value: value)
    search.run(Budget(), ignore_progress)
    result = []
    for level in search.levels:
        states = ((search.tables.state_of(row[: search.width]), int(row[search.width])) for row in level)
        result.append(
            {
                macro_step_oracle.MacroState(GlobalState(state.locals, _sorted(state.messages)), late)
                for state, late in states
            }
        )
    return [level for level in result if level]


def _sorted(messages: Any) -> Any:
    return tuple(sorted(messages, key=repr))


@pytest.mark.parametrize(
    ("scenario", "parameters", "late"),
    [
        ("raft", {"terms": 1, "entries": 1, "requests": 1, "in-flight": None}, 0),
        ("raft", {**ONE_ELECTION, "duplicates": 1}, 1),
        ("raft", {**ONE_ELECTION, "servers": 2, "crashes": 1, "cuts": 1}, 2),
        ("kubernetes-two-leaders", {}, 1),
    ],
)
def test_kernel_matches_pure_python(scenario: str, parameters: dict[str, int | None], late: int) -> None:
    """Both reach the same states at each depth, with the same delayed messages."""
    system = make_case(scenario, parameters).system
    expected = [
        {
            macro_step_oracle.MacroState(
                GlobalState(item.world.locals, _sorted(item.world.messages)), item.late
            )
            for item in level
        }
        for level in macro_step_oracle.levels(system, late)
    ]
    assert sum(map(len, expected)) > 20
    assert expected == levels(system, late)


def test_abstraction_merges_equivalent_states() -> None:
    """Ignoring names merges some states; a constant abstraction leaves one state per depth."""
    case = make_case("raft", ONE_ELECTION)
    exact, anonymous, constant = (
        search_macro_steps(case.system, (), 0, look=abstraction)
        for abstraction in (lambda value: value, lambda _: None, lambda _: "alike")
    )
    assert exact.stopped_by is anonymous.stopped_by is constant.stopped_by is None
    assert 2 * anonymous.states < exact.states
    assert constant.states == constant.depth


@pytest.mark.parametrize(("mutant", "late"), [("no-log-check-in-vote", 0), ("stale-term-vote-counted", 1)])
def test_finds_mutants_without_random_runs(mutant: str, late: int) -> None:
    """Counting a stale vote is a bug that needs one delayed message."""
    report = simulate("raft", {"in-flight": None}, Plan(runs=0), mutant=mutant)
    assert Verdict.VIOLATED == report.verdict
    assert report.trace is not None
    assert [result.violation is not None for result in report.macro_searches] == [False] * late + [True]
    assert report.found_by_macro_steps


def test_stops_at_a_limit_or_an_interrupt() -> None:
    case = make_case("raft", {"in-flight": None})
    assert "the limit of 10 states" == search_macro_steps(case.system, (), 0, Limits(states=10)).stopped_by

    def interrupt(_: Any) -> None:
        raise KeyboardInterrupt

    interrupted = search_macro_steps(case.system, (), 0, on_progress=interrupt)
    assert interrupted.interrupted
    assert interrupted.states > 0
