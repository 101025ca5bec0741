"""The README's commands work without a checkout, and print what it shows."""

import re
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest
from children import path_with_stages
from console import assert_usage_error, run_in_process
from prerequisites import missing
from wheels import install, installed_checkout

ROOT = Path(__file__).parents[1]
README = (ROOT / "README.md").read_text(encoding="utf-8")

FIRST_STAGES = ("states", "events", "examples")


def usage_commands():
    """Return the README's seatrial commands, from its code blocks and its text, without repetitions."""
    found = re.findall(r"(?:^\$ |^|`)(seatrial (?:check|cite|show) [^`#\n]+)", README, re.MULTILINE)
    return list(dict.fromkeys(command.strip() for command in found))


def assert_is_excerpt(excerpt, output):
    """Ignore the numbers of steps, servers and terms, which depend on the seed."""
    printed = re.sub(r"\d", "", output)
    for line in excerpt.splitlines():
        assert re.sub(r"[\d…]", "", line).strip() in printed, output


@pytest.mark.slow
@pytest.mark.xdist_group("package")
def test_commands_work_in_an_empty_directory(tmp_path_factory, tmp_path):
    """Those that pass run only their first stages. ``test_docs.py`` runs the checks in full."""
    in_empty_directory = partial(installed_checkout().run, tmp_path)
    briefly = {"PYTHONPATH": path_with_stages(tmp_path_factory.mktemp("path"), *FIRST_STAGES)}
    (test,) = re.findall(r"```python\n(.*?)```", README, re.DOTALL)
    ((fuzz, failure),) = re.findall(r"```shell-session\n\$ (.*?)\n(.*?)```", README, re.DOTALL)
    (tmp_path / "test_raft.py").write_text(test, encoding="utf-8")
    assert_is_excerpt(failure, in_empty_directory(f"python -m {fuzz} --hypothesis-seed 2").stdout)
    (tmp_path / "test_raft.py").write_text(re.sub(r" +mutant = .*", "", test), encoding="utf-8")
    passing = f"python -m {fuzz} --pyargs seatrial.examples.tests --fuzz-time 1s"
    assert "3 passed" in in_empty_directory(passing, **briefly).stdout
    commands = usage_commands()
    assert {command.split()[1] for command in commands} == {"check", "cite", "show"}
    for command in commands:
        result = in_empty_directory(command, **(briefly if command == "seatrial check raft" else {}))
        expected = 12 if "--zones 2" in command else 0
        assert result.returncode == expected, f"{command}\n{result.stdout}{result.stderr}"
        assert result.stdout, command


@pytest.mark.deep
def test_it_installs_from_a_git_url(tmp_path):
    if not ((ROOT / ".git").exists() and shutil.which("git")):
        missing("this needs git and a clone")
    installed = install(f"git+{ROOT.as_uri()}", tmp_path)
    for command in ("seatrial check raft --no-deepen", "seatrial cite ST-2PAWDJDPDQ"):
        result = installed.run(tmp_path, command)
        assert 0 == result.returncode, result.stderr


def test_it_is_short_and_starts_with_the_set_up_and_the_three_uses():
    assert len(README.split()) <= 700
    first_screen = README.partition("\n## ")[0]
    commands = re.findall(r"(?m)^(\w+ \S+).* # ", first_screen)
    uses = ["pytest examples/test_fuzz_raft.py", "seatrial check", "seatrial cite"]
    assert ["make trial", "make test", *uses] == commands


def test_its_speed_is_that_of_the_benchmarks():
    benchmarks = (ROOT / "docs" / "benchmarks.md").read_text(encoding="utf-8")
    section = benchmarks.partition("### First drafts")[2].partition("\n## ")[0]
    rows = [line.split("|") for line in section.splitlines() if line.startswith("| `")]
    to_tlc = [float(row[8]) for row in rows if row[8].strip()]
    assert (5, True) == (len(to_tlc), "On five first drafts" in README)
    assert f"takes {min(to_tlc):.2f} to {max(to_tlc):.1f} times" in README


def test_packaged_examples_match_those_in_the_checkout():
    """They are copies, because a clone on Windows may lack symbolic links."""
    assert (ROOT / "seatrial/audit/sample.json").read_bytes() == (ROOT / "examples/cluster.json").read_bytes()
    packaged, checkout = (
        (ROOT / directory / "test_fuzz_raft.py").read_text(encoding="utf-8").partition("\n")[2]
        for directory in ("seatrial/examples/tests", "examples")
    )
    assert packaged == checkout


def test_audit_of_the_sample(capsys):
    options, file = ("--drain", "north-1", "--format", "json"), str(ROOT / "examples" / "cluster.json")
    sample, dump = (run_in_process(capsys, "audit", source, *options) for source in ("--sample", file))
    assert (sample.code, sample.json) == (0, dump.json)
    assert_usage_error(run_in_process(capsys, "audit", "--sample", file), "--sample replaces FILE")


@pytest.mark.slow
def test_the_tour_shows_each_result_and_ends_with_what_it_did_not_check(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", path_with_stages(tmp_path, *FIRST_STAGES))
    tour = subprocess.run(
        [sys.executable, ROOT / "examples/tour.py"], capture_output=True, text=True, check=True
    )
    results = ["1 passed", "raft: HOLDS", "one failure, at worst", "Trace ST-2PAWDJDPDQ", ": PROVED"]
    assert [] == [text for text in (*results, "What they did not check") if text not in tour.stdout]
