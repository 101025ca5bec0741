"""A plain Hypothesis state machine over a whole highly available cluster. See docs/guides/scripting.md."""

from contextlib import suppress

from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule

from seatrial import Cluster, NotPossible

HOSTS = st.sampled_from(["w1", "w2", "w3", "cp1", "cp2", "cp3"])


class ClusterMachine(RuleBasedStateMachine):
    start = Cluster("kubernetes-stacked")  # plant a bug with mutant=

    def __init__(self):
        super().__init__()
        self.cluster = self.start.copy()
        self.settled = None

    @rule(verb=st.sampled_from(["crash", "restart", "isolate"]), host=HOSTS)
    def fault(self, verb, host):
        with suppress(NotPossible):  # such as restarting a host that is up
            getattr(self.cluster, verb)(host)

    @rule()
    def heal(self):
        self.cluster.heal()

    @precondition(lambda self: self.cluster.serving)
    @rule()
    def create_pod(self):
        self.cluster.create_pod()

    @rule()
    def settle(self):
        self.cluster.settle()
        self.settled = self.cluster.view

    @precondition(lambda self: self.cluster.view == self.settled and self.cluster.serving)
    @invariant()
    def traffic_reaches_only_running_pods(self):
        alive = {sandbox.address for sandbox in self.cluster.sandboxes if sandbox.state == "running"}
        for worker in self.cluster.workers:
            assert worker.is_cut_off or set(worker.routes) <= alive


TestCluster = ClusterMachine.TestCase
TestCluster.settings = settings(
    TestCluster.settings, max_examples=10, stateful_step_count=15, phases=set(Phase) - {Phase.explain}
)
