"""Random runs of snapshots and leadership transfer, with bounds too large for exhaustive search."""

import pytest

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.walks import walk

pytestmark = pytest.mark.slow

LARGE = {"terms": 5, "entries": 4, "requests": 6, "duplicates": 5, "in-flight": None}
FAULTS = {"crashes": 3, "losses": 5, "cuts": 2}

CASES = {
    "raft-snapshots": (
        FAULTS | {"batch": 2},
        ["snapshot-installed", "restart-from-snapshot", "elected-with-snapshot"],
    ),
    "raft-snapshots-unbatched": (FAULTS, ["snapshot-installed"]),
    "raft-snapshots-joint": (FAULTS | {"servers": 4}, ["configuration-installed"]),
    "raft-snapshots-abandoned-change": (FAULTS | {"entries": 6}, ["snapshot-replaces-conflict"]),
    "raft-transfer": (FAULTS, ["leadership-transferred", "lease-overridden", "transfer-aborted"]),
    "raft-transfer-timely": ({"servers": 4}, ["leadership-transferred", "lease-overridden"]),
}


@pytest.mark.parametrize("scenario", CASES)
def test_runs_are_safe_and_reach_the_witnesses(scenario):
    parameters, witnesses = CASES[scenario]
    case = make_case(scenario, LARGE | parameters)
    simulation = walk(case.system, case.checked, Plan(runs=80))
    assert simulation.violation is None
    assert [name for name in witnesses if not simulation.witnesses[name]] == []
