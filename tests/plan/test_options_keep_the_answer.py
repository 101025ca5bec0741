"""A generous limit, a default that is spelt out, or an option of the engine keeps the answer of a check.

There is a question for each plan. `test_plan.py` has the options that a plan refuses, and the deep tests of
``--cluster`` compare its counts.
"""

import pytest

pytestmark = pytest.mark.slow

SMALL = "--worker-nodes 0 --replicas 1"

WITHOUT_EFFECT = (
    "--time-limit 10h --max-memory 16G --max-states 1000000 --max-depth 100000 --engine compiled --workers 1"
)
REFERENCE = "--engine reference"
WORKERS = "--workers 2"
SYMMETRY = "--symmetry"
CHECKPOINT = "--checkpoint saved"

ENGINE_OPTIONS = {
    "raft-election --in-flight 2": [CHECKPOINT],
    "raft-election --servers 5 --crashes 0": [],
    "raft --mutant vote-twice": [REFERENCE, WORKERS, SYMMETRY, CHECKPOINT],
    "raft-election --mutant raft_mutants:LosesVote": [],
    "raft-election --property leader-elected": [SYMMETRY],
    f"kubernetes-stacked {SMALL} --cuts 0": [],
    f"kubernetes-external {SMALL} --control-planes 1 --members 1": [REFERENCE],
    "kubernetes-all-silent": [REFERENCE, WORKERS, CHECKPOINT],
    "lease-lock": [SYMMETRY],
    "lease-lock --mutant seatrial.examples.lease_lock:Trusting": [WORKERS],
}
"""The options of the engine that are tried with each question."""


@pytest.mark.parametrize("question", ENGINE_OPTIONS)
def test_an_option_keeps_the_answer(run_json, question, monkeypatch):
    monkeypatch.setattr("seatrial.scenarios.raft.term_search.grid.LARGE_BUDGET", 400)
    monkeypatch.setattr("seatrial.scenarios.raft.term_search.grid.BUDGET", 400)
    plain = run_json(f"check {question}")
    for options in (WITHOUT_EFFECT, *ENGINE_OPTIONS[question]):
        result = run_json(f"check {question} {options}")
        assert plain.code == result.code, (options, result.err)
        for key in ("verdict",) if options == SYMMETRY else ("verdict", "states", "stages"):
            assert plain.json[key] == result.json[key], options
