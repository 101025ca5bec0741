"""The stories of the Kubernetes course, as scripted runs. Each asserts what its lesson says.

Run this file to write their traces to ``seatrial/traces/course``. See docs/guides/teaching.md.
"""

import sys
from pathlib import Path

import pytest
from attrs import evolve

from seatrial import Cluster, NotPossible
from seatrial.checker.trace.file import canonical

LESSONS = "seatrial.scenarios.kubernetes.lessons"

STORIES = {}
"""The stories by the names of their traces. A story's docstring is the title of its trace."""


def story(function):
    STORIES[function.__name__.replace("_", "-")] = function
    return function


def whole_cluster(topology="stacked", workers=1, **parameters):
    """Return a cluster with all components, in which the pod p1 runs."""
    return Cluster(f"kubernetes-{topology}", workers=workers, replicas=1, **parameters)


def leaders(cluster):
    """Return the hosts on which etcd, the scheduler or a controller acts as the leader."""
    return {host.name for host in cluster.hosts for part in host.components if part.is_up and part.is_leader}


def assert_no_quorum(cluster, up, members):
    """Let time pass, and assert that nothing leads and no write succeeds."""
    cluster.settle()
    assert len(cluster.etcd.members) == members
    assert sum(member.is_up for member in cluster.etcd.members) == up
    assert not cluster.etcd.has_quorum
    assert not leaders(cluster)
    assert cluster.outcomes("write") == {"unreachable"}


def assert_writable(cluster):
    cluster.settle()
    assert cluster.outcomes("write") == {"acknowledged"}


def run_a_pod(cluster):
    cluster.scale("web", 2)
    cluster.settle()
    assert cluster.running == ("p1", "p2")


@story
def pods_and_nodes():
    """Three pods, and room for two"""
    cluster = Cluster(f"{LESSONS}:three_pods")
    assert [(pod.phase, pod.node, pod.address) for pod in cluster.pods] == [("Pending", None, None)] * 3
    cluster.phase("The scheduler assigns p1 to w1")
    cluster.reconcile("scheduler")
    assert (cluster["p1"].node, cluster["p1"].address, cluster.running) == ("w1", None, ())
    cluster.phase("The kubelet on w1 starts p1")
    cluster.reconcile("w1")
    assert cluster.running == ("p1",)
    assert cluster.sandboxes[0].address == "w1/1"
    cluster.phase("p2 runs on w2, and p3 stays Pending")
    cluster.settle()
    assert [pod.node for pod in cluster.pods] == ["w1", "w2", None]
    assert cluster.running == ("p1", "p2")
    return cluster


@story
def kubectl_apply():
    """The path of one kubectl apply"""
    cluster = Cluster(f"{LESSONS}:kubectl_apply")
    cluster.phase("etcd stores p1, and kubectl gets its answer")
    cluster.create_pod()
    assert (cluster["p1"].phase, cluster["p1"].node, cluster.running) == ("Pending", None, ())
    cluster.phase("The scheduler assigns p1 to w1")
    cluster.reconcile("scheduler")
    assert (cluster["p1"].node, cluster.running) == ("w1", ())
    cluster.phase("The kubelet starts p1")
    cluster.reconcile("kubelet")
    assert (cluster["p1"].phase, cluster.running) == ("Pending", ("p1",))
    cluster.phase("The kubelet reports p1 as Running")
    cluster.reconcile("kubelet")
    assert (cluster["p1"].phase, cluster["p1"].address) == ("Running", "w1/1")
    assert not cluster.endpoints
    cluster.phase("A controller adds p1 to the Service")
    cluster.reconcile("endpoints")
    assert [*cluster.endpoints] == ["w1/1"]
    assert not cluster["w1"].routes
    cluster.phase("kube-proxy routes the Service to p1")
    cluster.reconcile("proxy")
    assert [*cluster["w1"].routes] == ["w1/1"]
    return cluster


@story
def components():
    """Four components stop in turn, and each leaves its own work undone"""
    cluster = whole_cluster(control_planes=1, capacity=3)
    cluster.phase("All seven components run")
    cluster.settle()
    cluster.phase("Without the controller manager, scaling creates no pod")
    cluster.stop("cp1", "kube-controller-manager")
    cluster.scale("web", 2)
    cluster.settle()
    assert [pod.name for pod in cluster.pods] == ["p1"]
    cluster.phase("Without the scheduler, p2 stays Pending")
    cluster.stop("cp1", "kube-scheduler")
    cluster.start("cp1", "kube-controller-manager")
    cluster.settle()
    assert (cluster["p2"].phase, cluster["p2"].node) == ("Pending", None)
    cluster.phase("Without kube-proxy, the Service does not reach p2")
    cluster.stop("w1", "kube-proxy")
    cluster.start("cp1", "kube-scheduler")
    cluster.settle()
    assert cluster.running == ("p1", "p2")
    assert cluster.responders("p1", "web") == ("p1",)
    cluster.phase("Without the API server, kubectl fails and the pods go on")
    cluster.start("w1", "kube-proxy")
    cluster.settle()
    cluster.stop("cp1", "kube-apiserver")
    cluster.settle()
    assert cluster.write() == "unreachable"
    assert cluster.responders("p1", "web") == ("p1", "p2")
    return cluster


