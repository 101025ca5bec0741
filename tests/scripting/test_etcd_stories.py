"""The interaction tests in etcd-io/raft's ``testdata/``, retold on the model with verbs alone.

Each test has the name of its file, and says if it tells the story only in part. These files are not retold:

- ``heartbeat_resp_recovers_from_probing``, ``replicate_pause`` and ``snapshot_succeed_via_app_resp_behind``
  need flow control.
- ``async_storage_writes`` and ``async_storage_writes_append_aba_race`` need storage threads.
- ``confchange_disable_validation`` needs a configuration that waits to be applied.
- ``forget_leader_read_only_lease_based`` tests only that the ``ForgetLeader`` call is refused.
"""

import pytest

from seatrial import Cluster, NotPossible

pytestmark = pytest.mark.slow


def led(*features, **parameters):
    """Return a settled cluster with etcd's rules, which n1 leads in term 1."""
    cluster = Cluster("+".join(["raft", "etcd", *features]), **parameters)
    campaign(cluster, "n1")
    return cluster


def campaign(cluster, name):
    """Let one election timeout fire, and return the leader and its term once the cluster has settled."""
    cluster.time_out(name)
    cluster.settle()
    return cluster.leader and (cluster.leader.name, cluster.leader.term)


def each(cluster, attribute):
    return [getattr(server, attribute) for server in cluster.servers]


def write(cluster, count):
    for _ in range(count):
        cluster.request()


# Elections


def test_single_node():
    cluster = Cluster("raft+etcd", servers=1)
    assert ("n1", 1) == campaign(cluster, "n1")
    assert ["no-op"] == cluster.leader.committed


def test_campaign():
    cluster = Cluster("raft+etcd")
    assert ("n1", 1) == campaign(cluster, "n1")
    assert ["n1"] * 3 == each(cluster, "vote")
    assert [["no-op"]] * 3 == each(cluster, "committed")


def test_campaign_learner_must_vote():
    """n3 has missed its promotion, and the election needs its vote."""
    cluster = led("single-change", "learners", servers=3, members=2)
    cluster.add_learner("n3")
    cluster.settle()
    cluster.promote("n3")
    cluster.replicate(to=["n2"])
    cluster.crash("n1")
    cluster.elect("n2")
    assert (["n3"], "n2") == (cluster["n3"].learners, cluster["n3"].vote)
    cluster.settle()
    assert "n3" in cluster["n3"].voters
    assert cluster["n2"].log == cluster["n3"].committed


def test_checkquorum():
    """A leader ignores a candidate until it has lost its quorum. A follower's lease outlasts that."""
    cluster = led("check-quorum")
    cluster.time_out("n2")
    cluster.deliver(kind="RequestVote")
    assert ([1, 2, 1], "n1") == (each(cluster, "term"), cluster.leader.name)
    cluster.isolate("n1")
    cluster.check_quorum()
    assert cluster.leader is None
    cluster.heal()
    assert ("n2", 3) == campaign(cluster, "n2")
    assert ["n2", "n2", None] == each(cluster, "vote")


def test_prevote():
    """Without leases, only the log decides a pre-vote."""
    cluster = led("pre-vote")
    cluster.request()
    cluster.replicate(to=["n2"])
    assert ("n1", 1) == campaign(cluster, "n3")
    assert [1, 1, 1] == each(cluster, "term")
    assert ("n2", 2) == campaign(cluster, "n2")


def test_prevote_checkquorum():
    """A pre-vote needs a peer whose lease has expired, or one that is a pre-candidate itself."""
    cluster = led("pre-vote", "check-quorum")
    assert ("n1", 1) == campaign(cluster, "n2")
    cluster.expire_lease("n2")
    assert ("n3", 2) == campaign(cluster, "n3")
    cluster.time_out("n1")
    cluster.deliver(kind="RequestPreVote")
    assert ["pre-candidate", "follower", "leader"] == each(cluster, "role")
    assert not cluster.in_flight
    assert ("n2", 3) == campaign(cluster, "n2")


def test_forget_leader():
    """In part. Without etcd's rules, an expired lease also makes a server forget where to forward reads."""
    cluster = Cluster("raft+check-quorum+single-change+learners+read-index", servers=3, members=2)
    campaign(cluster, "n1")
    cluster.add_learner("n3")
    cluster.settle()
    cluster.expire_lease("n1", "n2", "n3")
    assert ([1, 1, 1], "n1") == (each(cluster, "term"), cluster.leader.name)
    for name in ("n2", "n3"):
        with pytest.raises(NotPossible, match="it knows no leader"):
            cluster.read(name)
    cluster.settle()
    reads = [cluster.read("n2"), cluster.read("n3")]
    cluster.settle()
    assert ["", ""] == [read.result for read in reads]
    cluster.time_out("n2")
    cluster.expire_lease("n2")
    assert "candidate" == cluster["n2"].role


