"""A one-way cut blocks the messages from one server to another, and no others."""

from itertools import permutations

import pytest

from seatrial import Cluster, NotPossible, WrongUsage, replay
from seatrial.checker.case import make_case
from seatrial.checker.trace.file import load


@pytest.fixture(scope="module")
def deaf_leader():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.request()
    cluster.cut_one_way("n2", "n1")
    cluster.cut_one_way("n3", "n1")
    cluster.settle()
    return cluster


def test_a_leader_that_cannot_receive_replicates_but_commits_only_after_healing(deaf_leader):
    cluster = deaf_leader.copy()
    assert [(len(server.log), server.commit_index) for server in cluster.servers] == [(1, 0)] * 3
    assert (cluster.one_way_cuts, cluster.cut_links) == ([("n2", "n1"), ("n3", "n1")], [])
    cluster.heal()
    cluster.settle()
    assert [server.commit_index for server in cluster.servers] == [1] * 3


@pytest.mark.parametrize("verb", ["deliver", "duplicate"])
def test_a_blocked_message_cannot_arrive(deaf_leader, verb):
    with pytest.raises(NotPossible, match="its direction is blocked"):
        getattr(deaf_leader.copy(), verb)("n2", "n1")


def test_a_partition_restores_the_other_directions_but_isolating_does_not(deaf_leader):
    cluster = deaf_leader.copy()
    cluster.isolate("n3")
    assert ("n2", "n1") in cluster.one_way_cuts
    cluster.partition(["n3"])
    assert cluster.one_way_cuts == []


def test_a_saved_story_replays(deaf_leader, tmp_path):
    deaf_leader.save(tmp_path / "story.json")
    steps = [*map(str, replay(load(tmp_path / "story.json")).run)]
    assert steps == deaf_leader.steps
    assert "messages from n2 to n1 are blocked" in steps


@pytest.mark.parametrize("blocked", [*permutations(("n1", "n2", "n3"), 2)])
def test_only_one_direction_is_blocked(blocked):
    cluster = Cluster("raft")
    for name in ("n1", "n2", "n3"):
        cluster.time_out(name)
    cluster.cut_one_way(*blocked)
    cluster.settle()
    assert {(message.source, message.destination) for message in cluster.in_flight} == {blocked}


def test_check_quorum_deposes_a_leader_that_cannot_receive():
    cluster = Cluster("raft+check-quorum")
    cluster.elect("n1")
    cluster.cut_one_way("n2", "n1")
    cluster.cut_one_way("n3", "n1")
    cluster.check_quorum()
    assert cluster.leader is None


def test_the_parameter_is_stored_only_if_it_is_on():
    assert "one-way" not in make_case("raft", {"cuts": 1}).parameters
    assert make_case("raft", {"cuts": 1, "one-way": 1}).parameters["one-way"] == 1


def test_a_scenario_whose_timeouts_depend_on_links_refuses():
    with pytest.raises(WrongUsage, match="timeouts that can fire at any time"):
        make_case("raft-return", {"one-way": 1})
