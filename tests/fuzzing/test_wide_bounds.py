"""`Fuzz` and ``simulate`` also try wide values for the size bounds that the user did not set."""

import os
import shutil
import subprocess
import sys
from itertools import count
from pathlib import Path
from types import SimpleNamespace

import pytest
from attrs import evolve
from children import installed_copy
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase
from phase_models import NeverVotes
from reports import fuzz_details, unwrapped
from searches import simulate
from toys import below, counters

from seatrial import CheckFailed, Cluster, Fuzz, replay
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.widening import wide_values
from seatrial.core import Parameter, Scenario
from seatrial.model.raft.rules import Raft
from seatrial.render.text.simulation import render_simulation
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.testing.time_budget import TIME_BUDGET

pytestmark = pytest.mark.slow

QUICK = settings(max_examples=3, stateful_step_count=5, derandomize=True)
PLAN = Plan(runs=20, late=None)

COUNTER = Scenario(
    "counter",
    "A counter must stay below 4, which its default limit guarantees.",
    (Parameter("limit", "the highest count", 2, wide=5), Parameter("resets", "unused", 0, is_fault=True)),
    lambda values, _: counters(values["limit"]),
    (below(4),),
)
SAFE_COUNTER = evolve(COUNTER, properties=(below(9),))


@pytest.fixture(autouse=True)
def _in_a_temporary_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def fuzz(**members):
    test = type("TestMine", (Fuzz,), {"scenario": COUNTER, "settings": QUICK, **members})()
    test.test_keeps_its_properties()
    return test.fuzzed


def test_fuzz_finds_a_bug_beyond_the_defaults():
    with pytest.raises(CheckFailed, match="larger values for the unset bounds: limit 5") as failed:
        fuzz()
    trace = failed.value.trace
    assert trace.parameters == {"limit": 5, "resets": 0}
    assert replay(trace).finding == trace.finding


@pytest.mark.quick
def test_simulate_finds_a_bug_beyond_the_defaults():
    report = simulate(COUNTER, {}, PLAN)
    assert report.trace.parameters == {"limit": 5, "resets": 0}
    assert (report.exit_code, report.as_json()["runs"]) == (12, 20)
    assert "with larger bounds." in render_simulation(report)
    assert simulate(COUNTER, {"limit": 2}, PLAN).wide is None


@pytest.mark.parametrize("parameters", [{"limit": 2}, {"limit": st.integers(1, 3)}, st.just({"limit": 2})])
def test_a_given_bound_is_obeyed(parameters):
    assert "wide" not in fuzz(parameters=parameters)


def test_a_bound_of_the_starting_cluster_is_obeyed():
    start = Cluster(COUNTER, limit=2).copy()
    assert "wide" not in fuzz(start_from=start)
    assert simulate(COUNTER, {}, PLAN, start_from=start).wide is None
    with pytest.raises(CheckFailed, match="larger values"):
        fuzz(start_from=Cluster(COUNTER, resets=0))


@pytest.mark.stages("examples")
def test_the_summary_has_bounds_and_faults_without_a_parameter():
    details = fuzz_details(fuzz(scenario="kubernetes"))
    assert "bounds: revisions 4, host-failures 1, host-recoveries 0, failures 0, give-ups 0" in details
    assert "faults that were off, unless you set them in parameters: crashes, cuts" in details


def test_wide_values_suit_the_given_ones():
    given = {"terms": 1, "copies": 2}
    assert wide_values(make_case("raft", given), given) == {
        "entries": 4,
        "batch": 2,
        "requests": 6,
        "in-flight": 18,
    }


def test_a_python_model_declares_wide_values():
    assert wide_values(make_case("lease-lock", {"writes": 1}), ["writes"]) == {"leases": 5}


def test_a_wide_value_that_the_scenario_refuses_is_dropped():
    strict = evolve(COUNTER, check_parameters=lambda values: "too high" if values["limit"] > 3 else None)
    assert "wide" not in fuzz(scenario=strict)


def test_the_summary_has_the_bounds_and_the_faults_that_were_off():
    statistics = fuzz(scenario=SAFE_COUNTER)
    assert {
        "bounds: limit 2",
        f"larger bounds (3 more runs, {statistics['wide']['steps']} steps): limit 5",
        "faults that were off, unless you set them in parameters: resets",
    } <= set(fuzz_details(statistics))
    assert "faults off" not in fuzz(scenario=SAFE_COUNTER, parameters={"resets": 1})
    assert "faults that were off (resets)" in unwrapped(render_simulation(simulate(SAFE_COUNTER, {}, PLAN)))


def test_both_series_share_a_time_budget(monkeypatch):
    monkeypatch.setattr("seatrial.testing.fuzz.clock", SimpleNamespace(now=count().__next__))
    token = TIME_BUDGET.set(8)
    try:
        statistics = fuzz(scenario=SAFE_COUNTER)
    finally:
        TIME_BUDGET.reset(token)
    assert (statistics["runs"], statistics["wide"]["runs"]) == (4, 4)


@pytest.mark.stages("random-runs", "wide-runs")
def test_ctrl_c_during_the_wide_runs_is_reported():
    def interrupt_the_wide_runs(progress):
        if finished:
            raise KeyboardInterrupt
        finished.extend([progress] * (progress.states == PLAN.runs))

    finished = []
    report = simulate(SAFE_COUNTER, {}, PLAN, on_progress=interrupt_the_wide_runs)
    assert (130, PLAN.runs) == (report.exit_code, report.simulation.runs)