@story
def worker_dies():
    """A worker dies, and a new pod replaces its pod"""
    cluster = Cluster(f"{LESSONS}:one_replica")
    assert cluster.running == ("p1",)
    cluster.phase("w1 dies, and etcd still lists p1 as Running")
    cluster.crash("w1")
    assert (cluster["p1"].phase, cluster["w1"].node.is_ready, cluster.running) == ("Running", True, ())
    cluster.phase("The node controller taints w1 and evicts p1")
    cluster.reconcile("nodelifecycle")
    assert (cluster["p1"].phase, cluster["w1"].node.is_ready) == ("Terminating", False)
    cluster.phase("The ReplicaSet controller creates p2")
    cluster.reconcile("replicaset")
    assert cluster["p2"].phase == "Pending"
    cluster.phase("p2 runs on w2")
    cluster.settle()
    assert (cluster["p2"].node, cluster["p1"].phase, cluster.running) == ("w2", "Terminating", ("p2",))
    return cluster


@story
def control_plane_dies():
    """Pods outlive the only control plane, but nothing replaces them"""
    cluster = Cluster(f"{LESSONS}:one_replica")
    cluster.phase("cp1 dies, and p1 keeps running")
    cluster.crash("cp1")
    cluster.settle()
    assert (cluster.serving, cluster.running) == ((), ("p1",))
    cluster.phase("The container of p1 fails")
    cluster.take("the container of p1 fails on w1")
    assert cluster.running == ()
    cluster.phase("The kubelet restarts the container")
    cluster.settle()
    assert (cluster.serving, cluster.running) == ((), ("p1",))
    cluster.phase("w1 dies, and nothing replaces p1")
    cluster.crash("w1")
    cluster.settle()
    assert cluster["w2"].is_up
    assert ([pod.name for pod in cluster.pods], cluster.running) == (["p1"], ())
    cluster.phase("cp1 returns, and p2 replaces p1")
    cluster.restart("cp1")
    cluster.settle()
    assert (cluster["p2"].node, cluster.running) == ("w2", ("p2",))
    return cluster


def with_dead_backend():
    cluster = whole_cluster()
    cluster.phase("The request goes to cp1 and times out")
    cluster.crash("cp1")
    cluster.elect("cp2")
    time_out(cluster)
    return cluster


def time_out(cluster):
    """Send a request that the load balancer forwards to the dead cp1."""
    cluster.take("user asks balancer")
    cluster.take("balancer forwards")
    cluster.take("gives up")
    assert cluster["cp2"].runs("apiserver")
    assert not cluster.objects


@story
def balancer_without_checks():
    """A load balancer without health checks keeps using a dead API server"""
    cluster = with_dead_backend()
    cluster.phase("The retry times out too")
    time_out(cluster)
    assert "cp1" in cluster.balancer
    return cluster


@story
def balancer_with_checks():
    """A health check takes a dead API server out of the load balancer"""
    cluster = with_dead_backend()
    cluster.phase("cp1 fails the health check")
    cluster.take("apiserver-cp1 fails the check")
    assert [*cluster.balancer] == ["cp2", "cp3"]
    cluster.phase("The retry succeeds")
    assert cluster.write() == "acknowledged"
    assert [*cluster.objects] == ["b"]
    return cluster


def healthy(topology="stacked", **parameters):
    cluster = whole_cluster(topology, **parameters)
    cluster.phase("All hosts are up")
    assert_writable(cluster)
    assert "cp1" in leaders(cluster)
    return cluster


@story
def stacked_etcd():
    """Stacked etcd survives one lost host, but not two"""
    cluster = healthy()
    cluster.phase("cp1 dies, and a new pod still runs")
    cluster.crash("cp1")
    run_a_pod(cluster)
    assert leaders(cluster) == {"cp2"}
    cluster.phase("cp2 dies, and etcd has no quorum")
    cluster.crash("cp2")
    assert_no_quorum(cluster, 1, 3)
    assert cluster.outcomes("write", via="cp3") == {"timeout"}
    assert cluster.running == ("p1", "p2")
    return cluster


