"""Fuzz Raft and Kubernetes with bounds too large for exhaustive search."""

from collections.abc import Mapping

import pytest
from hypothesis import settings

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.fuzzing.widening import wide_values
from seatrial.scenarios.kubernetes.scenarios import (
    ADDRESSES,
    DEAD_WORKER,
    ON_RAFT,
    ONE_CONTROL_PLANE,
    PARTITION,
    PROXY,
    SCHEDULERS,
    SILENT_NODE,
    STATEFUL,
    STATEFUL_SILENT,
    WRITES,
)
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.testing import fuzz

pytestmark = pytest.mark.slow


@pytest.mark.stages("events", "examples", "wide-examples", "rare-states")
class ReachesEveryWitness(fuzz.Fuzz):
    """Fails unless every witness is reached. The runs are the same each time, except with ``--fuzz-time``."""

    examples = 6

    @pytest.fixture(autouse=True)
    def _configure(self) -> None:
        test, case = type(self), make_case(self.scenario, self.parameters)
        test.settings = settings(max_examples=self.examples, stateful_step_count=50, derandomize=True)
        witnesses = {prop.name for prop in case.checked if prop.is_witness}
        test.reaches = witnesses - {*case.scenario.not_required(case.parameters)}


def large_bounds(servers: int) -> Mapping[str, int | None]:
    """Return Raft bounds far too large for exhaustive search."""
    return {
        "servers": servers,
        "terms": 6,
        "entries": 4,
        "batch": 2,
        "requests": 6,
        "crashes": 3,
        "losses": 5,
        "duplicates": 5,
        "cuts": 3,
        "in-flight": None,
        "copies": 1,
    }


class TestThreeServers(ReachesEveryWitness):
    """Three servers satisfy Raft's properties under all faults."""

    scenario = RAFT
    parameters = large_bounds(servers=3)


class TestFourServers(ReachesEveryWitness):
    """Four servers satisfy Raft's properties under all faults. Half of them is not a majority."""

    scenario = RAFT
    parameters = large_bounds(servers=4)


class TestFiveServers(ReachesEveryWitness):
    """Five servers satisfy Raft's properties under all faults."""

    scenario = RAFT
    parameters = large_bounds(servers=5)


SERVICE_FAULTS = {
    **{name: value for name, value in large_bounds(servers=3).items() if name != "requests"},
    "entries": 10,
    "challengers": None,
    "retries": 3,
}


class TestReads(ReachesEveryWitness):
    """Forwarded and retried reads are linearizable under all faults."""

    scenario = "raft-reads"
    parameters = SERVICE_FAULTS | {"writes": 2, "reads": 3}


class TestLeaseReads(ReachesEveryWitness):
    """So are lease reads, as long as the clocks keep to their drift."""

    scenario = "raft-reads-lease"
    parameters = TestReads.parameters | {"leases": 3, "forwarding": 1}


class TestClients(ReachesEveryWitness):
    """Three clients that retry see a linearizable store under all faults."""

    scenario = "raft-clients"
    parameters = SERVICE_FAULTS | {"clients": 3, "operations": 2, "keys": 2}


ALL_FAULTS = dict.fromkeys(("crashes", "losses", "duplicates", "cuts"), 3)


@pytest.mark.stages("examples", "wide-examples")
class TestAllFeatures(fuzz.Fuzz):
    """An etcd server with joint consensus and sessions is safe under all faults, and recovers from them."""

    scenario = "raft-etcd-server+joint+sessions"
    parameters = ALL_FAULTS
    settings = settings(max_examples=1, stateful_step_count=10, derandomize=True)


def test_runs_of_an_etcd_server_use_its_features():
    case = make_case(TestAllFeatures.scenario, ALL_FAULTS)
    case = case.rebuilt(wide_values(case, ALL_FAULTS))
    simulation = walk(case.system, case.checked, Plan(runs=100, steps=500))
    expected = ("configuration-changed", "follower-serves-read", "leader-replaced", "snapshot-installed")
    assert simulation.violation is None
    assert [name for name in expected if not simulation.witnesses[name]] == []


def bounds(**values: int) -> Mapping[str, int]:
    """Convert keyword arguments to scenario parameters."""
    return {name.replace("_", "-"): value for name, value in values.items()}


class TestFiveMembers(ReachesEveryWitness):
    """Five members lose no acknowledged write."""

    scenario = WRITES
    parameters = bounds(members=5, deaths=8, returns=8)


class TestFiveMembersCutOff(ReachesEveryWitness):
    """Five members lose no acknowledged write under failures and partitions."""

    scenario = PARTITION
    parameters = bounds(members=5, deaths=4, cuts=6)


class TestOneControlPlane(ReachesEveryWitness):
    """Workers keep running through repeated failures of the only control-plane host."""

    scenario = ONE_CONTROL_PLANE
    parameters = bounds(revisions=20, deaths=5, returns=5, failures=9, containers=3)


