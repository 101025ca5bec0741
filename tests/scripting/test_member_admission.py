"""A new member is admitted as in etcd 3.6: if the connected voters are a quorum of the larger cluster."""

from functools import cache

import pytest

from seatrial import Cluster, NotPossible, replay
from seatrial.model.raft.admission import Roster

pytestmark = pytest.mark.slow

MAY_BE_DEAD = {1: 0, 2: 0, 3: 0, 4: 1, 5: 1, 6: 2, 7: 2}
"""For each number of voters, how many may be dead when a member is added."""

UNHEALTHY = "etcdserver: unhealthy cluster"


@cache
def founded(voters, spares):
    cluster = Cluster("raft-etcd-server", servers=voters + spares, members=voters, crashes=4, changes=3)
    cluster.elect("n1")
    cluster.settle()
    return cluster


def group(voters, spares=1):
    return founded(voters, spares).copy()


@pytest.mark.parametrize("voters", MAY_BE_DEAD)
def test_the_rule_is_the_same_for_a_voter_and_a_learner(voters):
    names = [f"n{number}" for number in range(voters)]
    everyone = frozenset(names)
    for dead in range(voters):
        connected = frozenset(names[dead:])
        roster = Roster(
            voters=everyone,
            learners=frozenset(),
            started=everyone,
            connected=connected,
            caught_up=frozenset(),
        )
        expected = UNHEALTHY if dead > MAY_BE_DEAD[voters] else None
        assert expected == roster.refusal_to_add("new") == roster.refusal_to_add_learner("new")


@pytest.mark.parametrize(("voters", "fault"), [(1, "crash"), (3, "crash"), (3, "isolate"), (4, "isolate")])
def test_a_group_adds_a_member_beside_dead_ones(voters, fault):
    """The rule is tested above for every size. Four voters are the fewest of which one may be dead."""
    cluster = group(voters)
    new = f"n{voters + 1}"
    for dead in range((voters + 1) // 2):
        if dead:
            getattr(cluster, fault)(f"n{voters + 1 - dead}")
        for verb, role in (("add_learner", "learners"), ("add_voter", "voters")):
            grown = cluster.copy()
            if dead > MAY_BE_DEAD[voters]:
                with pytest.raises(NotPossible, match=UNHEALTHY):
                    getattr(grown, verb)(new)
            else:
                getattr(grown, verb)(new)
                grown.settle()
                assert new in getattr(grown, role)


@pytest.mark.parametrize(
    ("scenario", "size", "prefix", "voters"),
    [("kubernetes-stacked", "control_planes", "cp", 4), ("kubernetes-external", "members", "db", 3)],
)
def test_a_whole_cluster_adds_a_member_beside_dead_ones(scenario, size, prefix, voters):
    cluster = Cluster(scenario, workers=1, spare_hosts=1, member_changes=1, learners=1, **{size: voters})
    new = f"{prefix}{voters + 1}"
    for dead in range((voters + 1) // 2):
        if dead:
            cluster.crash(f"{prefix}{voters + 1 - dead}")
        for verb, role in (("add_learner", "learners"), ("add_member", "voters")):
            grown = cluster.copy()
            if dead > MAY_BE_DEAD[voters]:
                with pytest.raises(NotPossible, match=UNHEALTHY):
                    getattr(grown, verb)(new)
            else:
                getattr(grown, verb)(new)
                assert new in [member.name for member in getattr(grown.etcd, role)]


@pytest.mark.parametrize(("voters", "is_admitted"), [(3, False), (4, True)])
def test_a_running_learner_does_not_make_up_for_a_dead_voter(voters, is_admitted):
    cluster = group(voters, spares=2)
    cluster.add_learner(f"n{voters + 1}")
    cluster.settle()
    cluster.crash("n2")
    new = f"n{voters + 2}"
    if is_admitted:
        cluster.add_voter(new)
        cluster.settle()
        assert new in cluster.voters
    else:
        with pytest.raises(NotPossible, match=UNHEALTHY):
            cluster.add_voter(new)


def test_a_dead_learner_does_not_keep_a_voter_out():
    cluster = group(3, spares=2)
    cluster.add_learner("n4")
    cluster.settle()
    cluster.crash("n4")
    cluster.add_voter("n5")
    cluster.settle()
    assert ["n1", "n2", "n3", "n5"] == cluster.voters


def test_a_founder_that_never_ran_counts_as_started():
    """The error is that for a dead voter, and not that for one which was added and never started."""
    cluster = Cluster("raft-etcd-server", servers=4, members=3)
    cluster.crash("n3")
    cluster.elect("n1")
    cluster.settle()
    with pytest.raises(NotPossible, match=UNHEALTHY):
        cluster.add_voter("n4")


def test_five_voters_replace_a_dead_one_by_way_of_a_learner():
    cluster = group(5)
    cluster.crash("n5")
    for verb, name in (("add_learner", "n6"), ("promote", "n6"), ("remove", "n5")):
        getattr(cluster, verb)(name)
        cluster.settle()
    assert ["n1", "n2", "n3", "n4", "n6"] == cluster.voters
    assert not replay(cluster.trace).is_earlier_model