def test_forget_leader_prevote_checkquorum():
    """In part: an expired lease replaces ForgetLeader. It frees a pre-vote, but not for a shorter log."""
    cluster = led("pre-vote", "check-quorum")
    assert ("n1", 1) == campaign(cluster, "n3")
    cluster.expire_lease("n2")
    assert ("n3", 2) == campaign(cluster, "n3")
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.expire_lease("n2")
    assert ("n3", 2) == campaign(cluster, "n1")


# Membership


@pytest.mark.parametrize(
    "features", [["single-change"], ["single-change", "joint"]], ids=["v1_add_single", "v2_add_single_auto"]
)
def test_confchange(features):
    """One new voter needs one entry, even if joint consensus is available. It starts from a snapshot."""
    cluster = led(*features, "snapshots", servers=2, members=1)
    cluster.compact()
    cluster.add_voter("n2")
    cluster.settle()
    assert [["no-op", "voters {n1, n2}"]] * 2 == each(cluster, "committed")
    assert 1 == cluster["n2"].snapshot_index


def test_confchange_v2_add_double_implicit():
    """Joint consensus also works for one new voter, and ends without being asked to."""
    cluster = led("joint", "snapshots", servers=2, members=1)
    cluster.compact()
    cluster.add_voter("n2")
    cluster.settle()
    assert [["no-op", "joint: {n1} and {n1, n2}", "voters {n1, n2}"]] * 2 == each(cluster, "committed")
    assert 1 == cluster["n2"].snapshot_index


def test_confchange_v2_add_double_auto():
    """Two voters join and leave again. Writes during a joint phase do not make it end twice."""
    cluster = led("single-change", "joint", "snapshots", servers=3, members=1)
    cluster.compact()
    cluster.change_configuration(["n1", "n2", "n3"])
    cluster.replicate(to=["n2"])
    cluster.leave_joint()
    cluster.replicate(to=["n2"])
    cluster.compact()
    cluster.settle()
    assert [3, 1, 3] == each(cluster, "snapshot_index")
    assert [["n1", "n2", "n3"]] * 3 == each(cluster, "voters")
    cluster.change_configuration(["n1"])
    write(cluster, 2)
    assert 3 == cluster.leader.commit_index
    cluster.settle()
    assert ["joint: {n1, n2, n3} and {n1}", "v1", "v2", "voters {n1}"] == cluster.leader.committed[3:]


def test_confchange_v2_add_single_explicit():
    """A joint phase admits no other change, and can be left only once."""
    cluster = led("joint", servers=3, members=1)
    cluster.add_voter("n2")
    cluster.replicate()
    assert (["n1"], 2) == (cluster["n2"].outgoing, cluster["n2"].commit_index)
    with pytest.raises(NotPossible, match="another change is in progress"):
        cluster.add_voter("n3")
    cluster.leave_joint()
    cluster.replicate()
    assert "voters {n1, n2}" == cluster["n2"].committed[-1]
    with pytest.raises(NotPossible, match="there is none"):
        cluster.leave_joint()


def test_confchange_v1_remove_leader():
    """In part: a leader that is leaving does not count its own copy. It does not stay on afterwards."""
    cluster = led("single-change")
    cluster.remove("n1")
    value = cluster.request()
    cluster.replicate(to=["n2"])
    assert value in cluster["n2"].log
    assert value not in cluster["n1"].committed
    cluster.settle()
    assert ("n2", 2) == campaign(cluster, "n2")
    assert value in cluster["n3"].committed


def test_confchange_v1_remove_leader_stepdown():
    cluster = led("single-change")
    cluster.remove("n1")
    cluster.request()
    cluster.send(to=["n2"])
    cluster.deliver("n1", "n2")
    last = cluster.request()
    cluster.deliver("n2", "n1")
    assert cluster.leader is None
    assert "voters {n2, n3}" in cluster["n1"].committed
    assert last not in cluster["n1"].committed
    with pytest.raises(NotPossible, match="it is a follower"):
        cluster.request("n1")
    with pytest.raises(NotPossible, match="it is not a member"):
        cluster.time_out("n1")


