"""Fuzz a five-server Raft cluster under crashes and partitions."""

from hypothesis import settings

from seatrial import Fuzz


class TestFiveServers(Fuzz):
    scenario = "raft"
    parameters = {"servers": 5, "terms": 4, "crashes": 2, "cuts": 2, "in-flight": None}
    settings = settings(max_examples=10, derandomize=True)
