from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestRaft(Fuzz):
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2}

    @invariant()
    def one_leader_per_term(self):
        terms = [server.term for server in self.cluster.servers if server.is_leader]
        assert len(terms) == len(set(terms))


import pytest


@pytest.mark.parametrize("servers", [3, 5])
class TestSizes(Fuzz):
    scenario = "raft"


from seatrial import Fuzz
from seatrial.model.raft.rules import Raft


class SkipLogCheck(Raft):
    """A server grants its vote without checking the candidate's log."""

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return True


class TestSkipLogCheck(Fuzz):
    scenario = "raft"
    mutant = SkipLogCheck


import hypothesis


class TestRaftBriefly(Fuzz):
    scenario = "raft"
    settings = hypothesis.settings(max_examples=20, stateful_step_count=30)


from seatrial import Fuzz


class TestCluster(Fuzz):
    scenario = "kubernetes-stacked"
    mutant = "ignore-taint"
