"""Raft as a plain Hypothesis state machine, compared with an oracle that only counts servers.

`Cluster` also checks Raft's safety properties after each step. Set ``mutant = "commit-quorum-half"`` to see
a failure shrink to a few lines that you can paste.

Each election ends before the next rule, so this machine misses races such as "vote-twice". `Fuzz` finds them,
and ``tests/scripting/test_tuned_raft_machine.py`` shows how a machine of your own can.
"""

from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, precondition, rule

from seatrial import Cluster, NotPossible

# Unlike st.data(), these appear as plain arguments in the story of a failure.
RUNNING = st.runner().flatmap(lambda machine: st.sampled_from(sorted(machine.up)))
CRASHED = st.runner().flatmap(lambda machine: st.sampled_from(sorted(machine.servers - machine.up)))
SIDES = st.runner().flatmap(
    lambda machine: st.sets(
        st.sampled_from(sorted(machine.servers)), min_size=1, max_size=len(machine.servers) // 2
    )
)

# Bounds grow as a story needs, but each increase rebuilds the model.
BOUNDS = {"terms": 500, "entries": 100, "requests": 100, "crashes": 50}


class RaftMachine(RuleBasedStateMachine):
    scenario = "raft"
    mutant = None

    @initialize(size=st.integers(1, 5))
    def build(self, size):
        self.cluster = Cluster(self.scenario, mutant=self.mutant, servers=size, **BOUNDS)
        self.servers = {f"n{number}" for number in range(1, size + 1)}
        self.up = set(self.servers)
        self.side = set()
        self.acknowledged = []

    def is_majority(self, servers):
        return 2 * len(servers) > len(self.servers)

    @precondition(lambda self: self.up)
    @rule(server=RUNNING)
    def crash(self, server):
        self.cluster.crash(server)
        self.up.remove(server)

    @precondition(lambda self: self.up != self.servers)
    @rule(server=CRASHED)
    def restart(self, server):
        self.cluster.restart(server)
        self.up.add(server)

    @precondition(lambda self: len(self.servers) > 1 and not self.side)
    @rule(side=SIDES)
    def partition(self, side):
        self.cluster.partition(sorted(side))
        self.side = side

    @precondition(lambda self: self.side)
    @rule()
    def heal(self):
        self.cluster.heal()
        self.side = set()

    @rule()
    def write(self):
        """A write can succeed exactly if a majority is up and connected."""
        # In the first round, a former leader may only learn that it has been replaced.
        succeeded = any(self.write_at(server) for server in 2 * sorted(self.up))
        has_majority = self.is_majority(self.up & self.side) or self.is_majority(self.up - self.side)
        assert succeeded == has_majority

    def write_at(self, server):
        """Let a server campaign if it must. Return whether it commits a new value."""
        self.cluster.settle()
        if not self.cluster[server].is_leader:
            try:
                self.cluster.elect(server)
            except NotPossible:  # it has lost the election
                return False
        value = self.cluster.request(server)
        self.cluster.settle()
        leader = self.cluster[server]
        if value not in [entry.value for entry in leader.log[: leader.commit_index]]:
            return False
        self.acknowledged.append(value)
        return True

    @invariant()
    def acknowledged_writes_are_never_lost(self):
        logs = [[entry.value for entry in server.log] for server in self.cluster.servers]
        for value in self.acknowledged:
            assert self.is_majority([log for log in logs if value in log])


TestRaftMachine = RaftMachine.TestCase
# These few short runs keep seatrial's own suite quick. In your test, raise both numbers to find rarer bugs.
# The explain phase repeats a failing run hundreds of times, and adds nothing to a story.
TestRaftMachine.settings = settings(
    deadline=None, max_examples=25, stateful_step_count=12, phases=set(Phase) - {Phase.explain}
)
