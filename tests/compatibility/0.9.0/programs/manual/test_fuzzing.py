from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestRaft(Fuzz):
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2, "duplicates": 2}
    reaches = ["leader-replaced"]

    @invariant()
    def commits_are_in_the_log(self):
        for server in self.cluster.servers:
            assert server.commit_index <= len(server.log)


from hypothesis import settings


class TestRaftBriefly(Fuzz):
    scenario = "raft"
    settings = settings(max_examples=20, stateful_step_count=30)


import pytest


@pytest.mark.parametrize("servers", [3, 5])
class TestSizes(Fuzz):
    scenario = "raft"
    parameters = {"crashes": 2}


from seatrial import Cluster


class TestAfterThePartition(Fuzz):
    scenario = "raft"
    parameters = {"terms": 4, "entries": 3, "requests": 4}
    reaches = ["entry-overwritten"]

    def start_from(self):
        cluster = Cluster("raft", servers=5)
        cluster.elect("n1")
        cluster.partition(["n1", "n2"])
        cluster.request("n1")
        return cluster


class TestCluster(Fuzz):
    scenario = "kubernetes-stacked"
    reaches = ["pod-replaced-after-failover"]

    @invariant()
    def pods_are_bound_only_to_workers(self):
        workers = [worker.name for worker in self.cluster.workers]
        for pod in self.cluster.pods:
            assert pod.node is None or pod.node in workers
