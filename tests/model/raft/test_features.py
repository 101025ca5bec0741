"""Any sensible set of Raft's features makes one cluster, to which the mutants of each feature apply."""

from itertools import combinations

import pytest
from attrs import evolve

from seatrial import CheckFailed, Cluster, WrongUsage, check
from seatrial.checker.check import check as search_once
from seatrial.checker.search.verdict import Limits
from seatrial.core.rule import rules_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.state import Role
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.registry.catalogue import find_mutant, find_scenario, scenarios
from seatrial.scenarios.raft.combined.names import PRESETS, features_of
from seatrial.scenarios.raft.features.selection import NAMES, rules_for

pytestmark = pytest.mark.slow

EVERYTHING = "raft-etcd-server+joint+sessions"


@pytest.mark.deep
def test_every_set_of_features_has_the_rules_of_each():
    features = [feature for feature in NAMES if feature != "learners"]
    for size in range(len(features) + 1):
        for chosen in combinations(features, size):
            rules = rules_of(rules_for(frozenset(chosen))).keys()
            assert all(rules_of(rules_for(frozenset([feature]))).keys() <= rules for feature in chosen)


@pytest.mark.parametrize("preset", PRESETS)
def test_a_preset_has_the_rules_of_its_features(preset):
    own = find_scenario(preset).protocol
    combined = rules_for(features_of(preset))
    assert {name: getattr(own, name) for name in rules_of(own)} == {
        name: getattr(combined, name) for name in rules_of(combined)
    }


@pytest.mark.parametrize(
    ("preset", "name"),
    [
        ("raft-prevote", "raft+pre-vote+check-quorum"),
        ("raft-single-change", "raft+single-change+learners"),
        ("raft-joint", "raft+joint"),
        ("raft-snapshots", "raft+snapshots"),
        ("raft-transfer", "raft+transfer+pre-vote+check-quorum"),
    ],
)
def test_a_preset_has_the_states_of_its_features(preset, name):
    expected = search_once(preset, {"servers": 2})
    values = {key: value for key, value in expected.case.parameters.items() if key != "learners"}
    actual = search_once(name, {**values, "cold-start": int(preset != "raft-transfer")})
    assert (expected.result.states, expected.result.transitions) == (
        actual.result.states,
        actual.result.transitions,
    )


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("raft+learners", r"add \+single-change or \+joint"),
        ("raft-reads-lease+transfer", "could elect a leader during a lease"),
        ("raft+snapshot", "use one of .* snapshots"),
        ("raft+", "no Raft feature ''"),
        ("raft-split+joint", "cannot be added to raft-split"),
    ],
)
def test_a_senseless_name_is_refused(name, message):
    with pytest.raises(WrongUsage, match=message):
        Cluster(name)


def test_a_feature_given_as_a_parameter_gets_the_remedy(run):
    with pytest.raises(WrongUsage, match=r"raft\+pre-vote"):
        Cluster("raft", pre_vote=True)
    result = run("check raft --snapshots")
    assert 2 == result.code
    assert "raft+snapshots" in result.err


def test_every_built_in_mutant_applies_where_its_rule_is():
    scenario = find_scenario(EVERYTHING)
    mutants = [test.mutant for other in scenarios() for test in other.mutation_tests]
    for mutant in mutants:
        if issubclass(mutant.protocol, Raft) and mutant.rule in rules_of(scenario.protocol):
            assert issubclass(find_mutant(scenario, mutant.name)[0].protocol, scenario.protocol)


class SameRole(Raft):
    def campaign_role(self):
        return super().campaign_role()


class PreVoteBase(PreVote):
    def vote_is_free(self, voted_for, candidate):
        return True


@pytest.mark.parametrize(
    ("scenario", "mutant", "role"),
    [("raft+pre-vote", SameRole, Role.PRE_CANDIDATE), ("raft+joint", PreVoteBase, Role.CANDIDATE)],
)
def test_a_mutant_has_the_features_of_the_scenario_and_not_of_its_base(scenario, mutant, role):
    cluster = Cluster(scenario, mutant=mutant)
    cluster.time_out("n1")
    assert role.value == cluster["n1"].role


class Both(Snapshots, PreVote):
    pass


class NoLease(PreVote):
    def in_lease(self, role, leader):
        return False