def test_confchange_v2_replace_leader():
    """In part: n1 hands over to its replacement, and learns of its removal."""
    cluster = led("joint", "transfer", servers=4, members=3)
    cluster.change_configuration(["n2", "n3", "n4"])
    cluster.replicate()
    cluster.transfer("n4")
    assert ("n1", ["n1", "n2", "n3"]) == (cluster.leader.name, cluster.outgoing)
    cluster.settle()
    last = cluster["n4"].committed[-1]
    assert ("n4", 2, "voters {n2, n3, n4}") == (cluster.leader.name, last.term, last.value)
    with pytest.raises(NotPossible, match="it is not a member"):
        cluster.elect("n1")


def test_confchange_v2_replace_leader_stepdown():
    cluster = led("joint", servers=4, members=3)
    cluster.change_configuration(["n2", "n3", "n4"])
    cluster.replicate()
    assert "n1" == cluster.leader.name
    cluster.leave_joint()
    cluster.settle()
    assert cluster.leader is None
    with pytest.raises(NotPossible, match="it is not a member"):
        cluster.time_out("n1")
    assert ("n2", 2) == campaign(cluster, "n2")
    assert "voters {n2, n3, n4}" in cluster["n4"].committed


# Replication and snapshots


def test_lagging_commit():
    """In part: n3 has entries but misses their commit. The round trips until it learns are not counted."""
    cluster = led(servers=4)
    write(cluster, 2)
    cluster.replicate(to=["n3"])
    cluster.isolate("n3")
    cluster.settle()
    assert cluster["n1"].log == cluster["n3"].log
    assert [3, 3, 1, 3] == each(cluster, "commit_index")
    cluster.heal()
    cluster.settle()
    assert 3 == cluster["n3"].commit_index


def test_probe_and_replicate():
    """In part: a leader repairs logs like those of the paper's Figure 7, but without etcd's hints."""
    cluster = led(servers=7)

    def elect(name, voters):
        cluster.elect(name, voters)
        cluster.drop()

    def spread(count, to):
        write(cluster, count)
        cluster.replicate(to=to)

    spread(2, None)
    elect("n2", ["n5", "n6", "n7"])
    spread(2, ["n7"])
    elect("n7", ["n3", "n4", "n6"])
    write(cluster, 4)
    elect("n6", ["n1", "n3", "n4"])
    spread(0, ["n3"])
    spread(1, ["n1", "n2", "n4", "n5"])
    write(cluster, 2)
    elect("n5", ["n1", "n2", "n4"])
    spread(1, ["n1", "n2", "n4"])
    elect("n4", ["n1", "n2", "n5"])
    spread(0, ["n5"])
    spread(1, ["n2"])
    spread(1, ["n1"])
    write(cluster, 1)
    elect("n5", ["n3", "n6", "n7"])
    write(cluster, 3)
    terms = ["".join(str(entry.term) for entry in log) for log in each(cluster, "log")]
    assert [
        "1114455666",
        "111445566",
        "1114",
        "11144556666",
        "111445567777",
        "1114444",
        "11122233333",
    ] == terms
    cluster.elect("n1")
    assert ["n1", "n1", "n1", None, None, "n1", "n1"] == each(cluster, "vote")
    cluster.settle()
    assert [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] == [entry.term for entry in cluster.leader.log]
    assert [cluster.leader.log] * 7 == each(cluster, "log") == each(cluster, "committed")


def test_slow_follower_after_compaction():
    """In part, without a limit on messages: a follower needs a snapshot and then the entry after it."""
    cluster = led("snapshots")
    cluster.request()
    cluster.settle()
    write(cluster, 2)
    cluster.replicate(to=["n2"])
    cluster.compact()
    cluster.request()
    cluster.replicate(to=["n2"])
    assert [5, 5, 2] == each(cluster, "commit_index")
    cluster.settle()
    assert (4, 5) == (cluster["n3"].snapshot_index, cluster["n3"].commit_index)


def test_snapshot_succeed_via_app_resp():
    """In part, without probing: the response to a snapshot of the whole log shows that n3 has caught up."""
    cluster = Cluster("raft+etcd+snapshots+transfer")
    cluster.crash("n3")
    campaign(cluster, "n1")
    cluster.compact()
    cluster.restart("n3")
    cluster.transfer("n3")  # which waits until the leader knows that
    cluster.settle()
    assert ("n3", 1) == (cluster.leader.name, cluster.leader.snapshot_index)
