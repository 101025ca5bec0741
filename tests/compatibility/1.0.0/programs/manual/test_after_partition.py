# test_after_partition.py
from seatrial import Cluster, Fuzz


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
