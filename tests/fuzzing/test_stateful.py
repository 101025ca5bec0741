"""`Fuzz` and its Hypothesis state machine: rules, settings, failure reports and the pytest plugin."""

import json
import os
import re
import subprocess
import sys
from itertools import count
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from attrs import evolve
from children import installed_copy
from hypothesis import Phase, seed, settings
from hypothesis.database import InMemoryExampleDatabase
from hypothesis.stateful import RuleBasedStateMachine
from prerequisites import required_module
from sampling import sample
from test_fuzz import large_bounds
from toys import Count, Holder, below, counters, in_flight, never_back, one_token, passing

from seatrial.checker.fuzzing.explorer import FAILURES
from seatrial.checker.fuzzing.state_machine import Machine, Violated
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import encode_action, load
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.core.property import Shape, always
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.raft.mutants.votes import VoteTwice
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.testing.fuzz import Fuzz
from seatrial.testing.time_budget import TIME_BUDGET

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]

ROOT = Path(__file__).parents[2]
KINDS = {"deliver", "send", "request", "time-out", "restart", "heal", "duplicate", "lose", "crash", "cut"}
THOROUGH = settings(max_examples=100, stateful_step_count=50, derandomize=True, database=None)
QUICK = settings(max_examples=4, stateful_step_count=20, derandomize=True, database=None)

HONEST_TOKEN = Scenario("token", "Two pass a token.", (), lambda *_: passing(), (one_token, in_flight))
COPIED_TOKEN = evolve(HONEST_TOKEN, name="copied", build=lambda *_: passing(keeps=True))
FINITE = Scenario("finite", "Two count to 3.", (), lambda *_: counters(3, 3), (below(4), never_back))


@always(Shape.ONE, Holder, cites="")
def nobody_has_it(holder: Holder) -> str | None:
    """Nobody has the token."""
    return "somebody has the token" if holder.has_token else None


BROKEN_FROM_THE_START = evolve(HONEST_TOKEN, name="broken", properties=(nobody_has_it,))


def group(servers: int) -> System:
    return RAFT.build(RAFT.complete(large_bounds(servers)), None)


def fuzz(directory: Path, **members: Any) -> type[Fuzz]:
    """Return a `Fuzz` subclass such as a user would write."""
    return type("TestMine", (Fuzz,), {"traces": directory, "settings": THOROUGH, **members})


def failure_of(case: type[Fuzz]) -> tuple[Violated, str]:
    """Run a test class that must fail, and return the exception and its notes."""
    with pytest.raises(Violated) as failed:
        case().test_keeps_its_properties()
    return failed.value, "\n".join(failed.value.__notes__)


# The state machine


def test_rules_are_the_failures() -> None:
    assert issubclass(Machine, RuleBasedStateMachine)
    assert set(FAILURES) == {rule.function.__name__ for rule in Machine.setup_state().rules}


def test_every_action_is_enabled_and_within_the_bounds() -> None:
    system = group(5)
    runs = sample(system, RAFT.properties, runs=6, steps=5, seed=1)
    assert any(run.actions for run in runs)
    for run in runs:
        state = system.initial()
        for action in run.actions:
            state, exceeded = system.step(state, action)
            assert () == exceeded
        observations = Inspector(RAFT.properties).of_run(system, run.actions)
        assert run.witnesses >= {observation.prop.name for observation in observations}
        assert run.taken >= run.kinds()


def test_runs_stop_in_a_terminal_state() -> None:
    runs = sample(FINITE.build({}, None), FINITE.properties, runs=9, steps=20, seed=1)
    assert 6 == max(len(run.actions) for run in runs)


@pytest.mark.parametrize("servers", [3, 5])
def test_runs_are_deep(servers: int) -> None:
    runs = sample(group(servers), RAFT.properties, runs=5, steps=30, seed=1)
    assert {"leader-replaced", "entry-committed"} <= set().union(*(run.witnesses for run in runs))
    assert KINDS == set().union(*(run.taken for run in runs))


# Settings


def statistics(directory: Path, decorator: Any = lambda test: test, **members: Any) -> Any:
    """Run a passing test on Raft, and return its statistics."""
    test = decorator(
        fuzz(directory, scenario=RAFT, parameters=large_bounds(3), **{"settings": QUICK, **members})
    )
    test().test_keeps_its_properties()
    return test.fuzzed


def test_seed_determines_the_runs(tmp_path: Path) -> None:
    random = settings(QUICK, derandomize=False, max_examples=2, stateful_step_count=5)
    first, again, other = (statistics(tmp_path, seed(number), settings=random) for number in (1, 1, 2))
    assert first == again != other


