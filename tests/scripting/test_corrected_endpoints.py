"""The API's address and the Services' endpoints behave as upstream's do, and older traces still replay."""

from pathlib import Path

import pytest

from seatrial import CheckFailed, Cluster, check, replay

pytestmark = [pytest.mark.slow, pytest.mark.stages("events")]

RELEASED = Path(__file__).parents[1] / "compatibility" / "earlier-endpoints"


def row_of(event, scenario="kubernetes-stacked", **parameters):
    try:
        report = check(scenario, **parameters)
    except CheckFailed as failure:
        report = failure.report
    return next(row for row in report.survival.table if event in row.events)


@pytest.mark.parametrize("health_check", ["readyz", "tcp"])
def test_a_virtual_ip_stays_with_a_holder_that_only_users_have_lost(health_check):
    cluster = Cluster("kubernetes-stacked", api_endpoint="vip", health_check=health_check, workers=1)
    cluster.cut("balancer", "cp1")
    cluster.settle()
    assert (cluster.balancer, cluster.write()) == (["cp1"], "unreachable")
    assert cluster.outage == "users have no link to cp1, which has the API's address"
    assert cluster.write(via="cp2") == "acknowledged"
    cluster.heal()
    assert cluster.write() == "acknowledged"


@pytest.mark.parametrize(("health_check", "holder"), [("readyz", "cp2"), ("tcp", "cp3")])
def test_a_check_still_tries_each_holder_of_the_virtual_ip(health_check, holder):
    def another_holds_it(cluster):
        return bool(cluster.faults) or cluster.balancer != [holder]

    design = {"api_endpoint": "vip", "health_check": health_check, "workers": 1, "replicas": 0}
    with pytest.raises(CheckFailed, match="another-holds-it"):
        check("kubernetes-stacked", properties=[another_holds_it], categories=["host"], **design)


@pytest.mark.parametrize("remaining", [0, 1])
def test_a_terminating_pod_gets_traffic_only_as_the_last_resort(remaining):
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=2, replicas=remaining + 1)
    cluster.settle()
    cluster.scale("web", remaining)
    for client in ("replicaset", "endpoints", "cp1"):
        cluster.reconcile(client)
    assert [pod.phase for pod in cluster.pods].count("Terminating") == 1
    assert len(cluster.endpoints) == remaining
    assert cluster["cp1"].routes == [cluster["p1"].address]
    cluster.settle()
    assert len(cluster["cp1"].routes) == remaining


@pytest.mark.parametrize(
    ("name", "cited"), [("virtual-ip", "ST-PDM5GRUJJK"), ("last-replica", "ST-VDPHEXJJLJ")]
)
def test_a_trace_of_release_1_0_replays_on_its_own_model(name, cited):
    replayed = replay(RELEASED / f"{name}.json")
    assert (cited, True, 2) == (replayed.trace.id, replayed.is_earlier_model, replayed.model_number)


def test_api_servers_wait_for_their_keepalive_to_drop_a_dead_external_member():
    row = row_of("db1 dies", "kubernetes-external", categories=["host"], replicas=0)
    assert (row["writes"].seconds.high, row["writes"].seconds.timers) == (
        11 + 30 + 10,
        ("election", "keepalive"),
    )


@pytest.mark.parametrize(
    ("endpoint", "health_check"), [("reliable", 2 * 30 + 10), ("balancer", 3 * (2 + 10))]
)
def test_only_a_balancer_of_your_own_has_the_timers_of_haproxy(endpoint, health_check):
    row = row_of("cp1 dies", api_endpoint=endpoint, categories=["host"], replicas=0)
    assert row["writes"].seconds.high == 11 + health_check


def test_the_table_shows_that_a_lost_balancer_empties_the_service():
    cell = row_of("the load balancer dies", api_endpoint="balancer", categories=["host"])["web"]
    assert (cell.status, cell.serving) == ("reduced", 2)
    assert cell.text.startswith("no endpoints until repair: DOWN for an ingress")
