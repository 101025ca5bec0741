"""The model agrees with real etcd and Kubernetes on each pair of a condition and an operator's verb."""

import sys
from itertools import product
from pathlib import Path

import pytest
from attrs import evolve

pytestmark = pytest.mark.slow

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance import pair_recording, pairs
from conformance.ha.recording import COMMITTED

RECORDED = pair_recording.load(COMMITTED)


@pytest.fixture(scope="module")
def prepared():
    return pair_recording.prepared_cluster()


def test_every_pair_is_recorded():
    assert {*pairs.ETCD_VERBS, *pairs.API_VERBS} == pair_recording.VERBS.keys()
    expected = sorted(product(pair_recording.CONDITIONS, pair_recording.VERBS))
    assert expected == [(item.condition, item.verb) for item in RECORDED]


@pytest.mark.parametrize("condition", pair_recording.CONDITIONS)
def test_the_model_predicts_each_pair(prepared, condition):
    observed = [item for item in RECORDED if item.condition == condition]
    assert observed == [pair_recording.predict(prepared, condition, item.verb) for item in observed]


def test_a_new_observation_replaces_only_its_own_pair(tmp_path):
    first, second, *_ = RECORDED
    changed = evolve(first, is_accepted=not first.is_accepted)
    pair_recording.save([second, first], tmp_path)
    pair_recording.save([changed], tmp_path)
    assert [changed, second] == pair_recording.load(tmp_path)