def test_example_database_replays_a_failure(tmp_path: Path) -> None:
    database = InMemoryExampleDatabase()

    def violation_in(*phases: Phase) -> Violation:
        chosen = settings(max_examples=500, database=database, derandomize=False, phases=phases)
        test = fuzz(
            tmp_path, scenario=RAFT, parameters=large_bounds(3), mutant="vote-not-persisted", settings=chosen
        )
        return failure_of(test)[0].violation

    assert violation_in(Phase.generate) == violation_in(Phase.reuse)


def test_weight_zero_disables_a_kind(tmp_path: Path) -> None:
    weights = {"crash": 0, "lose": 0}
    assert {*weights} <= {*statistics(tmp_path)["taken"]}
    assert not {*weights} & {*statistics(tmp_path, weights=weights)["taken"]}


def test_an_expected_witness_must_be_reached(tmp_path: Path) -> None:
    assert "leader-elected" in statistics(tmp_path, reaches=["leader-elected"])["reached"]
    with pytest.raises(CheckFailed, match="no run reached leader-elected"):
        statistics(tmp_path, reaches=["leader-elected"], weights={"time-out": 0})


@pytest.mark.parametrize(
    ("members", "message"),
    [
        ({"reaches": "leader-elected"}, "must be a collection"),
        ({"reaches": ["leader-electd"]}, "did you mean leader-elected"),
        ({"weights": {"crsh": 1}}, "did you mean crash"),
        ({"weights": {"crash": -1}}, "invalid weight for crash"),
        ({"weights": ["crash"]}, "use a dictionary"),
        ({"settings": {"max_examples": 1}}, "invalid settings"),
        ({"traces": __file__}, "must be a directory"),
        ({"recovery_steps": True}, "invalid recovery_steps"),
    ],
)
def test_invalid_setting_is_rejected(members: Any, message: str, tmp_path: Path) -> None:
    with pytest.raises(WrongUsage, match=message):
        statistics(tmp_path, **members)


def test_recovery_steps_need_a_goal(tmp_path):
    with pytest.raises(WrongUsage, match="has none to check"):
        fuzz(tmp_path, scenario="kubernetes-writes", recovery_steps=5)().test_keeps_its_properties()


