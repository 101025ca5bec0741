"""For every command, the suffix after ``-o`` selects the format, and JSON has the names that text has."""

import json
import re
from pathlib import Path

import pytest
from console import assert_usage_error, run_in_process
from proof_notes import omit_proof_notes

pytestmark = pytest.mark.slow

VOTE_TWICE = "ST-2PAWDJDPDQ"
FAILING = "check raft --mutant vote-twice"
CLUSTER = "check kubernetes-stacked --events 1 --cuts 0 --worker-nodes 0 --replicas 1"

COMMANDS = [
    "ask",
    "audit --sample",
    "check lease-lock",
    f"cite {VOTE_TWICE}",
    "claims",
    "election",
    "list",
    "play raft",
    "prove even-member-adds-nothing",
    f"replay {VOTE_TWICE}",
    f"replay {VOTE_TWICE} --play",
    f"show {VOTE_TWICE}",
    "simulate raft",
    "sizing",
    "table topology",
    "topology",
    "zoo vote-twice",
]


@pytest.fixture(autouse=True)
def _without_proofs(monkeypatch):
    omit_proof_notes(monkeypatch)


@pytest.mark.parametrize("command", COMMANDS)
def test_an_unknown_suffix_is_refused_and_keeps_the_file(run, command):
    Path("report.csv").write_text("mine")
    assert_usage_error(run(f"{command} -o report.csv"), "no format for .csv", "end the name in .")
    assert "mine" == Path("report.csv").read_text()


@pytest.mark.parametrize(
    ("command", "name", "start"),
    [
        (f"{CLUSTER} --control-planes 1", "review.md", "# Failure review"),
        (CLUSTER, "review.HTML", "<!doctype html>"),
        ("check lease-lock", "report.md", "# Report\n\n**lease-lock: HOLDS."),
        ("check lease-lock --lang zh-TW", "report.md", "# 報告"),
        ("check lease-lock", "report.html", "<!doctype html>"),
        ("check lease-lock", "report.txt", "lease-lock: HOLDS."),
        ("check lease-lock", "report", '{\n  "verdict": "holds"'),
        ("check lease-lock --format json", "report.log", '{\n  "verdict": "holds"'),
        ("check lease-lock --format text", "report.json", "lease-lock: HOLDS."),
        (FAILING, "trace.md", "#"),
        (FAILING, "trace.mmd", "sequenceDiagram"),
        (FAILING, "trace.itf.json", '{\n  "#meta"'),
        (FAILING, "trace.svg", "<svg"),
        ("simulate raft --runs 2", "report.md", "# Report\n\n**raft: INCOMPLETE."),
        ("simulate raft --mutant vote-twice", "trace.html", "<!doctype html>"),
        ("zoo vote-twice", "trace.dot", "digraph"),
        ("audit --sample --lose north-1", "audit.txt", "VIOLATED. "),
        ("audit --sample --lose north-1", "audit.htm", "<!doctype html>"),
        ("prove even-member-adds-nothing", "lemma.smt2", "; "),
        ("prove even-member-adds-nothing", "lemma.txt", "even-member-adds-nothing: PROVED"),
        (f"replay {VOTE_TWICE}", "replay.txt", f"{VOTE_TWICE}: reproduced"),
        ("list", "list.txt", "Start here"),
    ],
)
def test_a_file_has_the_format_of_its_suffix(run, command, name, start):
    assert "" == run(f"{command} -o {name}").err
    assert Path(name).read_text(encoding="utf-8").startswith(start)


@pytest.mark.parametrize("command", ["audit --sample -o a.md", "list -o a.html", "play raft -o a.json"])
def test_the_suffix_of_a_format_that_the_command_lacks_is_refused(run, command):
    assert_usage_error(run(command), "this command has no format for")


@pytest.mark.parametrize("command", [f"{CLUSTER} --coverage", "check raft --no-deepen --terms 1 --coverage"])
def test_json_names_properties_and_rules_as_text_does(run, command):
    report = json.loads(run(f"{command} --format json").out)
    words = set(re.findall(r"[\w-]+", run(f"{command} --verbose").out))
    assert {*report["properties"], *report["witnesses"], *report["rules_called"]} <= words


def test_a_document_keeps_a_failing_run_that_has_no_trace(capsys, tmp_path):
    path = tmp_path / "stall.md"
    command = "simulate raft-progress --runs 5 --steps 10 --recovery-steps 2 -o"
    run_in_process(capsys, *command.split(), path)
    assert "times out" in path.read_text(encoding="utf-8").partition("## The failing run")[2]