class TestThreeSchedulers(ReachesEveryWitness):
    """Three schedulers bind three pods to three nodes, once each."""

    scenario = SCHEDULERS
    parameters = bounds(revisions=40, schedulers=3, elect=1, nodes=3, pods=3)


class TestStatefulSet(ReachesEveryWitness):
    """A StatefulSet's pod runs at most once, despite repeated kubelet crashes."""

    scenario = STATEFUL
    parameters = bounds(revisions=30, crashes=6)


class TestSilentStatefulSet(ReachesEveryWitness):
    """A StatefulSet's pod runs at most once, although its node repeatedly becomes unreachable."""

    scenario = STATEFUL_SILENT
    parameters = bounds(revisions=40, cuts=6)


class TestSilentNode(ReachesEveryWitness):
    """Pods are evicted and replaced, each with a unique address."""

    scenario = SILENT_NODE
    parameters = bounds(revisions=40, cuts=6)


class TestDeadWorker(ReachesEveryWitness):
    """Pods are replaced, however often a worker's host dies and returns empty."""

    scenario = DEAD_WORKER
    parameters = bounds(revisions=40, deaths=4, returns=4)


class TestAddresses(ReachesEveryWitness):
    """Sandboxes repeatedly stop and start on one node, and never share an address."""

    scenario = ADDRESSES
    parameters = bounds(revisions=60, requests=12)


class TestProxy(ReachesEveryWitness):
    """A proxy updates its rules when notified, despite repeated partitions."""

    scenario = PROXY
    parameters = bounds(revisions=12, cuts=8)


class TestOnRaft(ReachesEveryWitness):
    """An apiserver on a five-server Raft group loses no acknowledged write."""

    scenario = ON_RAFT
    parameters = bounds(servers=5, terms=5, requests=4, crashes=3, in_flight=30)


@pytest.mark.deep
class TestStackedCluster(ReachesEveryWitness):
    """A whole cluster replaces a lost pod after a change of etcd's leader. Only long runs get that far."""

    scenario = "kubernetes-stacked"
    examples = 3


MAINTENANCE = bounds(stops=3, operations=4, member_changes=4, spare_hosts=1)
DATA_LOSS = bounds(restores=2, forced_deletions=2)


@pytest.mark.stages("events", "examples")
class TestOperatedStackedCluster(fuzz.Fuzz):
    """A whole cluster stays safe under all faults, while an operator works on it and loses data."""

    scenario = "kubernetes-stacked"
    parameters = MAINTENANCE | DATA_LOSS | bounds(control_planes=2, workers=2, zones=2, user_pods=1)
    settings = settings(max_examples=1, stateful_step_count=10, derandomize=True)


class TestOperatedExternalCluster(TestOperatedStackedCluster):
    """So does one with external etcd and a StatefulSet, whose pods a loss of data could run twice."""

    scenario = "kubernetes-external"
    parameters = MAINTENANCE | bounds(control_planes=1, workers=2, replicas=1, stateful_replicas=2)


def simulate_cluster(scenario, parameters, runs, mutant=None, weights=None):
    case = make_case(scenario, parameters, mutant=mutant)
    return walk(case.system, case.checked, Plan(runs=runs, steps=3000, weights=weights or {}))


def test_runs_of_a_whole_cluster_take_every_operation():
    simulation = simulate_cluster("kubernetes-stacked", MAINTENANCE | DATA_LOSS, runs=40)
    operations = ("scale", "delete", "force-delete", "change", "join", "retire", "restore", "stop", "resume")
    assert simulation.violation is None
    assert [kind for kind in operations if not simulation.kinds[kind]] == []


def test_drills_take_no_action_with_weight_zero():
    weights = dict.fromkeys(("renew", "apply", "submit", "die", "heal"), 0)
    simulation = simulate_cluster("kubernetes-stacked", {}, runs=10, weights=weights)
    assert weights == {kind: simulation.kinds[kind] for kind in weights}
    assert simulation.kinds["send"]


def test_a_forced_deletion_can_run_a_stateful_pod_twice():
    parameters = bounds(control_planes=1, replicas=0, pods=1, stateful_replicas=2, forced_deletions=4)
    violation = simulate_cluster("kubernetes-stacked", parameters, runs=200).violation
    assert violation.property == "at-most-one"
    assert violation.message.startswith("db-")


@pytest.mark.parametrize(
    ("scenario", "mutant", "violated"),
    [
        ("kubernetes-external", "forward-across-cut", "writes-need-a-link"),
        ("kubernetes-stacked", "requests-outlive-host", "requests-die-with-their-host"),
    ],
)
def test_runs_find_the_mutants_of_the_write_path(scenario, mutant, violated):
    assert violated == simulate_cluster(scenario, {}, runs=200, mutant=mutant).violation.property
