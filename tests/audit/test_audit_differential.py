"""Predictions against a naive search of all orders, on generated clusters."""

from collections import Counter

import pytest
from audit_differential import compare
from audit_generator import SHAPES

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("shape", SHAPES)
def test_predictions_agree_with_the_oracle(tmp_path, shape):
    """It goes on until several clusters were small enough for the oracle, and had each kind of answer."""
    seen = Counter()
    for seed in range(20):
        assert [] == compare(shape, seed, tmp_path, seen, limit=600)
        if seen["compared"] >= 6 and all(seen[kind] for kind in ("always", "never", "exhausted", "traces")):
            return
    pytest.fail(f"the clusters are not varied enough: {seen}")


@pytest.mark.deep
@pytest.mark.parametrize("shape", SHAPES)
def test_predictions_agree_with_the_oracle_on_many_clusters(tmp_path, shape):
    assert [] == [error for seed in range(1000) for error in compare(shape, seed, tmp_path, Counter())]


def test_a_run_that_ends_before_the_harm_is_no_counterexample(tmp_path):
    """Every complete run of this drain needs preemption, so the sampled ones end after its first node."""
    assert [] == compare("ranked", 511, tmp_path, Counter())


def test_a_pod_that_an_uncertain_budget_may_keep_is_not_known_to_return(tmp_path):
    assert [] == compare("tangled", 514, tmp_path, Counter())


def test_the_bound_on_the_priority_of_victims_is_not_too_tight(tmp_path):
    assert [] == compare("crowded", 70, tmp_path, Counter())
