"""Stories in which Raft's features meet, told with verbs alone."""

import pickle

import pytest

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, replay
from seatrial.model.raft.state import Role
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVoteOnly

pytestmark = pytest.mark.slow


def led(scenario, **parameters):
    """Return a settled cluster that n1 leads."""
    cluster = Cluster(scenario, **parameters)
    cluster.elect("n1")
    cluster.settle()
    return cluster


def test_a_transfer_during_a_joint_change():
    cluster = led("raft+joint+transfer", servers=4, members=3)
    cluster.change_configuration(["n2", "n3", "n4"])
    cluster.replicate()
    assert (["n1", "n2", "n3"], ["n2", "n3", "n4"]) == (cluster.outgoing, cluster.voters)
    cluster.transfer("n4")
    cluster.settle()
    assert ("n4", []) == (cluster.leader.name, cluster.outgoing)
    assert [1, 2] == [
        entry.term for entry in cluster.leader.committed
    ]  # n1 began the change, and n4 ended it


def test_a_new_member_is_caught_up_by_a_snapshot():
    cluster = led("raft+single-change+snapshots", servers=4, members=3)
    value = cluster.request()
    cluster.settle()
    cluster.compact("n1")
    assert ["n1", "n2", "n3"] == cluster["n4"].voters
    cluster.add_voter("n4")
    cluster.settle()
    assert 1 == cluster["n4"].snapshot_index
    assert value in cluster["n4"].committed
    assert "n4" in cluster["n4"].voters


def test_a_read_at_a_learner():
    cluster = led("raft-etcd-server", servers=2, members=1)
    cluster.add_learner("n2")
    value = cluster.request()
    cluster.settle()
    read = cluster.read("n2")
    assert read.result is None
    cluster.settle()
    assert (["n2"], value) == (cluster.learners, read.result)


@pytest.mark.parametrize(
    ("scenario", "leader"), [("raft+pre-vote", "n2"), ("raft+pre-vote+check-quorum", "n1")]
)
def test_pre_vote_without_check_quorum(scenario, leader):
    cluster = led(scenario)
    cluster.isolate("n3")
    cluster.time_out("n3")
    cluster.settle()
    assert 1 == cluster["n3"].term  # either way, an isolated server keeps its term
    cluster.time_out("n2")
    cluster.settle()
    assert leader == cluster.leader.name  # but only a lease protects a leader from a connected one


def test_a_leader_without_a_quorum_steps_down():
    cluster = led("raft+check-quorum")
    cluster.crash("n2")
    cluster.check_quorum()
    assert cluster["n1"].is_leader
    cluster.cut("n1", "n3")
    cluster.check_quorum()
    assert cluster.leader is None


def test_a_session_survives_in_a_snapshot():
    cluster = led("raft+sessions+snapshots")
    first = cluster.request()
    second = cluster.request()
    cluster.settle()
    cluster.compact()
    cluster.crash("n1")
    cluster.restart("n1")
    cluster.elect("n1")
    cluster.retry(first)
    read = cluster.read()
    cluster.settle()
    assert (2, second) == (cluster["n1"].committed.count(first), read.result)


# Settling


def test_settle_sends_a_snapshot():
    cluster = led("raft-snapshots")
    cluster.crash("n3")
    cluster.request()
    cluster.settle()
    cluster.compact()
    cluster.restart("n3")
    cluster.settle()
    assert (1, 1) == (cluster["n3"].snapshot_index, cluster["n3"].commit_index)


@pytest.mark.parametrize("scenario", ["raft-clients", "raft-reads", "raft-reads-lease"])
def test_settle_announces_the_commit_index(scenario):
    cluster = Cluster(scenario)
    cluster.request()
    cluster.settle()
    cluster.crash("n2")
    cluster.restart("n2")
    cluster.settle()
    assert [2, 2, 2] == [server.commit_index for server in cluster.servers]
    assert cluster.trace.id == replay(cluster.trace).trace.id


def test_settle_sends_no_heartbeats_if_they_are_switched_off():
    cluster = Cluster("raft-clients", heartbeats=0)
    cluster.request()
    cluster.settle()
    assert 1 == cluster["n2"].commit_index


