"""The state machine in tests/fuzz/ finds planted bugs, and prints stories that reproduce them."""

import runpy
from pathlib import Path

import pytest
from hypothesis import Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial import CheckFailed, Cluster

pytestmark = pytest.mark.slow


def machine_with(mutant):
    module = runpy.run_path(str(Path(__file__).parents[1] / "fuzz" / "test_raft_machine.py"))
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
