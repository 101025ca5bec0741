"""A search adds up the states of unrelated workloads, and still finds what all their combinations would."""

from unittest.mock import patch

import pytest

from seatrial import CheckFailed, check
from seatrial.checker.search.verdict import Verdict
from seatrial.checker.sequences import exploration
from seatrial.core.incidents import Merging
from seatrial.scenarios.kubernetes.whole import failure_model

pytestmark = [pytest.mark.stages("events"), pytest.mark.slow]

GOALS = ["writes-succeed", "new-pod-runs", "replicas-restored"]
SMALL = {"control_planes": 1, "cuts": 0, "categories": ["host"], "never": GOALS}


def report_of(**arguments):
    try:
        return check("kubernetes-stacked", **arguments)
    except CheckFailed as failure:
        return failure.report


def answer(report):
    rows = report.survival.table
    cells = {
        event: {name: cell.text for name, cell in row.effects.items()} for row in rows for event in row.events
    }
    return cells, report.survival.goals, report.survival.tolerated


@pytest.mark.parametrize(
    "design",
    [
        {
            "workloads": "a=2,b=1+stateful",
            "worker_zones": "a,a,b",
            "zones": 3,
            "categories": ["host", "zone"],
        },
        {"workloads": "a=2+spread:zone,b=1+volume:host", "zones": 3},
        {"workloads": "a=1,b=1,c=1", "first_nodes": "w1,w2,w2"},
        {"workloads": "a=2+prefer-apart:host,b=2+apart:host", "events": 2, **SMALL},
    ],
)
def test_the_answer_is_that_of_all_combinations(design):
    separate = report_of(**design)
    with patch.object(exploration, "_first_merging", return_value=Merging.COMBINATIONS):
        combined = report_of(**design)
    assert answer(combined) == answer(separate)


def test_the_states_add_up():
    def states(count):
        return report_of(
            workloads={f"app{index}": 2 for index in range(count)}, workers=4, **SMALL
        ).result.states

    assert states(4) <= 4 * states(1)


def test_a_small_capacity_relates_all_workloads():
    """The other node is full, although either workload alone would fit there."""
    report = report_of(workloads="a=1,b=1", workers=2, capacity=1, **SMALL)
    assert {row["a"].text for row in report.survival.table} == {"serves", "DOWN until repair"}


def one_of_them_serves(cluster):
    return cluster.workloads["a"].serving + cluster.workloads["b"].serving > 0


def they_have_different_nodes(cluster):
    return cluster.workloads["a"].pods[0].node != cluster.workloads["b"].pods[0].node or bool(cluster.faults)


def no_node_has_two_pods(cluster):
    return bool(cluster.faults) or all(len(host.sandboxes) < 2 for host in cluster.hosts)


@pytest.mark.parametrize("requirement", [one_of_them_serves, they_have_different_nodes, no_node_has_two_pods])
def test_a_requirement_on_several_workloads_sees_their_combinations(requirement):
    """Each is true while the two pods have different nodes, as in the one start that both parts need."""
    arguments = {"workloads": "a=1,b=1", "properties": [requirement], **SMALL}
    assert report_of(first_nodes="w1,w2", **arguments).trace is None
    assert report_of(**arguments).survival.violation.name == requirement.__name__.replace("_", "-")


def each_serves(cluster):
    return all(workload.serving for workload in cluster.workloads.values())


def test_a_requirement_on_each_workload_needs_no_combinations():
    arguments = {"workloads": "a=2,b=2,c=2", **SMALL}
    with patch.object(failure_model, "MAX_STARTS", 1):
        assert report_of(properties=[each_serves], **arguments).result.verdict is Verdict.HOLDS


def few_pods_run(cluster):
    return len(cluster.running) < 9


def test_too_many_combinations_are_no_pass():
    with patch.object(failure_model, "MAX_STARTS", 1):
        report = report_of(workloads="a=2,b=2,c=2", properties=[few_pods_run], **SMALL)
    assert report.result.verdict is Verdict.INCOMPLETE
    assert "--first-nodes chooses one" in " ".join(str(report).split())
