"""The tuned state machines find planted bugs, and print stories that reproduce them."""

import runpy
from pathlib import Path

import pytest
from hypothesis import Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial import CheckFailed, Cluster

pytestmark = pytest.mark.slow


def machine_with(mutant):
    module = runpy.run_path(str(Path(__file__).with_name("test_tuned_raft_machine.py")))
    machine = module["RaftMachine"]
    machine.start = Cluster("raft", mutant=mutant, **module["BOUNDS"])
    return machine


def failure_of(machine, *phases):
    options = settings(machine.TestCase.settings, max_examples=300, phases=phases, report_multiple_bugs=False)
    with pytest.raises(CheckFailed) as failure:
        run_state_machine_as_test(seed(0)(machine), settings=options)
    return failure.value


@pytest.mark.parametrize(
    "mutant",
    [
        "vote-twice",
        "stale-term-vote-counted",
        "no-prev-term-check",
        "match-index-regress",
        "ack-before-fsync",
        "no-log-check-in-vote",
    ],
)
def test_it_finds_a_mutant(mutant):
    assert failure_of(machine_with(mutant), Phase.generate).trace.mutant == mutant


def test_the_printed_story_reproduces_the_failure():
    mutant = "commit-quorum-half"
    error = failure_of(machine_with(mutant), Phase.generate, Phase.shrink)
    lines = [line for line in "\n".join(error.__notes__).splitlines() if line.startswith("state")]
    assert len(lines) <= 8
    story = "\n".join(lines)
    with pytest.raises(CheckFailed) as pasted:
        exec(story, {"RaftMachine": machine_with(mutant)})  # noqa: S102  # as if pasted
    assert pasted.value.trace.id == error.trace.id
    exec(story, {"RaftMachine": machine_with(None)})  # noqa: S102


@pytest.mark.parametrize(
    ("mutant", "rule", "arguments"),
    [
        ("leave-what-failed", "fail_container", [1]),
        ("keep-old-backends", "host", ["crash", "w1"]),
        ("stop-when-cut-off", "host", ["isolate", "w1"]),
    ],
)
def test_the_whole_clusters_machine_notices_a_bug_after_one_fault(mutant, rule, arguments):
    module = runpy.run_path(str(Path(__file__).with_name("test_all_faults_machine.py")))
    machine = module["WholeMachine"]

    def play():
        state = machine()
        getattr(state, rule)(*arguments)
        state.settle()
        state.a_working_node_runs_all_its_containers()
        state.the_service_answers_from_a_node_with_current_routes()

    play()
    machine.start = Cluster("kubernetes-stacked", mutant=mutant, **module["PARAMETERS"], **module["BOUNDS"])
    with pytest.raises(AssertionError):
        play()
