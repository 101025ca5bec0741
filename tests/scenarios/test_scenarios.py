"""Built-in scenarios: preconditions of their mutants, additional violations, and parameter validation.

test_manifest.py pins the result of each scenario and mutation test.
"""

import pytest
from attrs import fields

from seatrial.checker.check import check
from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.verdict import Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.rule import Rule, mutants_in, rules_of
from seatrial.core.scenario import Scenario
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.group import RaftBounds
from seatrial.model.raft.mutants import (
    clients,
    commitment,
    disks,
    leases,
    logs,
    membership,
    snapshots,
    timers,
    transfer,
    votes,
)
from seatrial.registry.catalogue import scenarios
from seatrial.scenarios.kubernetes.parameters import MUTANTS as KUBERNETES_MUTANTS
from seatrial.scenarios.raft.operations import PARTITIONED, REPLACED
from seatrial.scenarios.raft.parameters import build_raft, validate_prevote, with_defaults
from seatrial.scenarios.raft.scenarios import RAFT, RAFT_SCENARIOS

pytestmark = pytest.mark.slow

MUTANTS = mutants_in(votes, logs, commitment, disks, leases, membership)
MUTATION_TESTS = {
    mutation_test.mutant.name: mutation_test
    for scenario in reversed(RAFT_SCENARIOS)
    for mutation_test in scenario.mutation_tests
}
"""Each Raft mutation test, taken from the first scenario that defines it."""

BY_NAME = {scenario.name: scenario for scenario in RAFT_SCENARIOS}


# Mutants


def test_every_mutant_has_a_mutation_test() -> None:
    names = {mutant.name for mutant in (*MUTANTS, *mutants_in(snapshots, clients, timers, transfer))} | set(
        KUBERNETES_MUTANTS
    )
    assert names == {
        mutation_test.mutant.name for scenario in scenarios() for mutation_test in scenario.mutation_tests
    }


def test_liveness_mutants_preserve_safety() -> None:
    for mutant in (votes.CandidateIgnoresSameTermAppend, commitment.StopCommitScanAtOldTerm):
        parameters = RAFT.complete({"terms": 2, "entries": 1, "requests": 2})
        assert search(RAFT.build(parameters, mutant), RAFT.properties).verdict is Verdict.HOLDS


def test_duplicate_votes_are_harmless_with_three_servers() -> None:
    """The first copy of a vote already gives the candidate a majority."""
    properties = [prop for prop in RAFT.properties if prop.name == "election-safety"]
    mutation_test = MUTATION_TESTS["duplicate-votes-counted"]
    three = RAFT.complete({**mutation_test.parameters, "servers": 3, "in-flight": None})
    assert search(RAFT.build(three, votes.DuplicateVotesCounted), properties).verdict is Verdict.HOLDS


@pytest.mark.deep
def test_reconfig_before_own_term_commit_needs_four() -> None:
    """Two single-server changes can produce disjoint majorities from four servers, but not from three."""
    scenario = BY_NAME["raft-single-change"]
    three = scenario.complete({"terms": 3, "entries": 1, "requests": 0, "changes": 2, "learners": 0})
    protocol = membership.ReconfigBeforeOwnTermCommit
    result = search(scenario.build(three, protocol), scenario.properties)
    assert result.verdict is Verdict.HOLDS
    assert "configuration-changed" in result.witnesses


def test_commit_without_min_needs_a_heartbeat() -> None:
    """If every message carries the missing entries, no conflicting entry remains beyond them."""
    properties = [prop for prop in RAFT.properties if prop.name == "state-machine-safety"]
    mutation_test = MUTATION_TESTS["commit-without-min"]
    parameters = RAFT.complete(mutation_test.parameters)
    assert search(RAFT.build(parameters, commitment.CommitWithoutMin), properties).verdict is Verdict.HOLDS


@pytest.mark.parametrize(("terms", "entries"), [(1, 1), (1, 2)])
def test_match_index_too_high_needs_two_terms(terms: int, entries: int) -> None:
    """Within one term a follower's log is a prefix of the leader's, so its length is a valid match index."""
    parameters = RAFT.complete({"terms": terms, "entries": entries, "requests": entries})
    assert search(RAFT.build(parameters, logs.MatchIndexTooHigh), RAFT.properties).verdict is Verdict.HOLDS


@pytest.mark.parametrize(
    ("scenario", "mutant", "property_name", "steps"),
    [
        ("kubernetes-intruder", "no-authoriser", "unauthorised-is-refused", 3),
        ("kubernetes-intruder", "one-certificate-for-all", "no-unauthorized-deletion", 4),
        ("kubernetes-intruder", "store-open-to-all", "no-unauthorized-deletion", 4),
        ("kubernetes-two-schedulers", "bind-without-precondition", "unbound-never-runs", 10),
        ("kubernetes-two-leaders", "bind-without-precondition", "bound-once", 16),
        ("kubernetes-writes", "forgets-in-crash", "acknowledged-survives", 8),
        ("kubernetes-retry", "create-over", "created-once", 8),
        ("kubernetes-on-raft", "ack-before-fsync", "acknowledged-on-majority-of-disks", 9),
    ],
)
def test_mutant_violates_additional_property(
    scenario: str, mutant: str, property_name: str, steps: int
) -> None:
    """A mutant may violate other properties than its mutation test names, and in other scenarios."""
    report = check(scenario, mutant=mutant, property=property_name)
    assert report.trace is not None
    assert (property_name, steps) == (report.trace.property, len(report.trace.actions))


