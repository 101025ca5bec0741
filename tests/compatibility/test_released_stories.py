"""Stories of 0.3 take the steps of Raft's variants themselves, so `settle` must leave those to them."""

import pytest
from seatrial import Cluster


def test_settle_leaves_a_snapshot_to_the_story():
    cluster = Cluster("raft-snapshots")
    cluster.elect("n1")
    cluster.crash("n3")
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.take("n1 takes a snapshot")
    cluster.restart("n3")
    cluster.settle()
    assert 0 == cluster["n3"].commit_index
    cluster.take("send-snapshot", "n3")
    cluster.settle()
    assert 1 == cluster["n3"].commit_index


def test_settle_leaves_timeout_now_to_the_story():
    original = Cluster("raft-transfer")
    original.take("transfer", "n2")
    cluster = original.copy()
    cluster.settle()
    assert "n1" == cluster.leader.name
    cluster.take("timeout-now")
    cluster.settle()
    assert "n2" == cluster.leader.name


@pytest.mark.slow
def test_settle_leaves_a_confirmation_to_the_story():
    cluster = Cluster("raft-reads")
    cluster.take("c2 asks n1 for the value of x")
    cluster.settle()
    cluster.take("confirm", "n2")
    cluster.settle()
    cluster.take("reply")
    assert "c2" in cluster.steps[-1]
