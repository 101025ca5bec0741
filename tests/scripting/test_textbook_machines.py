"""The tests in tests/fuzz fail as their docstrings promise, and a machine's failure shrinks to a story."""

import re
import runpy
from pathlib import Path

import pytest
from attrs import evolve
from hypothesis import Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.state_machine import NotRecovered
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.raft.rules import Raft
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

DIRECTORY = Path(__file__).parents[1] / "fuzz"
FILES = {"RaftMachine": "test_raft_machine.py", "WholeMachine": "test_whole_machine.py"}


class WaitsForAll(Raft):
    def commit_quorum(self):
        return super().commit_quorum() + 1


class LosesItsLog(Raft):
    def persisted_state(self, durable):
        return evolve(durable, log=())


class ForwardsNothing(WholeCluster):
    def select_backend(self, pool, last):
        return None


def machine_with(name, mutant):
    """Return a machine without the built-in properties, so that only its oracle can fail."""
    machine = runpy.run_path(str(DIRECTORY / FILES[name]))[name]
    scenario = find_scenario(machine.scenario)
    machine.scenario = evolve(
        scenario, properties=tuple(prop for prop in scenario.properties if prop.is_witness)
    )
    machine.mutant = mutant
    return machine


def test_a_failure_shrinks_to_a_story_that_can_be_pasted():
    machine = machine_with("RaftMachine", WaitsForAll)
    phases = (Phase.generate, Phase.shrink)
    options = settings(machine.TestCase.settings, max_examples=100, phases=phases, report_multiple_bugs=False)
    with pytest.raises(AssertionError) as failure:
        run_state_machine_as_test(seed(0)(machine), settings=options)
    assert "write" == failure.traceback[-1].name
    lines = [line for line in "\n".join(failure.value.__notes__).splitlines() if line.startswith("state")]
    assert len(lines) <= 14
    with pytest.raises(AssertionError):
        exec("\n".join(lines), {"RaftMachine": machine})  # noqa: S102  # as if pasted
    exec("\n".join(lines), {"RaftMachine": machine_with("RaftMachine", None)})  # noqa: S102


@pytest.mark.parametrize(
    ("name", "mutant", "story", "claim"),
    [
        ("RaftMachine", LosesItsLog, "write; crash n1; restart n1", "acknowledged_writes_are_never_lost"),
        ("WholeMachine", ForwardsNothing, "", "write"),
        ("WholeMachine", "stop-when-cut-off", "crash cp1; write", "pods_keep_running"),
    ],
)
def test_a_mutant_breaks_a_claim_of_the_oracle(name, mutant, story, claim):
    def claim_after_story(mutant):
        state = machine_with(name, mutant)()
        state.build(size=1)
        for rule, *arguments in filter(None, map(str.split, story.split(";"))):
            getattr(state, rule)(*arguments)
        return getattr(state, claim)

    claim_after_story(None)()
    broken = claim_after_story(mutant)
    with pytest.raises(AssertionError):
        broken()


def with_advertised_mutant(file, name):
    """Return a class of a file, with the mutant that the file's docstring tells the reader to try."""
    module = runpy.run_path(str(DIRECTORY / file))
    (module[name].mutant,) = re.findall(r'``mutant = "(.+)"``', module["__doc__"])
    return module[name]


@pytest.mark.parametrize("name", FILES)
def test_the_advertised_mutant_fails_a_machine_with_its_own_settings(name):
    machine = with_advertised_mutant(FILES[name], name)
    options = settings(machine.TestCase.settings, phases=[Phase.generate], report_multiple_bugs=False)
    with pytest.raises(Violated):
        run_state_machine_as_test(seed(0)(machine), settings=options)


@pytest.mark.parametrize(
    ("file", "name"),
    [
        ("test_raft_cluster.py", "TestRaft"),
        ("test_etcd_raft.py", "TestEtcdRaft"),
        ("test_stacked_cluster.py", "TestStackedCluster"),
    ],
)
def test_the_advertised_mutant_fails_a_fuzz_test_with_its_own_settings(file, name, monkeypatch):
    monkeypatch.setattr("seatrial.testing.fuzz.explain", lambda *_: None)  # shrinking takes the most time
    test = seed(0)(with_advertised_mutant(file, name))
    with pytest.raises((Violated, NotRecovered)):
        test().test_keeps_its_properties()


def test_the_clusters_oracle_notices_a_lost_write():
    """No rule of the cluster decides what etcd keeps in a crash, so an old backup stands in for a mutant."""
    state = machine_with("WholeMachine", None)()
    state.build(size=1)
    state.cluster.backup()
    state.write()
    state.acknowledged_writes_are_never_lost()
    state.cluster.restore()
    with pytest.raises(AssertionError):
        state.acknowledged_writes_are_never_lost()
