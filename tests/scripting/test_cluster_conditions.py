"""A full etcd, a stalled disk and expired certificates. ``conformance/faults.py`` has the real behaviour."""

from functools import cache

import pytest

from seatrial import Cluster, NotPossible, replay

pytestmark = pytest.mark.slow


@cache
def _settled(scenario, **parameters):
    cluster = Cluster(scenario, **parameters)
    cluster.settle()
    return cluster


def settled(scenario="kubernetes-stacked", **parameters):
    return _settled(scenario, **parameters).copy()


def test_over_the_quota_reads_and_health_checks_work_and_writes_are_refused():
    cluster = settled()
    name = cluster.write().name
    cluster.exceed_quota()
    cluster.settle()
    assert cluster.outcomes("write") == {"refused"}
    assert cluster.outcomes("readyz") == {"ok"}
    assert name in cluster.read()
    with pytest.raises(NotPossible, match="exceeded its quota"):
        cluster.create_pod()
    with pytest.raises(NotPossible, match="refuses"):
        cluster.delete("p1")
    cluster.delete(name)
    assert cluster.objects == ()


@pytest.mark.parametrize(
    ("fault", "repair"), [("exceed_quota", "free_space"), ("expire_certificates", "renew_certificates")]
)
def test_the_leaders_exit_and_no_pod_is_replaced_until_the_repair(fault, repair):
    cluster = settled(control_planes=1)
    getattr(cluster, fault)()
    cluster.crash("w1")
    cluster.settle()
    leaders = {str(part.name) for host in cluster.hosts for part in host.components if part.is_leader}
    assert leaders == {"etcd"}
    assert all(node.is_ready for node in cluster.nodes)
    assert cluster.running == ("p2",)
    getattr(cluster, repair)()
    cluster.settle()
    assert cluster.running == ("p2", "p3")
    assert replay(cluster.trace).finding == "a scripted run"


def test_a_pod_that_starts_over_the_quota_is_reported_after_the_repair():
    cluster = settled()
    pod = cluster.create_pod()
    cluster.reconcile("scheduler")
    cluster.exceed_quota()
    cluster.settle()
    assert (pod in cluster.running, cluster[pod].phase) == (True, "Pending")
    cluster.free_space()
    cluster.settle()
    assert cluster[pod].phase == "Running"


@pytest.mark.parametrize("health_check", ["readyz", "tcp"])
def test_no_request_connects_with_expired_certificates(health_check):
    cluster = settled(health_check=health_check)
    cluster.expire_certificates()
    cluster.settle()
    for request in ("write", "read", "cached-read"):
        assert cluster.outcomes(request) == cluster.outcomes(request, via="cp1") == {"unreachable"}
    assert cluster.responders("p1", "web") == ("p1", "p2")


@pytest.mark.parametrize("host", ["cp1", "cp2"])
def test_a_stalled_member_stays_up_and_only_its_own_node_suffers(host):
    cluster = settled()
    cluster.stall_disk(host)
    cluster.settle()
    assert cluster[host].runs("etcd")
    assert cluster.etcd.leader.name != host
    assert cluster.outcomes("write", via=host) == {"timeout"}
    assert cluster.outcomes("write") == {"acknowledged"}
    assert [node.name for node in cluster.nodes if not node.is_ready] == [host]
    cluster.recover_disk(host)
    cluster.settle()
    assert cluster.outcomes("write", via=host) == {"acknowledged"}


def test_a_stalled_member_can_be_replaced():
    cluster = settled()
    cluster.stall_disk("cp1")
    cluster.settle()
    cluster.replace_member("cp1")
    assert (cluster.conditions, cluster.write(via="cp1")) == ((), "acknowledged")


def test_api_servers_keep_using_a_stalled_external_member():
    cluster = settled("kubernetes-external")
    cluster.stall_disk("db1")
    cluster.settle()
    assert {"acknowledged", "timeout"} <= cluster.outcomes("write")


def test_a_single_member_that_stalls_takes_no_write():
    cluster = settled(control_planes=1)
    cluster.stall_disk("cp1")
    assert cluster.write(via="cp1") == "timeout"
    assert cluster.outage == "etcd has no quorum: etcd's disk on cp1 stalls"
    cluster.recover_disk("cp1")
    assert cluster.write(via="cp1") == "acknowledged"


def test_a_condition_neither_begins_twice_nor_ends_before_it_begins():
    cluster = Cluster("kubernetes-stacked")
    with pytest.raises(NotPossible, match="it has not happened"):
        cluster.free_space()
    cluster.exceed_quota()
    with pytest.raises(NotPossible, match="it has already happened"):
        cluster.exceed_quota()