@pytest.mark.stages("examples", "wide-examples")
def test_a_seed_of_hypothesis_is_disowned_if_the_wide_runs_fail_within_a_time_budget(monkeypatch):
    monkeypatch.setattr("seatrial.testing.fuzz.clock", SimpleNamespace(now=count().__next__))
    token = TIME_BUDGET.set(8)
    try:
        with pytest.raises(CheckFailed, match="it is that of earlier runs, which passed"):
            fuzz()
    finally:
        TIME_BUDGET.reset(token)


@pytest.mark.stages("random-runs", "wide-runs")
def test_the_first_runs_are_reported_if_the_wide_model_does_not_fit_in_memory():
    def build(values, _):
        if values["limit"] > 2:
            raise MemoryError
        return counters(values["limit"])

    report = simulate(evolve(COUNTER, build=build), {}, PLAN)
    assert (20, PLAN.runs, None) == (report.exit_code, report.simulation.runs, report.wide)


@pytest.mark.stages("random-runs", "wide-runs")
def test_a_stall_of_the_wide_runs_fails_the_simulation():
    def build(values, rules=None):
        return RAFT.build(values, NeverVotes if values["batch"] > 1 else rules)

    report = simulate(evolve(RAFT, build=build), {}, Plan(runs=2, steps=5, late=None, recovery_steps=300))
    assert (13, "a-leader-is-elected") == (report.exit_code, report.trace.property)


class Agrees(Raft):
    def campaign_term(self, current_term):
        return current_term + 1


class Differs(Raft):
    def campaign_term(self, current_term):
        return current_term + (2 if current_term > 2 else 1)  # only beyond the default bound


@pytest.mark.stages("examples", "wide-examples", "random-runs", "wide-runs")
@pytest.mark.parametrize(
    ("mutant", "text"),
    [(Agrees, "always agreed"), (Differs, "differed from")],
)
def test_a_survivor_is_told_whether_its_rule_disagreed(mutant, text):
    given = {"servers": 2, "crashes": 0}
    statistics = fuzz(scenario="raft-election", parameters=given, mutant=mutant)
    assert text in fuzz_details(statistics)[-1]
    assert text in render_simulation(simulate("raft-election", given, PLAN, mutant=mutant))


def test_a_bound_that_would_change_the_starting_run_stays():
    story = Cluster("raft")
    story.elect("n1")
    story.request()
    story.request()
    story.settle()
    wide = simulate("raft", {}, Plan(runs=2, late=None), start_from=story).wide.case.parameters
    assert (1, None) == (wide["batch"], wide["in-flight"])


def test_a_failure_with_wide_bounds_is_replayed_from_the_database():
    options = settings(QUICK, derandomize=False, database=InMemoryExampleDatabase(), max_examples=20)
    for phases in ([Phase.generate], [Phase.reuse]):
        with pytest.raises(CheckFailed, match="larger values"):
            fuzz(settings=settings(options, phases=phases))


STORED = """
import base64, sys
from pathlib import Path
import hypothesis
from hypothesis import Phase, Verbosity, settings, strategies as st
from hypothesis.database import DirectoryBasedExampleDatabase
from seatrial import CheckFailed, Fuzz

class Database(DirectoryBasedExampleDatabase):
    def save(self, key, value):
        super().save(key, value)
        if len(key) == 48:  # the digest of a test, under which its simplest failure is stored
            (self.path / "last.example").write_bytes(value)

def fail(name, parameters, decorate=lambda cls: cls, **options):
    options = settings(derandomize=False, report_multiple_bugs=False, verbosity=Verbosity.quiet, **options)
    members = {"scenario": "raft", "mutant": "vote-twice", "parameters": parameters, "settings": options}
    try:
        decorate(type(name, (Fuzz,), members))().test_keeps_its_properties()
    except CheckFailed as failure:
        return failure.trace.id

for name, parameters in {"Fixed": {}, "Drawn": {"servers": st.integers(3, 4)}}.items():
    database = Database(name)
    if sys.argv[1] == "store":
        fail(name, parameters, database=database)
        found = fail(name, parameters, database=database, phases=[Phase.reuse])
        print(found, found)
    else:
        example = Path(name, "last.example")
        blob = base64.b64encode(b"\\0" + example.read_bytes())
        decorate = hypothesis.reproduce_failure(hypothesis.__version__, blob)
        print(
            fail(name, parameters, database=database, phases=[Phase.reuse]),
            fail(name, parameters, decorate, database=None, phases=[Phase.reuse]),
        )
"""


@pytest.mark.skipif(shutil.which("git") is None, reason="needs git")
def test_examples_stored_by_release_0_3_reproduce(tmp_path):
    archive = ["git", "archive", "-o", tmp_path / "old.zip", "c1399734", "seatrial"]
    if subprocess.run(archive, cwd=Path(__file__).parent.parent.parent, check=False).returncode:
        pytest.skip("needs the history of the repository")
    shutil.unpack_archive("old.zip", "site-packages")
    stored, replayed = (
        subprocess.check_output(
            [sys.executable, "-c", STORED, mode], env=os.environ | {"PYTHONPATH": path}, text=True
        )
        for mode, path in (("store", "site-packages"), ("replay", installed_copy()))
    )
    assert stored.count("ST-") == 4
    assert stored == replayed
