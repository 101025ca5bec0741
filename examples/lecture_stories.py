"""The scripted runs of the two lectures. tests/teaching/test_lecture.py checks what each screen says of them.

Run this file to write their traces to ``seatrial/traces/course``. See docs/guides/teaching.md.
"""

import sys
from pathlib import Path

from attrs import evolve

from seatrial import Cluster
from seatrial.checker.trace.file import canonical


def two_pods(topology="stacked", **parameters):
    """Return a cluster in which p1 runs on w1 and p2 on w2, as on the first screens."""
    return Cluster(f"kubernetes-{topology}", workers=2, replicas=2, **parameters)


def three_masters():
    """Three control planes accept writes after one failure, but not after two"""
    cluster = two_pods()
    cluster.phase("All hosts are up")
    cluster.settle()
    cluster.phase("The request goes to cp1 and times out")
    cluster.crash("cp1")
    cluster.elect("cp2")
    cluster.take("user asks balancer")
    cluster.take("balancer forwards")
    cluster.take("gives up")
    cluster.phase("The retry succeeds")
    cluster.take("apiserver-cp1 fails the check")
    cluster.write()
    cluster.phase("cp2 takes over from cp1")
    cluster.settle()
    cluster.phase("cp2 dies, and a write times out")
    cluster.crash("cp2")
    cluster.take("apiserver-cp2 fails the check")
    cluster.take("user asks balancer")
    cluster.take("balancer forwards")
    cluster.take("apiserver-cp3 allows")
    cluster.take("gives up")
    return cluster


def separate_etcd():
    """External etcd outlives two control planes"""
    cluster = two_pods("external")
    cluster.phase("All hosts are up")
    cluster.settle()
    cluster.phase("cp1 and cp2 die, and a new pod still runs")
    cluster.crash("cp1", "cp2")
    cluster.scale("web", 3)
    cluster.settle()
    return cluster


def two_masters():
    """Two etcd members tolerate no failure"""
    cluster = two_pods(control_planes=2)
    cluster.phase("All hosts are up")
    cluster.settle()
    cluster.phase("cp1 dies, and etcd has no quorum")
    cluster.crash("cp1")
    return cluster


def four_masters():
    """Four etcd members tolerate one failure, as three do"""
    cluster = two_pods(control_planes=4)
    cluster.phase("cp3 dies, and writes still succeed")
    cluster.crash("cp3")
    cluster.settle()
    cluster.phase("cp2 dies, and etcd has no quorum")
    cluster.crash("cp2")
    cluster.settle()
    return cluster


def exchange(cluster, server, *peers):
    """Deliver a server's messages to some peers, and then their replies."""
    for peer in peers:
        cluster.deliver(source=server, to=peer)
    for peer in peers:
        cluster.deliver(source=peer, to=server)


def raft_in_brief():
    """An election, a write and a failover"""
    cluster = Cluster("raft")
    cluster.phase("n1 is elected")
    cluster.time_out("n1")
    exchange(cluster, "n1", "n2")
    cluster.phase("n1 sends heartbeats")
    exchange(cluster, "n1", "n3")
    cluster.send("n1")
    cluster.phase("The heartbeats restart the timers")
    cluster.deliver(source="n1")
    cluster.phase("A client writes v1")
    cluster.deliver(to="n1")
    cluster.request("n1")
    cluster.phase("n1 commits v1, and tells n2")
    for _ in range(2):
        cluster.send("n1", to="n2")
        exchange(cluster, "n1", "n2")
    cluster.phase("n1 crashes")
    cluster.crash("n1")
    cluster.phase("n2 refuses to vote for n3")
    cluster.time_out("n3")
    cluster.deliver(source="n3", to="n2")
    cluster.phase("n2 is elected")
    cluster.deliver(source="n2", to="n3")
    cluster.time_out("n2")
    exchange(cluster, "n2", "n3")
    return cluster


def tied_election():
    """A split vote, and the election that ends it"""
    cluster = Cluster("raft", servers=5)
    cluster.phase("n2 and n5 become candidates together")
    cluster.crash("n1")
    cluster.time_out("n2")
    cluster.time_out("n5")
    cluster.phase("Each candidate has two votes")
    exchange(cluster, "n2", "n3")
    exchange(cluster, "n5", "n4")
    exchange(cluster, "n2", "n5")
    cluster.deliver(source="n2", to="n5")
    cluster.phase("n3 and n4 refuse a second vote")
    cluster.deliver(source="n2", to="n4")
    cluster.deliver(source="n5", to="n3")
    cluster.phase("The vote is split")
    cluster.deliver(source="n4")
    cluster.deliver(source="n3")
    cluster.phase("n5 times out first")
    cluster.time_out("n5")
    cluster.phase("n5 is elected")
    exchange(cluster, "n5", "n2", "n3", "n4")
    return cluster


def old_leader():
    """A partition leaves an old leader behind, and a new one repairs its log"""
    cluster = Cluster("raft", servers=5)
    cluster.phase("n1 sends heartbeats")
    cluster.elect("n1")
    cluster.send("n1")
    cluster.phase("The heartbeats restart the timers")
    cluster.deliver(source="n1")
    cluster.phase("A client writes v1")
    cluster.deliver(to="n1")
    cluster.request("n1")
    cluster.send("n1")
    cluster.phase("Every server has committed v1")
    exchange(cluster, "n1", "n2", "n3", "n4", "n5")
    cluster.send("n1")
    exchange(cluster, "n1", "n2", "n3", "n4", "n5")
    cluster.phase("The network splits")
    cluster.partition(["n1", "n2"], ["n3", "n4", "n5"])
    cluster.phase("n5 is elected")
    cluster.elect("n5")
    cluster.drop(source="n5")
    cluster.phase("n1 copies v2 to n2")
    cluster.request("n1")
    cluster.replicate("n1", to="n2")
    cluster.phase("n5 commits v3")
    cluster.request("n5")
    for _ in range(2):
        cluster.send("n5", to=["n3", "n4"])
        exchange(cluster, "n5", "n3", "n4")
    cluster.phase("The network heals, and n4 refuses n1")
    cluster.heal()
    cluster.send("n1", to="n4")
    cluster.deliver(source="n1")
    cluster.phase("n1 steps down")
    cluster.deliver(to="n1")
    cluster.phase("n1 asks for votes with an older log")
    cluster.time_out("n1")
    cluster.phase("Three servers refuse to vote for n1")
    cluster.deliver(source="n1")
    cluster.phase("n5 is elected again, and sends v4")
    cluster.deliver(to="n1")
    cluster.elect("n5")
    cluster.request("n5")
    cluster.send("n5", to="n1")
    cluster.phase("n1 refuses v4")
    cluster.deliver(source="n5")
    cluster.phase("n5 repairs the logs")
    cluster.deliver(to="n5")
    cluster.replicate("n5")
    return cluster


STORIES = {
    story.__name__.replace("_", "-"): story
    for story in (
        three_masters,
        separate_etcd,
        two_masters,
        four_masters,
        raft_in_brief,
        tied_election,
        old_leader,
    )
}
"""The stories by the names of their traces. A story's docstring is the title of its trace."""


def trace_of(name):
    """Run a story, and return its trace without the steps' text, which a replay restores."""
    return evolve(STORIES[name]().trace, title=STORIES[name].__doc__, steps=())


if __name__ == "__main__":
    for name in sys.argv[1:] or STORIES:
        path = Path(__file__).parents[1] / "seatrial" / "traces" / "course" / f"{name}.json"
        path.write_text(canonical(trace_of(name).as_json()) + "\n", encoding="utf-8")
