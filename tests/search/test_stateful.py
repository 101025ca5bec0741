"""The generated Hypothesis state machine: its rules, the depth of its runs, and failure reports."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from statistics import median
from typing import Any

import pytest
from attrs import evolve
from hypothesis import HealthCheck, Phase, settings
from hypothesis.stateful import run_state_machine_as_test
from sampling import sample
from test_fuzz import large_bounds
from toys import Count, Holder, below, counters, in_flight, never_back, one_token, passing

from seatrial.checker.fuzzing.fuzz import Fuzz
from seatrial.checker.fuzzing.pytest_plugin import summary
from seatrial.checker.fuzzing.state_machine import Machine, Run, Violated, make_state_machine
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import encode_action, load
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.core.property import Shape, always
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.raft.mutants.votes import VoteTwice
from seatrial.properties.raft.scenarios import RAFT

ROOT = Path(__file__).parents[2]
FAULTS = {"crash", "lose", "duplicate", "cut"}
KINDS = ["deliver", "send", "request", "time-out", "restart", "heal", "duplicate", "lose", "crash", "cut"]
THOROUGH = settings(max_examples=60, stateful_step_count=80, derandomize=True, database=None)
QUICK = settings(max_examples=20, stateful_step_count=20, derandomize=True, database=None)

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


def run_machine(system: System, steps: int, visit: Any, **options: Any) -> None:
    """Run a state machine, calling `visit` after each rule application."""

    class Visited(make_state_machine(system, RAFT.properties, **options)):  # type: ignore[misc]  # created at run time
        def take(self, kind: str, chosen: Any) -> None:
            before = self.applications
            super().take(kind, chosen)
            assert self.applications == before + 1
            visit(self, kind, chosen)

    run_state_machine_as_test(
        Visited,
        settings=settings(
            max_examples=15,
            stateful_step_count=steps,
            derandomize=True,
            database=None,
            deadline=None,
            phases=[Phase.generate],
            suppress_health_check=[HealthCheck.too_slow],
        ),
    )


# The rules


def test_one_rule_for_each_kind() -> None:
    """The rules are ordered from least to most disruptive."""
    machine = make_state_machine(group(3), RAFT.properties)
    names = [name for name in dir(machine) if name.startswith("rule_")]
    assert [kind.replace("-", "_") for kind in KINDS] == [re.sub(r"^rule_\d+_", "", name) for name in names]
    assert len(KINDS) == len(machine.setup_state().rules)
    assert {"take"} == {rule.function.__name__ for rule in machine.setup_state().rules}


def test_rule_requires_an_enabled_action_within_the_bounds() -> None:
    """If no action is enabled, the first rule is active and does nothing."""
    system = group(3)

    def visit(machine: Machine, *_: object) -> None:
        enabled = {action.kind for action, _, exceeded in system.actions(machine.state) if not exceeded}
        rules = machine.setup_state().rules
        active = {kind for kind, rule in zip(KINDS, rules, strict=True) if rule.preconditions[0](machine)}
        assert enabled == set(machine.enabled)
        assert (enabled or {"deliver"}) == active

    run_machine(system, 30, visit, rests=dict.fromkeys(KINDS, 0))


def test_rule_takes_a_limited_burst_of_its_kind() -> None:
    def visit(machine: Machine, kind: str, chosen: Any) -> None:
        assert {action.kind for action in chosen} <= {kind}
        assert len(chosen) <= {"deliver": 20, "send": 3}.get(kind, 2)
        assert f"[{'; '.join(map(str, chosen))}]" == repr(chosen)

    run_machine(group(3), 30, visit, bursts={"send": 3})


def test_cooldown() -> None:
    """A kind is disabled for its drawn cooldown, unless every enabled kind is cooling down."""
    last: dict[str, int] = {}

    def visit(machine: Machine, kind: str, _: object) -> None:
        last[kind] = machine.applications
        for other in machine.ready_kinds:
            woken_early = machine.applications < machine.ready_at[other]
            assert not woken_early or all(
                machine.ready_at[other] <= machine.ready_at[enabled] for enabled in machine.enabled
            )
        assert machine.ready_at[kind] == machine.applications + machine.rests[kind]
        assert machine.rests["deliver"] == 0

    run_machine(group(3), 30, visit)
    assert set(last) >= {"deliver", "time-out", "crash"}


def test_every_action_is_enabled_and_within_the_bounds() -> None:
    system = group(5)
    runs = sample(system, RAFT.properties, runs=4, steps=60, seed=1)
    assert runs
    for run in runs:
        state = system.initial()
        for action in run.actions:
            step_result = system.step(state, action)
            assert step_result is not None
            assert () == step_result[1]
            state = step_result[0]
        observations = Inspector(RAFT.properties).of_run(system, run.actions)
        assert run.witnesses == {observation.prop.name for observation in observations}


def test_seed_determines_the_runs() -> None:
    def runs(seed: int) -> list[Run]:
        return sample(group(3), RAFT.properties, runs=5, steps=20, seed=seed)

    assert runs(1) == runs(1)
    assert runs(1) != runs(2)


def test_run_idles_in_a_terminal_state() -> None:
    runs = sample(FINITE.build({}, None), FINITE.properties, runs=9, steps=40, seed=1)
    assert 6 == median(len(run.actions) for run in runs) == max(len(run.actions) for run in runs)


# Depth of runs


@pytest.mark.parametrize(
    ("servers", "min_share", "min_actions"),
    [
        pytest.param(3, 0.4, 60, id="3 servers", marks=pytest.mark.deep),
        pytest.param(5, 0.25, 90, id="5 servers", marks=pytest.mark.deep),
    ],
)
def test_runs_are_deep(servers: int, min_share: float, min_actions: int) -> None:
    """Many runs elect a leader, commit an entry and include a fault.

    Measured over many seeds: 58 to 78% of runs with 3 servers (81 to 132 actions), and 37 to 68% of runs
    with 5 servers (141 to 193 actions).
    """
    runs = sample(group(servers), RAFT.properties, runs=30, steps=80, seed=1)
    deep = [
        run
        for run in runs
        if run.witnesses >= {"leader-elected", "entry-committed"} and FAULTS & set(run.kinds())
    ]
    assert min_share <= len(deep) / len(runs)
    assert min_actions <= median(len(run.actions) for run in runs)
    assert set(KINDS) == set().union(*(run.kinds() for run in runs))


# Failures


SHALLOW_MUTANTS = ("quorum-half", "vote-twice", "ack-before-fsync")
"""Mutants that fuzzing finds within a few dozen runs. Simulation also finds the others."""


@pytest.mark.parametrize(
    "mutation",
    [mutation for mutation in RAFT.mutation_tests if mutation.mutant.name in SHALLOW_MUTANTS],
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
from my_system import Counts, copied, honest
from seatrial import Fuzz

class TestHonest(Fuzz):
    scenario = honest
class TestCopied(Fuzz):
    scenario = copied
class TestImpure(Fuzz):
    scenario, mutant = "raft", Counts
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
    path = os.pathsep.join(map(str, (ROOT, ROOT / "tests" / "support", tmp_path)))

    def run(*args: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [sys.executable, "-m", *args],
            cwd=tmp_path,
            env=os.environ | {"PYTHONPATH": path},
            text=True,
            encoding="utf-8",
            capture_output=True,
            check=False,
        )

    out = run("pytest", "-n", "1", "-W", "error", "--hypothesis-show-statistics", "test_mine.py").stdout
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
    assert re.search(
        r"^my_system:honest: [\d,]+ runs, [\d,]+ steps; witnesses reached: in-flight$",
        summary_text,
        re.MULTILINE,
    )
    assert "my_system:copied: " in summary_text

    command = re.search(r"seatrial replay seatrial-traces/ST-\w{10}\.json --import my_system", out)
    assert command is not None
    replayed = run(*command[0].split())
    assert "2 steps: both have the token" in replayed.stdout
    assert 12 == replayed.returncode


def test_summary_has_one_line_per_scenario() -> None:
    def fuzzed(scenario: str, reached: list[str], missed: list[str], idle: str = "") -> dict[str, Any]:
        witnesses = {"reached": reached, "not reached": missed}
        kinds = {"taken": sorted({*"xyz"} - {*idle}), "never taken": [*idle]}
        return {"scenario": scenario, "runs": 600, "steps": 70, **witnesses, **kinds}

    records = [
        fuzzed("raft", ["a"], ["b", "c"], idle="xy"),
        fuzzed("mine", [], []),
        fuzzed("raft", ["b"], ["a", "c"], idle="yz"),
    ]
    assert list(summary(records)) == [
        "raft: 1,200 runs, 140 steps; witnesses reached: a, b; not reached: c; never taken: y",
        "mine: 600 runs, 70 steps",
    ]


def test_profiles() -> None:
    """Only `ci` is deterministic, `deep` runs longest, and no profile has a deadline."""
    profiles = {name: settings.get_profile(name) for name in ("dev", "ci", "deep")}
    assert {"ci"} == {name for name, profile in profiles.items() if profile.derandomize}
    assert {None} == {profile.deadline for profile in profiles.values()}
    assert profiles["dev"].max_examples <= profiles["ci"].max_examples < profiles["deep"].max_examples
