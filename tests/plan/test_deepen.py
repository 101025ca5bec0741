"""Iterative deepening raises one bound at a time, until a violation or a limit."""

from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve, frozen
from console import CliResult

from seatrial.checker.case import CaseSettings
from seatrial.checker.check import check
from seatrial.checker.plan import deepening
from seatrial.checker.plan.conclusion import conclude
from seatrial.checker.plan.outcome import of_main_search
from seatrial.checker.plan.question import NO_LISTENER, Question, Resources
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.report import Report
from seatrial.checker.search.budget import time_limit
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.checker.trace.replay import replay
from seatrial.core.parameter import Parameter
from seatrial.core.process import Bound, Event, Local, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, System

pytestmark = pytest.mark.slow


@frozen
class Car:
    """A counter for one of a car's activities."""

    count: int = 0


class Laps(Car):
    """The number of laps driven."""


class Stops(Car):
    """The number of pit stops."""


@frozen
class More:
    """One more."""


def race(parameters: Mapping[str, Any], _: type | None = None) -> System:
    """Return a system with (laps + 1)(stops + 1) states. The `cars` parameter has no effect."""

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        return Outcome(type(local)(local.count + 1))

    ids = tuple(map(ProcessId, ("laps", "stops")))
    actions = tuple(Action("more", ((name, More()),), description=f"one more of the {name}") for name in ids)
    return System(
        ids,
        (Laps(), Stops()),
        react,
        (ActionKind("more", "one more", actions),),
        bounds=tuple(
            Bound(name, parameters[name], cls, lambda car: car.count)
            for name, cls in (("laps", Laps), ("stops", Stops))
        ),
    )


@always(Shape.ALL, Car, cites="")
def no_puncture(cars: tuple[Car, ...]) -> PropertyResult:
    """A car never has both 3 laps and 2 stops."""
    return "a puncture" if cars[0].count >= 3 and cars[1].count >= 2 else None


RACE = Scenario(
    "race",
    "A race.",
    (
        Parameter("cars", "cars", 1, 1),
        Parameter("laps", "laps", 1, maximum=3),
        Parameter("stops", "stops", 0, maximum=4),
    ),
    race,
    (no_puncture,),
)

Calls = list[dict[str, object]]


def recording_search(
    calls: Calls, scenario: Scenario = RACE, **options: Any
) -> Callable[[Mapping[str, object], Limits], Report]:
    """Return a search function that appends its parameters to `calls`."""

    def search(parameters: Mapping[str, object], limits: Limits) -> Report:
        calls.append(dict(parameters))
        return check(scenario, parameters, limits=limits, engine=Engine(REFERENCE), **options)

    return search


def deepen(search, given, limits):
    """Run a first search with a function, and then deepen with it."""
    with time_limit(limits.seconds):
        first = search(given, limits)
        question = Question(evolve(first.case.origin, given={}))
        searcher = Searcher(question, Resources(limits), NO_LISTENER)
        searcher.run_once = lambda run: search(run.settings.given, run.limits)
        searcher.is_slow = first.result.engine == REFERENCE
        earlier = of_main_search(first, limits)
        return conclude(question, earlier.then(deepening.deepen(question, earlier, searcher)), limits)


def test_finds_the_smallest_violating_bounds() -> None:
    """Each search raises one bound by one, no bounds repeat, and the first violation stops it."""
    calls: Calls = []
    report = deepen(recording_search(calls), {}, Limits())
    assert report.result.verdict is Verdict.VIOLATED
    assert {"cars": 1, "laps": 3, "stops": 2} == report.case.parameters == calls[-1]
    steps = [(bounds["laps"], bounds["stops"]) for bounds in calls[1:]]
    assert len(set(steps)) == len(steps)
    searched = [(1, 0)]
    for laps, stops in steps:
        assert {(laps - 1, stops), (laps, stops - 1)} & {*searched}, "one step from earlier bounds"
        searched.append((laps, stops))
    assert report.deepened is not None
    assert all(bounds["laps"] < 3 or bounds["stops"] < 2 for bounds in report.deepened.clean)


@always(Shape.ONE, Laps, cites="")
def fewer_than_nine(laps: Laps) -> PropertyResult:
    """The car drives fewer than nine laps."""
    return "nine laps" if laps.count >= 9 else None


SAFE = evolve(RACE, properties=(fewer_than_nine,))


def test_reaches_the_maximum_bounds_without_a_violation() -> None:
    calls: Calls = []
    report = deepen(recording_search(calls, SAFE), {}, Limits())
    assert Verdict.HOLDS is report.result.verdict
    assert {"cars": 1, "laps": 1, "stops": 0} == report.case.parameters
    widest = {"cars": 1, "laps": 3, "stops": 4}
    assert {"clean": (widest,), "next": None, "random_runs": 0} == report.as_json()["deepened"]
    assert 3 * 5 == len(calls), "each set of bounds once"


