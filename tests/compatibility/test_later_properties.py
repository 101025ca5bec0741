"""A property that a scenario gains never makes the check of an earlier release vacuous."""

import json
from pathlib import Path

import pytest
from seatrial import CheckFailed, Cluster, check
from seatrial.checker.case import make_case
from seatrial.checker.check import check as search_once
from seatrial.checker.search.inspection import Inspector
from seatrial.core.guard import no_failure
from seatrial.core.property import Shape
from seatrial.stored.later_properties import implied_exemptions

SCENARIO = "raft-replace-members"
LATER = "only-voters-campaign"
RECORDINGS = sorted(Path(__file__).parent.glob("*/expected.json"))


@pytest.fixture(scope="module")
def former_never():
    """Return what release 0.3 had to exempt when no server can take a step."""
    return set(search_once(SCENARIO, {"entries": 0}).unexercised) - {LATER}


def test_the_former_exemptions_suffice(former_never):
    report = check(SCENARIO, entries=0, never=former_never, deepen=False)
    assert "unchecked" == report.property_statuses()[LATER]


def test_every_former_exemption_is_still_needed(former_never):
    for name in former_never:
        assert name in search_once(SCENARIO, {"entries": 0}, never=former_never - {name}).unexercised


def test_a_later_property_is_required_when_it_is_selected():
    assert LATER in search_once(SCENARIO, {"entries": 0}, property=LATER).unexercised


def test_a_property_of_the_user_is_required(former_never):
    def terms_grow(before, after):
        return before["n1"].term <= after["n1"].term

    with pytest.raises(CheckFailed, match=r"VACUOUS[\s\S]*terms-grow"):
        check(SCENARIO, entries=0, never=former_never, properties=[terms_grow], deepen=False)


@pytest.mark.parametrize("recording", RECORDINGS, ids=lambda path: path.parent.name)
def test_no_released_scenario_has_a_new_requirement(recording):
    """If this fails, see "Add a property to a released scenario" in docs/development/releasing.md."""
    results = json.loads(recording.read_text(encoding="utf-8"))
    listing = results.get("list --all --format json") or results["list --format json"]
    for name, released in listing["stdout"]["scenarios"].items():
        case = make_case(name, {})
        liveness = released.get("liveness", released.get("promises"))
        known = [no_failure.name, *released["properties"], *liveness, *case.scenario.never]
        known.extend(implied_exemptions(case.checked, known))
        inspector = Inspector(case.checked)
        inspector.of_state(case.system.initial())
        for prop in (*case.checked, *case.liveness):
            if prop.name not in known:
                assert prop.name in inspector.evaluated, name
                assert prop.shape in {Shape.ONE, Shape.ALL}, (name, prop.name)
                assert not prop.is_witness, (name, prop.name)


@pytest.mark.parametrize("name", ["leader_grants_no_pre_vote", "quorum_check_needs_majority"])
def test_a_program_keeps_its_own_property_of_the_same_name(name):
    def own(cluster):
        return cluster.leader is None

    own.__name__ = name
    with pytest.raises(CheckFailed, match=name.replace("_", "-")):
        Cluster("raft-transfer", properties=[own])  # it starts with a leader
