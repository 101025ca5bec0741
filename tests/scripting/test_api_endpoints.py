"""The API endpoint can fail, and an API server that boots without a quorum does not answer."""

# ruff: noqa: RUF012  # as users write it

import pytest
from hypothesis import settings
from unrendered import report_of_check

from seatrial import Cluster, Fuzz, NotPossible, WrongUsage, replay

pytestmark = [pytest.mark.slow, pytest.mark.stages("events")]


def settled(endpoint, **parameters):
    cluster = Cluster("kubernetes-stacked", api_endpoint=endpoint, **parameters)
    cluster.settle()
    return cluster


def unready(cluster):
    return [node.name for node in cluster.nodes if not node.is_ready]


def test_a_dead_balancer_cuts_off_users_and_workers():
    cluster = settled("balancer")
    cluster.crash("balancer")
    assert (False, "the load balancer is down") == (cluster.is_balancer_up, cluster.outage)
    cluster.settle()
    assert {"unreachable"} == cluster.outcomes("write")
    assert cluster.write(via="cp2") == "acknowledged"
    assert (["w1", "w2", "w3"], [], ["p1", "p2"]) == (unready(cluster), cluster.endpoints, cluster.running)
    with pytest.raises(NotPossible, match="already down"):
        cluster.crash("balancer")
    cluster.restart("balancer")
    cluster.settle()
    assert ([], 2) == (unready(cluster), len(cluster.endpoints))
    assert len(cluster.trace.actions) == replay(cluster.trace).seen_after


def test_a_balancer_is_lost_with_the_zone_of_the_first_control_plane():
    cluster = settled("balancer", zones=3)
    cluster.crash_zone("b")
    assert cluster.is_balancer_up
    cluster.restart_zone("b")
    cluster.crash_zone("a")
    assert not cluster.is_balancer_up
    cluster.restart_zone("a")
    cluster.settle()
    assert cluster.write() == "acknowledged"


def test_a_virtual_ip_moves_and_does_not_return():
    cluster = settled("vip")
    assert ["cp1"] == cluster.balancer
    cluster.crash("cp1")
    assert cluster.outage is not None
    cluster.settle()
    cluster.restart("cp1")
    cluster.settle()
    assert (["cp2"], []) == (cluster.balancer, unready(cluster))
    cluster.crash("cp2")
    assert cluster.create_pod() in cluster
    assert cluster.balancer in (["cp1"], ["cp3"])


@pytest.mark.parametrize(("health_check", "result"), [("readyz", "acknowledged"), ("tcp", "timeout")])
def test_a_virtual_ip_leaves_a_host_without_a_quorum_only_with_readyz(health_check, result):
    cluster = settled("vip", health_check=health_check)
    cluster.isolate("cp1")
    cluster.settle()
    assert {result} == cluster.outcomes("write")


def test_a_worker_needs_its_link_to_the_holder():
    cluster = settled("vip")
    cluster.cut("w1", "cp1")
    cluster.cut("w2", "cp2")
    cluster.settle()
    assert ["w1"] == unready(cluster)


def test_workers_that_are_fixed_to_a_dead_server_become_unready():
    """Four of six nodes make the zone unhealthy, so no pod is evicted."""
    cluster = settled("fixed")
    cluster.crash("cp1")
    cluster.settle()
    assert {"unreachable"} == cluster.outcomes("write")
    assert cluster.write(via="cp2") == "acknowledged"
    assert ["cp1", "w1", "w2", "w3"] == unready(cluster)
    assert (["p1", "p2"], []) == (cluster.running, cluster.endpoints)


@pytest.mark.parametrize(
    ("endpoint", "outage"),
    [("reliable", None), ("balancer", ("the load balancer dies",)), ("vip", None), ("fixed", ("cp1 dies",))],
)
def test_a_search_tries_the_endpoint(endpoint, outage):
    report = report_of_check("kubernetes-stacked", api_endpoint=endpoint, workers=0, replicas=1, events=1)
    assert outage == report.survival.outage


@pytest.mark.parametrize(
    ("endpoint", "verb", "arguments", "message"),
    [
        ("reliable", "crash", ["balancer"], 'pass api_endpoint="balancer"'),
        ("vip", "cut", ["w1", "balancer"], "no load balancer"),
        ("fixed", "pin", ["w1", "cp2"], "no load balancer"),
    ],
)
def test_a_verb_without_effect_is_refused(endpoint, verb, arguments, message):
    with pytest.raises(WrongUsage, match=message):
        getattr(Cluster("kubernetes-stacked", api_endpoint=endpoint), verb)(*arguments)


def test_a_fixed_server_has_no_health_check():
    with pytest.raises(WrongUsage, match="health_check has no effect"):
        Cluster("kubernetes-stacked", api_endpoint="fixed", health_check="tcp")


@pytest.mark.parametrize("kind", ["readyz", "cached-read"])
def test_the_first_host_back_does_not_answer(kind):
    """As Kubernetes 1.34.3 with etcd 3.6.5: each request timed out or lost its connection."""
    cluster = settled("reliable", health_check="tcp")
    cluster.crash("cp1", "cp2", "cp3")
    cluster.restart("cp2")
    cluster.settle()
    assert {"timeout", "unreachable"} == cluster.outcomes(kind, via="cp2")
    cluster.restart("cp3")
    cluster.settle()
    cluster.crash("cp3")
    cluster.settle()
    assert {"refused"} == cluster.outcomes(kind, via="cp2")


class TestBalancer(Fuzz):
    scenario = "kubernetes-stacked"
    parameters = {"api_endpoint": "balancer", "zones": 2}
    settings = settings(max_examples=3, stateful_step_count=30)


class TestVirtualIp(TestBalancer):
    parameters = {"api_endpoint": "vip"}


class TestFixedServer(TestBalancer):
    parameters = {"api_endpoint": "fixed"}
