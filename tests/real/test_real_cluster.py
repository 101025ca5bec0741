"""The views and verbs of `Cluster` on real nodes, and the scenarios that real code refuses."""

import pytest
from drivers import etcd_driver_command

from seatrial import Cluster, NotPossible, WrongUsage


def led(scenario, **parameters):
    etcd_driver_command()
    cluster = Cluster(f"{scenario}@etcd", **parameters)
    cluster.elect("n1")
    cluster.settle()
    return cluster


@pytest.mark.parametrize(
    "scenario", ["raft+pre-vote", "raft-etcd+check-quorum", "raft+joint", "raft-etcd-server"]
)
@pytest.mark.parametrize(
    ("real", "reason"), [("etcd", "cannot run on etcd"), ("./driver", "does not support a driver")]
)
def test_combined_features_are_refused(scenario, real, reason):
    with pytest.raises(WrongUsage, match=rf"{reason}\. Use .*raft-prevote"):
        Cluster(f"{scenario}@{real}")


@pytest.mark.slow
def test_the_view_has_the_members_even_of_a_crashed_node():
    cluster = led("raft-single-change", servers=3, members=2)
    assert ["n1", "n2"] == cluster.voters
    cluster.add_learner("n3")
    cluster.settle()
    cluster.crash("n3")
    cluster.promote("n3")
    cluster.settle()
    assert (["n1", "n2", "n3"], []) == (cluster.voters, cluster.learners)
    assert (["n1", "n2"], ["n3"]) == (cluster["n3"].voters, cluster["n3"].learners)


@pytest.mark.slow
def test_the_view_follows_a_joint_change():
    cluster = led("raft-joint", servers=3, members=2)
    cluster.change_configuration(["n1", "n3"])
    assert (["n1", "n2"], ["n1", "n3"]) == (cluster.outgoing, cluster.voters)
    with pytest.raises(NotPossible, match="is uncommitted"):
        cluster.remove("n3")
    cluster.settle()
    assert ([], ["n1", "n3"]) == (cluster.outgoing, cluster.voters)
    with pytest.raises(WrongUsage, match="real nodes of this scenario have no such step"):
        cluster.leave_joint()


@pytest.mark.slow
def test_the_view_has_snapshots_and_transfers():
    cluster = led("raft-transfer")
    cluster.compact()
    cluster.transfer("n2")
    assert (1, "n2") == (cluster.leader.snapshot_index, cluster.leader.transferee)
    cluster.settle()
    assert ("n2", None) == (cluster.leader.name, cluster["n1"].transferee)


@pytest.mark.slow
def test_reads_are_refused_instead_of_missing():
    cluster = led("raft-reads")
    with pytest.raises(WrongUsage, match="returns only an index"):
        cluster.read()
    cluster.take("a client asks n1 to read")
    cluster.settle()
    assert "n1" == cluster.leader.name
    with pytest.raises(WrongUsage, match="use the property linearizable-reads"):
        list(cluster.reads)


@pytest.mark.slow
def test_send_and_duplicate():
    cluster = led("raft")
    cluster.send()
    cluster.duplicate(to="n2")
    assert ["n2", "n3", "n1"] == [message.destination for message in cluster.in_flight]
    with pytest.raises(WrongUsage, match="sends to all its peers at once"):
        cluster.send(to=["n2"])
