"""The Raft verbs that leave messages in flight."""

import pytest

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, replay


def led_by_n1(scenario="raft", **options):
    cluster = Cluster(scenario, **options)
    cluster.elect("n1")
    cluster.settle()
    return cluster


def in_flight(cluster):
    return [(type(message.payload).__name__, message.destination) for message in cluster.in_flight]


def test_a_follower_has_the_entry_but_not_the_commit():
    cluster = led_by_n1()
    cluster.request()
    cluster.send("n1", to=["n3"])
    cluster.deliver(to="n3")
    cluster.drop(source="n3")
    cluster.replicate(to=["n2"])
    assert (len(cluster["n3"].log), cluster["n3"].commit_index, cluster["n2"].commit_index) == (1, 0, 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "scenario", ["raft", "raft-joint", "raft-reads", "raft-clients", "raft-transfer", "raft-etcd-server"]
)
def test_a_heartbeat_and_its_duplicate(scenario):
    cluster = led_by_n1(scenario)
    cluster.send()
    heartbeats = [("AppendEntries", "n2"), ("AppendEntries", "n3")]
    assert in_flight(cluster) == heartbeats
    cluster.duplicate(to="n2")
    assert in_flight(cluster) == [*heartbeats, ("AppendEntriesResponse", "n1")]
    assert len(replay(cluster.trace).run) == len(cluster.steps)


def test_compacted_entries_are_sent_as_a_snapshot():
    cluster = led_by_n1("raft-snapshots")
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.compact()
    cluster.send(to="n3")
    assert in_flight(cluster) == [("InstallSnapshot", "n3")]


def test_a_duplicate_exposes_a_bug():
    cluster = led_by_n1(mutant="truncate-without-conflict")
    cluster.send(to=["n2"])
    cluster.request()
    cluster.send(to=["n2"])
    cluster.duplicate(to="n2")
    cluster.deliver(to="n1")
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        cluster.deliver(to="n2")


def test_refusals_take_no_step():
    cluster = led_by_n1("raft-joint", members=2)
    with pytest.raises(NotPossible, match="send to n3: it is not in the configuration of n1"):
        cluster.send(to=["n2", "n3"])
    with pytest.raises(NotPossible, match="send to n1: it is the leader"):
        cluster.send(to=["n1"])
    with pytest.raises(NotPossible, match="send from n2: it is a follower"):
        cluster.send("n2")
    with pytest.raises(WrongUsage, match="no member 'n9'"):
        cluster.send(to=["n9"])
    with pytest.raises(NotPossible, match="none is in flight"):
        cluster.duplicate()


def test_a_scenario_without_duplicates():
    with pytest.raises(WrongUsage, match="this scenario has no such step"):
        Cluster("kubernetes-on-raft").duplicate()
