"""Whatever fails a test, neither its summary nor its message says something else."""

import re

import pytest
from hypothesis import seed, settings
from hypothesis import strategies as st
from reports import fuzz_details
from test_cluster_recovery import NoFailover
from test_recovery_safety import OneCopyIsEnough, nobody_leads

from seatrial import CheckFailed, Fuzz
from seatrial.examples.saga import Silent, saga

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]

RECOVERY = {"scenario": "raft", "weights": {"time-out": 0}, "recovery_steps": 500}


def logs_are_empty(cluster):
    return not any(server.log for server in cluster.servers)


def web_never_shares_a_zone(cluster):
    zones = [cluster[pod.node].zone for pod in cluster.pods if pod.node and pod.phase == "Running"]
    return len(zones) == len(set(zones))


def fuzz(tmp_path, examples=20, **members):
    """Return the statistics of a test, and its failure if it has one."""
    chosen = settings(max_examples=examples, stateful_step_count=20, database=None)
    test = seed(1)(type("Trial", (Fuzz,), {"traces": tmp_path, "settings": chosen, **members}))
    try:
        test().test_keeps_its_properties()
    except CheckFailed as failure:
        return test.fuzzed, failure
    return test.fuzzed, None


def assert_agrees(failure, statistics):
    """A summary may list the failed property only as checked, and no step of the trace as never taken."""
    trace = failure.trace
    kinds = {action["kind"] for action in trace.actions}
    for part in fuzz_details(statistics):
        label, _, names = part.strip().partition(": ")
        if label != "own properties":
            assert trace.property not in names.split(", "), part
        if label == "never taken":
            assert kinds.isdisjoint(names.split(", ")), part
    goals = statistics.get("recovery goals", {})
    assert not any(trace.property in names for names in goals.values())
    headline = f"{type(failure).__name__}: {failure}"
    assert trace.settled == bool(re.search("recover|settles", headline, re.IGNORECASE)), headline


FAILURES = {
    "run": {"scenario": "raft", "mutant": "vote-twice"},
    "lasso": {"scenario": saga, "mutant": Silent, "recovery_steps": 100},
    "own": {**RECOVERY, "properties": [nobody_leads]},
    "built-in": {**RECOVERY, "mutant": OneCopyIsEnough},
    "one size": {
        **RECOVERY,
        "properties": [logs_are_empty],
        "parameters": {"servers": 1, "entries": st.sampled_from([0, 0, 0, 2])},
    },
    "drawn": {
        "scenario": "raft",
        "recovery_steps": 500,
        "properties": [logs_are_empty],
        "parameters": {"servers": 1, "requests": st.integers(0, 1)},
    },
}


@pytest.mark.stages
@pytest.mark.parametrize("kind", FAILURES)
def test_the_summary_agrees_with_the_failure(tmp_path, kind):
    statistics, failure = fuzz(tmp_path, **FAILURES[kind])
    assert_agrees(failure, statistics)


@pytest.mark.stages("events")
def test_the_summary_agrees_with_a_failed_goal(tmp_path):
    statistics, failure = fuzz(
        tmp_path,
        examples=100,
        scenario="kubernetes-stacked",
        parameters={"workers": 1, "replicas": 0},
        mutant=NoFailover,
    )
    assert_agrees(failure, statistics)


@pytest.mark.deep
@pytest.mark.stages
def test_an_invariant_of_a_whole_cluster_is_not_excused(tmp_path):
    members = {"scenario": "kubernetes-stacked", "parameters": {"zones": 3}}
    statistics, failure = fuzz(tmp_path, properties=[web_never_shares_a_zone], **members)
    assert_agrees(failure, statistics)


def test_another_test_of_the_scenario_does_not_excuse_it(tmp_path):
    passing, _ = fuzz(
        tmp_path, examples=1, **RECOVERY, properties=[logs_are_empty], parameters={"entries": 0}
    )
    assert "beyond the bounds: logs-are-empty" in "\n".join(fuzz_details(passing))
    failing, failure = fuzz(tmp_path, **RECOVERY, properties=[logs_are_empty])
    assert_agrees(failure, failing)
