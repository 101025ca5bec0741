"""What ``list``, ``check`` and ``simulate`` print by default, and what needs ``--all`` or ``--verbose``."""

import re
import shlex

import dining
import pytest
from attrs import evolve
from console import run_in_process

from seatrial.cli.help import help_data
from seatrial.registry import catalogue

pytestmark = pytest.mark.slow

CHECK = ("check", "dining:scenario", "--engine", "reference")


def unwrapped(text):
    return " ".join(text.split())


def test_list_fits_one_screen(capsys):
    lines = run_in_process(capsys, "list").out.splitlines()
    starters = [name for names in help_data()["starters"].values() for name in names]
    assert starters == [line.split()[0] for line in lines if re.match(r"  (?! |seatrial )", line)]
    assert len(lines) <= 24
    assert "seatrial list --all" in lines[-1]


def test_list_names_the_scenarios_of_plugins(capsys, monkeypatch):
    scenarios = (*catalogue.scenarios(), evolve(dining.scenario, name="raft-of-a-plugin"))
    monkeypatch.setattr(catalogue, "scenarios", lambda: scenarios)
    assert "\nFrom plugins\n  raft-of-a-plugin\n" in run_in_process(capsys, "list").out


def test_statistics_need_verbose(capsys):
    brief, verbose = (
        run_in_process(capsys, "check", "lease-lock", *flag).out for flag in ((), ["--verbose"])
    )
    for fragment in ("transitions", "compiled engine", "bounds reached: ", "actions taken: ", "both-believe"):
        assert (fragment in brief, fragment in verbose) == (False, True)
    assert "leases 2, writes 2 (3,388 states)" in brief


def test_frequencies_of_a_simulation_need_verbose(capsys):
    command = ("simulate", "raft", "--runs", 20)
    brief, verbose = (run_in_process(capsys, *command, *flag).out for flag in ((), ["--verbose"]))
    for fragment in ("actions taken: ", "% of the runs", " steps/s", "witnesses reached: leader-elected"):
        assert (fragment in brief, fragment in verbose) == (False, True)
    assert "Next raise the bounds that are 0" in unwrapped(brief)


def test_following_the_next_steps_finds_a_bug_and_saves_it(capsys, tmp_path):
    holds = run_in_process(capsys, "check", "lease-lock").out
    larger, bug = re.search(r"Next .* with (.*), or .* with (.*)", unwrapped(holds)).groups()
    assert ("--leases 3", "--mutant trusting") == (larger, bug)
    found = run_in_process(capsys, "check", "lease-lock", *shlex.split(bug))
    assert 12 == found.code
    assert "seatrial replay ST-" in found.out
    saved = run_in_process(capsys, "check", "lease-lock", *shlex.split(bug), "-o", tmp_path / "trace.json")
    assert saved.out.endswith(f"seatrial replay {tmp_path / 'trace.json'}\n")


def test_next_step_after_a_limit(capsys):
    result = run_in_process(capsys, *CHECK, "--max-states", 2)
    assert 20 == result.code
    assert "Next allow a longer search" in unwrapped(result.out)
