"""Commits and quorum checks need a majority with any features, and no scenario silently loses a property."""

from itertools import combinations

import pytest
from attrs import evolve

from seatrial import CheckFailed, Cluster, check, replay
from seatrial.core.errors import ModelWarning
from seatrial.model.raft.group import group_from_rules, servers_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration
from seatrial.model.raft.variants.membership import JointConsensus, Membership
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.properties.raft import safety
from seatrial.registry.catalogue import find_scenario, scenarios
from seatrial.scenarios.raft.combined.scenarios import properties_for
from seatrial.scenarios.raft.features.selection import CHANGES, NAMES, features_in
from seatrial.scenarios.raft.parameters import make_membership_bounds, membership_builder, validate_raft
from seatrial.scenarios.raft.raft_scenario import RaftScenario
from seatrial.scenarios.raft.scenarios import CHANGE

pytestmark = pytest.mark.slow


class OneCopyIsEnough(Raft):
    def is_replicated(self, holders):
        return True


class LearnersCommit(Membership):
    def is_replicated(self, holders):
        return 2 * len(holders) > len(self.servers)


class OldVotersCommit(JointConsensus):
    def is_replicated(self, holders):
        voters = self.current.outgoing or self.current.voters
        return 2 * len(holders & voters) > len(voters)


class LearnersCount(CheckQuorum):
    """The bug that hashicorp/raft#308 fixed."""

    def quorum_active(self, leader, heard):
        return 2 * len(heard | {leader}) > len(self.servers)


def safety_names(properties):
    return {prop.name for prop in properties if not prop.is_witness}


def led_by_n1(scenario, **options):
    cluster = Cluster(scenario, **options)
    cluster.elect("n1")
    cluster.request()
    cluster.settle()
    return cluster


def test_no_feature_removes_a_property():
    subsets = [frozenset(chosen) for size in range(4) for chosen in combinations(NAMES, size)]
    names = {features: {prop.name for prop in properties_for(features)} for features in subsets}
    for features in subsets:
        for feature in features:
            assert names[features - {feature}] <= names[features], (features, feature)
        assert (safety.committed_on_majority in properties_for(features)) == features.isdisjoint(CHANGES)


REPLACED_BY = {"writes-apply-once": "linearizable"}
"""A fixed workload reads after its writes, so a client observes one that was applied twice."""

CHECKED_IN = {
    "raft-split-votes": "raft",
    "raft-partial": "raft",
    "raft-partial-prevote": "raft-prevote",
    "raft-learner": "raft-etcd-server",
    "raft-timer-old-log": "raft+election-timer",
    "raft-timer-old-leader": "raft+election-timer",
}
"""These scenarios are about liveness. Another scenario checks the safety of their features."""


def test_every_scenario_has_the_properties_of_its_features():
    listed = {scenario.name: scenario for scenario in scenarios() if isinstance(scenario, RaftScenario)}
    for name, scenario in listed.items():
        present = safety_names(find_scenario(CHECKED_IN.get(name, name)).properties)
        features = features_in(scenario.protocol)
        if "sessions" in features:  # they bring a no-op only as a means, which a variant may do without
            features -= {"no-op"}
        missing = safety_names(properties_for(features)) - present
        assert {REPLACED_BY.get(prop, prop) for prop in missing} <= present, name


@pytest.mark.parametrize(
    "scenario", ["raft", "raft-joint", "raft-single-change", "raft-snapshots-joint", "raft-etcd-server"]
)
def test_a_commit_on_one_disk(scenario):
    with pytest.raises(CheckFailed, match="committed-on-majority") as failure:
        led_by_n1(scenario, mutant=OneCopyIsEnough)
    assert replay(failure.value.trace).finding is not None


def test_half_of_the_initial_voters_is_not_enough():
    with pytest.raises(CheckFailed, match=r"disks of \{n1\}, which is not a quorum of voters \{n1, n2\}"):
        led_by_n1("raft-joint", mutant=OneCopyIsEnough, members=2)


def without_members(protocol, members):
    return evolve(
        CHANGE,
        name="mine",
        protocol=protocol,
        parameters=tuple(item for item in CHANGE.parameters if item.name != "members"),
        build=membership_builder(protocol, members=members),
        check_parameters=validate_raft,
    )


