"""A generous limit, a default that is spelt out, or an option of the engine keeps the answer of a check."""

import pytest
from console import run_in_process

SMALL = "--worker-nodes 0 --replicas 1"

QUESTIONS = [
    "raft-election --in-flight 2",
    "raft-election --servers 5",
    "raft --mutant vote-twice",
    "raft-election --mutant raft_mutants:LosesVote",
    "raft-election --property leader-elected",
    f"kubernetes-stacked {SMALL}",
    f"kubernetes-stacked {SMALL} --zones 2",
    f"kubernetes-stacked {SMALL} --cuts 0",
    f"kubernetes-external {SMALL} --events 1",
    f"kubernetes-external {SMALL} --members 2",
    "kubernetes-all-silent",
    "lease-lock",
    "lease-lock --mutant seatrial.examples.lease_lock:Trusting",
    "two-phase-commit",
]

WITHOUT_EFFECT = [
    "--time-limit 10h",
    "--max-memory 16G",
    "--max-states 1000000",
    "--max-depth 100000",
    "--engine compiled",
    "--workers 1",
]

ENGINE_OPTIONS = ["--engine reference", "--workers 2", "--symmetry", "--checkpoint saved"]
"""These are refused if no stage can use them. The deep tests of ``--cluster`` compare its counts."""


@pytest.fixture(scope="module")
def plain_answers():
    return {}


@pytest.fixture
def run(capsys, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    return lambda command: run_in_process(capsys, "check", *command.split(), "--format", "json")


@pytest.mark.parametrize("option", [*WITHOUT_EFFECT, *ENGINE_OPTIONS])
@pytest.mark.parametrize("question", QUESTIONS)
def test_an_option_keeps_the_answer(run, plain_answers, question, option):
    if question not in plain_answers:
        plain_answers[question] = run(question)
    plain = plain_answers[question]
    result = run(f"{question} {option}")
    if result.code == 2:
        is_reduced_or_cluster = "--servers 5" in question or "--worker-nodes" in question
        lacks_symmetry = option == "--symmetry" and ("kubernetes" in question or plain.json["fairness"])
        remedy = "--no-deepen" if "--servers 5" in question else "--method states"
        assert option in ENGINE_OPTIONS
        assert lacks_symmetry or (is_reduced_or_cluster and remedy in result.err)
        return
    assert (plain.code, plain.json["verdict"]) == (result.code, result.json["verdict"])
    assert option == "--symmetry" or plain.json["states"] == result.json["states"]
    assert option == "--symmetry" or plain.json.get("stages") == result.json.get("stages")