def test_settle_completes_a_transfer_unless_the_target_is_down():
    cluster = Cluster("raft-transfer")
    cluster.crash("n3")
    cluster.transfer("n3")
    cluster.settle()
    with pytest.raises(NotPossible, match="n1 is handing over to n3"):
        cluster.request()
    cluster.abort_transfer()
    cluster.transfer("n2")
    cluster.settle()
    assert "n2" == cluster.leader.name


@pytest.mark.parametrize("scenario", ["raft-reads", "raft-reads-lease", "raft-clients", "raft+read-index"])
def test_only_a_leader_with_a_quorum_serves_a_read(scenario):
    cluster = led(scenario)
    cluster.isolate("n1")
    read = cluster.read("n1")
    cluster.settle()
    assert read.result is None
    cluster.heal()
    cluster.settle()
    assert "" == read.result


def test_a_story_outgrows_the_workload_and_replays(tmp_path):
    cluster = led("raft-reads")
    values = [cluster.request() for _ in range(12)]
    cluster.settle()
    cluster.elect("n3")
    cluster.settle()
    read = cluster.read("n2")
    cluster.settle()
    assert (12, values[-1]) == (len(set(values)), read.result)
    assert cluster.save(tmp_path / "story.json").id == replay(tmp_path / "story.json").trace.id


@pytest.mark.parametrize("scenario", ["raft-reads", "raft+read-index"])
def test_a_stale_read_is_reported(scenario):
    cluster = led(scenario, mutant="local-read")
    cluster.isolate("n1")
    cluster.elect("n2")
    cluster.request("n2")
    cluster.settle()
    cluster.read("n1")
    with pytest.raises(CheckFailed, match="linearizable"):
        cluster.settle()


# Membership (Raft paper §6)


@pytest.mark.parametrize("scenario", ["raft-joint", "raft-single-change-no-op"])
def test_a_removed_leader_steps_down(scenario):
    cluster = led(scenario)
    cluster.remove("n1")
    assert cluster["n1"].is_leader
    cluster.settle()
    assert (2, "follower") == (cluster["n1"].commit_index, cluster["n1"].role)
    with pytest.raises(NotPossible, match="not a member"):
        cluster.elect("n1")


def test_a_leader_that_restarts_during_its_removal_can_finish_it():
    """Ongaro's dissertation §4.2.2: n2 needs the vote of n1, whose log is longer."""
    cluster = led("raft-single-change-no-op", servers=2)
    cluster.remove("n1")
    cluster.crash("n1")
    cluster.restart("n1")
    cluster.elect("n1")
    cluster.settle()
    cluster.elect("n2")
    assert (["n2"], "follower") == (cluster.voters, cluster["n1"].role)


class LearnerStands(SingleChange):
    def may_campaign(self, server, role):
        return role is not Role.LEADER and server in {*self.servers, *self.current.learners}


@pytest.mark.parametrize("scenario", ["raft-single-change", "raft+joint+learners", "raft-etcd-server"])
def test_a_learner_that_campaigns_is_reported(scenario):
    cluster = led(scenario, mutant=LearnerStands)
    cluster.request()
    cluster.settle()
    cluster.demote("n3")
    cluster.settle()
    with pytest.raises(CheckFailed, match="only-voters-campaign"):
        cluster.elect("n3")


# Refusals


@pytest.fixture(scope="module")
def etcd():
    return led("raft-etcd-server", servers=4, members=3)