def test_a_scenario_may_fix_its_initial_voters():
    cluster = led_by_n1(without_members(CHANGE.protocol, 1))
    assert (["v1"], ["n1"]) == (cluster["n1"].committed, cluster.voters)
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        led_by_n1(without_members(CHANGE.protocol, 2), mutant=OneCopyIsEnough)


def test_the_voters_are_those_of_the_initial_configuration():
    def build(values, protocol=None):
        bounds = make_membership_bounds(values)
        servers = servers_of(bounds)
        initial = Configuration(frozenset({servers[0]}), learners=frozenset(servers) - {servers[0]})
        return group_from_rules((protocol or CHANGE.protocol)(servers, 1, initial=initial), bounds)

    cluster = Cluster(evolve(without_members(CHANGE.protocol, 3), build=build))
    assert ["n1"] == cluster.voters


def test_a_voter_that_never_campaigns_counts():
    class OnlyN1(CHANGE.protocol):
        def may_campaign(self, server, role):
            return server == "n1" and super().may_campaign(server, role)

    class OneCopy(OnlyN1):
        def is_replicated(self, holders):
            return True

    scenario = without_members(OnlyN1, 3)
    assert ["n1", "n2", "n3"] == led_by_n1(scenario).voters
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        led_by_n1(scenario, mutant=OneCopy)


def test_a_learners_disk_does_not_count():
    cluster = led_by_n1("raft-single-change", mutant=LearnersCommit)
    cluster.demote("n3")
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        cluster.replicate(to=["n3"])


def test_a_joint_configuration_needs_both_majorities():
    cluster = led_by_n1("raft-joint", mutant=OldVotersCommit)
    cluster.change_configuration(["n3"])
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        cluster.replicate(to=["n2"])


@pytest.mark.parametrize("mutant", ["truncate-without-conflict", "ack-before-fsync"])
def test_a_committed_entry_that_leaves_a_disk(mutant):
    check("raft-joint", mutant=mutant, violates="committed-on-majority", terms=1, requests=1)


def test_a_commit_under_a_configuration_that_is_then_overwritten():
    """Correct Raft leaves v2 on two disks of four, and no trace of the three voters that committed it."""
    cluster = led_by_n1("raft-single-change", servers=4, members=4)
    value = cluster.request()
    cluster.remove("n4")
    cluster.send(to=["n2"])
    cluster.deliver()
    cluster.deliver()
    assert value in cluster["n1"].committed
    cluster.elect("n2")
    cluster.request("n2")
    cluster.replicate("n2", to=["n1"])
    assert [value in server.log for server in cluster.servers] == [True, True, False, False]
    assert all(len(server.voters) == 4 for server in cluster.servers)


def test_a_program_keeps_its_own_property_of_that_name():
    def committed_on_majority(cluster):
        return "the program's own" if cluster.leader else True

    with pytest.raises(CheckFailed, match="the program's own"):
        led_by_n1("raft-joint", properties=[committed_on_majority])
    led_by_n1("raft-joint", properties=[safety.committed_on_majority])


def test_a_learner_keeps_no_leader_in_office():
    cluster = led_by_n1("raft-etcd-server", mutant=LearnersCount)
    cluster.demote("n3")
    cluster.settle()
    cluster.compact()
    cluster.check_quorum()
    cluster.crash("n2")
    with pytest.raises(CheckFailed, match=r"n1 passed its quorum check with \{n1, n3\}") as failure:
        cluster.check_quorum()
    assert replay(failure.value.trace).finding is not None


def test_the_rules_do_not_judge_their_own_quorum_check():
    cluster = Cluster("raft-check-quorum", mutant=OneCopyIsEnough)
    cluster.elect("n1")
    cluster.isolate("n1")
    with pytest.raises(CheckFailed, match="quorum-check-needs-majority"):
        cluster.check_quorum()


@pytest.mark.parametrize("symmetry", [False, True])
@pytest.mark.parametrize("prop", ["quorum-check-needs-majority", "leader-completeness"])
def test_a_false_quorum_hides_no_other_violation(prop, symmetry):
    check("raft-check-quorum", mutant=OneCopyIsEnough, violates=prop, symmetry=symmetry)


def test_unknown_voters_get_a_warning():
    known = without_members(CHANGE.protocol, 3)

    def build(values, protocol=None):
        return evolve(known.build(values, protocol), constants={})

    with pytest.warns(ModelWarning, match="does not check committed-on-majority"):
        Cluster(evolve(known, build=build))