@story
def external_etcd():
    """External etcd survives two lost control-plane nodes, but not two lost members"""
    cluster = healthy("external")
    other = cluster.copy()
    other.crash("db1", "db2")
    assert_no_quorum(other, 1, 3)
    cluster.phase("cp1 and cp2 die, and a new pod still runs")
    cluster.crash("cp1", "cp2")
    run_a_pod(cluster)
    assert all(member.is_up for member in cluster.etcd.members)
    other = cluster.copy()
    other.crash("cp3")
    assert not other.serving
    cluster.phase("db1 dies, and etcd keeps its quorum")
    cluster.crash("db1")
    assert_writable(cluster)
    cluster.phase("db2 dies, and etcd has no quorum")
    cluster.crash("db2")
    assert_no_quorum(cluster, 1, 3)
    assert cluster.running == ("p1", "p2")
    return cluster


@story
def two_members():
    """Two etcd members tolerate no failure"""
    cluster = healthy(control_planes=2)
    assert cluster.etcd.quorum == 2
    cluster.phase("cp1 dies, and etcd has no quorum")
    cluster.crash("cp1")
    assert_no_quorum(cluster, 1, 2)
    return cluster


def lose_two_followers(members, quorum):
    cluster = whole_cluster(control_planes=members)
    assert cluster.etcd.quorum == quorum
    cluster.phase("cp3 dies, and writes still succeed")
    cluster.crash("cp3")
    assert_writable(cluster)
    assert leaders(cluster) == {"cp1"}
    cluster.phase("cp2 dies, and etcd has no quorum")
    cluster.crash("cp2")
    assert_no_quorum(cluster, members - 2, members)
    return cluster


@story
def three_members():
    """Three etcd members tolerate one failure"""
    return lose_two_followers(members=3, quorum=2)


@story
def four_members():
    """Four etcd members tolerate one failure, as three do"""
    return lose_two_followers(members=4, quorum=3)


@story
def two_against_two():
    """A partition stops four members, although every host is up"""
    cluster = healthy(control_planes=4)
    cluster.phase("Three against one")
    cluster.partition(["cp4"])
    assert_writable(cluster)
    assert cluster.outcomes("write", via="cp4") == {"timeout"}
    assert cluster.balancer == ("cp1", "cp2", "cp3")
    cluster.phase("Two against two")
    cluster.partition(["cp3", "cp4"])
    assert_no_quorum(cluster, 4, 4)
    assert cluster.running == ("p1",)
    cluster.phase("The network heals")
    cluster.heal()
    assert_writable(cluster)
    return cluster


@story
def two_zones():
    """A cluster in two zones does not survive the loss of the larger"""
    cluster = healthy(workers=2, control_plane_zones="a,a,b", worker_zones="a,b")
    other = cluster.copy()
    other.crash_zone("b")
    assert_writable(other)
    cluster.phase("Zone a fails, and nothing replaces p1")
    cluster.crash_zone("a")
    assert_no_quorum(cluster, 1, 3)
    assert cluster["w2"].is_up
    assert not cluster.running
    return cluster


@story
def three_zones():
    """A cluster in three zones survives the loss of any one"""
    cluster = healthy(workers=2, zones=3)
    for zone in ("b", "c"):
        other = cluster.copy()
        other.crash_zone(zone)
        assert_writable(other)
        assert other.running == ("p1",)
    cluster.phase("Zone a fails")
    cluster.crash_zone("a")
    assert cluster.etcd.has_quorum
    assert not cluster.running
    cluster.phase("p2 replaces p1 in zone b")
    assert_writable(cluster)
    assert leaders(cluster) == {"cp2"}
    assert (cluster["p2"].node, cluster.running) == ("w2", ("p2",))
    return cluster


def survives(cluster, host):
    other = cluster.copy()
    other.crash(host)
    other.settle()
    return other.outcomes("write") == {"acknowledged"}


@story
def replace_member():
    """To replace a dead member, remove it before adding the new one"""
    cluster = whole_cluster()
    cluster.phase("cp3 dies for good")
    cluster.crash("cp3")
    assert_writable(cluster)
    assert not survives(cluster, "cp2")
    with pytest.raises(NotPossible, match="unhealthy cluster"):
        cluster.copy().add_member("cp4")
    cluster.phase("The operator removes cp3")
    cluster.remove_member("cp3")
    assert (len(cluster.etcd.members), cluster.etcd.quorum) == (2, 2)
    assert not survives(cluster, "cp2")
    cluster.phase("The operator adds cp4")
    cluster.add_member("cp4", start=False)
    assert (len(cluster.etcd.members), cluster.etcd.quorum) == (3, 2)
    assert cluster.outcomes("write", via="cp1") == {"acknowledged"}
    assert not survives(cluster, "cp2")
    cluster.phase("The new member starts")
    cluster.start("cp4", "etcd")
    assert_writable(cluster)
    assert all(survives(cluster, host) for host in ("cp1", "cp2", "cp4"))
    return cluster


