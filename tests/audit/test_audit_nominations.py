"""The bound on the number of preemptions, and what it proves about the victims of a large cluster."""

import pytest
from attrs import evolve
from audit_differential import as_if_large
from audit_objects import HOST, REQUIRED, budget, container, node, term, workload, write_dump

from seatrial import audit_cluster
from seatrial.audit.analysis.nominations import max_preemptions
from seatrial.audit.model.problem import Nodes, Phase, Problem, Replica, Spec, Spread, Tally, Topology

APART = {"podAntiAffinity": {REQUIRED: [term(HOST, app="low")]}}


@pytest.mark.parametrize(
    ("preemptors", "spares", "options", "recovers"),
    [
        (1, 2, {}, True),
        (2, 1, {}, False),
        (2, 3, {}, True),
        (1, 2, {"kind": "StatefulSet"}, True),
        (2, 1, {"kind": "StatefulSet"}, False),
        (1, 5, {"affinity": APART}, True),
        (2, 1, {"affinity": APART}, False),
    ],
)
def test_only_one_node_per_preemptor_loses_pods(tmp_path, preemptors, spares, options, recovers):
    objects = [
        node("a", cpu=12),
        *(node(name, cpu=6) for name in "bcde"),
        *(node(f"spare{index}", cpu=4) for index in range(spares)),
        *workload("web", "a" * preemptors, containers=[container(6)], priority=1),
        *workload("low", "bcde", containers=[container(4)], **options),
    ]
    with as_if_large():
        (case,) = audit_cluster(write_dump(tmp_path, objects), drain=["a"], max_states=2).cases
    assert (case.workloads["default/low"].ready_min == 4) == recovers


@pytest.mark.parametrize(("is_protected", "recovers"), [(False, True), (True, False)])
def test_the_ranking_spares_the_middle_priority(tmp_path, is_protected, recovers):
    objects = [
        *(node(name, cpu=6) for name in "abcde"),
        *workload("web", "a", containers=[container(6)], priority=2),
        *workload("middle", "b", containers=[container(4)], priority=1, nodeSelector={HOST: "b"}),
        *workload("low", "cde", containers=[container(4)]),
    ]
    if is_protected:
        objects.append(budget("low", {"app": "low"}, maxUnavailable=0))
    with as_if_large():
        (case,) = audit_cluster(write_dump(tmp_path, objects), drain=["a"], max_states=2).cases
    assert (case.workloads["default/middle"].ready_min == 1) == recovers


@pytest.mark.parametrize(
    ("preemptor", "victim", "failure", "expected"),
    [
        ({}, {}, {}, 2),
        ({"avoids": (0,)}, {}, {}, 4),
        ({"spreads": (Spread(0, 0, 0b11, honors_cordon=False, too_few_from=1),)}, {}, {}, 6),
        ({"needs": (0,)}, {}, {}, 8),
        ({"needs": (1,)}, {}, {}, 4),
        ({"avoids": (0,)}, {"counted_in": (0,)}, {}, None),
        ({"is_exposed": True}, {}, {}, None),
        ({"is_optional": True}, {}, {}, None),
        ({}, {"priority": 2}, {}, None),
        ({}, {}, {"down": 0b01}, None),
        ({}, {}, {"drain": (0, 1)}, None),
        ({}, {}, {"drain": (0,), "batch": 1}, None),
    ],
)
def test_the_bound_allows_for_lost_nominations(preemptor, victim, failure, expected):
    plain = Spec(((0, 1),), eligible=0b11, candidates=0b11)
    specs = (evolve(plain, preempts=True, priority=1, counted_in=(0,), **preemptor), evolve(plain, **victim))
    replicas = tuple(Replica("pod", spec, spec, Phase.READY, 0) for spec in (0, 0, 1))
    tallies = tuple(
        Tally(Topology(HOST, (0, 1)), fixed, counts_terminating=True) for fixed in ((), ((0, 1),))
    )
    nodes = Nodes(("a", "b"), ("cpu",), ((0,), (0,)))
    assert max_preemptions(Problem(nodes, specs, tallies, (), replicas, (), **failure), [0, 1]) == expected