def test_starts_from_the_given_parameters() -> None:
    """A parameter that is not a bound stays fixed, and a bound never drops below its given value."""
    calls: Calls = []
    deepen(recording_search(calls, SAFE), {"cars": 7, "laps": 2}, Limits())
    assert {(7, laps) for laps in (2, 3)} == {
        (bounds["cars"], bounds["laps"]) for bounds in calls if "cars" in bounds
    }


def test_reports_the_next_bounds_when_time_runs_out() -> None:
    question = Question(CaseSettings.of(SAFE, {}))
    earlier = of_main_search(check(SAFE), Limits())
    with time_limit(1e-9):
        outcome = deepening.deepen(question, earlier, Searcher(question, Resources(), NO_LISTENER))
    report = conclude(question, earlier.then(outcome))
    assert Verdict.HOLDS is report.result.verdict
    assert report.deepened is not None
    assert {"cars": 1, "laps": 1, "stops": 1} == report.deepened.next


def test_incomplete_search_stops_deepening() -> None:
    """Its bounds are not reported as clean."""
    report = deepen(recording_search([], SAFE), {}, Limits(states=5))
    assert report.result.verdict is Verdict.HOLDS
    assert report.deepened is not None
    assert report.deepened.next is not None
    assert report.deepened.next not in report.deepened.clean
    sizes = [(bounds["laps"] + 1) * (bounds["stops"] + 1) for bounds in report.deepened.clean]  # type: ignore[operator]
    assert max(sizes) < 5, "every exhausted space has fewer states than the limit"


USER_MUTANT = """
from seatrial.model.raft.rules import Raft

class VoteNotRecorded(Raft):
    def vote_after_grant(self, voted_for, candidate):
        return voted_for
"""


@pytest.fixture
def check_own_mutant(run: Callable[..., CliResult]) -> Callable[..., CliResult]:
    """Return a function that checks a user-defined mutant from the command line."""
    Path("own_votes.py").write_text(USER_MUTANT, encoding="utf-8")
    return partial(run, "check raft --mutant own_votes:VoteNotRecorded")


@pytest.mark.stages("states", "larger-bounds")
def test_user_mutant_is_deepened_by_default(check_own_mutant: Callable[..., CliResult], monkeypatch) -> None:
    """The default bounds are too small to expose this bug."""
    monkeypatch.setattr("seatrial.checker.plan.work.BUDGET", 20_000_000)
    report = check_own_mutant("--format", "json").json
    assert "violated" == report["verdict"]
    assert [2] == [bounds["in-flight"] for bounds in report["deepened"]["clean"]]
    assert report["deepened"]["random_runs"]


def test_no_deepen_disables_deepening(check_own_mutant: Callable[..., CliResult]) -> None:
    result = check_own_mutant("--no-deepen", "--format", "json")
    assert result.json["deepened"] is None
    assert "random runs" == result.json["engine"]


@pytest.mark.stages("states", "larger-bounds")
def test_default_deepening_keeps_the_given_bounds(check_own_mutant: Callable[..., CliResult]) -> None:
    """With two messages in flight, a second vote needs a lost request, so these bounds hide the bug."""
    given = ("--requests", "1", "--in-flight", "2", "--losses", "0")
    deepened = check_own_mutant(*given, "--format", "json").json["deepened"]
    spaces = [*deepened["clean"], deepened["next"]]
    assert {(1, 2, 0)} == {(bounds["requests"], bounds["in-flight"], bounds["losses"]) for bounds in spaces}


def test_a_violation_keeps_the_given_bounds_and_raises_others(
    check_own_mutant: Callable[..., CliResult],
) -> None:
    trace = check_own_mutant("--requests", "1", "--in-flight", "2", "--format", "json").json["trace"]
    assert "election-safety" == trace["property"]
    assert 1 == trace["parameters"]["requests"]
    assert 2 == trace["parameters"]["in-flight"]
    assert trace["parameters"]["losses"] > 0


def test_falls_back_to_the_random_run() -> None:
    """If the search for a shorter trace hits a limit, the random run is reported, and it replays."""
    searches = 0

    def search(parameters: Mapping[str, object], limits: Limits) -> Report:
        nonlocal searches
        searches += 1
        limits = limits if searches == 1 else evolve(limits, states=3)
        return check("raft", {"in-flight": 2, **parameters}, mutant="vote-twice", limits=limits)

    report = deepen(search, {}, Limits())
    assert 2 == searches
    assert report.result.verdict is Verdict.VIOLATED
    assert report.result.stopped_by == "the limit of 3 states"
    assert report.trace is not None
    assert replay(report.trace).finding == report.trace.finding
    assert not report.violated_without_mutant