def test_time_budget_replaces_the_number_of_examples(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The clock advances by a second each time that the budget is checked."""
    monkeypatch.setattr("seatrial.testing.fuzz.clock", SimpleNamespace(now=count().__next__))
    test = fuzz(tmp_path, scenario=HONEST_TOKEN, settings=settings(QUICK, max_examples=1))
    token = TIME_BUDGET.set(17)
    try:
        test().test_keeps_its_properties()
    finally:
        TIME_BUDGET.reset(token)
    assert 17 == test.fuzzed["runs"]


def test_time_budget_does_not_hide_an_exception(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("seatrial.testing.fuzz.clock", SimpleNamespace(now=count().__next__))
    monkeypatch.setattr("seatrial.checker.fuzzing.explorer.Explorer._begin", lambda *_, **__: 1 / 0)
    token = TIME_BUDGET.set(1)
    try:
        with pytest.raises((ZeroDivisionError, ExceptionGroup)):
            fuzz(tmp_path, scenario=HONEST_TOKEN)().test_keeps_its_properties()
    finally:
        TIME_BUDGET.reset(token)


def test_a_name_near_a_setting_is_refused(tmp_path: Path) -> None:
    with pytest.raises(WrongUsage, match="did you mean reaches"):
        fuzz(tmp_path, scenario=HONEST_TOKEN, settings=QUICK, reached=[])().test_keeps_its_properties()


# Failures


def test_finds_a_bug_that_needs_many_steps(tmp_path: Path) -> None:
    scenario = evolve(FINITE, build=lambda *_: counters(1000), properties=(below(300),))
    violated, _ = failure_of(fuzz(tmp_path, scenario=scenario))
    assert 300 == len(violated.violation.actions)


def test_exception_in_a_witness_is_a_counterexample(tmp_path: Path) -> None:
    witness = evolve(in_flight, check=lambda _: 1 / 0)
    scenario = evolve(HONEST_TOKEN, properties=(one_token, witness))
    violated, _ = failure_of(fuzz(tmp_path, scenario=scenario))
    assert "ZeroDivisionError" in str(violated)
    assert 1 == len(violated.violation.actions)


MUTANTS = ("quorum-half", "vote-twice", "ack-before-fsync")
"""A sample. benchmarks/fuzzing/fuzzing.py measures the others."""


@pytest.mark.parametrize(
    "mutation",
    [mutation for mutation in RAFT.mutation_tests if mutation.mutant.name in MUTANTS],
    ids=lambda mutation: mutation.mutant.name,
)
def test_finds_each_mutant(mutation: Any, tmp_path: Path) -> None:
    """Each mutant fails, and its saved trace is a valid run that ends in the violation."""
    case = fuzz(tmp_path, scenario=RAFT, mutant=mutation.mutant.name, parameters=large_bounds(3))
    violated, notes = failure_of(case)
    path = next(tmp_path.iterdir())
    trace = load(path)
    assert f"{trace.id}.json" == path.name
    assert f"Trace {trace.id}, " in notes
    assert notes.endswith(f"To replay it: seatrial replay {path}")
    assert f"{trace.property}: {trace.finding}" == str(violated)

    system = RAFT.build(RAFT.complete(large_bounds(3)), mutation.mutant.protocol)
    before = state = system.initial()
    for encoded in trace.actions:
        enabled = {
            str(encode_action(action)): after
            for action, after, exceeded in system.actions(state)
            if not exceeded
        }
        before, state = state, enabled[str(dict(encoded))]
    properties = [prop for prop in RAFT.properties if prop.name == trace.property]
    inspector = Inspector(properties)
    observations = (*inspector.of_step(before, state), *inspector.of_state(state))
    assert trace.finding == observations[0].message == replay(trace).finding


def test_passing_test_writes_no_trace(tmp_path: Path) -> None:
    fuzz(tmp_path, scenario=RAFT, parameters=large_bounds(3), settings=QUICK)().test_keeps_its_properties()
    assert [] == list(tmp_path.iterdir())


def test_a_mutant_can_be_a_class_and_a_scenario_a_name(tmp_path: Path) -> None:
    """Parameters default to those of the mutant's mutation test."""
    failure_of(fuzz(tmp_path, scenario="raft", mutant=VoteTwice))
    trace = load(next(tmp_path.iterdir()))
    defaults = next(
        mutation.parameters for mutation in RAFT.mutation_tests if mutation.mutant.protocol is VoteTwice
    )
    assert ("raft", "vote-twice") == (trace.scenario, trace.mutant)
    assert defaults.items() <= trace.parameters.items()


def test_user_defined_system(tmp_path: Path) -> None:
    fuzz(tmp_path, scenario=HONEST_TOKEN, settings=QUICK)().test_keeps_its_properties()
    violated, notes = failure_of(fuzz(tmp_path, scenario=COPIED_TOKEN, settings=QUICK))
    assert "one-token: both have the token" == str(violated)
    assert ["pass", "deliver"] == [action.kind for action in violated.violation.actions]
    trace = load(next(tmp_path.iterdir()))
    assert f"{__name__}:COPIED_TOKEN" == trace.scenario
    assert f"To replay it (where Python can import {__name__}): seatrial replay" in notes
    assert "both have the token" == replay(trace).finding


def test_violation_in_the_initial_state(tmp_path: Path) -> None:
    violated, notes = failure_of(fuzz(tmp_path, scenario=BROKEN_FROM_THE_START, settings=QUICK))
    assert Violation("nobody-has-it", "somebody has the token", ()) == violated.violation
    assert ", 0 steps" in notes


def test_violation_of_a_step_property(tmp_path: Path) -> None:
    scenario = evolve(
        FINITE, build=lambda *_: counters(3, amounts=(1, -1)), properties=(never_back,), name="back and forth"
    )
    violated, _ = failure_of(fuzz(tmp_path, scenario=scenario, settings=QUICK))
    assert "never-back: from 0 to -1" == str(violated)
    assert 1 == len(violated.violation.actions)


def test_unimportable_scenario_is_marked_unnamed(tmp_path: Path) -> None:
    """Its trace must not refer to a built-in scenario with the same name."""
    scenario = evolve(COPIED_TOKEN, name="raft")
    failure_of(fuzz(tmp_path, scenario=scenario, settings=QUICK))
    assert "unnamed:raft" == json.loads(next(tmp_path.iterdir()).read_text(encoding="utf-8"))["scenario"]


def test_missing_scenario_is_rejected() -> None:
    with pytest.raises(WrongUsage, match="TestMine has nothing to fuzz"):
        type("TestMine", (Fuzz,), {})().test_keeps_its_properties()


def test_misspelled_setting_is_rejected() -> None:
    """Otherwise the attribute would be ignored and the test would pass."""
    with pytest.raises(WrongUsage, match="no setting 'parameter'"):
        type("TestMine", (Fuzz,), {"scenario": "raft", "parameter": {}})().test_keeps_its_properties()


def test_unknown_parameter_is_rejected() -> None:
    with pytest.raises(WrongUsage, match="raft has no parameter 'server'; did you mean"):
        type(
            "TestMine", (Fuzz,), {"scenario": RAFT, "parameters": {"server": 3}}
        )().test_keeps_its_properties()


def test_model_exception_is_a_counterexample(tmp_path: Path) -> None:
    """The exception violates `no-failure`, and its trace is saved."""

    def react(process: object, local: Count, event: object) -> None:
        raise ZeroDivisionError("the model is wrong")

    scenario = evolve(FINITE, build=lambda *_: evolve(counters(3), react=react))
    with pytest.raises(Violated, match="ZeroDivisionError: the model is wrong"):
        fuzz(tmp_path, scenario=scenario, settings=QUICK)().test_keeps_its_properties()
    assert 1 == len(list(tmp_path.iterdir()))


# The pytest plugin


MY_SYSTEM = """
import itertools
from toys import in_flight, one_token, passing
from seatrial.core import Scenario
from seatrial.model.raft.rules import Raft

numbers = itertools.count(1)
properties = (one_token, in_flight)
honest = Scenario("honest", "Two pass a token.", (), lambda *_: passing(), properties)
copied = Scenario("copied", "One keeps a copy.", (), lambda *_: passing(keeps=True), properties)

class Counts(Raft):
    def vote_quorum(self):
        return next(numbers)
"""

MY_TESTS = """
from hypothesis import settings
from my_system import Counts, copied, honest
from seatrial import Fuzz

class TestHonest(Fuzz):
    scenario = honest
    settings = settings(max_examples=3)
class TestCopied(Fuzz):
    scenario = copied
class TestImpure(Fuzz):
    scenario, mutant = "raft", Counts
    settings = settings(max_examples=3)
class TestUnknown(Fuzz):
    scenario = "rafft"
class TestTooMany(Fuzz):
    scenario, parameters = "raft", {"sservers": 3}
"""


def test_user_test_suite_end_to_end(tmp_path: Path) -> None:
    """A failure shows its trace and a replayable file, and pytest ends with a summary.

    Usage errors are one line each, without stack frames or Hypothesis output.
    """
    (tmp_path / "my_system.py").write_text(MY_SYSTEM)
    (tmp_path / "test_mine.py").write_text(MY_TESTS)
    path = os.pathsep.join(map(str, (installed_copy(), ROOT / "tests" / "support", tmp_path)))

    def run_module(*args: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [sys.executable, "-m", *args],
            cwd=tmp_path,
            env=os.environ | {"PYTHONPATH": path},
            text=True,
            encoding="utf-8",
            capture_output=True,
            check=False,
        )

    required_module("xdist")
    out = run_module(
        "pytest", "-n", "1", "-W", "error", "--hypothesis-show-statistics", "test_mine.py"
    ).stdout
    assert "4 failed, 1 passed in" in out
    for line in (
        "both have the token",
        "violates one-token: “At most one of two has the token.”",
        ", 2 steps:",
        "1. Anna passes the token",
        "2. Bert receives the token",
        "%, taken: pass",
    ):
        assert line in out

    errors = [line for line in out.splitlines() if re.match("E +seatrial.core.errors.WrongUsage", line)]
    assert 3 == len(errors), out
    for line, expected in zip(
        errors,
        (
            "vote_quorum of the mutant my_system:Counts returned 1 and then 3 for the same arguments; a rule",
            "there is no scenario 'rafft'; did you mean raft or ",
            "raft has no parameter 'sservers'; did you mean servers or ",
        ),
        strict=True,
    ):
        assert expected in line
    for word in ("state.take", "checker/", "hypothesis/", "Falsifying", "Flaky"):
        assert word not in out.partition("= FAILURES =")[2].partition("= Hypothesis Statistics =")[0]

    summary_text = out.partition("= fuzzed by seatrial =")[2]
    assert re.search(r"^Test\w+ +[\d,]+ +[\d,]+$", summary_text, re.MULTILINE)
    assert re.search(r"^Test\w+ FAILED ", summary_text, re.MULTILINE)

    command = re.search(r"seatrial replay seatrial-traces/ST-\w{10}\.json --import my_system", out)
    assert command is not None
    replayed = run_module(*command[0].split())
    assert "2 steps: both have the token" in replayed.stdout
    assert 12 == replayed.returncode


def test_profiles() -> None:
    """Only `ci` is deterministic, `deep` runs longest, and no profile has a deadline."""
    profiles = {name: settings.get_profile(name) for name in ("dev", "ci", "deep")}
    assert {"ci"} == {name for name, profile in profiles.items() if profile.derandomize}
    assert {None} == {profile.deadline for profile in profiles.values()}
    assert profiles["dev"].max_examples <= profiles["ci"].max_examples < profiles["deep"].max_examples
