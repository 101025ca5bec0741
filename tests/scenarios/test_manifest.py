"""Search every scenario and mutant, and compare the results with tests/support/manifest.json.

The manifest records each search's verdict, counts, depth, violated properties, reached bounds and witnesses,
and trace id. Only a change to a model may change it.
The recorded state count of a search decides its tier.
"""

import math
from pathlib import Path

import manifest
import pytest
from tiers import marks_for

from seatrial.checker.mutation.zoo import Controls, ZooEntry, zoo_entries
from seatrial.checker.search.verdict import Verdict
from seatrial.checker.trace.file import load
from seatrial.registry.catalogue import scenarios

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
OUTCOMES = manifest.read()
CONTROL_STATES = manifest.read_controls()

NOT_REACHED = {
    "kubernetes-no-control-plane": {"pod-bound", "pod-replaced"},
    "kubernetes-stateful-set-dead": {"evicted-pod-removed", "pod-replaced"},
    "kubernetes-balancer-unchecked": {"retry-succeeds"},
}
"""Witnesses that are unreachable by design in these scenarios."""

VIOLATED_ELSEWHERE = {
    *("leader-append-only", "one-vote-per-term", "term-never-goes-back"),  # test_properties
    "term-begins-with-a-candidate",  # test_raft_stability
    *(
        "writes-need-a-link",
        "acknowledged-is-committed",
        "requests-die-with-their-host",
    ),  # test_whole_cluster
    "writes-apply-once",  # test_raft_recovery
    "pod-runs-despite-failover",  # test_failover
    "commit-index-within-log",  # test_ongaro_safety
    # test_scenarios
    *("acknowledged-on-majority-of-disks", "created-once", "no-unauthorized-deletion", "unbound-never-runs"),
}
"""Properties that no search in the manifest violates. Other tests have a mutant for each."""


SEARCHES = [
    pytest.param(
        *key,
        id=name,
        marks=marks_for(OUTCOMES[name]["states"]),
    )
    for key in manifest.searches()
    for name in [manifest.key_of(*key[:2])]
    if name in OUTCOMES  # otherwise test_manifest_lists_exactly_the_known_searches fails
]
EXHAUSTED = [entry for entry in zoo_entries() if entry.is_exhaustible]
"""The mutants killed by exhaustive search; tests/cli/test_zoo.py covers the others."""

CUSTOM_PARAMETERS = manifest.entries_with_controls()
CONTROLS = [
    pytest.param(entry, id=entry.name, marks=marks_for(CONTROL_STATES.get(entry.name) or math.inf))
    for entry in CUSTOM_PARAMETERS
]
FUZZED_ONLY = {"kubernetes-stacked", "kubernetes-external"}
"""The scenarios that are too large to exhaust. tests/fuzzing/test_fuzz.py reaches their witnesses."""

SEARCHED = [scenario for scenario in scenarios() if scenario.name not in FUZZED_ONLY]


@pytest.fixture(scope="module")
def controls() -> Controls:
    """Return a cache of control searches, since many mutants share one."""
    return Controls()


@pytest.mark.parametrize(("scenario", "mutant", "killed_by"), SEARCHES)
def test_search_matches_manifest(scenario: str, mutant: str | None, killed_by: str | None) -> None:
    """A mutant's trace must also match the committed trace file."""
    report = manifest.search(scenario, mutant, killed_by)
    assert OUTCOMES[manifest.key_of(scenario, mutant)] == manifest.outcome_of(report)
    assert report.result.untriggered == (), "a liveness property holds only because it is never triggered"
    if mutant is not None:
        committed = load(ROOT / "seatrial" / "traces" / "zoo" / f"{mutant}.json")
        assert report.trace is not None
        assert (committed.id, committed.property, committed.loop) == (
            *(report.trace.id, report.trace.property, report.trace.loop),
        )


@pytest.mark.parametrize("entry", CONTROLS)
def test_control_holds(entry: ZooEntry, controls: Controls) -> None:
    """The correct protocol holds with the parameters that kill the mutant.

    For mutants that use the default parameters, the scenario's own search is the control.
    """
    control = controls.result_for(entry)
    assert control.verdict is Verdict.HOLDS
    assert CONTROL_STATES[entry.name] == (
        control.states if control.states < manifest.MAX_CONTROL_STATES else None
    )
    if "changes" in entry.parameters:
        assert "configuration-changed" in control.witnesses


# Contents of the manifest


def test_manifest_lists_exactly_the_known_searches() -> None:
    assert [manifest.key_of(*key[:2]) for key in manifest.searches()] == list(OUTCOMES)
    assert [entry.name for entry in CUSTOM_PARAMETERS] == list(CONTROL_STATES)


def test_only_the_whole_clusters_are_left_out() -> None:
    assert FUZZED_ONLY == {scenario.name for scenario in scenarios()} - OUTCOMES.keys()


def test_verdicts_are_as_declared() -> None:
    declared = {scenario.name: scenario.expected for scenario in SEARCHED}
    assert declared == {name: OUTCOMES[name]["verdict"] for name in declared}


def test_mutants_are_killed_by_their_declared_properties() -> None:
    for entry in EXHAUSTED:
        outcome = OUTCOMES[manifest.key_of(entry.found_as, entry.name)]
        assert ("violated", [entry.test.killed_by]) == (outcome["verdict"], outcome["violated"]), entry.name
        if entry.name not in CONTROL_STATES:
            assert OUTCOMES[entry.found_as]["verdict"] == "holds", entry.name


def test_every_property_can_be_violated() -> None:
    """No property is trivially true."""
    declared = {
        prop.name
        for scenario in scenarios()
        for prop in scenario.all_properties
        if prop not in scenario.properties or not prop.is_witness
    }
    violated = {name for outcome in OUTCOMES.values() for name in outcome["violated"]}
    assert declared - violated - {"no-failure"} == VIOLATED_ELSEWHERE, "failures: tests/core/test_mistakes.py"


def test_every_witness_is_reached() -> None:
    """Every witness is reached in some scenario, except one that needs larger bounds.

    Each Kubernetes scenario reaches all of its witnesses, except those in NOT_REACHED.
    """
    witnesses = {
        scenario.name: {prop.name for prop in scenario.properties if prop.is_witness} for scenario in SEARCHED
    }
    missed = {name: names - set(OUTCOMES[name]["witnesses"]) for name, names in witnesses.items()}
    assert set.intersection(*missed.values()) == set()
    reached = {name for outcome in OUTCOMES.values() for name in outcome["witnesses"]}
    assert set().union(*witnesses.values()) - reached == {"entry-removed"}
    assert {name: names for name, names in missed.items() if names and "kubernetes" in name} == NOT_REACHED