@pytest.mark.parametrize(
    ("story", "message"),
    [
        (lambda cluster: cluster.promote("n2"), "it is a voter"),
        (lambda cluster: cluster.remove("n4"), "it is not a member"),
        (lambda cluster: cluster.add_learner("n5"), "servers=5"),
        (lambda cluster: cluster.change_configuration(["n1"]), "more than one server"),
        (lambda cluster: cluster.change_configuration([]), "needs a voter"),
        (lambda cluster: (cluster.add_learner("n4"), cluster.promote("n4")), "another change is in progress"),
        (lambda cluster: cluster.transfer("n4"), "not a voter"),
        (lambda cluster: cluster.abort_transfer(), "begun none"),
        (lambda cluster: cluster.compact("n4"), "committed nothing"),
        (lambda cluster: cluster.read("n4"), "it is not a member"),
        (
            lambda cluster: (cluster.add_learner("n4"), cluster.replicate(to=["n2"]), cluster.read("n4")),
            "knows no leader",
        ),
        (lambda cluster: (cluster.remove("n1"), cluster.settle(), cluster.read("n1")), "it is not a member"),
        (lambda cluster: cluster.remove(None), "None is not the name of a server"),
        (lambda cluster: cluster.change_configuration(None), "None is not the name of a server"),
        (lambda cluster: cluster.compact(["n1"]), "one name per argument"),
        (lambda cluster: "N3" not in cluster.voters, "no server 'N3'"),
        (lambda cluster: "n5" not in cluster["n1"].learners, "no server 'n5'"),
        (lambda cluster: None not in cluster.outgoing, "None is not the name of a server"),
        (lambda cluster: cluster.voters != ["n1", "N2"], "no server 'N2'"),
        (lambda cluster: cluster.read() == "v1", r"use its \.result"),
        (lambda cluster: cluster.retry(cluster.request()), "with sessions"),
    ],
)
def test_a_refusal_gives_its_reason(etcd, story, message):
    with pytest.raises(WrongUsage, match=message):
        story(etcd.copy())


@pytest.mark.parametrize("verb", ["read", "compact", "transfer", "remove", "check_quorum", "leave_joint"])
def test_a_missing_feature_is_not_taken_for_the_protocols_refusal(verb):
    with pytest.raises(WrongUsage, match=r"such as raft\+") as error:
        getattr(led("raft"), verb)("n1")
    assert not isinstance(error.value, NotPossible)


@pytest.mark.parametrize(
    ("scenario", "name", "value", "verb"),
    [
        ("raft-reads", "forwarding", 0, "read"),
        ("raft-reads", "extra_clients", 0, "read"),
        ("raft-reads", "challengers", 1, "elect"),
        ("raft+no-op", "early_timeouts", 0, "elect"),
        ("raft+snapshots", "compactions", 0, "compact"),
        ("raft+transfer", "transfers", 0, "transfer"),
    ],
)
def test_an_explicit_restriction_is_obeyed(scenario, name, value, verb):
    cluster = led(scenario, **{name: value}).copy()
    with pytest.raises(WrongUsage, match=f"{name}={value}"):
        getattr(cluster, verb)("n3")


def test_an_explicit_bound_still_grows():
    cluster = led("raft", terms=1)
    cluster.elect("n2")
    assert 2 == cluster.leader.term


def test_timely_heartbeats_prevent_an_election():
    with pytest.raises(NotPossible, match="while it reaches the leader n1; call transfer"):
        Cluster("raft-transfer-timely").elect("n3")


def test_ongaro_takes_no_features():
    with pytest.raises(WrongUsage, match="features cannot be added to ongaro; begin with one of raft"):
        Cluster("ongaro+joint")


class Quits(CheckQuorum):
    def quorum_active(self, leader, heard):
        return False


class KeepsLeader(PreVoteOnly):
    def leader_after_timeout(self, leader):
        return leader


class ObeysLease(Transfer):
    def overrides_lease(self):
        return False


@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [("raft+pre-vote", Quits), ("raft+etcd+pre-vote", KeepsLeader), ("raft+transfer", ObeysLease)],
)
def test_a_mutant_of_check_quorum_needs_that_feature(scenario, mutant):
    Cluster(f"{scenario}+check-quorum", mutant=mutant)
    with pytest.raises(WrongUsage, match="no effect without the feature check-quorum"):
        Cluster(scenario, mutant=mutant)


# The view of the members


@pytest.mark.parametrize("collection", [list, tuple, set])
def test_voters_compare_in_any_order(etcd, collection):
    voters = collection(["n2", etcd["n3"], "n1"])
    assert (True, False) == (voters == etcd.voters, etcd.voters != voters)
    assert collection(["n2", "n4", "n1"]) != etcd.voters


def test_a_view_can_be_pickled(etcd):
    assert etcd.view == pickle.loads(pickle.dumps(etcd.view))  # noqa: S301  # our own data


def test_the_quorum_counts_only_voters(etcd):
    cluster = etcd.copy()
    cluster.add_learner("n4")
    cluster.settle()
    assert 2 == cluster.quorum
    cluster.promote("n4")
    cluster.settle()
    assert 3 == cluster.quorum
