"""Uses of the arguments, results and comparisons that this release added."""

import pytest

from seatrial import CheckFailed, Cluster, WrongUsage, check, replay


def test_a_single_search():
    assert check("raft", deepen=False).other_searches == ()


def test_an_outage():
    with pytest.raises(CheckFailed) as failure:
        check("kubernetes-stacked", zones=2, events=1)
    survival = failure.value.report.survival
    assert survival.tolerated == {"host": 1, "zone": 0, "partition": 1}
    assert survival.goals["writes-succeed"] == "violated"
    assert replay(failure.value.trace).finding


def test_comparisons():
    cluster = Cluster("raft")
    cluster.elect("n1")
    value = cluster.request()
    cluster.settle()
    assert value in cluster.leader.committed
    assert cluster.leader in cluster.voters
    assert cluster.voters == ["n3", "n2", "n1"]
    assert {type(name) for name in cluster.voters} == {str}
    with pytest.raises(WrongUsage):
        assert cluster.leader != "n1"


def test_a_set_holds_views_of_several_kinds():
    cluster = Cluster("kubernetes-stacked")
    cluster.settle()
    host = cluster["cp1"]
    assert len({host, host.member, host.node}) == 3