class ReadsLearners(SingleChange):
    def may_vote(self, server):
        return server not in self.current.learners


class NamesItsClass(PreVote):
    def may_vote(self, server):
        return super(NamesItsClass, self).may_vote(server)  # noqa: UP008


@pytest.mark.parametrize(
    ("mutant", "message"),
    [
        (Both, "switch features on in the name"),
        (NoLease, "in_lease belongs to a feature that is off"),
        (ReadsLearners, "uses current"),
        (NamesItsClass, "without arguments"),
    ],
)
def test_a_mutant_that_cannot_apply_is_refused(mutant, message):
    with pytest.raises(WrongUsage, match=message):
        Cluster("raft+snapshots", mutant=mutant)


@pytest.mark.parametrize("given", [{}, {"requests": 1}])
def test_a_check_of_a_combination_has_a_contested_election(given):
    with pytest.raises(CheckFailed, match="one-vote-per-term"):
        check("raft+pre-vote+snapshots", mutant="vote-twice", **given)


@pytest.mark.parametrize("given", [{"changes": 1}, {"requests": 0}])
@pytest.mark.stages("states", "extra-searches")
@pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")
def test_a_bound_on_one_feature_keeps_the_search_of_another(given):
    scenario = find_scenario("raft+joint+transfer")
    [transfer] = [search for search in scenario.extra_searches(scenario) if search.purpose == "a transfer"]
    only_its_start = (evolve(transfer, max_states=5_000),)
    report = check(evolve(scenario, extra_searches=lambda _: only_its_start), **given)
    assert any("leadership-transferred" in search.result.witnesses for search in report.other_searches)


@pytest.mark.stages("states")
def test_a_report_names_the_features_that_its_bounds_leave_unused(run):
    result = run("check raft+pre-vote+snapshots+transfer --no-deepen")
    assert "these features, in the first search: pre-vote, transfer;" in result.out


EVIDENCE = {
    "pre-vote": ("leader-elected", {"cold-start": 1, "early-timeouts": 0}),
    "check-quorum": ("leader-replaced", {"terms": 2}),
    "single-change": ("configuration-changed", {}),
    "joint": ("leave", {}),
    "learners": ("learner-has-entries", {}),
    "snapshots": ("snapshot-installed", {}),
    "read-index": ("follower-serves-read", {}),
    "sessions": ("retry-committed", {"requests": 1, "retries": 1}),
    "transfer": ("leadership-transferred", {"terms": 2}),
}
"""For each feature, a witness or an action that shows it at work, and the bounds that this needs."""


@pytest.mark.deep
@pytest.mark.parametrize("pair", [*combinations(EVIDENCE, 2)], ids="+".join)
def test_each_pair_of_features_holds_on_three_servers(pair):
    features = [*pair]
    if "learners" in pair and "joint" not in pair and "single-change" not in pair:
        features.append("single-change")
    values = {"challengers": 1, "batch": 4}
    if "read-index" in pair and "snapshots" not in pair:
        values["requests"] = 0
    for feature in pair:
        values |= EVIDENCE[feature][1]
    if pair == ("pre-vote", "check-quorum"):
        values |= {"cold-start": 0, "early-timeouts": 1}
    report = search_once("+".join(["raft", *features]), values, limits=Limits(states=50_000_000))
    occurred = {*report.result.witnesses, *(kind for kind, count in report.result.taken.items() if count)}
    assert "holds" == report.verdict
    assert {EVIDENCE[feature][0] for feature in pair} <= occurred


@pytest.mark.parametrize("name", ["raft+pre-vote", "raft-etcd-server"])
def test_a_contested_election_has_room_for_two_winners(name):
    scenario = find_scenario(name)
    contested = scenario.extra_searches(scenario)[0]
    report = search_once(name, contested.parameters, mutant="vote-twice", property="election-safety")
    assert report.result.violated


@pytest.mark.parametrize("feature", [name for name in NAMES if name != "learners"])
def test_each_search_of_a_feature_can_be_built_beside_a_transfer(feature):
    """A transfer has a timeout of its own, which must follow the urgent steps of other features."""
    scenario = find_scenario(f"raft+transfer+{feature}")
    for search in scenario.extra_searches(scenario):
        assert scenario.build(scenario.with_defaults(scenario.complete(search.parameters)), None).kinds
