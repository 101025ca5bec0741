"""The server of ``seatrial new NAME --like asyncio-raft`` is correct, and its test finds planted bugs."""

import json
import re
import sys
from importlib import import_module
from pathlib import Path

import pytest
from console import run_in_process
from hypothesis import settings
from planted_bugs import RAFT_BUGS, planted_test, sources

from seatrial import CheckFailed
from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import TRIGGERS, Call, Fault, Plan
from seatrial.aio.reporting.coverage import Coverage
from seatrial.aio.reporting.saved import structure_failure
from seatrial.testing.time_budget import TIME_BUDGET

pytestmark = pytest.mark.slow

LIKE = "asyncio-raft"

RARE = "a vote of an earlier term is counted"


@pytest.fixture(autouse=True)
def _working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_new_writes_the_server_and_its_test(capsys):
    assert 0 == run_in_process(capsys, "new", "planted-store", "--like", LIKE).code
    written = tuple(Path(name).read_text("utf-8") for name in ("planted_store.py", "test_planted_store.py"))
    assert sources(like=LIKE) == written


@pytest.mark.parametrize(
    ("hosts", "runs"),
    [(1, 2), (3, 3), (4, 3)],
)
def test_the_correct_server_passes(hosts, runs):
    test = planted_test(like=LIKE)
    test.hosts = hosts
    test.faults = test.faults if hosts > 1 else ["crash"]
    test.settings = settings(max_examples=runs, derandomize=True, database=None)
    test().test_keeps_its_properties()
    assert "Raft properties checked: 11" in test.fuzzed


@pytest.mark.deep
def test_the_correct_server_survives_ten_minutes():
    test = planted_test(like=LIKE)
    token = TIME_BUDGET.set(600)
    try:
        test().test_keeps_its_properties()
    except CheckFailed as failure:
        pytest.fail(str(failure), pytrace=False)
    finally:
        TIME_BUDGET.reset(token)
    assert "not reached" not in test.fuzzed


SEEDS = {
    "a server votes twice": 3,
    "the vote is not persisted": 1,
    "half of the servers elect a leader": 1,
    "a vote ignores the log": 1,
    "a vote compares only the logs' lengths": 18,
    "a vote compares only the last terms": 1,
    "the previous term is not checked": 3,
    "a follower truncates without a conflict": 3,
    "a follower acknowledges before it saves": 38,
    "a follower reports its whole log as matched": 63,
    "an earlier term's entry is committed by counting (Figure 8)": 12,
}
"""The first seed whose plan finds each bug. ``benchmarks/aio/asyncio_bugs.py`` measures the whole search."""


@pytest.mark.parametrize(
    "bug",
    [pytest.param(bug, marks=pytest.mark.deep if bug == RARE else ()) for bug in RAFT_BUGS],
)
def test_a_planted_bug_violates_a_property(bug):
    definition = define(planted_test(bug, LIKE)())
    seeds = range(2000) if bug == RARE else [SEEDS[bug]]
    with sandbox() as directory:
        plans = (draw_plan(definition, seed, definition.values) for seed in seeds)
        failures = (run_plan(directory, definition, plan).failure for plan in plans)
        assert any(failure and failure.moments for failure in failures)


@pytest.mark.parametrize("trigger", TRIGGERS)
def test_an_aimed_fault_strikes_the_server_that_takes_the_step(trigger):
    definition = define(planted_test(like=LIKE)())
    calls = tuple(Call(0.6, "submit", host, {"command": "1"}) for host in definition.hosts)
    words = {"vote": "votes for", "append": "now ends with", "commit": "commits"}.get(
        trigger, "becomes the leader"
    )
    for host in ("n1", "n2"):
        fault = Fault(0.5 if trigger == "leader" else 0, "crash", (host,), 0.1, trigger=trigger, patience=1)
        with sandbox() as directory:
            events = run_plan(directory, definition, Plan(1, (fault,), calls), is_recorded=True).events
        step = next(event for event in events if words in event.text)
        (crash,) = (event for event in events if event.kind == "down")
        assert step.host == crash.host
        assert 0 <= crash.time - max(step.time, fault.at) < 0.006


@pytest.mark.parametrize("planned", ["n1", "n2", "n3"])
def test_an_aimed_power_failure_loses_data_wherever_it_strikes(planned, monkeypatch):
    monkeypatch.setitem(RAFT_BUGS, "no sync", [("os.fsync(file.fileno())", "pass")])
    definition = define(planted_test("no sync", LIKE)())
    fault = Fault(0, "power", (planned,), 0.1, trigger="election", patience=1)
    with sandbox() as directory:
        plans = (Plan(seed, (fault,), keeps_page_cache=True) for seed in range(5))
        runs = (run_plan(directory, definition, plan, is_recorded=True) for plan in plans)
        assert any("not synced, and lost" in event.text for run in runs for event in run.events)


def test_a_fault_whose_trigger_never_comes_is_not_counted():
    definition = define(planted_test(like=LIKE)())
    faults = tuple(
        Fault(0, kind, ("n1",), 0.1, trigger=trigger, patience=1)
        for kind, trigger in (("crash", "append"), ("pause", "vote"))
    )
    coverage = Coverage(definition)
    with sandbox() as directory:
        coverage.add(Plan(1, faults), run_plan(directory, definition, Plan(1, faults)))
    assert "1 fault," in coverage.summary()
    assert "never injected: crash, reboot, partition" in coverage.summary()


LOSES_AN_ENTRY = Plan(
    1,
    (
        Fault(2.7956, "cut", ("n3", "n2"), 0.5303, trigger="leader", patience=4.0),
        Fault(5.4576, "cut", ("n1", "n3"), 0.4306, trigger="leader", patience=4.0),
    ),
    (Call(5.4796, "submit", "n2", {"command": "10"}),),
)
"""The shrunk plan of the seed that shows that a vote ignores the log."""


@pytest.fixture
def saved_test(tmp_path, monkeypatch):
    """The template's test class, imported from a file, so that a new process can replay its failure."""
    names = ("planted_store", "test_planted_store")
    for name, source in zip(names, sources("a vote ignores the log", LIKE), strict=True):
        Path(f"{name}.py").write_text(source, encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    yield import_module("test_planted_store").TestRaft
    for name in names:
        sys.modules.pop(name, None)


def test_a_failure_shows_the_logs_and_replays(saved_test, capsys, monkeypatch):
    monkeypatch.setattr("seatrial.aio.fuzz.draw_plan", lambda *_: LOSES_AN_ENTRY)
    with pytest.raises(CheckFailed) as failure:
        saved_test().test_keeps_its_properties()
    output = str(failure.value)
    assert "The property leader-completeness is violated." in output
    assert re.search(r"n\d is elected in term \d+:\n +index +1", output)
    assert re.search(r"n\d +\w+, term \d+ +\[\d+:\d+\]", output)
    (path,) = Path("seatrial-traces").glob("ST-*.json")
    content = json.loads(path.read_text("utf-8"))
    assert (4, content) == (
        content["format_version"],
        json.loads(structure_failure(content, path).serialize()),
    )
    assert 0 == run_in_process(capsys, "show", str(path), "-o", "logs.svg").code
    assert "(a) n" in Path("logs.svg").read_text("utf-8")
    replayed = run_in_process(capsys, "replay", str(path), "--import", "test_planted_store.py")
    assert (12, True) == (replayed.code, "reproduced after" in replayed.out)
