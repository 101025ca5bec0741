"""Raft as in the paper stays safe under crashes and an unreliable network, and recovers from them.

Add ``mutant = "vote-twice"`` to see a failure.
"""

from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestRaft(Fuzz):
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2, "losses": 2, "duplicates": 2, "cuts": 2}
    recovery_steps = 5000
    # A few short runs keep seatrial's own suite quick. In your test, omit this line to get 100 longer ones.
    settings = settings(max_examples=4, stateful_step_count=20)

    @invariant()
    def commits_are_in_the_log(self):
        for server in self.cluster.servers:
            assert server.commit_index <= len(server.log)
