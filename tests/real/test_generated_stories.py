"""The model with all features and etcd's library agree on generated stories, and differ where intended."""

from collections import Counter

import pytest
from attrs import evolve
from drivers import etcd_driver_command
from raft_stories import ETCD_SERVER, DisagreementError, Pair, Story

from seatrial import NotPossible
from seatrial.model.raft.variants.membership import SingleOrJoint
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.real.driver import DriverClient

ELECTION_FEATURES = [ETCD_SERVER, ("pre-vote",), ("check-quorum",), ()]

EPISODES = 40

OUTCOMES = {
    "election won",
    "pre-vote lost",
    "quorum lost",
    "restart",
    "write committed",
    "write blocked",
    "entry overwritten",
    "single change",
    "joint change",
    "learner promoted",
    "leader removed or demoted",
    "snapshot installed",
    "read at a leader",
    "read at a follower",
    "read at a learner",
    "read blocked",
    "transfer completed",
    "transfer aborted",
    "transfer during a joint change",
}


@pytest.fixture(scope="module")
def driver():
    return DriverClient(etcd_driver_command())


def run_stories(driver, seeds, mutant=None):
    """Return the outcomes that occurred."""
    seen = Counter()
    for seed in seeds:
        features = ELECTION_FEATURES[seed % len(ELECTION_FEATURES)]
        seen += Story(driver, seed, features, mutant).run(EPISODES)
    return set(seen)


@pytest.mark.parametrize(
    "seeds",
    [
        pytest.param((0, 12, 36), id="few", marks=pytest.mark.slow),
        pytest.param(range(150), id="many", marks=pytest.mark.deep),
    ],
)
def test_stories_agree_and_use_every_feature(driver, seeds):
    assert OUTCOMES == run_stories(driver, seeds)


class AlwaysJoint(SingleOrJoint):
    def next_configuration(self, current, target):
        return evolve(target, outgoing=current.voters)


class KeepsReadIndex(ReadIndex):
    def read_index_recipient(self, origin, leader):
        return leader


@pytest.mark.parametrize(
    ("mutant", "subject"),
    [
        ("lease-blocks-transfer", "leaders"),
        (AlwaysJoint, "log of n."),
        (KeepsReadIndex, "reads"),
    ],
)
@pytest.mark.slow
def test_a_mutant_disagrees(driver, mutant, subject):
    with pytest.raises(DisagreementError, match=f"^{subject}: .* in the model, but .* in etcd"):
        run_stories(driver, [0], mutant)


def led(driver, members=3, **settings):
    pair = Pair(driver, servers=3, members=members, **settings)
    pair.do("time_out", "n1")
    pair.settle()
    pair.compare()
    return pair


def change(pair, *voters):
    pair.do("change_configuration", voters, [], leader="n1")
    pair.settle()


@pytest.mark.slow
@pytest.mark.parametrize(("features", "leaders"), [(("check-quorum",), []), ((), ["n1"])])
def test_a_server_with_a_newer_term_needs_a_snapshot(driver, features, leaders):
    """With CheckQuorum, etcd's server deposes the leader by answering a heartbeat."""
    pair = led(driver, features=features)
    pair.do("partition", ["n3"])
    pair.do("time_out", "n3")
    pair.do("request", "n1")
    pair.settle()
    pair.do("compact", "n1")
    pair.do("heal")
    pair.settle()
    pair.compare()
    assert leaders == pair.etcd.leaders


@pytest.mark.slow
def test_a_change_needs_a_quorum_of_the_old_voters(driver):
    pair = led(driver, members=2)
    pair.do("crash", "n2")
    change(pair, "n1")
    pair.compare()
    assert (["n1", "n2"], 1) == (pair.model.voters, pair.model["n1"].commit_index)


@pytest.mark.slow
@pytest.mark.parametrize("voters", [["n1", "n2"], ["n2", "n3"]], ids=["a follower", "the leader"])
def test_every_server_learns_of_a_removal(driver, voters):
    pair = led(driver)
    change(pair, *voters)
    pair.compare()
    assert [voters] * 3 == [server.voters for server in pair.model.servers]


@pytest.mark.slow
class TestIntendedDifferences:
    def test_by_default_a_removed_leader_stays_in_etcd(self, driver):
        pair = led(driver, stepDown=False)
        change(pair, "n2", "n3")
        assert ([], ["n1"]) == (pair.model.leaders, pair.etcd.leaders)

    def test_etcd_turns_an_overlapping_change_into_an_empty_entry(self, driver):
        pair = led(driver)
        pair.do("change_configuration", ["n1", "n2"], [], leader="n1")
        with pytest.raises(NotPossible, match="another change is in progress"):
            pair.model.change_configuration(["n1"])
        pair.etcd.change_configuration(["n1"], [], leader="n1")
        assert [{"term": 1, "value": ""}] == pair.etcd.views["n1"]["log"][2:]

    def test_etcd_needs_a_snapshot_that_lists_the_new_member(self, driver):
        pair = led(driver, members=2)
        pair.do("compact", "n1")
        change(pair, "n1", "n2", "n3")
        pair.compare()
        assert (1, 2) == (pair.model["n3"].snapshot_index, pair.etcd.views["n3"]["compact"])

    def test_only_etcd_replaces_a_transfer_or_ends_it_with_a_quorum_check(self, driver):
        pair = led(driver)
        pair.do("transfer", "n2", leader="n1")
        with pytest.raises(NotPossible, match="n1 is handing over to n2"):
            pair.model.transfer("n3")
        pair.etcd.transfer("n3", leader="n1")
        assert 3 == pair.etcd.views["n1"]["target"]
        pair.do("check_quorum", "n1")
        assert ("n2", None) == (pair.model["n1"].transferee, pair.etcd.views["n1"].get("target"))
