"""Term searches that run side by side give the report of one process, whatever happens to a child."""

import os
import re
import signal
from pathlib import Path

import psutil
import pytest
import yaml
from console import run_in_process

from seatrial.checker.check import check
from seatrial.checker.plan import parallel
from seatrial.checker.search.verdict import Limits
from seatrial.model.raft.rules import Raft
from seatrial.support import platform

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not platform.affordable_forks(), reason="this system cannot fork"),
    pytest.mark.stages("states", "extra-searches"),
]

SMALL = "--servers 2 --terms 2 --entries 2"


class Unrecorded(Raft):
    def vote_after_grant(self, voted_for, candidate):
        return voted_for


class Talkative(Raft):
    def after_restart(self, *arguments):
        print("restarted")  # noqa: T201  # the subject of the test
        return super().after_restart(*arguments)


@pytest.fixture
def forks(monkeypatch):
    started = []
    start = platform.ForkedChild.start

    def counting(child, function):
        started.append(child)
        start(child, function)

    monkeypatch.setattr(platform.ForkedChild, "start", counting)
    monkeypatch.setattr("seatrial.cli.check.cpu_count", lambda: 2)
    monkeypatch.setattr(parallel, "GROWTH", 0)  # earlier tests may have left this process too large
    before = psutil.Process().children()
    yield started
    assert set(psutil.Process().children()) <= set(before)


@pytest.fixture
def check_raft(run):
    """Return a function that gives the exit code of a check, and its text and JSON without durations."""

    def outcome(options):
        result = run(f"check raft {options} -o report.json")
        return result.code, re.sub(r"\d+\.\d+", "", result.out + Path("report.json").read_text("utf-8"))

    return outcome


@pytest.mark.parametrize(
    "options", [SMALL, f"--terms 2 --requests 1 --mutant {__name__}:Unrecorded"], ids=["holds", "violated"]
)
def test_the_report_is_that_of_one_process(check_raft, forks, options):
    alone = check_raft(f"{options} --workers 1")
    assert not forks
    assert alone == check_raft(options)
    assert len(forks) >= 2


def test_the_parent_takes_over_from_a_child_that_dies(check_raft, forks, monkeypatch):
    monkeypatch.setattr(parallel.ParallelSearches, "_run_in_child", lambda *_: os._exit(1))
    assert check_raft(f"{SMALL} --workers 1") == check_raft(SMALL)
    assert forks


def test_what_a_mutant_prints_is_not_lost(check_raft, forks):
    _, text = check_raft(f"{SMALL} --mutant {__name__}:Talkative")
    assert forks
    assert "restarted" in text


def test_no_child_is_started_without_room_for_it(check_raft, forks, monkeypatch):
    monkeypatch.setattr(parallel, "GROWTH", 2)
    code, _ = check_raft(f"{SMALL} --max-memory {3 * platform.resident_bytes() // 2**20}")
    assert code in {0, 20}  # a search may reach that limit too
    assert [] == forks


@pytest.mark.usefixtures("forks")
def test_ctrl_c_is_no_pass(check_raft, monkeypatch):
    def interrupt(_):
        raise KeyboardInterrupt

    monkeypatch.setattr(parallel, "sleep", interrupt)
    code, text = check_raft(SMALL)
    assert 130 == code
    assert text.startswith("raft: INCOMPLETE")


@pytest.mark.usefixtures("forks")
def test_a_time_limit_ends_the_wait_for_a_blocked_child(check_raft, monkeypatch):
    monkeypatch.setattr(parallel.ParallelSearches, "_run_in_child", lambda *_: signal.pause())
    _, text = check_raft(f"{SMALL} --time-limit 2")
    assert "UNFINISHED" in text


def test_a_reason_for_stopping_is_plain_in_json():
    report = check("lease-lock", limits=Limits(states=5))
    assert "stopped_by: the limit of 5 states" in yaml.safe_dump(report.as_json())


def test_progress_counts_the_searches(capsys, monkeypatch):
    monkeypatch.setattr("seatrial.cli.screen.PLAIN_UPDATE_INTERVAL", 0)
    monkeypatch.setattr("seatrial.scenarios.raft.term_search.grid.BUDGET", 400)
    monkeypatch.setattr("seatrial.scenarios.raft.term_search.grid.LARGE_BUDGET", 400)
    result = run_in_process(capsys, "check", "raft", "--format", "json")
    total = len(result.json["other_searches"]) + 1
    assert {str(total)} == set(re.findall(r"search \d+ of (\d+)", result.err))
