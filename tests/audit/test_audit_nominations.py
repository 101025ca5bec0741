"""The bound on the number of preemptions, and what it proves about the victims of a large cluster."""

import pytest
from attrs import evolve
from audit_differential import as_if_large, disagreements
from audit_helpers import audit_excerpt
from audit_objects import HOST, REQUIRED, ZONE, budget, container, node, term, workload, write_dump
from audit_oracle import Oracle

from seatrial.audit.analysis.capacity import Capacity, Demand, Victims
from seatrial.audit.analysis.counting import Counting
from seatrial.audit.analysis.nominations import max_preemptions
from seatrial.audit.analysis.room import Room
from seatrial.audit.analysis.solve import Analysis
from seatrial.audit.model.problem import Nodes, Phase, Problem, Replica, Spec, Spread, Tally, Target
from seatrial.model.kubernetes.filters import Topology
from seatrial.model.kubernetes.masks import NOWHERE

APART = {"podAntiAffinity": {REQUIRED: [term(HOST, app="low")]}}
NEAR = {"podAffinity": {REQUIRED: [term(HOST, app="partner")]}}


@pytest.mark.slow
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
        (case,) = audit_excerpt(write_dump(tmp_path, objects), drain=["a"], max_states=2).cases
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
        (case,) = audit_excerpt(write_dump(tmp_path, objects), drain=["a"], max_states=2).cases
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


@pytest.mark.parametrize(
    ("sizes", "preemptions", "skips_preempted", "may_fill"),
    [
        ((4, 4, 4), 2, False, False),
        ((4, 4, 4), 3, False, True),
        ((4, 4, 4), 1, True, False),
        ((4, 4, 4), 2, True, True),
        ((5, 5, 5), 2, True, False),
        ((1, 1, 4), 2, True, True),
        ((1, 1, 1), 2, True, False),
    ],
)
def test_the_largest_victims_compete_for_room(sizes, preemptions, skips_preempted, may_fill):
    nodes = Nodes(("a", "b", "c"), ("cpu",), ((4,), (4,), (4,)))
    by_node = [Demand({(((0, size),), 0b111): 1}) for size in sizes]
    capacity = Capacity(nodes, 0, Demand(), Victims(by_node, preemptions, skips_preempted))
    assert capacity.may_fill(((0, 2),), ((0b111, 3),)) == may_fill


def checked_outcomes(directory, objects, **failure):
    """Return the oracle's outcomes, after checking the methods for large clusters against them."""
    truth = Oracle(objects, **failure).outcomes(3000)
    with as_if_large():
        (case,) = audit_excerpt(write_dump(directory, objects), max_states=2, **failure).cases
    assert list(disagreements(case, truth, is_exhaustive=False)) == []
    return truth


@pytest.mark.slow
@pytest.mark.parametrize(
    ("origin", "drain", "tolerations"),
    [("a", ["a", "b"], []), (None, ["b"], [{"operator": "Exists"}])],
)
def test_a_pod_may_follow_its_partner_and_preempt_on_a_drained_node(tmp_path, origin, drain, tolerations):
    objects = [
        *(node(name, cpu=6) for name in "ab"),
        node("c", cpu=60),
        *workload(
            "web", [origin], containers=[container(4)], priority=1, affinity=NEAR, tolerations=tolerations
        ),
        *workload("partner", "b", containers=[container(1)], priority=1),
        *workload("low", "b", containers=[container(4)], nodeSelector={HOST: "b"}),
        budget("low", {"app": "low"}, maxUnavailable=0),
    ]
    assert 0 in checked_outcomes(tmp_path, objects, drain=drain).ready["default/low"]


def test_a_pod_cannot_count_on_room_beside_a_lower_partner(tmp_path):
    objects = [
        *(node(name, cpu=6) for name in "ab"),
        *workload("web", "a", containers=[container(4)], priority=2, affinity=NEAR),
        *workload("partner", "b", containers=[container(1)], priority=1),
        *workload("low", "b", containers=[container(4)]),
    ]
    assert checked_outcomes(tmp_path, objects, drain=["a"]).ready["default/web"] == {0}


