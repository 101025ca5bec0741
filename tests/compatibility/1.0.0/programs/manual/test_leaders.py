from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestRaft(Fuzz):
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2}

    @invariant()
    def one_leader(self):
        leaders = [server.name for server in self.cluster.servers if server.is_leader]
        assert len(leaders) <= 1, f"{leaders} all lead"
