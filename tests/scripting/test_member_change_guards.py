"""The properties, refusals and stored traces around a change of members that etcd applies on commit."""

import runpy
from pathlib import Path

import pytest
from console import run_in_process
from unrendered import without_failure_messages

from seatrial import CheckFailed, Cluster, NotPossible, replay
from seatrial.model.raft.variants.membership import SingleChange

pytestmark = pytest.mark.slow

SERVER = "raft-etcd-server"
ROOT = Path(__file__).parents[2]


class LearnersCountForCommit(SingleChange):
    def is_replicated(self, holders):
        return 2 * len(holders & {*self.servers, *self.current.learners}) > len(self.servers)


class HalfCommits(SingleChange):
    def is_replicated(self, holders):
        return 2 * len(holders & {*self.servers}) >= len(self.servers)


class ChangesOverlap(SingleChange):
    def is_configuration_committed(self, log, commit_index):
        return True


def led(scenario=SERVER, **parameters):
    cluster = Cluster(scenario, **parameters)
    cluster.elect("n1")
    cluster.settle()
    return cluster


@pytest.mark.parametrize(
    ("mutant", "members", "verb", "down"),
    [(LearnersCountForCommit, 2, "add_learner", ["n2"]), (HalfCommits, 3, "add_voter", ["n3", "n4"])],
)
def test_half_of_the_voters_commit_nothing_after_a_change(mutant, members, verb, down):
    cluster = led(servers=members + 1, members=members, mutant=mutant)
    getattr(cluster, verb)(f"n{members + 1}")
    cluster.settle()
    cluster.crash(*down)
    cluster.request()
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        cluster.settle()


def test_the_old_voters_may_commit_a_later_entry_together_with_the_change():
    cluster = led(servers=4, members=3, batch=2)
    cluster.add_voter("n4")
    value = cluster.request()
    cluster.crash("n3", "n4")
    cluster.settle()
    assert value in cluster["n1"].committed


def test_a_learner_does_not_campaign_before_its_promotion_is_committed():
    cluster = led(servers=4, members=3, mutant="learner-campaigns")
    cluster.add_learner("n4")
    cluster.settle()
    cluster.promote("n4")
    cluster.replicate(to=["n4"])
    cluster.expire_lease("n4")
    with pytest.raises(CheckFailed, match="only-voters-campaign"):
        cluster.time_out("n4")


def test_a_change_that_was_never_delivered_replays_on_the_model_that_recorded_it(tmp_path):
    cluster = led(servers=4, members=3)
    cluster.add_voter("n4")
    cluster.save(tmp_path / "story.json")
    current = replay(tmp_path / "story.json")
    released = replay(ROOT / "tests" / "compatibility" / "append-time-changes" / "undelivered-change.json")
    assert (False, True) == (current.is_earlier_model, released.is_earlier_model)


def test_the_rules_decide_on_a_second_change():
    cluster = led(servers=5, members=3, mutant=ChangesOverlap)
    cluster.add_voter("n4")
    cluster.add_voter("n5")
    assert 3 == len(cluster["n1"].log)


@pytest.mark.parametrize(("verb", "name"), [("promote", "n3"), ("remove", "n2")])
def test_a_change_that_has_no_quorum_is_not_left_to_settle(verb, name):
    cluster = led("raft-etcd+single-change+learners", servers=3, members=2)
    cluster.crash("n2")
    cluster.add_learner("n3")
    with pytest.raises(NotPossible, match="in progress, and n1 reaches no quorum"):
        getattr(cluster, verb)(name)


def test_a_request_in_flight_does_not_prevent_a_promotion():
    cluster = led(servers=4, members=3)
    cluster.add_learner("n4")
    cluster.settle()
    cluster.request()
    cluster.promote("n4")
    cluster.settle()
    assert "n4" in cluster.voters


@pytest.mark.parametrize("verb", ["remove", "demote"])
def test_a_transfer_ends_when_its_target_loses_its_vote(verb):
    cluster = led()
    getattr(cluster, verb)("n3")
    cluster.transfer("n3")
    cluster.replicate(to=["n2"])
    assert (["n1", "n2"], None) == (cluster.voters, cluster["n1"].transferee)


def test_a_learner_cannot_be_elected():
    cluster = Cluster("kubernetes-stacked", workers=1)
    cluster.add_learner("cp4")
    with pytest.raises(NotPossible, match="it is a learner"):
        cluster.elect("cp4")


@pytest.mark.stages("events")
def test_the_runbook_reports_two_members_in_one_zone():
    example = runpy.run_path(str(ROOT / "examples" / "runbook.py"))
    steps = [("add_member", "cp3", "a"), ("start", "cp3", "etcd")]
    with without_failure_messages():
        *_, (_, members, risk) = example["runbook"](steps, control_plane_zones="a,b", workers=0, replicas=0)
    assert "3 of 3 members up" == members
    assert "zone a" in risk
    assert "zone b" not in risk


@pytest.mark.parametrize(
    ("words", "names"),
    [
        ("how do I replace a control plane node with kubeadm", ["replace-control-planes"]),
        ("is it safe to promote a learner", ["three-to-five-members", "replace-control-planes"]),
        ("replacement cannot join while the dead member is listed", ["dead-member"]),
    ],
)
def test_ask_offers_these_questions_first(words, names, capsys):
    lines = run_in_process(capsys, "ask", words).err.splitlines()
    offered = [line.split()[2] for line in lines if line.startswith("  seatrial ask ")]
    assert names == offered[: len(names)]
