"""A state machine with every fault of a whole cluster. `Cluster` checks its safety after each step.

Pass ``mutant="leave-what-failed"`` to `Cluster` to see a failure shrink to a story of a few verbs.
"""

from contextlib import suppress

import pytest
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule

from seatrial import Cluster, NotPossible

pytestmark = pytest.mark.slow

CONTROL_PLANES = st.sampled_from(["cp1", "cp2", "cp3"])
WORKERS = st.sampled_from(["w1", "w2"])
HOSTS = WORKERS | CONTROL_PLANES
PROGRAMS = st.sampled_from(["kube-proxy", "runtime", "kubelet"])

# A story turns these on as it needs them, but each change rebuilds the model.
PARAMETERS = {"workers": 2, "containers": 2, "quota_alarms": 1, "disk_stalls": 1, "expired_certificates": 1}
BOUNDS = {"stops": 50, "failures": 50, "intrusions": 50}


class WholeMachine(RuleBasedStateMachine):
    """A rule that is not possible does nothing, so that Hypothesis can delete any line of a story."""

    start = Cluster("kubernetes-stacked", **PARAMETERS, **BOUNDS)

    def __init__(self):
        super().__init__()
        self.cluster = self.start.copy()
        self.settled = None

    def attempt(self, verb, *arguments):
        with suppress(NotPossible):
            getattr(self.cluster, verb)(*arguments)

    @rule(verb=st.sampled_from(["crash", "isolate", "restart"]), host=HOSTS)
    def host(self, verb, host):
        self.attempt(verb, host)

    @rule(verb=st.sampled_from(["stop", "start"]), worker=WORKERS, program=PROGRAMS)
    def program(self, verb, worker, program):
        self.attempt(verb, worker, program)

    @rule(verb=st.sampled_from(["stall_disk", "recover_disk"]), host=CONTROL_PLANES)
    def disk(self, verb, host):
        self.attempt(verb, host)

    @rule(verb=st.sampled_from(["create_pod", "heal", "free_space", "renew_certificates"]))
    def operate(self, verb):
        self.attempt(verb)

    @rule(verb=st.sampled_from(["exceed_quota", "expire_certificates"]))
    def neglect(self, verb):
        self.attempt(verb)

    @rule(number=st.integers(1, 2))
    def fail_container(self, number):
        for pod in self.cluster.running[:1]:
            self.attempt("fail_container", pod, number)

    @rule(user=st.sampled_from(["anonymous", "viewer"]))
    def intrude(self, user):
        assert self.cluster.write_as(user) != "acknowledged"

    @rule()
    def settle(self):
        self.cluster.settle()
        self.settled = self.cluster.view

    @invariant()
    def a_working_node_runs_all_its_containers(self):
        view = self.cluster.view
        for worker in view.workers if view == self.settled else ():
            if worker.runs("kubelet") and worker.runs("runtime"):
                assert all(sandbox.state == "running" for sandbox in worker.sandboxes)

    @invariant()
    def the_service_answers_from_a_node_with_current_routes(self):
        view = self.cluster.view
        if view != self.settled or view.outage or view.cut_links or not view.endpoints:
            return
        for sandbox in view.sandboxes:
            if sandbox.state == "running" and view[sandbox.host].runs("kube-proxy"):
                assert None not in view.responders(sandbox.pod, "web")


TestWholeMachine = WholeMachine.TestCase
TestWholeMachine.settings = settings(
    TestWholeMachine.settings,
    deadline=None,
    max_examples=10,
    stateful_step_count=15,
    phases=set(Phase) - {Phase.explain},
)
