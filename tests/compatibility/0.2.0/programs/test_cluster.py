from hypothesis import settings

from seatrial import Fuzz


class TestCluster(Fuzz):
    scenario = "kubernetes-stacked"
    reaches = ["pod-replaced-after-failover"]
    settings = settings(max_examples=5)  # an example takes a few seconds
