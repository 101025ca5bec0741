"""The service of ``seatrial new NAME --like asyncio`` is correct, and its test finds planted bugs."""

import os
from pathlib import Path

import pytest
from console import run_in_process
from hypothesis import settings
from planted_bugs import BUGS, planted_test, sources

from seatrial import CheckFailed
from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Call, Fault, Plan
from seatrial.aio.reporting.shrink import shrink
from seatrial.testing.time_budget import TIME_BUDGET

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_new_writes_the_service_and_its_test(capsys):
    result = run_in_process(capsys, "new", "planted-store", "--like", "asyncio")
    assert (0, True) == (result.code, result.out.endswith("run:\n  pytest test_planted_store.py\n"))
    assert sources() == tuple(
        Path(name).read_text("utf-8") for name in ("planted_store.py", "test_planted_store.py")
    )


@pytest.mark.parametrize("runs", [2, 6])
def test_the_correct_service_passes(runs):
    test = planted_test()
    test.settings = settings(max_examples=runs, derandomize=True, database=None)
    test().test_keeps_its_properties()
    assert f"linearizable histories: {runs}" in test.fuzzed


@pytest.mark.deep
def test_the_correct_service_survives_ten_minutes():
    test, token = planted_test(), TIME_BUDGET.set(600)
    try:
        test().test_keeps_its_properties()
    except CheckFailed as failure:
        pytest.fail(str(failure), pytrace=False)
    finally:
        TIME_BUDGET.reset(token)
    assert "never injected" not in test.fuzzed


@pytest.mark.skipif(not hasattr(os, "O_DIRECTORY"), reason="directories cannot be synced")
@pytest.mark.parametrize("line", ["os.fsync(file.fileno())", "os.fsync(descriptor)"])
def test_the_service_needs_each_fsync(line, monkeypatch):
    monkeypatch.setitem(BUGS, line, [(line, "pass")])
    definition = define(planted_test(line)())
    with sandbox() as directory:
        plans = (draw_plan(definition, seed, definition.values) for seed in range(100))
        plan = next(plan for plan in plans if run_plan(directory, definition, plan).failure)
    assert "power" in {fault.kind for fault in plan.faults}


@pytest.mark.skipif(not hasattr(os, "O_DIRECTORY"), reason="directories cannot be synced")
def test_the_service_syncs_what_it_finds_after_a_crash(monkeypatch):
    """n2 is killed after a rename, serves the new value while n1 is cut off, and then loses power."""
    monkeypatch.setitem(BUGS, "no sync", [("sync_directory(directory)", "pass")])
    calls = (
        Call(1.1, "put", "n2", {"key": "'y'", "value": "17"}),
        Call(3.0, "get", "n2", {"key": "'y'"}),
    )
    plans = [
        Plan(
            seed,
            (
                Fault(0.5, "partition", ("n1",), 4.0),
                Fault(1.0, "crash", ("n2",), 1.0, before_write=write),
                Fault(4.0, "power", ("n2",), 0.1),
            ),
            calls,
            has_exact_timers=True,
            keeps_page_cache=True,
        )
        for seed in range(3)
        for write in range(4, 8)
    ]

    def failures(bug):
        definition = define(planted_test(bug)())
        with sandbox() as directory:
            runs = [run_plan(directory, definition, plan) for plan in plans]
        return {run.failure.title for run in runs if run.failure}

    assert {"the history is not linearizable"} == failures("no sync")
    assert not failures(None)


SEEDS = {
    "a read does not write back": 12,
    "a read asks no other replica": 3,
    "entries are not loaded after a crash": 2,
    "entries are saved 50 ms after the reply": 2,
    "a late request overwrites a newer entry": 3,
    "versions have no tie-breaker": 0,
    "versions come from the wall clock": 3,
    "a failed request counts as a reply": 6,
    "a message is assumed to arrive in one piece": 2,
    "a replica that failed once is never asked again": 3,
}
"""The first seed whose plan finds each bug. ``benchmarks/aio/asyncio_bugs.py`` measures the whole search."""


@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_is_found(bug):
    definition = define(planted_test(bug)())
    with sandbox() as directory:
        assert run_plan(directory, definition, draw_plan(definition, SEEDS[bug], definition.values)).failure


def test_a_shrunk_plan_needs_each_of_its_steps():
    bug = "entries are not loaded after a crash"  # it needs both faults and operations
    definition = define(planted_test(bug)())
    plan = draw_plan(definition, SEEDS[bug], definition.values)
    with sandbox() as directory:
        failure = run_plan(directory, definition, plan).failure
        plan = shrink(directory, definition, plan, failure)
        steps = plan.steps
        assert failure.is_like(run_plan(directory, definition, plan.with_steps(steps)).failure)
        for index in range(len(steps)):
            shorter = plan.with_steps(steps[:index] + steps[index + 1 :])
            assert not failure.is_like(run_plan(directory, definition, shorter).failure)
