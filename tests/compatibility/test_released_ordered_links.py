"""Release 34ba862 numbered the messages of ordered links. Its traces and checkpoints keep those numbers.

The counts and the trace id are those that the release gave for `ordered_words.py`.
"""

import sys
from pathlib import Path

import pytest
from checkpoint_tools import copy_released_checkpoint
from console import run_in_process
from seatrial import replay

HERE = Path(__file__).parent
TRACE = HERE / "traces" / "34ba862-ordered-words.json"


@pytest.fixture
def run(capsys, monkeypatch):
    monkeypatch.syspath_prepend(HERE)
    yield lambda *arguments: run_in_process(capsys, *arguments, "--format", "json")
    sys.modules.pop("ordered_words", None)


def test_a_checkpoint_resumes_with_sequence_numbers(run, tmp_path):
    """That is also so after the directory has been upgraded. A new search uses queues."""
    command = ("check", "ordered_words:words")
    resume = (*command, "--resume", copy_released_checkpoint("ordered", tmp_path))
    assert 20 == run(*resume, "--max-states", 120).code
    for _ in range(2):
        report = run(*resume).json
        assert ("holds", 233, 334) == (report["verdict"], report["states"], report["transitions"])
    assert 334 < run(*command).json["transitions"], "a message behind another can be lost too"


def test_a_trace_with_a_loss_replays_under_its_id(run):
    assert 12 == run("replay", TRACE, "--import", "ordered_words").code
    result = replay(TRACE)
    assert ("ST-R5H3TSUBSB", 8) == (result.trace.id, result.seen_after)
    assert any(action.kind == "lose" for action in result.run)
