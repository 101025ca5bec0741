"""The models of etcd agree with recorded sequences of membership changes on real etcd."""

import sys
from collections import Counter
from pathlib import Path

import pytest
from attrs import evolve

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance.ha.recording import COMMITTED
from conformance.members import recording, replay
from conformance.members.cases import CASES, Case
from seatrial import Cluster
from seatrial.model.raft.admission import Roster
from seatrial.registry.catalogue import find_scenario
from seatrial.stored.corrections import as_in_model

RECORDED = recording.load(COMMITTED)
NUMBERS = {case: number for number, case in CASES.items()}

ADDITIONS = [
    NUMBERS[Case(voters, 1, verb, "new host", "none")]
    for voters in (3, 4, 5)
    for verb in ("add", "add_learner")
]
"""The cases that add a member beside a dead voter."""

SAMPLES = {
    "raft-etcd-server": [1, 2, 3, *ADDITIONS],
    "kubernetes-stacked": [1, 2],
    "kubernetes-external": [1],
}
"""The sequences outside the deep tier. All three models apply the same rules for admitting a member."""

DISAGREEING = 23
"""The sequence whose result on etcd varies between runs; see conformance/README.md."""


def disagreements(scenario, seeds):
    return {seed: text for seed in seeds if (text := replay.disagreement(RECORDED[seed], scenario))}


def test_every_verb_is_recorded_with_each_result():
    results = Counter(
        (step.operation.verb, bool(step.error)) for item in RECORDED.values() for step in item.steps
    )
    fallible = ("add", "add_learner", "promote", "remove", "write")
    expected = {("crash", False), ("restart", False)}
    expected |= {(verb, has_failed) for verb in fallible for has_failed in (False, True)}
    assert expected == results.keys()


def test_every_case_is_recorded_on_one_version():
    assert {"3.6.18"} == {item.version for item in RECORDED.values()}
    for number, case in CASES.items():
        recorded = RECORDED[number]
        assert list(case.operations(recorded.leader)) == [step.operation for step in recorded.steps]


@pytest.mark.slow
@pytest.mark.parametrize("scenario", replay.SCENARIOS)
def test_the_model_agrees_with_etcd(scenario):
    assert {} == disagreements(scenario, SAMPLES[scenario])


@pytest.mark.deep
@pytest.mark.parametrize("scenario", replay.SCENARIOS)
def test_the_model_agrees_with_etcd_in_the_other_sequences(scenario):
    assert {} == disagreements(scenario, sorted(RECORDED.keys() - {*SAMPLES[scenario], DISAGREEING}))


@pytest.mark.slow
@pytest.mark.parametrize("scenario", replay.SCENARIOS[:2])
@pytest.mark.parametrize("change", [{"error": "timed out"}, {"voters": [1]}, {"leader": None}])
def test_another_result_is_a_disagreement(scenario, change):
    step = recording.Step(recording.Operation("write", 1), "", 1, [1, 2], [])
    sequence = recording.Sequence(0, "3.6.18", 2, 1, [step])
    assert replay.disagreement(sequence, scenario) is None
    assert replay.disagreement(evolve(sequence, steps=[evolve(step, **change)]), scenario)


@pytest.mark.slow
def test_the_model_of_release_0_7_promotes_a_learner_without_a_quorum(monkeypatch):
    def released(name, **parameters):
        return Cluster(as_in_model(find_scenario(name), 1), **parameters)

    monkeypatch.setattr(replay, "Cluster", released)
    monkeypatch.setattr(replay, "_founded", replay._founded.__wrapped__)
    number = NUMBERS[Case(2, 1, "promote", "learner", "running")]
    [text] = disagreements("raft-etcd-server", [number]).values()
    assert "promote" in text
    assert text.endswith("etcd: context deadline exceeded; model: it succeeds")


@pytest.mark.slow
def test_the_rule_of_etcd_3_4_disagrees_for_four_and_five_voters(monkeypatch):
    monkeypatch.setattr(Roster, "_suffice_for_one_more", lambda roster, voters: voters == roster.voters)
    refused = disagreements("raft-etcd-server", ADDITIONS)
    assert [4, 4, 5, 5] == [CASES[number].voters for number in refused]


@pytest.mark.deep
@pytest.mark.parametrize("scenario", replay.SCENARIOS)
def test_the_known_disagreement_is_a_removal_just_after_a_join(scenario):
    expected = "step 8, remove 3: etcd: etcdserver: unhealthy cluster; model: it succeeds"
    assert expected == replay.disagreement(RECORDED[DISAGREEING], scenario)
