# test_minority.py
from seatrial import Cluster


def test_a_leader_in_the_minority_cannot_commit():
    cluster = Cluster("raft", servers=5)
    cluster.phase("n1 is elected")
    cluster.elect("n1")
    cluster.phase("n1 reaches only n2, and takes a request")
    cluster.partition(["n1", "n2"], ["n3", "n4", "n5"])
    cluster.request("n1")
    cluster.settle()
    assert cluster["n1"].commit_index == 0
    cluster.save("minority.json", title="A leader without a majority")
