"""A scripted cluster runs each of a team's workloads by its own rules."""

import pytest
from team_manifests import (
    HOST,
    SHOP,
    ZONE,
    apart,
    claim,
    deployment,
    mounting,
    spread,
    stateful_set,
    tolerating,
    write,
)

from seatrial import Cluster, WrongUsage


@pytest.fixture
def cluster_of(tmp_path):
    def build(*objects, **parameters):
        cluster = Cluster("kubernetes-stacked", workloads=write(tmp_path, *objects), **parameters)
        cluster.settle()
        return cluster

    return build


def serving(cluster):
    return {name: workload.serving for name, workload in cluster.workloads.items()}


def nodes_of(cluster, name):
    return sorted(str(pod.node) for pod in cluster.workloads[name].pods if pod.phase == "Running")


def test_routes_follow_an_address_that_passes_to_another_workload(cluster_of):
    cluster = cluster_of(deployment("a"), deployment("b", 0), workers=1, control_planes=1)
    cluster.stop("w1", "kube-proxy")
    cluster.scale("a", 0)
    cluster.settle()
    cluster.scale("b", 1)
    cluster.settle()
    cluster.start("w1", "kube-proxy")
    cluster.settle()
    [pod] = cluster.pods
    assert (cluster.responders(pod.name, "a"), cluster.responders(pod.name, "b")) == ([None], [pod.name])


def test_each_workload_has_its_pods_and_its_service(cluster_of):
    cluster = cluster_of(deployment("api", 2), stateful_set("api-db", 1))
    assert [(pod.name, pod.workload) for pod in cluster.pods] == [
        ("api-db-0", "api-db"),
        ("api-p1", "api"),
        ("api-p2", "api"),
    ]
    assert cluster.responders("api-db-0", "api") == ["api-p1", "api-p2"]
    assert cluster.responders("api-p1", "api-db") == ["api-db-0"]
    with pytest.raises(WrongUsage, match="web"):
        assert cluster.pods[0].workload == "web"


def test_scaling_one_workload_leaves_the_others(cluster_of):
    cluster = cluster_of(deployment("a", 2), deployment("b", 2), stateful_set("c", 1))
    for name, replicas in (("a", 3), ("b", 1), ("c", 2)):
        cluster.scale(name, replicas)
    cluster.settle()
    assert serving(cluster) == {"a": 3, "b": 1, "c": 2}
    assert len(cluster.pods) == len(cluster.endpoints) == 6


def test_a_pod_that_fits_nowhere_does_not_hold_up_the_others(cluster_of):
    cluster = cluster_of(*SHOP, zones=3, workers=6, first_nodes="w1,w2,w3,w1,w1,w2,w3")
    cluster.crash_zone("a")
    cluster.settle()
    assert serving(cluster) == {"api": 2, "billing": 1, "postgres": 2}
    cluster.restart("cp1", "w1", "w4")
    cluster.settle()
    assert serving(cluster) == {"api": 3, "billing": 1, "postgres": 3}


@pytest.mark.parametrize(
    ("rules", "expected"),
    [
        ({}, 3),
        (spread("a", ZONE), 2),
        (spread("a", ZONE, maxSkew=2), 3),
        (spread("a", ZONE, nodeTaintsPolicy="Honor"), 3),
        (spread("a", ZONE, nodeTaintsPolicy="Honor", minDomains=3), 2),
        (spread("a", ZONE, required=False), 3),
        (apart("a", HOST), 2),
        (apart("a", HOST, required=False), 3),
        (tolerating(0), 3),
        (tolerating(None), 2),
    ],
)
def test_the_rules_decide_whether_a_lost_replica_returns(cluster_of, rules, expected):
    cluster = cluster_of(deployment("a", 3, **rules), zones=3)
    cluster.crash("w1")
    cluster.settle()
    assert serving(cluster) == {"a": expected}


def test_a_spread_by_host_counts_the_control_plane(cluster_of):
    """Its nodes are tainted, but count as empty domains unless the rule honors taints."""
    assert serving(cluster_of(deployment("a", 4, **spread("a", HOST)))) == {"a": 3}
    assert serving(cluster_of(deployment("a", 4, **spread("a", HOST, nodeTaintsPolicy="Honor")))) == {"a": 4}


def test_a_preference_beats_an_emptier_node(cluster_of):
    objects = deployment("a", 2, **spread("a", ZONE, required=False)), deployment("b", 2)
    cluster = cluster_of(*objects, zones=2, workers=4, first_nodes="w1,w2,w4,w4")
    cluster.crash("w2")
    cluster.settle()
    assert nodes_of(cluster, "a") == ["w1", "w4"]


def test_anti_affinity_repels_the_other_workload_too(cluster_of):
    cluster = cluster_of(deployment("a", 1, **apart("b", HOST)), deployment("b", 1), workers=2)
    cluster.crash(*nodes_of(cluster, "b"))
    cluster.settle()
    assert serving(cluster) == {"a": 1, "b": 0}


@pytest.mark.parametrize(("mode", "meanwhile"), [("ReadWriteOnce", 0), ("ReadWriteMany", 1)])
def test_a_volume_waits_for_its_node(cluster_of, mode, meanwhile):
    cluster = cluster_of(deployment("a", **mounting("data")), claim("data", mode))
    cluster.crash("w1")
    cluster.settle()
    assert serving(cluster) == {"a": meanwhile}
    cluster.restart("w1")
    cluster.settle()
    assert serving(cluster) == {"a": 1}


def test_replicas_that_share_a_volume_share_a_node(cluster_of):
    assert nodes_of(cluster_of(deployment("a", 2, **mounting("data"))), "a") == ["w1", "w1"]


@pytest.mark.parametrize(("policy", "expected"), [("OrderedReady", 1), ("Parallel", 2)])
def test_only_an_ordered_stateful_set_waits_for_earlier_pods(cluster_of, policy, expected):
    cluster = cluster_of(stateful_set("a", 3, fields={"podManagementPolicy": policy}))
    cluster.crash("w1")
    cluster.delete("a-2")
    cluster.settle()
    assert serving(cluster) == {"a": expected}


def test_a_proxy_that_has_missed_a_restore_still_learns_of_later_changes(cluster_of):
    cluster = cluster_of(deployment("a", 1), deployment("b", 1))
    cluster.backup()
    cluster.scale("b", 0)
    cluster.settle()
    cluster.restore()
    cluster.scale("a", 2)
    cluster.settle()
    assert [service for service, _ in cluster["w3"].service_routes] == ["a", "a"]
