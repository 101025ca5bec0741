"""Traces from before the Kubernetes controllers were corrected open on the earlier ones.

``traces/0.1.0-controllers.jsonl`` holds random runs of that release which the current controllers cannot
produce. Never regenerate it.
"""

import json
from pathlib import Path

import pytest
from console import run_in_process
from seatrial import replay
from seatrial.checker.trace.file import load, read
from seatrial.checker.trace.replay import steps_on
from seatrial.stored.history import history_of

pytestmark = pytest.mark.slow

WALKS = (Path(__file__).with_name("traces") / "0.1.0-controllers.jsonl").read_text(encoding="utf-8")


@pytest.mark.parametrize("trace", list(map(json.loads, WALKS.splitlines())), ids=lambda trace: trace["id"])
def test_a_run_of_the_earlier_controllers_replays_with_its_changes(trace):
    stored, replayed = read(trace, "trace"), replay(trace).trace
    assert stored.id == replayed.id
    assert [step.changes for step in stored.steps] == [step.changes for step in replayed.steps]
    assert replayed.steps == steps_on(lambda scenario: history_of(scenario).with_released_states(), stored)


@pytest.mark.parametrize("identifier", ["ST-RE4TIZSAQD", "ST-UXXMTONNKQ"])
def test_a_cited_scale_down_still_opens(identifier, capsys):
    assert replay(identifier).trace.id == load(Path(identifier)).id == identifier
    assert 0 == run_in_process(capsys, "cite", identifier).code