def test_a_victim_waits_for_a_predecessor_that_finds_no_node():
    nodes = Nodes(("a", "b"), ("cpu",), ((0,), (9,)))
    specs = tuple(Spec(((0, 1),), mask, mask, is_exposed=True) for mask in (0, 0b10))
    replicas = (Replica("db-0", 0, 0, Phase.READY, 0), Replica("db-1", 0, 1, Phase.READY, 0, after=(0,)))
    problem = Problem(nodes, specs, (), (), replicas, (Target("db", fixed=0, needed=2),), has_preemption=True)
    (ranges,) = Counting(problem, Room(problem, Demand())).if_preempted([0, 1]).ranges.values()
    assert ranges["db"].low == 0


def test_a_victim_may_drive_another_pod_to_preempt_the_middle_priority(tmp_path):
    apart = {"podAntiAffinity": {REQUIRED: [term(ZONE, app="low")]}}
    pool = {"pool": "api"}
    objects = [
        *(node(name, "x", cpu=6) for name in "ab"),
        node("c", "y", cpu=4),
        node("d", "y", cpu=2, labels=pool),
        node("e", "z", cpu=2, labels=pool),
        *workload("web", "a", containers=[container(6)], priority=2),
        *workload("api", [None], containers=[container(2)], priority=2, affinity=apart, nodeSelector=pool),
        *workload("middle", "e", containers=[container(2)], priority=1, nodeSelector={HOST: "e"}),
        *workload("low", "b", containers=[container(4)]),
    ]
    assert checked_outcomes(tmp_path, objects, drain=["a"]).ready["default/middle"] == {0, 1}


def test_a_victim_counts_if_it_fits_on_any_node():
    nodes = Nodes(("a", "b"), ("cpu",), ((2,), (4,)))
    victims = Victims([Demand({(((0, 4),), 0b11): 1})], 1, skips_preempted=True)
    assert Capacity(nodes, 0, Demand(), victims).may_fill(((0, 2),), ((0b11, 2),))


def test_victims_that_repel_each_other_still_compete_with_pods_of_their_size():
    nodes = Nodes(("a", "b", "c"), ("cpu",), ((2,), (2,), (2,)))
    kind = (((0, 2),), 0b111)
    capacity = Capacity(nodes, 0, Demand({kind: 3}), Victims([Demand({kind: 1})] * 3, 1))
    assert capacity.may_fill(((0, 2),), ((0b111, 3),), 3)


def contest(*, victim_preempts=False, rival_preempts=False):
    """One pod must preempt on a full node. Its victim and a rival then want the only spare node."""
    nodes = Nodes(("a", "b", "c", "spare"), ("cpu",), ((0,), (0,), (0,), (4,)))
    requests = ((0, 4),)
    specs = (
        Spec(requests, 0b0111, 0b0111, preempts=True, priority=2),
        Spec(((0, 1),), 0b1000, 0b1000, preempts=rival_preempts, priority=2),
        Spec(requests, 0b1111, 0b1111, preempts=victim_preempts, priority=1, is_exposed=True),
    )
    replicas = (
        Replica("web", 0, 0, Phase.PENDING, NOWHERE),
        Replica("rival", 1, 1, Phase.PENDING, NOWHERE),
        *(Replica("low", 2, 2, Phase.READY, host) for host in range(3)),
    )
    targets = tuple(Target(name, fixed=0, needed=1) for name in ("web", "rival", "low"))
    return Problem(nodes, specs, (), (), replicas, targets, has_preemption=True)


@pytest.mark.parametrize(
    ("options", "expected"), [({}, 1), ({"rival_preempts": True}, 2), ({"victim_preempts": True}, None)]
)
def test_the_bound_includes_the_preemptions_that_a_victim_causes(options, expected):
    assert Analysis(contest(**options), is_coarse=True).room.preemptions == expected


def test_a_single_victim_may_take_the_last_room():
    problem = contest()
    assert Room(problem, Demand()).may_stay_full(problem, 1, ((0b1000, 1),))
