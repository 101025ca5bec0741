"""A Kubernetes cluster as a plain Hypothesis state machine, compared with an oracle that only counts hosts.

`Cluster` also checks the cluster's safety properties after each step. To see a failure as a few lines that
you can paste, set ``mutant = "suspect-at-first-sight"``.
"""

from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, precondition, rule

from seatrial import Cluster

# Unlike st.data(), these appear as plain arguments in the story of a failure.
RUNNING = st.runner().flatmap(lambda machine: st.sampled_from(sorted(machine.up)))
CRASHED = st.runner().flatmap(lambda machine: st.sampled_from(sorted(machine.hosts - machine.up)))
SIDES = st.runner().flatmap(
    lambda machine: st.sets(
        st.sampled_from(sorted(machine.hosts)), min_size=1, max_size=len(machine.hosts) // 2
    )
)

# Bounds grow as a story needs, but each increase rebuilds the model.
BOUNDS = {"writes": 12, "terms": 50}


class WholeMachine(RuleBasedStateMachine):
    """Each control-plane host has one etcd member. The workers never fail."""

    scenario = "kubernetes-stacked"
    mutant = None

    @initialize(size=st.integers(1, 5))
    def build(self, size):
        self.cluster = Cluster(self.scenario, mutant=self.mutant, control_planes=size, workers=2, **BOUNDS)
        self.hosts = {f"cp{number}" for number in range(1, size + 1)}
        self.up = set(self.hosts)
        self.side = set()
        self.acknowledged = set()

    def is_majority(self, hosts):
        return 2 * len(hosts) > len(self.hosts)

    @precondition(lambda self: self.up)
    @rule(host=RUNNING)
    def crash(self, host):
        self.cluster.crash(host)
        self.up.remove(host)

    @precondition(lambda self: self.up != self.hosts)
    @rule(host=CRASHED)
    def restart(self, host):
        self.cluster.restart(host)
        self.up.add(host)

    @precondition(lambda self: len(self.hosts) > 1 and not self.side)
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
        """After settling, a write succeeds exactly if a majority is up and connected."""
        self.cluster.settle()
        before = set(self.cluster.objects)
        succeeded = self.cluster.write() == "acknowledged"
        has_majority = self.is_majority(self.up & self.side) or self.is_majority(self.up - self.side)
        assert succeeded == has_majority
        if succeeded:
            (created,) = set(self.cluster.objects) - before
            self.acknowledged.add(created)

    @invariant()
    def acknowledged_writes_are_never_lost(self):
        assert self.acknowledged <= set(self.cluster.objects)

    @invariant()
    def pods_keep_running(self):
        assert list(self.cluster.running) == ["p1", "p2"]


TestWholeMachine = WholeMachine.TestCase
# These few short runs keep seatrial's own suite quick. In your test, raise both numbers to find rarer bugs.
# The explain phase repeats a failing run hundreds of times, and adds nothing to a story.
TestWholeMachine.settings = settings(
    deadline=None, max_examples=12, stateful_step_count=12, phases=set(Phase) - {Phase.explain}
)
