"""The tuned state machines find planted bugs, and print stories that reproduce them."""

import runpy
from pathlib import Path

import pytest
from hypothesis import Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial import CheckFailed, Cluster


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
    ],
)
def test_it_finds_a_mutant(mutant):
    assert failure_of(machine_with(mutant), Phase.generate).trace.mutant == mutant


@pytest.mark.parametrize("mutant", ["commit-quorum-half", "no-log-check-in-vote"])
def test_the_printed_story_reproduces_the_failure(mutant):
    error = failure_of(machine_with(mutant), Phase.generate, Phase.shrink)
    lines = [line for line in "\n".join(error.__notes__).splitlines() if line.startswith("state")]
    assert len(lines) <= 8
    story = "\n".join(lines)
    with pytest.raises(CheckFailed) as pasted:
        exec(story, {"RaftMachine": machine_with(mutant)})  # noqa: S102  # as if pasted
    assert pasted.value.trace.id == error.trace.id
    exec(story, {"RaftMachine": machine_with(None)})  # noqa: S102


@pytest.mark.parametrize(
    ("mutant", "verbs"), [("leave-what-failed", 2), ("keep-old-backends", 2), ("stop-when-cut-off", 2)]
)
def test_the_whole_clusters_machine_shrinks_a_bug_to_a_few_verbs(mutant, verbs):
    module = runpy.run_path(str(Path(__file__).with_name("test_all_faults_machine.py")))
    machine = module["WholeMachine"]
    machine.start = Cluster("kubernetes-stacked", mutant=mutant, **module["PARAMETERS"], **module["BOUNDS"])
    phases = (Phase.generate, Phase.shrink)
    options = settings(machine.TestCase.settings, max_examples=100, phases=phases, report_multiple_bugs=False)
    with pytest.raises(AssertionError) as failure:
        run_state_machine_as_test(seed(0)(machine), settings=options)
    lines = "\n".join(failure.value.__notes__).splitlines()
    calls = [
        line for line in lines if (line.startswith("state.") and "=" in line) or line == "state.settle()"
    ]
    assert 0 < len(calls) <= verbs + 1
