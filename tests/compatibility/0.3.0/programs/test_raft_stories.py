"""Failure stories for Raft, written as scripted runs. See docs/guides/scripting.md."""

import pytest

from seatrial import Cluster, NotPossible


def test_a_leader_in_the_minority_cannot_commit(tmp_path):
    cluster = Cluster("raft", servers=5)
    cluster.phase("n1 is elected")
    cluster.elect("n1")
    cluster.phase("n1 reaches only n2, and takes a request")
    cluster.partition(["n1", "n2"], ["n3", "n4", "n5"])
    cluster.request("n1")
    cluster.settle()
    assert cluster["n1"].commit_index == 0
    cluster.save(tmp_path / "minority.json", title="A leader without a majority")


@pytest.mark.parametrize("servers", [3, 4])
def test_four_members_tolerate_no_more_failures_than_three(servers):
    cluster = Cluster("raft", servers=servers)
    cluster.crash("n1")
    cluster.elect("n2")
    cluster.crash("n2")
    with pytest.raises(NotPossible, match="no majority"):
        cluster.elect("n3")


# The Raft paper's Figure 8: an entry of an earlier term is on a majority, and is overwritten all the same.
def test_figure_8():
    cluster = Cluster("raft", servers=5)
    cluster.elect("n1")
    cluster.request("n1")
    cluster.replicate("n1", to=["n2"])  # (a) v1 is on two servers
    cluster.elect("n5", voters=["n3", "n4"])
    cluster.request("n5")  # (b) v2 is on n5 alone
    cluster.crash("n1", "n5")
    cluster.restart("n1", "n5")
    cluster.elect("n1", voters=["n2", "n3"])
    cluster.replicate("n1", to=["n2", "n3"])  # (c) v1 is on a majority
    assert (cluster["n3"].log[0].value, cluster["n1"].commit_index) == ("v1", 0)
    cluster.elect("n5")
    cluster.settle()  # (d) v2 replaces it
    assert {server.log[0].value for server in cluster.servers} == {"v2"}
