"""``kubernetes-failover`` fails without each thing that a failover needs. The manifest pins that it holds."""

import pytest
from searches import scope_lines

from seatrial import Cluster
from seatrial.checker.check import check
from seatrial.model.kubernetes.mutants.store import WriteOnOneDisk
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.scenarios.kubernetes.failover import FAILOVER

pytestmark = pytest.mark.slow


class LeaseNeverExpires(Kubernetes):
    def can_acquire_lease(self, lease, seen):
        return lease is None


@pytest.mark.parametrize(
    ("parameters", "mutant", "dead"),
    [
        pytest.param({"requests": 1}, None, ["cp1"], id="no-retry"),
        pytest.param({}, LeaseNeverExpires, ["cp1"], id="no-scheduler"),
        pytest.param({"deaths": 2}, None, ["cp1", "cp3"], id="no-quorum", marks=pytest.mark.deep),
        pytest.param({}, WriteOnOneDisk, ["cp1"], id="lost-write", marks=pytest.mark.deep),
    ],
)
def test_pod_never_runs(parameters, mutant, dead):
    report = check(FAILOVER, parameters, mutant=mutant)
    assert "pod-runs-despite-failover" == report.trace.property
    deaths = [action["parts"][0][1]["host"] for action in report.trace.actions if action["kind"] == "die"]
    assert dead == sorted(deaths)


def test_witness_needs_a_death():
    assert {"pod-runs"} == set(check(FAILOVER, {"deaths": 0}).result.witnesses)


def test_standby_binds_the_pod_that_the_leader_left_pending():
    cluster = Cluster("kubernetes-failover")
    pod = cluster.create_pod()
    assert "cp1" == cluster.etcd.leader.name
    assert pod not in cluster.running
    cluster.crash("cp1")
    cluster.settle()
    assert pod in cluster.running


def test_report_states_the_timing_assumptions():
    _, assumptions = scope_lines(FAILOVER, {})
    assert "leases that expire and requests that time out while cp1 is up" in assumptions
