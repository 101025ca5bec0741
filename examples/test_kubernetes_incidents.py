"""Public reports about Kubernetes, retold as stories. See docs/models/kubernetes.md."""

import pytest

from seatrial import Cluster, NotPossible


def test_a_health_check_that_ignores_etcd_strands_a_third_of_the_nodes():
    """kubernetes/kubernetes#72796: one link fails, and an API server that cannot write stays in service."""
    cluster = Cluster("kubernetes-stacked", health_check="tcp")
    cluster.settle()
    cluster.pin("w3", "cp3")
    cluster.cut("cp1", "cp3")
    cluster.settle()
    assert cluster.write(via="cp3") == "timeout"
    assert "cp3" in cluster.balancer
    assert cluster.outcomes("write") == {"acknowledged", "timeout"}
    assert [host.name for host in cluster.workers if not host.node.is_ready] == ["w3"]


def test_the_last_scheduler_exits_although_its_api_server_runs():
    """kubernetes/kubernetes#70730: two of three stacked control planes are killed."""
    cluster = Cluster("kubernetes-stacked")
    cluster.settle()
    cluster.crash("cp2", "cp3")
    cluster.settle()
    assert cluster["cp1"].runs("apiserver")
    assert "the scheduler on cp1 cannot renew its lease, and exits" in cluster.steps
    assert not any(component.is_leader for component in cluster["cp1"].components)


def test_a_control_plane_cannot_join_while_its_predecessor_is_a_member():
    """kubernetes/kubernetes#81071: deleting a Node does not remove its etcd member."""
    cluster = Cluster("kubernetes-stacked")
    cluster.crash("cp3")
    cluster.delete("cp3")
    with pytest.raises(NotPossible, match="etcdserver: unhealthy cluster"):
        cluster.add_member("cp3")
    cluster.remove_member("cp3")
    cluster.add_member("cp3")
    cluster.settle()
    assert cluster.serving == ("cp1", "cp2", "cp3")
    assert cluster["cp3"].node.is_ready


def test_a_restore_leaves_a_phantom_pod():
    """kubernetes/kubernetes#131115: a kubelet keeps a pod that the API has lost, which takes up room."""
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=1, replicas=0, capacity=1)
    cluster.backup()
    phantom = cluster.create_pod()
    cluster.settle()
    cluster.restore()
    pod = cluster.create_pod()
    cluster.settle()
    assert phantom not in cluster
    assert cluster.running == (phantom,)
    assert (cluster[pod].node, cluster[pod].phase) == ("w1", "Pending")
    cluster.stop("w1", "kubelet")
    cluster.start("w1", "kubelet")
    cluster.settle()
    assert cluster.running == (pod,)


def test_workers_keep_calling_a_dead_api_server():
    """kubernetes/kubernetes#26852: a kubelet is given five API servers, and only ever tries the first.

    The report shows the kubelet's failed connections. The state of the Nodes is the model's prediction.
    """
    cluster = Cluster("kubernetes-stacked", control_planes=5, workers=1, api_endpoint="fixed")
    cluster.settle()
    cluster.stop("cp1", "apiserver")
    cluster.settle()
    assert cluster.serving == ("cp2", "cp3", "cp4", "cp5")
    assert cluster.write(via="cp2") == "acknowledged"
    assert not cluster["w1"].node.is_ready
    cluster.start("cp1", "apiserver")
    cluster.settle()
    assert cluster["w1"].node.is_ready


def test_the_virtual_ip_is_lost_with_the_only_control_plane():
    """kube-vip/kube-vip#732: the control plane loses power, and the address goes although the pods run.

    In the report a worker held the address, which also led to the Services, so they were unreachable too.
    The model's virtual IP is on a control plane and leads only to the API, so it misses that outage.
    """
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=3, api_endpoint="vip")
    cluster.settle()
    assert cluster.balancer == ("cp1",)
    cluster.crash("cp1")
    cluster.settle()
    assert cluster.balancer == ()
    assert cluster.outcomes("write") == {"unreachable"}
    assert cluster.running == ("p1", "p2")
