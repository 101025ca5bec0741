from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Cluster, Fuzz


class TestRaft(Fuzz):  # random partitions, delays and crashes, with an invariant of your own
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2}

    @invariant()
    def commits_are_in_the_log(self):
        for server in self.cluster.servers:
            assert server.commit_index <= len(server.log)


def test_a_leader_in_the_minority_cannot_commit():  # one failure, step by step
    cluster = Cluster("raft", servers=5)
    cluster.elect("n1")
    cluster.partition(["n1", "n2"], ["n3", "n4", "n5"])
    cluster.request("n1")
    cluster.settle()
    assert cluster["n1"].commit_index == 0
