"""Raft's liveness properties: the conditions under which they hold, fail or are undetermined.

test_manifest.py pins the result of each scenario and mutation test.
"""

import manifest
import pytest

from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.replay import replay
from seatrial.core.scenario import Scenario
from seatrial.scenarios.raft.liveness_scenarios import LIVENESS_SCENARIOS

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("scenario", LIVENESS_SCENARIOS, ids=lambda scenario: scenario.name)
def test_only_expected_bounds_are_reached(scenario: Scenario) -> None:
    """Verdicts depend on no bounds but the budgets and, in two scenarios, the number of terms."""
    reached = set(manifest.read()[scenario.name]["bounds"]) - {"requests", "entries"}
    allowed = {"raft-followers": {"losses", "terms"}, "raft-commits": {"terms"}}
    assert reached <= allowed.get(scenario.name, set())


@pytest.mark.parametrize(
    ("name", "parameters"),
    [("raft-followers", {"losses": 0}), ("raft-progress", {"down": 1}), ("raft-progress", {"servers": 2})],
)
def test_engines_agree(name: str, parameters: dict[str, int]) -> None:
    """The reference engine and the compiled engine, with one or two workers, give the same results."""
    reports = [
        check(name, parameters, engine=engine)
        for engine in (Engine(REFERENCE), Engine(COMPILED), Engine(COMPILED, workers=2))
    ]
    results = [
        (report.result.states, report.result.transitions, dict(report.result.liveness)) for report in reports
    ]
    assert results[0] == results[1] == results[2]


@pytest.mark.quick
def test_split_votes_forever() -> None:
    """If all servers time out together, each votes for itself, in a loop that only increases the terms."""
    trace = check("raft-split-votes").trace
    assert trace is not None
    assert trace.finding == "from the beginning and for ever, no server leads"
    assert (trace.loop, len(trace.steps), trace.returns) == (1, 6, "every current term + 1")
    assert trace.steps[0].sentence == trace.steps[-1].sentence
    assert trace.steps[0].sentence == "all servers time out at the same moment"


def test_fairness_does_not_help() -> None:
    """Three servers can also split votes forever on a fair network. Only randomized timeouts prevent it."""
    report = check("raft-split-votes", {"servers": 3})
    assert report.result.liveness == {"a-leader-is-elected": "violated"}
    assert report.result.bounds_reached == ()


def test_partial_partition_deposes_leaders_forever() -> None:
    """n1 and n2 keep deposing each other through n3, and both are elected within the loop."""
    trace = check("raft-partial").trace
    assert trace is not None
    assert trace.returns == "every current term + 2"
    loop = [step.sentence for step in trace.steps[trace.loop :]]
    assert any(description.startswith("n1 times out") for description in loop)
    assert any(description.startswith("n2 times out") for description in loop)
    elected = [
        change.process
        for step in trace.steps[trace.loop :]
        for change in step.changes
        if change.after == "leader"
    ]
    assert {"n1", "n2"} <= set(elected)


def test_empty_run_violates_liveness_without_fairness() -> None:
    report = check("raft-progress", {"servers": 2}, fair=False)
    assert report.trace is not None
    assert (report.trace.property, report.trace.steps) == ("a-leader-is-elected", ())


@pytest.mark.quick
def test_term_bound_makes_liveness_undetermined() -> None:
    """After a lost message, the bound on terms blocks the next election."""
    report = check("raft-progress", {"losses": 1, "terms": 1, "servers": 2})
    assert report.result.exit_code == 20
    assert report.result.liveness["a-leader-is-elected"] == "undetermined"
    assert report.trace is not None
    assert report.trace.finding == (
        "after step 2 no server leads, and what comes next is unknown: the bound on terms prunes "
        "a fair action (n1 times out and becomes a candidate)"
    )
    assert replay(report.trace).undetermined


@pytest.mark.parametrize("parameters", [{"crashes": 1, "requests": 0}, {"down": 1}, {"servers": 2}])
def test_remaining_servers_make_progress(parameters: dict[str, int]) -> None:
    """Liveness holds with two servers, and with one of three down or crashing."""
    report = check("raft-progress", parameters)
    assert set(report.result.liveness.values()) == {"holds"}


@pytest.mark.deep
def test_lost_heartbeat_does_not_depose_leader_with_prevote() -> None:
    assert check("raft-partial-prevote", {"losses": 1}).result.liveness == {
        "a-leader-is-elected": "holds",
        "a-leader-stays": "holds",
    }


def test_too_few_terms_to_depose() -> None:
    """With one term no leader can be deposed, so leader stability is undetermined."""
    report = check("raft-partial", {"terms": 1})
    assert report.result.liveness == {"a-leader-is-elected": "holds", "a-leader-stays": "undetermined"}
    assert report.trace is not None
    assert report.trace.finding == (
        "after step 8 the goal holds, and whether it keeps holding is unknown: the bound on terms prunes "
        "a fair action (n2 times out and becomes a candidate)"
    )


@pytest.mark.quick
def test_incomplete_search_leaves_liveness_unchecked() -> None:
    report = check("raft-progress", limits=Limits(states=1000))
    assert report.result.exit_code == 20
    assert set(report.property_statuses().values()) == {"unchecked"}
