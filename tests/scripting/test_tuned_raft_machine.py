"""A state machine that is tuned for Raft's races. `Cluster` checks every safety property after each step.

Pass ``mutant="commit-quorum-half"`` to `Cluster` to see a failure shrink to a story that you can paste.
"""

from contextlib import suppress

import pytest
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule

from seatrial import Cluster, NotPossible

pytestmark = pytest.mark.slow

SERVERS = st.sampled_from(["n1", "n2", "n3"])
GROUPS = st.sampled_from([[], ["n1"], ["n2"], ["n3"], ["n1", "n2", "n3"]])
ROLES = st.permutations(["n1", "n2", "n3"])
WRITES = st.integers(0, 2)

# Bounds grow as a story needs, but each increase rebuilds the model.
BOUNDS = {"terms": 100, "entries": 50, "requests": 50, "crashes": 50, "losses": 500, "duplicates": 500}


class RaftMachine(RuleBasedStateMachine):
    """Each rule combines several verbs, because Hypothesis turns some rules off in every example.

    A rule that is not possible just ends, so that Hypothesis can delete any line of a story.
    """

    start = Cluster("raft", **BOUNDS)

    def __init__(self):
        super().__init__()
        self.cluster = self.start.copy()

    def elect(self, server, voters=None):
        """A leader keeps its term, even if it has not heard of a later one."""
        if not self.cluster[server].is_leader:
            self.cluster.elect(server, voters)

    @rule(server=SERVERS, writes=WRITES, to=GROUPS)
    def lead(self, server, writes, to):
        """A server wins an election, accepts writes, and replicates them to some peers."""
        with suppress(NotPossible):
            self.elect(server)
            for _ in range(writes):
                self.cluster.request(server)
            self.cluster.replicate(server, to)

    @rule(servers=ROLES, writes=WRITES)
    def take_over(self, servers, writes):
        """A leader is deposed while its write is in flight. Its successor's first heartbeat is delayed."""
        old, new, voter = servers
        with suppress(NotPossible):
            self.elect(old)
            self.cluster.request(old)
            self.cluster.send(old)
            self.elect(new, voters=[voter])
            self.cluster.send(new, to=[old])
            self.lead(new, writes, to=[voter])

    @rule(servers=ROLES)
    def compete(self, servers):
        """A candidate tries again before its votes arrive, and a rival enters the same election."""
        candidate, rival, voter = servers
        with suppress(NotPossible):
            self.cluster.time_out(candidate)
            self.cluster.deliver(source=candidate)
            self.cluster.time_out(candidate)
            self.elect(rival, voters=[voter])
            self.cluster.deliver(to=candidate)

    @rule(server=SERVERS)
    def reorder(self, server):
        """A leader sends twice, and its first messages arrive again after the second are acknowledged."""
        with suppress(NotPossible):
            self.elect(server)
            self.cluster.send(server)
            self.cluster.request(server)
            self.cluster.send(server)
            for _ in range(2):
                self.cluster.duplicate(source=server)
                self.cluster.deliver(to=server)

    @rule(to=SERVERS)
    def deliver(self, to):
        with suppress(NotPossible):
            self.cluster.deliver(to=to)

    @rule(server=SERVERS)
    def reboot(self, server):
        """A server restarts, and the messages to it are lost."""
        self.cluster.crash(server)
        self.cluster.restart(server)
        with suppress(NotPossible):
            self.cluster.drop(to=server)

    @invariant()
    def commits_are_in_the_log(self):
        for server in self.cluster.view.servers:
            assert server.commit_index <= len(server.log)


TestRaftMachine = RaftMachine.TestCase
TestRaftMachine.settings = settings(
    TestRaftMachine.settings,
    deadline=None,
    max_examples=50,
    stateful_step_count=15,
    phases=set(Phase) - {Phase.explain},
)
