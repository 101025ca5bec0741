"""The models of etcd agree with recorded sequences of membership changes on real etcd."""

import sys
from collections import Counter
from pathlib import Path

import pytest
from attrs import evolve

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance.ha.recording import COMMITTED
from conformance.members import recording, replay
from seatrial import Cluster
from seatrial._compat.corrections import as_in_model
from seatrial.registry.catalogue import find_scenario

RECORDED = recording.load(COMMITTED)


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
    assert (200, {2, 3, 4, 5}) == (len(RECORDED), {item.founders for item in RECORDED.values()})


@pytest.mark.parametrize("scenario", replay.SCENARIOS)
@pytest.mark.parametrize(
    "seeds",
    [
        pytest.param(range(1, 21), id="some", marks=pytest.mark.slow),
        pytest.param(range(21, 201), id="the others", marks=pytest.mark.deep),
    ],
)
def test_the_model_agrees_with_etcd(scenario, seeds):
    assert {} == disagreements(scenario, seeds)


@pytest.mark.slow
@pytest.mark.parametrize("scenario", replay.SCENARIOS[:2])
@pytest.mark.parametrize("change", [{"error": "timed out"}, {"voters": [1]}, {"leader": None}])
def test_another_result_is_a_disagreement(scenario, change):
    step = recording.Step(recording.Operation("write", 1), "", 1, [1, 2], [])
    sequence = recording.Sequence(0, "3.4.16", 2, 1, [step])
    assert replay.disagreement(sequence, scenario) is None
    assert replay.disagreement(evolve(sequence, steps=[evolve(step, **change)]), scenario)


@pytest.mark.slow
def test_the_model_of_release_0_7_promotes_a_learner_without_a_quorum(monkeypatch):
    def released(name, **parameters):
        return Cluster(as_in_model(find_scenario(name), 1), **parameters)

    monkeypatch.setattr(replay, "Cluster", released)
    monkeypatch.setattr(replay, "_founded", replay._founded.__wrapped__)
    [text] = disagreements("raft-etcd-server", [29]).values()
    assert "promote" in text
    assert text.endswith("etcd: context deadline exceeded; model: it succeeds")
