"""Failure stories for Kubernetes, written as scripted runs. See docs/guides/scripting.md."""

import pytest

from seatrial import Cluster, NotPossible


def test_pods_keep_running_when_the_only_control_plane_dies(tmp_path):
    cluster = Cluster("kubernetes-stacked", control_planes=1)
    cluster.phase("The only control plane dies")
    cluster.crash("cp1")
    cluster.settle()
    assert cluster.running == ("p1", "p2")
    with pytest.raises(NotPossible, match="no API server is up"):
        cluster.create_pod()
    cluster.phase("A worker dies, and nothing replaces its pod")
    cluster.crash("w1")
    cluster.settle()
    assert cluster.running == ("p2",)
    cluster.save(tmp_path / "one.json", title="Pods outlive the only control plane")


def test_stacked_etcd_does_not_survive_two_lost_control_planes():
    cluster = Cluster("kubernetes-stacked")
    cluster.settle()
    cluster.crash("cp1", "cp2")
    cluster.settle()
    assert cluster["cp3"].runs("apiserver")
    with pytest.raises(NotPossible, match="etcd has no quorum: 1 of 3 members is up"):
        cluster.create_pod()
    assert cluster.running == ("p1", "p2")


def test_external_etcd_survives_two_lost_control_planes():
    cluster = Cluster("kubernetes-external")
    cluster.settle()
    cluster.crash("cp1", "cp2")
    pod = cluster.create_pod()
    cluster.settle()
    assert cluster[pod].phase == "Running"
    cluster.crash("db1", "db2")  # but not two lost etcd hosts
    assert cluster.outage == "etcd has no quorum: 1 of 3 members is up"
