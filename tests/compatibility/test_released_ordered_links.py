"""Release 34ba862 numbered the messages of ordered links. Its traces keep those numbers.

The trace id is the one that the release gave for `ordered_words.py`.
"""

import sys
from pathlib import Path

import pytest
from console import run_in_process
from seatrial import replay

HERE = Path(__file__).parent
TRACE = HERE / "traces" / "34ba862-ordered-words.json"


@pytest.fixture
def run(capsys, monkeypatch):
    monkeypatch.syspath_prepend(HERE)
    yield lambda *arguments: run_in_process(capsys, *arguments, "--format", "json")
    sys.modules.pop("ordered_words", None)


def test_a_trace_with_a_loss_replays_under_its_id(run):
    assert 12 == run("replay", TRACE, "--import", "ordered_words").code
    result = replay(TRACE)
    assert ("ST-R5H3TSUBSB", 8) == (result.trace.id, result.seen_after)
    assert any(action.kind == "lose" for action in result.run)
