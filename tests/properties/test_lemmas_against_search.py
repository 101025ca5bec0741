"""The formulas of the lemmas agree with the search of failure sequences on all small topologies.

Every zone has a worker and, with external etcd, a control plane, so that only the quorum decides.
"""

from itertools import combinations_with_replacement

import pytest
import z3
from searches import check_sequences

from seatrial import Cluster, NotPossible
from seatrial.checker.case import make_case
from seatrial.checker.sequences import graph_of
from seatrial.model.raft import quorum
from seatrial.properties.lemmas import placement, replacement, topology

pytestmark = pytest.mark.slow

KINDS = ("stacked", "external")
SIZES = range(1, 6)

PLACEMENTS = [
    sizes
    for zones in (1, 2, 3)
    for sizes in combinations_with_replacement(reversed(SIZES), zones)
    if sum(sizes) in SIZES
]
"""The number of members in each zone, largest first."""


def tiered(*values, is_deep):
    """Outside the deep tier, each test has the smallest clusters on both sides of its lemma's bound."""
    marks = pytest.mark.deep if is_deep else ()
    return pytest.param(*values, marks=marks, id="-".join(map(str, values)).replace(" ", ""))


def holds(formula):
    """Decide a formula, which must have no free variables."""
    results = [z3.Solver().check(case) for case in (z3.And(formula), z3.Not(formula))]
    assert results in ([z3.sat, z3.unsat], [z3.unsat, z3.sat])
    return results[0] == z3.sat


def hosts(kind, members, control_planes):
    if kind == "stacked":
        return {"control-planes": members}
    return {"control-planes": control_planes, "members": members}


def tolerated(kind, category, parameters, events=1):
    report = check_sequences(
        f"kubernetes-{kind}", {"replicas": 1, **parameters}, events=events, categories=(category,)
    )
    assert events == report.survival.events, "the search is complete, and no safety property is violated"
    return report.survival.tolerated[category]


def assert_zones_agree(kind, sizes):
    members = sum(sizes)
    zones = len(sizes)
    names = ",".join(name for name, size in zip("abc", sizes, strict=False) for _ in range(size))
    option = "control-plane-zones" if kind == "stacked" else "member-zones"
    # If all members are in one zone, a second has the worker that outlives them.
    total = max(zones, 2)
    parameters = {**hosts(kind, members, total), "workers": total, "zones": total, option: names}
    survives = tolerated(kind, "zone", parameters) == 1

    def members_in(zone):
        return z3.Sum([z3.If(zone == index, size, 0) for index, size in enumerate(sizes)])

    assert holds(placement.survives_any_zone(members, total, members_in)) == survives, "the quorum differs"
    assert holds(placement.zones_within_tolerance(members, total, members_in)) == survives, (
        "the bound differs"
    )
    return survives


@pytest.mark.parametrize(
    ("kind", "sizes"),
    [tiered(kind, sizes, is_deep=sizes not in {(2, 1), (1, 1, 1)}) for kind in KINDS for sizes in PLACEMENTS],
)
def test_zones(kind, sizes):
    assert (sizes in {(1, 1, 1), (2, 2, 1)}) == assert_zones_agree(kind, sizes)


def test_wrong_formula_disagrees_with_search(monkeypatch):
    monkeypatch.setattr(quorum, "tolerated", lambda members: members // 2)
    with pytest.raises(AssertionError, match="the bound differs"):
        assert_zones_agree("stacked", (1, 1))


@pytest.mark.parametrize(
    ("kind", "control_planes", "members"),
    [tiered("stacked", size, size, is_deep=size > 3) for size in SIZES]
    + [
        tiered("external", count, size, is_deep=(count, size) not in {(1, 3), (2, 2)})
        for count in (1, 2, 3)
        for size in SIZES
    ],
)
def test_hosts(kind, control_planes, members):
    """The search goes one failure beyond the lemma's tolerance, with a worker to spare."""

    def survives(failures):
        if kind == "stacked":
            return holds(topology.stacked_survives(members, failures))
        return holds(topology.external_survives(control_planes, members, failures))

    fatal = next(failures for failures in SIZES if not survives(failures))
    parameters = {**hosts(kind, members, control_planes), "workers": fatal + 1, "returns": 0}
    assert fatal - 1 == tolerated(kind, "host", parameters, events=fatal)


@pytest.mark.parametrize("members", [tiered(size, is_deep=size not in {2, 3}) for size in SIZES])
@pytest.mark.parametrize("kind", KINDS)
def test_splits(kind, members):
    """A side has a quorum if Raft ends up with a leader, since one without a quorum steps down."""
    name = f"kubernetes-{kind}"
    case = make_case(name, {**hosts(kind, members, 2), "workers": 2, "replicas": 1})
    graph = graph_of(case, 1, categories=("partition",))
    names = {member.name for member in graph.states[0].run.view.etcd.members}
    has_leader = {}
    for edge in graph.edges:
        incident = edge.incident
        side = len(
            names.intersection(incident.arguments[0] if incident.verb == "partition" else incident.arguments)
        )
        if side in (0, members):
            continue
        state = graph.states[edge.target]
        has_leader[side] = state.run.view.etcd.leader is not None
        assert holds(placement.split_keeps_quorum(members, side)) == has_leader[side]
        if has_leader[side] and kind == "external" and incident.verb == "isolate":
            # The API servers still reach the isolated member, and send it some of the writes.
            assert state.outage.startswith("some writes time out")
        else:
            assert has_leader[side] == (state.outage is None)
    assert set(range(1, members // 2 + 1)) == has_leader.keys()
    assert holds(placement.has_split_without_quorum(members)) != all(has_leader.values())


@pytest.mark.parametrize("removes_first", [True, False])
@pytest.mark.parametrize("members", [tiered(3, is_deep=False), tiered(5, is_deep=True)])
@pytest.mark.parametrize("kind", KINDS)
def test_replacement(kind, members, removes_first):
    """Three voters refuse a new one beside a dead one. To add first, their member dies just afterwards."""
    cluster = Cluster(f"kubernetes-{kind}", **hosts(kind, members, 1), workers=1, replicas=1)
    prefix = "cp" if kind == "stacked" else "db"
    *others, dead, new = (f"{prefix}{number}" for number in range(1, members + 2))
    cluster.crash(dead)
    cluster.settle()
    if removes_first:
        cluster.remove_member(dead)
        cluster.add_member(new, start=False)
    elif members > 3:
        cluster.add_member(new, start=False)
    else:
        with pytest.raises(NotPossible, match="unhealthy cluster"):
            cluster.add_member(new, start=False)
        cluster.restart(dead)
        cluster.settle()
        cluster.add_member(new, start=False)
        cluster.crash(dead)
    assert replacement.quorum_after_adding(members, removes_first=removes_first) == cluster.etcd.quorum
    for failures, host in enumerate(others):
        cluster.settle()
        survives = replacement.survives_replacement(members, failures, removes_first=removes_first)
        assert holds(survives) == (cluster.write() == "acknowledged")
        cluster.crash(host)
