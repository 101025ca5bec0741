"""Input for type checkers, never run. Exactly the lines that end in "# error" are wrong."""

from typing import Any, assert_type

from seatrial import Cluster, Fuzz, System, scenario
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.kubernetes.view_parts import HostView, PodView
from seatrial.properties.raft.view import RaftView, ServerView


@scenario
def own() -> System:
    return System()


def raft() -> None:
    cluster = Cluster("raft", servers=5)
    cluster.elect("n1", voters=cluster.servers)
    cluster.crash(cluster.leader)
    assert cluster.request() in cluster.leader.committed
    assert_type(cluster.copy()["n1"], ServerView)
    assert_type(cluster.view, RaftView)
    unchecked(cluster)
    cluster.elcet("n1")  # error
    cluster.elect(1)  # error
    cluster.elect("n1", votes=[])  # error
    cluster.create_pod()  # error
    assert cluster["n1"].comit_index  # error
    assert cluster.leader.comit_index  # error
    Cluster("raft-joint").setle()  # error
    Cluster("raft+joint+transfer").elct("n1")  # error
    Cluster("raft+transfer+joint").send(too=["n2"])  # error
    Cluster("raft-etcd-server+joint").duplicat()  # error
    Cluster("ongaro").elect("n1")  # error


def kubernetes() -> None:
    cluster = Cluster("kubernetes-stacked")
    assert cluster[cluster.create_pod()].phase == "Pending"
    assert_type(cluster["cp1"], HostView)
    assert_type(cluster["p1"], PodView)
    cluster.isolate(*cluster.workers)
    cluster.elect("cp1")
    cluster.partition(["cp1"], cluster.workers)
    assert cluster.write(via="cp1") == "timeout"
    Cluster("kubernetes-external").stop("db1", "etcd")
    cluster.stop("cp1", "ectd")  # error
    Cluster("kubernetes").elect("cp1")  # error
    assert cluster.etcd.has_qourum  # error


def unchecked(cluster: Cluster, name: str = "") -> None:
    cluster.tick()
    Cluster(own).tick()
    Cluster(name).tick()
    assert Cluster("lease-lock").clients


def count(view: RaftView) -> int:
    return len(view.servers)


class BuiltIn(Fuzz):
    scenario = "raft"

    def read(self) -> None:
        assert_type(self.cluster.servers, tuple[ServerView, ...])
        assert count(self.cluster)
        assert self.cluster.srevers  # error
        assert self.cluster["n1"].trem  # error


class Annotated(Fuzz):
    scenario = "kubernetes"
    cluster: KubernetesView

    def read(self) -> None:
        assert self.cluster.pods
        assert self.cluster.servers  # error


class Own(Fuzz):
    scenario = own

    def read(self) -> None:
        assert self.cluster.clients


class OwnByName(Fuzz):
    scenario = "lease-lock"
    cluster: Any

    def read(self) -> None:
        assert self.cluster.clients
