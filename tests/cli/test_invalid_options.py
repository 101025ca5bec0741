"""Options that contradict each other, or would have no effect, are refused before any search."""

import shlex

import pytest
from console import assert_usage_error, run_in_process

from seatrial import Cluster, WrongUsage
from seatrial.checker.search.engines import Engine

pytestmark = pytest.mark.slow

EVENTS = "check kubernetes-stacked --events 1"
HEARTBEATS = "election --study heartbeats"

COMMANDS = {
    "check raft --no-fairness": "--no-fairness has no effect",
    "check raft --deepen --start-from story.json": "--deepen looks ahead from the initial state",
    "check raft --engine reference --checkpoint run": "requires the compiled engine",
    "check ~no-such-user/model.py": "cannot be read",
    "check kubernetes-audit": "only replays traces",
    "check kubernetes-writes --set deaths=1 --set host-failures=1": "--set deaths is the same as",
    f"{EVENTS} --workers 2": "for the cluster's size, use --worker-nodes",
    f"{EVENTS} --deepen": "--deepen raises the bounds of --method states",
    f"{EVENTS} --property absent": "no property 'absent'",
    f"{EVENTS} --property writes-succeed --never writes-succeed": "is both selected and left out",
    f"{EVENTS} --property leader-replaced": "--events checks neither a witness nor a liveness property",
    "zoo --by simulation --checkpoint run": "checkpoints require a search of all mutants",
    "claims must-be-odd --plot chart.svg": "--plot needs a claim that has a chart",
    "election --heartbeat-interval 50": "--heartbeat-interval does not apply to --study",
    f"{HEARTBEATS} --timeouts 150-300 --timeouts 200-400": "takes one range of timeouts",
    f"{HEARTBEATS} --timeouts 150-300 --heartbeat-interval 200": "invalid --heartbeat-interval: 200",
    "replay story.json --real ./driver": "is not about a property of raft",
    "prove raft --trace story.json": "is not a trace of a mutant",
    "audit": "no dump is given",
}


@pytest.fixture(scope="module")
def story():
    cluster = Cluster("raft")
    cluster.elect("n1")
    return cluster


@pytest.mark.parametrize("command", COMMANDS)
def test_invalid_options_are_refused(command, story, capsys, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    if "story.json" in command:
        story.save("story.json")
    assert_usage_error(run_in_process(capsys, *shlex.split(command)), COMMANDS[command])


def test_a_cluster_takes_no_number_of_workers():
    with pytest.raises(WrongUsage, match="Remove --workers"):
        Engine(cluster="local:1", workers=2)


def test_an_output_name_that_is_too_long(capsys, tmp_path):
    result = run_in_process(capsys, "check", "raft", "--max-states", 1, "-o", tmp_path / ("x" * 300))
    assert (2, True) == (result.code, "name too long" in result.err)
