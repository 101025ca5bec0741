"""The steps of Raft's own recovery are checked for safety, and for the user's properties."""

import pytest
from hypothesis import seed, settings
from searches import simulate

from seatrial import CheckFailed, Fuzz, replay
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.recovery_check import recovery_check
from seatrial.checker.fuzzing.walks import walk
from seatrial.model.raft.rules import Raft
from seatrial.registry.catalogue import scenarios
from seatrial.render.text.simulation import render_simulation

pytestmark = [pytest.mark.slow, pytest.mark.stages("random-runs", "examples")]

ONLY_A_RECOVERY = Plan(runs=1, late=None, weights={"time-out": 0}, recovery_steps=500)


class OneCopyIsEnough(Raft):
    """A leader commits what it has stored itself."""

    def is_replicated(self, holders):
        return True


def nobody_leads(cluster):
    return cluster.leader is None


def logs_are_empty(cluster):
    return not any(server.log for server in cluster.servers)


def test_an_election_in_a_recovery_is_seen(tmp_path):
    @seed(1)
    class Trial(Fuzz):
        scenario = "raft"
        properties = (nobody_leads,)
        weights = ONLY_A_RECOVERY.weights
        recovery_steps = 500
        traces = tmp_path
        settings = settings(max_examples=2, database=None)

    with pytest.raises(CheckFailed, match="nobody-leads") as caught:
        Trial().test_keeps_its_properties()
    assert "nobody-leads" == caught.value.unmet.property
    assert 3 == replay(next(tmp_path.iterdir())).seen_after


@pytest.mark.parametrize("bounds", [{}, {"entries": 0}, {"requests": 0}])
def test_built_in_properties_apply_beyond_the_bounds(bounds):
    report = simulate("raft", bounds, ONLY_A_RECOVERY, mutant=f"{__name__}:OneCopyIsEnough")
    assert (12, "committed-on-majority") == (report.exit_code, report.trace.property)
    assert "VIOLATED: committed-on-majority" in " ".join(render_simulation(report).split())


@pytest.mark.parametrize("bound", ["entries", "requests"])
def test_the_users_properties_may_rely_on_a_bound(bound):
    report = simulate("raft", {bound: 0}, ONLY_A_RECOVERY, properties=[logs_are_empty])
    assert report.simulation.unmet is None
    assert "beyond the bounds: logs-are-empty" in render_simulation(report)


def test_the_recovery_of_no_correct_scenario_is_unsafe():
    checked = []
    for scenario in scenarios():
        name = scenario.name
        if name.startswith("raft") and scenario.expected == "holds" and make_case(name, {}).recovery():
            case = make_case(name, {}, is_random=True)
            plan = Plan(runs=3, recovery_steps=5000)
            simulation = walk(
                case.system, case.without_secondary().checked, plan, recovery=recovery_check(case, 5000, ())
            )
            assert (None, None) == (simulation.violation, simulation.unmet), name
            checked.append(name)
    assert {"raft-reads-lease", "raft-transfer-timely", "raft-clients"} <= {*checked}
