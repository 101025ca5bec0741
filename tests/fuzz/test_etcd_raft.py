"""Raft as an etcd server runs it, with pre-vote, learners, snapshots, reads and leadership transfer.

Add ``mutant = "lease-blocks-transfer"`` to see a recovery fail.
"""

from hypothesis import settings
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestEtcdRaft(Fuzz):
    scenario = "raft-etcd-server"
    parameters = {"crashes": 2, "losses": 2, "duplicates": 2, "cuts": 2}
    # A few short runs keep seatrial's own suite quick. In your test, omit this line to get 20 longer ones.
    settings = settings(max_examples=3, stateful_step_count=20)

    @invariant()
    def no_entry_is_from_a_future_term(self):
        for server in self.cluster.servers:
            assert all(entry.term <= server.term for entry in server.log)