@pytest.mark.parametrize("rule", rules_of(Kubernetes).values(), ids=lambda rule: rule.name)
def test_every_rule_has_a_mutant(rule: Rule) -> None:
    """Each rule has a description, a citation, and a mutant that shows that some property depends on it."""
    assert rule.description.endswith(".")
    assert rule.cites
    assert rule.name in {mutant.rule for mutant in KUBERNETES_MUTANTS.values()}


# Parameters


def test_parameters_are_the_bounds() -> None:
    """Every numeric bound is a scenario parameter. Each scenario fixes the other bounds."""
    names = {parameter.name.replace("-", "_") for parameter in RAFT.parameters}
    fixed = {"timing", "severed", "cuttable", "heartbeats"}
    assert names == {field.name for field in fields(RaftBounds)} - fixed


def test_defaults_can_be_changed() -> None:
    """`with_defaults` overrides only the given defaults, and accepts None."""
    changed = with_defaults(RAFT.parameters, terms=7, in_flight=None)
    defaults = {parameter.name: parameter.default for parameter in changed}
    assert (defaults["terms"], defaults["in-flight"], defaults["servers"]) == (7, None, 3)


@pytest.mark.parametrize("servers", range(1, 8))
def test_default_capacity_fits_one_election(servers: int) -> None:
    assert max(1, servers - 1) == RAFT.complete({"servers": servers})["in-flight"]


@pytest.mark.parametrize(
    ("parameters", "reason"),
    [
        (
            {"servers": 3, "down": 4, "in-flight": 2},
            "invalid --down: 4. Use at most 3, ",
        ),
        (
            {"servers": 5, "down": 0, "in-flight": 3},
            "invalid --in-flight: 3. Use at least 4, or none ",
        ),
        (
            {"servers": 3, "down": 0, "in-flight": None, "copies": 2},
            "invalid --in-flight: none. Use at least 2, or ",
        ),
        ({"servers": 3, "down": 3, "in-flight": 2, "copies": 2}, None),
        ({"servers": 1, "down": 0, "in-flight": 1, "copies": 1}, None),
    ],
)
def test_incompatible_parameters(parameters: dict[str, int | None], reason: str | None) -> None:
    """Values that are valid separately but not together are rejected, and the error gives the numbers."""
    error = RAFT.check_parameters(parameters)
    assert (reason is None) == (error is None)
    assert (error or "").startswith(reason or "")


def test_split_parameter() -> None:
    """Partition sizes are stored as a bit mask, and the links between partitions are cut."""
    values = PARTITIONED.complete({"split": "2+2+1", "dead": "n5"})
    assert (values["split"], PARTITIONED.display_values(values)["split"]) == (0b1010, "2+2+1")
    assert values == PARTITIONED.complete(values)
    *servers, environment = PARTITIONED.build(values, None).initial_locals
    assert ["n1"] == [server.id for server in servers if server.leads()]
    assert ["n5"] == [server.id for server in servers if server.volatile is None]
    assert len(environment.cut_links) == 8, "all 10 links except the one within each pair"


@pytest.mark.parametrize(
    ("scenario", "parameters", "reason"),
    [
        (
            PARTITIONED,
            {"split": "3+3"},
            "invalid --split: 3+3; use sizes joined by + that add up to 5, such as",
        ),
        (PARTITIONED, {"split": "3+x"}, "invalid --split: 3+x; use sizes joined by +"),
        (PARTITIONED, {"split": 16}, "invalid --split: 16; use sizes joined by +"),
        (PARTITIONED, {"split": "5"}, "invalid --split: 5. Use two parts or more"),
        (PARTITIONED, {"clients": 3}, "invalid --clients: 3. Use at most 2, the number of parts"),
        (REPLACED, {"members": 6}, "invalid --members: 6. Use at most 5, the number of servers"),
        (REPLACED, {"target": "none"}, "invalid --target: none. Use at least one server"),
    ],
)
def test_invalid_parameter_is_rejected(
    scenario: Scenario, parameters: dict[str, object], reason: str
) -> None:
    with pytest.raises(WrongUsage) as excinfo:
        scenario.complete(parameters)
    assert str(excinfo.value).startswith(reason)


def test_system_is_built_from_parameters() -> None:
    system = build_raft(RAFT.complete({"servers": 2, "in-flight": 5}))
    assert system.processes == ("n1", "n2", "environment")
    assert system.network.capacity == 5


@pytest.mark.parametrize(("servers", "needed"), [(1, 1), (2, 1), (3, 3), (4, 4), (5, 6)])
def test_prevote_capacity_fits_two_rounds(servers: int, needed: int) -> None:
    """Pre-votes may still be in flight when the candidate requests votes."""
    scenario = BY_NAME["raft-prevote"]
    assert needed == scenario.complete({"servers": servers})["in-flight"]
    parameters = {"servers": servers, "down": 0, "copies": 1, "in-flight": needed}
    assert validate_prevote(parameters) is None
    if needed > max(1, servers - 1):
        assert "while pre-votes are in flight" in (
            validate_prevote(parameters | {"in-flight": needed - 1}) or ""
        )