@story
def backup_and_restore():
    """A restore brings back the snapshot, and loses later writes"""
    cluster = Cluster("kubernetes-restore")
    cluster.phase("The user creates a, and the operator saves a snapshot")
    assert cluster.request() == "acknowledged"
    cluster.settle()
    cluster.take("the operator saves a snapshot")
    cluster.phase("The user creates b")
    assert cluster.request() == "acknowledged"
    cluster.settle()
    assert [*cluster.objects] == ["a", "b"]
    cluster.phase("The operator stops the API server and the kubelet")
    cluster.take("the operator stops apiserver-cp1")
    cluster.take("the operator stops kubelet-w1")
    assert not cluster["cp1"].runs("apiserver")
    cluster.phase("The operator restores the snapshot, and b is gone")
    cluster.take("the operator restores")
    assert [*cluster.objects] == ["a"]
    cluster.phase("The components start again, and the user creates c")
    cluster.take("apiserver-cp1", "starts")
    cluster.take("kubelet-w1", "starts")
    cluster.settle()
    assert cluster.request() == "acknowledged"
    assert [*cluster.objects] == ["a", "c"]
    return cluster


@story
def five_hosts():
    """Two control-plane nodes and three etcd members survive the loss of any one host"""
    cluster = healthy("external", control_planes=2)
    for host in ("cp1", "cp2", "db1", "db2", "db3"):
        other = cluster.copy()
        other.crash(host)
        run_a_pod(other)
    cluster.phase("cp1 dies, and a new pod still runs")
    cluster.crash("cp1")
    run_a_pod(cluster)
    return cluster


@story
def one_control_plane():
    """One control plane starts a pod, and then dies"""
    cluster = whole_cluster(workers=2, control_planes=1, api_endpoint="fixed")
    cluster.phase("p1 runs on w1")
    cluster.settle()
    cluster.phase("The user asks for a second pod")
    cluster.scale("web", 2)
    assert [pod.name for pod in cluster.pods] == ["p1"]
    cluster.phase("The controller manager creates p2")
    cluster.reconcile("replicaset")
    assert (cluster["p2"].phase, cluster["p2"].node) == ("Pending", None)
    cluster.phase("The scheduler assigns p2 to w2")
    cluster.reconcile("scheduler")
    assert (cluster["p2"].node, cluster.running) == ("w2", ("p1",))
    cluster.phase("The kubelet on w2 starts p2")
    cluster.reconcile("w2")
    cluster.reconcile("w2")  # which reports the result
    assert (cluster["p2"].phase, cluster.running) == ("Running", ("p1", "p2"))
    cluster.phase("kube-proxy routes the Service to p2")
    cluster.settle()
    assert cluster.responders("p1", "web") == ("p1", "p2")
    cluster.phase("cp1 dies, and the pods keep running")
    cluster.crash("cp1")
    cluster.settle()
    assert (cluster.serving, cluster.running) == ((), ("p1", "p2"))
    cluster.phase("w1 dies, and nothing replaces p1")
    cluster.crash("w1")
    cluster.settle()
    assert cluster.running == ("p2",)
    return cluster


@story
def pod_replaced():
    """A whole cluster replaces the pod of a dead worker"""
    cluster = whole_cluster(workers=2, control_planes=1)
    cluster.phase("p1 runs on w1")
    cluster.settle()
    cluster.phase("w1 dies, and etcd still lists p1 as Running")
    cluster.crash("w1")
    assert (cluster["p1"].phase, cluster.running) == ("Running", ())
    cluster.phase("p2 runs on w2")
    cluster.settle()
    assert (cluster["p2"].node, cluster.running) == ("w2", ("p2",))
    return cluster


@story
def cluster_restored():
    """A restore makes a whole cluster forget a pod"""
    cluster = whole_cluster(workers=2, control_planes=1)
    cluster.phase("The operator saves a snapshot")
    cluster.settle()
    cluster.backup()
    cluster.phase("p2 runs on w2")
    run_a_pod(cluster)
    cluster.phase("The operator restores the snapshot, and etcd no longer lists p2")
    cluster.restore()
    assert [pod.name for pod in cluster.pods] == ["p1"]
    assert cluster.running == ("p1", "p2")
    return cluster


def save(name, directory):
    """Run a story, and write its trace to a directory.

    Runs of the whole cluster are long, so they are stored without the steps' text, which a replay restores.
    """
    path = Path(directory, f"{name}.json")
    trace = STORIES[name]().save(path, title=STORIES[name].__doc__)
    if trace.scenario in {"kubernetes-stacked", "kubernetes-external"}:
        trace = evolve(trace, steps=())
        path.write_text(canonical(trace.as_json()) + "\n", encoding="utf-8")
    return trace


if __name__ == "__main__":
    target = sys.argv[1] if len(sys.argv) > 1 else Path(__file__).parents[1] / "seatrial/traces/course"
    for name in STORIES:
        print(save(name, target).id, name)
