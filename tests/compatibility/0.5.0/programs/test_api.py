"""Uses of the arguments, results and comparisons that this release added."""

import pytest

from seatrial import Cluster, NotPossible, check


def test_five_servers_are_searched_term_by_term():
    report = check("raft-election", servers=5)
    assert (report.result.engine, report.result.doubt, report.cut_short_by) == ("term-by-term", None, None)
    assert report.result.method == report.as_json()["method"]
    assert str(report).startswith("raft-election: HOLDS")


def test_impossible_logs():
    with pytest.raises(NotPossible):
        Cluster.from_logs([[1, 2], [2, 2], []])


def test_comparisons():
    cluster = Cluster("kubernetes-stacked", workers=0)
    cluster.settle()
    assert [host.name for host in cluster.control_planes if host == cluster.etcd.leader] == ["cp1"]
    group = Cluster("raft")
    group.elect("n1")
    assert set(group.voters) - {group.leader} == {"n2", "n3"}
